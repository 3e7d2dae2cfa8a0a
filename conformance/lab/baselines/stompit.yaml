target: stompit
version: 1.0.0
entries:
- case: stomp/client/ack/no-nack-in-1.0@1.0
  verdict: fail
  checks: "STOMP-NACK-001#unexpected:NACK"
  reason: "1.0 has no NACK: a client that is asked for one refuses"
  link: STOMP-NACK-001
- case: stomp/client/chunk/crlf-message-in-two@1.2
  verdict: fail
  checks: "STOMP-FRAME-012#refused"
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/crlf-octet-by-octet@1.2
  verdict: fail
  checks: "STOMP-FRAME-012#refused"
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/full-message-in-two@1.1
  verdict: fail
  checks: "STOMP-FRAME-012#changed"
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/full-message-in-two@1.2
  verdict: fail
  checks: "STOMP-FRAME-012#changed"
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/octet-by-octet@1.1
  verdict: fail
  checks: "STOMP-FRAME-012#changed"
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/octet-by-octet@1.2
  verdict: fail
  checks: "STOMP-FRAME-012#changed"
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/crossed/bodies-sent-in-transaction@1.0
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/bodies-sent-in-transaction@1.1
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/bodies-sent-in-transaction@1.2
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/bodies-sent@1.0
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/bodies-sent@1.1
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/bodies-sent@1.2
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/life-by-receipt@1.1
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/life-by-receipt@1.2
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/receipt-id-absent-empty-repeated@1.0
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/receipt-id-absent-empty-repeated@1.1
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/receipt-id-absent-empty-repeated@1.2
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/values-sent-in-transaction@1.0
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/values-sent-in-transaction@1.1
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/values-sent-in-transaction@1.2
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/values-sent@1.0
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/values-sent@1.1
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/crossed/values-sent@1.2
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/cut/error@1.0
  verdict: lax
  checks: "STOMP-FRAME-001#accepted"
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/error@1.1
  verdict: lax
  checks: "STOMP-FRAME-001#accepted"
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
- case: stomp/client/cut/error@1.2
  verdict: lax
  checks: "STOMP-FRAME-001#accepted"
  reason: "without its NUL there is no frame: a part of one is shown to nobody"
  link: STOMP-FRAME-001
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
- case: stomp/client/deviant/bare-cr@1.2
  verdict: lax
  checks: "STOMP-FRAME-008#accepted"
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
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
- case: stomp/client/deviant/empty-name@1.0
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/empty-name@1.1
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/client/deviant/empty-name@1.2
  verdict: lax
  checks: "STOMP-HDR-001#accepted"
  reason: a header line has a name
  link: STOMP-HDR-001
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
- case: stomp/client/deviant/length-has-no-sign@1.1
  verdict: lax
  checks: "STOMP-HDR-007#accepted"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/client/deviant/length-has-no-sign@1.2
  verdict: lax
  checks: "STOMP-HDR-007#accepted"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/client/deviant/length-is-not-negative@1.1
  verdict: fail
  checks: "STOMP-BODY-003#accepted"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-is-not-negative@1.2
  verdict: fail
  checks: "STOMP-BODY-003#accepted"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/send/content-type@1.1
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/send/content-type@1.2
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: Sends a body without content-length
  link: STOMP-BODY-007
- case: stomp/client/send/counts-octets@1.0
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: a frame with a body should carry content-length
  link: STOMP-BODY-007
- case: stomp/client/send/counts-octets@1.1
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: a frame with a body should carry content-length
  link: STOMP-BODY-007
- case: stomp/client/send/counts-octets@1.2
  verdict: lax
  checks: "STOMP-BODY-007#missing:content-length"
  reason: a frame with a body should carry content-length
  link: STOMP-BODY-007
- case: stomp/client/send/nul-in-text@1.1
  verdict: lax
  checks: "STOMP-BODY-006#missing:content-length"
  reason: the octets of a body are sent as they are
  link: STOMP-BODY-014
- case: stomp/client/send/nul-in-text@1.2
  verdict: lax
  checks: "STOMP-BODY-006#missing:content-length"
  reason: the octets of a body are sent as they are
  link: STOMP-BODY-014
