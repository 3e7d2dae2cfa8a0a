package databusmodel

import "slices"

// elect returns the owner of a new route: the least loaded of the visible workers among live, or of all if none is visible.
// DATABUS-OWNER-001, DATABUS-OWNER-003, DATABUS-OWNER-007
func (k *task) elect(live uint8, projected [maxTabs]uint8) uint8 {
	var visible uint8
	for w := range k.m.cfg.Tabs {
		if live&bit(w) != 0 && !k.worker(w).hidden {
			visible |= bit(w)
		}
	}
	if visible != 0 {
		live = visible
	}
	best, least := k.own, uint8(255)
	for w := range k.m.cfg.Tabs {
		load := k.worker(w).load + projected[w]
		// What this task has given to a worker so far may or may not count as its load. DATABUS-HANDOFF-007
		if given := k.given(w); given > 0 && k.deviates() {
			if w == k.own || k.hiding {
				load -= min(load, given)
			} else {
				load += given
			}
		}
		if live&bit(w) != 0 && (load < least || load == least && k.deviates()) {
			best, least = w, load
		}
	}
	return best
}

// given returns how many topics this task has given to a worker.
func (k *task) given(w uint8) (n uint8) {
	for _, e := range k.o.effects[:k.o.n] {
		if w == k.own && e.Kind == EffectTake || w != k.own && e.To == w && (e.Kind == EffectElect || e.Kind == EffectHandoff) {
			n++
		}
	}
	return n
}

func (k *task) subscribe(x uint8) {
	// Record the subscription in memory, then write the subscriber record, then the route. DATABUS-SUBSCRIBE-002
	k.tab.sub |= bit(x)
	k.tab.known |= bit(x)
	k.setSubscriber(x, k.tabID(k.own))
	r, live := k.route(x), k.live()
	// DATABUS-STICKY-003: with a live owner nothing else is written or posted.
	if !r.there || r.released || live&bit(r.owner) == 0 {
		k.assignRoute(x, r, live)
	}
}

// assignRoute elects an owner, writes the route and sends SUBSCRIBE. DATABUS-OWNER-005, DATABUS-ROUTE-002, DATABUS-GENERATION-001
func (k *task) assignRoute(x uint8, old route, live uint8) {
	r := route{there: true, owner: k.elect(live, [maxTabs]uint8{}), gen: min(old.gen+1, maxGen)}
	k.write(x, r, false)
	k.o.add(Effect{Kind: EffectElect, Tab: k.own, Topic: x, To: r.owner, Gen: r.gen})
	k.request(x, r)
	// DATABUS-REGISTRY-001
	k.nudge()
}

// request sends SUBSCRIBE to the route's owner, or takes the topic directly if that is this tab. DATABUS-SUBSCRIBE-003
func (k *task) request(x uint8, r route) {
	if r.owner == k.own {
		k.assign(x)
		return
	}
	k.post(r.owner, frame{kind: FrameSubscribe, topic: x, gen: k.generation(r)})
}

// generation returns the generation to put in a CONTROL frame.
func (k *task) generation(r route) uint8 {
	if k.m.cfg.Rules.CarryGeneration {
		return r.gen
	}
	return 0
}

// assign makes the tab the owner of topic x: it confirms the route if the route names this tab, and subscribes the transport.
// DATABUS-CONTROL-003, DATABUS-CONFIRM-001
func (k *task) assign(x uint8) {
	k.tab.known |= bit(x)
	k.tab.asg |= bit(x)
	if r := k.route(x); r.there && r.owner == k.own && !r.confirmed {
		r.confirmed = true
		if r.age > 0 && k.deviates() {
			r.age = 0 // DATABUS-ROUTE-004
		}
		if r.from > 0 && k.deviates() {
			r.from, r.fromLife = 0, 0 // DATABUS-HANDOFF-009
		}
		k.write(x, r, true)
		k.o.add(Effect{Kind: EffectConfirm, Tab: k.own, Topic: x})
	}
	// The transport subscribes at most once. DATABUS-SUBSCRIBE-005
	if k.tab.srv&bit(x) == 0 {
		k.tab.srv |= bit(x)
		k.o.add(Effect{Kind: EffectTake, Tab: k.own, Topic: x})
	}
	k.updateLoad()
}

