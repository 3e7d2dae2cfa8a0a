package substratemodel

// Durations, in milliseconds.
const (
	horizon   = 601_200_000 // a row expires this long after its first transmission (SUBSTRATE-OUTBOX-008)
	retention = 604_800_000 // the minimum lifetime of a ledger entry (SUBSTRATE-DEDUPE-003)
	gapStep   = 30_000      // a gap older than this triggers a resync (SUBSTRATE-SEQ-007)
	maxAsked  = 3
	resyncGap = 10_000 // at most one resync is honoured per interval (SUBSTRATE-SEQ-008)
)

// time converts a mark, a position in PairConfig.Marks, to ms since the start.
func (m *Pair) time(mark uint8) int64 {
	if mark == 0 {
		return 0
	}
	return m.cfg.Marks[mark-1]
}

// age returns the time since a mark, in ms.
func (m *Pair) age(s *pairState, mark uint8) int64 { return m.time(s.now) - m.time(mark) }

// stamp returns the timestamp for state that takes days to expire. It is always 0 in configurations whose clock never gets that far.
func (m *Pair) stamp(s *pairState) uint8 {
	if n := len(m.cfg.Marks); n == 0 || m.cfg.Marks[n-1] < horizon {
		return 0
	}
	return s.now
}

// tick moves the clock to the next mark and lets the timers run.
func (p *pairRun) tick() {
	p.nextMark()
	for x := range p.s.side {
		p.askForGap(Side(x))
	}
}

// nextMark moves the clock to the next mark and removes what has expired by then.
func (p *pairRun) nextMark() {
	p.s.now++
	for x := range p.s.side {
		p.expireRows(Side(x))
		p.expireLedger(Side(x))
		p.expireRecord(Side(x))
		p.expireTombstones(Side(x))
	}
	if p.m.age(p.s, p.s.foreignToldAt) > retention {
		p.s.foreignTold, p.s.foreignToldAt = false, 0
	}
}

// expireRows purges rows that were first sent too long ago, with an unknown outcome. SUBSTRATE-OUTBOX-008
func (p *pairRun) expireRows(x Side) {
	e := &p.s.side[x]
	for i := uint8(0); i < e.queued; {
		r := e.rows[i]
		age := p.m.age(p.s, r.first)
		if !r.sent || age < horizon {
			i++
			continue
		}
		p.expireRow(x, i)
	}
}

// expireRow purges row i as expired, with an unknown outcome.
func (p *pairRun) expireRow(x Side, i uint8) {
	r := p.s.side[x].rows[i]
	if !r.kind.Answer() {
		p.s.seen[x].unknown |= 1 << r.op
	}
	p.purge(x, i, CodeExpired)
	p.openFailed(x, r)
}

// expireRecord forgets an object that ended more than the retention period ago. SUBSTRATE-BOUNCE-005
func (p *pairRun) expireRecord(x Side) {
	e := &p.s.side[x]
	if over := e.obj == phaseClosed || e.obj == phaseRejected; over && p.m.age(p.s, e.over) > retention && p.m.stamp(p.s) > 0 {
		e.obj, e.over = phaseIdle, 0
	}
}

// expireTombstones forgets refusals that are older than the retention, so that a late copy is judged afresh. SUBSTRATE-TOMBSTONE-004
func (p *pairRun) expireTombstones(x Side) {
	e := &p.s.side[x]
	for slot := range uint8(len(e.refused)) {
		if e.tombs&(1<<slot) == 0 || p.m.age(p.s, e.refused[slot]) <= retention {
			continue
		}
		e.tombs &^= 1 << slot
		e.here &^= 1 << slot
		e.codes[slot], e.refused[slot] = CodeNone, 0
		for op := range uint8(8) {
			for _, answer := range []bool{false, true} {
				if slotOf(p.m.idOf(op), answer) == slot {
					p.s.seen[x].bounced &^= 1 << slotOf(op, answer)
				}
			}
		}
	}
}

// expireLedger forgets commits that are older than the retention. SUBSTRATE-DEDUPE-003
func (p *pairRun) expireLedger(x Side) {
	e := &p.s.side[x]
	for c := range e.ledger {
		for id := range uint8(8) {
			slot := slotOf(id, c == 1)
			age := p.m.age(p.s, p.s.at[x][slot])
			if e.ledger[c]&(1<<id) != 0 && age > retention {
				e.ledger[c] &^= 1 << id
				p.s.at[x][slot], p.s.seen[x].committedAt[slot] = 0, 0
			}
		}
	}
}

// askForGap sends a resync for every gapStep that a gap lasts, and ends the connection after maxAsked of them. SUBSTRATE-SEQ-006,
// SUBSTRATE-SEQ-007
func (p *pairRun) askForGap(x Side) {
	e := &p.s.side[x]
	if e.gaps == 0 {
		return
	}
	age := p.m.age(p.s, e.since)
	due := int64(e.asked+1) * gapStep
	// A gap may already be old when the one before it is filled. Its resyncs are still gapStep apart.
	soon := e.asked > 0 && p.m.age(p.s, e.askedAt) < gapStep
	switch {
	case soon, age <= due:
	case e.asked < maxAsked:
		e.asked++
		e.askedAt = p.s.now
		p.send(x, Frame{Kind: KindResync, Seq: e.next})
	default:
		p.end(x, CodeGapTimeout)
	}
}

// resynced handles a resync. A base advances the next expected seq. A request is answered with a base if the requested rows are gone, and
// with a resend of the row in flight. SUBSTRATE-SEQ-008
func (p *pairRun) resynced(x Side, f Frame) {
	e := &p.s.side[x]
	if f.Prev != 0 {
		if f.Prev > e.next {
			e.next = f.Prev
		}
		p.drain(x)
		return
	}
	soon := e.heard != 0 && p.m.age(p.s, e.heard-1) < resyncGap
	if f.Seq < 1 || f.Seq > e.last+1 || soon {
		p.o.add(WhatDropped, x, f)
		return
	}
	e.heard = p.s.now + 1
	base := e.last + 1
	if e.queued > 0 {
		base = e.rows[0].seq
	}
	if base > f.Seq {
		p.send(x, Frame{Kind: KindResync, Prev: base})
	}
	if e.flight > 0 {
		p.retransmit(x)
	}
}

// expireAll lets more than seven days pass at once: sent rows, ledger entries and tombstones expire. SUBSTRATE-OUTBOX-008,
// SUBSTRATE-TOMBSTONE-004
func (p *pairRun) expireAll() {
	p.s.foreignTold, p.s.foreignToldAt = false, 0
	for x := range p.s.side {
		e := &p.s.side[x]
		if e.obj == phaseClosed || e.obj == phaseRejected {
			// SUBSTRATE-BOUNCE-005
			e.obj, e.over = phaseIdle, 0
		}
		for i := uint8(0); i < e.queued; {
			if !e.rows[i].sent {
				i++
				continue
			}
			p.expireRow(Side(x), i)
		}
		e.ledger = [2]uint32{}
		e.tombs, e.here, e.codes, e.refused = 0, 0, [16]Code{}, [16]uint8{}
	}
}
