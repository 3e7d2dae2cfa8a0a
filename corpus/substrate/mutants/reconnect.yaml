- name: head-goes-with-the-connection
  file: impl/substrate/engine/resend.go
  find: |-
    h := &e.touch(o).head
    		h.mode, h.resends
  replace: |-
    if o.transmitted() {
    			e.drop(o, 0)
    			continue
    		}
    		h := &e.touch(o).head
    		h.mode, h.resends
  breaks: [SUBSTRATE-RECONNECT-003]

- name: ledger-and-frontiers-go-with-the-connection
  file: impl/substrate/engine/resend.go
  find: 'e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true'
  replace: |-
    _, _ = e.cfg.Store.Expire(e.cfg.Remote, wall(now).Add(time.Hour), 1<<30)
    	for _, o := range e.objects {
    		e.touch(o).seq.next = 0
    	}
    	e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true
  breaks: [SUBSTRATE-RECONNECT-001, DELIVERY-DUPLICATE-001]

- name: first-op-of-a-later-connection-is-acked-and-lost
  file: impl/substrate/engine/resend.go
  find: 'e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true'
  replace: |-
    for _, o := range e.objects {
    		if o.seq.next != 0 {
    			e.touch(o).seq.next++
    		}
    	}
    	e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true
  breaks: [SUBSTRATE-RECONNECT-001, DELIVERY-LOSS-001]

- name: frontiers-begin-at-1-on-each-connection
  file: impl/substrate/engine/resend.go
  find: 'e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true'
  replace: |-
    for _, o := range e.objects {
    		e.touch(o).seq.next = 1
    	}
    	e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true
  breaks: [SUBSTRATE-RECONNECT-002]

