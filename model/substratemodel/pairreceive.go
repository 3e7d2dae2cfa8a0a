package substratemodel

import "slices"

// receive processes a frame that arrived on the current connection.
func (p *pairRun) receive(x Side, f Frame) {
	switch f.Kind {
	case KindAck:
		p.acked(x, f)
	case KindBounce:
		p.bounced(x, f)
	case KindResync:
		p.resynced(x, f)
	default:
		p.operation(x, f)
	}
}

// receiveWithFailedCommit processes a frame while commits fail. An operation gets a retryable error (SUBSTRATE-STORE-008). If a resync's base
// releases buffered frames whose commit fails, the frames stay buffered and the resync is ignored.
func (p *pairRun) receiveWithFailedCommit(x Side, f Frame) {
	was := *p.s
	p.receive(x, f)
	if p.failed && f.Kind == KindResync {
		*p.s, *p.o = was, PairOutcome{}
		p.o.add(WhatDropped, x, f)
	}
}

// operation takes an operation or an answer through the steps in the order that the laws require: authorization, dedupe ledger, tombstone, object
// state, limits, sequence, commit, ack.
func (p *pairRun) operation(x Side, f Frame) {
	e := &p.s.side[x]
	denied := p.denies(x, f)
	// SUBSTRATE-AUTHZ-002, SUBSTRATE-AUTHZ-012
	if denied {
		p.o.add(WhatDenied, x, f)
		p.refuse(x, f, CodeUnauthorized)
		return
	}
	// A duplicate is acked, whatever the object's state. SUBSTRATE-DEDUPE-004
	if e.knows(f) {
		p.o.add(WhatDuplicate, x, f)
		p.acknowledge(x, f)
		return
	}
	if code, refused := p.tombstone(x, f); refused {
		p.refuse(x, f, code)
		return
	}
	if p.deadErr(x, f) {
		p.o.add(WhatDropped, x, f)
		if e.next != 0 && f.Seq >= e.next && f.Prev < e.next {
			// The err is acked, so the next frame will name it as prev. SUBSTRATE-SEQ-009
			e.next = f.Seq + 1
		}
		p.acknowledge(x, f)
		return
	}
	if code := p.lookup(x, f); code != CodeNone {
		p.refuse(x, f, code)
		return
	}
	// At the limit of unacked answers, only answers and closes are accepted: they cause no further answer. SUBSTRATE-LIMIT-008
	if p.m.atAnswerLimit(e) && !f.Kind.Answer() && f.Kind != KindClose {
		p.busy(x, f, CodeBusy)
		return
	}
	// SUBSTRATE-LIMIT-002: a close and an answer are always admitted.
	if p.s.left.Full > 0 && x == B && !f.Kind.Answer() && f.Kind != KindClose && e.fresh(f) {
		p.s.left.Full--
		p.busy(x, f, CodeQueueFull)
		return
	}
	if x == B && p.m.cfg.Inbox > 0 && e.waiting >= p.m.cfg.Inbox && !f.Kind.Answer() && f.Kind != KindClose {
		p.busy(x, f, CodeQueueFull)
		return
	}
	p.sequence(x, f)
}

// fresh reports whether f's seq is not below the next expected one.
func (e *endpoint) fresh(f Frame) bool { return e.next == 0 || f.Seq >= e.next }

// denies reports whether x's policy refuses f. Answers, including errors, bypass the policy. SUBSTRATE-AUTHZ-008
func (p *pairRun) denies(x Side, f Frame) bool {
	return x == B && !f.Kind.Answer() && p.s.denied&(1<<f.Op) != 0
}

// tombstone returns the code with which f was refused before, if any. Tombstones are keyed by id. SUBSTRATE-TOMBSTONE-001
func (p *pairRun) tombstone(x Side, f Frame) (Code, bool) {
	e := &p.s.side[x]
	return e.codes[f.tombSlot()], e.tombs&(1<<f.tombSlot()) != 0
}

// sequence commits f if it is next in order, and buffers it if it is early.
func (p *pairRun) sequence(x Side, f Frame) {
	e := &p.s.side[x]
	switch {
	case e.next == 0:
		// SUBSTRATE-SEQ-010: with no expected seq yet, the first new operation is in sequence by definition.
	case f.Seq < e.next:
		// SUBSTRATE-SEQ-005
		p.o.add(WhatBelow, x, f)
		p.acknowledge(x, f)
		return
	case f.Prev < e.next:
		// SUBSTRATE-SEQ-002, SUBSTRATE-SEQ-009
	case f.Seq > e.next+p.m.window:
		// SUBSTRATE-SEQ-004
		p.refuse(x, f, CodeOutOfSeq)
		return
	default:
		p.buffer(x, f)
		return
	}
	if p.failing {
		// SUBSTRATE-STORE-008
		p.failed = true
		p.busy(x, f, CodeStoreUnavailable)
		return
	}
	e.next = f.Seq + 1
	p.commit(x, f)
	p.drain(x)
}

