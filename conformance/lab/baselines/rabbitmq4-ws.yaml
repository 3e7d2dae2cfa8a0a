target: rabbitmq4-ws
entries:
- case: stomp/server/ack/cumulative-ack-stays-on-its-subscription@1.1
  verdict: fail
  fingerprint: a5edb831fa41
  checks: "STOMP-SUBSCRIBE-006#21"
  reason: "a cumulative ACK covers messages of its own subscription only: the target redelivers what is not acknowledged"
  link: STOMP-SUBSCRIBE-006
- case: stomp/server/ack/cumulative-ack-stays-on-its-subscription@1.2
  verdict: fail
  fingerprint: a5edb831fa41
  checks: "STOMP-SUBSCRIBE-006#21"
  reason: "a cumulative ACK covers messages of its own subscription only: the target redelivers what is not acknowledged"
  link: STOMP-SUBSCRIBE-006
- case: stomp/server/ambiguity/non-ascii-header-in-1.0@1.0
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#7"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/body/all-octets@1.0
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#6"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/body/all-octets@1.1
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#6"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/body/all-octets@1.2
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#6"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/body/forbidden-on-ack@1.1
  verdict: lax
  fingerprint: 48713dafb53c
  checks: "STOMP-BODY-001#6"
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/server/body/forbidden-on-ack@1.2
  verdict: lax
  fingerprint: 48713dafb53c
  checks: "STOMP-BODY-001#6"
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/server/body/forbidden@1.1
  verdict: lax
  fingerprint: 48713dafb53c
  checks: "STOMP-BODY-001#10 STOMP-BODY-001#12 STOMP-BODY-001#14 STOMP-BODY-001#16 STOMP-BODY-001#18 STOMP-BODY-001#2 STOMP-BODY-001#20 STOMP-BODY-001#22 STOMP-BODY-001#24 STOMP-BODY-001#4 STOMP-BODY-001#6 STOMP-BODY-001#8"
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/server/body/forbidden@1.2
  verdict: lax
  fingerprint: 48713dafb53c
  checks: "STOMP-BODY-001#10 STOMP-BODY-001#12 STOMP-BODY-001#14 STOMP-BODY-001#16 STOMP-BODY-001#18 STOMP-BODY-001#2 STOMP-BODY-001#20 STOMP-BODY-001#22 STOMP-BODY-001#24 STOMP-BODY-001#4 STOMP-BODY-001#6 STOMP-BODY-001#8"
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/server/body/invalid-utf-8@1.0
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#9"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/body/invalid-utf-8@1.1
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#9"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/body/invalid-utf-8@1.2
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#9"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/body/length-has-no-sign@1.1
  verdict: lax
  fingerprint: 30bf3693af22
  checks: "STOMP-HDR-007#9 STOMP-HDR-007#9"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/server/body/length-has-no-sign@1.2
  verdict: lax
  fingerprint: 30bf3693af22
  checks: "STOMP-HDR-007#9 STOMP-HDR-007#9"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/server/connect/verbatim-headers-in-1.0@1.0
  verdict: fail
  fingerprint: 8bb6bea34b6a
  checks: "STOMP-ESC-010#1 STOMP-ESC-010#2 STOMP-ESC-010#4 STOMP-ESC-010#5"
  reason: a backslash is an ordinary octet of a 1.0 header, in CONNECT too
  link: STOMP-ESC-010
- case: stomp/server/connect/verbatim-headers@1.1
  verdict: lax
  fingerprint: 114e332bdad6
  checks: "STOMP-ESC-007#1 STOMP-ESC-007#2"
  reason: octets of a CONNECT header are ordinary, never an escape error
  link: STOMP-ESC-007
- case: stomp/server/connect/verbatim-headers@1.2
  verdict: lax
  fingerprint: 114e332bdad6
  checks: "STOMP-ESC-007#1 STOMP-ESC-007#2"
  reason: octets of a CONNECT header are ordinary, never an escape error
  link: STOMP-ESC-007
- case: stomp/server/connect/wrong-passcode@1.1
  verdict: lax
  fingerprint: 664c9be30eb6
  checks: "STOMP-CONNECT-008#1"
  reason: a rejected connection is closed after its ERROR
  link: STOMP-CONNECT-008
