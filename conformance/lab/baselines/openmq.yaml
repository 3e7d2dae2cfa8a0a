target: openmq
version: 6.5.0
entries:
- case: stomp/server/ack/client-individual-is-not-cumulative@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#8"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/ack/individual-out-of-order@1.2
  verdict: fail
  fingerprint: e853599d8ad0
  checks: "STOMP-SUBSCRIBE-007#10"
  reason: an ACK of a message that is neither settled nor covered is accepted
  link: STOMP-SUBSCRIBE-007
- case: stomp/server/ack/settles-in-1.0@1.0
  verdict: fail
  fingerprint: 624eafd84108
  checks: "STOMP-SUBSCRIBE-005#6"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-005
- case: stomp/server/ack/settles-in-client-individual-mode@1.2
  verdict: fail
  fingerprint: 6b684071b800
  checks: "STOMP-SUBSCRIBE-007#6"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-007
- case: stomp/server/ambiguity/headers-of-message@1.0
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#5/lax"
  reason: "prerequisite: the message arrives: expected MESSAGE, seen nothing"
- case: stomp/server/ambiguity/headers-of-message@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#5/lax"
  reason: "prerequisite: the message arrives: expected MESSAGE, seen nothing"
- case: stomp/server/ambiguity/nack-across-subscriptions@1.2
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#6"
  reason: a valid NACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/ambiguity/nack-effect@1.2
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#6"
  reason: a valid NACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/body/all-octets@1.0
  verdict: fail
  fingerprint: f5cc8fd30adb
  checks: "STOMP-BODY-014#4"
  reason: the octets of a body are opaque
  link: STOMP-BODY-014
- case: stomp/server/body/all-octets@1.2
  verdict: fail
  fingerprint: f5cc8fd30adb
  checks: "STOMP-BODY-014#4"
  reason: the octets of a body are opaque
  link: STOMP-BODY-014
- case: stomp/server/body/counted-nuls@1.2
  verdict: fail
  fingerprint: 27e2ff7641fb
  checks: "STOMP-BODY-003#4"
  reason: exactly the counted octets are the body, NULs included
  link: STOMP-BODY-003
- case: stomp/server/body/forbidden-on-ack@1.2
  verdict: lax
  fingerprint: 48713dafb53c
  checks: "STOMP-BODY-001#6"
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
  fingerprint: 35fc6ab529eb
  checks: "STOMP-BODY-014#4"
  reason: a body is not checked or mended as text
  link: STOMP-BODY-014
- case: stomp/server/body/invalid-utf-8@1.2
  verdict: fail
  fingerprint: 35fc6ab529eb
  checks: "STOMP-BODY-014#4"
  reason: a body is not checked or mended as text
  link: STOMP-BODY-014
- case: stomp/server/body/length-counts-octets@1.0
  verdict: fail
  fingerprint: 9236d394f9f8
  checks: "STOMP-BODY-008#4"
  reason: content-length counts octets, not characters
  link: STOMP-BODY-008
- case: stomp/server/body/length-counts-octets@1.2
  verdict: fail
  fingerprint: 9236d394f9f8
  checks: "STOMP-BODY-008#4"
  reason: content-length counts octets, not characters
  link: STOMP-BODY-008
- case: stomp/server/body/length-has-no-sign@1.2
  verdict: lax
  fingerprint: 30bf3693af22
  checks: "STOMP-HDR-007#9 STOMP-HDR-007#9"
  reason: "a value is not trimmed: with a space beside it, a content-length is no number"
  link: STOMP-HDR-007
- case: stomp/server/body/line-ends@1.0
  verdict: fail
  fingerprint: a322a8105d6b
  checks: "STOMP-BODY-014#4"
  reason: EOLs and spaces of a body are neither converted nor trimmed
  link: STOMP-BODY-014
- case: stomp/server/body/line-ends@1.2
  verdict: fail
  fingerprint: a322a8105d6b
  checks: "STOMP-BODY-014#4"
  reason: EOLs and spaces of a body are neither converted nor trimmed
  link: STOMP-BODY-014
