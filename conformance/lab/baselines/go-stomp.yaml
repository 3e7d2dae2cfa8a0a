target: go-stomp
entries:
- case: stomp/server/ack/cumulative-ack-stays-on-its-subscription@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/ack/cumulative-ack-stays-on-its-subscription@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#11"
  reason: "prerequisite: ACK is processed: expected RECEIPT receipt-id:r-ibdhlqew-6sxxye2u-3-12, seen ERROR message:missing header: message-id receipt-id:r-ibdhlqew-6sxxye2u-3-12"
- case: stomp/server/ack/each-copy-of-a-topic-message@1.1
  verdict: fail
  checks: "STOMP-DISCONNECT-004#serves-others"
  crash: panic in client.SubscriptionList.Add
  reason: Crashes with panic in client.SubscriptionList.Add after a valid ACK
  link: STOMP-DISCONNECT-004
- case: stomp/server/ack/each-copy-of-a-topic-message@1.2
  verdict: fail
  checks: "STOMP-SUBSCRIBE-011#missing:ack"
  reason: MESSAGE has no ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/ack/settles-in-client-individual-mode@1.1
  verdict: fail
  fingerprint: ac32846878bd
  checks: "STOMP-SUBSCRIBE-007#8"
  reason: a message that was acknowledged is settled and must not come back
  link: STOMP-SUBSCRIBE-007
- case: stomp/server/ack/settles-in-client-individual-mode@1.2
  verdict: fail
  fingerprint: 6b684071b800
  checks: "STOMP-SUBSCRIBE-007#5"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-007
- case: stomp/server/ack/settles-in-client-mode@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/ack/settles-in-client-mode@1.2
  verdict: fail
  fingerprint: 476c2274bc69
  checks: "STOMP-SUBSCRIBE-006#5"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-006
- case: stomp/server/ambiguity/ack-twice@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/ambiguity/ack-twice@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#5"
  reason: "prerequisite: ACK is processed: expected RECEIPT receipt-id:r-ibdhlqew-23e2lgvc-3-4, seen ERROR message:missing header: message-id receipt-id:r-ibdhlqew-23e2lgvc-3-4"
- case: stomp/server/ambiguity/nack-effect@1.2
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#5"
  reason: "prerequisite: NACK is processed: expected RECEIPT receipt-id:r-ibdhlqew-2imgwzgw-3-4, seen ERROR message:missing header: message-id receipt-id:r-ibdhlqew-2imgwzgw-3-4"
- case: stomp/server/ambiguity/unsettled-after-unsubscribe@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
  intermittent: true
- case: stomp/server/body/forbidden-on-ack@1.1
  verdict: fail
  fingerprint: df3042b45b1f
  checks: "STOMP-BODY-001#5/lax STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/body/forbidden-on-ack@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#10"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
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
- case: stomp/server/error/closes-the-connection@1.2
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/describes-the-problem@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/describes-the-problem@1.2
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/failed-send-disconnects-in-1.1@1.1
  verdict: fail
  fingerprint: 1d9f04a06210
  checks: "STOMP-DISCONNECT-004#0 STOMP-ERROR-002#2"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-ERROR-002
- case: stomp/server/error/names-the-receipt@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/names-the-receipt@1.2
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/nothing-behind-a-fatal-error@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/error/nothing-behind-a-fatal-error@1.2
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/escape/cr-from-1.2-for-1.1@1.1
  verdict: fail
  fingerprint: 3b395729353d
  checks: "STOMP-ESC-006#4"
  reason: "1.1 has no escape for CR: it is written raw, never as \\r"
  link: STOMP-ESC-006
