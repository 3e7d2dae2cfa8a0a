target: tcp://127.0.0.1:18671
entries: []
defects:
- headline: Does not deliver a message when it is in a transaction
  key: missing
  cause: Does not deliver a message needs transaction
  verdict: fail
  link: STOMP-TX-003
