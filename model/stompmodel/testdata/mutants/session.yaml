- name: subscriptions-unbounded
  file: model/stompmodel/sessionsend.go
  find: |-
    case len(s.subs) >= m.cfg.Limits.Subscriptions:
    		return s, because(SubscriptionCapacity, "STOMP-LIMIT-014")
  replace: ''

- name: transactions-unbounded
  file: model/stompmodel/sessionsend.go
  find: |-
    if len(s.txs) >= m.cfg.Limits.Transactions {
    		return s, because(TransactionCapacity, "STOMP-LIMIT-015")
    	}
  replace: ''

- name: receipts-unbounded
  file: model/stompmodel/sessionsend.go
  find: |-
    case len(s.receipts) >= m.cfg.Limits.Receipts:
    			return s, because(ReceiptCapacity, "STOMP-LIMIT-016")
  replace: ''

- name: deliveries-unbounded
  file: model/stompmodel/sessionreceive.go
  find: |-
    if len(s.deliveries) >= m.cfg.Limits.Deliveries {
    		return because(DeliveryCapacity, "STOMP-LIMIT-017")
    	}
  replace: ''

- name: subscribe-twice
  file: model/stompmodel/sessionsend.go
  find: |-
    case at >= 0:
    		return s, because(SubscriptionDuplicate, "STOMP-SUBSCRIBE-012")
  replace: ''

- name: reuse-unsettled
  file: model/stompmodel/sessionsend.go
  find: |-
    case slices.ContainsFunc(s.deliveries, func(d clientDelivery) bool { return d.sub == id }):
    		return s, because(Unsettled, "STOMP-SUBSCRIBE-013")
  replace: ''

- name: begin-twice
  file: model/stompmodel/sessionsend.go
  find: 'if tx == "" || slices.Contains(s.txs, tx) {'
  replace: 'if tx == "" {'

- name: receipt-twice
  file: model/stompmodel/sessionsend.go
  find: |-
    case s.receipt(id) >= 0:
    			return s, because(ReceiptPending, "STOMP-RECEIPT-003")
  replace: ''

- name: delivery-twice
  file: model/stompmodel/sessionreceive.go
  find: |-
    for _, other := range s.deliveries {
    		if s.key(other) != s.key(d) {
    			continue
    		}
    		if s.version == stompcodec.V12 {
    			return because(DeliveryDuplicate, "STOMP-SUBSCRIBE-015")
    		}
    		return because(DeliveryDuplicate, "STOMP-ACK-010")
    	}
  replace: ''

- name: auto-recorded
  file: model/stompmodel/sessionreceive.go
  find: |-
    if sub.mode == modeAuto {
    		return nil
    	}
    	ack, _ := s.value(f, "ack")
    	d := clientDelivery{sub: sub.id, messageID: id, ack: ack, mode: sub.mode}
    	if s.version == stompcodec.V12 && ack == "" {
    		return because(MessageAck, "STOMP-SUBSCRIBE-015")
    	}
  replace: |-
    ack, _ := s.value(f, "ack")
    	d := clientDelivery{sub: sub.id, messageID: id, ack: ack, mode: sub.mode}

