- name: client-wire-connect-has-no-host
  file: impl/stomp/client/config.go
  find: 'return s, octets, nil'
  replace: 'return s, []byte(strings.Replace(string(octets), "\nhost:"+host+"\n", "\n", 1)), nil'
  breaks: [STOMP-CONNECT-001]

- name: client-wire-connect-is-stomp
  file: impl/stomp/client/config.go
  find: 'frame.New(frame.CONNECT, "accept-version"'
  replace: 'frame.New(frame.STOMP, "accept-version"'
  breaks: [STOMP-CONNECT-006]

- name: client-wire-connect-asks-for-a-receipt
  file: impl/stomp/client/config.go
  find: 'return s, octets, nil'
  replace: 'return s, []byte(strings.Replace(string(octets), "\n", "\nreceipt:connect\n", 1)), nil'
  breaks: [STOMP-CONNECT-003]

- name: client-wire-connect-lists-the-highest-version-first
  file: impl/stomp/client/config.go
  find: 'return s, octets, nil'
  replace: 'return s, []byte(strings.Replace(string(octets), "1.0,1.1,1.2", "1.2,1.1,1.0", 1)), nil'
  breaks: [STOMP-NEGOTIATE-001]

- name: client-wire-connect-lists-versions-with-spaces
  file: impl/stomp/client/config.go
  find: 'return s, octets, nil'
  replace: 'return s, []byte(strings.Replace(string(octets), "1.0,1.1,1.2", "1.0, 1.1, 1.2", 1)), nil'
  breaks: [STOMP-NEGOTIATE-001]

- name: client-wire-connect-is-sent-twice
  file: impl/stomp/client/config.go
  find: 'return s, octets, nil'
  replace: 'return s, append(octets, octets...), nil'
  breaks: [STOMP-CONNECT-019]

