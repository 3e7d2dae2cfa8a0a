target: tcp://127.0.0.1:18581
entries:
- case: stomp/server/settings/prefetch
  verdict: fail
  checks: "STOMP-SEND-004#duplicate"
  reason: Delivers a message twice when SUBSCRIBE has prefetch-count:1 under ack:auto
  link: STOMP-SEND-004
- case: stomp/server/settings/window
  verdict: fail
  checks: "STOMP-SEND-004#duplicate"
  reason: Delivers a message twice when SUBSCRIBE has x-window:1 under ack:auto
  link: STOMP-SEND-004
held:
- stomp/server/settings/{bookmark,lease}
