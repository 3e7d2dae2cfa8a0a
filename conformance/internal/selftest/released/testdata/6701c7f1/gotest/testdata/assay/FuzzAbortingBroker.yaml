target: FuzzAbortingBroker
entries: []
defects:
- headline: Does not deliver a message
  key: missing
  verdict: fail
  link: STOMP-TX-003
