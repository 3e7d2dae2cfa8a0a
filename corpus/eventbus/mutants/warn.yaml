- name: warn-0.75-is-rounded-down
  file: impl/eventbus/admit.go
  find: |-
    return (3*limit + 3) / 4 }

    // reachesWarning says n >= 0.75*limit, unrounded.
    //
    // EVENTBUS-WARN-001, EVENTBUS-WARN-002
    func reachesWarning(n, limit int64) bool { return 4*n >= 3*limit }
  replace: |-
    return 3 * limit / 4 }

    // reachesWarning says n >= 0.75*limit, unrounded.
    //
    // EVENTBUS-WARN-001, EVENTBUS-WARN-002
    func reachesWarning(n, limit int64) bool { return n >= 3*limit/4 }
  breaks: [EVENTBUS-WARN-001]

- name: warn-beyond-0.75-only
  file: impl/eventbus/admit.go
  find: 'return 4*n >= 3*limit'
  replace: 'return 4*n > 3*limit'
  breaks: [EVENTBUS-WARN-001, EVENTBUS-WARN-002]

- name: warn-without-the-event
  file: impl/eventbus/admit.go
  find: 'reachesWarning(frames, s.capacity)'
  replace: 'reachesWarning(frames-1, s.capacity)'
  breaks: [EVENTBUS-WARN-001]

- name: warn-without-the-octets-of-the-event
  file: impl/eventbus/admit.go
  find: 'reachesWarning(octets, b.config'
  replace: 'reachesWarning(octets-a.size, b.config'
  breaks: [EVENTBUS-WARN-002]

- name: warn-by-frames-only
  file: impl/eventbus/admit.go
  find: 'if byFrames || byOctets {'
  replace: 'if byFrames {'
  breaks: [EVENTBUS-WARN-002]

- name: warn-by-both-only
  file: impl/eventbus/admit.go
  find: 'if byFrames || byOctets {'
  replace: 'if byFrames && byOctets {'
  breaks: [EVENTBUS-WARN-001, EVENTBUS-WARN-002]

- name: warn-at-every-event
  file: impl/eventbus/admit.go
  find: 's.warned = true'
  replace: 's.warned = false'
  breaks: [EVENTBUS-WARN-003]