- case: stomp/server/escape/dangling-backslash@1.1
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#8 STOMP-ESC-003#8 STOMP-ESC-003#8"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/dangling-backslash@1.2
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#8 STOMP-ESC-003#8 STOMP-ESC-003#8"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/every-octet-behind-a-backslash@1.1
  verdict: fail
  fingerprint: 3ffdc74b3d1c
  checks: "STOMP-ESC-003#511 STOMP-SEND-001#512/lax"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/every-octet-behind-a-backslash@1.2
  verdict: fail
  fingerprint: 3ffdc74b3d1c
  checks: "STOMP-ESC-003#511 STOMP-SEND-001#512/lax"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/r-in-1.1@1.1
  verdict: fail
  fingerprint: 6fbc48aef6ea
  checks: "STOMP-ESC-002#6 STOMP-ESC-002#6"
  reason: "the table of 1.1 has no escape for CR, so that \\r is undefined and fatal"
  link: STOMP-ESC-002
- case: stomp/server/escape/raw-cr-in-1.1@1.1
  verdict: fail
  fingerprint: 3b395729353d
  checks: "STOMP-ESC-006#5"
  reason: "1.1 has no escape for CR: it is written raw, never as \\r"
  link: STOMP-ESC-006
- case: stomp/server/escape/undefined-escape-in-any-command@1.1
  verdict: fail
  fingerprint: d83d320d4d5a
  checks: "STOMP-ESC-003#3 STOMP-ESC-003#6 STOMP-ESC-003#9"
  reason: an undefined escape is a fatal error in every frame
  link: STOMP-ESC-003
- case: stomp/server/escape/undefined-escape-in-any-command@1.2
  verdict: fail
  fingerprint: d83d320d4d5a
  checks: "STOMP-ESC-003#3 STOMP-ESC-003#6 STOMP-ESC-003#9"
  reason: an undefined escape is a fatal error in every frame
  link: STOMP-ESC-003
- case: stomp/server/escape/undefined-escape-in-destination@1.1
  verdict: fail
  fingerprint: 68309e41f0d4
  checks: "STOMP-ESC-003#4"
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
- case: stomp/server/escape/undefined-escape-in-destination@1.2
  verdict: fail
  fingerprint: 68309e41f0d4
  checks: "STOMP-ESC-003#4"
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
- case: stomp/server/escape/undefined-escape-in-name@1.1
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#6 STOMP-ESC-003#6"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/undefined-escape-in-name@1.2
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#6 STOMP-ESC-003#6"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/frame/bare-cr@1.2
  verdict: lax
  fingerprint: 06a346482dae
  checks: "STOMP-FRAME-008#14 STOMP-FRAME-008#14 STOMP-FRAME-008#14 STOMP-FRAME-008#14"
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
- case: stomp/server/frame/client-commands@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#16"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/frame/cr-is-data-before-1.2@1.1
  verdict: lax
  fingerprint: fa0b7eac2a15
  checks: "STOMP-FRAME-007#5"
  reason: a line ends at LF alone; the CR before it is the last octet of the value
  link: STOMP-FRAME-007
- case: stomp/server/frame/crlf-command-before-1.2@1.1
  verdict: lax
  fingerprint: a311a09cdfbe
  checks: "STOMP-FRAME-007#4"
  reason: the CR belongs to the command, and SEND with a CR behind it is not SEND
  link: STOMP-FRAME-007
- case: stomp/server/header/invalid-utf-8@1.1
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/server/header/invalid-utf-8@1.2
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16 STOMP-FRAME-014#16"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/server/header/names-are-case-sensitive@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/header/names-are-case-sensitive@1.2
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/header/padded-name-is-another-name@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/header/padded-name-is-another-name@1.2
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/heart-beat/any-octet-is-a-sign-of-life@1.1
  verdict: fail
  fingerprint: 52d3201a1485
  checks: "STOMP-HEARTBEAT-007#4"
  reason: any octet is a sign of life, also inside a frame
  link: STOMP-HEARTBEAT-007
- case: stomp/server/heart-beat/any-octet-is-a-sign-of-life@1.2
  verdict: fail
  fingerprint: 52d3201a1485
  checks: "STOMP-HEARTBEAT-007#4"
  reason: any octet is a sign of life, also inside a frame
  link: STOMP-HEARTBEAT-007