- case: stomp/server/connect/wrong-passcode@1.2
  verdict: lax
  fingerprint: 664c9be30eb6
  checks: "STOMP-CONNECT-008#1"
  reason: a rejected connection is closed after its ERROR
  link: STOMP-CONNECT-008
- case: stomp/server/error/closes-the-connection@1.2
  verdict: fail
  fingerprint: 1083f483cff7
  checks: "STOMP-ERROR-001#6 STOMP-ERROR-001#7 STOMP-ERROR-001#8 STOMP-ERROR-001#9"
  reason: the connection is closed after the ERROR that answers a SEND without destination
  link: STOMP-ERROR-001
- case: stomp/server/error/failed-send-disconnects-in-1.1@1.1
  verdict: fail
  fingerprint: 37a6ad3a71c6
  checks: "STOMP-ERROR-002#3"
  reason: the client is disconnected after a SEND that cannot be processed
  link: STOMP-ERROR-002
- case: stomp/server/error/failed-subscribe-disconnects-in-1.1@1.1
  verdict: fail
  fingerprint: 27834bb87766
  checks: "STOMP-ERROR-002#3"
  reason: the client is disconnected after a SUBSCRIBE that cannot be processed
  link: STOMP-ERROR-002
- case: stomp/server/error/names-the-receipt-of-subscribe@1.1
  verdict: lax
  fingerprint: 7c1c34a82abc
  checks: "STOMP-ERROR-004#2"
  reason: an ERROR identifies the frame that it is about by receipt-id
  link: STOMP-ERROR-004
- case: stomp/server/error/names-the-receipt-of-subscribe@1.2
  verdict: lax
  fingerprint: 7c1c34a82abc
  checks: "STOMP-ERROR-004#2"
  reason: an ERROR identifies the frame that it is about by receipt-id
  link: STOMP-ERROR-004
- case: stomp/server/error/names-the-receipt@1.1
  verdict: lax
  fingerprint: 7c1c34a82abc
  checks: "STOMP-ERROR-004#2"
  reason: an ERROR identifies the frame that it is about by receipt-id
  link: STOMP-ERROR-004
- case: stomp/server/error/names-the-receipt@1.2
  verdict: lax
  fingerprint: 7c1c34a82abc
  checks: "STOMP-ERROR-004#2"
  reason: an ERROR identifies the frame that it is about by receipt-id
  link: STOMP-ERROR-004
- case: stomp/server/error/nothing-behind-a-fatal-error@1.1
  verdict: lax
  fingerprint: b261ac0b2cb6
  checks: "STOMP-SEND-001#4"
  reason: frames behind a fatal error are not processed
  link: STOMP-SEND-001
- case: stomp/server/error/nothing-behind-a-fatal-error@1.2
  verdict: lax
  fingerprint: b261ac0b2cb6
  checks: "STOMP-SEND-001#4"
  reason: frames behind a fatal error are not processed
  link: STOMP-SEND-001
- case: stomp/server/escape/cr-from-1.2-for-1.1@1.1
  verdict: fail
  fingerprint: 3b395729353d
  checks: "STOMP-ESC-006#5"
  reason: "1.1 has no escape for CR: it is written raw, never as \\r"
  link: STOMP-ESC-006
- case: stomp/server/escape/dangling-backslash@1.1
  verdict: lax
  fingerprint: e75eca53d2e0
  checks: "STOMP-SEND-001#9 STOMP-SEND-001#9 STOMP-SEND-001#9"
  reason: a SEND that cannot be processed, for any reason, is answered with ERROR before the connection ends
  link: STOMP-SEND-001
- case: stomp/server/escape/dangling-backslash@1.2
  verdict: lax
  fingerprint: e75eca53d2e0
  checks: "STOMP-SEND-001#9 STOMP-SEND-001#9 STOMP-SEND-001#9"
  reason: a SEND that cannot be processed, for any reason, is answered with ERROR before the connection ends
  link: STOMP-SEND-001
