target: exec:released ********
entries: []
defects:
- headline: Delivers a retained event, counts it against a subscriber, or does not store it
  key: changed:retain
  verdict: fail
  link: EVENTBUS-PUBLISH-009
- headline: Evicts a slow subscriber too early, too late or never
  key: changed:eviction
  verdict: fail
  link: EVENTBUS-QUEUE-004