held:
- stomp/client/ack/{cumulative,in-transaction,long-value,names-the-message,outside-transaction,takes-nothing-from-the-message,value-like-an-escape,value-of-digits,value-with-colon-and-backslash}@{1.0,1.1,1.2}
- stomp/client/ack/{every-one,first-of-repeated-headers,in-any-order,nack-in-transaction,nack-names-the-message,names-the-message-individually,of-two-subscriptions,second-of-three,value-in-utf8,value-with-line-end,value-with-spaces}@{1.1,1.2}
- stomp/client/ambiguity/{ack-after-unsubscribe,ack-before-the-user-does,ack-on-auto,ack-takes-headers-of-the-message,empty-header-value,eols-before-connected,nul-in-header}@{1.0,1.1,1.2}
- stomp/client/ambiguity/{empty-value-in-1.0,heart-beat-in-1.0,letters-beyond-ascii-in-1.0,non-ascii-header-in-1.0,padding-in-1.0}@1.0
- stomp/client/ambiguity/{message-after-unsubscribe,send-after-disconnect}@{1.1,1.2}
- stomp/client/chunk/crlf-beats-in-packets@1.2
- stomp/client/chunk/{200-frames-in-one-packet,beats-in-packets-of-their-own,body-in-many-packets,connected-in-two,line-end-first,long-body-in-packets,message-and-error-in-one-packet,message-and-receipt-in-one-packet,more-behind-a-cut-body,nul-alone,packets-across-frames,receipt-in-two,short-message-in-two}@{1.0,1.1,1.2}
- stomp/client/chunk/{full-message-in-two,octet-by-octet}@1.0
- stomp/client/connect/{accept-version-increases,command-by-default}
- stomp/client/connect/{bare-connected,close-is-told,connected-in-pieces,connected-verbatim,credentials,eols-after-connected,error-is-told,lower-version-is-taken,no-receipt,nothing-before-connected,opens-a-session}@{1.0,1.1,1.2}
- stomp/client/connect/{carries-version-and-host,extra-headers-on-connected,heart-beat-syntax,offers-the-chosen-version}@{1.1,1.2}
- stomp/client/crossed/life-by-crlf@1.2
- stomp/client/crossed/{bodies-received,values-acknowledged,values-received}@{1.0,1.1,1.2}
- stomp/client/crossed/{connected-headers-repeated,life-by-eol,life-by-message,life-by-part-of-body,life-by-part-of-head,message-headers-empty,message-headers-repeated,values-of-subscriptions,values-refused}@{1.1,1.2}
- stomp/client/cut/{connected,connected-stalls,counted-message,message,receipt}@{1.0,1.1,1.2}
- stomp/client/decode/{100-headers,counted-nuls,empty-value,escapes-single-pass,frame-in-counted-body,header-of-4-kib,letter-case-of-defined-names,letter-case-of-names,message-id-of-another-subscription,message-right-behind-subscribe,spaces-of-names,spaces-of-values,tabs-of-values,unknown-headers-on-message,utf-8-names,utf-8-values,utf-8-values-of-the-basic-plane}@{1.1,1.2}
- stomp/client/decode/{any-order,backslashes-in-body,body-like-a-frame,content-length-in-other-letters,empty-body,eols-between-frames,first-of-repeats,goes-on-after-binary,length-is-in-octets,length-with-leading-zeros,line-ends-in-body,no-eol-needed,one-mebibyte,text,uncounted}@{1.0,1.1,1.2}
- stomp/client/decode/{colons-in-1.0,counted-nuls-in-1.0,no-escapes-in-1.0}@1.0
- stomp/client/decode/{crlf-between-frames,crlf-lines,escapes-in-names,escapes-in-subscription,escapes-in-values,mixed-line-ends}@1.2
- stomp/client/decode/{escapes-in-names-of-1.1,escapes-in-subscription-of-1.1,escapes-in-values-of-1.1}@1.1
- stomp/client/deviant/missing-ack@1.2
- stomp/client/deviant/missing-headers-in-1.0@1.0
- stomp/client/deviant/r-in-1.1@1.1
- stomp/client/deviant/{body-on-receipt,heart-beat-malformed,length-beyond-the-end,length-wraps-around,missing-headers,no-version,raw-colon-in-value,undefined-escape,unknown-subscription}@{1.1,1.2}
- stomp/client/deviant/{client-command,frame-before-connected,frame-in-place-of-connected,frames-after-error,length-counts-the-nul,length-is-a-number,length-repeated,length-too-short,lower-case-command,missing-colon,no-blank-line,nul-in-header,padded-command,receipt-unasked,second-connected,unknown-command,version-not-offered}@{1.0,1.1,1.2}
- stomp/client/disconnect/{and-again,closed-with-the-receipt,closed-without-the-receipt,error-instead-of-the-receipt,everything-sent-before,messages-before-the-receipt,reset}@{1.0,1.1,1.2}
- stomp/client/disconnect/{closes-then,no-frame-after,no-frame-after-the-receipt,no-frame-after-with-transaction,other-receipt-before,waits-for-the-receipt,with-receipt}@{1.1,1.2}
- stomp/client/error/escapes-of-1.1@1.1
- stomp/client/error/escapes@1.2
- stomp/client/error/no-escapes-in-1.0@1.0
- stomp/client/error/unknown-headers@{1.1,1.2}
- stomp/client/error/{is-no-receipt,is-not-swallowed,no-new-connection,not-used-any-more,session-is-over,uncounted}@{1.0,1.1,1.2}
- stomp/client/escape/carriage-return-has-no-escape@1.1
- stomp/client/escape/carriage-return-in-value@1.2
- stomp/client/escape/{backslash-in-value,colon-in-value,destination,destination-of-subscribe,no-body-made-of-a-value,no-frame-made-of-a-value,no-header-made-of-a-destination,no-header-made-of-a-login,no-header-made-of-a-name,no-header-made-of-a-value,nothing-else,text-of-an-escape}@{1.0,1.1,1.2}
- stomp/client/escape/{line-end-in-value,name,subscription-id,utf8}@{1.1,1.2}
- stomp/client/forward/{then-ack,whole}@{1.0,1.1,1.2}
- stomp/client/habit/{answers-a-burst,loses-the-connection,replies-slowly}
- stomp/client/heart-beat/crlf-beats@1.2
- stomp/client/heart-beat/{any-octet-is-a-sign-of-life,beats-are-signs-of-life,interval-is-the-larger,interval-is-what-the-client-asked,messages-are-signs-of-life,missing-means-none,silence,unwanted-means-none,zero-means-none}
- stomp/client/heart-beat/{idle-at-zero,keeps-its-promise}@{1.1,1.2}
- stomp/client/limit/{declared-length,headers,line}
- stomp/client/receipt/with-content-length@1.2
- stomp/client/receipt/{any-order,behind-line-ends,ids-differ,in-one-packet,in-pieces,is-told,message-before-it,not-before-it-comes,of-another-frame,one-after-the-other}@{1.0,1.1,1.2}
- stomp/client/receipt/{repeated-header,with-more-headers}@{1.1,1.2}
- stomp/client/send/{body-like-a-frame,destination,empty,in-order,lines-and-escapes-in-body,long-body,many-in-a-row,one-after-the-other,spaces-around-body,text,text-in-utf8,whole-session,zero}@{1.0,1.1,1.2}
- stomp/client/send/{content-type-of-the-user,header-names-keep-their-case,headers-pass,spaces-in-headers-kept}@{1.1,1.2}
- stomp/client/subscribe/{ack-auto,ack-client,destination-and-id,unsubscribe-names-each,unsubscribe-names-it}@{1.0,1.1,1.2}
- stomp/client/subscribe/{ack-client-individual,again-after-unsubscribe,id-of-the-user,ids-differ,ids-differ-on-one-destination,many-messages-cross-unsubscribe,message-goes-where-it-names,message-that-crosses-is-acknowledgeable,message-that-crosses-unsubscribe,one-of-two-on-a-destination-ends,order-within-a-subscription,others-go-on,two-on-one-destination}@{1.1,1.2}
- stomp/client/transaction/{abort,begin-names-it,commit,empty,in-order,name-used-again,name-with-escapes,outside,two-open-differ,with-receipt}@{1.0,1.1,1.2}
