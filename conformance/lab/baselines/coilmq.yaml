target: coilmq
version: 1.1.0
entries:
- case: stomp/server/ack/cumulative-ack-stays-on-its-subscription@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#14"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/ack/settles-in-1.0@1.0
  verdict: fail
  fingerprint: d1a9bb7020f2
  checks: "STOMP-SUBSCRIBE-005#10"
  reason: a message that was acknowledged is settled and must not come back
  link: STOMP-SUBSCRIBE-005
- case: stomp/server/ack/settles-in-client-individual-mode@1.1
  verdict: inconclusive
  fingerprint: fa2988514888
  reason: a control message without ACK in client-individual mode was not redelivered in time, so the effect of an ACK cannot be seen
- case: stomp/server/ack/settles-in-client-individual-mode@1.2
  verdict: fail
  fingerprint: 6b684071b800
  checks: "STOMP-SUBSCRIBE-007#6"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/ack/settles-in-client-mode@1.2
  verdict: fail
  fingerprint: 476c2274bc69
  checks: "STOMP-SUBSCRIBE-006#6"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/ambiguity/ack-twice@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#6"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/ambiguity/error-then-open@1.1
  verdict: fail
  fingerprint: 3ed50969d5ec
  checks: "STOMP-ESC-006#1"
  reason: a colon in a name or value is written as an escape
  link: STOMP-ESC-006
- case: stomp/server/ambiguity/nack-effect@1.1
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#6"
  reason: "prerequisite: NACK is processed: expected NACK is accepted, seen nothing"
- case: stomp/server/ambiguity/nack-effect@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#6"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/ambiguity/redelivery@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#8"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/ambiguity/send-to-unknown-transaction@1.1
  verdict: fail
  fingerprint: 3ed50969d5ec
  checks: "STOMP-ESC-006#1"
  reason: a colon in a name or value is written as an escape
  link: STOMP-ESC-006
- case: stomp/server/ambiguity/send-to-unknown-transaction@1.2
  verdict: fail
  fingerprint: 4f181de1457a
  checks: "STOMP-ESC-005#1"
  reason: a colon in a name or value is written as an escape
  link: STOMP-ESC-005
- case: stomp/server/ambiguity/unsettled-after-unsubscribe@1.1
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#6"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/ambiguity/unsettled-after-unsubscribe@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#6"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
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
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#12"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/body/forbidden@1.1
  verdict: lax
  fingerprint: 48713dafb53c
  checks: "STOMP-BODY-001#10 STOMP-BODY-001#12 STOMP-BODY-001#14 STOMP-BODY-001#16 STOMP-BODY-001#18 STOMP-BODY-001#2 STOMP-BODY-001#20 STOMP-BODY-001#22 STOMP-BODY-001#24 STOMP-BODY-001#4"
  reason: only SEND, MESSAGE and ERROR may have a body
  link: STOMP-BODY-001
- case: stomp/server/body/forbidden@1.2
  verdict: lax
  fingerprint: 48713dafb53c
  checks: "STOMP-BODY-001#10 STOMP-BODY-001#12 STOMP-BODY-001#14 STOMP-BODY-001#16 STOMP-BODY-001#18 STOMP-BODY-001#2 STOMP-BODY-001#20 STOMP-BODY-001#22 STOMP-BODY-001#24 STOMP-BODY-001#4"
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
- case: stomp/server/body/length-is-not-negative@1.1
  verdict: lax
  fingerprint: b1cb2513edf4
  checks: "STOMP-BODY-003#9 STOMP-BODY-003#9 STOMP-BODY-003#9"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/server/body/length-is-not-negative@1.2
  verdict: lax
  fingerprint: b1cb2513edf4
  checks: "STOMP-BODY-003#9 STOMP-BODY-003#9 STOMP-BODY-003#9"
  reason: no body has a negative number of octets
  link: STOMP-BODY-003
- case: stomp/server/body/server-types-its-bodies@1.1
  verdict: lax
  fingerprint: c66fa62bca06
  checks: "STOMP-BODY-007#10"
  reason: a frame with a body should carry its content-type
  link: STOMP-BODY-007
