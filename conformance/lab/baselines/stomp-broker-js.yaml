target: stomp-broker-js
version: 1.3.0
entries:
- case: stomp/server/ambiguity/disconnect-without-receipt@1.1
  verdict: fail
  checks: "STOMP-RECEIPT-001#unexpected:RECEIPT"
  reason: a RECEIPT has the receipt of a frame as its receipt-id
  link: STOMP-RECEIPT-001
- case: stomp/server/body/all-octets@1.1
  verdict: fail
  checks: "STOMP-BODY-014#cut-at-nul:bodies STOMP-BODY-014#recoded:bodies"
  reason: the octets of a body are opaque
  link: STOMP-BODY-014
- case: stomp/server/body/counted-nuls@1.1
  verdict: fail
  checks: "STOMP-BODY-003#cut-at-nul:bodies"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/counted-then-not-nul@1.1
  verdict: lax
  checks: "STOMP-BODY-004#accepted:a-SEND-whose-content-length-does-not-match-its-body"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/forbidden@1.1
  verdict: lax
  checks: "STOMP-BODY-001#accepted:a-body"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/frame-inside-a-body@1.1
  verdict: fail
  checks: "STOMP-BODY-003#cut-at-nul:bodies"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/invalid-utf-8@1.1
  verdict: fail
  checks: "STOMP-BODY-014#recoded:bodies"
  reason: a body is not checked or mended as text
  link: STOMP-BODY-014
- case: stomp/server/body/length-counts-octets@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-has-no-sign@1.1
  verdict: lax
  checks: "STOMP-HDR-007#accepted:a-content-length-with-spaces-around-the-number"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-is-not-negative@1.1
  verdict: lax
  checks: "STOMP-BODY-003#accepted:a-negative-content-length"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-that-counts-the-nul@1.1
  verdict: fail
  checks: "STOMP-BODY-008#accepted:a-SEND-whose-content-length-does-not-match-its-body"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-too-long@1.1
  verdict: fail
  checks: "STOMP-BODY-003#accepted:a-SEND-whose-content-length-does-not-match-its-body"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-wraps-around@1.1
  verdict: fail
  checks: "STOMP-BODY-003#accepted:a-content-length-that-overflows-an-integer"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/line-ends@1.1
  verdict: fail
  checks: "STOMP-BODY-014#changed:bodies"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/server-bodies@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/body/server-content-length@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: content-length counts the octets of the body and nothing else
  link: STOMP-BODY-008
- case: stomp/server/body/server-counts-its-bodies@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/body/server-text-is-utf-8@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/body/server-types-its-bodies@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/connect/nothing-before-connect@1.1
  verdict: lax
  checks: "STOMP-CONNECT-007#accepted:frames-before-CONNECT"
  reason: what is sent before CONNECT is not processed
  link: STOMP-CONNECT-007
- case: stomp/server/connect/stomp-command-in-1.1@1.1
  verdict: lax
  checks: "STOMP-CONNECT-005#refused:STOMP"
  reason: a STOMP frame opens a session as a CONNECT frame does
  link: STOMP-CONNECT-005
- case: stomp/server/crossed/fan-out@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-003#trimmed:headers STOMP-SEND-004#changed:bodies STOMP-SEND-004#cut-at-nul:bodies STOMP-SUBSCRIBE-010#missing:message-id"
  reason: MESSAGE has no message-id header
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/crossed/first-delivery@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-003#trimmed:headers STOMP-SEND-004#changed:bodies STOMP-SEND-004#cut-at-nul:bodies STOMP-SUBSCRIBE-010#missing:message-id"
  reason: MESSAGE has no message-id header
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/crossed/large-fan-out
  verdict: fail
  checks: "STOMP-SUBSCRIBE-010#missing:message-id"
  reason: MESSAGE has no message-id header
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/crossed/required-headers@1.1
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others STOMP-SUBSCRIBE-010#missing:message-id"
  crash: TypeError in Object.tokenizeDestination (stomp-utils.js)
  reason: MESSAGE has no message-id header
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/error/describes-the-problem@1.1
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others STOMP-SEND-001#closes:ERROR STOMP-SUBSCRIBE-001#closes:ERROR"
  crash: TypeError in Object.tokenizeDestination (stomp-utils.js)
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/failed-send-disconnects-in-1.1@1.1
  verdict: fail
  checks: "STOMP-ERROR-002#missing:ERROR"
  reason: a SEND that cannot be processed is answered with ERROR
  link: STOMP-ERROR-002
