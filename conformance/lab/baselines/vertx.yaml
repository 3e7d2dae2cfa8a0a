target: vertx
entries:
- case: stomp/server/ack/each-copy-of-a-topic-message@1.1
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR
  link: STOMP-ERROR-014
- case: stomp/server/ack/settles-in-1.0@1.0
  verdict: fail
  fingerprint: 624eafd84108
  checks: "STOMP-SUBSCRIBE-005#6"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-005
- case: stomp/server/ack/settles-in-client-individual-mode@1.1
  verdict: fail
  fingerprint: 6b684071b800
  checks: "STOMP-SUBSCRIBE-007#6"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-007
- case: stomp/server/ack/settles-in-client-mode@1.1
  verdict: fail
  fingerprint: 476c2274bc69
  checks: "STOMP-SUBSCRIBE-006#6"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-006
- case: stomp/server/ambiguity/ack-twice@1.0
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#6"
  reason: "prerequisite: ACK is processed: expected ACK is accepted, seen ERROR message-id:b0b61f90-fd26-4772-b055-4e9b2a5ba8e1 content-length:40 receipt:r-ho7f43j5-23e2inqg-516-5 content-type:text/plain message:Id header missing body \"Invalid ACK frame - the 'id' must be set\""
- case: stomp/server/ambiguity/ack-twice@1.1
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#6"
  reason: "prerequisite: ACK is processed: expected ACK is accepted, seen ERROR message-id:1aab0f87-325c-4a25-8638-567322db20fd content-length:40 receipt:r-ho7f43j5-23e2k2aw-518-5 content-type:text/plain subscription:s message:Id header missing body \"Invalid ACK frame - the 'id' must be set\""
- case: stomp/server/ambiguity/nack-effect@1.1
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#6"
  reason: "prerequisite: NACK is processed: expected NACK is accepted, seen ERROR message-id:68847bb5-8842-438c-8ed1-26d7f3cb0c1b content-length:41 receipt:r-ho7f43j5-2imgsrrk-569-5 content-type:text/plain subscription:s message:Id header missing body \"Invalid NACK frame - the 'id' must be set\""
- case: stomp/server/body/counted-then-not-nul@1.0
  verdict: lax
  fingerprint: 9da7d6205532
  checks: "STOMP-BODY-004#8 STOMP-BODY-004#8"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/server/body/counted-then-not-nul@1.1
  verdict: lax
  fingerprint: 9da7d6205532
  checks: "STOMP-BODY-004#8 STOMP-BODY-004#8"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/server/body/counted-then-not-nul@1.2
  verdict: lax
  fingerprint: 9da7d6205532
  checks: "STOMP-BODY-004#8 STOMP-BODY-004#8"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/server/body/empty@1.0
  verdict: fail
  fingerprint: 6ba570719f30
  checks: "STOMP-SEND-004#6"
  reason: a message without octets is a message
  link: STOMP-SEND-004
- case: stomp/server/body/empty@1.1
  verdict: fail
  fingerprint: 6ba570719f30
  checks: "STOMP-SEND-004#6"
  reason: a message without octets is a message
  link: STOMP-SEND-004
- case: stomp/server/body/empty@1.2
  verdict: fail
  fingerprint: 6ba570719f30
  checks: "STOMP-SEND-004#6"
  reason: a message without octets is a message
  link: STOMP-SEND-004
- case: stomp/server/body/forbidden-on-ack@1.1
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#12"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/body/length-that-counts-the-nul@1.0
  verdict: lax
  fingerprint: a8722d509593
  checks: "STOMP-BODY-008#4"
  reason: content-length counts the octets of the body without the NUL behind it
  link: STOMP-BODY-008
- case: stomp/server/body/length-that-counts-the-nul@1.1
  verdict: fail
  fingerprint: 1f5e6e8e4702
  checks: "STOMP-BODY-008#4"
  reason: content-length counts the octets of the body without the NUL behind it
  link: STOMP-BODY-008
