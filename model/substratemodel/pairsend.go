package substratemodel

// ask has A's application make the script's next call, which is either queued or refused without changing the side's state.
func (p *pairRun) ask() {
	e := &p.s.side[A]
	k := p.m.cfg.Script[p.s.script]
	p.s.script++
	op := p.s.script
	if e.refuses(k) {
		p.o.add(WhatFailed, A, Frame{Kind: k, Op: op})
		return
	}
	p.call(A, k, op)
}

// call queues an operation of x's application, unless the outbox is full. A close is always queued. SUBSTRATE-LIMIT-002
func (p *pairRun) call(x Side, k Kind, op uint8) {
	if most := p.m.cfg.Outbox; most > 0 && k != KindClose && p.s.side[x].queued >= most {
		p.o.add(WhatFailed, x, Frame{Kind: k, Op: op})
		return
	}
	p.enqueue(x, k, op)
}

// refuses reports whether the API refuses an operation because of the object's local phase. An unanswered open from the peer must be
// rejected, not closed. A send or req on an unknown object is left for the peer to refuse, but one on an ended object fails locally.
// SUBSTRATE-OBJ-005, SUBSTRATE-OBJ-006
func (e *endpoint) refuses(k Kind) bool {
	switch k {
	case KindOpen:
		return e.alive()
	case KindClose:
		return e.obj != phaseLive && !e.awaitsOpenAnswer()
	}
	return e.obj != phaseIdle && e.obj != phaseLive
}

// askWithFailedWrite is a call whose store write fails. It uses up no seq, and the application calls again. SUBSTRATE-OUTBOX-009
func (p *pairRun) askWithFailedWrite() {
	p.o.add(WhatFailed, A, Frame{Kind: p.m.cfg.Script[p.s.script], Op: p.s.script + 1, Code: CodeStoreUnavailable})
}

// enqueue queues an operation of side x and lets its caller wait. SUBSTRATE-OUTBOX-001, SUBSTRATE-SEQ-001
func (p *pairRun) enqueue(x Side, k Kind, op uint8) {
	e := &p.s.side[x]
	switch k {
	case KindOpen:
		// A new open starts a new incarnation, and the seqs continue. SUBSTRATE-OBJ-007
		e.begin(true, p.m.idOf(op))
	case KindClose:
		defer p.closeHere(x, e.inc)
	}
	e.calls |= 1 << op
	e.called[op] = e.incarnation()
	p.queue(x, row{kind: k, op: op, id: p.m.idOf(op)})
}

// queue adds a row with the next seq.
func (p *pairRun) queue(x Side, r row) {
	e := &p.s.side[x]
	if e.queued == maxRows {
		panic(CapacityError("substratemodel: outbox capacity exceeded"))
	}
	e.last++
	r.seq, r.inc, r.saved = e.last, e.incarnation(), true
	if r.kind == KindReject {
		// A reject refers to an incarnation that never began.
		r.inc = noIncarnation
	}
	// SUBSTRATE-ANSWER-002: answers are as durable as operations.
	e.rows[e.queued] = r
	e.queued++
	p.s.seen[x].enqueued++
}

// transmit sends the first row that is not in flight. SUBSTRATE-OUTBOX-002
func (p *pairRun) transmit(x Side) {
	e := &p.s.side[x]
	i := e.flight
	e.flight++
	r := &e.rows[i]
	if !r.sent {
		r.sent, r.first = true, p.m.stamp(p.s)
	}
	p.setPrevAndReceipt(x, i)
	p.copy(x)
	p.send(x, r.frame())
}

// copy counts one transmission of the first row; a retryable bounce decrements the count. SUBSTRATE-LIMIT-008
func (p *pairRun) copy(x Side) {
	if p.m.cfg.Outbox > 0 {
		p.s.side[x].copies++
	}
}

