package eventbusmodel

// subscribe opens a subscription: registration, what a cursor asks for, and what an aborted signal takes back.
func (m *Bus) subscribe(s *BusState, a BusAction, o *BusOutput) {
	// EVENTBUS-CLOSE-003
	if s.closed {
		s.subs[a.Sub] = busSub{opened: true, ended: true}
		return
	}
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
		m.replay(s, a, o)
	}
	if a.Aborted {
		// EVENTBUS-ABORT-003
		m.abort(s, a.Sub, o)
	}
}

// replay queues what a cursor asks for: the resync frame if there is a gap, the events that are retained, and replay_complete.
func (m *Bus) replay(s *BusState, a BusAction, o *BusOutput) {
	force := func(kind string, c Control) { m.force(s, a.Sub, synthetic(kind, c), o) }
	next := s.published + 1
	earliest := next
	if len(s.ring) > 0 {
		earliest = s.ring[0].ID
	}
	resync, reset := m.leading(s, a, next, earliest)
	if resync.Reason != "" {
		force(TypeResync, resync)
	}
	// EVENTBUS-RESYNC-007
	after := a.After
	if reset {
		after = 0
	}
	count, last, cut := m.retained(s, a.Sub, after, o)
	// EVENTBUS-REPLAY-011, EVENTBUS-RESYNC-011
	if cut != 0 {
		c := Control{Reason: ReasonBudget, LastDelivered: last, Earliest: cut}
		force(TypeResync, c)
	}
	m.complete(s, a, count, last, force)
	seen := &s.subs[a.Sub].seen
	seen.cursor, seen.after = true, a.After
	seen.start = max(a.After+1, earliest)
	if reset {
		seen.start = earliest
	}
	if cut != 0 {
		seen.holes = []int64{next}
	}
}

// retained queues the events behind a cursor that are retained and within the budget. It returns how many they are, the last
// of them, and the first that the budget cut off, or zero.
func (m *Bus) retained(s *BusState, to int, after int64, o *BusOutput) (count, last, cut int64) {
	var sum int64
	for _, f := range s.ring {
		if f.ID <= after || cut != 0 {
			continue
		}
		sum += f.Size
		// EVENTBUS-REPLAY-010
		over := m.cfg.Dialect >= Later && sum > m.cfg.ReplayBudgetBytes && count > 0
		if over {
			cut = f.ID
			continue
		}
		m.force(s, to, f, o)
		count, last = count+1, f.ID
	}
	return count, last, cut
}

// complete tells that the replay is over.
func (m *Bus) complete(s *BusState, a BusAction, count, last int64, force func(string, Control)) {
	// EVENTBUS-REPLAY-002, EVENTBUS-REPLAY-003, EVENTBUS-REPLAY-004
	c := Control{ReplayedCount: count, LastReplayedEvent: last}
	force(TypeReplayComplete, c)
}

// leading returns the resync frame that opens the stream, if one does, and whether the cursor is of another bus.
// EVENTBUS-RESYNC-001 to 009, EVENTBUS-RESYNC-012
func (m *Bus) leading(s *BusState, a BusAction, next, earliest int64) (Control, bool) {
	mismatch := m.cfg.Dialect >= Later && a.Epoch == EpochWrong
	beyond := a.After >= next
	c := Control{LastDelivered: a.After, Earliest: earliest}
	switch {
	case mismatch || beyond:
		c.Reason = ReasonEpochReset
		if mismatch {
			c.Detail = DetailMismatch
		}
		return c, true
	case len(s.ring) == 0 && a.After < s.published:
		c.Reason = ReasonNotInRing
		return c, false
	case len(s.ring) > 0 && earliest > a.After+1:
		c.Reason = ReasonRingEvicted
		return c, false
	}
	return Control{}, false
}
