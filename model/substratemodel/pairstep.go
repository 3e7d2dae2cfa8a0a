package substratemodel

import "iter"

// A pairRun is one step in progress: the state being updated and the effects so far.
type pairRun struct {
	m *Pair
	s *pairState
	o *PairOutcome
	// failing makes any commit in this step fail; failed records that one was attempted.
	failing, failed bool
}

// Step yields the next states and the outcomes of a in s, or nothing if a is not enabled.
func (m *Pair) Step(s PairState, a PairAction) iter.Seq2[PairState, PairOutcome] {
	return func(yield func(PairState, PairOutcome) bool) {
		m.take(s.pairState, a, func(_ PairAction, next PairState, o PairOutcome) bool { return yield(next, o) })
	}
}

// Expand calls yield for every step from s: see model.Expander.
func (m *Pair) Expand(s PairState, yield func(PairAction, PairState, PairOutcome) bool) {
	for _, a := range m.actions {
		if !m.take(s.pairState, a, yield) {
			return
		}
	}
}

// take yields the outcomes of a in s, and returns false if yield did.
func (m *Pair) take(s *pairState, a PairAction, yield func(PairAction, PairState, PairOutcome) bool) bool {
	if !m.possible(s, a) {
		return true
	}
	next, o := new(pairState), PairOutcome{}
	*next = *s
	p := pairRun{m: m, s: next, o: &o}
	p.do(a)
	if p.failing && !p.failed {
		return true
	}
	return yield(a, PairState{next}, o)
}

// possible reports whether a is enabled in s.
func (m *Pair) possible(s *pairState, a PairAction) bool {
	e, in := &s.side[a.Side], &s.wire[a.Side]
	switch a.Op {
	case OpEnqueue:
		return m.asks(s)
	case OpEnqueueFails:
		return s.left.StoreFail > 0 && m.asks(s)
	case OpConnect:
		return !s.up
	case OpTransmit:
		return s.up && e.queued > e.flight && e.flight < m.inFlight(a.Side)
	case OpDeliver:
		return in.n > 0
	case OpDeliverFails:
		return s.left.StoreFail > 0 && in.n > 0
	case OpDrop:
		return s.left.Drop > 0 && in.n > 0
	case OpDuplicate:
		return s.left.Duplicate > 0 && in.n > 0
	case OpReorder:
		return s.left.Reorder > 0 && in.n > 1
	case OpResend:
		return s.up && e.flight > 0 && e.resends < m.resends && m.quiet(s, a.Side)
	case OpEscalate:
		return s.up && e.flight > 0 && e.resends >= m.resends && m.quiet(s, a.Side)
	case OpSpurious:
		return s.left.Spurious > 0 && s.up && e.flight > 0 && e.resends < m.resends
	case OpHandover:
		return e.waiting > 0 && !e.busy
	case OpHandled:
		return e.busy
	case OpDisconnect:
		return s.left.Disconnect > 0 && s.up
	case OpTakeover:
		return s.left.Takeover > 0 && s.up
	case OpDeliverOld:
		return s.old[a.Side].n > 0
	case OpCrash:
		return *s.crashes(a.Side) > 0
	case OpAppOpen:
		return s.left.OpenB > 0 && e.obj != phaseOpening && e.obj != phaseLive
	case OpAppClose:
		return s.left.CloseB > 0 && e.live()
	case OpAppAsk:
		return s.left.AskB > 0 && e.live()
	case OpFlip:
		return s.left.Flip > 0
	case OpStaleAck:
		return s.left.StaleAck > 0 && s.up && s.side[A].queued > a.N
	case OpExpire:
		return s.left.Expire > 0
	case OpForeign:
		return s.left.Foreign > 0
	case OpTick:
		return int(s.now) < len(m.cfg.Marks)
	}
	return false
}

func (s *pairState) crashes(x Side) *uint8 {
	if x == A {
		return &s.left.CrashA
	}
	return &s.left.CrashB
}

// asks reports whether A's application can make the script's next call. It delays a send or req while the object is opening, because the
// API would refuse it. SUBSTRATE-OBJ-005
func (m *Pair) asks(s *pairState) bool {
	if int(s.script) == len(m.cfg.Script) {
		return false
	}
	k := m.cfg.Script[s.script]
	return s.side[A].obj != phaseOpening || k != KindSend && k != KindReq
}

// inFlight returns how many rows the side may have in flight. SUBSTRATE-OUTBOX-002
func (m *Pair) inFlight(x Side) uint8 {
	if x == A && m.cfg.Pipeline {
		return max(m.cfg.Flight, 2)
	}
	return 1
}

// quiet reports whether neither x's first row nor a reply to it is in transit, so that a resend is needed.
func (m *Pair) quiet(s *pairState, x Side) bool {
	head := &s.side[x].rows[0]
	for _, f := range s.wire[x.Peer()].all() {
		if f.Kind.Operation() && f.Seq == head.seq {
			return false
		}
	}
	for _, f := range s.wire[x].all() {
		reply := f.Kind == KindAck || f.Kind == KindBounce || f.Kind.Answer() && !head.kind.Answer()
		if reply && f.ID == head.id {
			return false
		}
	}
	return true
}

func (p *pairRun) do(a PairAction) {
	s, x := p.s, a.Side
	switch a.Op {
	case OpEnqueue:
		p.ask()
	case OpEnqueueFails:
		s.left.StoreFail--
		p.askWithFailedWrite()
	case OpConnect:
		p.connect()
	case OpTransmit:
		p.transmit(x)
	case OpDeliver:
		p.receive(x, s.wire[x].take(0))
	case OpDeliverFails:
		p.failing = true
		s.left.StoreFail--
		p.receiveWithFailedCommit(x, s.wire[x].take(0))
	case OpDrop:
		s.left.Drop--
		s.wire[x].take(0)
	case OpDuplicate:
		s.left.Duplicate--
		p.receive(x, s.wire[x].frames[0])
	case OpReorder:
		s.left.Reorder--
		p.receive(x, s.wire[x].take(1))
	case OpResend:
		s.side[x].resends++
		p.retransmit(x)
	case OpSpurious:
		// A premature resend counts towards the resend limit too. SUBSTRATE-OUTBOX-005
		s.left.Spurious--
		s.side[x].resends++
		p.retransmit(x)
	case OpEscalate:
		p.end(x, CodeAckTimeout)
	case OpHandover:
		p.handover(x)
	case OpHandled:
		p.handled(x)
	case OpDisconnect:
		s.left.Disconnect--
		p.hangUp()
	case OpTakeover:
		s.left.Takeover--
		p.takeover()
	case OpDeliverOld:
		p.deliverOld(x)
	case OpCrash:
		*s.crashes(x)--
		p.crash(x)
	case OpAppOpen:
		s.left.OpenB--
		p.call(x, KindOpen, OpOpenB)
	case OpAppClose:
		s.left.CloseB--
		p.call(x, KindClose, OpCloseB)
	case OpAppAsk:
		p.call(x, KindReq, OpOpenB+p.m.cfg.Budgets.AskB-s.left.AskB)
		s.left.AskB--
	case OpFlip:
		s.left.Flip--
		s.denied ^= 1 << 1
	case OpStaleAck:
		s.left.StaleAck--
		p.forge(a.N)
	case OpExpire:
		s.left.Expire--
		p.expireAll()
	case OpForeign:
		s.left.Foreign--
		p.foreign(a.N)
	case OpTick:
		p.tick()
	}
}
