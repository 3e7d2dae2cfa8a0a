target: exec:./target bus
entries: []
defects:
- headline: Replays the wrong events, or misreports a gap
  key: changed:replay
  verdict: fail
  link: EVENTBUS-REPLAY-001
