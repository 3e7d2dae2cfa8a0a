target: activemq-classic-tls
version: 6.3.1
entries:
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
- case: stomp/server/body/server-counts-its-bodies@1.0
  verdict: lax
  fingerprint: 043ea39a02e0
  checks: "STOMP-BODY-007#10"
  reason: a frame with a body should carry its content-length
  link: STOMP-BODY-007
- case: stomp/server/body/server-counts-its-bodies@1.1
  verdict: lax
  fingerprint: 043ea39a02e0
  checks: "STOMP-BODY-007#10"
  reason: a frame with a body should carry its content-length
  link: STOMP-BODY-007
- case: stomp/server/body/server-counts-its-bodies@1.2
  verdict: lax
  fingerprint: 043ea39a02e0
  checks: "STOMP-BODY-007#10"
  reason: a frame with a body should carry its content-length
  link: STOMP-BODY-007
- case: stomp/server/crossed/required-headers@1.1
  verdict: fail
  fingerprint: 43b0aa1eef3c
  checks: "STOMP-BODY-007#119/lax STOMP-SEND-001#119"
  reason: a SEND that cannot be processed is answered with ERROR
  link: STOMP-SEND-001
- case: stomp/server/crossed/required-headers@1.2
  verdict: fail
  fingerprint: 43b0aa1eef3c
  checks: "STOMP-BODY-007#85/lax STOMP-SEND-001#85"
  reason: a SEND that cannot be processed is answered with ERROR
  link: STOMP-SEND-001
- case: stomp/server/doubtful/second-subscribe
  verdict: lax
  checks: "STOMP-UNSUBSCRIBE-003#unexpected:id-in-use"
  reason: Keeps a subscription that no UNSUBSCRIBE can end when a SUBSCRIBE has the id of an open subscription
  link: STOMP-UNSUBSCRIBE-003
- case: stomp/server/error/closes-the-connection@1.2
  verdict: fail
  fingerprint: 0fe8631040f0
  checks: "STOMP-ERROR-001#6 STOMP-ERROR-001#8 STOMP-ERROR-001#9"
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
- case: stomp/server/escape/every-octet-behind-a-backslash@1.1
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#508"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/every-octet-behind-a-backslash@1.2
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#508"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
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
  checks: "STOMP-ESC-003#5"
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
- case: stomp/server/escape/undefined-escape-in-destination@1.2
  verdict: fail
  fingerprint: 68309e41f0d4
  checks: "STOMP-ESC-003#5"
  reason: an undefined escape is a fatal protocol error
  link: STOMP-ESC-003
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
- case: stomp/server/frame/cr-is-data-before-1.2@1.0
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
  verdict: lax
  fingerprint: 3bf0cdfe0245
  checks: "STOMP-HDR-001#7"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/server/header/empty-name@1.1
  verdict: lax
  fingerprint: 3bf0cdfe0245
  checks: "STOMP-HDR-001#7"
  reason: a header line has a name
  link: STOMP-HDR-001
- case: stomp/server/header/empty-name@1.2
  verdict: lax
  fingerprint: 3bf0cdfe0245
  checks: "STOMP-HDR-001#7"
  reason: a header line has a name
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
- case: stomp/server/header/missing-colon@1.0
  verdict: lax
  fingerprint: 515cf7ae736d
  checks: "STOMP-HDR-001#7 STOMP-HDR-001#7"
  reason: a header line has a colon
  link: STOMP-HDR-001
- case: stomp/server/header/missing-colon@1.1
  verdict: lax
  fingerprint: 515cf7ae736d
  checks: "STOMP-HDR-001#7 STOMP-HDR-001#7"
  reason: a header line has a colon
  link: STOMP-HDR-001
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
- case: stomp/server/header/padded-destination-is-another-destination@1.2
  verdict: lax
  fingerprint: ef6db69e014a
  checks: "STOMP-SEND-002#5"
  reason: a MESSAGE should carry the destination that its SEND named
  link: STOMP-SEND-002
- case: stomp/server/heart-beat/server-keeps-its-promise@1.1
  verdict: fail
  fingerprint: e8cc7b9f4c67
  checks: "STOMP-HEARTBEAT-004#25"
  reason: a server that promised a beat every n ms sends octets at least that often
  link: STOMP-HEARTBEAT-004
- case: stomp/server/heart-beat/server-keeps-its-promise@1.2
  verdict: fail
  fingerprint: e8cc7b9f4c67
  checks: "STOMP-HEARTBEAT-004#25"
  reason: a server that promised a beat every n ms sends octets at least that often
  link: STOMP-HEARTBEAT-004
- case: stomp/server/nack/discards-earlier-messages-too@1.1
  verdict: fail
  fingerprint: c0ca2e7d4ce8
  checks: "STOMP-NACK-002#10"
  reason: "a NACK in client mode covers the messages before the one it names: they are gone when it is gone"
  link: STOMP-NACK-002
- case: stomp/server/nack/discards-earlier-messages-too@1.2
  verdict: fail
  fingerprint: c0ca2e7d4ce8
  checks: "STOMP-NACK-002#10"
  reason: "a NACK in client mode covers the messages before the one it names: they are gone when it is gone"
  link: STOMP-NACK-002
- case: stomp/server/negotiate/no-common-version-lists-versions
  verdict: lax
  fingerprint: 90047f4c3a63
  checks: "STOMP-NEGOTIATE-005#1"
  reason: the ERROR carries a version header with a comma list of supported versions
  link: STOMP-NEGOTIATE-005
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
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: the connection is closed after a SUBSCRIBE that cannot be processed
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/id-is-required@1.2
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: the connection is closed after a SUBSCRIBE that cannot be processed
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