- case: stomp/server/error/failed-subscribe-disconnects-in-1.1@1.1
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others STOMP-ERROR-002#closes:ERROR"
  crash: TypeError in Object.tokenizeDestination (stomp-utils.js)
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-ERROR-002
- case: stomp/server/error/names-the-receipt-of-subscribe@1.1
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others STOMP-SUBSCRIBE-001#closes:ERROR"
  crash: TypeError in Object.tokenizeDestination (stomp-utils.js)
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/names-the-receipt@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/send/destination-is-required: a SEND without destination is not answered with ERROR: nothing"
- case: stomp/server/escape/dangling-backslash@1.1
  verdict: fail
  checks: "STOMP-ESC-003#accepted:a-lone-backslash-at-the-end-of-a-header-name-or-value"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/every-octet-behind-a-backslash@1.1
  verdict: fail
  checks: "STOMP-ESC-003#accepted:an-undefined-escape-sequence-in-a-header"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/r-in-1.1@1.1
  verdict: fail
  checks: "STOMP-ESC-002#accepted:the-STOMP-1.2-escape-\\r-in-a-1.1-session"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/server-escapes-in-1.1@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/escape/undefined-escape-in-any-command@1.1
  verdict: fail
  checks: "STOMP-ESC-003#accepted:an-undefined-escape-sequence-in-a-header"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/undefined-escape-in-destination@1.1
  verdict: fail
  checks: "STOMP-ESC-003#missing:ERROR"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/undefined-escape-in-name@1.1
  verdict: fail
  checks: "STOMP-ESC-003#accepted:an-undefined-escape-sequence-in-a-header"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/frame/blank-line-is-required@1.1
  verdict: lax
  checks: "STOMP-FRAME-001#accepted:a-frame-without-the-blank-line-after-its-headers"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/frame/cr-is-data-before-1.2@1.1
  verdict: lax
  checks: "STOMP-FRAME-007#accepted:CR-LF"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/frame/disconnect-without-blank-line@1.1
  verdict: lax
  checks: "STOMP-FRAME-001#accepted:a-frame-without-the-blank-line-after-its-headers"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/frame/no-headers@1.1
  verdict: fail
  checks: "STOMP-RECEIPT-001#unexpected:RECEIPT"
  reason: a RECEIPT has the receipt of a frame as its receipt-id
  link: STOMP-RECEIPT-001
- case: stomp/server/frame/server-commands@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/frame/server-ends-with-a-whole-frame@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/frame/server-eols-before-1.2@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/frame/server-lines@1.1
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length STOMP-SEND-004#cut-at-nul:bodies"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/header/empty-name@1.1
  verdict: fail
  checks: "STOMP-HDR-001#accepted:a-header-line-without-a-name/lax STOMP-HDR-001#malformed:a-header-line-without-a-name"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/invalid-utf-8@1.1
  verdict: lax
  checks: "STOMP-FRAME-014#accepted:a-header-that-is-not-valid-UTF-8"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/missing-colon@1.1
  verdict: lax
  checks: "STOMP-HDR-001#accepted:a-header-line-without-a-colon"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/names-are-case-sensitive@1.1
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others"
  crash: TypeError in Object.tokenizeDestination (stomp-utils.js)
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/padded-name-is-another-name@1.1
  verdict: fail
  checks: "STOMP-HDR-007#accepted:a-header-name-with-spaces-around-it-as-the-name-without"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/spaces-of-names-are-kept@1.1
  verdict: fail
  checks: "STOMP-HDR-007#trimmed:headers"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/spaces-of-values-are-kept@1.1
  verdict: fail
  checks: "STOMP-HDR-007#trimmed:headers"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/unicode-values@1.1
  verdict: fail
  checks: "STOMP-FRAME-014#recoded:headers STOMP-FRAME-014#trimmed:headers"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/limit/declared-10-gib@1.1
  verdict: fail
  checks: "STOMP-BODY-003#accepted:a-SEND-whose-content-length-does-not-match-its-body"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/negotiate/highest-common-version
  verdict: fail
  checks: "STOMP-NEGOTIATE-003#changed:version"
  reason: the version chosen is one that the client listed
  link: STOMP-NEGOTIATE-003
