- name: session-heartbeat-intervals-are-swapped
  file: impl/stomp/session/connect.go
  find: 'send, receive, err = heartbeat.Negotiate(s.beat, server)'
  replace: 'receive, send, err = heartbeat.Negotiate(s.beat, server)'
  breaks: [STOMP-HEARTBEAT-010, STOMP-HEARTBEAT-011]

- name: session-heartbeat-clock-starts-at-zero
  file: impl/stomp/session/connect.go
  find: 's.tolerance, s.now)'
  replace: 's.tolerance, 0)'
  breaks: [STOMP-HEARTBEAT-010]

- name: session-heartbeat-tolerance-is-fixed
  file: impl/stomp/session/connect.go
  find: 's.tolerance, s.now)'
  replace: 'heartbeat.DefaultTolerance, s.now)'
  breaks: [STOMP-HEARTBEAT-011]

- name: session-heartbeat-beats-in-1.0
  file: impl/stomp/session/connect.go
  find: 'if v > frame.V10 {'
  replace: 'if v >= frame.V10 {'
  breaks: [STOMP-HEARTBEAT-016]

- name: session-heartbeat-no-clock-without-beats-of-its-own
  file: impl/stomp/session/connect.go
  find: 'pace > 0 || receive > 0 {'
  replace: 'pace > 0 {'
  breaks: [STOMP-HEARTBEAT-011]

- name: session-heartbeat-send-is-no-sign-of-life
  file: impl/stomp/session/send.go
  find: |
    if s.clock != nil {
    		// STOMP-HEARTBEAT-014
    		must(s.clock.Sent(now))
    	}
  replace: ''
  breaks: [STOMP-HEARTBEAT-014]

- name: session-heartbeat-refused-send-is-a-sign-of-life
  file: impl/stomp/session/send.go
  find: 'if err := s.bounded(f); err != nil {'
  replace: |-
    if s.clock != nil {
    		must(s.clock.Sent(now))
    	}
    	if err := s.bounded(f); err != nil {
  breaks: [STOMP-HEARTBEAT-014]

- name: session-heartbeat-empty-chunk-is-a-sign-of-life
  file: impl/stomp/session/receive.go
  find: 'if len(chunk) > 0 {'
  replace: '{'
  breaks: [STOMP-HEARTBEAT-014]

- name: session-heartbeat-only-frames-are-signs-of-life
  file: impl/stomp/session/receive.go
  find: 'if len(chunk) > 0 {'
  replace: 'if len(decoded) > 0 {'
  breaks: [STOMP-HEARTBEAT-014]

- name: session-heartbeat-beat-stays-due
  file: impl/stomp/session/tick.go
  find: |
    must(s.clock.Sent(now))
  replace: ''
  breaks: [STOMP-HEARTBEAT-015]

- name: session-heartbeat-late-beat-is-two
  file: impl/stomp/session/tick.go
  find: |
    must(s.clock.Sent(now))
  replace: |
    if now > s.Next() {
    			dst = append(dst, '\n')
    		}
    		must(s.clock.Sent(now))
  breaks: [STOMP-HEARTBEAT-013]

- name: session-heartbeat-last-beat-of-a-dead-session
  file: impl/stomp/session/tick.go
  find: |
    return dst, e
  replace: |
    return append(dst, '\n'), e
  breaks: [STOMP-HEARTBEAT-013]

- name: session-heartbeat-beats-while-disconnecting
  file: impl/stomp/session/tick.go
  find: |-
    // STOMP-HEARTBEAT-016
    	if s.state != Active || s.clock == nil {
  replace: 'if s.clock == nil {'
  breaks: [STOMP-HEARTBEAT-016]

- name: session-heartbeat-timeout-leaves-the-session-open
  file: impl/stomp/session/tick.go
  find: |
    s.close()
    		return dst, e
  replace: |
    return dst, e
  breaks: [STOMP-HEARTBEAT-011, STOMP-CLIENT-006]

- name: session-heartbeat-tolerance-has-no-bounds
  file: impl/stomp/session/config.go
  find: 'if c.Tolerance < 0 || c.Tolerance > heartbeat.MaxInterval {'
  replace: 'if c.Tolerance < 0 {'
  breaks: [STOMP-HEARTBEAT-012]