- case: stomp/server/body/length-that-counts-the-nul@1.2
  verdict: fail
  fingerprint: 1f5e6e8e4702
  checks: "STOMP-BODY-008#4"
  reason: content-length counts the octets of the body without the NUL behind it
  link: STOMP-BODY-008
- case: stomp/server/body/of-subscribe-is-ignored-in-1.0@1.0
  verdict: fail
  fingerprint: 6a2081580dda
  checks: "STOMP-BODY-002#2"
  reason: a SUBSCRIBE with a body subscribes like one without
  link: STOMP-BODY-002
- case: stomp/server/body/zero-length-on-any-frame@1.2
  verdict: fail
  fingerprint: 05e3d0375b95
  checks: "STOMP-BODY-003#2"
  reason: "SUBSCRIBE: content-length may stand on every frame, and 0 declares a body of no octets"
  link: STOMP-BODY-003
- case: stomp/server/connect/verbatim-headers-in-1.0@1.0
  verdict: fail
  fingerprint: 8bb6bea34b6a
  checks: "STOMP-ESC-010#1 STOMP-ESC-010#4"
  reason: a backslash is an ordinary octet of a 1.0 header, in CONNECT too
  link: STOMP-ESC-010
- case: stomp/server/connect/verbatim-headers@1.1
  verdict: lax
  fingerprint: 114e332bdad6
  checks: "STOMP-ESC-007#1"
  reason: octets of a CONNECT header are ordinary, never an escape error
  link: STOMP-ESC-007
- case: stomp/server/connect/verbatim-headers@1.2
  verdict: lax
  fingerprint: 114e332bdad6
  checks: "STOMP-ESC-007#1"
  reason: octets of a CONNECT header are ordinary, never an escape error
  link: STOMP-ESC-007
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
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#9 STOMP-ESC-003#9 STOMP-ESC-003#9"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/dangling-backslash@1.2
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#9 STOMP-ESC-003#9 STOMP-ESC-003#9"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/decoded-for-1.0@1.0
  verdict: fail
  fingerprint: 1d38ccf97bcb
  checks: "STOMP-ESC-010#11 STOMP-ESC-010#12 STOMP-ESC-010#5 STOMP-ESC-010#6"
  reason: a 1.0 session has no escapes, whatever the sender's version has
  link: STOMP-ESC-010
- case: stomp/server/escape/every-octet-behind-a-backslash@1.1
  verdict: inconclusive
  reason: after an undefined escape the connection stays open, and answers nothing
- case: stomp/server/escape/every-octet-behind-a-backslash@1.2
  verdict: inconclusive
  reason: after an undefined escape the connection stays open, and answers nothing
- case: stomp/server/escape/in-names-of-1.1@1.1
  verdict: fail
  fingerprint: dcc853507049
  checks: "STOMP-ESC-002#10 STOMP-ESC-002#11 STOMP-ESC-002#7 STOMP-ESC-002#8 STOMP-ESC-002#9"
  reason: an escape of the version's table stands for its octet
  link: STOMP-ESC-002
- case: stomp/server/escape/in-names@1.2
  verdict: fail
  fingerprint: b5e63a2dc3d2
  checks: "STOMP-ESC-001#10 STOMP-ESC-001#11 STOMP-ESC-001#12 STOMP-ESC-001#7 STOMP-ESC-001#8 STOMP-ESC-001#9"
  reason: an escape of the version's table stands for its octet
  link: STOMP-ESC-001
- case: stomp/server/escape/none-in-1.0@1.0
  verdict: fail
  fingerprint: 8a393b4dea84
  checks: "STOMP-ESC-010#6"
  reason: a backslash is an ordinary octet of a 1.0 header
  link: STOMP-ESC-010
- case: stomp/server/escape/r-in-1.1@1.1
  verdict: fail
  fingerprint: 6fbc48aef6ea
  checks: "STOMP-ESC-002#7 STOMP-ESC-002#7"
  reason: "the table of 1.1 has no escape for CR, so that \\r is undefined and fatal"
  link: STOMP-ESC-002