- name: objects-close-with-the-connection
  file: impl/substrate/engine/resend.go
  find: |-
    for _, o := range e.objects {
    		e.leave(o)
  replace: |-
    for _, o := range e.objects {
    		if r := e.record(o); r != nil && r.State == live {
    			e.close(e.now, o, closed)
    		}
    		e.leave(o)
  breaks: [SUBSTRATE-RECONNECT-002]

- name: heads-wait-for-their-timers-on-a-new-connection
  file: impl/substrate/engine/resend.go
  find: |-
    for _, o := range e.heads() {
    		e.transmit(now, o)
  replace: |-
    for _, o := range e.heads() {
    		if o.transmitted() {
    			h := &e.touch(o).head
    			h.mode, h.due = waiting, now.Add(10*time.Second)
    			continue
    		}
    		e.transmit(now, o)
  breaks: [SUBSTRATE-RECONNECT-003]

- name: heads-are-sent-again-latest-first
  file: impl/substrate/engine/resend.go
  find: 'return cmp.Or(a.head.firstSent.Compare(b.head.firstSent), cmp.Compare(a.rows[0].n, b.rows[0].n))'
  replace: 'return cmp.Or(b.head.firstSent.Compare(a.head.firstSent), cmp.Compare(b.rows[0].n, a.rows[0].n))'
  breaks: [SUBSTRATE-RECONNECT-003]

- name: heads-are-sent-again-by-their-ids
  file: impl/substrate/engine/resend.go
  find: 'return cmp.Or(a.head.firstSent.Compare(b.head.firstSent), cmp.Compare(a.rows[0].n, b.rows[0].n))'
  replace: 'return cmp.Compare(string(a.head.receipt[:]), string(b.head.receipt[:]))'
  breaks: [SUBSTRATE-RECONNECT-003]

- name: superseded-connection-is-closed-with-4004
  file: impl/substrate/link/link.go
  find: 'CloseSuperseded = 4005'
  replace: 'CloseSuperseded = 4004'
  breaks: [SUBSTRATE-RECONNECT-004]

- name: second-connection-is-the-one-that-ends
  file: impl/substrate/link/accept.go
  find: |-
    l.live[c.Peer()] = c
    	if l.closed {
  replace: |-
    if old != nil {
    		l.end(c, CloseSuperseded)
    		old = nil
    	} else {
    		l.live[c.Peer()] = c
    	}
    	if l.closed {
  breaks: [SUBSTRATE-RECONNECT-004]

- name: failed-handshake-ends-what-is-live
  file: impl/substrate/link/accept.go
  find: |-
    if l.cfg.Failed != nil {
  replace: |-
    l.mu.Lock()
    		for _, live := range l.live {
    			l.end(live, CloseSuperseded)
    		}
    		l.mu.Unlock()
    		if l.cfg.Failed != nil {
  breaks: [SUBSTRATE-RECONNECT-004]

- name: head-goes-to-the-tail-on-a-new-connection
  file: impl/substrate/engine/resend.go
  find: |-
    for _, o := range e.heads() {
    		e.transmit(now, o)
  replace: |-
    for _, o := range e.heads() {
    		if s := e.touch(o); len(s.rows) > 1 {
    			s.rows = append(append([]*row{}, s.rows[1:]...), s.rows[0])
    			e.seat(o)
    		}
    		e.transmit(now, o)
  breaks: [SUBSTRATE-RECONNECT-005]

- name: outbox-is-turned-round-without-a-connection
  file: impl/substrate/engine/resend.go
  find: |-
    h := &e.touch(o).head
    		h.mode, h.resends
  replace: |-
    if s := e.touch(o); len(s.rows) > 2 {
    			turned := []*row{s.rows[0]}
    			for i := len(s.rows) - 1; i > 0; i-- {
    				turned = append(turned, s.rows[i])
    			}
    			s.rows = turned
    		}
    		h := &e.touch(o).head
    		h.mode, h.resends
  breaks: [SUBSTRATE-RECONNECT-005]

- name: store-loads-the-outboxes-of-all-peers
  file: impl/substrate/store/memory.go
  find: |-
    for _, r := range p.rows {
    		s.Rows = append(s.Rows, copyRow(r))
    	}
  replace: |-
    for _, q := range m.peers {
    		for _, r := range q.rows {
    			s.Rows = append(s.Rows, copyRow(r))
    		}
    	}
  breaks: [SUBSTRATE-RECONNECT-006]

- name: listener-takes-whoever-comes-for-a-peer-that-is-gone
  file: impl/substrate/listener.go
  find: |-
    s := l.peers[id]
    	if s != nil || l.closed
  replace: |-
    s := l.peers[id]
    	for _, other := range l.peers {
    		if s == nil && other.peer != nil {
    			// Only one whose id begins alike, so that it is the same peer each time, and none of the probe or of an earlier attempt.
    			if _, connected := other.peer.Connected(); !connected && len(id) > 22 && len(other.peer.remote) > 22 && other.peer.remote[:22] == id[:22] {
    				s = other
    			}
    		}
    	}
    	if s != nil || l.closed
  breaks: [SUBSTRATE-RECONNECT-006]

- name: call-without-a-connection-is-refused
  file: impl/substrate/engine/app.go
  find: |-
    if code == "" && e.calls[op.ID] != nil {
  replace: |-
    if code == "" && !e.up() {
    		code = wire.Busy
    	}
    	if code == "" && e.calls[op.ID] != nil {
  breaks: [SUBSTRATE-RECONNECT-005]

- name: call-without-a-connection-goes-before-the-others
  file: impl/substrate/engine/outbox.go
  find: 's.rows = append(s.rows, &row{Row: r, n: next(&e.order), at: now})'
  replace: |-
    s.rows = append(s.rows, &row{Row: r, n: next(&e.order), at: now})
    	if last := len(s.rows) - 1; last > 0 && !e.up() {
    		s.rows[last-1], s.rows[last] = s.rows[last], s.rows[last-1]
    	}
  breaks: [SUBSTRATE-RECONNECT-005]

- name: rows-that-were-never-sent-go-first-on-a-new-connection
  file: impl/substrate/engine/resend.go
  find: |-
    if a.transmitted() {
    				return -1
    			}
    			return 1
  replace: |-
    if a.transmitted() {
    				return 1
    			}
    			return -1
  breaks: [SUBSTRATE-RECONNECT-003]

- name: backoff-is-at-most-60-s
  file: impl/substrate/link/dial.go
  find: |-
    if b.n > 7 { // 250 ms times 2 to the 7th is above the limit
    		return backoffMost
    	}
    	return min(backoffMost, backoffFirst<<b.n)
  replace: |-
    if b.n > 7 {
    		return 2 * backoffMost
    	}
    	return min(2*backoffMost, backoffFirst<<b.n)
  breaks: [SUBSTRATE-RECONNECT-007]

- name: backoff-begins-at-500-ms
  file: impl/substrate/link/dial.go
  find: 'return min(backoffMost, backoffFirst<<b.n)'
  replace: 'return min(backoffMost, backoffFirst<<(b.n+1))'
  breaks: [SUBSTRATE-RECONNECT-007]

- name: backoff-is-the-longest-each-time
  file: impl/substrate/link/dial.go
  find: 'return rand.N(most + 1)'
  replace: 'return most - rand.N(most/4+1)'
  breaks: [SUBSTRATE-RECONNECT-007]

- name: backoff-begins-anew-with-each-connection
  file: impl/substrate/link/dial.go
  find: 'if lasted >= backoffReset {'
  replace: 'if lasted >= 0 {'
  breaks: [SUBSTRATE-RECONNECT-007]

- name: backoff-never-begins-anew
  file: impl/substrate/link/dial.go
  find: 'if lasted >= backoffReset {'
  replace: 'if lasted >= backoffReset && b.n == 0 {'
  breaks: [SUBSTRATE-RECONNECT-007]

- name: call-is-forgotten-with-the-connection
  file: impl/substrate/engine/resend.go
  find: 'e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true'
  replace: |-
    if e.met {
    		clear(e.calls)
    	}
    	e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true
  breaks: [DELIVERY-ANSWER-001]

- name: duplicate-panics
  file: impl/substrate/engine/receive.go
  find: |-
    e.duplicate(f, &x)
    	default:
    		if e.uncommitted(now, f, false) {
  replace: |-
    panic(x.Obj)
    	default:
    		if e.uncommitted(now, f, false) {
  breaks: [DELIVERY-CRASH-001]

- name: unanswered-ping-is-sent-again
  file: impl/substrate/link/keepalive.go
  find: 's.cut()'
  replace: 'timer.Reset(interval)'
  breaks: [DELIVERY-KEEPALIVE-001]

- name: calls-fail-with-the-connection
  file: impl/substrate/engine/resend.go
  find: 'e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true'
  replace: |-
    for id := range e.calls {
    		if e.met {
    			e.settle(id, Settle{Code: "unavailable"})
    		}
    	}
    	e.conn, e.remoteEpoch, e.met = c.ID, c.Epoch, true
  breaks: [DELIVERY-ACCEPT-001]
