target: tcp://127.0.0.1:61699
entries:
- case: stomp/server/ack/settles-in-client-mode@1.2
  verdict: fail
  fingerprint: 476c2274bc69
  reason: the ACK of a delivered message is accepted
  link: STOMP-SUBSCRIBE-006