- case: stomp/server/body/receipt-of-1.0@1.0
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#10"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/body/server-bodies@1.2
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#9"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/body/server-content-length@1.0
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#19"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/body/server-content-length@1.2
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#17"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/body/server-counts-its-bodies@1.0
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#10"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/body/server-counts-its-bodies@1.2
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#9"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/body/server-types-its-bodies@1.2
  verdict: lax
  fingerprint: c66fa62bca06
  checks: "STOMP-BODY-007#6"
  reason: a frame with a body should carry its content-type
  link: STOMP-BODY-007
- case: stomp/server/connect/wrong-passcode@1.2
  verdict: lax
  fingerprint: 664c9be30eb6
  checks: "STOMP-CONNECT-008#1"
  reason: a rejected connection is closed after its ERROR
  link: STOMP-CONNECT-008
- case: stomp/server/doubtful/ack-after-nack
  verdict: fail
  checks: "STOMP-ERROR-014#refused:NACK"
  reason: Answers a valid NACK with ERROR
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/ack-beside-a-transaction
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when the ack mode is client-individual
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/covered-ack-in-a-transaction
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when it is in a transaction
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/nack-after-ack
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when the ack mode is client-individual
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/second-ack
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when the ack mode is client-individual
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/second-ack-in-a-transaction
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when the ack mode is client-individual
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/second-begin
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when the ack mode is client-individual
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/second-commit
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when the ack mode is client-individual
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/second-unsubscribe
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when the ack mode is client-individual
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/unknown-ack
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when the ack mode is client-individual
  link: STOMP-ERROR-014
- case: stomp/server/doubtful/unknown-ack-in-a-transaction
  verdict: fail
  checks: "STOMP-ERROR-014#refused:ACK"
  reason: Answers a valid ACK with ERROR when the ack mode is client-individual
  link: STOMP-ERROR-014
- case: stomp/server/error/closes-the-connection@1.2
  verdict: fail
  fingerprint: 1083f483cff7
  checks: "STOMP-ERROR-001#10 STOMP-ERROR-001#7 STOMP-ERROR-001#8 STOMP-ERROR-001#9"
  reason: the connection is closed after the ERROR that answers a SEND without destination
  link: STOMP-ERROR-001
- case: stomp/server/error/names-the-receipt-of-subscribe@1.2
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
- case: stomp/server/escape/dangling-backslash@1.2
  verdict: fail
  fingerprint: 1b142a3526bf
  checks: "STOMP-ESC-003#9 STOMP-ESC-003#9 STOMP-ESC-003#9"
  reason: a frame with an undefined escape is not delivered
  link: STOMP-ESC-003
- case: stomp/server/escape/in-names@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/escape/in-values@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/escape/server-escapes@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#19/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/escape/single-pass@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/frame/bare-cr@1.2
  verdict: lax
  fingerprint: 06a346482dae
  checks: "STOMP-FRAME-008#15 STOMP-FRAME-008#15 STOMP-FRAME-008#15 STOMP-FRAME-008#15"
  reason: no raw CR stands in a line, other than the one before its LF
  link: STOMP-FRAME-008
- case: stomp/server/frame/client-commands@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#16"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/frame/crlf-command-before-1.2@1.0
  verdict: lax
  fingerprint: a311a09cdfbe
  checks: "STOMP-FRAME-007#5"
  reason: the CR belongs to the command, and SEND with a CR behind it is not SEND
  link: STOMP-FRAME-007
- case: stomp/server/frame/crlf-lines@1.2
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#6"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/mixed-eols@1.2
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#12"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/server-commands@1.0
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#10"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/server-commands@1.2
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#9"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/server-ends-with-a-whole-frame@1.0
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#5"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/server-ends-with-a-whole-frame@1.2
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#5"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/server-eols-before-1.2@1.0
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#12"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/server-lines@1.0
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#17"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/server-lines@1.2
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#15"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/frame/server-sends-no-bare-cr@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/frame/unknown-command-is-not-processed-in-1.0@1.0
  verdict: lax
  fingerprint: 826e5b155211
  checks: "STOMP-FRAME-002#15"
  reason: a command that the version does not have is not processed as SEND
  link: STOMP-FRAME-002
