package substratemodel

// closeHere closes the object at the request of x's application. Unanswered calls fail at once (SUBSTRATE-ANSWER-006). Queued rows are
// still sent, in order, before the close.
func (p *pairRun) closeHere(x Side, inc uint8) {
	p.failCalls(x, 0, inc, CodeClosed)
	p.ended(x, phaseClosed)
}

// ended moves the object to a final phase, rejected or closed, and records the time.
func (p *pairRun) ended(x Side, to phase) {
	e := &p.s.side[x]
	e.obj, e.over = to, p.m.stamp(p.s)
}

// closedBy applies a committed close from the peer. If the object is already closed, nothing changes and the application is not told
// (SUBSTRATE-FINALITY-009). The same holds while this side's open is unanswered: the peer answers an open with accept or reject
// (SUBSTRATE-VERB-001), so the close is for an earlier incarnation and crossed the open.
func (p *pairRun) closedBy(x Side, f Frame) {
	e := &p.s.side[x]
	if !e.alive() || e.awaitsOpenAnswer() {
		return
	}
	p.endIncarnation(x, e.inc, CodeClosed)
	p.reopen(x)
	p.arrive(x, f)
}

// reopen resumes this side's pending open, which lost to a simultaneous open by the peer, now that the peer's object has ended. Had that
// object still existed when this side's open arrived, the peer would have rejected the open. SUBSTRATE-OBJ-006
func (p *pairRun) reopen(x Side) {
	e := &p.s.side[x]
	if e.obj != phaseClosed && e.obj != phaseRejected || e.opener {
		return
	}
	for op := uint8(1); op < 8; op++ {
		if e.calls&(1<<op) != 0 && p.m.kind(op) == KindOpen {
			e.begin(true, p.m.idOf(op))
			e.called[op] = e.inc
			return
		}
	}
}

// endIncarnation ends an incarnation of the object because the peer closed it or does not know it. Its queued rows, including answers, are
// purged as permanently failed, and those already sent have an unknown outcome (SUBSTRATE-FINALITY-008). A queued reject stays: it belongs to
// no incarnation, and without it the peer's open would wait for ever.
func (p *pairRun) endIncarnation(x Side, inc uint8, code Code) {
	e := &p.s.side[x]
	for i := uint8(0); i < e.queued; {
		r := e.rows[i]
		if r.inc != inc {
			i++
			continue
		}
		if r.sent && !r.kind.Answer() {
			p.s.seen[x].unknown |= 1 << r.op
		}
		p.purge(x, i, code)
	}
	p.failCalls(x, inc, inc, code)
	if e.inc == inc && e.alive() {
		p.ended(x, phaseClosed)
		p.o.add(WhatDied, x, Frame{Code: code})
	}
}

// failCalls fails every unanswered open and req of the incarnations in the range [from, to].
func (p *pairRun) failCalls(x Side, from, to uint8, code Code) {
	e := &p.s.side[x]
	for op := uint8(1); op < 8; op++ {
		k := p.m.kind(op)
		if e.calls&(1<<op) != 0 && (k == KindOpen || k == KindReq) && e.called[op] >= from && e.called[op] <= to {
			p.settle(x, op, code)
		}
	}
}

// lookup returns the code with which the object's state refuses f, or CodeNone. An answer that a caller waits for is never refused.
// SUBSTRATE-BOUNCE-001, SUBSTRATE-BOUNCE-005, SUBSTRATE-ANSWER-006
func (p *pairRun) lookup(x Side, f Frame) Code {
	e := &p.s.side[x]
	switch {
	case f.Kind == KindOpen || f.Kind.Answer() && e.calls&(1<<f.Op) != 0:
		return CodeNone
	case f.Kind == KindClose && (e.obj == phaseClosed || e.obj == phaseRejected):
		// SUBSTRATE-FINALITY-009
		return CodeNone
	}
	switch e.obj {
	case phaseLive:
		return CodeNone
	case phaseOpening:
		// SUBSTRATE-OBJ-005
		if f.Kind != KindSend && f.Kind != KindReq {
			return CodeNone
		}
		return CodeNotAccepted
	case phaseClosed:
		return CodeClosed
	}
	return CodeNoSuchObject
}