- case: stomp/server/escape/decoded-for-1.0@1.0
  verdict: fail
  fingerprint: 1d38ccf97bcb
  checks: "STOMP-ESC-010#11 STOMP-ESC-010#12 STOMP-ESC-010#5 STOMP-ESC-010#6"
  reason: a 1.0 session has no escapes, whatever the sender's version has
  link: STOMP-ESC-010
- case: stomp/server/escape/every-octet-behind-a-backslash@1.1
  verdict: lax
  fingerprint: e75eca53d2e0
  checks: "STOMP-SEND-001#509"
  reason: a SEND that cannot be processed, for any reason, is answered with ERROR before the connection ends
  link: STOMP-SEND-001
- case: stomp/server/escape/every-octet-behind-a-backslash@1.2
  verdict: lax
  fingerprint: e75eca53d2e0
  checks: "STOMP-SEND-001#509"
  reason: a SEND that cannot be processed, for any reason, is answered with ERROR before the connection ends
  link: STOMP-SEND-001
- case: stomp/server/escape/none-in-1.0@1.0
  verdict: fail
  fingerprint: 8a393b4dea84
  checks: "STOMP-ESC-010#5"
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
- case: stomp/server/escape/r-in-1.1@1.1
  verdict: fail
  fingerprint: 6fbc48aef6ea
  checks: "STOMP-ESC-002#7 STOMP-ESC-002#7"
  reason: "the table of 1.1 has no escape for CR, so that \\r is undefined and fatal"
  link: STOMP-ESC-002
- case: stomp/server/escape/undefined-escape-in-destination@1.1
  verdict: lax
  fingerprint: e75eca53d2e0
  checks: "STOMP-SEND-001#5"
  reason: a SEND that cannot be processed, for any reason, is answered with ERROR before the connection ends
  link: STOMP-SEND-001
- case: stomp/server/escape/undefined-escape-in-destination@1.2
  verdict: lax
  fingerprint: e75eca53d2e0
  checks: "STOMP-SEND-001#5"
  reason: a SEND that cannot be processed, for any reason, is answered with ERROR before the connection ends
  link: STOMP-SEND-001
- case: stomp/server/escape/undefined-escape-in-name@1.1
  verdict: lax
  fingerprint: e75eca53d2e0
  checks: "STOMP-SEND-001#7 STOMP-SEND-001#7"
  reason: a SEND that cannot be processed, for any reason, is answered with ERROR before the connection ends
  link: STOMP-SEND-001
- case: stomp/server/escape/undefined-escape-in-name@1.2
  verdict: lax
  fingerprint: e75eca53d2e0
  checks: "STOMP-SEND-001#7 STOMP-SEND-001#7"
  reason: a SEND that cannot be processed, for any reason, is answered with ERROR before the connection ends
  link: STOMP-SEND-001
- case: stomp/server/frame/cr-is-data-before-1.2@1.0
  verdict: lax
  fingerprint: fa0b7eac2a15
  checks: "STOMP-FRAME-007#5"
  reason: a line ends at LF alone; the CR before it is the last octet of the value
  link: STOMP-FRAME-007
- case: stomp/server/frame/cr-is-data-before-1.2@1.1
  verdict: lax
  fingerprint: fa0b7eac2a15
  checks: "STOMP-FRAME-007#5"
  reason: a line ends at LF alone; the CR before it is the last octet of the value
  link: STOMP-FRAME-007
- case: stomp/server/frame/crlf-command-before-1.2@1.0
  verdict: lax
  fingerprint: a311a09cdfbe
  checks: "STOMP-FRAME-007#5"
  reason: the CR belongs to the command, and SEND with a CR behind it is not SEND
  link: STOMP-FRAME-007
- case: stomp/server/frame/crlf-command-before-1.2@1.1
  verdict: lax
  fingerprint: a311a09cdfbe
  checks: "STOMP-FRAME-007#5"
  reason: the CR belongs to the command, and SEND with a CR behind it is not SEND
  link: STOMP-FRAME-007
- case: stomp/server/header/ascii-for-1.0@1.0
  verdict: lax
  fingerprint: 14bb20c99def
  checks: "STOMP-HDR-003#4 STOMP-HDR-003#4"
  reason: a 1.0 header is US-ASCII with a value
  link: STOMP-HDR-003