- case: stomp/server/frame/unknown-command-is-not-processed@1.2
  verdict: lax
  fingerprint: 5eb65cac8042
  checks: "STOMP-FRAME-003#15"
  reason: a command that the version does not have is not processed as SEND
  link: STOMP-FRAME-003
- case: stomp/server/header/content-length-is-case-sensitive@1.0
  verdict: lax
  fingerprint: 6774f20ef321
  checks: "STOMP-ERROR-014#5"
  reason: a valid SEND is accepted, unless the server has a reason of its own
  link: STOMP-ERROR-014
- case: stomp/server/header/content-length-is-case-sensitive@1.2
  verdict: fail
  fingerprint: cdb2a3ac8b83
  checks: "STOMP-HDR-006#5"
  reason: a header name in another letter case does not stand for content-length
  link: STOMP-HDR-006
- case: stomp/server/header/control-characters@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/header/empty-value@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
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
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/header/invalid-utf-8@1.2
  verdict: lax
  fingerprint: 13a5be8d5710
  checks: "STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17 STOMP-FRAME-014#17"
  reason: commands and headers are UTF-8
  link: STOMP-FRAME-014
- case: stomp/server/header/letter-case-is-relayed@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/header/padded-destination-is-another-destination@1.2
  verdict: lax
  fingerprint: ef6db69e014a
  checks: "STOMP-SEND-002#5"
  reason: a MESSAGE should carry the destination that its SEND named
  link: STOMP-SEND-002
- case: stomp/server/header/padded-name-is-another-name@1.2
  verdict: fail
  fingerprint: f672837b9b2a
  checks: "STOMP-HDR-007#7 STOMP-HDR-007#7"
  reason: "a name is not trimmed: with a space beside it, it is not destination"
  link: STOMP-HDR-007
- case: stomp/server/header/repeats-are-kept-in-order@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/header/spaces-of-names-are-kept@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/header/spaces-of-values-are-kept@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/header/unicode-names@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/header/unicode-values@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#4/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/interop/transactional-ack-after-abort@1.0
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#15"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/interop/transactional-ack-after-abort@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#15"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/leak/departures
  verdict: lax
  checks: "STOMP-DISCONNECT-008#unread"
  reason: Keeps something of each client that leaves with unread messages
  link: STOMP-DISCONNECT-008
- case: stomp/server/nack/a-valid-nack-is-accepted@1.2
  verdict: fail
  fingerprint: fe871d565594
  checks: "STOMP-NACK-002#6"
  reason: a NACK that names an unsettled message is valid
  link: STOMP-NACK-002
- case: stomp/server/nack/client-individual-is-not-cumulative@1.2
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#8"
  reason: a valid NACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/nack/cumulative-in-client-mode@1.2
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#8"
  reason: a valid NACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/nack/discards-earlier-messages-too@1.2
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#7"
  reason: a valid NACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/negotiate/highest-common-version
  verdict: fail
  fingerprint: 833ef40bc27f
  checks: "STOMP-NEGOTIATE-003#2 STOMP-NEGOTIATE-003#8"
  reason: the highest common version of 1.0,1.1,1.2 is chosen
  link: STOMP-NEGOTIATE-003
- case: stomp/server/negotiate/no-common-version
  verdict: fail
  fingerprint: f9d69e1680ab
  checks: "STOMP-NEGOTIATE-004#1"
  reason: the connection is closed after the ERROR that finds no common version
  link: STOMP-NEGOTIATE-004
- case: stomp/server/negotiate/no-common-version-lists-versions
  verdict: lax
  fingerprint: 6576384c8d7a
  checks: "STOMP-NEGOTIATE-005#2"
  reason: the explanation is text/plain
  link: STOMP-NEGOTIATE-005
- case: stomp/server/negotiate/unknown-versions-are-passed-over
  verdict: fail
  fingerprint: 70f659f90341
  checks: "STOMP-NEGOTIATE-003#6"
  reason: the highest common version of 1.0,1.1,1.2,1.3,2.0 is chosen
  link: STOMP-NEGOTIATE-003
