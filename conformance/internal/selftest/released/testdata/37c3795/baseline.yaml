target: tcp://127.0.0.1:61698
entries:
- case: stomp/server/ack/settles-in-client-mode@1.2
  verdict: fail
  fingerprint: 476c2274bc69
  checks: "STOMP-SUBSCRIBE-006#5"
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-006