- case: stomp/server/body/server-types-its-bodies@1.2
  verdict: lax
  fingerprint: c66fa62bca06
  checks: "STOMP-BODY-007#10"
  reason: a frame with a body should carry its content-type
  link: STOMP-BODY-007
- case: stomp/server/body/uncounted@1.0
  verdict: fail
  fingerprint: 81412fa5e610
  checks: "STOMP-BODY-005#7"
  reason: a body without content-length ends at the first NUL, and the next frame begins behind it
  link: STOMP-FRAME-010
- case: stomp/server/body/uncounted@1.1
  verdict: fail
  fingerprint: 81412fa5e610
  checks: "STOMP-BODY-005#7"
  reason: a body without content-length ends at the first NUL, and the next frame begins behind it
  link: STOMP-FRAME-010
- case: stomp/server/body/uncounted@1.2
  verdict: fail
  fingerprint: 81412fa5e610
  checks: "STOMP-BODY-005#7"
  reason: a body without content-length ends at the first NUL, and the next frame begins behind it
  link: STOMP-FRAME-010
- case: stomp/server/body/zero-length-on-any-frame@1.2
  verdict: fail
  fingerprint: 47db81b5d3c6
  checks: "STOMP-BODY-003#3"
  reason: "UNSUBSCRIBE: content-length may stand on every frame, and 0 declares a body of no octets"
  link: STOMP-RECEIPT-001
- case: stomp/server/connect/verbatim-headers-in-1.0@1.0
  verdict: fail
  fingerprint: 8bb6bea34b6a
  checks: "STOMP-ESC-010#4 STOMP-ESC-010#8"
  reason: a backslash is an ordinary octet of a 1.0 header, in CONNECT too
  link: STOMP-ESC-010
- case: stomp/server/connect/verbatim-headers@1.1
  verdict: lax
  fingerprint: 114e332bdad6
  checks: "STOMP-ESC-007#4"
  reason: octets of a CONNECT header are ordinary, never an escape error
  link: STOMP-ESC-007
- case: stomp/server/connect/verbatim-headers@1.2
  verdict: lax
  fingerprint: 114e332bdad6
  checks: "STOMP-ESC-007#4"
  reason: octets of a CONNECT header are ordinary, never an escape error
  link: STOMP-ESC-007
- case: stomp/server/crossed/another-version@1.1
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#66"
  reason: the user headers of a SEND stand unchanged in its MESSAGE
  link: STOMP-SEND-003
- case: stomp/server/crossed/another-version@1.2
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#66"
  reason: the user headers of a SEND stand unchanged in its MESSAGE
  link: STOMP-SEND-003
- case: stomp/server/crossed/backlog@1.1
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#34"
  reason: the user headers of a SEND stand unchanged in its MESSAGE
  link: STOMP-SEND-003
- case: stomp/server/crossed/backlog@1.2
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#34"
  reason: the user headers of a SEND stand unchanged in its MESSAGE
  link: STOMP-SEND-003
- case: stomp/server/crossed/fan-out@1.1
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#100"
  reason: the user headers of a SEND stand unchanged in its MESSAGE
  link: STOMP-SEND-003
- case: stomp/server/crossed/fan-out@1.2
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#100"
  reason: the user headers of a SEND stand unchanged in its MESSAGE
  link: STOMP-SEND-003
- case: stomp/server/crossed/first-delivery@1.1
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#34"
  reason: the user headers of a SEND stand unchanged in its MESSAGE
  link: STOMP-SEND-003
- case: stomp/server/crossed/first-delivery@1.2
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#34"
  reason: a valid SEND is delivered or refused
  link: STOMP-SEND-004
- case: stomp/server/crossed/large-redelivery
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#11"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/crossed/nack@1.1
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#4"
  reason: the user headers of a SEND stand unchanged in its MESSAGE
  link: STOMP-SEND-003