- case: stomp/server/receipt/id-is-kept-octet-for-octet@1.2
  verdict: fail
  fingerprint: 21400e445324
  checks: "STOMP-RECEIPT-001#30"
  reason: receipt-id is the octets of the receipt header, after decoding
  link: STOMP-RECEIPT-001
- case: stomp/server/receipt/nack@1.2
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#6"
  reason: a valid NACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/robustness/unfinished-transactions@1.0
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "prerequisite: the target deals with the frames sent so far: expected the session goes on, seen ERROR message:BEGIN: [BSS4002]: Nested transaction is not allowed: current transaction has id txxvq7h5banx3rrupyybx585x5 and new trans… (161 octets) content-length:1746 body \"com.sun.messaging.bridge.api.StompProtocolException: [BSS4002]: Nested transaction is not allowed: current transaction h… (1746 octets)\""
- case: stomp/server/robustness/unfinished-transactions@1.2
  verdict: blocked
  fingerprint: 7db90662e7e4
  reason: "prerequisite: the target deals with the frames sent so far: expected the session goes on, seen ERROR message:BEGIN: [BSS4002]: Nested transaction is not allowed: current transaction has id txxvq7h5banx3rruss37x584x5 and new trans… (161 octets) content-length:1746 body \"com.sun.messaging.bridge.api.StompProtocolException: [BSS4002]: Nested transaction is not allowed: current transaction h… (1746 octets)\""
- case: stomp/server/send/cannot-forge-the-message-id@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#11/lax"
  reason: "stomp/server/send/user-headers-pass-through: not even a plain user header is relayed"
- case: stomp/server/send/cannot-forge-the-subscription-in-1.0@1.0
  verdict: lax
  fingerprint: ea460284453d
  checks: "STOMP-SUBSCRIBE-002#6"
  reason: a MESSAGE for a subscription with an id should carry it
  link: STOMP-SUBSCRIBE-002
- case: stomp/server/send/cannot-forge-the-subscription@1.2
  verdict: fail
  fingerprint: 421a1fcf1030
  checks: "STOMP-SUBSCRIBE-010#6"
  reason: subscription names the subscription that the MESSAGE is for
  link: STOMP-SUBSCRIBE-010
- case: stomp/server/send/content-type-is-kept@1.0
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#5/lax"
  reason: "prerequisite: the message arrives: expected MESSAGE, seen nothing"
- case: stomp/server/send/content-type-is-kept@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#5/lax"
  reason: "prerequisite: the message arrives: expected MESSAGE, seen nothing"
- case: stomp/server/send/destination-is-required@1.2
  verdict: fail
  fingerprint: a5d901356b45
  checks: "STOMP-SEND-001#3"
  reason: the connection is closed after a SEND that cannot be processed
  link: STOMP-SEND-001
- case: stomp/server/send/user-headers-pass-through@1.2
  verdict: blocked
  fingerprint: dbfcb05c29e6
  checks: "STOMP-ERROR-014#5/lax"
  reason: "prerequisite: the message arrives: expected MESSAGE, seen nothing"
- case: stomp/server/subscribe/ack-header-in-client-modes@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#17"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/subscribe/destination-is-required@1.2
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: the connection is closed after a SUBSCRIBE that cannot be processed
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/subscribe/every-ack-mode-is-accepted@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#13"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/subscribe/id-is-required@1.2
  verdict: fail
  fingerprint: 2429eb181587
  checks: "STOMP-SUBSCRIBE-001#3"
  reason: the connection is closed after a SUBSCRIBE that cannot be processed
  link: STOMP-SUBSCRIBE-001
- case: stomp/server/transaction/ack-joins@1.0
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#10"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/transaction/ack-joins@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#10"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/transaction/ack-takes-effect-at-commit@1.0
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#7"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/transaction/ack-takes-effect-at-commit@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#7"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/transaction/commit-leaves-other-acks@1.0
  verdict: fail
  fingerprint: 1279dcced3a0
  checks: "STOMP-ERROR-014#12"
  reason: a valid BEGIN is accepted
  link: STOMP-ERROR-014
