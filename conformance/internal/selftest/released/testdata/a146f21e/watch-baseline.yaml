target: tcp://127.0.0.1:61702
entries:
- case: stomp/watch/client/ack-003
  verdict: fail
  fingerprint: c05a861a8ab3
  checks: "STOMP-ACK-003#0"
  reason: the id of an ACK or NACK is the ack header of a MESSAGE
  link: STOMP-ACK-003
- case: stomp/watch/server/tx-003
  verdict: fail
  fingerprint: 93b2d446afbc
  checks: "STOMP-TX-003#0"
  reason: a SEND in a transaction is delivered only after its COMMIT
  link: STOMP-TX-003
