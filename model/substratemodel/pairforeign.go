package substratemodel

// foreign delivers a frame from a third peer, on its own connection, that knows the object's name but is not a participant. Names are
// scoped per peer, so the name is unknown unless that peer has its own object of the same name.
// SUBSTRATE-FINALITY-003, SUBSTRATE-FINALITY-004
func (p *pairRun) foreign(n uint8) {
	e := &p.s.side[B]
	f := Frame{Kind: KindClose, Op: 1, ID: 1, Seq: e.next, Receipt: 1}
	switch n {
	case ForeignAhead:
		f.Seq += 3
	case ForeignErr:
		f.Kind, f.Code = KindErr, CodeClosed
	case ForeignSame:
		p.foreignOperation()
		return
	}
	// A close gets one error per connection, and an err gets none (SUBSTRATE-FINALITY-005). The err refers to an unknown object, so it is
	// acked; otherwise its sender would resend it for ever (SUBSTRATE-BOUNCE-004).
	if f.Kind == KindErr {
		p.o.add(WhatSent, B, Frame{Kind: KindAck, ID: f.ID})
		return
	}
	if p.s.foreignTold {
		return
	}
	p.s.foreignTold, p.s.foreignToldAt = true, p.m.stamp(p.s)
	p.o.add(WhatSent, B, Frame{Kind: KindBounce, ID: f.ID, Code: CodeNoSuchObject})
}

// foreignOperation delivers an operation on the third peer's own object of the same name, with an id that A also uses.
// SUBSTRATE-STORE-005, SUBSTRATE-DEDUPE-005
func (p *pairRun) foreignOperation() {
	if !p.s.foreignKept {
		p.s.foreignKept = true
		p.o.add(WhatHanded, B, Frame{Kind: KindSend, ID: 1})
	}
	p.o.add(WhatSent, B, Frame{Kind: KindAck, ID: 1})
}