- name: warn-again-by-the-other-dimension
  file: impl/eventbus/admit.go
  find: |-
    // EVENTBUS-WARN-003
    	if !s.warned {
  replace: |-
    if s.warned && reachesWarning(octets, b.config.MaxQueuedBytes) && !reachesWarning(octets-a.size, b.config.MaxQueuedBytes) {
    		s.warn(a, frames, octets, false, true)
    		return
    	}
    	if !s.warned {
  breaks: [EVENTBUS-WARN-003]

- name: warn-re-armed-by-one-dimension
  file: impl/eventbus/admit.go
  find: 'allowsRearm(frames, s.capacity) && allowsRearm(octets, b.config.MaxQueuedBytes)'
  replace: 'allowsRearm(frames, s.capacity)'
  breaks: [EVENTBUS-WARN-004]

- name: warn-re-armed-by-either-dimension
  file: impl/eventbus/admit.go
  find: 'allowsRearm(frames, s.capacity) && allowsRearm(octets'
  replace: 'allowsRearm(frames, s.capacity) || allowsRearm(octets'
  breaks: [EVENTBUS-WARN-004]

- name: warn-re-armed-below-0.375-only
  file: impl/eventbus/admit.go
  find: 'return 8*n <= 3*limit'
  replace: 'return 8*n < 3*limit'
  breaks: [EVENTBUS-WARN-004]

- name: warn-re-armed-at-half
  file: impl/eventbus/admit.go
  find: 'return 8*n <= 3*limit'
  replace: 'return 2*n <= limit'
  breaks: [EVENTBUS-WARN-004]

- name: warn-re-armed-without-the-event
  file: impl/eventbus/admit.go
  find: |-
    s.warned && allowsRearm(frames, 
  replace: |-
    s.warned && allowsRearm(frames-1, 
  breaks: [EVENTBUS-WARN-005]

- name: warn-re-armed-by-draining
  file: impl/eventbus/take.go
  find: |
    defer b.thaw()
  replace: |
    defer b.thaw()
    	if from := s.from(s.freeze()); !s.detached && allowsRearm(b.last+1-from, s.capacity) {
    		s.rearm()
    	}
  breaks: [EVENTBUS-WARN-005]

- name: warn-direct-delivery-does-not-re-arm
  file: impl/eventbus/admit.go
  find: |-
    s.serve(e, after)
    	s.rearm()
  replace: 's.serve(e, after)'
  breaks: [EVENTBUS-WARN-006]

- name: warn-in-front-of-its-trigger
  file: impl/eventbus/admit.go
  find: 's.mark(mark{at: a.place + 1, frame: data.frame(typeWarning)})'
  replace: 's.mark(mark{at: a.place, frame: data.frame(typeWarning)})'
  breaks: [EVENTBUS-WARN-007]

- name: warn-queue-size-without-the-trigger
  file: impl/eventbus/admit.go
  find: |-
    data.number("queueSize", frames)
    	data.number("maxQueued", int64(s.maxQueued))
    	data.number("lastEventId"
  replace: |-
    data.number("queueSize", frames-1)
    	data.number("maxQueued", int64(s.maxQueued))
    	data.number("lastEventId"
  breaks: [EVENTBUS-WARN-008]

- name: warn-names-the-event-before
  file: impl/eventbus/admit.go
  find: 'data.number("lastEventId", a.event.ID)'
  replace: 'data.number("lastEventId", a.event.ID-1)'
  breaks: [EVENTBUS-WARN-008]

- name: warn-has-byte-fields-in-seed
  file: impl/eventbus/admit.go
  find: 'if b.config.Dialect >= Later {'
  replace: 'if b.config.Dialect >= Seed {'
  breaks: [EVENTBUS-WARN-008]

- name: warn-has-no-byte-fields
  file: impl/eventbus/admit.go
  find: 'if b.config.Dialect >= Later {'
  replace: 'if b.config.Dialect > Bounded {'
  breaks: [EVENTBUS-WARN-009]

- name: warn-threshold-is-one-of-two
  file: impl/eventbus/admit.go
  find: 'case byFrames && byOctets:'
  replace: 'case byFrames && byOctets && frames < 0:'
  breaks: [EVENTBUS-WARN-009]

- name: warn-threshold-is-the-other
  file: impl/eventbus/admit.go
  find: 'case byOctets:'
  replace: 'case !byOctets:'
  breaks: [EVENTBUS-WARN-009]

- name: warn-octets-without-the-trigger
  file: impl/eventbus/admit.go
  find: |-
    data.number("queuedBytes", octets)
    		data
  replace: |-
    data.number("queuedBytes", octets-a.size)
    		data
  breaks: [EVENTBUS-WARN-009]

- name: warn-goes-to-all
  file: impl/eventbus/admit.go
  find: 's.mark(mark{at: a.place + 1, frame: data.frame(typeWarning)})'
  replace: |-
    for _, each := range b.subs {
    		each.mark(mark{at: a.place + 1, frame: data.frame(typeWarning)})
    	}
  breaks: [EVENTBUS-WARN-010]

- name: warn-is-the-end
  file: impl/eventbus/admit.go
  find: 's.mark(mark{at: a.place + 1, frame: data.frame(typeWarning)})'
  replace: |-
    s.end = a.place + 1
    	s.mark(mark{at: a.place + 1, frame: data.frame(typeWarning)})
  breaks: [EVENTBUS-WARN-010]

- name: warn-again-with-an-eviction
  file: impl/eventbus/admit.go
  find: 's.evict(a, queueOverflow, frames, octets, after)'
  replace: |-
    s.warn(arrival{event: a.event, place: a.place - 1, size: a.size}, frames, octets, true, false)
    		s.evict(a, queueOverflow, frames, octets, after)
  breaks: [EVENTBUS-WARN-011]

- name: warn-before-every-eviction
  file: impl/eventbus/admit.go
  find: 's.evict(a, bytesOverflow, frames, octets, after)'
  replace: |-
    if !s.warned {
    			s.warn(arrival{event: a.event, place: a.place - 1, size: a.size}, frames, octets, false, true)
    		}
    		s.evict(a, bytesOverflow, frames, octets, after)
  breaks: [EVENTBUS-WARN-012]