- case: stomp/server/crossed/nack@1.2
  verdict: fail
  fingerprint: c0d9ad1a03aa
  checks: "STOMP-SEND-003#4 STOMP-SUBSCRIBE-011#4"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/crossed/redelivery@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#7"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/crossed/required-headers@1.1
  verdict: fail
  fingerprint: 57303d6fbcae
  checks: "STOMP-ERROR-004#92/lax STOMP-ERROR-014#92"
  reason: a valid NACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/crossed/required-headers@1.2
  verdict: lax
  fingerprint: f5ee592a8631
  checks: "STOMP-ERROR-004#62 STOMP-HDR-009#15 STOMP-HDR-009#26 STOMP-HDR-009#33 STOMP-HDR-009#40 STOMP-HDR-009#5"
  reason: a frame is processed by the first value of a repeated header
  link: STOMP-HDR-009
- case: stomp/server/crossed/signs-of-life@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#37"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/crossed/transaction@1.1
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#34"
  reason: a valid SEND is delivered or refused
  link: STOMP-SEND-004
- case: stomp/server/crossed/transaction@1.2
  verdict: fail
  fingerprint: b3904a3c03c2
  checks: "STOMP-SEND-003#34"
  reason: the user headers of a SEND stand unchanged in its MESSAGE
  link: STOMP-SEND-003
- case: stomp/server/disconnect/abrupt-close-leaves-others-alone@1.0
  verdict: inconclusive
  checks: "STOMP-ERROR-014#refused:SEND/lax"
  reason: now and then answers a SEND with the "Broken pipe" of a subscriber that has just reset its connection
  link: STOMP-ERROR-014
  intermittent: true
- case: stomp/server/disconnect/abrupt-close-leaves-others-alone@1.1
  verdict: inconclusive
  checks: "STOMP-ERROR-014#refused:SEND/lax"
  reason: now and then answers a SEND with the "Broken pipe" of a subscriber that has just reset its connection
  link: STOMP-ERROR-014
  intermittent: true
- case: stomp/server/disconnect/abrupt-close-leaves-others-alone@1.2
  verdict: inconclusive
  checks: "STOMP-ERROR-014#refused:SEND/lax"
  reason: now and then answers a SEND with the "Broken pipe" of a subscriber that has just reset its connection
  link: STOMP-ERROR-014
  intermittent: true
- case: stomp/server/error/closes-the-connection@1.2
  verdict: fail
  fingerprint: 0fe8631040f0
  checks: "STOMP-ERROR-001#6 STOMP-ERROR-001#7 STOMP-ERROR-001#8"
  reason: the connection is closed after the ERROR that answers a SEND without destination
  link: STOMP-ERROR-001
- case: stomp/server/error/describes-the-problem@1.1
  verdict: fail
  fingerprint: 3ed50969d5ec
  checks: "STOMP-ESC-006#8"
  reason: a colon in a name or value is written as an escape
  link: STOMP-ESC-006
- case: stomp/server/error/describes-the-problem@1.2
  verdict: fail
  fingerprint: 4f181de1457a
  checks: "STOMP-ESC-005#8"
  reason: a colon in a name or value is written as an escape
  link: STOMP-ESC-005
- case: stomp/server/error/failed-send-disconnects-in-1.1@1.1
  verdict: fail
  fingerprint: 37a6ad3a71c6
  checks: "STOMP-ERROR-002#3"
  reason: a SEND that cannot be processed is answered with ERROR
  link: STOMP-ERROR-002
- case: stomp/server/error/failed-subscribe-disconnects-in-1.1@1.1
  verdict: fail
  fingerprint: 27834bb87766
  checks: "STOMP-ERROR-002#3"
  reason: a SUBSCRIBE that cannot be processed is answered with ERROR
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
  reason: "stomp/server/send/destination-is-required: a SEND without destination is no fatal error here"
- case: stomp/server/error/nothing-behind-a-fatal-error@1.2
  verdict: lax
  fingerprint: b261ac0b2cb6
  checks: "STOMP-SEND-001#4"
  reason: "prerequisite: SUBSCRIBE is processed: expected SUBSCRIBE is accepted, seen nothing"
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
- case: stomp/server/escape/encoded-from-1.0-for-1.1@1.1
  verdict: fail
  fingerprint: ac87a93c0edb
  checks: "STOMP-ESC-006#4"
  reason: a message crosses from one version to another
  link: STOMP-HDR-004
