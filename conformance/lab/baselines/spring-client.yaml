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
  fingerprint: 5f42ff02c9f4
  checks: "STOMP-FRAME-007#6"
  reason: a line ends at LF alone; MESSAGE with a CR behind it is another command
  link: STOMP-FRAME-007
- case: stomp/client/deviant/invalid-utf-8@1.1
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#15"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/client/deviant/invalid-utf-8@1.2
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#15"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/client/deviant/length-has-no-sign@1.1
  verdict: lax
  fingerprint: 30bf3693af22
  checks: "STOMP-HDR-007#6"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/client/deviant/length-has-no-sign@1.2
  verdict: lax
  fingerprint: 30bf3693af22
  checks: "STOMP-HDR-007#6"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/client/deviant/length-is-not-negative@1.1
  verdict: lax
  fingerprint: b1cb2513edf4
  checks: "STOMP-BODY-003#3 STOMP-BODY-003#6 STOMP-BODY-003#9"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-is-not-negative@1.2
  verdict: lax
  fingerprint: b1cb2513edf4
  checks: "STOMP-BODY-003#3 STOMP-BODY-003#6 STOMP-BODY-003#9"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-wraps-around@1.1
  verdict: fail
  fingerprint: 89dbfea2939a
  checks: "STOMP-BODY-003#12 STOMP-BODY-003#3 STOMP-BODY-003#6 STOMP-BODY-003#9"
  reason: a body has exactly the counted octets, however large the number
  link: STOMP-BODY-003
- case: stomp/client/deviant/length-wraps-around@1.2
  verdict: fail
  fingerprint: 89dbfea2939a
  checks: "STOMP-BODY-003#12 STOMP-BODY-003#3 STOMP-BODY-003#6 STOMP-BODY-003#9"
  reason: a body has exactly the counted octets, however large the number
  link: STOMP-BODY-003
- case: stomp/client/deviant/r-in-1.1@1.1
  verdict: fail
  fingerprint: 6fbc48aef6ea
  checks: "STOMP-ESC-002#6"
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
