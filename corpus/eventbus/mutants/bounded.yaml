- name: ring-has-no-byte-bound
  file: impl/eventbus/bounds.go
  find: 'if b.octets > r.nextOctets {'
  replace: 'if false {'
  breaks: [EVENTBUS-RING-008]

- name: ring-drops-at-its-byte-bound
  file: impl/eventbus/bounds.go
  find: 'b.octets-b.octetsBefore(b.first) > r.ringBytes'
  replace: 'b.octets-b.octetsBefore(b.first) > r.ringBytes-100'
  breaks: [EVENTBUS-RING-008]

- name: ring-drops-one-event-for-its-bytes
  file: impl/eventbus/bounds.go
  find: 'for b.first < b.last && b.octets'
  replace: 'if b.first < b.last && b.octets'
  breaks: [EVENTBUS-RING-008]

- name: ring-of-16-mib-by-default
  file: impl/eventbus/config.go
  find: 'orDefault(&c.MaxRingBytes, DefaultMaxRingBytes)'
  replace: 'orDefault(&c.MaxRingBytes, 2*DefaultMaxRingBytes)'
  breaks: [EVENTBUS-RING-008]

- name: oversized-begins-above-the-threshold
  file: impl/eventbus/bounds.go
  find: 'if size >= r.oversizedFrom {'
  replace: 'if size > r.oversizedFrom {'
  breaks: [EVENTBUS-RING-009]

- name: oversized-have-no-share
  file: impl/eventbus/bounds.go
  find: 'r.oversizedBytes > b.config.MaxOversizedRingBytes &&'
  replace: 'false &&'
  breaks: [EVENTBUS-RING-009]

- name: oversized-share-drops-the-newest
  file: impl/eventbus/bounds.go
  find: ' && oldest.place < b.last'
  replace: ''
  breaks: [EVENTBUS-RING-009]

- name: oversized-never-expire
  file: impl/eventbus/bounds.go
  find: 'expired := now-oldest'
  replace: 'expired := false && now-oldest'
  breaks: [EVENTBUS-RING-010]

- name: oversized-expire-a-moment-late
  file: impl/eventbus/bounds.go
  find: 'oldest.storedAt >= float64'
  replace: 'oldest.storedAt > float64'
  breaks: [EVENTBUS-RING-010]

- name: oversized-expire-only-at-a-publish
  file: impl/eventbus/subscribe.go
  find: "b.dropOversized(now)\n\t\tb.resume(s, o)"
  replace: "_ = now\n\t\tb.resume(s, o)"
  breaks: [EVENTBUS-RING-010]

- name: age-is-by-the-given-timestamp
  file: impl/eventbus/publish.go
  find: 'now = b.ageClock()'
  replace: '_ = b.ageClock()'
  breaks: [EVENTBUS-RING-010]

- name: ring-bytes-have-no-upper-limit
  file: impl/eventbus/config.go
  find: 'c.MaxRingBytes, 0, LargestRingBytes}'
  replace: 'c.MaxRingBytes, 0, maxSafeInteger}'
  breaks: [EVENTBUS-RING-011]

- name: retain-delivers
  file: impl/eventbus/publish.go
  find: 'return b.publish(in, false)'
  replace: 'return b.publish(in, true)'
  breaks: [EVENTBUS-PUBLISH-009]

- name: retain-counts-against-a-subscriber
  file: impl/eventbus/publish.go
  find: 's.leaveOut(b.last)'
  replace: 's.leaveOut(b.last); s.marked.frames++; s.watch(b.last + 1)'
  breaks: [EVENTBUS-PUBLISH-009]

- name: can-replay-ignores-the-budget
  file: impl/eventbus/subscribe.go
  find: ' && b.withinBudget(from, b.last+1) == b.last+1'
  replace: ''
  breaks: [EVENTBUS-REPLAY-012]

- name: can-replay-needs-the-cursor-event
  file: impl/eventbus/subscribe.go
  find: 'return from >= b.first &&'
  replace: 'return from > b.first &&'
  breaks: [EVENTBUS-REPLAY-012]

- name: can-replay-when-closed
  file: impl/eventbus/subscribe.go
  find: 'if b.closed || id > b.lastID() {'
  replace: 'if id > b.lastID() {'
  breaks: [EVENTBUS-REPLAY-012]

- name: app-has-no-fallback
  file: impl/eventbus/publish.go
  find: 'b.config.Dialect >= Bounded && e.Type'
  replace: 'false && e.Type'
  breaks: [EVENTBUS-QUEUE-012]

- name: app-without-text-has-a-fallback
  file: impl/eventbus/fallback.go
  find: ' || !output.member("fallbackText").isText()'
  replace: ''
  breaks: [EVENTBUS-QUEUE-012]

- name: fallback-counts-as-the-whole-app
  file: impl/eventbus/admit.go
  find: 'backlog{frames: 1, octets: size}'
  replace: 'backlog{frames: 1, octets: a.size}'
  breaks: [EVENTBUS-QUEUE-012]

- name: fallback-passes-the-byte-cap
  file: impl/eventbus/admit.go
  find: 'small == nil || octets+size > b.config.MaxQueuedBytes'
  replace: 'small == nil'
  breaks: [EVENTBUS-QUEUE-012]

- name: closing-a-client-closes-all-clients
  file: impl/eventbus/bus.go
  find: 's.client == client'
  replace: 's.client != ""'
  breaks: [EVENTBUS-ABORT-007]

- name: closed-client-keeps-its-backlog
  file: impl/eventbus/bus.go
  find: 's.drop(&after)'
  replace: 's.detach(b.last+1, &after)'
  breaks: [EVENTBUS-ABORT-007]
