- name: limit-line-is-one-short
  file: impl/stomp/frame/limits.go
  find: 'return Limits{Line: 8192,'
  replace: 'return Limits{Line: 8191,'
  breaks: [STOMP-LIMIT-001, STOMP-LIMIT-021]

- name: limit-line-waits-for-its-end
  file: impl/stomp/frame/headers.go
  find: 'if len(part) > room {'
  replace: 'if lf >= 0 && len(part) > room {'
  breaks: [STOMP-LIMIT-002, STOMP-LIMIT-022]

- name: limit-129-headers
  file: impl/stomp/frame/headers.go
  find: |-
    n >= d.limits.Headers {
    		d.fail
  replace: |-
    n > d.limits.Headers {
    		d.fail
  breaks: [STOMP-LIMIT-003]

- name: limit-body-fails-an-octet-late
  file: impl/stomp/frame/body.go
  find: 'over := len(rest) > room'
  replace: 'over := len(rest) > room+1'
  breaks: [STOMP-LIMIT-004]

- name: limit-declared-length-wraps
  file: impl/stomp/frame/body.go
  find: 'if n > int64(d.limits.Body) {'
  replace: 'if int64(int32(n)) > int64(d.limits.Body) {'
  breaks: [STOMP-LIMIT-005]

- name: limit-declared-length-may-be-twice-the-limit
  file: impl/stomp/frame/body.go
  find: 'if n > int64(d.limits.Body) {'
  replace: 'if n > int64(d.limits.Body)*2 {'
  breaks: [STOMP-LIMIT-005]

- name: limit-crlf-beyond-the-events
  file: impl/stomp/frame/command_line.go
  find: 'if len(d.events) >= d.limits.Events {'
  replace: 'if len(d.events) > d.limits.Events {'
  breaks: [STOMP-LIMIT-006]

- name: limit-line-0-is-a-limit
  file: impl/stomp/frame/limits.go
  find: '{"Limits.Line", l.Line, 1}'
  replace: '{"Limits.Line", l.Line, 0}'
  breaks: [STOMP-LIMIT-007]

- name: limit-encoder-has-bounds-of-its-own
  file: impl/stomp/frame/encoder.go
  find: |-
    if e.Bounds != nil {
    		if err := e.Bounds.check(f, auto)
  replace: |-
    bounds := ClientBounds()
    	if e.Bounds != nil {
    		bounds = *e.Bounds
    	}
    	{
    		if err := bounds.check(f, auto)
  breaks: [STOMP-LIMIT-012]

- name: limit-pair-is-one-short
  file: impl/stomp/frame/encoder_rules.go
  find: 'n > b.Pair {'
  replace: 'n >= b.Pair {'
  breaks: [STOMP-LIMIT-009]

- name: limit-automatic-length-is-no-header
  file: impl/stomp/frame/encoder_rules.go
  find: |-
    if auto {
    		n++
    	}
  replace: ''
  breaks: [STOMP-LIMIT-010]

- name: limit-outgoing-body-is-one-long
  file: impl/stomp/frame/encoder_rules.go
  find: 'if len(f.Body) > b.Body {'
  replace: 'if len(f.Body) > b.Body+1 {'
  breaks: [STOMP-LIMIT-011]

- name: limit-exceeded-is-not-told
  file: impl/stomp/broker/conn.go
  find: 'c.fail(refusal(err))'
  replace: |-
    if p := refusal(err); !p.Limited {
    				c.fail(p)
    				return
    			}
    			b.mu.Lock()
    			b.hub.Drain(c.session)
    			b.mu.Unlock()
  breaks: [STOMP-LIMIT-019]
