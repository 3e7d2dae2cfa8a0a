- name: abort-lets-the-buffer-drain
  file: impl/eventbus/subscription.go
  find: 'func (s *Subscription) Abort() { s.leave(true) }'
  replace: 'func (s *Subscription) Abort() { s.leave(false) }'
  breaks: [EVENTBUS-ABORT-001]

- name: abort-leaves-a-parked-ask-waiting
  file: impl/eventbus/subscription.go
  find: |
    for !s.waiters.empty() {
  replace: |
    for !s.waiters.empty() && s.end != gone {
  breaks: [EVENTBUS-ABORT-001]

- name: abort-keeps-forced-frames
  file: impl/eventbus/subscription.go
  find: |-
    s.moveTo(gone)
    	s.detached, s.end, s.marks = true, gone, nil
  replace: |-
    s.moveTo(gone)
    		s.detached, s.end = true, gone
    		for i := range s.marks {
    			s.marks[i].at, s.marks[i].skipTo = gone, 0
    		}
  breaks: [EVENTBUS-ABORT-001]

- name: abort-keeps-the-slot
  file: impl/eventbus/subscription.go
  find: |-
    s.chunk.Store(nil)
    	s.takeOff(after)
  replace: |-
    s.chunk.Store(nil)
    	s.raise()
    		for !s.waiters.empty() {
    			s.serve(nil, after)
    		}
  breaks: [EVENTBUS-ABORT-002]

- name: abort-beforehand-still-says-replay-complete
  file: impl/eventbus/subscribe.go
  find: |-
    if ctx != nil && ctx.Err() != nil {
    		return endedSubscription(b), nil
  replace: |-
    if ctx != nil && ctx.Err() != nil {
    		s := endedSubscription(b)
    		if o.After.set {
    			s.mark(mark{at: gone, frame: replayComplete(0, 0)})
    		}
    		return s, nil
  breaks: [EVENTBUS-ABORT-003]

- name: abort-beforehand-is-an-error
  file: impl/eventbus/subscribe.go
  find: |-
    if ctx != nil && ctx.Err() != nil {
    		return endedSubscription(b), nil
  replace: |-
    if ctx != nil && ctx.Err() != nil {
    		return nil, &ConfigError{Field: "ctx"}
  breaks: [EVENTBUS-ABORT-003]

- name: abort-twice-takes-the-slot-of-another
  file: impl/eventbus/subscription.go
  find: |-
    if s.detached {
    		b.mu.Unlock()
    		return
  replace: |-
    if s.detached {
    		var after aftermath
    		if last := len(b.subs) - 1; last >= 0 {
    			b.subs[last].detach(b.last+1, &after)
    			b.thaw()
    		}
    		b.mu.Unlock()
    		after.run()
    		return
  breaks: [EVENTBUS-ABORT-004, EVENTBUS-SUBSCRIBE-007]

- name: abort-leaving-the-loop-keeps-the-slot
  file: impl/eventbus/subscription.go
  find: 'func (s *Subscription) Close() { s.leave(false) }'
  replace: 'func (s *Subscription) Close() {}'
  breaks: [EVENTBUS-ABORT-005, EVENTBUS-SUBSCRIBE-007]

- name: abort-leaving-the-loop-drops-the-buffer
  file: impl/eventbus/subscription.go
  find: 'func (s *Subscription) Close() { s.leave(false) }'
  replace: 'func (s *Subscription) Close() { s.leave(true) }'
  breaks: [EVENTBUS-ABORT-006]