- case: stomp/server/negotiate/missing-accept-version-is-1.0
  verdict: fail
  checks: "STOMP-NEGOTIATE-002#changed:version"
  reason: a client that names no version supports 1.0 only
  link: STOMP-NEGOTIATE-002
- case: stomp/server/negotiate/no-common-version-lists-versions
  verdict: lax
  checks: "STOMP-NEGOTIATE-005#changed:version"
  reason: a connection without a common version is refused with ERROR
  link: STOMP-NEGOTIATE-005
- case: stomp/server/negotiate/single-version
  verdict: fail
  checks: "STOMP-NEGOTIATE-003#changed:version"
  reason: the version chosen is one that the client listed
  link: STOMP-NEGOTIATE-003
- case: stomp/server/negotiate/unknown-versions-are-passed-over
  verdict: fail
  checks: "STOMP-NEGOTIATE-003#changed:version"
  reason: the version chosen is one that the client listed
  link: STOMP-NEGOTIATE-003
- case: stomp/server/receipt/exactly-one@1.1
  verdict: fail
  checks: "STOMP-RECEIPT-001#missing:RECEIPT-for-SEND"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/id-is-kept-octet-for-octet@1.1
  verdict: fail
  checks: "STOMP-RECEIPT-001#trimmed:headers"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/send@1.1
  verdict: fail
  checks: "STOMP-RECEIPT-001#missing:RECEIPT-for-SEND"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.1
  verdict: fail
  checks: "STOMP-RECEIPT-001#missing:RECEIPT-for-SUBSCRIBE"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/robustness/error-of-one-is-no-matter-of-others
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others STOMP-SUBSCRIBE-001#closes:ERROR"
  crash: TypeError in Object.tokenizeDestination (stomp-utils.js)
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/robustness/every-client-frame-bare
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others"
  crash: TypeError in Object.tokenizeDestination (stomp-utils.js)
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/robustness/mangled-frames
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others"
  crash: TypeError in Object.tokenizeDestination (stomp-utils.js)
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/send/body-of-all-octets@1.1
  verdict: fail
  checks: "STOMP-BODY-014#cut-at-nul:bodies"
  reason: "body octets are opaque: nothing is converted, cut or escaped"
  link: STOMP-BODY-014
- case: stomp/server/send/cannot-forge-the-message-id@1.1
  verdict: fail
  checks: "STOMP-SUBSCRIBE-010#changed:message-id STOMP-SUBSCRIBE-010#missing:message-id"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/cannot-forge-the-subscription@1.1
  verdict: fail
  checks: "STOMP-SUBSCRIBE-010#missing:message-id"
  reason: MESSAGE has no message-id header
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/destination-is-required@1.1
  verdict: fail
  checks: "STOMP-SEND-001#missing:ERROR"
  reason: a SEND without its required destination is answered with ERROR
  link: STOMP-SEND-001