- case: stomp/server/header/empty-name@1.0
  verdict: fail
  fingerprint: 64b38bb8df5f
  checks: "STOMP-HDR-001#7/lax STOMP-HDR-001#7/lax STOMP-HDR-001#8 STOMP-HDR-001#9"
  reason: every header line that a server sends has a name and a colon
  link: STOMP-HDR-001
- case: stomp/server/header/empty-name@1.1
  verdict: fail
  fingerprint: 64b38bb8df5f
  checks: "STOMP-HDR-001#7/lax STOMP-HDR-001#7/lax STOMP-HDR-001#8 STOMP-HDR-001#9"
  reason: every header line that a server sends has a name and a colon
  link: STOMP-HDR-001
- case: stomp/server/header/empty-name@1.2
  verdict: fail
  fingerprint: 64b38bb8df5f
  checks: "STOMP-HDR-001#7/lax STOMP-HDR-001#7/lax STOMP-HDR-001#8 STOMP-HDR-001#9"
  reason: every header line that a server sends has a name and a colon
  link: STOMP-HDR-001
- case: stomp/server/header/invalid-utf-8@1.1
  verdict: fail
  fingerprint: 32e103f55446
  checks: "STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-WS-002#17"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/header/invalid-utf-8@1.2
  verdict: fail
  fingerprint: 32e103f55446
  checks: "STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-FRAME-014#17/lax STOMP-WS-002#17"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/interop/artemis-scenarios@1.2
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#15"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/interop/classic-scenarios@1.0
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#12"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/interop/classic-scenarios@1.1
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#12"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/interop/classic-scenarios@1.2
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#12"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/negotiate/no-common-version
  verdict: fail
  fingerprint: f9d69e1680ab
  checks: "STOMP-NEGOTIATE-004#1"
  reason: the connection is closed after the ERROR that finds no common version
  link: STOMP-NEGOTIATE-004
- case: stomp/server/send/body-of-all-octets@1.0
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#6"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/send/body-of-all-octets@1.1
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#6"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/send/body-of-all-octets@1.2
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#6"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
- case: stomp/server/send/destination-is-required@1.1
  verdict: fail
  fingerprint: a5d901356b45
  checks: "STOMP-SEND-001#3"
  reason: the connection is closed after a SEND that cannot be processed
  link: STOMP-SEND-001
- case: stomp/server/send/destination-is-required@1.2
  verdict: fail
  fingerprint: a5d901356b45
  checks: "STOMP-SEND-001#3"
  reason: the connection is closed after a SEND that cannot be processed
  link: STOMP-SEND-001
- case: stomp/server/send/destinations-are-opaque@1.2
  verdict: lax
  fingerprint: ef6db69e014a
  checks: "STOMP-SEND-002#4"
  reason: a MESSAGE should carry the destination that its SEND named
  link: STOMP-SEND-002
- case: stomp/server/subscribe/destination-is-required@1.1
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: the connection is closed after a SUBSCRIBE that cannot be processed
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/destination-is-required@1.2
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: the connection is closed after a SUBSCRIBE that cannot be processed
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/id-is-required@1.1
  verdict: lax
  fingerprint: e614f8f28c93
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: a SUBSCRIBE has an id
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/id-is-required@1.2
  verdict: fail
  fingerprint: 976a3c871147
  checks: "STOMP-SUBSCRIBE-001#3/lax STOMP-SUBSCRIBE-010#3"
  reason: a MESSAGE has a subscription header, whatever subscriptions a server lets be made
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/varied/paths
  verdict: fail
  checks: "STOMP-RECEIPT-001#missing:RECEIPT-for-SEND"
  reason: Sends no RECEIPT for a SEND to a topic whose subscriber is just leaving
  link: STOMP-RECEIPT-001
  intermittent: true
- case: stomp/server/websocket/text-is-utf-8
  verdict: fail
  fingerprint: 7a599d7dea65
  checks: "STOMP-WS-002#5"
  reason: a WebSocket text message is valid UTF-8
  link: STOMP-WS-002
