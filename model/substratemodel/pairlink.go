package substratemodel

// connect makes a connection that is ready on both sides. SUBSTRATE-RECONNECT-002
func (p *pairRun) connect() {
	p.s.up = true
	for x := range p.s.side {
		e, peer := &p.s.side[x], &p.s.side[Side(x).Peer()]
		// A new epoch means a new outbox, whose seqs are unrelated to the expected seq. SUBSTRATE-SEQ-011
		if e.built != peer.epoch {
			e.next = 0
		}
		e.built = peer.epoch
	}
}

// hangUp ends the connection and drops the frames in transit and the buffered frames. SUBSTRATE-SEQ-013
func (p *pairRun) hangUp() {
	p.s.up = false
	for x := range p.s.side {
		p.s.wire[x], p.s.old[x] = channel{}, oldChannel{}
		p.forget(Side(x))
	}
}

// forget clears a side's per-connection state.
func (p *pairRun) forget(x Side) {
	e := &p.s.side[x]
	e.flight, e.resends, e.here, e.heard = 0, 0, 0, 0
	e.gap, e.came, e.gaps, e.since, e.asked, e.askedAt = [maxGap]Frame{}, [maxGap]uint8{}, 0, 0, 0, 0
	e.owed, e.copies = 0, 0
	p.s.seen[x].bounced, p.s.seen[x].began, p.s.seen[x].left = 0, 0, 0
}

// end has side x close the connection with that code.
func (p *pairRun) end(x Side, code Code) {
	p.o.add(WhatEnded, x, Frame{Code: code})
	p.hangUp()
}

// takeover makes a new connection while the last maxOld frames of the old one are still in transit. SUBSTRATE-RECONNECT-004
func (p *pairRun) takeover() {
	for x := range p.s.wire {
		in, old := &p.s.wire[x], oldChannel{}
		for in.n > maxOld {
			in.take(0)
		}
		old.n = uint8(copy(old.frames[:], in.all()))
		p.s.old[x], *in = old, channel{}
		p.forget(Side(x))
	}
	p.connect()
}

// deliverOld delivers a frame from a superseded connection, which is ignored. SUBSTRATE-RECONNECT-004, SUBSTRATE-ACK-007
func (p *pairRun) deliverOld(x Side) {
	f := p.s.old[x].take()
	p.o.add(WhatDropped, x, f)
}

// crash stops the process of x and starts it again. SUBSTRATE-OUTBOX-007, SUBSTRATE-SEQ-010
func (p *pairRun) crash(x Side) {
	p.hangUp()
	e, seen := &p.s.side[x], &p.s.seen[x]
	// The other side sees only that the connection is gone.
	e.calls, e.tombs, e.codes, e.refused, e.next = 0, 0, [16]Code{}, [16]uint8{}, 0
	e.run++
	if e.busy {
		// SUBSTRATE-DEDUPE-008: the handler is called again.
		seen.interrupted |= 1 << seen.running
		e.busy, seen.running = false, 0
	}
	for i := uint8(0); i < e.queued; {
		r := &e.rows[i]
		if r.saved {
			r.receipt = 0
			i++
			continue
		}
		seen.lost |= 1 << r.frame().slot()
		p.remove(x, i)
	}
	if x == A && p.m.cfg.Volatile {
		for _, r := range e.outbox() {
			seen.lost |= 1 << r.frame().slot()
		}
		e.rows, e.queued, e.last, e.pred = [maxRows]row{}, 0, 0, 0
		e.epoch++
	}
}