- case: stomp/server/interop/classic-scenarios@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/interop/classic-scenarios@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#5"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/interop/transactional-ack-after-abort@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#12"
  reason: "prerequisite: ACK is processed: expected RECEIPT receipt-id:r-ibdhlqew-7i1lyij4-3-6, seen ERROR message:missing header: message-id receipt-id:r-ibdhlqew-7i1lyij4-3-6"
- case: stomp/server/nack/a-valid-nack-is-accepted@1.2
  verdict: fail
  fingerprint: fe871d565594
  checks: "STOMP-NACK-002#5"
  reason: a NACK that names an unsettled message is valid
  link: STOMP-NACK-002
- case: stomp/server/negotiate/no-common-version-lists-versions
  verdict: lax
  fingerprint: 90047f4c3a63
  checks: "STOMP-NEGOTIATE-005#1"
  reason: the ERROR carries a version header with a comma list of supported versions
  link: STOMP-NEGOTIATE-005
- case: stomp/server/receipt/ack@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/receipt/ack@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#5"
  reason: "stomp/server/ack/settles-in-client-mode: a legal ACK is answered with ERROR, and a frame that fails has no RECEIPT"
- case: stomp/server/receipt/nack@1.2
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#5"
  reason: "stomp/server/nack/a-valid-nack-is-accepted: a legal NACK is answered with ERROR, and a frame that fails has no RECEIPT"
- case: stomp/server/receipt/not-for-a-failed-frame@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/receipt/not-for-a-failed-frame@1.2
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.2
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#2"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-RECEIPT-001
- case: stomp/server/robustness/cut-ack@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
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
- case: stomp/server/send/destination-is-required@1.1
  verdict: fail
  fingerprint: 7774514c64ea
  checks: "STOMP-DISCONNECT-004#0 STOMP-SEND-001#2"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-SEND-001
- case: stomp/server/send/destination-is-required@1.2
  verdict: fail
  fingerprint: 7774514c64ea
  checks: "STOMP-DISCONNECT-004#0 STOMP-SEND-001#2"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-SEND-001
- case: stomp/server/subscribe/ack-header-in-client-modes@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#11"
  reason: "prerequisite: the target deals with the frames sent so far: expected RECEIPT receipt-id:sync-ibdhlqew-4uroa2as-3-7, seen ERROR message:missing header: message-id"
- case: stomp/server/subscribe/every-ack-mode-is-accepted@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/subscribe/every-ack-mode-is-accepted@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#13"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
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
- case: stomp/server/transaction/ack-joins@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/transaction/ack-joins@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#8"
  reason: "prerequisite: ACK is processed: expected RECEIPT receipt-id:r-ibdhlqew-9pt8ozlk-3-9, seen ERROR message:missing header: message-id receipt-id:r-ibdhlqew-9pt8ozlk-3-9"
- case: stomp/server/transaction/ack-takes-effect-at-commit@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/transaction/ack-takes-effect-at-commit@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#6"
  reason: "prerequisite: ACK is processed: expected RECEIPT receipt-id:r-ibdhlqew-1l2xcvuc-3-6, seen ERROR message:missing header: message-id receipt-id:r-ibdhlqew-1l2xcvuc-3-6"
- case: stomp/server/transaction/commit-leaves-other-acks@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/transaction/commit-leaves-other-acks@1.2
  verdict: fail
  fingerprint: f13ca690d54c
  checks: "STOMP-ERROR-014#11"
  reason: "prerequisite: COMMIT is processed: expected COMMIT is accepted, seen ERROR message:missing header: message-id"
- case: stomp/server/transaction/must-be-in-progress@1.1
  verdict: fail
  fingerprint: feff06d63a9d
  checks: "STOMP-RECEIPT-001#1 STOMP-RECEIPT-001#2"
  reason: a frame that is answered with ERROR was not processed and has no RECEIPT
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/must-be-in-progress@1.2
  verdict: fail
  fingerprint: feff06d63a9d
  checks: "STOMP-RECEIPT-001#1 STOMP-RECEIPT-001#2"
  reason: a frame that is answered with ERROR was not processed and has no RECEIPT
  link: STOMP-RECEIPT-001
