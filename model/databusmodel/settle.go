package databusmodel

// converged reports whether x is in a correct state among the awake tabs. If x has a subscriber, exactly one worker is assigned, subscribed
// at the server and named by a confirmed route. Otherwise no route, assignment or transport subscription is left. DATABUS-LIVE-005,
// DATABUS-LIVE-004
func (m *Cluster) converged(s *State, x uint8) bool {
	awake, r := m.awake(s), s.store.routes[x]
	if awake == 0 {
		return true
	}
	var wanted, asleep, asg, srv uint8
	for i := range m.cfg.Tabs {
		t := &s.tabs[i]
		switch {
		case awake&bit(i) != 0:
			wanted |= t.sub >> x & 1 << i
			asg |= t.asg >> x & 1 << i
			srv |= t.srv >> x & 1 << i
		case t.phase == running:
			asleep |= (t.sub | t.asg) >> x & 1
		}
	}
	switch {
	case wanted != 0:
		return r.there && r.confirmed && asg == bit(r.owner) && srv == bit(r.owner)
	case asleep != 0:
		return true
	}
	return !r.there && asg == 0 && srv == 0
}

// served reports whether a worker owns topic x, has its transport subscribed to x, and is awake: running, and neither frozen nor leaving.
func (m *Cluster) served(s *State, x uint8) bool {
	for i := range m.cfg.Tabs {
		if t := &s.tabs[i]; t.awake() && t.asg&t.srv&bit(x) != 0 {
			return true
		}
	}
	return false
}

// wanted reports whether a tab that is running, and neither frozen nor leaving, subscribes to topic x.
func (m *Cluster) wanted(s *State, x uint8) bool {
	for i := range m.cfg.Tabs {
		if t := &s.tabs[i]; t.awake() && t.sub&bit(x) != 0 {
			return true
		}
	}
	return false
}

// double reports whether two running workers own x, or have their transports subscribed to x. DATABUS-INV-004
func (m *Cluster) double(s *State, x uint8) bool {
	var srv, asg uint8
	for i := range m.cfg.Tabs {
		if t := &s.tabs[i]; t.phase == running {
			srv += t.srv >> x & 1
			asg += t.asg >> x & 1
		}
	}
	return srv > 1 || asg > 1
}

// quiet reports whether no frame is in flight to an awake tab and no write is waiting to be flushed or seen.
func (m *Cluster) quiet(s *State) bool {
	for i := range m.cfg.Tabs {
		t := &s.tabs[i]
		if s.views[i].n > 0 || t.awake() && m.looks(s, i) || t.retrying && !t.frozen || t.awake() && !t.pend.empty() {
			return false
		}
		for from := range m.cfg.Tabs {
			if t.awake() && s.wire[from][i].n > 0 {
				return false
			}
		}
	}
	return true
}

// quiesce runs all pending deliveries and flushes in one fixed order, without advancing time and without lag. It stops after maxRounds if
// frames keep causing more frames.
func (m *Cluster) quiesce(s State) State {
	for round, busy := 0, true; busy && round < maxRounds; round++ {
		busy = false
		for t := range m.cfg.Tabs {
			if s.views[t].n > 0 {
				m.catchUp(&s, t)
				busy = true
			}
			for _, op := range []Op{OpThaw, OpLeave, OpLook, OpRetry, OpFlush, OpReceive} {
				if next, _, ok := m.do(s, Action{Op: op, Tab: t}); ok {
					s, busy = next, true
				}
			}
			for p := range m.cfg.Tabs {
				if next, _, ok := m.do(s, Action{Op: OpDeliver, Tab: t, Peer: p}); ok {
					s, busy = next, true
				}
			}
		}
	}
	return s
}

// later returns the state after the given number of fault-free heartbeat rounds. In each, pending frames arrive, every worker reconciles,
// and three seconds pass.
func (m *Cluster) later(s State, rounds int) State {
	timed := *m
	timed.cfg.Clock, timed.cfg.Fine, timed.cfg.Watch = true, false, false
	s = timed.quiesce(s)
	for range rounds {
		for t := range m.cfg.Tabs {
			if s.tabs[t].phase == running {
				s.tabs[t].next = 0
			}
			if next, _, ok := timed.do(s, Action{Op: OpBeat, Tab: t}); ok {
				s = timed.quiesce(next)
			}
		}
		if timed.clockMayAdvance(&s) {
			timed.pass(&s)
		}
	}
	return s
}

// maxRounds exceeds the rounds needed by any exchange of frames that terminates.
const maxRounds = 50

// forever exceeds the heartbeat rounds needed by any recovery through heartbeats or the TTL.
const forever = 20

// silent reports whether topic x has a subscriber but is not served, although nothing is in flight, and heartbeats and time alone never fix that.
func (m *Cluster) silent(s *State, x uint8) bool {
	if !m.quiet(s) || !m.wanted(s, x) || m.served(s, x) {
		return false
	}
	end := m.later(*s, forever)
	return m.wanted(&end, x) && !m.served(&end, x)
}