- case: stomp/server/escape/encoded-from-1.0@1.2
  verdict: fail
  fingerprint: 9da92e848847
  checks: "STOMP-ESC-005#4"
  reason: a message crosses from one version to another
  link: STOMP-HDR-004
- case: stomp/server/escape/every-octet-behind-a-backslash@1.1
  verdict: fail
  checks: "STOMP-ESC-003#accepted:an-undefined-escape-sequence-in-a-header STOMP-SEND-001#closes:ERROR/lax"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/every-octet-behind-a-backslash@1.2
  verdict: fail
  checks: "STOMP-ESC-003#accepted:an-undefined-escape-sequence-in-a-header STOMP-SEND-001#closes:ERROR/lax"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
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
- case: stomp/server/frame/body-in-many-packets@1.0
  verdict: fail
  fingerprint: 8a727b4be025
  checks: "STOMP-FRAME-012#9"
  reason: a body in several packets is one body
  link: STOMP-FRAME-012
- case: stomp/server/frame/body-in-many-packets@1.1
  verdict: fail
  fingerprint: 8a727b4be025
  checks: "STOMP-FRAME-012#9"
  reason: a body in several packets is one body
  link: STOMP-FRAME-012
- case: stomp/server/frame/body-in-many-packets@1.2
  verdict: fail
  fingerprint: 8a727b4be025
  checks: "STOMP-FRAME-012#9"
  reason: a body in several packets is one body
  link: STOMP-FRAME-012
- case: stomp/server/frame/client-commands@1.1
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#16"
  reason: a valid NACK is accepted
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
- case: stomp/server/frame/crlf-between-frames@1.2
  verdict: fail
  fingerprint: fa97f48c99fd
  checks: "STOMP-FRAME-006#5"
  reason: an EOL between frames may be CR LF
  link: STOMP-FRAME-010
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
- case: stomp/server/frame/eols-between-frames@1.0
  verdict: fail
  fingerprint: d4207dddd822
  checks: "STOMP-FRAME-010#9"
  reason: 1 EOLs between two frames change neither
  link: STOMP-FRAME-010
- case: stomp/server/frame/eols-between-frames@1.1
  verdict: fail
  fingerprint: d4207dddd822
  checks: "STOMP-FRAME-010#9"
  reason: 1 EOLs between two frames change neither
  link: STOMP-FRAME-010
- case: stomp/server/frame/eols-between-frames@1.2
  verdict: fail
  fingerprint: d4207dddd822
  checks: "STOMP-FRAME-010#9"
  reason: 1 EOLs between two frames change neither
  link: STOMP-FRAME-010
- case: stomp/server/frame/every-split-with-what-follows@1.1
  verdict: fail
  reason: Drops the connection on a valid SEND when a frame is split across packets
  link: STOMP-FRAME-012
- case: stomp/server/frame/every-split-with-what-follows@1.2
  verdict: fail
  reason: Drops the connection on a valid SEND when a frame is split across packets
  link: STOMP-FRAME-012
- case: stomp/server/frame/every-two-way-split@1.0
  verdict: fail
  fingerprint: c60737e1a7ec
  checks: "STOMP-FRAME-012#8"
  reason: "cut behind octet 1: the frame is read as if it came in one piece"
  link: STOMP-FRAME-012
- case: stomp/server/frame/every-two-way-split@1.1
  verdict: fail
  fingerprint: c60737e1a7ec
  checks: "STOMP-FRAME-012#8"
  reason: "cut behind octet 1: the frame is read as if it came in one piece"
  link: STOMP-FRAME-012
- case: stomp/server/frame/every-two-way-split@1.2
  verdict: fail
  fingerprint: c60737e1a7ec
  checks: "STOMP-FRAME-012#8"
  reason: "cut behind octet 1: the frame is read as if it came in one piece"
  link: STOMP-FRAME-012
