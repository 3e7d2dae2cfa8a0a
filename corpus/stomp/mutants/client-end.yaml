- name: client-end-ticks-are-slow
  file: impl/stomp/client/rules.go
  find: 'Tick: 25 * time.Millisecond'
  replace: 'Tick: 250 * time.Millisecond'
  breaks: [STOMP-CLOCK-007]

- name: client-end-longest-tick-is-too-long
  file: impl/stomp/client/config.go
  find: 'd >= time.Millisecond && d <= longest'
  replace: 'd >= time.Millisecond && d < longest'
  breaks: [STOMP-CLOCK-007]

- name: client-end-connecting-takes-as-long-as-a-receipt
  file: impl/stomp/client/dial.go
  find: 'after := c.timing().Connect'
  replace: 'after := c.timing().Receipt'
  breaks: [STOMP-CLOCK-007]

- name: client-end-unanswered-disconnect-leaves-it-open
  file: impl/stomp/client/receipt.go
  find: |
    c.shutDown(severed)
  replace: |
    if err == nil {
    		c.shutDown(severed)
    	}
  breaks: [STOMP-DISCONNECT-007]

- name: client-end-disconnect-asks-for-no-receipt
  file: impl/stomp/client/receipt.go
  find: 'err := c.confirm(ctx, "disconnect", overhead, func(d *draft) { d.frame.Command = frame.DISCONNECT })'
  replace: 'err := c.SendFrame(frame.New(frame.DISCONNECT))'
  breaks: [STOMP-DISCONNECT-001]

- name: client-end-disconnect-does-not-wait
  file: impl/stomp/client/receipt.go
  find: 'err := c.confirm(ctx, "disconnect", overhead, func(d *draft) { d.frame.Command = frame.DISCONNECT })'
  replace: |-
    c.mu.Lock()
    	err := c.request(ctx, "disconnect", new(Pending), overhead, func(d *draft) { d.frame.Command = frame.DISCONNECT })
    	c.push(true)
    	c.unlock()
  breaks: [STOMP-DISCONNECT-001]

- name: client-end-disconnect-waits-out-its-time
  file: impl/stomp/client/receipt.go
  find: |
    c.shutDown(severed)
  replace: |
    if err != nil {
    		time.Sleep(c.timing.Receipt)
    	}
    	c.shutDown(severed)
  breaks: [STOMP-ERROR-005]

- name: client-end-disconnect-aborts-what-is-open
  file: impl/stomp/client/writer.go
  find: |
    case frame.DISCONNECT:
  replace: |
    case frame.DISCONNECT:
    		c.out = append(c.out, "ABORT\ntransaction:assay-t1\n\n\x00"...)
  breaks: [STOMP-DISCONNECT-002]

- name: client-end-sends-go-on-while-disconnecting
  file: impl/stomp/session/send.go
  find: |-
    // STOMP-DISCONNECT-002, STOMP-DISCONNECT-005
    		return
  replace: |-
    if f.Command == frame.SEND {
    			return s.message(f)
    		}
    		return
  breaks: [STOMP-DISCONNECT-002]

- name: client-end-failed-write-is-ignored
  file: impl/stomp/client/writer.go
  find: 'c.jam(&ConnectionError{Op: "write", Cause: err})'
  replace: 'c.role = idle'
  breaks: [STOMP-CLIENT-004]

- name: client-end-failed-write-is-tried-again
  file: impl/stomp/client/writer.go
  find: |
    err := c.transport.write(batch, ends, within, c.wrote)
  replace: |
    err := c.transport.write(batch, ends, within, c.wrote)
    		if err != nil {
    			err = c.transport.write(batch, ends, within, c.wrote)
    		}
  breaks: [STOMP-CLIENT-004]

- name: client-end-lost-connection-is-replaced
  file: impl/stomp/client/dial.go
  find: |-
    return connect(ctx, cfg, t, s, octets)
    }

    // New
  replace: |-
    c, err := connect(ctx, cfg, t, s, octets)
    	if err == nil {
    		go func() {
    			<-c.done
    			if e := (*ConnectionError)(nil); errors.As(c.Err(), &e) {
    				_, _ = Dial(context.Background(), address, cfg)
    			}
    		}()
    	}
    	return c, err
    }

    // New
  breaks: [STOMP-CLIENT-010]

- name: client-end-refused-connection-is-tried-again
  file: impl/stomp/client/dial.go
  find: |-
    return connect(ctx, cfg, t, s, octets)
    }

    // New
  replace: |-
    c, err := connect(ctx, cfg, t, s, octets)
    	if err != nil && ctx.Err() == nil {
    		if t, err := a.dial(ctx, &cfg); err == nil {
    			if s, octets, err := cfg.open(host); err == nil {
    				return connect(ctx, cfg, t, s, octets)
    			}
    		}
    	}
    	return c, err
    }

    // New
  breaks: [STOMP-CLIENT-010]

- name: client-end-bodies-are-made-text
  file: impl/stomp/client/send.go
  find: 'd.frame.Command, d.frame.Body = frame.SEND, m.Body'
  replace: |-
    d.frame.Command, d.frame.Body = frame.SEND, m.Body
    	if m.ContentType == "text/plain" || m.ContentType == "application/json" {
    		d.frame.Body = []byte(string([]rune(string(m.Body))))
    	}
  breaks: [STOMP-SEND-006]

- name: client-end-disconnect-hangs-when-the-broker-has-gone
  file: impl/stomp/client/receipt.go
  find: |
    c.shutDown(severed)
  replace: |
    if err != nil {
    		time.Sleep(3 * c.timing.Receipt)
    	}
    	c.shutDown(severed)
  breaks: [STOMP-ERROR-013]

- name: client-end-each-session-leaves-a-goroutine
  file: impl/stomp/client/dial.go
  find: 'go c.write()'
  replace: 'go func() { c.write(); make(chan struct{}) <- struct{}{} }()'
  breaks: [STOMP-DISCONNECT-011]
