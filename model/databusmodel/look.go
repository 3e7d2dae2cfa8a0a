package databusmodel

// caughtUp reports whether the tab sees all writes of the other tabs, except those that the storage is rejecting.
func (m *Cluster) caughtUp(s *State, own uint8) bool {
	for i := range m.cfg.Tabs {
		if t := &s.tabs[i]; i != own && t.awake() && !t.retrying && !t.pend.empty() {
			return false
		}
	}
	return s.views[own].n == 0
}

// looks reports whether OpLook would change anything: the tab has rejected frames for some topics, and can now take one of those topics or
// sees all writes.
func (m *Cluster) looks(s *State, own uint8) bool {
	again := s.tabs[own].again
	if again == 0 || m.caughtUp(s, own) {
		return again != 0
	}
	after := *s
	k := m.task(&after, &Outcome{}, own)
	for x := range m.cfg.Topics {
		if again&bit(x) != 0 && k.mayTake(x) {
			return true
		}
	}
	return false
}

// mayTake reports whether the route of x names the tab and has no pending handoff.
func (k *task) mayTake(x uint8) bool {
	r := k.route(x)
	return r.there && r.owner == k.own && !r.released && !(r.handingOver() && k.pendingHandoff(r, k.live()))
}

// look takes each rejected topic that mayTake now allows, as a new SUBSCRIBE would (DATABUS-FENCE-002). Once the tab has caught up, it
// forgets the remaining ones.
func (k *task) look() {
	for x := range k.m.cfg.Topics {
		if k.tab.again&bit(x) != 0 && k.mayTake(x) {
			k.tab.again &^= bit(x)
			k.assign(x)
		}
	}
	if k.m.caughtUp(k.s, k.own) {
		k.tab.again = 0
	}
}
