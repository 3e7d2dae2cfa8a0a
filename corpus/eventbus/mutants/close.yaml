- name: close-drops-what-is-buffered
  file: impl/eventbus/bus.go
  find: 'b.subs[len(b.subs)-1].detach(b.last+1, &after)'
  replace: |-
    s := b.subs[len(b.subs)-1]
    		s.marks = nil
    		s.detach(s.freeze(), &after)
  breaks: [EVENTBUS-CLOSE-001]

- name: close-adds-a-frame
  file: impl/eventbus/bus.go
  find: 'b.subs[len(b.subs)-1].detach(b.last+1, &after)'
  replace: |-
    s, data := b.subs[len(b.subs)-1], object{}
    		data.text("reason", "closed")
    		s.mark(mark{at: b.last + 1, frame: data.frame(typeEvicted)})
    		s.detach(b.last+1, &after)
  breaks: [EVENTBUS-CLOSE-001]

- name: close-leaves-a-parked-ask-waiting
  file: impl/eventbus/subscription.go
  find: |
    for !s.waiters.empty() {
  replace: |
    for !s.waiters.empty() && !b.closed {
  breaks: [EVENTBUS-CLOSE-001]

- name: close-leaves-one-attached
  file: impl/eventbus/bus.go
  find: 'for len(b.subs) > 0 {'
  replace: 'for len(b.subs) > 1 {'
  breaks: [EVENTBUS-CLOSE-001, EVENTBUS-CLOSE-002]

- name: close-twice-is-an-error
  file: impl/eventbus/bus.go
  find: |-
    b.mu.Unlock()
    		return
    	}
    	b.closed = true
  replace: |-
    b.mu.Unlock()
    		panic("the bus is closed")
    	}
    	b.closed = true
  breaks: [EVENTBUS-CLOSE-002]

- name: close-subscribing-afterwards-is-an-error
  file: impl/eventbus/subscribe.go
  find: |-
    if b.closed {
    		return endedSubscription(b), nil
  replace: |-
    if b.closed {
    		return nil, &ConfigError{Field: "closed"}
  breaks: [EVENTBUS-CLOSE-003]

- name: close-limit-is-asked-first
  file: impl/eventbus/subscribe.go
  find: |-
    if b.closed {
    		return endedSubscription(b), nil
  replace: |-
    if b.closed {
    		if b.serial >= int64(b.config.MaxSubscribers) {
    			return nil, &SubscriberLimitError{Limit: b.config.MaxSubscribers}
    		}
    		return endedSubscription(b), nil
  breaks: [EVENTBUS-CLOSE-003]

- name: close-resuming-afterwards-says-replay-complete
  file: impl/eventbus/subscribe.go
  find: |-
    if b.closed {
    		return endedSubscription(b), nil
  replace: |-
    if b.closed {
    		s := endedSubscription(b)
    		if o.After.set {
    			s.mark(mark{at: gone, frame: replayComplete(0, 0)})
    		}
    		return s, nil
  breaks: [EVENTBUS-CLOSE-003]

- name: close-keeps-the-abort-listeners
  file: impl/eventbus/bus.go
  find: |-
    newBounds(b.config)
    	b.mu.Unlock()
    	after.run()
  replace: |-
    newBounds(b.config)
    	b.mu.Unlock()
    	after.detached = nil
    	after.run()
  breaks: [EVENTBUS-CLOSE-005]

- name: close-streams-break-off-with-the-session
  file: impl/eventbus/daemon/daemon.go
  find: 's.stream.ServeHTTP(w, r.WithContext(ctx))'
  replace: |-
    s.stream.ServeHTTP(w, r.WithContext(ctx))
    		s.mu.Lock()
    		ended := s.ended
    		s.mu.Unlock()
    		if ended {
    			panic(http.ErrAbortHandler)
    		}
  breaks: [EVENTBUS-CLOSE-004]
