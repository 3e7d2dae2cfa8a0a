target: tcp://127.0.0.1:7861
entries:
- case: stomp/scenario/fatal
  verdict: fail
  checks: "SCENARIO-OWN-001#step-2372f17e STOMP-DISCONNECT-004#serves-others"
  crash: panic in released.fragileConn.Read
  reason: Crashes with panic in released.fragileConn.Read after a valid SEND
  link: STOMP-DISCONNECT-004
features:
  stomp/feature/receipt-send/receipt: works
  stomp/feature/version-1.0: works
  stomp/feature/version-1.1: works
  stomp/feature/version-1.2: works
limits:
  stomp/limit/body: 1048576
  stomp/limit/subscriptions: 1024