- case: stomp/server/frame/octet-by-octet@1.0
  verdict: fail
  fingerprint: 089c1164b19e
  checks: "STOMP-FRAME-012#4"
  reason: "short frame: the frame is read as if it came in one piece"
  link: STOMP-FRAME-012
- case: stomp/server/frame/octet-by-octet@1.1
  verdict: fail
  fingerprint: 089c1164b19e
  checks: "STOMP-FRAME-012#4"
  reason: "short frame: the frame is read as if it came in one piece"
  link: STOMP-FRAME-012
- case: stomp/server/frame/octet-by-octet@1.2
  verdict: fail
  fingerprint: 089c1164b19e
  checks: "STOMP-FRAME-012#4"
  reason: "short frame: the frame is read as if it came in one piece"
  link: STOMP-FRAME-012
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
- case: stomp/server/header/first-destination-wins@1.2
  verdict: lax
  fingerprint: 66a1871bac13
  checks: "STOMP-HDR-009#8"
  reason: of a repeated header the first is its value
  link: STOMP-HDR-009
- case: stomp/server/header/first-user-header-wins@1.2
  verdict: lax
  fingerprint: 66a1871bac13
  checks: "STOMP-HDR-009#7"
  reason: of a repeated header the first is its value
  link: STOMP-HDR-009
- case: stomp/server/header/padded-name-is-another-name@1.1
  verdict: fail
  fingerprint: f672837b9b2a
  checks: "STOMP-HDR-007#7"
  reason: "a name is not trimmed: with a space beside it, it is not destination"
  link: STOMP-HDR-007
- case: stomp/server/header/padded-name-is-another-name@1.2
  verdict: fail
  fingerprint: f672837b9b2a
  checks: "STOMP-HDR-007#7"
  reason: "a name is not trimmed: with a space beside it, it is not destination"
  link: STOMP-HDR-007
- case: stomp/server/header/raw-colons-in-1.0@1.0
  verdict: fail
  fingerprint: a6d4f47f2050
  checks: "STOMP-HDR-004#6"
  reason: further colons of a 1.0 header line belong to its value
  link: STOMP-HDR-004
- case: stomp/server/header/spaces-of-names-are-kept@1.1
  verdict: fail
  fingerprint: 93fbdb10164b
  checks: "STOMP-HDR-007#7"
  reason: spaces at the ends of a name are kept
  link: STOMP-HDR-007
- case: stomp/server/header/spaces-of-names-are-kept@1.2
  verdict: fail
  fingerprint: 93fbdb10164b
  checks: "STOMP-HDR-007#7"
  reason: spaces at the ends of a name are kept
  link: STOMP-HDR-007
- case: stomp/server/header/spaces-of-values-are-kept@1.1
  verdict: fail
  fingerprint: b62bd2c0a1e8
  checks: "STOMP-HDR-007#10 STOMP-HDR-007#11 STOMP-HDR-007#7 STOMP-HDR-007#9"
  reason: spaces at the ends of a value are kept
  link: STOMP-HDR-007
- case: stomp/server/header/spaces-of-values-are-kept@1.2
  verdict: fail
  fingerprint: b62bd2c0a1e8
  checks: "STOMP-HDR-007#10 STOMP-HDR-007#11 STOMP-HDR-007#7 STOMP-HDR-007#9"
  reason: spaces at the ends of a value are kept
  link: STOMP-HDR-007
- case: stomp/server/heart-beat/any-octet-is-a-sign-of-life@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: these pieces of a frame also end a session without heart-beats
  link: STOMP-FRAME-012
- case: stomp/server/heart-beat/any-octet-is-a-sign-of-life@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: these pieces of a frame also end a session without heart-beats
  link: STOMP-FRAME-012
- case: stomp/server/interop/artemis-scenarios@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#7"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/interop/classic-scenarios@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#6"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/interop/transactional-ack-after-abort@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#19"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/limit/100000-headers@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: a server that limits the size of frames says so by ERROR and closes
  link: STOMP-LIMIT-019