// setPrevAndReceipt sets the fields of a row that are determined at transmission: the predecessor (SUBSTRATE-SEQ-009) and the receipt, which is
// constant until the process restarts (SUBSTRATE-ACK-005).
func (p *pairRun) setPrevAndReceipt(x Side, i uint8) {
	e := &p.s.side[x]
	r := &e.rows[i]
	if e.pred < r.seq {
		// The condition matters for a pipelining sender, which may already have an ack for a later row.
		r.prev = e.pred
	}
	r.receipt = ReceiptOf(e.run, r.seq)
	if i > 0 {
		r.prev = e.rows[i-1].seq
	}
}

// retransmit sends the first row again, unchanged. SUBSTRATE-OUTBOX-003, SUBSTRATE-OUTBOX-004
func (p *pairRun) retransmit(x Side) {
	r := &p.s.side[x].rows[0]
	p.copy(x)
	p.send(x, r.frame())
}

func (r *row) frame() Frame {
	return Frame{Kind: r.kind, Op: r.op, ID: r.id, Seq: r.seq, Prev: r.prev, Receipt: r.receipt, Code: r.code}
}

func (p *pairRun) send(x Side, f Frame) {
	p.o.add(WhatSent, x, f)
	p.s.wire[x.Peer()].put(f)
}

// acked frees the row that an ack names by id and receipt. SUBSTRATE-ACK-004: any other ack has no effect.
func (p *pairRun) acked(x Side, f Frame) {
	e := &p.s.side[x]
	for i := range e.queued {
		r := e.rows[i]
		// A row that got a retryable error can still be acked: another copy may have been accepted.
		if i >= e.flight && r.receipt == 0 {
			break
		}
		fits := r.id == f.ID && r.receipt == f.Receipt
		if !fits {
			continue
		}
		p.o.add(WhatAcked, x, r.frame())
		p.remove(x, i)
		p.s.seen[x].freed |= 1 << r.frame().slot()
		p.precede(x, r.seq)
		// A send or a close completes with its ack, an open or a req with its answer. SUBSTRATE-VERB-002
		if r.kind == KindSend || r.kind == KindClose {
			p.settle(x, r.op, CodeNone)
		}
		return
	}
	p.o.add(WhatDropped, x, f)
	e.consumeOwedReply(f.ID)
}

// consumeOwedReply reports whether a purged row with that id still expected a reply, and marks the reply as received. This works because replies
// arrive in the order of their frames. SUBSTRATE-BOUNCE-003
func (e *endpoint) consumeOwedReply(id uint8) bool {
	was := e.owed
	e.owed &^= 1 << id
	return e.owed != was
}

// precede records the seq of a freed row. The highest such seq is the next row's prev. SUBSTRATE-SEQ-009
func (p *pairRun) precede(x Side, seq uint8) {
	e := &p.s.side[x]
	e.pred = max(e.pred, seq)
}

// remove takes a row out of the outbox.
func (p *pairRun) remove(x Side, i uint8) {
	e := &p.s.side[x]
	copy(e.rows[i:], e.rows[i+1:])
	e.queued--
	e.rows[e.queued] = row{}
	if i < e.flight {
		e.flight--
	}
	if i == 0 {
		e.resends, e.copies = 0, 0
	}
}

// bounced handles an error that refuses one of this side's rows. It has an effect only if a sent row has its id. SUBSTRATE-FINALITY-008
func (p *pairRun) bounced(x Side, f Frame) {
	e := &p.s.side[x]
	i := e.named(f.ID)
	if e.consumeOwedReply(f.ID) || i < 0 {
		p.o.add(WhatDropped, x, f)
		// SUBSTRATE-BOUNCE-002
		return
	}
	r := e.rows[i]
	switch {
	case f.Code.Retryable() && i == 0 && p.purgeBlockedHead(x, f.Code):
	case f.Code.Retryable():
		// The row keeps its place, and the rows behind it wait too. SUBSTRATE-FINALITY-007
		if i < int(e.flight) {
			e.flight = uint8(i)
			e.resends = 0
		}
	default:
		// SUBSTRATE-FINALITY-006
		p.purge(x, uint8(i), f.Code)
		e.consumeOwedReply(f.ID)
		if f.Code.Object() && r.inc != noIncarnation {
			p.endIncarnation(x, r.inc, f.Code)
			p.reopen(x)
		}
		p.openFailed(x, r)
	}
}

