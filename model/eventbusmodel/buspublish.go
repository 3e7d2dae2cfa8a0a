package eventbusmodel

import "slices"

// finish makes the event of an input: the id, the version and the time of publishing. EVENTBUS-PUBLISH-004, EVENTBUS-PUBLISH-005
func (m *Bus) finish(in Input, id int64, now float64) Frame {
	f := Frame{
		V: SchemaVersion, ID: id, Type: in.Type, Data: in.Data, Originator: in.Originator, Meta: in.Meta, Timestamp: now,
		Unserialisable: in.Unserialisable,
	}
	if in.Stamp.Kind == StampNumber {
		f.Timestamp = in.Stamp.Value
	}
	if in.Unserialisable {
		f.Data = ""
	}
	switch {
	case in.Unserialisable:
	case in.Size != 0:
		f.Size = in.Size
	default:
		f.Size = sizeOf(f)
	}
	return f
}

func (m *Bus) publish(s *BusState, a BusAction, o *BusOutput) {
	// EVENTBUS-PUBLISH-002
	if s.closed {
		o.Refused = true
		return
	}
	id := s.published + 1
	f := m.finish(a.Input, id, a.Now)
	if m.cfg.Dialect >= Later {
		o.Sized = true
		// EVENTBUS-PUBLISH-008
		if f.Unserialisable {
			o.Refused, o.Unsized = true, true
			return
		}
	}
	s.published++
	// EVENTBUS-RING-001, EVENTBUS-RING-002, EVENTBUS-RING-004: the ring comes first.
	m.retain(s, f, o)
	// EVENTBUS-PUBLISH-009
	if a.Op == OpRetain {
		s.skipIDs()
	} else {
		for slot := range s.subs {
			if s.subs[slot].attached {
				m.deliver(s, slot, f, o)
			}
		}
	}
	o.Event = &f
}

func (m *Bus) retain(s *BusState, f Frame, o *BusOutput) {
	s.ring = slices.Concat(s.ring, []Frame{f})
	if len(s.ring) > m.cfg.RingSize {
		o.Dropped = append(o.Dropped, BusDrop{ID: s.ring[0].ID, Bound: BoundCount})
		s.ring = s.ring[1:]
	}
	// EVENTBUS-RING-009
	if m.cfg.Dialect >= Bounded && f.Size >= m.cfg.OversizedBytes {
		s.oversized = append(slices.Clone(s.oversized), oversizedEvent{id: f.ID, size: f.Size})
	}
	m.trim(s, o)
}

// deliver offers an event to one subscriber, evicts it if its queue refuses, and else sees whether to warn it.
func (m *Bus) deliver(s *BusState, slot int, f Frame, o *BusOutput) {
	reason := m.push(s, slot, m.offered(s.subs[slot], f), o)
	if reason != "" {
		m.evict(s, slot, f, reason, o)
		return
	}
	m.warn(s, slot, f, o)
}

// push queues a live event and returns nothing, or returns why it does not.
func (m *Bus) push(s *BusState, slot int, f Frame, o *BusOutput) string {
	sub := &s.subs[slot]
	// EVENTBUS-QUEUE-003
	if sub.asks > 0 {
		m.hand(s, slot, f, o)
		return ""
	}
	full := sub.live >= sub.limit
	// EVENTBUS-QUEUE-004, EVENTBUS-QUEUE-005. EVENTBUS-PUBLISH-007: what has no size is not measured.
	heavy := sub.live > 0 && !f.Unserialisable && sub.bytes+f.Size > m.cfg.MaxQueuedBytes
	if f.Unserialisable && m.cfg.Reading.RefusesUnsized {
		heavy = sub.bytes > m.cfg.MaxQueuedBytes
	}
	if m.cfg.Reading.BytesFirst && heavy {
		o.Sized = true
		return ReasonBytesOverflow
	}
	// EVENTBUS-QUEUE-001, EVENTBUS-QUEUE-006
	if full {
		return ReasonOverflow
	}
	// EVENTBUS-QUEUE-009
	if m.cfg.Dialect == Seed {
		o.Sized = true
	}
	if f.Unserialisable {
		o.Unsized = true
	}
	if heavy {
		return ReasonBytesOverflow
	}
	sub.queue = slices.Concat(sub.queue, []busEntry{{frame: f, bytes: f.Size}})
	sub.live++
	sub.bytes += f.Size
	return ""
}

