- name: queue-takes-one-more
  file: impl/eventbus/admit.go
  find: 'if frames >= s.capacity {'
  replace: 'if frames > s.capacity {'
  breaks: [EVENTBUS-QUEUE-001, EVENTBUS-SUBSCRIBE-004]

- name: queue-takes-one-less
  file: impl/eventbus/admit.go
  find: 'if frames >= s.capacity {'
  replace: 'if frames+1 >= s.capacity {'
  breaks: [EVENTBUS-QUEUE-001]

- name: queue-counts-forced-frames
  file: impl/eventbus/admit.go
  find: |-
    frames, octets := a.place-from, 
  replace: |-
    frames, octets := a.place-from+int64(len(s.marks)), 
  breaks: [EVENTBUS-QUEUE-002]

- name: queue-counts-octets-of-replayed-events
  file: impl/eventbus/admit.go
  find: 'a.event.before-b.octetsBefore(from)'
  replace: 'a.event.before-b.octetsBefore(s.place())'
  breaks: [EVENTBUS-QUEUE-002]

- name: queue-handed-over-event-uses-up-a-place
  file: impl/eventbus/admit.go
  find: 's.pos.Store(place + 1)'
  replace: |-
    s.pos.Store(place + 1)
    	s.capacity--
  breaks: [EVENTBUS-QUEUE-003]

- name: queue-byte-cap-may-not-be-used-up
  file: impl/eventbus/admit.go
  find: 'octets+a.size > b.config.MaxQueuedBytes'
  replace: 'octets+a.size >= b.config.MaxQueuedBytes'
  breaks: [EVENTBUS-QUEUE-004]

- name: queue-byte-cap-is-asked-before-the-event
  file: impl/eventbus/admit.go
  find: 'octets+a.size > b.config.MaxQueuedBytes'
  replace: 'octets > b.config.MaxQueuedBytes'
  breaks: [EVENTBUS-QUEUE-004]

- name: queue-byte-cap-binds-the-first-frame
  file: impl/eventbus/admit.go
  find: 'a.known && frames > 0 && octets'
  replace: 'a.known && octets'
  breaks: [EVENTBUS-QUEUE-005]

- name: queue-byte-cap-binds-behind-forced-frames
  file: impl/eventbus/admit.go
  find: 'a.known && frames > 0 && octets'
  replace: 'a.known && s.place() < a.place && octets'
  breaks: [EVENTBUS-QUEUE-005]

- name: queue-byte-cap-goes-first
  file: impl/eventbus/admit.go
  find: 'if frames >= s.capacity {'
  replace: 'if frames >= s.capacity && !(a.known && octets+a.size > b.config.MaxQueuedBytes) {'
  breaks: [EVENTBUS-QUEUE-006]

- name: queue-octets-are-not-given-back
  file: impl/eventbus/admit.go
  find: 'a.event.before-b.octetsBefore(from)'
  replace: 'a.event.before-b.octetsBefore(max(s.liveFrom, b.first))'
  breaks: [EVENTBUS-QUEUE-007]

- name: queue-frames-are-not-given-back
  file: impl/eventbus/admit.go
  find: |-
    frames, octets := a.place-from, 
  replace: |-
    frames, octets := a.place-s.liveFrom, 
  breaks: [EVENTBUS-QUEUE-007]

- name: queue-size-is-in-characters
  file: impl/eventbus/event.go
  find: |-
    if !data.IsZero() {
    		n += len(openData) + len(data.json)
  replace: |-
    if !data.IsZero() {
    		n += len(openData) + len([]rune(data.json))
  breaks: [EVENTBUS-QUEUE-008]

- name: queue-size-is-that-of-the-data
  file: impl/eventbus/event.go
  find: '+ len(openMeta) + numberLen(e.Timestamp) + len(closeMeta)'
  replace: '+ len(`}`)'
  breaks: [EVENTBUS-QUEUE-008]

- name: queue-size-leaves-the-id-out
  file: impl/eventbus/publish.go
  find: 'size += digits(e.ID)'
  replace: 'size++'
  breaks: [EVENTBUS-QUEUE-008]

- name: queue-size-leaves-the-originator-out
  file: impl/eventbus/event.go
  find: |-
    if e.Originator != "" {
    		n += len(openOrigin) + textLen(e.Originator)
  replace: |-
    if e.Originator != "" {
    		n += len(openOrigin)
  breaks: [EVENTBUS-QUEUE-008]

- name: queue-size-is-computed-at-once-in-seed
  file: impl/eventbus/publish.go
  find: 'if !known && !b.closed && (b.config.boundsBytes() || b.someoneBuffers()) {'
  replace: 'if !known && !b.closed {'
  breaks: [EVENTBUS-QUEUE-009]

- name: queue-size-is-computed-twice
  file: impl/eventbus/publish.go
  find: 'if err := b.encode(e); err != nil {'
  replace: |-
    _, _ = Encode(in.Value)
    		if err := b.encode(e); err != nil {
  breaks: [EVENTBUS-QUEUE-009]

- name: queue-warning-goes-to-the-front
  file: impl/eventbus/admit.go
  find: 's.mark(mark{at: a.place + 1, frame: data.frame(typeWarning)})'
  replace: 's.mark(mark{at: s.place(), frame: data.frame(typeWarning)})'
  breaks: [EVENTBUS-QUEUE-010, EVENTBUS-WARN-007]

- name: queue-eviction-goes-to-the-front
  file: impl/eventbus/admit.go
  find: 's.mark(mark{at: a.place, frame: data.frame(typeEvicted)})'
  replace: |-
    s.marks = append([]mark{{at: s.freeze(), frame: data.frame(typeEvicted)}}, s.marks...)
    	s.raise()
  breaks: [EVENTBUS-QUEUE-010, EVENTBUS-EVICT-002]

- name: queue-takes-the-refused-event-as-well
  file: impl/eventbus/admit.go
  find: 's.detach(a.place, after)'
  replace: 's.detach(a.place+1, after)'
  breaks: [EVENTBUS-QUEUE-011]