- case: stomp/server/limit/100000-headers@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: a server that limits the size of frames says so by ERROR and closes
  link: STOMP-LIMIT-019
- case: stomp/server/limit/16-mib-header-line@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: a server that limits the size of frames says so by ERROR and closes
  link: STOMP-LIMIT-019
- case: stomp/server/limit/16-mib-header-line@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "not reproducible: lax at first, info at 1 times the deadlines"
- case: stomp/server/limit/20-mib-body@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "not reproducible: lax at first, info at 1 times the deadlines"
- case: stomp/server/limit/20-mib-body@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/frame/every-two-way-split: a small frame in two reads also ends the connection"
- case: stomp/server/limit/20-mib-counted-body@1.1
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "stomp/server/frame/every-two-way-split: a small frame in two reads also ends the connection"
- case: stomp/server/limit/20-mib-counted-body@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: a server that limits the size of frames says so by ERROR and closes
  link: STOMP-LIMIT-019
- case: stomp/server/nack/a-valid-nack-is-accepted@1.1
  verdict: fail
  fingerprint: fe871d565594
  checks: "STOMP-NACK-002#6"
  reason: a NACK that names an unsettled message is valid
  link: STOMP-RECEIPT-001
- case: stomp/server/nack/a-valid-nack-is-accepted@1.2
  verdict: fail
  fingerprint: fe871d565594
  checks: "STOMP-NACK-002#6"
  reason: a NACK that names an unsettled message is valid
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/negotiate/no-common-version-lists-versions
  verdict: lax
  fingerprint: 90047f4c3a63
  checks: "STOMP-NEGOTIATE-005#1"
  reason: the ERROR carries a version header with a comma list of supported versions
  link: STOMP-NEGOTIATE-005
- case: stomp/server/receipt/ack@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#6"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/receipt/nack@1.1
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#6"
  reason: a valid NACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/receipt/nack@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#6"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.0
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#4"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-ERROR-014
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.1
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#4"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-ERROR-014
- case: stomp/server/receipt/subscribe-and-unsubscribe@1.2
  verdict: fail
  fingerprint: 75cbb4a7dd8b
  checks: "STOMP-RECEIPT-001#4"
  reason: a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed
  link: STOMP-ERROR-014
- case: stomp/server/robustness/cut-ack-individual@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#4"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/robustness/cut-ack@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#4"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/robustness/cut-nack@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#4"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/robustness/error-of-one-is-no-matter-of-others
  verdict: fail
  fingerprint: 4f181de1457a
  checks: "STOMP-ESC-005#15"
  reason: a colon in a name or value is written as an escape
  link: STOMP-ESC-005
- case: stomp/server/robustness/flood-of-heart-beats@1.0
  verdict: fail
  fingerprint: 2cdd1395c49e
  checks: "STOMP-FRAME-010#2"
  reason: any number of EOLs may stand between frames
  link: STOMP-FRAME-010
- case: stomp/server/robustness/flood-of-heart-beats@1.1
  verdict: fail
  fingerprint: 2cdd1395c49e
  checks: "STOMP-FRAME-010#2"
  reason: any number of EOLs may stand between frames
  link: STOMP-FRAME-010
- case: stomp/server/robustness/flood-of-heart-beats@1.2
  verdict: fail
  fingerprint: 2cdd1395c49e
  checks: "STOMP-FRAME-010#2"
  reason: any number of EOLs may stand between frames
  link: STOMP-FRAME-010
- case: stomp/server/send/cannot-forge-the-message-id@1.0
  verdict: fail
  fingerprint: e887602f55fc
  checks: "STOMP-SUBSCRIBE-010#11"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/cannot-forge-the-message-id@1.1
  verdict: fail
  fingerprint: e887602f55fc
  checks: "STOMP-SUBSCRIBE-010#11"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/cannot-forge-the-message-id@1.2
  verdict: fail
  fingerprint: e887602f55fc
  checks: "STOMP-SUBSCRIBE-010#11"
  reason: message-id identifies a message uniquely
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/destination-is-required@1.1
  verdict: fail
  fingerprint: a5d901356b45
  checks: "STOMP-SEND-001#3"
  reason: a SEND without its required destination is answered with ERROR
  link: STOMP-SEND-001
