target: spring-client
version: 6.2.19
entries:
- case: stomp/client/chunk/crlf-beats-in-packets@1.2
  verdict: fail
  fingerprint: fbb579938895
  checks: "STOMP-FRAME-012#4"
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/crlf-message-in-two@1.2
  verdict: fail
  fingerprint: fbb579938895
  checks: "STOMP-FRAME-012#10"
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/chunk/crlf-octet-by-octet@1.2
  verdict: fail
  fingerprint: fbb579938895
  checks: "STOMP-FRAME-012#2"
  reason: where a stream is cut into packets makes no difference
  link: STOMP-FRAME-012
- case: stomp/client/decode/cr-is-data-before-1.2@1.1
  verdict: fail
  fingerprint: dce7f768f141
  checks: "STOMP-FRAME-007#3"
  reason: a line ends at LF alone; a CR is an octet of the value
  link: STOMP-FRAME-007
- case: stomp/client/deviant/crlf-before-1.2@1.1
  verdict: lax
  checks: "STOMP-FRAME-007#accepted"
  reason: a line ends at LF alone; MESSAGE with a CR behind it is another command
  link: STOMP-FRAME-007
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
  verdict: lax
  checks: "STOMP-BODY-003#accepted"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-is-not-negative@1.2
  verdict: lax
  checks: "STOMP-BODY-003#accepted"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-wraps-around@1.1
  verdict: fail
  checks: "STOMP-BODY-003#accepted"
  reason: a body has exactly the counted octets, however large the number
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-wraps-around@1.2
  verdict: fail
  checks: "STOMP-BODY-003#accepted"
  reason: a body has exactly the counted octets, however large the number
  link: STOMP-BODY-003
- case: stomp/client/deviant/r-in-1.1@1.1
  verdict: fail
  checks: "STOMP-ESC-002#escaped-twice:received-headers"
  reason: "the table of 1.1 has no escape for CR, so that \\r is undefined and fatal"
  link: STOMP-ESC-002
- case: stomp/client/disconnect/with-receipt@1.1
  verdict: lax
  fingerprint: d22ad0ab4fc5
  checks: "STOMP-DISCONNECT-001#3"
  reason: a receipt tells that what was sent has arrived
  link: STOMP-DISCONNECT-001
- case: stomp/client/disconnect/with-receipt@1.2
  verdict: lax
  fingerprint: d22ad0ab4fc5
  checks: "STOMP-DISCONNECT-001#3"
  reason: a receipt tells that what was sent has arrived
  link: STOMP-DISCONNECT-001
- case: stomp/client/escape/carriage-return-has-no-escape@1.1
  verdict: fail
  fingerprint: 217e54afc0c3
  checks: "STOMP-ESC-006#3"
  reason: 1.1 has no escape for CR, and takes backslash r for an error
  link: STOMP-ESC-006
- case: stomp/client/send/content-type@1.1
  verdict: lax
  fingerprint: 4613c031585c
  checks: "STOMP-BODY-007#3"
  reason: a frame with a body should carry content-type
  link: STOMP-BODY-007
- case: stomp/client/send/content-type@1.2
  verdict: lax
  fingerprint: 4613c031585c
  checks: "STOMP-BODY-007#3"
  reason: a frame with a body should carry content-type
  link: STOMP-BODY-007
- case: stomp/client/websocket/subprotocol-not-offered
  verdict: fail
  fingerprint: 42c453c7a757
  checks: "STOMP-WS-007#2"
  reason: a client fails the connection if the server names a subprotocol that was not offered
  link: STOMP-WS-007
held:
- stomp/client/chunk/more-behind-a-cut-body@{1.1,1.2}
- stomp/client/decode/goes-on-after-binary@{1.1,1.2}
- stomp/client/deviant/{bare-cr,missing-ack}@1.2
- stomp/client/deviant/{body-on-receipt,client-command,dangling-backslash,empty-name,frame-before-connected,frame-in-place-of-connected,frames-after-error,heart-beat-malformed,length-beyond-the-end,length-counts-the-nul,length-is-a-number,length-repeated,length-too-short,lower-case-command,missing-colon,missing-headers,no-blank-line,no-version,nul-in-header,padded-command,raw-colon-in-value,receipt-unasked,second-connected,undefined-escape,unknown-command,unknown-subscription,version-not-offered}@{1.1,1.2}
- stomp/client/forward/{other-body,then-ack,whole}@{1.1,1.2}
- stomp/client/habit/{answers-a-burst,loses-the-connection,replies-slowly}
