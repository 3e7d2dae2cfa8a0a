target: stomp-broker-js
version: 1.3.0
entries:
- case: stomp/server/ambiguity/disconnect-without-receipt@1.1
  verdict: fail
  fingerprint: 014a613971ec
  checks: "STOMP-RECEIPT-001#1"
  reason: a RECEIPT has the receipt of a frame as its receipt-id
  link: STOMP-RECEIPT-001
- case: stomp/server/body/all-octets@1.1
  verdict: fail
  fingerprint: f5cc8fd30adb
  checks: "STOMP-BODY-014#4 STOMP-BODY-014#5"
  reason: the octets of a body are opaque
  link: STOMP-BODY-014
- case: stomp/server/body/counted-nuls@1.1
  verdict: fail
  fingerprint: 27e2ff7641fb
  checks: "STOMP-BODY-003#4 STOMP-BODY-003#5 STOMP-BODY-003#6 STOMP-BODY-003#7 STOMP-BODY-003#8"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/counted-then-not-nul@1.1
  verdict: lax
  fingerprint: 9da7d6205532
  checks: "STOMP-BODY-004#8 STOMP-BODY-004#8 STOMP-BODY-004#8 STOMP-BODY-004#9"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/forbidden@1.1
  verdict: lax
  fingerprint: 48713dafb53c
  checks: "STOMP-BODY-001#10 STOMP-BODY-001#12 STOMP-BODY-001#2 STOMP-BODY-001#4 STOMP-BODY-001#6 STOMP-BODY-001#8"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/frame-inside-a-body@1.1
  verdict: fail
  fingerprint: e0043acbf33e
  checks: "STOMP-BODY-003#6"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/invalid-utf-8@1.1
  verdict: fail
  fingerprint: 35fc6ab529eb
  checks: "STOMP-BODY-014#4 STOMP-BODY-014#5 STOMP-BODY-014#6 STOMP-BODY-014#7 STOMP-BODY-014#8"
  reason: a body is not checked or mended as text
  link: STOMP-BODY-014
- case: stomp/server/body/length-counts-octets@1.1
  verdict: fail
  fingerprint: 9236d394f9f8
  checks: "STOMP-BODY-008#10 STOMP-BODY-008#11 STOMP-BODY-008#8 STOMP-BODY-008#9"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-has-no-sign@1.1
  verdict: lax
  fingerprint: 30bf3693af22
  checks: "STOMP-HDR-007#8 STOMP-HDR-007#8"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-is-not-negative@1.1
  verdict: lax
  fingerprint: b1cb2513edf4
  checks: "STOMP-BODY-003#8 STOMP-BODY-003#8 STOMP-BODY-003#8"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-that-counts-the-nul@1.1
  verdict: fail
  fingerprint: 1f5e6e8e4702
  checks: "STOMP-BODY-008#3"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-too-long@1.1
  verdict: fail
  fingerprint: 4525bfab9348
  checks: "STOMP-BODY-003#4"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/length-wraps-around@1.1
  verdict: fail
  fingerprint: 89dbfea2939a
  checks: "STOMP-BODY-003#3 STOMP-BODY-003#4"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/line-ends@1.1
  verdict: fail
  fingerprint: a322a8105d6b
  checks: "STOMP-BODY-014#11 STOMP-BODY-014#16"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/body/server-content-length@1.1
  verdict: fail
  fingerprint: fc3c85420ead
  checks: "STOMP-BODY-008#6"
  reason: content-length counts the octets of the body and nothing else
  link: STOMP-BODY-008
- case: stomp/server/connect/nothing-before-connect@1.1
  verdict: lax
  fingerprint: 2f5c18e9a73c
  checks: "STOMP-CONNECT-007#4"
  reason: what is sent before CONNECT is not processed
  link: STOMP-CONNECT-007
- case: stomp/server/connect/stomp-command-in-1.1@1.1
  verdict: lax
  fingerprint: 94eeecbcbf88
  checks: "STOMP-CONNECT-005#0"
  reason: a STOMP frame opens a session as a CONNECT frame does
  link: STOMP-CONNECT-005
- case: stomp/server/error/describes-the-problem@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/failed-send-disconnects-in-1.1@1.1
  verdict: fail
  fingerprint: f3ef47619272
  checks: "STOMP-ERROR-002#2"
  reason: a SEND that cannot be processed is answered with ERROR
  link: STOMP-ERROR-002
- case: stomp/server/error/failed-subscribe-disconnects-in-1.1@1.1
  verdict: fail
  fingerprint: 1bea9e3433b8
  checks: "STOMP-DISCONNECT-004#0 STOMP-ERROR-002#2"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-ERROR-002
- case: stomp/server/error/names-the-receipt-of-subscribe@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/names-the-receipt@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/send/destination-is-required: a SEND without destination is not answered with ERROR: nothing"
- case: stomp/server/escape/dangling-backslash@1.1
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#8 STOMP-ESC-003#8 STOMP-ESC-003#8"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/every-octet-behind-a-backslash@1.1
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#507"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/r-in-1.1@1.1
  verdict: fail
  fingerprint: 6fbc48aef6ea
  checks: "STOMP-ESC-002#6 STOMP-ESC-002#6"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/undefined-escape-in-any-command@1.1
  verdict: fail
  fingerprint: d83d320d4d5a
  checks: "STOMP-ESC-003#3 STOMP-ESC-003#6"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/undefined-escape-in-destination@1.1
  verdict: fail
  fingerprint: 68309e41f0d4
  checks: "STOMP-ESC-003#4"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/escape/undefined-escape-in-name@1.1
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#6 STOMP-ESC-003#6"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/frame/blank-line-is-required@1.1
  verdict: lax
  fingerprint: d551d260455e
  checks: "STOMP-FRAME-001#3"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/frame/cr-is-data-before-1.2@1.1
  verdict: lax
  fingerprint: fa0b7eac2a15
  checks: "STOMP-FRAME-007#5"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/frame/disconnect-without-blank-line@1.1
  verdict: lax
  fingerprint: 6c082eee5a49
  checks: "STOMP-FRAME-001#1"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/frame/no-headers@1.1
  verdict: fail
  fingerprint: 014a613971ec
  checks: "STOMP-RECEIPT-001#3"
  reason: a RECEIPT has the receipt of a frame as its receipt-id
  link: STOMP-RECEIPT-001