// evict says goodbye to a subscriber. EVENTBUS-EVICT-001 to 008
func (m *Bus) evict(s *BusState, slot int, f Frame, reason string, o *BusOutput) {
	sub := &s.subs[slot]
	sub.evicted = true
	c := Control{
		Reason: reason, DroppedAfter: f.ID, QueueSize: int64(sub.live), MaxQueued: int64(sub.limit),
		QueuedBytes: sub.bytes, MaxQueuedBytes: m.cfg.MaxQueuedBytes,
	}
	if reason == ReasonBytesOverflow {
		c.EventBytes = m.offered(*sub, f).Size
	}
	m.force(s, slot, synthetic(TypeEvicted, c), o)
	m.end(s, slot, o)
	m.detach(s, slot)
	note := BusEviction{Sub: slot, Data: c, Line: true}
	if m.cfg.Dialect >= Later && sub.callback != CallbackAbsent {
		note.Callback, note.TriggerType, note.TriggerBytes = true, f.Type, f.Size
		note.Line = sub.callback != CallbackTakes
	}
	o.Evictions = append(o.Evictions, note)
}

// warn looks at the backlog of a subscriber right after an accepted event, as EVENTBUS-WARN-001 to 005 say.
func (m *Bus) warn(s *BusState, slot int, f Frame, o *BusOutput) {
	sub := &s.subs[slot]
	frames, bytes := float64(sub.live), float64(sub.bytes)
	frameCap, byteCap := float64(sub.limit), float64(m.cfg.MaxQueuedBytes)
	calm := m.caughtUp(sub) && (sub.live > 0 || m.cfg.Reading.Rearm != RearmOnQueue)
	if sub.warned && calm {
		sub.warned = false
	}
	manyFrames, manyBytes := frames >= 0.75*frameCap, bytes >= 0.75*byteCap
	if sub.warned || !manyFrames && !manyBytes {
		return
	}
	sub.warned = true
	w := m.warning(sub, f)
	if m.cfg.Dialect >= Later {
		w.Control.Threshold = threshold(manyFrames, manyBytes)
	}
	m.force(s, slot, w, o)
}

// warning is the frame that a lagging subscriber gets. EVENTBUS-WARN-008, EVENTBUS-WARN-009
func (m *Bus) warning(sub *busSub, f Frame) Frame {
	c := Control{QueueSize: int64(sub.live), MaxQueued: int64(sub.limit), LastEventID: f.ID}
	if m.cfg.Dialect >= Later {
		c.QueuedBytes, c.MaxQueuedBytes = sub.bytes, m.cfg.MaxQueuedBytes
	}
	return synthetic(TypeWarning, c)
}

func threshold(frames, bytes bool) string {
	switch {
	case frames && bytes:
		return "frames_and_bytes"
	case bytes:
		return "bytes"
	}
	return "frames"
}

// seed gives ids to history. EVENTBUS-RING-006
func (m *Bus) seed(s *BusState, a BusAction, o *BusOutput) {
	if s.closed || len(a.Inputs) == 0 {
		return
	}
	for _, in := range a.Inputs {
		s.published++
		f := m.finish(in, s.published, a.Now)
		o.Events = append(o.Events, f)
	}
	s.seeded = s.published
	s.skipIDs()
	s.oversized = nil
	s.ring = nil
}

// skipIDs notes that those who are attached get none of the ids that were just assigned.
func (s *BusState) skipIDs() {
	for slot := range s.subs {
		if seen := &s.subs[slot].seen; s.subs[slot].attached {
			seen.holes = append(slices.Clone(seen.holes), s.published+1)
		}
	}
}