// release clears the assignment of x and unsubscribes the transport.
func (k *task) release(x uint8) {
	k.tab.asg &^= bit(x)
	if k.tab.srv&bit(x) != 0 {
		k.tab.srv &^= bit(x)
		k.o.add(Effect{Kind: EffectDrop, Tab: k.own, Topic: x, Odd: k.unflushed(x)})
	}
}

// unflushed reports whether another running tab has an unflushed route for x that names this tab.
func (k *task) unflushed(x uint8) bool {
	for w := range k.m.cfg.Tabs {
		p := &k.s.tabs[w].pend
		if w != k.own && p.route[x] == set && p.routes[x].owner == k.own && k.s.tabs[w].phase == running {
			return true
		}
	}
	return false
}

// updateLoad updates the load and, if it changed, writes the record and sends REGISTRY. It is skipped during pagehide, which removes the
// record anyway. DATABUS-RECORD-001, DATABUS-REGISTRY-001, DATABUS-HANDOFF-001
func (k *task) updateLoad() {
	if k.hiding {
		return
	}
	if n := count(k.tab.asg); n != k.tab.load {
		k.tab.load, k.tab.age = n, 0
		k.putRecord()
		k.nudge()
	}
}

func (k *task) unsubscribe(x uint8) {
	k.tab.sub &^= bit(x)
	// Forget the topic's name, unless the tab owns the topic. DATABUS-CACHE-004
	if k.tab.asg&bit(x) == 0 {
		k.tab.known &^= bit(x)
	}
	k.deleteSubscriber(x, k.tabID(k.own))
	if live := k.live(); k.prune(x, live) == 0 {
		k.abandon(x)
	}
}

// abandon deletes the route and notifies the owner, when the last subscriber leaves a topic. DATABUS-UNSUBSCRIBE-003
func (k *task) abandon(x uint8) {
	r := k.route(x)
	if !r.there {
		return
	}
	k.o.add(Effect{Kind: EffectDelete, Tab: k.own, Topic: x})
	switch {
	case r.owner == k.own:
		k.write(x, route{}, false)
		k.release(x)
		k.updateLoad()
	case k.m.cfg.Rules.MarkReleased:
		r.released = true
		k.write(x, r, false)
		k.post(r.owner, frame{kind: FrameUnsubscribe, topic: x, gen: k.generation(r)})
	case k.hiding && k.deviates():
		// The final REGISTRY tells the owner as well. DATABUS-HANDOFF-001
		k.write(x, route{}, false)
	default:
		k.write(x, route{}, false)
		k.post(r.owner, frame{kind: FrameUnsubscribe, topic: x, gen: k.generation(r)})
	}
}

// pendingHandoff reports whether the new owner must still wait for the old one. DATABUS-HANDOFF-004, DATABUS-HANDOFF-008
func (k *task) pendingHandoff(r route, live uint8) bool {
	return r.handingOver() && !(k.m.cfg.Rules.Gone == GoneAtOnce && k.gone(r, live))
}

// handingOver reports whether the route is an unconfirmed handoff. DATABUS-HANDOFF-004
func (r route) handingOver() bool { return r.from > 0 && !r.confirmed }

// releaseInFlight reports whether the ROUTE_RELEASED of a handoff is on its way to this tab.
func (k *task) releaseInFlight(x uint8, r route) bool {
	q := &k.s.wire[r.from-1][k.own]
	return slices.Contains(q.frames[:q.n], frame{kind: FrameReleased, topic: x, gen: r.gen})
}

