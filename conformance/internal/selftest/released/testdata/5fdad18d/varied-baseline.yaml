target: tcp://127.0.0.1:18581
entries: []
defects:
- headline: Delivers a message twice when SUBSCRIBE has prefetch-count:1 under ack:auto
  key: duplicate
  cause: needs the setting prefetch
  verdict: fail
  link: STOMP-SEND-004
- headline: Delivers a message twice when SUBSCRIBE has x-window:1 under ack:auto
  key: duplicate
  cause: needs the setting window
  verdict: fail
  link: STOMP-SEND-004
