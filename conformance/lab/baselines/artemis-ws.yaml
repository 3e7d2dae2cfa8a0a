target: artemis-ws
version: 2.57.0
entries:
- case: stomp/server/body/counted-then-not-nul@1.0
  verdict: lax
  fingerprint: 9da7d6205532
  checks: "STOMP-BODY-004#10 STOMP-BODY-004#10 STOMP-BODY-004#10 STOMP-BODY-004#9"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/server/body/counted-then-not-nul@1.1
  verdict: lax
  fingerprint: 9da7d6205532
  checks: "STOMP-BODY-004#10 STOMP-BODY-004#10 STOMP-BODY-004#10 STOMP-BODY-004#9"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
- case: stomp/server/body/counted-then-not-nul@1.2
  verdict: lax
  fingerprint: 9da7d6205532
  checks: "STOMP-BODY-004#10 STOMP-BODY-004#10 STOMP-BODY-004#10 STOMP-BODY-004#9"
  reason: the octet behind a counted body is NUL; with any other the frame is not whole
  link: STOMP-BODY-004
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
- case: stomp/server/body/length-is-not-negative@1.1
  verdict: lax
  fingerprint: b1cb2513edf4
  checks: "STOMP-BODY-003#9"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/server/body/length-is-not-negative@1.2
  verdict: lax
  fingerprint: b1cb2513edf4
  checks: "STOMP-BODY-003#9"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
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
- case: stomp/server/error/nothing-behind-a-fatal-error@1.1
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
  checks: "STOMP-ESC-003#9 STOMP-ESC-003#9"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/dangling-backslash@1.2
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#9 STOMP-ESC-003#9"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/raw-cr-in-1.1@1.1
  verdict: fail
  fingerprint: 3b395729353d
  checks: "STOMP-ESC-006#6"
  reason: "1.1 has no escape for CR: it is written raw, never as \\r"
  link: STOMP-ESC-006
- case: stomp/server/frame/bare-cr@1.2
  verdict: lax
  fingerprint: 06a346482dae
  checks: "STOMP-FRAME-008#15 STOMP-FRAME-008#15 STOMP-FRAME-008#15 STOMP-FRAME-008#15"
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
- case: stomp/server/frame/commands-are-case-sensitive@1.1
  verdict: fail
  fingerprint: 9d8acc661070
  checks: "STOMP-FRAME-005#9"
  reason: a command that the version does not have is not processed as SEND
  link: STOMP-FRAME-005
- case: stomp/server/frame/commands-are-case-sensitive@1.2
  verdict: fail
  fingerprint: 9d8acc661070
  checks: "STOMP-FRAME-005#9"
  reason: a command that the version does not have is not processed as SEND
  link: STOMP-FRAME-005
- case: stomp/server/frame/unknown-command-is-not-processed-in-1.0@1.0
  verdict: lax
  fingerprint: 826e5b155211
  checks: "STOMP-FRAME-002#15"
  reason: a command that the version does not have is not processed as SEND
  link: STOMP-FRAME-002
- case: stomp/server/frame/unknown-command-is-not-processed@1.1
  verdict: lax
  fingerprint: 5eb65cac8042
  checks: "STOMP-FRAME-003#15"
  reason: a command that the version does not have is not processed as SEND
  link: STOMP-FRAME-003
- case: stomp/server/frame/unknown-command-is-not-processed@1.2
  verdict: lax
  fingerprint: 5eb65cac8042
  checks: "STOMP-FRAME-003#15"
  reason: a command that the version does not have is not processed as SEND
  link: STOMP-FRAME-003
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
- case: stomp/server/header/first-content-length-wins@1.2
  verdict: lax
  fingerprint: b28cfc50bbf5
  checks: "STOMP-HDR-009#6"
  reason: of a repeated content-length the first counts the body
  link: STOMP-HDR-009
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
- case: stomp/server/header/missing-colon@1.2
  verdict: lax
  fingerprint: 515cf7ae736d
  checks: "STOMP-HDR-001#7 STOMP-HDR-001#7"
  reason: a header line has a colon
  link: STOMP-HDR-001
- case: stomp/server/header/no-lf-for-1.0@1.0
  verdict: fail
  fingerprint: bf9e3541d2ff
  checks: "STOMP-HDR-003#5"
  reason: "a 1.0 header has no LF: a value with one cannot be said there, and must not become lines of its own"
  link: STOMP-HDR-003
- case: stomp/server/send/cannot-forge-the-message-id@1.0
  verdict: fail
  fingerprint: e887602f55fc
  checks: "STOMP-SUBSCRIBE-010#11"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/cannot-forge-the-subscription-in-1.0@1.0
  verdict: lax
  fingerprint: ea460284453d
  checks: "STOMP-SUBSCRIBE-002#6"
  reason: a MESSAGE for a subscription with an id should carry it
  link: STOMP-SUBSCRIBE-002
- case: stomp/server/send/destination-is-required@1.1
  verdict: fail
  fingerprint: a5d901356b45
  checks: "STOMP-SEND-001#3"
  reason: the connection is closed after a SEND that cannot be processed
  link: STOMP-SEND-001
- case: stomp/server/settings/prefetch
  verdict: fail
  checks: "STOMP-SUBSCRIBE-001#missing"
  reason: Does not deliver a message when SUBSCRIBE has activemq.prefetchSize:1 under ack:auto
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/destination-is-required@1.1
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
  verdict: lax
  fingerprint: e614f8f28c93
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: a SUBSCRIBE has an id
  link: STOMP-SUBSCRIBE-001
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
- case: stomp/server/transaction/ack-joins@1.0
  verdict: lax
  fingerprint: e06c47801639
  checks: "STOMP-TX-004#18"
  reason: an ACK in a transaction takes effect at COMMIT only; after ABORT the message is unacknowledged and redelivered like any other
  link: STOMP-TX-004
- case: stomp/server/transaction/ack-joins@1.1
  verdict: lax
  fingerprint: e06c47801639
  checks: "STOMP-TX-004#18"
  reason: an ACK in a transaction takes effect at COMMIT only; after ABORT the message is unacknowledged and redelivered like any other
  link: STOMP-TX-004
- case: stomp/server/transaction/ack-joins@1.2
  verdict: lax
  fingerprint: e06c47801639
  checks: "STOMP-TX-004#18"
  reason: an ACK in a transaction takes effect at COMMIT only; after ABORT the message is unacknowledged and redelivered like any other
  link: STOMP-TX-004
- case: stomp/server/transaction/commit-leaves-other-acks@1.0
  verdict: lax
  fingerprint: 4a4dd45e315e
  checks: "STOMP-TX-004#20"
  reason: an ACK in a transaction takes effect at the COMMIT of that transaction only
  link: STOMP-TX-004
- case: stomp/server/transaction/commit-leaves-other-acks@1.1
  verdict: lax
  fingerprint: 4a4dd45e315e
  checks: "STOMP-TX-004#20"
  reason: an ACK in a transaction takes effect at the COMMIT of that transaction only
  link: STOMP-TX-004
- case: stomp/server/transaction/commit-leaves-other-acks@1.2
  verdict: lax
  fingerprint: 4a4dd45e315e
  checks: "STOMP-TX-004#20"
  reason: an ACK in a transaction takes effect at the COMMIT of that transaction only
  link: STOMP-TX-004
