- name: session-clock-time-must-grow
  file: impl/stomp/session/session.go
  find: 'if now < s.now {'
  replace: 'if now <= s.now && s.now > 0 {'
  breaks: [STOMP-CLOCK-001]

- name: session-clock-negative-time-is-zero
  file: impl/stomp/session/session.go
  find: 'if now < 0 {'
  replace: |-
    now = max(now, 0)
    	if now < 0 {
  breaks: [STOMP-CLOCK-001]

- name: session-clock-refused-time-is-taken
  file: impl/stomp/session/session.go
  find: 'e := exceed(op, ReasonTimeRegression,'
  replace: |-
    defer func() { s.now = now }()
    		e := exceed(op, ReasonTimeRegression,
  breaks: [STOMP-CLOCK-002]

- name: session-clock-sends-do-not-advance
  file: impl/stomp/session/session.go
  find: |
    s.now = now
  replace: |
    if op != OpSend {
    		s.now = now
    	}
  breaks: [STOMP-CLOCK-003, STOMP-CLOCK-005]

- name: session-clock-ticks-do-not-advance
  file: impl/stomp/session/session.go
  find: |
    s.now = now
  replace: |
    if op != OpTick {
    		s.now = now
    	}
  breaks: [STOMP-CLOCK-004]

- name: session-clock-ticks-advance-active-sessions-only
  file: impl/stomp/session/session.go
  find: |
    s.now = now
  replace: |
    if op != OpTick || s.state == Active {
    		s.now = now
    	}
  breaks: [STOMP-CLOCK-004]

- name: session-clock-size-is-looked-at-before-the-time
  file: impl/stomp/session/send.go
  find: |-
    if err := s.advance(OpSend, now); err != nil {
    		return dst, err
    	}
    	if err := s.bounded(f); err != nil {
    		return dst, err
    	}
  replace: |-
    if err := s.bounded(f); err != nil {
    		return dst, err
    	}
    	if err := s.advance(OpSend, now); err != nil {
    		return dst, err
    	}
  breaks: [STOMP-CLOCK-005, STOMP-CLIENT-003]

- name: session-clock-tick-in-the-past-is-ignored
  file: impl/stomp/session/tick.go
  find: |-
    if err := s.advance(OpTick, now); err != nil {
    		s.close()
    		return dst, err
  replace: |-
    if err := s.advance(OpTick, now); err != nil {
    		return dst, nil
  breaks: [STOMP-CLOCK-003]

- name: session-clock-tick-in-the-past-leaves-it-open
  file: impl/stomp/session/tick.go
  find: |-
    s.close()
    		return dst, err
  replace: 'return dst, err'
  breaks: [STOMP-CLOCK-003, STOMP-CLIENT-006]

- name: session-clock-closed-session-checks-the-time-of-ticks
  file: impl/stomp/session/tick.go
  find: |
    // STOMP-CLOCK-004
    	if s.state == Closed {
    		return dst, nil
    	}
  replace: ''
  breaks: [STOMP-CLOCK-004]

- name: session-clock-empty-chunk-has-no-time
  file: impl/stomp/session/receive.go
  find: 'if err := s.advance(OpReceive, now); err != nil {'
  replace: 'if err := s.advance(OpReceive, now); err != nil && len(chunk) > 0 {'
  breaks: [STOMP-CLOCK-003]

- name: session-clock-handshake-has-a-deadline
  file: impl/stomp/session/tick.go
  find: |
    // STOMP-HEARTBEAT-016
  replace: |
    if s.state == Connecting && now-s.heard > 30000 {
    		s.close()
    		return dst, exceed(OpTick, ReasonTimeout, 30000, now-s.heard, "no CONNECTED")
    	}
  breaks: [STOMP-CLOCK-006]