// purgeBlockedHead purges the first row after a retryable error if the maximum number of answers is queued behind it, and reports whether it did. If
// another copy is still in transit, the operation's outcome is unknown. SUBSTRATE-LIMIT-008
func (p *pairRun) purgeBlockedHead(x Side, code Code) bool {
	e := &p.s.side[x]
	e.copies -= min(e.copies, 1)
	r := e.rows[0]
	if !p.m.atAnswerLimit(e) || r.kind.Answer() || r.kind == KindClose {
		return false
	}
	if e.copies > 0 {
		p.s.seen[x].unknown |= 1 << r.op
	}
	p.purge(x, 0, code)
	p.openFailed(x, r)
	return true
}

// atAnswerLimit reports whether the side's outbox holds the maximum number of unacked answers. SUBSTRATE-LIMIT-008
func (m *Pair) atAnswerLimit(e *endpoint) bool {
	n := uint8(0)
	for i := range e.outbox() {
		if e.rows[i].kind.Answer() {
			n++
		}
	}
	return m.cfg.Outbox > 0 && n >= m.cfg.Outbox
}

// purge removes a row that got neither ack nor answer, fails its call and emits a bridge/futile event. SUBSTRATE-FINALITY-006
func (p *pairRun) purge(x Side, i uint8, code Code) {
	r := p.s.side[x].rows[i]
	f := r.frame()
	f.Code = code
	p.o.add(WhatPurged, x, f)
	// An id can recur if both sides use it, or if an open is accepted again after its ledger entry expired. SUBSTRATE-BOUNCE-003
	if i < p.s.side[x].flight && (p.m.cfg.SameID || p.m.cfg.Budgets.Expire > 0) {
		p.s.side[x].owed |= 1 << r.id
	}
	p.remove(x, i)
	p.s.seen[x].purged |= 1 << f.slot()
	if r.kind.Answer() {
		p.o.add(WhatFutile, x, Frame{Kind: r.kind, Op: r.op, ID: r.id, Code: code, OfAnswer: true})
		return
	}
	p.futile(x, r.op, code)
	p.settle(x, r.op, code)
}

func (p *pairRun) futile(x Side, op uint8, code Code) {
	p.o.add(WhatFutile, x, Frame{Kind: p.m.kind(op), Op: op, ID: p.m.idOf(op), Code: code})
	p.s.seen[x].futile |= 1 << op
}

// openFailed marks the object as rejected if r, a purged row, is its pending open. SUBSTRATE-OBJ-001
func (p *pairRun) openFailed(x Side, r row) {
	if e := &p.s.side[x]; r.kind == KindOpen && e.awaitsOpenAnswer() && e.opening == r.id {
		p.ended(x, phaseRejected)
	}
}

// settle completes a call, at most once, and reports whether it did. SUBSTRATE-ANSWER-001
func (p *pairRun) settle(x Side, op uint8, code Code) bool {
	e := &p.s.side[x]
	if e.calls&(1<<op) == 0 {
		return false
	}
	e.calls &^= 1 << op
	p.s.seen[x].settled |= 1 << op
	p.o.add(WhatSettled, x, Frame{Kind: p.m.kind(op), Op: op, ID: p.m.idOf(op), Code: code})
	return true
}

// forge sends A an ack with the id of row i and a receipt that matches no row.
func (p *pairRun) forge(i uint8) {
	e := &p.s.side[A]
	r := e.rows[i]
	p.s.wire[A].put(Frame{Kind: KindAck, Op: r.op, ID: r.id, Receipt: e.run | nobodysReceipt, OfAnswer: r.kind.Answer()})
}
