- name: error-of-a-commit-leaves-the-connection-open
  file: impl/stomp/broker/hub/handle.go
  find: |-
    h.fail(s, p, f)
    		return
  replace: |-
    if f.Command == frame.COMMIT {
    			_ = h.emit(s, p.describe(f))
    			return
    		}
    		h.fail(s, p, f)
    		return
  breaks: [STOMP-ERROR-001]

- name: error-before-1.2-leaves-the-connection-open
  file: impl/stomp/broker/hub/handle.go
  find: |-
    h.fail(s, p, f)
    		return
  replace: |-
    if s.state == active && s.version < frame.V12 {
    			_ = h.emit(s, p.describe(f))
    			return
    		}
    		h.fail(s, p, f)
    		return
  breaks: [STOMP-ERROR-002, STOMP-SEND-001, STOMP-SUBSCRIBE-001]

- name: error-without-message-header
  file: impl/stomp/broker/hub/problem.go
  find: '"message", printable(p.Error(), 256), "content-type"'
  replace: '"content-type"'
  breaks: [STOMP-ERROR-003]

- name: error-does-not-name-the-receipt
  file: impl/stomp/broker/hub/problem.go
  find: 'f.Get("receipt"); ok {'
  replace: 'f.Get("receipt-id"); ok {'
  breaks: [STOMP-ERROR-004]

- name: error-of-a-subscribe-does-not-name-the-receipt
  file: impl/stomp/broker/hub/problem.go
  find: 'f.Get("receipt"); ok {'
  replace: 'f.Get("receipt"); ok && f.Command != frame.SUBSCRIBE {'
  breaks: [STOMP-ERROR-004]