- case: stomp/server/escape/raw-cr-in-1.1@1.1
  verdict: fail
  fingerprint: 3b395729353d
  checks: "STOMP-ESC-006#6"
  reason: "1.1 has no escape for CR: it is written raw, never as \\r"
  link: STOMP-ESC-006
- case: stomp/server/escape/undefined-escape-in-any-command@1.1
  verdict: inconclusive
  reason: after an undefined escape the connection stays open, and answers nothing
- case: stomp/server/escape/undefined-escape-in-any-command@1.2
  verdict: inconclusive
  reason: after an undefined escape the connection stays open, and answers nothing
- case: stomp/server/escape/undefined-escape-in-name@1.1
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#7 STOMP-ESC-003#7"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/undefined-escape-in-name@1.2
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#7 STOMP-ESC-003#7"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/frame/bare-cr@1.2
  verdict: lax
  fingerprint: 06a346482dae
  checks: "STOMP-FRAME-008#15 STOMP-FRAME-008#15 STOMP-FRAME-008#15 STOMP-FRAME-008#15 STOMP-FRAME-008#15 STOMP-FRAME-008#15"
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
- case: stomp/server/frame/client-commands-of-1.0@1.0
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#16"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/frame/client-commands@1.1
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#16"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/frame/cr-is-data-before-1.2@1.0
  verdict: lax
  fingerprint: fa0b7eac2a15
  checks: "STOMP-FRAME-007#6"
  reason: a line ends at LF alone; the CR before it is the last octet of the value
  link: STOMP-FRAME-007
- case: stomp/server/frame/cr-is-data-before-1.2@1.1
  verdict: lax
  fingerprint: fa0b7eac2a15
  checks: "STOMP-FRAME-007#6"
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
- case: stomp/server/frame/every-split-with-what-follows@1.1
  verdict: fail
  checks: "STOMP-SEND-003#escaped-twice:headers"
  reason: Does not decode an escape sequence in headers, or escapes it twice (colon)
  link: STOMP-SEND-003
- case: stomp/server/frame/every-split-with-what-follows@1.2
  verdict: fail
  checks: "STOMP-FRAME-012#refused:SEND"
  reason: Answers a valid SEND with ERROR when a CR LF stands between two frames and a frame has a content-length header
  link: STOMP-FRAME-006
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
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/server/header/invalid-utf-8@1.2
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/server/heart-beat/any-octet-is-a-sign-of-life@1.1
  verdict: fail
  fingerprint: 52d3201a1485
  checks: "STOMP-HEARTBEAT-007#5"
  reason: any octet is a sign of life, also inside a frame
  link: STOMP-HEARTBEAT-007
- case: stomp/server/heart-beat/any-octet-is-a-sign-of-life@1.2
  verdict: fail
  fingerprint: 52d3201a1485
  checks: "STOMP-HEARTBEAT-007#5"
  reason: any octet is a sign of life, also inside a frame
  link: STOMP-HEARTBEAT-007
- case: stomp/server/nack/a-valid-nack-is-accepted@1.1
  verdict: fail
  fingerprint: fe871d565594
  checks: "STOMP-NACK-002#6"
  reason: a NACK that names an unsettled message is valid
  link: STOMP-NACK-002
- case: stomp/server/negotiate/missing-accept-version-is-1.0
  verdict: fail
  fingerprint: 29db77bec7d3
  checks: "STOMP-NEGOTIATE-002#2"
  reason: the session is a 1.0 session, in which SUBSCRIBE needs no id
  link: STOMP-NEGOTIATE-002
- case: stomp/server/receipt/ack@1.0
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#6"
  reason: "stomp/server/ack/settles-in-client-mode: a legal ACK is answered with ERROR, and a frame that fails has no RECEIPT"