// deadErr reports whether f is an err for an object that is gone, with no caller waiting for it. Such an err is only acked, so that its
// sender stops resending it. SUBSTRATE-BOUNCE-004
func (p *pairRun) deadErr(x Side, f Frame) bool {
	return f.Kind == KindErr && p.lookup(x, f) != CodeNone
}

// opened applies a newly committed open. If the name is in use, it queues a reject. SUBSTRATE-OBJ-006
func (p *pairRun) opened(x Side, f Frame) {
	e := &p.s.side[x]
	switch {
	case e.awaitsOpenAnswer() && x == A:
		p.queue(x, row{kind: KindReject, op: f.Op, id: f.ID, code: CodeOpenConflict})
		return
	case e.alive() && !e.awaitsOpenAnswer():
		p.queue(x, row{kind: KindReject, op: f.Op, id: f.ID, code: CodeAlreadyExists})
		return
	}
	e.begin(false, f.ID)
	p.arrive(x, f)
}

// answered applies a committed answer. The answer also acknowledges its operation (SUBSTRATE-ANSWER-004). It changes the object's phase
// only if it answers the pending open (SUBSTRATE-ANSWER-005).
func (p *pairRun) answered(x Side, f Frame) {
	e := &p.s.side[x]
	i := e.find(f.ID, false)
	row := i >= 0 && e.rows[i].kind != KindClose
	if row {
		r := e.rows[i]
		p.o.add(WhatAnswered, x, r.frame())
		p.remove(x, uint8(i))
		p.s.seen[x].freed |= 1 << r.op
		p.precede(x, r.seq)
	}
	waits := e.awaitsOpenAnswer() && e.opening == f.ID
	switch {
	case f.Kind == KindAccept && waits:
		e.obj = phaseLive
	case f.Kind == KindReject && waits:
		p.ended(x, phaseRejected)
	}
	settled := p.settle(x, f.Op, f.Code)
	if !settled {
		p.o.add(WhatOrphan, x, f)
	}
	if f.Kind == KindErr && (settled || row) {
		// Emit the futile (permanent failure) event only once: with neither caller nor row left, it may have been emitted already.
		// SUBSTRATE-FINALITY-006
		p.futile(x, f.Op, f.Code)
	}
}

// arrive appends a committed operation to the inbox.
func (p *pairRun) arrive(x Side, f Frame) {
	e := &p.s.side[x]
	if e.waiting == maxInbox {
		panic(CapacityError("substratemodel: inbox capacity exceeded"))
	}
	e.inbox[e.waiting] = arrival{f.Kind, f.Op, f.ID, e.incarnation()}
	e.waiting++
}

// handover gives the first inbox entry to the application. SUBSTRATE-DEDUPE-008
func (p *pairRun) handover(x Side) {
	e, seen := &p.s.side[x], &p.s.seen[x]
	in := e.inbox[0]
	what := WhatHanded
	if seen.interrupted&(1<<in.op) != 0 {
		what = WhatAgain
		seen.interrupted &^= 1 << in.op
	}
	p.o.add(what, x, Frame{Kind: in.kind, Op: in.op, ID: in.id})
	seen.handed |= 1 << in.op
	if p.m.cfg.Handler {
		e.busy, seen.running = true, in.op
		return
	}
	p.handled(x)
}

// handled removes the first inbox entry and queues its answer in the same step (SUBSTRATE-ANSWER-002). A req for an ended object or another
// incarnation gets no answer, because its call has already failed.
func (p *pairRun) handled(x Side) {
	e := &p.s.side[x]
	e.busy, p.s.seen[x].running = false, 0
	if e.waiting == 0 {
		return
	}
	in := e.inbox[0]
	p.shift(x)
	switch {
	case in.kind == KindReq && (!e.alive() || in.inc != e.inc):
	case in.kind == KindReq && p.m.cfg.Fails:
		p.queue(x, row{kind: KindErr, op: in.op, id: in.id, code: CodeAppError})
	case in.kind == KindReq:
		p.queue(x, row{kind: KindRes, op: in.op, id: in.id})
	case in.kind == KindOpen && e.obj == phaseOpening && !e.opener && e.opening == in.id:
		e.obj = phaseLive
		p.queue(x, row{kind: KindAccept, op: in.op, id: in.id})
	}
}

func (p *pairRun) shift(x Side) {
	e := &p.s.side[x]
	copy(e.inbox[:], e.inbox[1:])
	e.waiting--
	e.inbox[e.waiting] = arrival{}
}
