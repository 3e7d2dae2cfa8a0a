target: tcp://127.0.0.1:61701
entries:
- case: stomp/server/crossed/nack@1.2
  verdict: fail
  fingerprint: 6e283f3f64a5
  checks: "STOMP-ERROR-014#3"
  reason: a valid NACK is accepted
  link: STOMP-ERROR-014
- case: stomp/server/crossed/required-headers@1.1
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
- case: stomp/server/crossed/required-headers@1.2
  verdict: fail
  fingerprint: 896484042f49
  checks: "STOMP-DISCONNECT-004#0"
  reason: the target must go on serving new connections whatever one client does
  link: STOMP-DISCONNECT-004
