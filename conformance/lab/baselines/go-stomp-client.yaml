target: go-stomp-client
version: 3.2.1
entries:
- case: stomp/client/ack/value-with-colon-and-backslash@1.0
  verdict: fail
  checks: "STOMP-ESC-010#escaped-twice:headers"
  reason: a name is decoded once, encoded once and otherwise left as it is
  link: STOMP-ESC-010
- case: stomp/client/connect/lower-version-is-taken@1.0
  verdict: fail
  checks: "STOMP-NEGOTIATE-009#changed:version"
  reason: after CONNECTED the rules of the version chosen hold, escaping among them
  link: STOMP-NEGOTIATE-009
- case: stomp/client/decode/cr-is-data-before-1.2@1.0
  verdict: lax
  checks: "STOMP-FRAME-007#trimmed:headers"
  reason: a line ends at LF alone; a CR is an octet of the value
  link: STOMP-FRAME-007
- case: stomp/client/decode/cr-is-data-before-1.2@1.1
  verdict: lax
  checks: "STOMP-FRAME-007#trimmed:headers"
  reason: a line ends at LF alone; a CR is an octet of the value
  link: STOMP-FRAME-007
- case: stomp/client/decode/no-escapes-in-1.0@1.0
  verdict: fail
  checks: "STOMP-ESC-010#not-escaped:headers"
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
- case: stomp/client/deviant/bare-cr@1.2
  verdict: lax
  checks: "STOMP-FRAME-008#accepted"
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
- case: stomp/client/deviant/body-on-receipt@1.1
  verdict: lax
  checks: "STOMP-BODY-001#accepted"
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/client/deviant/body-on-receipt@1.2
  verdict: lax
  checks: "STOMP-BODY-001#accepted"
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/client/deviant/crlf-before-1.2@1.0
  verdict: lax
  checks: "STOMP-FRAME-007#accepted"
  reason: a line ends at LF alone; MESSAGE with a CR behind it is another command
  link: STOMP-FRAME-007
- case: stomp/client/deviant/crlf-before-1.2@1.1
  verdict: lax
  checks: "STOMP-FRAME-007#accepted"
  reason: a line ends at LF alone; MESSAGE with a CR behind it is another command
  link: STOMP-FRAME-007
- case: stomp/client/deviant/dangling-backslash@1.1
  verdict: fail
  checks: "STOMP-ESC-003#escaped-twice:received-headers"
  reason: a backslash is followed by an octet of the version's table
  link: STOMP-ESC-003
- case: stomp/client/deviant/dangling-backslash@1.2
  verdict: fail
  checks: "STOMP-ESC-003#escaped-twice:received-headers"
  reason: a backslash is followed by an octet of the version's table
  link: STOMP-ESC-003
- case: stomp/client/deviant/invalid-utf-8@1.1
  verdict: lax
  checks: "STOMP-FRAME-014#accepted"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/client/deviant/invalid-utf-8@1.2
  verdict: lax
  checks: "STOMP-FRAME-014#accepted"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/client/deviant/r-in-1.1@1.1
  verdict: fail
  checks: "STOMP-ESC-002#escaped-twice:received-headers"
  reason: "the table of 1.1 has no escape for CR, so that \\r is undefined and fatal"
  link: STOMP-ESC-002
- case: stomp/client/deviant/undefined-escape@1.1
  verdict: fail
  checks: "STOMP-ESC-003#escaped-twice:received-headers"
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
- case: stomp/client/deviant/undefined-escape@1.2
  verdict: fail
  checks: "STOMP-ESC-003#escaped-twice:received-headers"
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
- case: stomp/client/disconnect/error-instead-of-the-receipt@1.0
  verdict: lax
  checks: "STOMP-ERROR-012#missing:ERROR"
  reason: an ERROR is not swallowed
  link: STOMP-ERROR-012
- case: stomp/client/disconnect/error-instead-of-the-receipt@1.1
  verdict: lax
  checks: "STOMP-ERROR-012#missing:ERROR"
  reason: an ERROR is not swallowed
  link: STOMP-ERROR-012
- case: stomp/client/disconnect/error-instead-of-the-receipt@1.2
  verdict: lax
  checks: "STOMP-ERROR-012#missing:ERROR"
  reason: an ERROR is not swallowed
  link: STOMP-ERROR-012
- case: stomp/client/error/no-escapes-in-1.0@1.0
  verdict: fail
  checks: "STOMP-ESC-010#not-escaped:headers"
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
- case: stomp/client/escape/backslash-in-value@1.0
  verdict: fail
  checks: "STOMP-ESC-010#escaped-twice:headers"
  reason: header x-backslash is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/escape/carriage-return-has-no-escape@1.1
  verdict: fail
  checks: "STOMP-ESC-006#escaped-twice:headers"
  reason: 1.1 has no escape for CR, and takes backslash r for an error
  link: STOMP-ESC-006