- name: finish-forgets
  file: model/stompmodel/sessionack.go
  find: |-
    switch {
    		case d.tx != tx:
  replace: |-
    mine := d.tx == tx
    		switch {
    		case !mine, true:

- name: finish-all
  file: model/stompmodel/sessionack.go
  find: |-
    switch {
    		case d.tx != tx:
  replace: |-
    mine := d.tx == tx || d.tx != ""
    		switch {
    		case !mine:

- name: receipt-keeps-subscription
  file: model/stompmodel/sessionreceive.go
  find: 's.subs = slices.DeleteFunc(s.subs, func(sub clientSub) bool {'
  replace: |-
    s.subs = slices.DeleteFunc(s.subs, func(sub clientSub) bool {
    		return false

- name: any-receipt-unsubscribes
  file: model/stompmodel/sessionreceive.go
  find: 's.subs = slices.DeleteFunc(s.subs, func(sub clientSub) bool {'
  replace: |-
    s.subs = slices.DeleteFunc(s.subs, func(sub clientSub) bool {
    		return sub.leaving != ""

- name: any-receipt
  file: model/stompmodel/sessionreceive.go
  find: |-
    if at < 0 {
    		return because(BadReceipt, "STOMP-RECEIPT-005")
  replace: |-
    if at < 0 {
    		return nil
    		return because(BadReceipt, "STOMP-RECEIPT-005")

- name: oldest-receipt
  file: model/stompmodel/sessionreceive.go
  find: |-
    // STOMP-RECEIPT-004: in any order, one each.
    	bye := s.receipts[at].bye
  replace: |-
    at = 0
    	// STOMP-RECEIPT-004: in any order, one each.
    	bye := s.receipts[at].bye

- name: unsubscribe-at-once
  file: model/stompmodel/sessionsend.go
  find: |-
    if receipt != "" {
    		s.subs[at].leaving = receipt
    		return s, nil
    	}
  replace: ''

- name: unsubscribe-twice
  file: model/stompmodel/sessionsend.go
  find: |-
    if s.subs[at].leaving != "" {
    		return s, because(Unsubscribing, "STOMP-UNSUBSCRIBE-005")
    	}
  replace: ''

- name: unsubscribe-drops
  file: model/stompmodel/sessionsend.go
  find: |-
    // STOMP-UNSUBSCRIBE-004, STOMP-UNSUBSCRIBE-007. STOMP-UNSUBSCRIBE-008: deliveries stay.
    	if receipt != "" {
  replace: |-
    s.deliveries = slices.DeleteFunc(s.deliveries, func(d clientDelivery) bool { return d.sub == id })
    	// STOMP-UNSUBSCRIBE-004, STOMP-UNSUBSCRIBE-007. STOMP-UNSUBSCRIBE-008: deliveries stay.
    	if receipt != "" {

- name: leaving-deaf
  file: model/stompmodel/sessionreceive.go
  find: |-
    if at < 0 {
    		return bad
  replace: |-
    if at >= 0 && s.subs[at].leaving != "" {
    		at = -1
    	}
    	if at < 0 {
    		return bad

- name: unknown-message
  file: model/stompmodel/sessionreceive.go
  find: |-
    if at < 0 {
    		return bad
  replace: |-
    if at < 0 {
    		return nil
    		return bad

- name: overlap
  file: model/stompmodel/sessionack.go
  find: |-
    for _, i := range covered {
    		if i != at && s.deliveries[i].tx != "" {
    			return s, because(Overlap, "STOMP-ACK-009")
    		}
    	}
    	if tx != "" {
    		// STOMP-ACK-008: they stay pending.
    		for _, i := range covered {
  replace: |-
    if tx != "" {
    		// STOMP-ACK-008: they stay pending.
    		for _, i := range covered {
    			if s.deliveries[i].tx != "" {
    				continue
    			}

- name: staged-twice
  file: model/stompmodel/sessionack.go
  find: |-
    if s.deliveries[at].tx != "" {
    		return s, because(Staged, "STOMP-ACK-008")
    	}
  replace: ''

- name: staging-settles
  file: model/stompmodel/sessionack.go
  find: |-
    tx, err := m.inTransaction(s, f)
    	if err != nil {
    		return s, err
    	}
    	at := s.named(f)
    	if at < 0 {
    		return s, because(AckID, "STOMP-ACK-006")
    	}
    	covered := m.covers(s, at)
    	if s.deliveries[at].tx != "" {
    		return s, because(Staged, "STOMP-ACK-008")
    	}
    	for _, i := range covered {
    		if i != at && s.deliveries[i].tx != "" {
    			return s, because(Overlap, "STOMP-ACK-009")
    		}
    	}
    	if tx != "" {
    		// STOMP-ACK-008: they stay pending.
    		for _, i := range covered {
    			s.deliveries[i].tx = tx
    		}
    		return s, nil
  replace: |-
    _, err := m.inTransaction(s, f)
    	if err != nil {
    		return s, err
    	}
    	at := s.named(f)
    	if at < 0 {
    		return s, because(AckID, "STOMP-ACK-006")
    	}
    	covered := m.covers(s, at)
    	if s.deliveries[at].tx != "" {
    		return s, because(Staged, "STOMP-ACK-008")
    	}
    	for _, i := range covered {
    		if i != at && s.deliveries[i].tx != "" {
    			return s, because(Overlap, "STOMP-ACK-009")
    		}

- name: individual-covers
  file: model/stompmodel/sessionack.go
  find: 'cumulative := s.deliveries[at].mode == modeClient'
  replace: 'cumulative := true'

- name: cross-settles
  file: model/stompmodel/sessionack.go
  find: |-
    for i, d := range s.deliveries[:at] {
    		if cumulative && d.sub == s.deliveries[at].sub {
  replace: |-
    for i := range s.deliveries[:at] {
    		if cumulative {

- name: unknown-transaction
  file: model/stompmodel/sessionsend.go
  find: |-
    tx, ok := s.value(f, "transaction")
    	if ok && !slices.Contains(s.txs, tx) {
    		return "", because(TransactionUnknown, "STOMP-TX-007")
    	}
  replace: 'tx, _ := s.value(f, "transaction")'

- name: no-destination
  file: model/stompmodel/sessionsend.go
  find: |-
    if dest, _ := s.value(f, "destination"); dest == "" {
    		return s, because(NoDestination, "STOMP-SEND-005")
    	}
  replace: ''

- name: closed-sends
  file: model/stompmodel/sessionstep.go
  find: |-
    case s.phase == SessionClosed:
    		return "", because(IsClosed, "STOMP-CLIENT-010")
  replace: ''

- name: early-send
  file: model/stompmodel/sessionstep.go
  find: |-
    case s.phase == SessionConnecting:
    		return "", because(NotConnected, "STOMP-CONNECT-016")
  replace: ''

- name: connect-active
  file: model/stompmodel/sessionsend.go
  find: 's.phase, s.offered, s.can, s.want = SessionConnecting, offered, can, want'
  replace: |-
    s.phase, s.offered, s.can, s.want = SessionConnecting, offered, can, want
    	s.phase, s.connected, s.version = SessionActive, true, stompcodec.V12

- name: disconnect-stays
  file: model/stompmodel/sessionsend.go
  find: 'return s.closed(), nil'
  replace: |-
    return s, nil
    		return s.closed(), nil

- name: bye-stays
  file: model/stompmodel/sessionreceive.go
  find: |-
    bye := s.receipts[at].bye
    	s.receipts = slices.Delete(s.receipts, at, at+1)
    	// STOMP-UNSUBSCRIBE-006
    	s.subs = slices.DeleteFunc(s.subs, func(sub clientSub) bool {
    		return sub.leaving == id && id != ""
    	})
    	// STOMP-DISCONNECT-005
    	if bye {
    		*s = s.closed()
    	}
  replace: |-
    s.receipts = slices.Delete(s.receipts, at, at+1)
    	// STOMP-UNSUBSCRIBE-006
    	s.subs = slices.DeleteFunc(s.subs, func(sub clientSub) bool {
    		return sub.leaving == id && id != ""
    	})
    	// STOMP-DISCONNECT-005

- name: any-receipt-closes
  file: model/stompmodel/sessionreceive.go
  find: 'if bye {'
  replace: 'if bye || s.phase == SessionDisconnecting {'

- name: server-error-goes-on
  file: model/stompmodel/sessionreceive.go
  find: |-
    case f.Command == "ERROR":
    		*s = s.closed()
  replace: 'case f.Command == "ERROR":'

- name: frames-after-end
  file: model/stompmodel/sessionreceive.go
  find: 'if over != nil {'
  replace: |-
    if over != nil {
    			continue

- name: fault-keeps-events
  file: model/stompmodel/sessionreceive.go
  find: |-
    // STOMP-CLIENT-006: closed, cleared, and none of the events so far.
    	return s.closed(), nil, f
  replace: |-
    // STOMP-CLIENT-006: closed, cleared, and no events.
    	return s.closed(), events, f

- name: fresh-stays
  file: model/stompmodel/sessionreceive.go
  find: |-
    // STOMP-CLIENT-006: closed, cleared, and none of the events so far.
    	return s.closed(), nil, f
  replace: |-
    // STOMP-CLIENT-006: closed, cleared, and no events.
    	events = nil
    	if s.phase == SessionFresh {
    		return s, events, f
    	}
    	return s.closed(), events, f

- name: fail-keeps-receipts
  file: model/stompmodel/sessionstep.go
  find: |-
    // STOMP-CLIENT-005
    	return s.closed()
  replace: |-
    // STOMP-CLIENT-005
    	after := s.closed()
    	after.receipts = s.receipts
    	return after

- name: end-stays
  file: model/stompmodel/sessionstep.go
  find: 'after := s.closed()'
  replace: |-
    after := s.closed()
    	after = s

- name: refusal-registers
  file: model/stompmodel/sessionstep.go
  find: |-
    if err != nil {
    		return refused, "", err
  replace: |-
    if err != nil {
    		if id, ok := s.value(f, "receipt"); ok && s.phase == SessionActive {
    			refused.receipts = append(refused.receipts, clientReceipt{id: id})
    		}
    		return refused, "", err

- name: refusal-stops-time
  file: model/stompmodel/sessionstep.go
  find: 'refused.now = now'
  replace: ''

- name: regression-tolerated
  file: model/stompmodel/sessionstep.go
  find: 'if err := s.accept(now, "STOMP-CLOCK-003"); err != nil {'
  replace: |-
    if err := s.accept(now, "STOMP-CLOCK-003"); err != nil {
    		return s, "", err

- name: tick-keeps-time
  file: model/stompmodel/sessionstep.go
  find: |-
    if err := s.accept(now, "STOMP-CLOCK-003"); err != nil {
    		return s.closed(), "", err
    	}
    	// STOMP-CLOCK-006, STOMP-HEARTBEAT-016: nothing but the time outside Active, and in 1.0 the intervals are 0.
    	if s.phase != SessionActive {
    		return s, "", nil
    	}
    	// STOMP-HEARTBEAT-011: strictly greater. STOMP-HEARTBEAT-013: before any beat.
    	limit := s.expectEvery + m.cfg.Tolerance
    	if s.expectEvery > 0 && now-s.received > limit {
    		return s.closed(), "", because(TimedOut, "STOMP-HEARTBEAT-011")
    	}
    	// STOMP-HEARTBEAT-010: at exactly the interval.
    	if s.sendEvery == 0 || now-s.sent < s.sendEvery {
    		return s, "", nil
    	}
    	// STOMP-HEARTBEAT-015: recorded as sent. STOMP-HEARTBEAT-013, STOMP-HEARTBEAT-006: one LF, however late.
    	s.sent = now
    	return s, "\n", nil
  replace: |-
    was := s.now
    	if err := s.accept(now, "STOMP-CLOCK-003"); err != nil {
    		return s.closed(), "", err
    	}
    	s.now = was
    	// STOMP-CLOCK-006, STOMP-HEARTBEAT-016: nothing but the time outside Active, and in 1.0 the intervals are 0.
    	if s.phase != SessionActive {
    		return s, "", nil
    	}
    	// STOMP-HEARTBEAT-011: strictly greater. STOMP-HEARTBEAT-013: before any beat.
    	limit := s.expectEvery + m.cfg.Tolerance
    	if s.expectEvery > 0 && now-s.received > limit {
    		octets := ""
    		return s.closed(), octets, because(TimedOut, "STOMP-HEARTBEAT-011")
    	}
    	// STOMP-HEARTBEAT-010: at exactly the interval.
    	every := s.sendEvery
    	if every == 0 || now-s.sent < every {
    		return s, "", nil
    	}
    	// STOMP-HEARTBEAT-015: recorded as sent. STOMP-HEARTBEAT-013, STOMP-HEARTBEAT-006: one LF, however late.
    	octets := "\n"
    	s.sent = now
    	return s, octets, nil

- name: any-version
  file: model/stompmodel/sessionreceive.go
  find: |-
    if version != stompcodec.V12 {
    			return because(VersionStrict, "STOMP-NEGOTIATE-007")
    		}
    	} else {
    		// STOMP-NEGOTIATE-008: a missing version counts as 1.0.
    		if !ok {
    			version = stompcodec.V10
    		}
    		if !slices.Contains(s.offered, version) {
    			return because(VersionOffered, "STOMP-NEGOTIATE-008")
  replace: |-
    } else {
    		// STOMP-NEGOTIATE-008: a missing version counts as 1.0.
    		if !ok {
    			version = stompcodec.V10

- name: beats-in-10
  file: model/stompmodel/sessionreceive.go
  find: 'if !ok || version == stompcodec.V10 {'
  replace: 'if !ok {'

- name: beat-disconnecting
  file: model/stompmodel/sessionstep.go
  find: 'if s.phase != SessionActive {'
  replace: 'if s.phase != SessionActive && s.phase != SessionDisconnecting {'

- name: late-beat
  file: model/stompmodel/sessionstep.go
  find: 'if s.sendEvery == 0 || now-s.sent < s.sendEvery {'
  replace: |-
    every := s.sendEvery
    	if every > 0 {
    		every++
    	}
    	if every == 0 || now-s.sent < every {

- name: two-beats
  file: model/stompmodel/sessionstep.go
  find: |-
    return s.closed(), "", because(TimedOut, "STOMP-HEARTBEAT-011")
    	}
    	// STOMP-HEARTBEAT-010: at exactly the interval.
    	if s.sendEvery == 0 || now-s.sent < s.sendEvery {
    		return s, "", nil
    	}
    	// STOMP-HEARTBEAT-015: recorded as sent. STOMP-HEARTBEAT-013, STOMP-HEARTBEAT-006: one LF, however late.
    	s.sent = now
    	return s, "\n", nil
  replace: |-
    octets := ""
    		return s.closed(), octets, because(TimedOut, "STOMP-HEARTBEAT-011")
    	}
    	// STOMP-HEARTBEAT-010: at exactly the interval.
    	every := s.sendEvery
    	if every == 0 || now-s.sent < every {
    		return s, "", nil
    	}
    	// STOMP-HEARTBEAT-015: recorded as sent. STOMP-HEARTBEAT-013, STOMP-HEARTBEAT-006: one LF, however late.
    	octets := "\n"
    	if now-s.sent >= 2*every {
    		octets = "\n\n"
    	}
    	s.sent = now
    	return s, octets, nil

- name: dead-at-bound
  file: model/stompmodel/sessionstep.go
  find: 'limit := s.expectEvery + m.cfg.Tolerance'
  replace: |-
    limit := s.expectEvery + m.cfg.Tolerance
    	limit--

- name: timeout-beats
  file: model/stompmodel/sessionstep.go
  find: 'return s.closed(), "", because(TimedOut, "STOMP-HEARTBEAT-011")'
  replace: |-
    octets := ""
    		octets = "\n"
    		return s.closed(), octets, because(TimedOut, "STOMP-HEARTBEAT-011")

- name: send-keeps-timer
  file: model/stompmodel/sessionstep.go
  find: |-
    if s.phase != SessionClosed {
    		s.sent = now
    	}
  replace: ''

- name: empty-refreshes
  file: model/stompmodel/sessionreceive.go
  find: |-
    if some {
    		s.received = now
    	}
  replace: 's.received = now'

- name: bye-forgotten
  file: model/stompmodel/sessionsend.go
  find: |-
    if asked {
    		s.receipts = append(s.receipts, clientReceipt{id: id, bye: f.Command == "DISCONNECT"})
  replace: |-
    if asked && f.Command != "DISCONNECT" {
    		s.receipts = append(s.receipts, clientReceipt{id: id, bye: f.Command == "DISCONNECT"})

- name: regression-counts
  file: model/stompmodel/sessionstep.go
  find: 'if err := s.accept(now, "STOMP-CLOCK-002"); err != nil {'
  replace: |-
    if err := s.accept(now, "STOMP-CLOCK-002"); err != nil {
    		before.now = max(now, 0)
