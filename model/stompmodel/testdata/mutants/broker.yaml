- name: redeliver-settled
  file: model/stompmodel/brokerdeliver.go
  find: 'case h.settled:'
  replace: |-
    case h.settled:
    		return s, true
    	case h.settled:

- name: two-hands
  file: model/stompmodel/brokerdeliver.go
  find: |-
    stop := func(t *BrokerState) bool { return free(t) || t.messages[mi].hands[i].settled }
    	switch {
  replace: |-
    stop := func(t *BrokerState) bool { return free(t) || t.messages[mi].hands[i].settled }
    	switch {
    	case !h.settled:
    		return s, true

- name: lose-unsettled
  file: model/stompmodel/brokerwork.go
  find: 'm.sure = b.cfg.Redelivers && m.sure'
  replace: |-
    m.sure = b.cfg.Redelivers && m.sure
    			m.state = void

- name: deliver-after-unsubscribe
  file: model/stompmodel/brokerdeliver.go
  find: |-
    if b.cfg.Explicit && sub.closing {
    		return true
    	}
  replace: ''
- name: deliver-after-unsubscribe
  file: model/stompmodel/brokerreceive.go
  find: 'ses.subs = slices.Delete(ses.subs, j, j+1)'
  replace: ''

- name: early-publish
  file: model/stompmodel/brokerwork.go
  find: 'm.state, m.txn = staged, t.n'
  replace: |-
    m.state, m.txn = staged, t.n
    	b.publish(s, m)

- name: half-commit
  file: model/stompmodel/brokerwork.go
  find: |-
    for _, f := range t.frames {
    		if f.Command != "SEND" {
    			about = append(about, b.settle(s, si, f)...)
    			continue
    		}
    		m := s.edit(s.message(f.Body))
    		m.committed = true
  replace: |-
    for i, f := range t.frames {
    		if f.Command != "SEND" {
    			about = append(about, b.settle(s, si, f)...)
    			continue
    		}
    		m := s.edit(s.message(f.Body))
    		m.committed = true
    		if i > 0 {
    			continue
    		}

- name: abort-publishes
  file: model/stompmodel/brokerwork.go
  find: 'm.state, m.aborted = void, true'
  replace: |-
    m.state, m.aborted = void, true
    		b.publish(s, m)

- name: early-tx-ack
  file: model/stompmodel/brokerack.go
  find: |-
    }
    	return nil
  replace: |-
    }
    	return b.settle(s, si, f)
    	return nil

- name: cross-subscriptions
  file: model/stompmodel/brokerack.go
  find: 'case h.n != named.n:'
  replace: ''

- name: cumulative-individual
  file: model/stompmodel/brokerack.go
  find: 'cumulative := named.mode == "client" && b.version(s.sessions[si].conn) != stompcodec.V10'
  replace: |-
    cumulative := named.mode == "client" && b.version(s.sessions[si].conn) != stompcodec.V10
    	cumulative = true

- name: nack-too-far
  file: model/stompmodel/brokerack.go
  find: 'case h.at > named.at:'
  replace: 'case h.at > named.at && !(f.Command == "NACK"):'

- name: unknown-ack-settles
  file: model/stompmodel/brokerack.go
  find: |-
    return nil
    	}
    	hi := s.messages[mi].held(si, f.ID)
    	if hi >= 0 && s.messages[mi].hands[hi].at != f.n {
    		b.stale(s, mi, hi)
    		hi = -1
    	}
    	if hi < 0 {
    		// STOMP-ACK-005: an identifier that matches nothing settles nothing.
  replace: |-
    for i := range s.messages {
    			if j := s.messages[i].held(si, ""); j >= 0 {
    				return []cover{{i, j}}
    			}
    		}
    		return nil
    	}
    	hi := s.messages[mi].held(si, f.ID)
    	if hi >= 0 && s.messages[mi].hands[hi].at != f.n {
    		b.stale(s, mi, hi)
    		hi = -1
    	}
    	if hi < 0 {
    		// STOMP-ACK-005: an identifier that matches nothing settles nothing.
    		for i := range s.messages {
    			if j := s.messages[i].held(si, ""); j >= 0 {
    				return []cover{{i, j}}
    			}
    		}

- name: early-receipt
  file: model/stompmodel/brokerreceive.go
  find: 't, ok := b.advance(s, si, func(t *BrokerState) bool { return len(t.sessions[si].inbox) == left })'
  replace: |-
    t := s.clone()
    		t.sessions[si].answered = append(t.sessions[si].answered, f.Receipt)
    		if !yield(t, Output{Conn: ses.conn, Command: "RECEIPT", ReceiptID: f.Receipt}) {
    			return false
    		}
    		t, ok := b.advance(s, si, func(t *BrokerState) bool { return len(t.sessions[si].inbox) == left })

- name: two-receipts
  file: model/stompmodel/brokerreceive.go
  find: 'ses.owed = slices.Delete(ses.owed, i, i+1)'
  replace: ''

- name: wrong-receipt
  file: model/stompmodel/brokerreceive.go
  find: 'return yield(t, Output{Conn: ses.conn, Command: "RECEIPT", ReceiptID: o.frame.Receipt})'
  replace: |-
    text := o.frame.Receipt
    	text += "?"
    	ses.answered[len(ses.answered)-1] = text
    	return yield(t, Output{Conn: ses.conn, Command: "RECEIPT", ReceiptID: text})

- name: silent-failure
  file: model/stompmodel/brokerwork.go
  find: |-
    if mustFail(b.version(ses.conn), f.ClientFrame) {
    		return false
    	}
  replace: ''

- name: error-goes-on
  file: model/stompmodel/brokerreceive.go
  find: |-
    if ses.phase == doomed {
    		// STOMP-ERROR-001, STOMP-ERROR-002
    		b.close(s, si, yield)
    		return
    	}
  replace: ''

- name: wrong-error-id
  file: model/stompmodel/brokerfail.go
  find: 'if !b.fail(s, si, f, f.Receipt, yield) {'
  replace: |-
    id := f.Receipt
    		id += "?"
    		if !b.fail(s, si, f, id, yield) {

- name: early-frames
  file: model/stompmodel/brokerreceive.go
  find: |-
    conn := ses.conn
    	if ses.phase == gone {
    		return
    	}
    	if ses.phase == connecting {
    		// STOMP-CONNECT-007: CONNECTED before anything else.
    		t := s.clone()
    		t.sessions[si].phase = open
    		t.sessions[si].greeted++
    		_ = yield(t, Output{Conn: conn, Command: "CONNECTED"}) && b.errors(s, si, yield) && b.close(s, si, yield)
  replace: 'if ses.phase == gone {'
- name: early-frames
  file: model/stompmodel/brokerstep.go
  find: 'if len(ses.inbox) == 0 || ses.ended || ses.phase == doomed || ses.phase == connecting {'
  replace: 'if len(ses.inbox) == 0 || ses.ended || ses.phase == doomed {'

- name: two-connected
  file: model/stompmodel/brokerreceive.go
  find: 'every := seen == (Output{})'
  replace: |-
    if ses.greeted < 2 {
    		t := s.clone()
    		t.sessions[si].greeted++
    		yield(t, Output{Conn: conn, Command: "CONNECTED"})
    	}
    	every := seen == (Output{})

- name: wrong-subscription
  file: model/stompmodel/brokerdeliver.go
  find: |-
    if m.dest != sub.dest && !letter {
    			continue
    		}
  replace: ''

- name: body
  file: model/stompmodel/brokerdeliver.go
  find: 'out := Output{Conn: ses.conn, Command: "MESSAGE", Subscription: sub.id, Destination: sub.dest, Body: m.body}'
  replace: |-
    out := Output{Conn: ses.conn, Command: "MESSAGE", Subscription: sub.id, Destination: sub.dest, Body: m.body}
    	out.Body += "?"