- case: stomp/server/send/destination-is-required@1.2
  verdict: fail
  fingerprint: a5d901356b45
  checks: "STOMP-SEND-001#3"
  reason: a SEND without its required destination is answered with ERROR
  link: STOMP-SEND-001
- case: stomp/server/subscribe/ack-defaults-to-auto@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#21"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/subscribe/ack-header-in-client-modes@1.2
  verdict: fail
  fingerprint: fa54a70b8365
  checks: "STOMP-SUBSCRIBE-011#11 STOMP-SUBSCRIBE-011#12 STOMP-SUBSCRIBE-011#8"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/subscribe/destination-is-required@1.1
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: a subscription that cannot be created is answered with ERROR
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/destination-is-required@1.2
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: a subscription that cannot be created is answered with ERROR
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/every-ack-mode-is-accepted@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#13"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/subscribe/id-is-required@1.1
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: a subscription that cannot be created is answered with ERROR
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/id-is-required@1.2
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: a subscription that cannot be created is answered with ERROR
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
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#29"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/ack-joins@1.1
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#29"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/ack-joins@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#26"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/transaction/ack-takes-effect-at-commit@1.0
  verdict: fail
  fingerprint: 8f1d3cf7cdbc
  checks: "STOMP-RECEIPT-001#12 STOMP-TX-004#12/lax"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/ack-takes-effect-at-commit@1.1
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#26"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/ack-takes-effect-at-commit@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#8"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/transaction/commit-leaves-other-acks@1.0
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#31"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/commit-leaves-other-acks@1.1
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#31"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/commit-leaves-other-acks@1.2
  verdict: fail
  fingerprint: 637f6bcdd2ad
  checks: "STOMP-SUBSCRIBE-011#28"
  reason: a MESSAGE that needs an ACK carries an ack header
  link: STOMP-SUBSCRIBE-011
- case: stomp/server/transaction/must-be-in-progress@1.1
  verdict: fail
  fingerprint: 3ed50969d5ec
  checks: "STOMP-ESC-006#8"
  reason: COMMIT must name a transaction in progress
  link: STOMP-TX-001
- case: stomp/server/transaction/must-be-in-progress@1.2
  verdict: fail
  fingerprint: 4f181de1457a
  checks: "STOMP-ESC-005#8"
  reason: COMMIT must name a transaction in progress
  link: STOMP-TX-001
- case: stomp/server/transaction/receipt-of-a-send@1.0
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#9"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/receipt-of-a-send@1.1
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#9"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/transaction/receipt-of-a-send@1.2
  verdict: fail
  fingerprint: 8df2343fbb29
  checks: "STOMP-RECEIPT-001#9"
  reason: a receipt is answered once
  link: STOMP-RECEIPT-001
- case: stomp/server/unsubscribe/by-id-or-destination-in-1.0@1.0
  verdict: fail
  fingerprint: d2817a7d37d1
  checks: "STOMP-UNSUBSCRIBE-002#4"
  reason: "destination and id both name the subscription to remove: neither is refused"
  link: STOMP-UNSUBSCRIBE-002
- case: stomp/server/unsubscribe/leaves-other-subscriptions@1.0
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#6"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/leaves-other-subscriptions@1.1
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#6"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/leaves-other-subscriptions@1.2
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#6"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/no-message-after-the-receipt@1.0
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#6"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/no-message-after-the-receipt@1.1
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#6"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/no-message-after-the-receipt@1.2
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#6"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/subscribe-again@1.1
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#6"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/subscribe-again@1.2
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#6"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/topic-with-another-subscriber@1.0
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#7"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/topic-with-another-subscriber@1.1
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#7"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
- case: stomp/server/unsubscribe/topic-with-another-subscriber@1.2
  verdict: fail
  fingerprint: 4faf5147e19c
  checks: "STOMP-ERROR-014#7"
  reason: a valid UNSUBSCRIBE is accepted
  link: STOMP-ERROR-014