// buffer holds f, without an ack, until its predecessor arrives. SUBSTRATE-SEQ-013
func (p *pairRun) buffer(x Side, f Frame) {
	e := &p.s.side[x]
	for _, held := range e.gap[:e.gaps] {
		if held.Seq == f.Seq {
			p.o.add(WhatDropped, x, f)
			return
		}
	}
	if most := p.m.cfg.Bodies; most > 0 && bodies(e.gap[:e.gaps]...)+bodies(f) > most {
		// SUBSTRATE-SEQ-004
		p.o.add(WhatDropped, x, f)
		return
	}
	if e.gaps == maxGap {
		panic(CapacityError("substratemodel: gap buffer capacity exceeded"))
	}
	if e.gaps == 0 {
		e.since, e.asked, e.askedAt = p.s.now, 0, 0
		p.s.seen[x].began = p.s.now
	}
	i := e.gaps
	for ; i > 0 && e.gap[i-1].Seq > f.Seq; i-- {
		e.gap[i], e.came[i] = e.gap[i-1], e.came[i-1]
	}
	e.gap[i], e.came[i] = f, p.s.now
	e.gaps++
	p.o.add(WhatBuffered, x, f)
}

// bodies counts the frames that have a body.
func bodies(frames ...Frame) (n uint8) {
	for _, f := range frames {
		if f.Kind.HasBody() {
			n++
		}
	}
	return n
}

// drain processes the buffered frames that are now in order. Any that remain form a new gap, whose age counts from the earliest arrival
// among them. SUBSTRATE-SEQ-007
func (p *pairRun) drain(x Side) {
	e, seen := &p.s.side[x], &p.s.seen[x]
	filled := false
	for e.gaps > 0 && (e.gap[0].Seq < e.next || e.gap[0].Prev < e.next) {
		f := e.gap[0]
		copy(e.gap[:], e.gap[1:])
		copy(e.came[:], e.came[1:])
		e.gaps--
		e.gap[e.gaps], e.came[e.gaps] = Frame{}, 0
		filled = true
		p.operation(x, f)
	}
	switch {
	case !filled:
		return
	case e.gaps == 0:
		e.since, e.asked, e.askedAt, seen.began, seen.left = 0, 0, 0, 0, 0
		return
	}
	e.since, e.asked, e.askedAt = slices.Min(e.came[:e.gaps]), 0, 0
	seen.began, seen.left = e.since, p.s.now+1
}

// commit writes the ledger, the inbox and the object in one transaction, and acks. SUBSTRATE-DEDUPE-007, SUBSTRATE-ACK-001
func (p *pairRun) commit(x Side, f Frame) {
	e := &p.s.side[x]
	in := class(f.Kind)
	e.ledger[in] |= 1 << f.ID
	p.s.at[x][f.slot()] = p.m.stamp(p.s)
	p.s.seen[x].committedAt[f.slot()] = p.m.stamp(p.s)
	p.s.seen[x].committed |= 1 << f.slot()
	p.o.add(WhatCommitted, x, f)
	switch {
	case f.Kind == KindOpen:
		p.opened(x, f)
	case f.Kind == KindClose:
		// SUBSTRATE-VERB-001
		p.closedBy(x, f)
	case f.Kind.Answer():
		p.answered(x, f)
	default:
		p.arrive(x, f)
	}
	p.acknowledge(x, f)
}

// acknowledge sends the ack for f, echoing its receipt. SUBSTRATE-ACK-003
func (p *pairRun) acknowledge(x Side, f Frame) {
	p.send(x, Frame{Kind: KindAck, Op: f.Op, ID: f.ID, Receipt: f.Receipt, OfAnswer: f.Kind.Answer()})
}

// refuse records a tombstone for f and sends its error, at most once per connection. SUBSTRATE-BOUNCE-001, SUBSTRATE-TOMBSTONE-003
func (p *pairRun) refuse(x Side, f Frame, code Code) {
	e, bit := &p.s.side[x], uint16(1)<<f.tombSlot()
	// SUBSTRATE-BOUNCE-002
	if f.Kind == KindErr {
		p.o.add(WhatDropped, x, f)
		return
	}
	told := e.here&bit != 0
	if told {
		p.o.add(WhatSwallowed, x, f)
		return
	}
	if e.tombs&bit == 0 {
		e.refused[f.tombSlot()] = p.m.stamp(p.s)
	}
	e.tombs |= bit
	e.here |= bit
	e.codes[f.tombSlot()] = code
	p.s.seen[x].bounced |= 1 << f.slot()
	p.bounce(x, f, code)
}

// busy refuses f with a retryable error and no tombstone (SUBSTRATE-TOMBSTONE-004). An err is dropped instead, because an error never gets
// an error in reply (SUBSTRATE-BOUNCE-002).
func (p *pairRun) busy(x Side, f Frame, code Code) {
	if f.Kind == KindErr {
		p.o.add(WhatDropped, x, f)
		return
	}
	p.bounce(x, f, code)
}

// bounce sends an error about f. The error is not an operation: it has no seq or receipt. SUBSTRATE-BOUNCE-003
func (p *pairRun) bounce(x Side, f Frame, code Code) {
	p.send(x, Frame{Kind: KindBounce, Op: f.Op, ID: f.ID, Code: code, OfAnswer: f.Kind.Answer()})
}
