package databusmodel

// post queues a frame for a worker, or drops it if that worker is not running: a suspended page's channel is closed.
// DATABUS-LIFECYCLE-005
func (k *task) post(to uint8, f frame) {
	k.o.add(Effect{Kind: EffectPost, Tab: k.own, Topic: f.topic, To: to, Gen: f.gen, Frame: f.kind})
	if to != k.own && k.s.tabs[to].phase == running {
		k.full = !k.s.wire[k.own][to].put(f) || k.full
	}
}

// nudge broadcasts REGISTRY, which makes the other tabs reconcile. DATABUS-REGISTRY-001
func (k *task) nudge() {
	told := false
	for w := range k.m.cfg.Tabs {
		if w != k.own && k.s.tabs[w].phase == running {
			k.full = !k.s.wire[k.own][w].put(frame{kind: FrameRegistry}) || k.full
			told = true
		}
	}
	if told {
		k.o.add(Effect{Kind: EffectPost, Tab: k.own, Frame: FrameRegistry})
	}
}

// receive handles one frame.
func (k *task) receive(from uint8, f frame) {
	switch f.kind {
	case FrameSubscribe:
		k.tab.known |= bit(f.topic)
		k.onSubscribe(f)
	case FrameUnsubscribe:
		k.tab.known |= bit(f.topic)
		k.onUnsubscribe(f)
	case FrameReleased:
		k.onReleased(from, f)
	case FrameRegistry:
		// DATABUS-REGISTRY-002
		k.reconcile()
	case FrameEvent:
		// DATABUS-GATE-003
		k.dispatch(from)
	}
}

// onSubscribe takes the topic, unless the rules reject the frame given the stored route. It lists the live workers, which removes dead
// records, only during a handoff. DATABUS-CONTROL-004, DATABUS-FENCE-002, DATABUS-TTL-004
func (k *task) onSubscribe(f frame) {
	r, rules := k.route(f.topic), &k.m.cfg.Rules
	mine := r.there && r.owner == k.own && !r.released
	authorizes := rules.AuthorizeByRoute || k.deviates()
	if authorizes && (!mine || r.handingOver() && k.pendingHandoff(r, k.live())) || rules.CarryGeneration && r.there && r.gen != f.gen {
		k.refuse(f)
		return
	}
	k.assign(f.topic)
}

// onUnsubscribe releases the topic, unless the rules reject the frame given the stored route. DATABUS-UNSUBSCRIBE-003,
// DATABUS-CONTROL-004, DATABUS-FENCE-001
func (k *task) onUnsubscribe(f frame) {
	x := f.topic
	r, rules := k.route(x), &k.m.cfg.Rules
	mine := r.there && r.owner == k.own
	if mine && !r.released && (rules.AuthorizeUnsubscribe || k.deviates()) || rules.CarryGeneration && mine && r.gen != f.gen {
		k.refuse(f)
		return
	}
	if mine && r.released {
		k.write(x, route{}, false)
		k.o.add(Effect{Kind: EffectDelete, Tab: k.own, Topic: x})
	}
	if k.tab.asg&bit(x) != 0 {
		k.release(x)
		k.lateRelease(x, r)
		k.updateLoad()
	} else if k.deviates() {
		k.lateRelease(x, r)
	}
}

// onReleased takes a topic over from its old owner. DATABUS-HANDOFF-005, DATABUS-GENERATION-003
func (k *task) onReleased(from uint8, f frame) {
	r := k.route(f.topic)
	fits := map[GenerationTest]bool{
		GenerationEqual: f.gen == r.gen, GenerationNotOlder: f.gen >= r.gen, GenerationInverted: f.gen <= r.gen,
	}[k.m.cfg.Rules.Release]
	// The document asks for a matching generation in one place, and for one that is not older in another.
	fits = fits || f.gen > r.gen && k.deviates()
	if !r.there || r.released || r.owner != k.own || r.from != from+1 || !fits {
		k.refuse(f)
		return
	}
	k.o.add(Effect{Kind: EffectAccept, Tab: k.own, Topic: f.topic, Gen: f.gen, Odd: f.gen != r.gen})
	k.assign(f.topic)
}

func (k *task) refuse(f frame) {
	k.o.add(Effect{Kind: EffectRefuse, Tab: k.own, Topic: f.topic, Frame: f.kind})
	if k.m.cfg.Rules.LookAgain && f.kind != FrameUnsubscribe {
		k.tab.again |= bit(f.topic)
	}
}

// assigned reports whether the tab owns topic x, according to its assignments or else the route. DATABUS-GATE-005
func (k *task) assigned(x uint8) bool {
	r := k.route(x)
	return k.tab.asg&bit(x) != 0 || r.there && r.owner == k.own
}

// arrive handles a publication from the transport. DATABUS-GATE-001, DATABUS-GATE-002, DATABUS-GATE-004
func (k *task) arrive() {
	if !k.assigned(0) {
		k.o.add(Effect{Kind: EffectStale, Tab: k.own})
		return
	}
	k.o.add(Effect{Kind: EffectPublication, Tab: k.own})
	if k.assigned(0) {
		k.s.pub.accepted |= bit(k.own)
	}
	for w := range k.m.cfg.Tabs {
		if w != k.own {
			k.post(w, frame{kind: FrameEvent})
		}
	}
	k.dispatch(k.own)
}

// dispatch calls the tab's handlers for topic 0 with the publication that the given worker accepted. DATABUS-GATE-003, DATABUS-GATE-006
func (k *task) dispatch(by uint8) {
	if k.tab.sub&1 == 0 {
		return
	}
	if k.subscribers(0)&bit(k.tabID(k.own)) == 0 && k.deviates() {
		return // the document has the stored record decide
	}
	k.o.add(Effect{Kind: EffectDispatch, Tab: k.own, To: by, Odd: k.tab.sub&1 == 0 || k.s.pub.accepted&bit(by) == 0})
	k.s.pub.calls[by][k.own]++
}