- name: client-wire-error-is-a-session
  file: impl/stomp/client/dial.go
  find: |
    func() { c.waiters.connect = nil })
    	if err == nil {
    		// STOMP-WAIT-018
    		c.mu.Lock()
    		err = c.err
  replace: |
    func() { c.waiters.connect = nil })
    	if e := (*Error)(nil); errors.As(err, &e) && e.Code == BrokerError {
    		err = nil
    	}
    	if err == nil {
    		c.mu.Lock()
  breaks: [STOMP-CONNECT-018]

- name: client-wire-slow-connected-is-not-awaited
  file: impl/stomp/client/dial.go
  find: |
    _, err := c.await(ctx, op, w, 0, func() { c.waiters.connect = nil })
  replace: |
    brief, cancel := context.WithTimeout(ctx, 4*c.timing.Tick)
    	defer cancel()
    	_, err := c.await(brief, op, w, 0, func() { c.waiters.connect = nil })
    	if brief.Err() != nil {
    		err = nil
    	}
  breaks: [STOMP-CONNECT-018]

- name: client-wire-connected-needs-a-session-header
  file: impl/stomp/session/connect.go
  find: 'name, present := f.Get("version")'
  replace: |-
    if _, ok := f.Get("session"); !ok {
    		return problem(OpReceive, ReasonUnexpectedConnecting, "CONNECTED without a session")
    	}
    	name, present := f.Get("version")
  breaks: [STOMP-CONNECT-018]

- name: client-wire-connected-has-known-headers-only
  file: impl/stomp/session/connect.go
  find: 'name, present := f.Get("version")'
  replace: |-
    for _, h := range f.Headers {
    		switch h.Name {
    		case "version", "session", "server", "heart-beat":
    		default:
    			return problem(OpReceive, ReasonUnexpectedConnecting, "CONNECTED with a header %.40q", h.Name)
    		}
    	}
    	name, present := f.Get("version")
  breaks: [STOMP-HDR-012]

- name: client-wire-error-has-known-headers-only
  file: impl/stomp/session/receive.go
  find: '// STOMP-ERROR-006: a receipt-id in it answers nothing.'
  replace: |-
    if _, ok := f.Get("x-server"); ok {
    			return 0, problem(OpReceive, ReasonUnexpected, "ERROR with a header of the server's own")
    		}
  breaks: [STOMP-HDR-012]

- name: client-wire-bodies-are-text-by-default
  file: impl/stomp/client/delivery.go
  find: 'func (d *Delivery) Body() []byte { return d.frame.Body }'
  replace: |-
    func (d *Delivery) Body() []byte {
    	if _, ok := d.frame.Get("content-type"); !ok {
    		return []byte(string([]rune(string(d.frame.Body))))
    	}
    	return d.frame.Body
    }
  breaks: [STOMP-HDR-015]

- name: client-wire-escapes-by-1.2-before-it-is-chosen
  file: impl/stomp/session/connect.go
  find: 's.version, s.enc.Version = v, v'
  replace: 's.version, s.enc.Version = v, max(v, frame.V11)'
  breaks: [STOMP-NEGOTIATE-009]

- name: client-wire-reads-by-the-highest-version
  file: impl/stomp/session/receive.go
  find: 'decoded, err := s.dec.Feed(chunk)'
  replace: |-
    if s.state == Active {
    		s.dec.SetVersion(frame.V12)
    	}
    	decoded, err := s.dec.Feed(chunk)
  breaks: [STOMP-NEGOTIATE-009]

- name: client-wire-beats-are-not-looked-after
  file: impl/stomp/client/alarm.go
  find: 'if c.err != nil || c.session.Next() == heartbeat.Never {'
  replace: 'if c.err != nil || c.session.Next() == heartbeat.Never || c.session.Next() > c.now()+c.timing.Tick.Milliseconds() {'
  breaks: [STOMP-HEARTBEAT-005]

- name: client-wire-beats-wait-for-something-to-write
  file: impl/stomp/client/alarm.go
  find: |
    c.push(false)
  replace: ''
  breaks: [STOMP-HEARTBEAT-005]

- name: client-wire-one-id-for-each-destination
  file: impl/stomp/session/subscription.go
  find: |-
    sub := s.subs[id]
    	// STOMP-SUBSCRIBE-003
  replace: |-
    sub := s.subs[id]
    	if sub != nil && sub.phase == open && sub.destination != dest {
    		sub = nil
    	}
    	// STOMP-SUBSCRIBE-003
  breaks: [STOMP-SUBSCRIBE-003]

- name: client-wire-messages-go-by-destination
  file: impl/stomp/client/dispatch.go
  find: |
    return c.subs[id]
  replace: |
    d := c.value(f, "destination")
    	for other, s := range c.subs {
    		if s.destination == d && other < id {
    			id = other
    		}
    	}
    	return c.subs[id]
  breaks: [STOMP-SUBSCRIBE-016]

- name: client-wire-messages-of-another-destination-are-nobodys
  file: impl/stomp/client/dispatch.go
  find: |
    return c.subs[id]
  replace: |
    if s := c.subs[id]; s != nil && s.destination == c.value(f, "destination") {
    		return s
    	}
    	return nil
  breaks: [STOMP-SUBSCRIBE-016]

- name: client-wire-crossing-message-ends-all-in-1.0
  file: impl/stomp/client/dispatch.go
  find: |
    return c.subs[id]
  replace: |
    if c.session.Version() == frame.V10 && len(c.leaving) > 0 {
    		c.stop(exceeded("receive", "events", 0, 1), severed)
    		return nil
    	}
    	return c.subs[id]
  breaks: [STOMP-SUBSCRIBE-019]

- name: client-wire-unsubscribe-by-destination
  file: impl/stomp/session/subscription.go
  find: |-
    id, _ := s.value(f, "id")
    	sub := s.subs[id]
    	// STOMP-UNSUBSCRIBE-001
  replace: |-
    id, ok := s.value(f, "id")
    	sub := s.subs[id]
    	if d, _ := s.value(f, "destination"); !ok {
    		for _, other := range s.subs {
    			if other.destination == d {
    				sub = other
    			}
    		}
    	}
    	// STOMP-UNSUBSCRIBE-001
  breaks: [STOMP-UNSUBSCRIBE-001]

- name: client-wire-ack-of-1.0-has-an-id
  file: impl/stomp/client/delivery.go
  find: |-
    // STOMP-ACK-001
    		f.Headers = append(f.Headers, frame.Header{Name: "message-id"
  replace: 'f.Headers = append(f.Headers, frame.Header{Name: "id"'
  breaks: [STOMP-ACK-001]

- name: client-wire-ack-of-1.1-does-not-name-the-subscription
  file: impl/stomp/client/delivery.go
  find: ', frame.Header{Name: "subscription", Value: s.id}'
  replace: ''
  breaks: [STOMP-ACK-002]

- name: client-wire-ack-of-1.2-names-the-message-id
  file: impl/stomp/client/delivery.go
  find: 'id, _ := message.Get("ack")'
  replace: 'id, _ := message.Get("message-id")'
  breaks: [STOMP-ACK-003]

- name: client-wire-acks-are-those-of-1.2
  file: impl/stomp/client/dial.go
  find: 'c.version = c.session.Version()'
  replace: 'c.version = max(c.session.Version(), 2)'
  breaks: [STOMP-ACK-001, STOMP-ACK-002]

- name: client-wire-single-acks-are-left-to-the-server
  file: impl/stomp/client/delivery.go
  find: 'if err := c.one(ctx, op, f); err != nil {'
  replace: |-
    if d.subscription.ack == AckIndividual && command == frame.ACK && transaction == "" {
    		d.settled.Store(true)
    		return nil
    	}
    	if err := c.one(ctx, op, f); err != nil {
  breaks: [STOMP-ACK-004]

- name: client-wire-nack-in-1.0
  file: impl/stomp/session/send.go
  find: 'out, err := s.enc.Append(dst, f)'
  replace: |-
    enc := s.enc
    	if f.Command == frame.NACK {
    		enc.Version = max(enc.Version, frame.V11)
    	}
    	out, err := enc.Append(dst, f)
  breaks: [STOMP-NACK-001]

- name: client-wire-transaction-begins-again-when-nothing-is-staged
  file: impl/stomp/session/transaction.go
  find: 'if s.transactions[id] != nil {'
  replace: 'if tx := s.transactions[id]; tx != nil && tx.last != nil {'
  breaks: [STOMP-TX-002]

- name: client-wire-receipts-come-in-order
  file: impl/stomp/client/dispatch.go
  find: |
    if !ok {
    		return false
    	}
  replace: |
    if !ok {
    		return false
    	}
    	for other, earlier := range c.waiters.receipts {
    		if earlier.number < w.number {
    			id, w = other, earlier
    		}
    	}
  breaks: [STOMP-RECEIPT-007]

- name: client-wire-receipts-are-not-awaited
  file: impl/stomp/client/receipt.go
  find: |-
    case p.w.ready == nil:
    		p.w.ready = make(chan struct{}, 1)
    	}
    	c.unlock()
  replace: |-
    case p.w.ready == nil:
    		defer c.unlock()
    		return nil
    	}
    	c.unlock()
  breaks: [STOMP-RECEIPT-007]