- case: stomp/server/subscribe/destination-is-required@1.1
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others STOMP-SUBSCRIBE-001#closes:ERROR"
  crash: TypeError in Object.tokenizeDestination (stomp-utils.js)
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/id-is-required@1.1
  verdict: lax
  checks: "STOMP-SUBSCRIBE-001#accepted:a-SUBSCRIBE-without-id"
  reason: a SUBSCRIBE has an id
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/message-headers@1.1
  verdict: fail
  checks: "STOMP-SUBSCRIBE-010#missing:message-id"
  reason: a MESSAGE carries destination and message-id
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/varied/sessions
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others"
  crash: Error in WebSocket.send (websocket.js)
  reason: the process ends if a SEND meets a subscriber whose WebSocket is closing
  link: STOMP-DISCONNECT-004
  intermittent: true
- case: stomp/server/websocket/fragmented-message
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/websocket/ping-between-fragments
  verdict: fail
  checks: "STOMP-BODY-008#wrong-length:content-length"
  reason: Sends a content-length that is too small when the body contains non-ASCII characters
  link: STOMP-BODY-008
- case: stomp/server/websocket/text-is-utf-8
  verdict: fail
  checks: "STOMP-BODY-008#recoded:bodies"
  reason: Alters bytes that are not valid UTF-8 in bodies
  link: STOMP-BODY-008
held:
- stomp/server/ambiguity/{accept-version-list,after-the-consumer-left,order-in-a-burst}
- stomp/server/ambiguity/{body-on-connect,connect-host-unknown,connect-with-receipt,connect-without-host,crlf-in-connect,eol-before-connect,headers-of-message,heart-beat-malformed,repeated-header-in-message,second-connect,subscription-id-in-use,unknown-command,unsubscribe-unknown-id,zero-length-on-any-frame-in-1.1}@1.1
- stomp/server/body/{empty,length-is-a-number,length-with-leading-zeros}@1.1
- stomp/server/connect/version-header
- stomp/server/connect/{connected,rapid-connections,server-header-grammar,session-is-unique,verbatim-headers}@1.1
- stomp/server/crossed/signs-of-life@1.1
- stomp/server/disconnect/receipt-after-earlier-frames@1.1
- stomp/server/escape/{in-names-of-1.1,in-receipt-ids-of-1.1,in-values-of-1.1,not-in-bodies,raw-cr-in-1.1,single-pass}@1.1
- stomp/server/frame/{command-line-is-not-trimmed,commands-are-case-sensitive,crlf-command-before-1.2,eol-is-no-part-of-the-frame,nul-in-a-line,server-commands-are-not-for-clients,unknown-command-is-not-processed}@1.1
- stomp/server/header/{100-user-headers,content-length-is-case-sensitive,control-characters,empty-value,first-content-length-wins,first-destination-wins,first-user-header-wins,later-content-length-is-not-looked-at,letter-case-is-relayed,padded-destination-is-another-destination,raw-colon-in-value,repeats-are-kept-in-order,unicode-names}@1.1
- stomp/server/heart-beat/{beat-is-one-lf-in-1.1,header-syntax,missing-means-none,not-dead-before-the-interval,server-keeps-its-promise,zero-means-none}@1.1
- stomp/server/limit/1-mib-body@1.1
- stomp/server/receipt/{disconnect,not-for-a-failed-frame}@1.1
- stomp/server/robustness/{flood-of-nuls,garbage,half-open-handshakes,idle-connections,slow-reader}
- stomp/server/send/{bodies-of-every-size,content-type-is-kept,destinations-are-opaque,is-delivered,user-headers-pass-through}@1.1
- stomp/server/subscribe/after-the-last-subscriber-left
- stomp/server/subscribe/unknown-headers-are-no-obstacle@1.1
- stomp/server/unsubscribe/{leaves-other-subscriptions,no-message-after-the-receipt,subscribe-again,topic-with-another-subscriber}@1.1
- stomp/server/varied/sample
- stomp/server/websocket/heart-beat-message