- case: stomp/server/header/empty-name@1.1
  verdict: fail
  fingerprint: 64b38bb8df5f
  checks: "STOMP-HDR-001#6/lax STOMP-HDR-001#6/lax STOMP-HDR-001#7 STOMP-HDR-001#8"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/invalid-utf-8@1.1
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/missing-colon@1.1
  verdict: lax
  fingerprint: 515cf7ae736d
  checks: "STOMP-HDR-001#6 STOMP-HDR-001#6"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/names-are-case-sensitive@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/padded-name-is-another-name@1.1
  verdict: fail
  fingerprint: f672837b9b2a
  checks: "STOMP-HDR-007#6 STOMP-HDR-007#6"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/spaces-of-names-are-kept@1.1
  verdict: fail
  fingerprint: 93fbdb10164b
  checks: "STOMP-HDR-007#6 STOMP-HDR-007#7"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/spaces-of-values-are-kept@1.1
  verdict: fail
  fingerprint: b62bd2c0a1e8
  checks: "STOMP-HDR-007#10 STOMP-HDR-007#6 STOMP-HDR-007#7 STOMP-HDR-007#8 STOMP-HDR-007#9"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/header/unicode-values@1.1
  verdict: fail
  fingerprint: 96c8834caffb
  checks: "STOMP-FRAME-014#10 STOMP-FRAME-014#9"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/limit/declared-10-gib@1.1
  verdict: fail
  fingerprint: 4525bfab9348
  checks: "STOMP-BODY-003#24"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/negotiate/highest-common-version
  verdict: fail
  fingerprint: 426c21ed2620
  checks: "STOMP-NEGOTIATE-003#8"
  reason: the version chosen is one that the client listed
  link: STOMP-NEGOTIATE-003
- case: stomp/server/negotiate/missing-accept-version-is-1.0
  verdict: fail
  fingerprint: 6d3c43206cd9
  checks: "STOMP-NEGOTIATE-002#1"
  reason: a client that names no version supports 1.0 only
  link: STOMP-NEGOTIATE-002
- case: stomp/server/negotiate/no-common-version-lists-versions
  verdict: lax
  fingerprint: b327c0f0023f
  checks: "STOMP-NEGOTIATE-005#0"
  reason: a connection without a common version is refused with ERROR
  link: STOMP-NEGOTIATE-005
- case: stomp/server/negotiate/single-version
  verdict: fail
  fingerprint: 426c21ed2620
  checks: "STOMP-NEGOTIATE-003#2 STOMP-NEGOTIATE-003#6"
  reason: the version chosen is one that the client listed
  link: STOMP-NEGOTIATE-003
- case: stomp/server/negotiate/unknown-versions-are-passed-over
  verdict: fail
  fingerprint: 426c21ed2620
  checks: "STOMP-NEGOTIATE-003#4"
  reason: the version chosen is one that the client listed
  link: STOMP-NEGOTIATE-003
- case: stomp/server/receipt/exactly-one@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/id-is-kept-octet-for-octet@1.1
  verdict: fail
  fingerprint: 21400e445324
  checks: "STOMP-RECEIPT-001#30"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/send@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/robustness/error-of-one-is-no-matter-of-others
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: "stomp/server/receipt/send: a SEND with receipt was answered with nothing"
- case: stomp/server/robustness/every-client-frame-bare
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/robustness/mangled-frames
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/send/body-of-all-octets@1.1
  verdict: fail
  fingerprint: fa6ea015fe22
  checks: "STOMP-BODY-014#5"
  reason: "body octets are opaque: nothing is converted, cut or escaped"
  link: STOMP-BODY-014
- case: stomp/server/send/cannot-forge-the-message-id@1.1
  verdict: fail
  fingerprint: e887602f55fc
  checks: "STOMP-SUBSCRIBE-010#9"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/destination-is-required@1.1
  verdict: fail
  fingerprint: 5233d6ddd0c6
  checks: "STOMP-SEND-001#2"
  reason: a SEND without its required destination is answered with ERROR
  link: STOMP-SEND-001
- case: stomp/server/subscribe/destination-is-required@1.1
  verdict: fail
  fingerprint: 1f348db6e466
  checks: "STOMP-DISCONNECT-004#0 STOMP-SUBSCRIBE-001#2"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/id-is-required@1.1
  verdict: lax
  fingerprint: e614f8f28c93
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: a SUBSCRIBE has an id
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/message-headers@1.1
  verdict: fail
  fingerprint: 7bff211e0c95
  checks: "STOMP-SUBSCRIBE-010#6"
  reason: a MESSAGE carries destination and message-id
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/varied/sessions
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others"
  reason: the process ends if a SEND meets a subscriber whose WebSocket is closing
  link: STOMP-DISCONNECT-004
  intermittent: true