- case: stomp/server/receipt/ack@1.1
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#6"
  reason: "stomp/server/ack/settles-in-client-mode: a legal ACK is answered with ERROR, and a frame that fails has no RECEIPT"
- case: stomp/server/receipt/nack@1.1
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#6"
  reason: "stomp/server/nack/a-valid-nack-is-accepted: a legal NACK is answered with ERROR, and a frame that fails has no RECEIPT"
- case: stomp/server/robustness/cut-connect-send@1.0
  verdict: fail
  fingerprint: a113a22ee55e
  checks: "STOMP-FRAME-001#147"
  reason: a frame that was cut short is not whole and not processed
  link: STOMP-FRAME-001
- case: stomp/server/robustness/cut-connect-send@1.1
  verdict: fail
  fingerprint: a113a22ee55e
  checks: "STOMP-FRAME-001#147"
  reason: a frame that was cut short is not whole and not processed
  link: STOMP-FRAME-001
- case: stomp/server/robustness/cut-connect-send@1.2
  verdict: fail
  fingerprint: a113a22ee55e
  checks: "STOMP-FRAME-001#147"
  reason: a frame that was cut short is not whole and not processed
  link: STOMP-FRAME-001
- case: stomp/server/robustness/cut-send@1.0
  verdict: fail
  fingerprint: a113a22ee55e
  checks: "STOMP-FRAME-001#193"
  reason: a frame that was cut short is not whole and not processed
  link: STOMP-FRAME-001
- case: stomp/server/robustness/cut-send@1.1
  verdict: fail
  fingerprint: a113a22ee55e
  checks: "STOMP-FRAME-001#193"
  reason: a frame that was cut short is not whole and not processed
  link: STOMP-FRAME-001
- case: stomp/server/robustness/cut-send@1.2
  verdict: fail
  fingerprint: a113a22ee55e
  checks: "STOMP-FRAME-001#193"
  reason: a frame that was cut short is not whole and not processed
  link: STOMP-FRAME-001
- case: stomp/server/robustness/cut-two-sends@1.1
  verdict: fail
  fingerprint: a113a22ee55e
  checks: "STOMP-FRAME-001#387"
  reason: a frame that was cut short is not whole and not processed
  link: STOMP-FRAME-001
- case: stomp/server/robustness/cut-two-sends@1.2
  verdict: fail
  fingerprint: a113a22ee55e
  checks: "STOMP-FRAME-001#387"
  reason: a frame that was cut short is not whole and not processed
  link: STOMP-FRAME-001
- case: stomp/server/subscribe/ack-modes-of-1.0@1.0
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#10"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/subscribe/every-ack-mode-is-accepted@1.1
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#13"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/subscribe/id-is-optional-in-1.0@1.0
  verdict: fail
  fingerprint: 13b2107957a5
  checks: "STOMP-SEND-004#2"
  reason: a subscription without id is legal in 1.0 and gets what is sent
  link: STOMP-SEND-004
- case: stomp/server/subscribe/unknown-ack-mode@1.1
  verdict: lax
  fingerprint: 1d65642385d0
  checks: "STOMP-SUBSCRIBE-004#1"
  reason: valid ack values are auto, client and client-individual
  link: STOMP-SUBSCRIBE-004
- case: stomp/server/subscribe/unknown-ack-mode@1.2
  verdict: lax
  fingerprint: 1d65642385d0
  checks: "STOMP-SUBSCRIBE-004#1"
  reason: valid ack values are auto, client and client-individual
  link: STOMP-SUBSCRIBE-004
- case: stomp/server/unsubscribe/by-id-or-destination-in-1.0@1.0
  verdict: blocked
  fingerprint: b506b3e02c5b
  checks: "STOMP-ERROR-014#2/lax"
  reason: "prerequisite: the target deals with the frames sent so far: expected the session goes on, seen ERROR destination:/queue/assay-q-ho7f43j5-8dovk3vd-514-1 content-length:46 content-type:text/plain message:Invalid subscription body \"The 'destination' and 'id' headers must be set\""
