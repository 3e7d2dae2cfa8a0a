# The ledger is not consulted.
- name: no-ledger
  file: model/substratemodel/pairreceive.go
  find: |-
    if e.knows(f) {
    		p.o.add(WhatDuplicate, x, f)
    		p.acknowledge(x, f)
    		return
    	}
  replace: ''

# The ledger is lost on restart.
- name: ledger-volatile
  file: model/substratemodel/pairlink.go
  find: 'for i := uint8(0); i < e.queued; {'
  replace: |-
    e.ledger = [2]uint32{}
    	for i := uint8(0); i < e.queued; {

# The ledger is kept per connection.
- name: ledger-of-connection
  file: model/substratemodel/pairlink.go
  find: 'e.built = peer.epoch'
  replace: |-
    e.built = peer.epoch
    		switch {
    		case true:
    			e.ledger = [2]uint32{}
    		}

# Each attempt has a new id.
- name: fresh-id
  file: model/substratemodel/pairsend.go
  find: |-
    e.flight++
    	r := &e.rows[i]
  replace: |-
    e.flight++
    	r := &e.rows[i]
    	if r.sent {
    		r.id = (r.id + 8) & 31
    	}
- name: fresh-id
  file: model/substratemodel/pairsend.go
  find: 'r := &p.s.side[x].rows[0]'
  replace: |-
    r := &p.s.side[x].rows[0]
    	r.id = (r.id + 8) & 31

# The ack is sent, and the commit never happens.
- name: ack-first
  file: model/substratemodel/pairreceive.go
  find: |-
    func (p *pairRun) commit(x Side, f Frame) {
    	e := &p.s.side[x]
  replace: |-
    func (p *pairRun) commit(x Side, f Frame) {
    	e := &p.s.side[x]
    	p.acknowledge(x, f)
    	return

# Any ack frees the first row.
- name: ack-frees-head
  file: model/substratemodel/pairsend.go
  find: |-
    fits := r.id == f.ID && r.receipt == f.Receipt
    		if !fits {
    			continue
    		}
  replace: ''

# An ack with an old receipt frees the row.
- name: any-receipt
  file: model/substratemodel/pairsend.go
  find: 'fits := r.id == f.ID && r.receipt == f.Receipt'
  replace: 'fits := r.id == f.ID'

# A duplicate is dropped without an ack.
- name: no-reack
  file: model/substratemodel/pairreceive.go
  find: |-
    p.o.add(WhatDuplicate, x, f)
    		p.acknowledge(x, f)
  replace: 'p.o.add(WhatDuplicate, x, f)'

# A row is sent before it is durable.
- name: wire-first
  file: model/substratemodel/pairsend.go
  find: |-
    e.rows[e.queued] = r
    	e.queued++
  replace: |-
    r.saved = false
    	e.rows[e.queued] = r
    	e.queued++

# The sender has two rows in flight at once.
- name: two-in-flight
  file: model/substratemodel/pairstep.go
  find: 'if x == A && m.cfg.Pipeline {'
  replace: 'if x == A {'

# On reconnect an unacked row moves to the end of the outbox.
- name: requeues-at-tail
  file: model/substratemodel/pairlink.go
  find: 'e.built = peer.epoch'
  replace: |-
    e.built = peer.epoch
    		switch {
    		case e.queued > 1 && e.rows[0].sent:
    			head := e.rows[0]
    			copy(e.rows[:], e.rows[1:e.queued])
    			e.rows[e.queued-1] = head
    		}

# The receiver accepts frames in any order.
- name: no-order
  file: model/substratemodel/pairreceive.go
  find: 'case e.next == 0:'
  replace: 'case e.next == 0, true:'

# A buffered frame is acked.
- name: buffer-acks
  file: model/substratemodel/pairreceive.go
  find: |-
    func (p *pairRun) buffer(x Side, f Frame) {
    	e := &p.s.side[x]
  replace: |-
    func (p *pairRun) buffer(x Side, f Frame) {
    	e := &p.s.side[x]
    	p.acknowledge(x, f)

# An unknown operation with an already passed seq is delivered.
- name: below-is-fresh
  file: model/substratemodel/pairreceive.go
  find: |-
    case f.Seq < e.next:
    		// SUBSTRATE-SEQ-005
    		p.o.add(WhatBelow, x, f)
    		p.acknowledge(x, f)
    		return
  replace: ''

# After a restart the receiver expects seq 1.
- name: frontier-is-one
  file: model/substratemodel/pairlink.go
  find: 'for i := uint8(0); i < e.queued; {'
  replace: |-
    e.next = 1
    	for i := uint8(0); i < e.queued; {

# The receiver keeps its expected seq when the sender's epoch changes.
- name: no-epoch
  file: model/substratemodel/pairlink.go
  find: |-
    if e.built != peer.epoch {
    			e.next = 0
    		}
  replace: ''

# Prev is always seq-1.
- name: no-predecessor
  file: model/substratemodel/pairsend.go
  find: |-
    r.prev = e.rows[i-1].seq
    	}
  replace: |-
    r.prev = e.rows[i-1].seq
    	}
    	r.prev = r.seq - 1

# Prev names a refused row.
- name: bounce-is-predecessor
  file: model/substratemodel/pairsend.go
  find: 'p.s.seen[x].purged |= 1 << f.slot()'
  replace: |-
    p.s.seen[x].purged |= 1 << f.slot()
    	p.precede(x, r.seq)

# The inbox is lost on restart.
- name: inbox-volatile
  file: model/substratemodel/pairlink.go
  find: 'for i := uint8(0); i < e.queued; {'
  replace: |-
    e.inbox, e.waiting = [maxInbox]arrival{}, 0
    	for i := uint8(0); i < e.queued; {

# The object is looked up before the ledger.
- name: lookup-first
  file: model/substratemodel/pairreceive.go
  find: |-
    // A duplicate is acked, whatever the object's state. SUBSTRATE-DEDUPE-004
    	if e.knows(f) {
  replace: |-
    if code := p.lookup(x, f); code != CodeNone {
    		p.refuse(x, f, code)
    		return
    	}
    	// A duplicate is acked, whatever the object's state. SUBSTRATE-DEDUPE-004
    	if e.knows(f) {

# Each copy is refused anew.
- name: no-tombstone
  file: model/substratemodel/pairreceive.go
  find: |-
    told := e.here&bit != 0
    	if told {
    		p.o.add(WhatSwallowed, x, f)
    		return
    	}
  replace: ''

# A tombstone applies to the whole object rather than to one id.
- name: tombstone-of-name
  file: model/substratemodel/pairreceive.go
  find: |-
    func (p *pairRun) tombstone(x Side, f Frame) (Code, bool) {
    	e := &p.s.side[x]
  replace: |-
    func (p *pairRun) tombstone(x Side, f Frame) (Code, bool) {
    	e := &p.s.side[x]
    	for i, c := range e.codes {
    		if e.tombs&(1<<i) != 0 {
    			return c, true
    		}
    	}
- name: tombstone-of-name
  file: model/substratemodel/pairreceive.go
  find: 'told := e.here&bit != 0'
  replace: |-
    told := e.here&bit != 0
    	told = e.here != 0

# A tombstone suppresses the error on later connections too.
- name: tombstone-for-ever
  file: model/substratemodel/pairreceive.go
  find: 'told := e.here&bit != 0'
  replace: 'told := e.here&bit != 0 || e.tombs&bit != 0'

# A tombstone is ignored once the object is live.
- name: tombstone-yields
  file: model/substratemodel/pairreceive.go
  find: |-
    func (p *pairRun) tombstone(x Side, f Frame) (Code, bool) {
    	e := &p.s.side[x]
  replace: |-
    func (p *pairRun) tombstone(x Side, f Frame) (Code, bool) {
    	e := &p.s.side[x]
    	if e.live() {
    		return CodeNone, false
    	}

# A bounce is answered with another bounce.
- name: err-answers-err
  file: model/substratemodel/pairsend.go
  find: |-
    return
    	}
    	r := e.rows[i]
  replace: |-
    p.send(x, Frame{Kind: KindBounce, Op: f.Op, ID: f.ID, Code: CodeNoSuchObject})
    		return
    	}
    	r := e.rows[i]

# A terminal error leaves the row in the outbox.
- name: no-purge
  file: model/substratemodel/pairsend.go
  find: 'default:'
  replace: |-
    case true:
    	default:

# A retryable error purges the row.
- name: retryable-purges
  file: model/substratemodel/pairsend.go
  find: |-
    case f.Code.Retryable():
    		// The row keeps its place, and the rows behind it wait too. SUBSTRATE-FINALITY-007
    		if i < int(e.flight) {
    			e.flight = uint8(i)
    			e.resends = 0
    		}
  replace: ''

# A denial advances the next expected seq.
- name: denial-moves
  file: model/substratemodel/pairreceive.go
  find: 'p.o.add(WhatDenied, x, f)'
  replace: |-
    p.o.add(WhatDenied, x, f)
    		if f.Seq >= e.next {
    			e.next = f.Seq + 1
    		}

# Authorization is checked after the commit.
- name: gate-last
  file: model/substratemodel/pairreceive.go
  find: |-
    denied := p.denies(x, f)
    	// SUBSTRATE-AUTHZ-002, SUBSTRATE-AUTHZ-012
    	if denied {
    		p.o.add(WhatDenied, x, f)
    		p.refuse(x, f, CodeUnauthorized)
    		return
    	}
  replace: '// SUBSTRATE-AUTHZ-002, SUBSTRATE-AUTHZ-012'
- name: gate-last
  file: model/substratemodel/pairreceive.go
  find: |-
    }
    	p.acknowledge(x, f)
  replace: |-
    }
    	p.acknowledge(x, f)
    	if p.denies(x, f) {
    		p.o.add(WhatDenied, x, f)
    		p.refuse(x, f, CodeUnauthorized)
    	}

# The connection stays open after the last unanswered resend.
- name: no-escalation
  file: model/substratemodel/pairstep.go
  find: 'return s.up && e.flight > 0 && e.resends >= m.resends && m.quiet(s, a.Side)'
  replace: 'return false'

# A second answer completes the call again.
- name: answers-twice
  file: model/substratemodel/pairreceive.go
  find: 'if e.knows(f) {'
  replace: 'if e.knows(f) && !f.Kind.Answer() {'
- name: answers-twice
  file: model/substratemodel/pairsend.go
  find: |-
    if e.calls&(1<<op) == 0 {
    		return false
    	}
  replace: ''

# Queued answers are lost on restart.
- name: volatile-answers
  file: model/substratemodel/pairsend.go
  find: |-
    e.rows[e.queued] = r
    	e.queued++
  replace: |-
    if r.kind.Answer() {
    		r.saved = false
    	}
    	e.rows[e.queued] = r
    	e.queued++

# A third peer can close the object.
- name: foreign-closes
  file: model/substratemodel/pairforeign.go
  find: |-
    // A close gets one error per connection, and an err gets none (SUBSTRATE-FINALITY-005). The err refers to an unknown object, so it is
    	// acked; otherwise its sender would resend it for ever (SUBSTRATE-BOUNCE-004).
  replace: |-
    if e.live() {
    		e.obj = phaseClosed
    	}
    	// A close gets one error per connection, and an err gets none (SUBSTRATE-FINALITY-005). The err refers to an unknown object, so it is
    	// acked; otherwise its sender would resend it for ever (SUBSTRATE-BOUNCE-004).

# A third peer's frame advances the next expected seq.
- name: foreign-moves
  file: model/substratemodel/pairforeign.go
  find: |-
    // A close gets one error per connection, and an err gets none (SUBSTRATE-FINALITY-005). The err refers to an unknown object, so it is
    	// acked; otherwise its sender would resend it for ever (SUBSTRATE-BOUNCE-004).
  replace: |-
    if e.live() {
    		e.next = max(e.next, f.Seq) + 1
    	}
    	// A close gets one error per connection, and an err gets none (SUBSTRATE-FINALITY-005). The err refers to an unknown object, so it is
    	// acked; otherwise its sender would resend it for ever (SUBSTRATE-BOUNCE-004).

# A third peer's frame is recorded in the ledger.
- name: foreign-kept
  file: model/substratemodel/pairforeign.go
  find: |-
    // A close gets one error per connection, and an err gets none (SUBSTRATE-FINALITY-005). The err refers to an unknown object, so it is
    	// acked; otherwise its sender would resend it for ever (SUBSTRATE-BOUNCE-004).
  replace: |-
    if e.live() {
    		e.ledger[0] |= 1 << f.ID
    	}
    	// A close gets one error per connection, and an err gets none (SUBSTRATE-FINALITY-005). The err refers to an unknown object, so it is
    	// acked; otherwise its sender would resend it for ever (SUBSTRATE-BOUNCE-004).

# An err for an object that is gone gets no ack.
- name: dead-err-unacked
  file: model/substratemodel/pairreceive.go
  find: |-
    }
    		p.acknowledge(x, f)
    		return
    	}
  replace: |-
    }
    		return
    	}

# The end of an object also purges the rows of its next incarnation.
- name: death-purges-all
  file: model/substratemodel/pairobject.go
  find: |-
    if r.inc != inc {
    			i++
    			continue
    		}
  replace: ''

# A duplicate extends the retention of its ledger entry.
- name: refreshes
  file: model/substratemodel/pairreceive.go
  find: 'p.o.add(WhatDuplicate, x, f)'
  replace: |-
    p.o.add(WhatDuplicate, x, f)
    		p.s.at[x][f.slot()] = p.m.stamp(p.s)

# A ledger entry expires at exactly seven days.
- name: expires-early
  file: model/substratemodel/pairtime.go
  find: 'if e.ledger[c]&(1<<id) != 0 && age > retention {'
  replace: 'if e.ledger[c]&(1<<id) != 0 && (age > retention || age == retention) {'

# A row is still resent at the exact time when it should expire.
- name: resends-at-horizon
  file: model/substratemodel/pairtime.go
  find: 'if !r.sent || age < horizon {'
  replace: 'if !r.sent || age < horizon || age == horizon {'

# The gap timer fires at exactly 30000 ms.
- name: gap-at-edge
  file: model/substratemodel/pairtime.go
  find: 'case soon, age <= due:'
  replace: 'case soon, age < due:'

# Every buffered frame restarts the gap timer.
- name: gap-restarts
  file: model/substratemodel/pairreceive.go
  find: |-
    func (p *pairRun) buffer(x Side, f Frame) {
    	e := &p.s.side[x]
  replace: |-
    func (p *pairRun) buffer(x Side, f Frame) {
    	e := &p.s.side[x]
    	e.since = p.s.now

# Filling a gap resets the age of the frames still buffered.
- name: second-gap-fresh
  file: model/substratemodel/pairreceive.go
  find: 'seen.began, seen.left = e.since, p.s.now+1'
  replace: |-
    seen.began, seen.left = e.since, p.s.now+1
    	e.since = p.s.now

# An old gap sends a resync at every tick.
- name: gap-hastens
  file: model/substratemodel/pairtime.go
  find: 'soon := e.asked > 0 && p.m.age(p.s, e.askedAt) < gapStep'
  replace: 'soon := false'

# A late bounce for a purged row hits a newer row with the same id.
- name: owes-nothing
  file: model/substratemodel/pairsend.go
  find: 'if e.consumeOwedReply(f.ID) || i < 0 {'
  replace: 'if e.consumeOwedReply(f.ID) && false || i < 0 {'

# The ledger's key omits the peer, so ids of different peers collide.
- name: key-without-peer
  file: model/substratemodel/pairforeign.go
  find: 'p.o.add(WhatHanded, B, Frame{Kind: KindSend, ID: 1})'
  replace: |-
    p.o.add(WhatHanded, B, Frame{Kind: KindSend, ID: 1})
    		p.s.side[B].ledger[0] |= 1 << 1

- name: death-purges-answers
  file: model/substratemodel/pairobject.go
  find: 'if r.inc != inc {'
  replace: 'if r.inc != inc && r.inc != noIncarnation {'

- name: close-mistaken
  file: model/substratemodel/pairobject.go
  find: |-
    if !e.alive() || e.awaitsOpenAnswer() {
    		return
    	}
  replace: ''

- name: gives-up
  file: model/substratemodel/pairobject.go
  find: |-
    if e.obj != phaseClosed && e.obj != phaseRejected || e.opener {
    		return
    	}
  replace: 'return'

- name: connection-eats-row
  file: model/substratemodel/pairlink.go
  find: 'e.built = peer.epoch'
  replace: |-
    e.built = peer.epoch
    		switch {
    		case e.queued > 0 && e.rows[0].sent:
    			p.remove(Side(x), 0)
    		}

- name: receipt-per-connection
  file: model/substratemodel/pairsend.go
  find: |-
    r.prev = e.rows[i-1].seq
    	}
  replace: |-
    r.prev = e.rows[i-1].seq
    	}
    	r.receipt = ReceiptOf(e.run, r.seq) | p.s.left.Disconnect<<6

- name: receipt-survives
  file: model/substratemodel/pairlink.go
  find: 'r.receipt = 0'
  replace: ''
- name: receipt-survives
  file: model/substratemodel/pairsend.go
  find: 'r.receipt = ReceiptOf(e.run, r.seq)'
  replace: |-
    if r.receipt == 0 {
    		r.receipt = ReceiptOf(e.run, r.seq)
    	}

- name: predecessor-volatile
  file: model/substratemodel/pairlink.go
  find: 'for i := uint8(0); i < e.queued; {'
  replace: |-
    e.pred = 0
    	for i := uint8(0); i < e.queued; {

- name: failure-burns
  file: model/substratemodel/pairsend.go
  find: 'func (p *pairRun) askWithFailedWrite() {'
  replace: |-
    func (p *pairRun) askWithFailedWrite() {
    	p.s.side[A].last++

- name: no-class
  file: model/substratemodel/pairreceive.go
  find: 'in := class(f.Kind)'
  replace: |-
    in := class(f.Kind)
    	e.ledger[0] |= 1 << f.ID
    	e.ledger[1] |= 1 << f.ID

- name: close-bounces
  file: model/substratemodel/pairobject.go
  find: |-
    case f.Kind == KindClose && (e.obj == phaseClosed || e.obj == phaseRejected):
    		// SUBSTRATE-FINALITY-009
    		return CodeNone
  replace: ''

- name: accept-revives
  file: model/substratemodel/pairobject.go
  find: 'case f.Kind == KindOpen || f.Kind.Answer() && e.calls&(1<<f.Op) != 0:'
  replace: 'case f.Kind == KindOpen || f.Kind.Answer() && e.calls&(1<<f.Op) != 0, f.Kind == KindAccept:'
- name: accept-revives
  file: model/substratemodel/pairobject.go
  find: 'case f.Kind == KindAccept && waits:'
  replace: 'case f.Kind == KindAccept:'

- name: answer-no-predecessor
  file: model/substratemodel/pairobject.go
  find: 'p.precede(x, r.seq)'
  replace: ''

- name: glare-rejects-both
  file: model/substratemodel/pairobject.go
  find: 'case e.awaitsOpenAnswer() && x == A:'
  replace: 'case e.awaitsOpenAnswer():'

- name: opens-twice
  file: model/substratemodel/pairobject.go
  find: |-
    case e.alive() && !e.awaitsOpenAnswer():
    		p.queue(x, row{kind: KindReject, op: f.Op, id: f.ID, code: CodeAlreadyExists})
    		return
  replace: ''

- name: opening-takes
  file: model/substratemodel/pairobject.go
  find: |-
    if f.Kind != KindSend && f.Kind != KindReq {
    			return CodeNone
    		}
  replace: 'return CodeNone'

- name: store-lies
  file: model/substratemodel/pairreceive.go
  find: 'p.failed = true'
  replace: |-
    p.failed = true
    		p.acknowledge(x, f)
    		return

- name: full-moves
  file: model/substratemodel/pairreceive.go
  find: 'p.s.left.Full--'
  replace: |-
    p.s.left.Full--
    		e.next = f.Seq + 1

# Unacked answers are not limited.
- name: no-debts
  file: model/substratemodel/pairreceive.go
  find: |-
    if p.m.atAnswerLimit(e) && !f.Kind.Answer() && f.Kind != KindClose {
    		p.busy(x, f, CodeBusy)
    		return
    	}
  replace: ''

# An operation refused because of the limit on unacked answers advances the next expected seq.
- name: debts-move
  file: model/substratemodel/pairreceive.go
  find: 'if p.m.atAnswerLimit(e) && !f.Kind.Answer() && f.Kind != KindClose {'
  replace: |-
    if p.m.atAnswerLimit(e) && !f.Kind.Answer() && f.Kind != KindClose {
    		e.next = f.Seq + 1

# A refused first row is never purged to unblock the answers behind it.
- name: never-yields
  file: model/substratemodel/pairsend.go
  find: |-
    if !p.m.atAnswerLimit(e) || r.kind.Answer() || r.kind == KindClose {
    		return false
    	}
  replace: 'return false'

# A refused first row is purged below the answer limit.
- name: yields-soon
  file: model/substratemodel/pairsend.go
  find: 'if !p.m.atAnswerLimit(e) || r.kind.Answer() || r.kind == KindClose {'
  replace: 'if r.kind.Answer() || r.kind == KindClose {'

# A refused first row is purged as undelivered although a copy is in transit.
- name: yields-sure
  file: model/substratemodel/pairsend.go
  find: |-
    if e.copies > 0 {
    		p.s.seen[x].unknown |= 1 << r.op
    	}
  replace: ''

- name: ledger-before-gate
  file: model/substratemodel/pairreceive.go
  find: 'denied := p.denies(x, f)'
  replace: |-
    denied := p.denies(x, f)
    	if e.knows(f) {
    		denied = false
    	}

- name: old-connection-lives
  file: model/substratemodel/pairlink.go
  find: 'f := p.s.old[x].take()'
  replace: |-
    f := p.s.old[x].take()
    	p.receive(x, f)
    	return

- name: foreign-told-twice
  file: model/substratemodel/pairforeign.go
  find: |-
    if p.s.foreignTold {
    		return
    	}
  replace: ''

- name: marks-early
  file: model/substratemodel/pairobject.go
  find: 'e.busy, seen.running = true, in.op'
  replace: |-
    e.busy, seen.running = true, in.op
    		p.shift(x)

- name: base-lowers
  file: model/substratemodel/pairtime.go
  find: |-
    if f.Prev > e.next {
    			e.next = f.Prev
    		}
  replace: 'e.next = f.Prev'

- name: resync-storm
  file: model/substratemodel/pairtime.go
  find: |-
    soon := e.heard != 0 && p.m.age(p.s, e.heard-1) < resyncGap
    	if f.Seq < 1 || f.Seq > e.last+1 || soon {
  replace: 'if f.Seq < 1 || f.Seq > e.last+1 {'