- case: stomp/client/escape/colon-in-value@1.0
  verdict: fail
  checks: "STOMP-ESC-010#escaped-twice:headers"
  reason: header x-colon is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/escape/destination-of-subscribe@1.0
  verdict: fail
  checks: "STOMP-ESC-010#escaped-twice:headers"
  reason: header destination is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/escape/destination@1.0
  verdict: fail
  checks: "STOMP-ESC-010#escaped-twice:headers"
  reason: header destination is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/escape/text-of-an-escape@1.0
  verdict: fail
  checks: "STOMP-ESC-010#escaped-twice:headers"
  reason: header x-escape is written as the version writes it
  link: STOMP-ESC-010
- case: stomp/client/habit/answers-a-burst
  verdict: lax
  checks: "STOMP-SUBSCRIBE-020#missing:progress"
  reason: Hangs until a call times out when the application replies to each message and acknowledges each message, in a burst of 300 messages
  link: STOMP-SUBSCRIBE-020
held:
- stomp/client/ack/no-nack-in-1.0@1.0
- stomp/client/ack/{cumulative,in-transaction,long-value,names-the-message,outside-transaction,takes-nothing-from-the-message,value-like-an-escape,value-of-digits}@{1.0,1.1,1.2}
- stomp/client/ack/{every-one,first-of-repeated-headers,in-any-order,nack-in-transaction,nack-names-the-message,names-the-message-individually,of-two-subscriptions,second-of-three,value-in-utf8,value-with-colon-and-backslash,value-with-line-end,value-with-spaces}@{1.1,1.2}
- stomp/client/ambiguity/{ack-after-unsubscribe,ack-before-the-user-does,ack-on-auto,ack-takes-headers-of-the-message,empty-header-value,eols-before-connected,nul-in-header}@{1.0,1.1,1.2}
- stomp/client/ambiguity/{empty-value-in-1.0,heart-beat-in-1.0,letters-beyond-ascii-in-1.0,non-ascii-header-in-1.0,padding-in-1.0}@1.0
- stomp/client/ambiguity/{message-after-unsubscribe,send-after-disconnect}@{1.1,1.2}
- stomp/client/chunk/{200-frames-in-one-packet,beats-in-packets-of-their-own,body-in-many-packets,connected-in-two,error-in-pieces,full-message-in-two,line-end-first,long-body-in-packets,message-and-error-in-one-packet,message-and-receipt-in-one-packet,more-behind-a-cut-body,nul-alone,octet-by-octet,packets-across-frames,receipt-in-two,short-message-in-two}@{1.0,1.1,1.2}
- stomp/client/chunk/{crlf-beats-in-packets,crlf-message-in-two,crlf-octet-by-octet}@1.2
- stomp/client/connect/{accept-version-increases,command-by-default}
- stomp/client/connect/{bare-connected,close-is-told,connected-in-pieces,connected-verbatim,credentials,eols-after-connected,error-is-told,no-receipt,nothing-before-connected,opens-a-session}@{1.0,1.1,1.2}
- stomp/client/connect/{carries-version-and-host,extra-headers-on-connected,heart-beat-syntax,lower-version-is-taken,offers-the-chosen-version}@{1.1,1.2}
- stomp/client/crossed/life-by-crlf@1.2
- stomp/client/crossed/{bodies-received,bodies-sent,bodies-sent-in-transaction,receipt-id-absent-empty-repeated,values-acknowledged,values-of-error,values-received,values-sent,values-sent-in-transaction}@{1.0,1.1,1.2}
- stomp/client/crossed/{connected-headers-repeated,life-by-eol,life-by-message,life-by-part-of-body,life-by-part-of-head,life-by-receipt,message-headers-empty,message-headers-repeated,values-of-subscriptions,values-refused}@{1.1,1.2}
- stomp/client/cut/{connected,connected-stalls,counted-message,error,message,receipt}@{1.0,1.1,1.2}
- stomp/client/decode/{100-headers,counted-nuls,empty-value,escapes-single-pass,frame-in-counted-body,header-of-4-kib,letter-case-of-defined-names,letter-case-of-names,message-id-of-another-subscription,message-right-behind-subscribe,no-content-type,spaces-of-names,spaces-of-values,tabs-of-values,unknown-headers-on-message,utf-8-names,utf-8-values,utf-8-values-of-the-basic-plane}@{1.1,1.2}
- stomp/client/decode/{any-order,backslashes-in-body,binary,body-like-a-frame,content-length-in-other-letters,empty-body,eols-between-frames,first-of-repeats,goes-on-after-binary,length-is-in-octets,length-with-leading-zeros,line-ends-in-body,no-eol-needed,one-mebibyte,text,uncounted}@{1.0,1.1,1.2}
- stomp/client/decode/{colons-in-1.0,counted-nuls-in-1.0}@1.0
- stomp/client/decode/{crlf-between-frames,crlf-lines,escapes-in-names,escapes-in-subscription,escapes-in-values,mixed-line-ends}@1.2
- stomp/client/decode/{escapes-in-names-of-1.1,escapes-in-subscription-of-1.1,escapes-in-values-of-1.1}@1.1
- stomp/client/deviant/missing-ack@1.2
- stomp/client/deviant/missing-headers-in-1.0@1.0
- stomp/client/deviant/{client-command,empty-name,frame-before-connected,frame-in-place-of-connected,frames-after-error,length-counts-the-nul,length-is-a-number,length-repeated,length-too-short,lower-case-command,missing-colon,no-blank-line,nul-in-header,padded-command,receipt-unasked,second-connected,unknown-command,version-not-offered}@{1.0,1.1,1.2}
- stomp/client/deviant/{heart-beat-malformed,length-beyond-the-end,length-has-no-sign,length-is-not-negative,length-wraps-around,missing-headers,no-version,raw-colon-in-value,unknown-subscription}@{1.1,1.2}
- stomp/client/disconnect/{and-again,closed-with-the-receipt,closed-without-the-receipt,everything-sent-before,messages-before-the-receipt,reset}@{1.0,1.1,1.2}
- stomp/client/disconnect/{closes-then,no-frame-after,no-frame-after-the-receipt,no-frame-after-with-transaction,waits-for-the-receipt,with-receipt}@{1.1,1.2}
- stomp/client/error/escapes-of-1.1@1.1
- stomp/client/error/escapes@1.2
- stomp/client/error/{counted-nul,unknown-headers}@{1.1,1.2}
- stomp/client/error/{is-no-receipt,is-not-swallowed,is-shown,no-new-connection,not-used-any-more,session-is-over,uncounted}@{1.0,1.1,1.2}
- stomp/client/escape/carriage-return-in-value@1.2
- stomp/client/escape/{backslash-in-value,colon-in-value,destination,destination-of-subscribe,line-end-in-value,name,subscription-id,text-of-an-escape,utf8}@{1.1,1.2}
- stomp/client/escape/{no-body-made-of-a-value,no-frame-made-of-a-value,no-header-made-of-a-destination,no-header-made-of-a-login,no-header-made-of-a-name,no-header-made-of-a-value,nothing-else}@{1.0,1.1,1.2}
- stomp/client/forward/{other-body,then-ack,whole}@{1.0,1.1,1.2}
- stomp/client/habit/{loses-the-connection,replies-slowly}
- stomp/client/heart-beat/crlf-beats@1.2
- stomp/client/heart-beat/{any-octet-is-a-sign-of-life,beats-are-signs-of-life,interval-is-the-larger,interval-is-what-the-client-asked,messages-are-signs-of-life,missing-means-none,silence,unwanted-means-none,zero-means-none}
- stomp/client/heart-beat/{idle-at-zero,keeps-its-promise}@{1.1,1.2}
- stomp/client/limit/declared-length
- stomp/client/receipt/with-content-length@1.2
- stomp/client/receipt/{behind-line-ends,in-pieces,is-told,message-before-it,not-before-it-comes,of-another-frame,of-unsubscribe,one-after-the-other}@{1.0,1.1,1.2}
- stomp/client/receipt/{repeated-header,with-more-headers}@{1.1,1.2}
- stomp/client/send/{binary,body-like-a-frame,counts-octets,destination,empty,in-order,lines-and-escapes-in-body,long-body,many-in-a-row,not-utf8,one-after-the-other,spaces-around-body,text,text-in-utf8,whole-session,zero}@{1.0,1.1,1.2}
- stomp/client/send/{content-type,content-type-of-the-user,header-names-keep-their-case,headers-pass,nul-in-text,spaces-in-headers-kept}@{1.1,1.2}
- stomp/client/subscribe/{ack-auto,ack-client,destination-and-id,unsubscribe-names-each,unsubscribe-names-it}@{1.0,1.1,1.2}
- stomp/client/subscribe/{ack-client-individual,again-after-unsubscribe,id-of-the-user,ids-differ,ids-differ-on-one-destination,many-messages-cross-unsubscribe,message-goes-where-it-names,message-that-crosses-is-acknowledgeable,message-that-crosses-unsubscribe,one-of-two-on-a-destination-ends,order-within-a-subscription,others-go-on,two-on-one-destination}@{1.1,1.2}
- stomp/client/transaction/{abort,begin-names-it,commit,empty,in-order,name-used-again,outside,two-open-differ,with-receipt}@{1.0,1.1,1.2}
