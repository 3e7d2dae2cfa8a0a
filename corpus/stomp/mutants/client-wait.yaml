- name: client-wait-one-event-too-many
  file: impl/stomp/client/dispatch.go
  find: 'if c.queue.n >= c.limits.Events {'
  replace: 'if c.queue.n > c.limits.Events {'
  breaks: [STOMP-WAIT-001, STOMP-WAIT-008, STOMP-LIMIT-023]

- name: client-wait-full-queue-drops-what-comes
  file: impl/stomp/client/dispatch.go
  find: |-
    c.stop(exceeded("receive", "events", c.limits.Events, c.queue.n+1), severed)
    		return
  replace: 'return'
  breaks: [STOMP-WAIT-001, STOMP-WAIT-008]

- name: client-wait-full-queue-drops-what-is-oldest
  file: impl/stomp/client/dispatch.go
  find: |-
    c.stop(exceeded("receive", "events", c.limits.Events, c.queue.n+1), severed)
    		return
  replace: 'c.queue.remove(c.queue.first)'
  breaks: [STOMP-WAIT-008]

- name: client-wait-budget-is-not-used-up
  file: impl/stomp/client/dispatch.go
  find: 'if size > c.limits.EventBytes-c.queue.size {'
  replace: 'if size >= c.limits.EventBytes-c.queue.size {'
  breaks: [STOMP-WAIT-002]

- name: client-wait-taken-events-still-cost
  file: impl/stomp/client/queue.go
  find: |
    q.size -= n.size
  replace: ''
  breaks: [STOMP-WAIT-002]

- name: client-wait-receipts-cost-nothing-but-their-id
  file: impl/stomp/client/event.go
  find: 'n += len(`,"id":`) + stringSize(id)'
  replace: 'n += stringSize(id)'
  breaks: [STOMP-WAIT-002]

- name: client-wait-octets-of-bodies-have-no-commas
  file: impl/stomp/client/event.go
  find: |-
    // One digit and the comma; the last octet has no comma.
    		n += 2
  replace: 'n++'
  breaks: [STOMP-WAIT-003]