// gone reports whether the old owner in a handoff is dead, or has rejoined since and so knows nothing of the handoff.
func (k *task) gone(r route, live uint8) bool {
	return live&bit(r.from-1) == 0 || k.worker(r.from-1).life != r.fromLife && !k.deviates()
}

// reconcile cleans up stale records, then brings routes and assignments in line with the tab's subscriptions. DATABUS-HEARTBEAT-002
func (k *task) reconcile() {
	k.reconciling = true
	// Rewrite this worker's record if it is missing from the storage. DATABUS-FENCE-003
	if !k.sees().workers[k.own].there && k.tab.pend.worker[k.own] == keep && (k.m.cfg.Rules.RestoreRecord || k.deviates()) {
		k.tab.age = 0
		k.putRecord()
	}
	live := k.live()
	// DATABUS-GC-002: subscribers are cleaned before routes.
	for x := range k.m.cfg.Topics {
		tabs := k.prune(x, live)
		if r := k.route(x); r.there && tabs == 0 && r.age > ttl {
			k.write(x, route{}, false)
			k.o.add(Effect{Kind: EffectDelete, Tab: k.own, Topic: x})
		}
	}
	for _, x := range k.inAnyOrder(k.tab.sub) {
		if k.tab.sub&bit(x) != 0 {
			k.tab.known |= bit(x)
			k.setSubscriber(x, k.tabID(k.own))
			k.ensureRoute(x, live)
		}
	}
	for x := range k.m.cfg.Topics {
		k.settle(x, live)
	}
	k.updateLoad()
}

// ensureRoute elects an owner for a subscribed topic, or resends SUBSCRIBE for an unconfirmed route, as needed. DATABUS-CONFIRM-002
func (k *task) ensureRoute(x, live uint8) {
	r := k.route(x)
	switch {
	case !r.there || r.released || live&bit(r.owner) == 0:
		k.assignRoute(x, r, live)
	case r.confirmed:
	case k.m.cfg.Rules.Gone == GoneTTL && r.from > 0 && r.age > ttl && k.gone(r, live):
		k.assignRoute(x, r, live)
	case r.from > 0 && (r.owner != k.own || k.releaseInFlight(x, r)) && k.deviates():
		// Only the new owner is bound to act on a handoff whose old owner is gone, and only if no release will come. DATABUS-HANDOFF-008
	case !k.pendingHandoff(r, live):
		k.request(x, r)
	}
}

// settle brings the assignment of a topic in line with its route. DATABUS-HANDOFF-009, DATABUS-UNSUBSCRIBE-005
func (k *task) settle(x, live uint8) {
	r := k.route(x)
	mine := r.there && r.owner == k.own && !r.released
	switch {
	case mine && k.tab.asg&bit(x) == 0:
		// Restore a lost assignment, but only with Rules.Reclaim and if the topic's name is cached. DATABUS-CONFIRM-003
		if k.m.cfg.Rules.Reclaim && r.confirmed && k.tab.known&bit(x) != 0 {
			k.assign(x)
		} else if !k.pendingHandoff(r, live) && k.deviates() {
			// No law forbids the named worker to take its topic unasked.
			k.assign(x)
		}
	case r.there && r.owner == k.own && r.released:
		k.write(x, route{}, false)
		k.o.add(Effect{Kind: EffectDelete, Tab: k.own, Topic: x})
		k.letGo(x)
	case !mine && k.tab.asg&bit(x) != 0:
		k.letGo(x)
		k.lateRelease(x, r)
	}
}

func (k *task) letGo(x uint8) {
	k.release(x)
	if k.tab.sub&bit(x) == 0 {
		k.tab.known &^= bit(x)
	}
}

// lateRelease sends ROUTE_RELEASED to the new owner if r is a handoff from this tab. DATABUS-HANDOFF-009
func (k *task) lateRelease(x uint8, r route) {
	if r.there && r.owner != k.own && r.from == k.own+1 && !k.deviates() {
		k.post(r.owner, frame{kind: FrameReleased, topic: x, gen: r.gen})
	}
}
