- name: stamps-always
  file: model/eventbusmodel/buspublish.go
  find: |-
    if in.Stamp.Kind == StampNumber {
    		f.Timestamp = in.Stamp.Value
    	}
  replace: ''

- name: size-of-data
  file: model/eventbusmodel/buspublish.go
  find: 'return f'
  replace: |-
    f.Size = int64(len(in.Data))
    	return f

- name: forgets-originator
  file: model/eventbusmodel/buspublish.go
  find: 'return f'
  replace: |-
    f.Originator = ""
    	return f

- name: old-version
  file: model/eventbusmodel/buspublish.go
  find: 'return f'
  replace: |-
    f.V = 0
    	return f

- name: publish-closed
  file: model/eventbusmodel/buspublish.go
  find: |-
    if s.closed {
    		o.Refused = true
    		return
    	}
  replace: ''

- name: same-id
  file: model/eventbusmodel/buspublish.go
  find: 'id := s.published + 1'
  replace: |-
    id := s.published + 1
    	if id > 1 {
    		id--
    	}

- name: sizes-lazily
  file: model/eventbusmodel/buspublish.go
  find: |-
    if m.cfg.Dialect >= Later {
    		o.Sized = true
  replace: |-
    if m.cfg.Dialect >= Later {
    		o.Sized = false

- name: delivers-unsized
  file: model/eventbusmodel/buspublish.go
  find: |-
    if f.Unserialisable {
    			o.Refused, o.Unsized = true, true
    			return
    		}
  replace: ''

- name: refusal-burns
  file: model/eventbusmodel/buspublish.go
  find: 'o.Refused, o.Unsized = true, true'
  replace: |-
    o.Refused, o.Unsized = true, true
    			s.published++

- name: returns-nothing
  file: model/eventbusmodel/buspublish.go
  find: 'o.Event = &f'
  replace: |-
    o.Event = &f
    	o.Event = &Frame{}

- name: ring-trims-early
  file: model/eventbusmodel/buspublish.go
  find: 'if len(s.ring) > m.cfg.RingSize {'
  replace: |-
    room := m.cfg.RingSize
    	room--
    	if len(s.ring) > room {

- name: ring-trims-late
  file: model/eventbusmodel/buspublish.go
  find: 'if len(s.ring) > m.cfg.RingSize {'
  replace: |-
    room := m.cfg.RingSize
    	room++
    	if len(s.ring) > room {

- name: ring-drops-newest
  file: model/eventbusmodel/buspublish.go
  find: 'if len(s.ring) > m.cfg.RingSize {'
  replace: |-
    room := m.cfg.RingSize
    	if len(s.ring) > room {
    		s.ring = slices.Delete(s.ring, len(s.ring)-2, len(s.ring)-1)
    		return

- name: evict-warns
  file: model/eventbusmodel/buspublish.go
  find: 'm.evict(s, slot, f, reason, o)'
  replace: |-
    m.evict(s, slot, f, reason, o)
    		sub := &s.subs[slot]
    		sub.queue = append(slices.Clone(sub.queue), busEntry{frame: m.warning(sub, f), forced: true})

- name: twice
  file: model/eventbusmodel/buspublish.go
  find: 'm.warn(s, slot, f, o)'
  replace: |-
    m.warn(s, slot, f, o)
    	m.push(s, slot, f, o)

- name: no-direct
  file: model/eventbusmodel/buspublish.go
  find: |-
    if sub.asks > 0 {
    		m.hand(s, slot, f, o)
    		return ""
    	}
    	full := sub.live >= sub.limit
  replace: |-
    limit := sub.limit
    	backlog := sub.live
    	full := backlog >= limit

- name: direct-counts
  file: model/eventbusmodel/buspublish.go
  find: 'm.hand(s, slot, f, o)'
  replace: |-
    m.hand(s, slot, f, o)
    		sub.live++

- name: cap-late
  file: model/eventbusmodel/buspublish.go
  find: 'full := sub.live >= sub.limit'
  replace: |-
    limit := sub.limit
    	limit++
    	backlog := sub.live
    	full := backlog >= limit

- name: cap-early
  file: model/eventbusmodel/buspublish.go
  find: 'full := sub.live >= sub.limit'
  replace: |-
    limit := sub.limit
    	limit--
    	backlog := sub.live
    	full := backlog >= limit

- name: replay-counts
  file: model/eventbusmodel/buspublish.go
  find: 'full := sub.live >= sub.limit'
  replace: |-
    limit := sub.limit
    	backlog := sub.live
    	backlog = len(sub.queue)
    	full := backlog >= limit

- name: bytes-inclusive
  file: model/eventbusmodel/buspublish.go
  find: 'heavy := sub.live > 0 && !f.Unserialisable && sub.bytes+f.Size > m.cfg.MaxQueuedBytes'
  replace: |-
    heavy := sub.live > 0 && !f.Unserialisable && sub.bytes+f.Size > m.cfg.MaxQueuedBytes
    	heavy = sub.live > 0 && sub.bytes+f.Size >= m.cfg.MaxQueuedBytes

- name: bytes-loose
  file: model/eventbusmodel/buspublish.go
  find: 'heavy := sub.live > 0 && !f.Unserialisable && sub.bytes+f.Size > m.cfg.MaxQueuedBytes'
  replace: |-
    heavy := sub.live > 0 && !f.Unserialisable && sub.bytes+f.Size > m.cfg.MaxQueuedBytes
    	heavy = sub.live > 0 && sub.bytes > m.cfg.MaxQueuedBytes

- name: oversized-refused
  file: model/eventbusmodel/buspublish.go
  find: 'heavy := sub.live > 0 && !f.Unserialisable && sub.bytes+f.Size > m.cfg.MaxQueuedBytes'
  replace: |-
    heavy := sub.live > 0 && !f.Unserialisable && sub.bytes+f.Size > m.cfg.MaxQueuedBytes
    	heavy = sub.bytes+f.Size > m.cfg.MaxQueuedBytes

- name: unsized-heavy
  file: model/eventbusmodel/buspublish.go
  find: 'heavy := sub.live > 0 && !f.Unserialisable && sub.bytes+f.Size > m.cfg.MaxQueuedBytes'
  replace: |-
    heavy := sub.live > 0 && !f.Unserialisable && sub.bytes+f.Size > m.cfg.MaxQueuedBytes
    	heavy = heavy || sub.live > 0 && f.Unserialisable

- name: bytes-first
  file: model/eventbusmodel/buspublish.go
  find: 'if m.cfg.Reading.BytesFirst && heavy {'
  replace: 'if heavy {'

- name: sizes-never
  file: model/eventbusmodel/buspublish.go
  find: |-
    if m.cfg.Dialect == Seed {
    		o.Sized = true
    	}
  replace: ''

- name: unsized-free
  file: model/eventbusmodel/buspublish.go
  find: 'sub.bytes += f.Size'
  replace: |-
    sub.bytes += f.Size
    	if f.Unserialisable {
    		sub.live--
    	}

- name: always-event-bytes
  file: model/eventbusmodel/buspublish.go
  find: |-
    if reason == ReasonBytesOverflow {
    		c.EventBytes = m.offered(*sub, f).Size
    	}
    	m.force(s, slot, synthetic(TypeEvicted, c), o)
  replace: |-
    c.EventBytes = f.Size
    	goodbye := synthetic(TypeEvicted, c)
    	m.force(s, slot, goodbye, o)

- name: dropped-before
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: |-
    c.DroppedAfter--
    	goodbye := synthetic(TypeEvicted, c)
    	m.force(s, slot, goodbye, o)

- name: evict-measures-after
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: |-
    c.QueueSize++
    	goodbye := synthetic(TypeEvicted, c)
    	m.force(s, slot, goodbye, o)

- name: evict-extra
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: |-
    c.LastEventID = f.ID
    	goodbye := synthetic(TypeEvicted, c)
    	m.force(s, slot, goodbye, o)

- name: evict-has-id
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: |-
    goodbye := synthetic(TypeEvicted, c)
    	goodbye.ID = f.ID
    	m.force(s, slot, goodbye, o)

- name: evict-drops
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: |-
    goodbye := synthetic(TypeEvicted, c)
    	sub.queue, sub.live, sub.bytes = nil, 0, 0
    	m.force(s, slot, goodbye, o)

- name: evict-silent
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: ''

- name: evict-twice
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: |-
    goodbye := synthetic(TypeEvicted, c)
    	m.force(s, slot, goodbye, o)
    	m.force(s, slot, goodbye, o)

- name: evict-takes-number
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: |-
    goodbye := synthetic(TypeEvicted, c)
    	m.force(s, slot, goodbye, o)
    	s.published++

- name: ring-holds-synthetic
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: |-
    goodbye := synthetic(TypeEvicted, c)
    	m.force(s, slot, goodbye, o)
    	s.ring = append(slices.Clone(s.ring), goodbye)

- name: ring-loses-refused
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, synthetic(TypeEvicted, c), o)'
  replace: |-
    goodbye := synthetic(TypeEvicted, c)
    	m.force(s, slot, goodbye, o)
    	s.ring = s.ring[:len(s.ring)-1]

- name: evict-stays-open
  file: model/eventbusmodel/buspublish.go
  find: |-
    m.force(s, slot, synthetic(TypeEvicted, c), o)
    	m.end(s, slot, o)
  replace: |-
    goodbye := synthetic(TypeEvicted, c)
    	m.force(s, slot, goodbye, o)

- name: evict-keeps-slot
  file: model/eventbusmodel/buspublish.go
  find: 'm.detach(s, slot)'
  replace: ''

- name: evict-all
  file: model/eventbusmodel/buspublish.go
  find: 'm.detach(s, slot)'
  replace: |-
    m.detach(s, slot)
    	for i := range s.subs {
    		m.end(s, i, o)
    		m.detach(s, i)
    	}

- name: line-always
  file: model/eventbusmodel/buspublish.go
  find: 'note.Line = sub.callback != CallbackTakes'
  replace: 'note.Line = true'

- name: rearm-either
  file: model/eventbusmodel/buspublish.go
  find: 'calm := m.caughtUp(sub) && (sub.live > 0 || m.cfg.Reading.Rearm != RearmOnQueue)'
  replace: |-
    calm := m.caughtUp(sub) && (sub.live > 0 || m.cfg.Reading.Rearm != RearmOnQueue)
    	calm = frames <= 0.375*frameCap || bytes <= 0.375*byteCap

- name: rearm-strict
  file: model/eventbusmodel/buspublish.go
  find: 'calm := m.caughtUp(sub) && (sub.live > 0 || m.cfg.Reading.Rearm != RearmOnQueue)'
  replace: |-
    calm := m.caughtUp(sub) && (sub.live > 0 || m.cfg.Reading.Rearm != RearmOnQueue)
    	calm = frames < 0.375*frameCap && bytes < 0.375*byteCap

- name: rearm-never
  file: model/eventbusmodel/buspublish.go
  find: 'calm := m.caughtUp(sub) && (sub.live > 0 || m.cfg.Reading.Rearm != RearmOnQueue)'
  replace: |-
    calm := m.caughtUp(sub) && (sub.live > 0 || m.cfg.Reading.Rearm != RearmOnQueue)
    	calm = false

- name: rearm-small
  file: model/eventbusmodel/buspublish.go
  find: 'calm := m.caughtUp(sub) && (sub.live > 0 || m.cfg.Reading.Rearm != RearmOnQueue)'
  replace: |-
    calm := m.caughtUp(sub) && (sub.live > 0 || m.cfg.Reading.Rearm != RearmOnQueue)
    	calm = calm || frames <= 1

- name: warn-strict
  file: model/eventbusmodel/buspublish.go
  find: 'manyFrames, manyBytes := frames >= 0.75*frameCap, bytes >= 0.75*byteCap'
  replace: |-
    manyFrames, manyBytes := frames >= 0.75*frameCap, bytes >= 0.75*byteCap
    	manyFrames = frames > 0.75*frameCap

- name: warn-bytes-strict
  file: model/eventbusmodel/buspublish.go
  find: 'manyFrames, manyBytes := frames >= 0.75*frameCap, bytes >= 0.75*byteCap'
  replace: |-
    manyFrames, manyBytes := frames >= 0.75*frameCap, bytes >= 0.75*byteCap
    	manyBytes = bytes > 0.75*byteCap

- name: warn-frames-only
  file: model/eventbusmodel/buspublish.go
  find: 'manyFrames, manyBytes := frames >= 0.75*frameCap, bytes >= 0.75*byteCap'
  replace: |-
    manyFrames, manyBytes := frames >= 0.75*frameCap, bytes >= 0.75*byteCap
    	manyBytes = false

- name: warn-again
  file: model/eventbusmodel/buspublish.go
  find: 'if sub.warned || !manyFrames && !manyBytes {'
  replace: 'if !manyFrames && !manyBytes {'

- name: warn-threshold
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, w, o)'
  replace: |-
    if w.Control.Threshold == "bytes" {
    		w.Control.Threshold = "frames"
    	}
    	m.force(s, slot, w, o)

- name: warn-ends
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, w, o)'
  replace: |-
    defer m.end(s, slot, o)
    	m.force(s, slot, w, o)

- name: warn-before
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, w, o)'
  replace: |-
    if len(sub.queue) > 0 {
    		sub.queue = slices.Insert(slices.Clone(sub.queue), len(sub.queue)-1, busEntry{frame: w, forced: true})
    		return
    	}
    	m.force(s, slot, w, o)

- name: warn-all
  file: model/eventbusmodel/buspublish.go
  find: 'm.force(s, slot, w, o)'
  replace: |-
    m.force(s, slot, w, o)
    	for i := range s.subs {
    		if i != slot && s.subs[i].attached {
    			m.force(s, i, w, o)
    		}
    	}

- name: warn-measures-before
  file: model/eventbusmodel/buspublish.go
  find: 'return synthetic(TypeWarning, c)'
  replace: |-
    c.QueueSize--
    	return synthetic(TypeWarning, c)

- name: seed-delivers
  file: model/eventbusmodel/buspublish.go
  find: 'o.Events = append(o.Events, f)'
  replace: |-
    o.Events = append(o.Events, f)
    		for slot := range s.subs {
    			if s.subs[slot].attached {
    				m.deliver(s, slot, f, o)
    			}
    		}

- name: seed-keeps-ring
  file: model/eventbusmodel/buspublish.go
  find: 's.ring = nil'
  replace: ''

- name: stale-last
  file: model/eventbusmodel/busstep.go
  find: 'o.Last, o.Count = s.published, s.count'
  replace: |-
    o.Last, o.Count = s.published, s.count
    	if a.Op == OpPublish {
    		o.Last--
    	}

- name: last-first
  file: model/eventbusmodel/busstep.go
  find: |-
    head := sub.queue[0]
    		sub.queue = sub.queue[1:]
  replace: |-
    at := 0
    		at = len(sub.queue) - 1
    		head := sub.queue[at]
    		sub.queue = slices.Delete(slices.Clone(sub.queue), at, at+1)

- name: forced-gives-back
  file: model/eventbusmodel/busstep.go
  find: |-
    if !head.forced {
    			sub.live--
    			sub.bytes -= head.bytes
    		}
  replace: |-
    sub.live--
    		sub.bytes -= head.bytes

- name: bytes-kept
  file: model/eventbusmodel/busstep.go
  find: 'sub.bytes -= head.bytes'
  replace: |-
    sub.bytes -= head.bytes
    			sub.bytes += head.bytes

- name: drain-rearms
  file: model/eventbusmodel/busstep.go
  find: 'if m.cfg.Reading.Rearm == RearmOnRead && m.caughtUp(sub) {'
  replace: 'if sub.live == 0 || m.cfg.Reading.Rearm == RearmOnRead && m.caughtUp(sub) {'

- name: end-counts-twice
  file: model/eventbusmodel/busstep.go
  find: |-
    o.Next = NextDone
    		m.detach(s, slot)
  replace: |-
    o.Next = NextDone
    		m.detach(s, slot)
    		if s.count > 0 {
    			s.count--
    		}

- name: abort-always
  file: model/eventbusmodel/busstep.go
  find: |-
    func (m *Bus) abort(s *BusState, slot int, o *BusOutput) {
    	sub := &s.subs[slot]
    	if sub.ended {
    		return
    	}
  replace: |-
    func (m *Bus) abort(s *BusState, slot int, o *BusOutput) {
    	sub := &s.subs[slot]

- name: abort-drains
  file: model/eventbusmodel/busstep.go
  find: |-
    // EVENTBUS-ABORT-001
    	sub.queue, sub.live, sub.bytes = nil, 0, 0
  replace: ''

- name: abort-keeps-slot
  file: model/eventbusmodel/busstep.go
  find: |-
    // EVENTBUS-ABORT-002
    	m.detach(s, slot)
  replace: '// EVENTBUS-ABORT-002'

- name: teardown-twice
  file: model/eventbusmodel/busstep.go
  find: |-
    // EVENTBUS-ABORT-002
    	m.detach(s, slot)
  replace: |-
    // EVENTBUS-ABORT-002
    	m.detach(s, slot)
    	if s.count > 0 {
    		s.count--
    	}

- name: abort-all
  file: model/eventbusmodel/busstep.go
  find: |-
    // EVENTBUS-ABORT-002
    	m.detach(s, slot)
  replace: |-
    // EVENTBUS-ABORT-002
    	m.detach(s, slot)
    	for i := range s.subs {
    		if s.subs[i].attached {
    			m.end(s, i, o)
    			m.detach(s, i)
    		}
    	}

- name: return-keeps-slot
  file: model/eventbusmodel/busstep.go
  find: 'func (m *Bus) giveUp(s *BusState, slot int, o *BusOutput) {'
  replace: |-
    func (m *Bus) giveUp(s *BusState, slot int, o *BusOutput) {
    	return

- name: return-drops
  file: model/eventbusmodel/busstep.go
  find: |-
    m.end(s, slot, o)
    	m.detach(s, slot)
  replace: |-
    m.end(s, slot, o)
    	m.detach(s, slot)
    	sub := &s.subs[slot]
    	sub.queue, sub.live, sub.bytes = nil, 0, 0

- name: close-twice
  file: model/eventbusmodel/busstep.go
  find: |-
    if s.closed {
    		return
  replace: |-
    if s.closed {
    		s.published++

- name: close-says
  file: model/eventbusmodel/busstep.go
  find: |-
    m.end(s, slot, o)
    		m.detach(s, slot)
  replace: |-
    m.force(s, slot, synthetic(TypeEvicted, Control{Reason: "closed"}), o)
    		m.end(s, slot, o)
    		m.detach(s, slot)

- name: close-drops
  file: model/eventbusmodel/busstep.go
  find: |-
    m.end(s, slot, o)
    		m.detach(s, slot)
  replace: |-
    sub := &s.subs[slot]
    		sub.queue, sub.live, sub.bytes = nil, 0, 0
    		m.end(s, slot, o)
    		m.detach(s, slot)

- name: close-keeps
  file: model/eventbusmodel/busstep.go
  find: |-
    m.end(s, slot, o)
    		m.detach(s, slot)
  replace: 'm.end(s, slot, o)'

- name: pending-stays
  file: model/eventbusmodel/busstep.go
  find: 'sub.ended = true'
  replace: |-
    sub.ended = true
    	return

- name: forced-counts
  file: model/eventbusmodel/busstep.go
  find: 'sub.queue = append(slices.Clone(sub.queue), busEntry{frame: f, forced: true})'
  replace: |-
    e := busEntry{frame: f, forced: true}
    	sub.live++
    	sub.queue = append(slices.Clone(sub.queue), e)

- name: forced-in-front
  file: model/eventbusmodel/busstep.go
  find: 'sub.queue = append(slices.Clone(sub.queue), busEntry{frame: f, forced: true})'
  replace: |-
    e := busEntry{frame: f, forced: true}
    	sub.queue = slices.Insert(slices.Clone(sub.queue), 0, e)
    	return
    	sub.queue = append(slices.Clone(sub.queue), e)

- name: subscribe-closed
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    if s.closed {
    		s.subs[a.Sub] = busSub{opened: true, ended: true}
    		return
    	}
  replace: ''

- name: closed-throws
  file: model/eventbusmodel/bussubscribe.go
  find: 'if s.closed {'
  replace: |-
    if s.closed {
    		if s.count == 0 {
    			o.Limit = m.cfg.MaxSubscribers
    			return
    		}

- name: limit-late
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    // EVENTBUS-LIMIT-001, EVENTBUS-LIMIT-002, EVENTBUS-LIMIT-003
    	if s.count >= m.cfg.MaxSubscribers {
    		o.Limit = m.cfg.MaxSubscribers
    		return
    	}
    	sub := busSub{opened: true, attached: true, limit: a.MaxQueued, callback: a.Callback, client: a.Client}
    	// EVENTBUS-SUBSCRIBE-004
    	if sub.limit == 0 {
    		sub.limit = DefaultMaxQueued
    	}
    	sub.seen = busSeen{start: s.published + 1}
    	// EVENTBUS-SUBSCRIBE-001
    	s.subs[a.Sub] = sub
    	s.count++
    	// EVENTBUS-SUBSCRIBE-002, EVENTBUS-SUBSCRIBE-003, EVENTBUS-RESYNC-010
    	if a.Cursor {
  replace: |-
    room := m.cfg.MaxSubscribers
    	room++
    	// EVENTBUS-LIMIT-001, EVENTBUS-LIMIT-002, EVENTBUS-LIMIT-003
    	if s.count >= room {
    		o.Limit = m.cfg.MaxSubscribers
    		return
    	}
    	sub := busSub{opened: true, attached: true, limit: a.MaxQueued, callback: a.Callback, client: a.Client}
    	// EVENTBUS-SUBSCRIBE-004
    	if sub.limit == 0 {
    		sub.limit = DefaultMaxQueued
    	}
    	sub.seen = busSeen{start: s.published + 1}
    	s.subs[a.Sub] = sub
    	s.count++
    	// EVENTBUS-SUBSCRIBE-001
    	// EVENTBUS-SUBSCRIBE-002, EVENTBUS-SUBSCRIBE-003, EVENTBUS-RESYNC-010
    	cursor := a.Cursor
    	if cursor {

- name: limit-wrong
  file: model/eventbusmodel/bussubscribe.go
  find: 'o.Limit = m.cfg.MaxSubscribers'
  replace: |-
    o.Limit = m.cfg.MaxSubscribers
    		o.Limit++

- name: limit-takes
  file: model/eventbusmodel/bussubscribe.go
  find: 'o.Limit = m.cfg.MaxSubscribers'
  replace: |-
    o.Limit = m.cfg.MaxSubscribers
    		s.subs[a.Sub] = busSub{opened: true}

- name: default-cap
  file: model/eventbusmodel/bussubscribe.go
  find: 'sub.limit = DefaultMaxQueued'
  replace: |-
    sub.limit = DefaultMaxQueued
    		sub.limit = 128

- name: registers-late
  file: model/eventbusmodel/bussubscribe.go
  find: 's.count++'
  replace: |-
    s.count++
    	// EVENTBUS-SUBSCRIBE-001
    	s.subs[a.Sub].attached = false
    	s.count--

- name: zero-is-none
  file: model/eventbusmodel/bussubscribe.go
  find: 'if a.Cursor {'
  replace: |-
    cursor := a.Cursor
    	cursor = a.Cursor && a.After > 0
    	if cursor {

- name: epoch-is-cursor
  file: model/eventbusmodel/bussubscribe.go
  find: 'if a.Cursor {'
  replace: |-
    cursor := a.Cursor
    	cursor = a.Cursor || a.Epoch == EpochWrong
    	if cursor {

- name: always-replays
  file: model/eventbusmodel/bussubscribe.go
  find: 'if a.Cursor {'
  replace: |-
    cursor := a.Cursor
    	cursor = true
    	if cursor {

- name: aborted-stays
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    if a.Aborted {
    		// EVENTBUS-ABORT-003
    		m.abort(s, a.Sub, o)
    	}
  replace: ''

- name: replay-warns
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    m.abort(s, a.Sub, o)
    	}
  replace: |-
    m.abort(s, a.Sub, o)
    	}
    	if len(s.subs[a.Sub].queue) > 2 {
    		s.subs[a.Sub].warned = true
    	}

- name: resync-extra
  file: model/eventbusmodel/bussubscribe.go
  find: 'if resync.Reason != "" {'
  replace: |-
    if resync.Reason != "" {
    		resync.LastEventID = s.published

- name: resync-twice
  file: model/eventbusmodel/bussubscribe.go
  find: 'force(TypeResync, resync)'
  replace: |-
    force(TypeResync, resync)
    		force(TypeResync, resync)

- name: reset-keeps-cursor
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    if reset {
    		after = 0
    	}
  replace: ''

- name: replay-inclusive
  file: model/eventbusmodel/bussubscribe.go
  find: 'count, last, cut := m.retained(s, a.Sub, after, o)'
  replace: |-
    after--
    	count, last, cut := m.retained(s, a.Sub, after, o)

- name: complete-first
  file: model/eventbusmodel/bussubscribe.go
  find: 'count, last, cut := m.retained(s, a.Sub, after, o)'
  replace: |-
    force(TypeReplayComplete, Control{})
    	count, last, cut := m.retained(s, a.Sub, after, o)
- name: complete-first
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    c := Control{ReplayedCount: count, LastReplayedEvent: last}
    	force(TypeReplayComplete, c)
  replace: ''

- name: replay-skips
  file: model/eventbusmodel/bussubscribe.go
  find: 'sum += f.Size'
  replace: |-
    if f.ID == after+2 {
    			continue
    		}
    		sum += f.Size

- name: budget-inclusive
  file: model/eventbusmodel/bussubscribe.go
  find: 'over := m.cfg.Dialect >= Later && sum > m.cfg.ReplayBudgetBytes && count > 0'
  replace: |-
    over := m.cfg.Dialect >= Later && sum > m.cfg.ReplayBudgetBytes && count > 0
    		over = m.cfg.Dialect >= Later && sum >= m.cfg.ReplayBudgetBytes && count > 0

- name: budget-refuses-first
  file: model/eventbusmodel/bussubscribe.go
  find: 'over := m.cfg.Dialect >= Later && sum > m.cfg.ReplayBudgetBytes && count > 0'
  replace: |-
    over := m.cfg.Dialect >= Later && sum > m.cfg.ReplayBudgetBytes && count > 0
    		over = m.cfg.Dialect >= Later && sum > m.cfg.ReplayBudgetBytes

- name: budget-none
  file: model/eventbusmodel/bussubscribe.go
  find: 'over := m.cfg.Dialect >= Later && sum > m.cfg.ReplayBudgetBytes && count > 0'
  replace: |-
    over := m.cfg.Dialect >= Later && sum > m.cfg.ReplayBudgetBytes && count > 0
    		over = false

- name: replay-is-live
  file: model/eventbusmodel/bussubscribe.go
  find: 'm.force(s, to, f, o)'
  replace: |-
    m.force(s, to, f, o)
    		sub := &s.subs[to]
    		sub.queue[len(sub.queue)-1] = busEntry{frame: f, bytes: f.Size}
    		sub.live++
    		sub.bytes += f.Size

- name: cut-silent
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    if cut != 0 {
    		c := Control{Reason: ReasonBudget, LastDelivered: last, Earliest: cut}
    		force(TypeResync, c)
    	}
  replace: ''

- name: cut-cursor
  file: model/eventbusmodel/bussubscribe.go
  find: 'c := Control{Reason: ReasonBudget, LastDelivered: last, Earliest: cut}'
  replace: |-
    c := Control{Reason: ReasonBudget, LastDelivered: last, Earliest: cut}
    		c.LastDelivered = a.After

- name: complete-difference
  file: model/eventbusmodel/bussubscribe.go
  find: 'c := Control{ReplayedCount: count, LastReplayedEvent: last}'
  replace: |-
    c := Control{ReplayedCount: count, LastReplayedEvent: last}
    	c.ReplayedCount = max(0, s.published-a.After)

- name: complete-always-last
  file: model/eventbusmodel/bussubscribe.go
  find: 'c := Control{ReplayedCount: count, LastReplayedEvent: last}'
  replace: |-
    c := Control{ReplayedCount: count, LastReplayedEvent: last}
    	c.LastReplayedEvent = s.published

- name: complete-never
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    c := Control{ReplayedCount: count, LastReplayedEvent: last}
    	force(TypeReplayComplete, c)
  replace: ''

- name: complete-unless-empty
  file: model/eventbusmodel/bussubscribe.go
  find: 'force(TypeReplayComplete, c)'
  replace: |-
    if count > 0 {
    		force(TypeReplayComplete, c)
    	}

- name: epoch-ignored
  file: model/eventbusmodel/bussubscribe.go
  find: 'mismatch := m.cfg.Dialect >= Later && a.Epoch == EpochWrong'
  replace: 'mismatch := false'

- name: beyond-late
  file: model/eventbusmodel/bussubscribe.go
  find: 'beyond := a.After >= next'
  replace: |-
    beyond := a.After >= next
    	beyond = a.After > next

- name: epoch-trusted
  file: model/eventbusmodel/bussubscribe.go
  find: 'beyond := a.After >= next'
  replace: |-
    beyond := a.After >= next
    	beyond = beyond && a.Epoch != EpochRight

- name: no-detail
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    if mismatch {
    			c.Detail = DetailMismatch
    		}
  replace: ''

- name: earliest-zero
  file: model/eventbusmodel/bussubscribe.go
  find: 'return c, true'
  replace: |-
    if len(s.ring) == 0 {
    			c.Earliest = 0
    		}
    		return c, true

- name: seeded-silent
  file: model/eventbusmodel/bussubscribe.go
  find: 'case len(s.ring) == 0 && a.After < s.published:'
  replace: |-
    case len(s.ring) == 0 && a.After < s.published:
    		return Control{}, false

- name: gap-silent
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    case len(s.ring) > 0 && earliest > a.After+1:
    		c.Reason = ReasonRingEvicted
    		return c, false
  replace: ''

- name: gap-late
  file: model/eventbusmodel/bussubscribe.go
  find: 'case len(s.ring) > 0 && earliest > a.After+1:'
  replace: |-
    case len(s.ring) > 0 && earliest > a.After+1:
    		if earliest == a.After+2 {
    			return Control{}, false
    		}

- name: gap-next
  file: model/eventbusmodel/bussubscribe.go
  find: 'c.Reason = ReasonRingEvicted'
  replace: |-
    c.Reason = ReasonRingEvicted
    		c.Earliest = next

- name: gap-early
  file: model/eventbusmodel/bussubscribe.go
  find: |-
    c.Reason = ReasonRingEvicted
    		return c, false
  replace: |-
    c.Reason = ReasonRingEvicted
    		return c, false
    	case len(s.ring) > 0 && earliest == a.After+1:
    		c.Reason = ReasonRingEvicted
    		return c, false

- name: ring-bytes-unbounded
  file: model/eventbusmodel/busring.go
  find: "len(s.ring) > 1 && !"
  replace: "len(s.ring) > 9 && !"

- name: ring-drops-newest
  file: model/eventbusmodel/busring.go
  find: "len(s.ring) > 1 && !"
  replace: "len(s.ring) > 0 && !"

- name: share-unbounded
  file: model/eventbusmodel/busring.go
  find: "oldest.id < s.published && "
  replace: "oldest.id < 0 && "

- name: never-expires
  file: model/eventbusmodel/busring.go
  find: "s.oversized[i].age += a.Wait"
  replace: "s.oversized[i].age += a.Wait / 2"

- name: can-replay-ignores-budget
  file: model/eventbusmodel/busring.go
  find: "count == 1 || sum"
  replace: "count > 0 || sum"

- name: retain-delivers
  file: model/eventbusmodel/buspublish.go
  find: "if a.Op == OpRetain {"
  replace: "if a.Op == OpSeed {"

- name: no-fallback
  file: model/eventbusmodel/fallback.go
  find: "f, _ = textFallback(f)"
  replace: "_, _ = textFallback(f)"

- name: closes-every-client
  file: model/eventbusmodel/busstep.go
  find: "sub.client == client"
  replace: "sub.client != \"\""