- name: client-wait-bodies-cost-as-base64
  file: impl/stomp/client/event.go
  find: 'for _, b := range f.Body {'
  replace: |-
    n += (len(f.Body) + 2) / 3 * 4
    	for _, b := range []byte(nil) {
  breaks: [STOMP-WAIT-003]

- name: client-wait-awaited-events-must-fit-the-queue
  file: impl/stomp/client/dispatch.go
  find: 'case c.offer(e, before):'
  replace: 'case eventSize(e) <= c.limits.EventBytes-c.queue.size && c.offer(e, before):'
  breaks: [STOMP-WAIT-003]

- name: client-wait-one-waiter-too-many
  file: impl/stomp/client/wait.go
  find: 'if c.waiters.n >= c.limits.Waiters {'
  replace: 'if c.waiters.n > c.limits.Waiters {'
  breaks: [STOMP-WAIT-004]

- name: client-wait-one-waiter-too-many-closes
  file: impl/stomp/client/wait.go
  find: 'return argument(op, "waiters", "limit %d, found %d", c.limits.Waiters, c.waiters.n+1)'
  replace: |-
    err := argument(op, "waiters", "limit %d, found %d", c.limits.Waiters, c.waiters.n+1)
    		c.stop(err, severed)
    		return err
  breaks: [STOMP-WAIT-004]

- name: client-wait-queue-is-looked-at-after-the-waiters
  file: impl/stomp/client/wait.go
  find: 'for n := c.queue.first; n != nil; n = n.next {'
  replace: |-
    if err := c.mayWait(op); err != nil {
    		return Event{}, false, err
    	}
    	for n := c.queue.first; n != nil; n = n.next {
  breaks: [STOMP-WAIT-004]

- name: client-wait-write-buffer-is-not-used-up
  file: impl/stomp/client/writer.go
  find: 'n > c.limits.WriteBuffer {'
  replace: 'n >= c.limits.WriteBuffer {'
  breaks: [STOMP-WAIT-005]

- name: client-wait-full-write-buffer-refuses
  file: impl/stomp/client/writer.go
  find: |-
    err := exceeded(op, "write-buffer", c.limits.WriteBuffer, n)
    		c.stop(err, severed)
    		return err
  replace: 'return exceeded(op, "write-buffer", c.limits.WriteBuffer, n)'
  breaks: [STOMP-WAIT-005]

- name: client-wait-octets-on-their-way-do-not-count
  file: impl/stomp/client/writer.go
  find: 'if n := len(out) + c.inflight;'
  replace: 'if n := len(out);'
  breaks: [STOMP-WAIT-005]

- name: client-wait-last-waiter-takes
  file: impl/stomp/client/dispatch.go
  find: 'for w := c.waiters.ordinary.first; w != nil && w.number < before; w = w.next {'
  replace: 'for w := c.waiters.ordinary.last; w != nil && w.number < before; w = w.prev {'
  breaks: [STOMP-WAIT-006]

- name: client-wait-what-is-taken-is-queued-too
  file: impl/stomp/client/dispatch.go
  find: 'case c.offer(e, before):'
  replace: |-
    case c.offer(e, before):
    			c.enqueue(e, s)
  breaks: [STOMP-WAIT-006]

- name: client-wait-heart-beats-are-queued
  file: impl/stomp/client/dispatch.go
  find: |
    case e.Kind == session.HeartBeat:
    		// STOMP-WAIT-007
  replace: ''
  breaks: [STOMP-WAIT-007]

- name: client-wait-heart-beats-are-for-nobody
  file: impl/stomp/client/dispatch.go
  find: 'case c.offer(e, ^uint64(0)):'
  replace: 'case e.Kind != session.HeartBeat && c.offer(e, ^uint64(0)):'
  breaks: [STOMP-WAIT-007]

- name: client-wait-receipts-are-for-anybody
  file: impl/stomp/client/dispatch.go
  find: 'if c.receipt(e) {'
  replace: 'if c.offer(e, ^uint64(0)) || c.receipt(e) {'
  breaks: [STOMP-WAIT-009]

- name: client-wait-no-predicate-accepts-all
  file: impl/stomp/client/wait.go
  find: |-
    // STOMP-WAIT-010
    		return Event{}, argument(op, "predicate", "it is nil")
  replace: 'accept = func(Event) bool { return true }'
  breaks: [STOMP-WAIT-010]

- name: client-wait-no-predicate-is-not-looked-at
  file: impl/stomp/client/wait.go
  find: |-
    if accept == nil {
    		// STOMP-WAIT-010
    		return Event{}, argument(op, "predicate", "it is nil")
    	}
    	
  replace: ''
  breaks: [STOMP-WAIT-010]

- name: client-wait-failed-predicate-closes
  file: impl/stomp/client/wait.go
  find: |-
    // STOMP-WAIT-011
    			return
  replace: |-
    c.stop(err, severed)
    			return
  breaks: [STOMP-WAIT-011]

- name: client-wait-failed-predicate-takes-the-event
  file: impl/stomp/client/wait.go
  find: |-
    // STOMP-WAIT-011
    			return
  replace: |-
    c.queue.remove(n)
    			return
  breaks: [STOMP-WAIT-011]

- name: client-wait-failed-predicate-says-no-on-arrival
  file: impl/stomp/client/dispatch.go
  find: |-
    c.stop(err, severed)
    			return true
  replace: 'continue'
  breaks: [STOMP-WAIT-012]

- name: client-wait-failed-predicate-ends-its-wait-alone
  file: impl/stomp/client/dispatch.go
  find: |-
    c.stop(err, severed)
    			return true
  replace: |-
    c.waiters.ordinary.remove(w)
    			c.waiters.finish(w, Event{}, err)
    			return false
  breaks: [STOMP-WAIT-012]

- name: client-wait-expired-waiters-still-count
  file: impl/stomp/client/waiter.go
  find: |-
    ws.leave(w)
    		w.expired = true
  replace: 'w.expired = true'
  breaks: [STOMP-WAIT-013]

- name: client-wait-late-receipts-are-swallowed
  file: impl/stomp/client/waiter.go
  find: 'if due(w) && !w.kept {'
  replace: 'if due(w) && w.kept {'
  breaks: [STOMP-WAIT-013]

- name: client-wait-timeout-closes
  file: impl/stomp/client/alarm.go
  find: 'next := c.waiters.expire(now, c.obstacle)'
  replace: |-
    n := c.waiters.n
    	next := c.waiters.expire(now, c.obstacle)
    	if c.waiters.n < n {
    		c.stop(&TimeoutError{Op: "wait"}, severed)
    		return
    	}
  breaks: [STOMP-WAIT-013]

- name: client-wait-microseconds-can-be-waited
  file: impl/stomp/client/config.go
  find: 'return d >= time.Millisecond && d <= longest'
  replace: 'return d > 0 && d <= longest'
  breaks: [STOMP-WAIT-014]

- name: client-wait-end-is-looked-at-before-the-time
  file: impl/stomp/client/wait.go
  find: 'if !inRange(within) {'
  replace: |-
    if c.State() == Closed {
    		return Event{}, misuse(op, "closed", "")
    	}
    	if !inRange(within) {
  breaks: [STOMP-WAIT-014]

- name: client-wait-queued-receipt-is-no-obstacle
  file: impl/stomp/client/receipt.go
  find: 'if c.queue.receipts[key] > 0 {'
  replace: 'if c.queue.receipts[key] > 1 {'
  breaks: [STOMP-WAIT-015]

- name: client-wait-receipt-of-the-frame-is-kept
  file: impl/stomp/client/receipt.go
  find: |
    if err := reserved(op, f.Headers, "receipt"); err != nil {
    		return Event{}, err
    	}
  replace: ''
  breaks: [STOMP-WAIT-015]

- name: client-wait-receipt-waiters-are-counted-after-sending
  file: impl/stomp/client/receipt.go
  find: |-
    if err := c.mayWait(op); err != nil {
    		return "", err
    	}
    	// An id that is pending is refused, so this replaces no waiter.
    	if err := c.transmit(op, f, true); err != nil {
    		return "", err
    	}
  replace: |-
    if err := c.transmit(op, f, true); err != nil {
    		return "", err
    	}
    	c.push(true)
    	if err := c.mayWait(op); err != nil {
    		return "", err
    	}
  breaks: [STOMP-WAIT-015]

- name: client-wait-refused-frames-leave-it-open
  file: impl/stomp/client/writer.go
  find: 'if !harsh ||'
  replace: 'if harsh || !harsh ||'
  breaks: [STOMP-WAIT-016]

- name: client-wait-queue-outlives-the-client
  file: impl/stomp/client/client.go
  find: |
    c.queue.clear(err)
  replace: ''
  breaks: [STOMP-ERROR-008, STOMP-WAIT-016]

- name: client-wait-bad-frames-are-skipped
  file: impl/stomp/client/reader.go
  find: |-
    c.stop(invalid("receive", err), severed)
    			break
  replace: 'break'
  breaks: [STOMP-WAIT-016]

- name: client-wait-host-may-be-blank
  file: impl/stomp/client/config.go
  find: 'if c.Host != "" && strings.TrimSpace(c.Host) == "" {'
  replace: 'if c.Host != "" && len(c.Host) > 255 {'
  breaks: [STOMP-WAIT-017]

- name: client-wait-port-may-be-0
  file: impl/stomp/client/address.go
  find: 'n < 1 || n > 65535'
  replace: 'n < 0 || n > 65535'
  breaks: [STOMP-WAIT-017]

- name: client-wait-limits-may-be-0
  file: impl/stomp/client/config.go
  find: 'if *f.value < 1 {'
  replace: 'if *f.value < 0 {'
  breaks: [STOMP-WAIT-017]

- name: client-wait-handshake-that-is-given-up-leaves-its-socket
  file: impl/stomp/client/dial.go
  find: |
    // STOMP-WAIT-018
    		_ = c.Close()
  replace: ''
  breaks: [STOMP-WAIT-018]

- name: client-wait-error-behind-connected-is-not-seen
  file: impl/stomp/client/dial.go
  find: |
    err = c.err
  replace: ''
  breaks: [STOMP-WAIT-018]

- name: client-wait-waiters-outlive-a-fatal-error
  file: impl/stomp/client/client.go
  find: |-
    c.waiters.reject(err)
    	clear(c.subs)
  replace: 'clear(c.subs)'
  breaks: [STOMP-LIMIT-024]
