# Faults that the suite of parts has to find in this reference.
- name: parts-replay-includes-the-cursor
  file: impl/eventbus/subscribe.go
  find: "start = cursor + 1 - b.seeded"
  replace: "start = max(cursor-b.seeded, b.first)"
  breaks: [PARTS-REPLAY-001]
- name: parts-gap-of-one-is-silent
  file: impl/eventbus/subscribe.go
  find: "case earliest > cursor+1:"
  replace: "case earliest == cursor+2:\n\t\tstart = b.first\n\tcase earliest > cursor+1:"
  breaks: [PARTS-REPLAY-002]
- name: parts-ids-wrap-at-1024
  file: impl/eventbus/publish.go
  find: "e.ID = b.lastID()"
  replace: "e.ID = 1 + (b.lastID()-1)%1024"
  breaks: [PARTS-REPLAY-003]
- name: parts-queue-evicts-early
  file: impl/eventbus/admit.go
  find: "if frames >= s.capacity {"
  replace: "if frames+1 >= s.capacity {"
  breaks: [PARTS-QUEUE-001]
- name: parts-queue-evicts-late
  file: impl/eventbus/admit.go
  find: "if frames >= s.capacity {"
  replace: "if frames > s.capacity {"
  breaks: [PARTS-QUEUE-002]
- name: parts-queue-evicts-the-newest-subscriber
  file: impl/eventbus/admit.go
  find: "s.evict(a, queueOverflow,"
  replace: "b.subs[len(b.subs)-1].evict(a, queueOverflow,"
  breaks: [PARTS-QUEUE-003]
- name: parts-slot-is-never-freed
  file: impl/eventbus/subscribe.go
  find: "if len(b.subs) >= b.config.MaxSubscribers {"
  replace: "if b.serial >= int64(b.config.MaxSubscribers) {"
  breaks: [PARTS-QUEUE-004]
- name: parts-publish-fails-on-a-full-ring
  file: impl/eventbus/publish.go
  find: "// EVENTBUS-PUBLISH-002\n\tif b.closed {\n\t\tb.mu.Unlock()\n\t\treturn nil, false"
  replace: "if b.closed || b.last >= int64(b.config.RingSize) {\n\t\tb.mu.Unlock()\n\t\treturn nil, false"
  breaks: [PARTS-CALL-001]
- name: parts-id-is-taken-before-the-lock
  file: impl/eventbus/publish.go
  find: "b.append(e, size, known, now, &after)"
  replace: "id := b.lastID() + 1\n\tb.mu.Unlock()\n\tturn := make(chan struct{})\n\tgo close(turn)\n\tgo func() {}() // sends the first goroutine to the back of the run queue\n\t<-turn\n\tb.mu.Lock()\n\tb.append(e, size, known, now, &after)\n\te.ID = id"
  breaks: [PARTS-CALL-002]
- name: parts-ring-never-evicts
  file: impl/eventbus/publish.go
  find: "if place-b.first >= int64(b.config.RingSize) {"
  replace: "if place-b.first >= MaxRingSize {"
  breaks: [PARTS-BOUND-001]
