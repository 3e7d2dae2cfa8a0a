target: tcp://127.0.0.1:7864
entries:
- case: stomp/scenario/fatal
  verdict: fail
  checks: "SCENARIO-OWN-001#step-2372f17e STOMP-DISCONNECT-004#serves-others"
  crash: SIGABRT
  reason: Crashes with SIGABRT after a valid SEND
  link: STOMP-DISCONNECT-004