- case: stomp/server/transaction/commit-leaves-other-acks@1.2
  verdict: fail
  fingerprint: 1279dcced3a0
  checks: "STOMP-ERROR-014#12"
  reason: a valid BEGIN is accepted
  link: STOMP-ERROR-014
- case: stomp/server/transaction/one-ack-after-another@1.2
  verdict: fail
  fingerprint: df56e2c3578e
  checks: "STOMP-ERROR-014#8"
  reason: a valid ACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/transaction/two-at-once@1.0
  verdict: blocked
  fingerprint: 24cce8e0f1f5
  checks: "STOMP-ERROR-014#5/lax"
  reason: "prerequisite: ABORT is processed: expected ABORT is accepted, seen ERROR message:BEGIN: [BSS4002]: Nested transaction is not allowed: current transaction has id txxvq7h5banx21je720bx479x5 and new trans… (161 octets) content-length:1746 body \"com.sun.messaging.bridge.api.StompProtocolException: [BSS4002]: Nested transaction is not allowed: current transaction h… (1746 octets)\""
- case: stomp/server/transaction/two-at-once@1.2
  verdict: blocked
  fingerprint: 24cce8e0f1f5
  checks: "STOMP-ERROR-014#5/lax"
  reason: "prerequisite: ABORT is processed: expected ABORT is accepted, seen ERROR message:BEGIN: [BSS4002]: Nested transaction is not allowed: current transaction has id txxvq7h5banx21je9v57x482x5 and new trans… (161 octets) content-length:1746 body \"com.sun.messaging.bridge.api.StompProtocolException: [BSS4002]: Nested transaction is not allowed: current transaction h… (1746 octets)\""
features:
  stomp/feature/acknowledgement/ack-client: works
  stomp/feature/binary-body: works
  stomp/feature/cumulative-ack/ack-client: works
  stomp/feature/header-escapes/backslashes: works
  stomp/feature/header-escapes/colons: works
  stomp/feature/header-escapes/line-feeds: works
  stomp/feature/header-text/non-ascii-text: works
  stomp/feature/message-properties/correlation-id: works
  stomp/feature/message-properties/reply-to: works
  stomp/feature/message-properties/type: works
  stomp/feature/no-local/no-local: works
  stomp/feature/order: works
  stomp/feature/own-messages: works
  stomp/feature/priority/priority: works
  stomp/feature/queues/queue: works
  stomp/feature/queues/queue-name: works
  stomp/feature/receipt-ack/receipt: works
  stomp/feature/receipt-before-commit/receipt: works
  stomp/feature/receipt-disconnect/receipt: works
  stomp/feature/receipt-send/receipt: works
  stomp/feature/receipt-subscribe/subscribe: works
  stomp/feature/receipt-subscribe/unsubscribe: works
  stomp/feature/receipt-transaction/abort: works
  stomp/feature/receipt-transaction/begin: works
  stomp/feature/receipt-transaction/commit: works
  stomp/feature/redelivered-flag: works, redelivered:true
  stomp/feature/selector-text/selector: works
  stomp/feature/temporary-queue/reply-to-and-subscribe: works
  stomp/feature/topics/topic: works
  stomp/feature/topics/topic-name: works
  stomp/feature/transaction-send/transaction: works
  stomp/feature/version-1.0: works
  stomp/feature/version-1.2: works
  stomp/feature/wildcard-level/name-star: works
  stomp/limit/destination: crashes
limits:
  stomp/limit/backlog: 12000
  stomp/limit/body: 10483710
  stomp/limit/deliveries-after-leaving: 32
  stomp/limit/header-name: 10236
  stomp/limit/header-value: 10236
  stomp/limit/headers: 1000
  stomp/limit/subscription-id: 10235
  stomp/limit/subscriptions: 1500
  stomp/limit/transaction-messages: 1000
  stomp/limit/transactions: 1
  stomp/limit/unacknowledged: 2048
