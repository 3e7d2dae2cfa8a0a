package databusmodel

// open starts a tab's worker, or resumes it after a pagehide. DATABUS-RECORD-004, DATABUS-LIFECYCLE-004
func (k *task) open() {
	t := k.tab
	t.phase, t.age, t.load = running, 0, 0
	k.m.catchUp(k.s, k.own)
	if k.m.cfg.Clock {
		// DATABUS-HEARTBEAT-003
		t.next = heartbeat
	}
	k.putRecord()
	// Subscriber records that are restored before the reconcile keep it from collecting their routes. DATABUS-LIFECYCLE-004
	if t.sub != 0 && k.deviates() {
		for x := range k.m.cfg.Topics {
			if t.sub&bit(x) != 0 {
				k.setSubscriber(x, k.tabID(k.own))
			}
		}
	}
	// DATABUS-REGISTRY-001, DATABUS-STICKY-004: the reconcile writes the tab's subscriber records.
	k.nudge()
	k.reconcile()
}

// hide handles pagehide. All its writes are flushed before the last frame is posted. DATABUS-HANDOFF-001, DATABUS-REGISTRY-004
func (k *task) hide() {
	t, before := k.tab, k.s.wire[k.own]
	k.hiding = true
	for x := range k.m.cfg.Topics {
		if t.sub&bit(x) != 0 {
			k.deleteSubscriber(x, k.tabID(k.own))
		}
	}
	live := k.live() &^ bit(k.own)
	// Delete the routes that lose their last subscriber first, so that a handoff's flush includes the deletions. DATABUS-HANDOFF-006
	for x := range k.m.cfg.Topics {
		if t.sub&bit(x) != 0 && k.prune(x, live) == 0 {
			k.abandon(x)
		}
	}
	var projected [maxTabs]uint8
	for _, x := range k.inAnyOrder(t.asg) {
		// Subscriber records are pruned only for topics that the tab subscribes to (above) or owns. DATABUS-UNSUBSCRIBE-004
		if t.asg&bit(x) == 0 {
			continue
		}
		if k.route(x).owner != k.own && k.deviates() {
			continue // the route is another worker's by now
		}
		if k.prune(x, live) == 0 {
			k.abandon(x)
			continue
		}
		if r := k.route(x); r.there && r.owner == k.own && !r.released {
			k.handOn(x, r, live, &projected)
		}
	}
	if k.m.cfg.Split {
		t.leaving = true
		return
	}
	k.leave()
	if k.m.cfg.LossyClose {
		k.s.wire[k.own] = before
	}
}

// leave releases the topics still owned, notifies their new owners if any, and completes the pagehide. DATABUS-HANDOFF-003
func (k *task) leave() {
	for x := range k.m.cfg.Topics {
		if k.tab.asg&bit(x) != 0 {
			r := k.route(x)
			k.release(x)
			k.lateRelease(x, r)
		}
	}
	k.tab.leaving = false
	k.close()
}

// handOn gives an owned topic to another worker. DATABUS-HANDOFF-002, DATABUS-HANDOFF-003, DATABUS-HANDOFF-007
func (k *task) handOn(x uint8, old route, live uint8, projected *[maxTabs]uint8) {
	r := route{there: true, owner: k.elect(live, *projected), from: k.own + 1, fromLife: k.tab.incarnation, gen: old.gen + 1}
	projected[r.owner]++
	k.write(x, r, false)
	k.o.add(Effect{Kind: EffectHandoff, Tab: k.own, Topic: x, To: r.owner, Gen: r.gen})
	k.flush()
	if k.m.cfg.Split {
		return
	}
	k.release(x)
	k.tab.asg &^= bit(x)
	k.post(r.owner, frame{kind: FrameReleased, topic: x, gen: r.gen})
}

// close completes a pagehide: it removes the worker record, notifies the other tabs and suspends the tab.
func (k *task) close() {
	t := k.tab
	t.pend.worker[k.own], t.pend.rec = remove, record{}
	k.flush()
	if t.retrying && k.m.cfg.Rules.DiscardAtTeardown {
		t.pend, t.retrying = pending{}, false
	}
	k.nudge()
	t.phase, t.frozen, t.asg, t.again, t.load, t.next, t.age = suspended, false, 0, 0, 0, 0, 0
	k.m.catchUp(k.s, k.own)
	t.srv = 0
	for w := range k.m.cfg.Tabs {
		k.s.wire[w][k.own] = queue{}
	}
	k.s.pub.inbox &^= bit(k.own)
}

// crash discards a tab's in-memory state and incoming frames. Frames that it has posted stay in flight.
func (k *task) crash() {
	life := k.tab.incarnation
	*k.tab = tab{incarnation: life}
	k.m.catchUp(k.s, k.own)
	for w := range k.m.cfg.Tabs {
		k.s.wire[w][k.own] = queue{}
	}
	k.s.pub.inbox &^= bit(k.own)
}

// beat runs the tab's heartbeat. DATABUS-HEARTBEAT-001
func (k *task) beat() {
	k.tab.next, k.tab.age = heartbeat, 0
	k.putRecord()
	k.reconcile()
}

// toggleVisibility changes the visibility of the page. DATABUS-VISIBILITY-001
func (k *task) toggleVisibility() {
	k.tab.hidden, k.tab.age = !k.tab.hidden, 0
	k.putRecord()
	k.nudge()
	if !k.deviates() {
		k.reconcile()
	}
}
