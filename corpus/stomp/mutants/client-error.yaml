- name: client-error-is-for-nobody
  file: impl/stomp/client/dispatch.go
  find: 'case c.offer(e, ^uint64(0)):'
  replace: 'case e.Kind != session.ServerError && c.offer(e, ^uint64(0)):'
  breaks: [STOMP-ERROR-008]

- name: client-error-that-is-taken-closes-in-good-order
  file: impl/stomp/client/dispatch.go
  find: 'case c.offer(e, ^uint64(0)):'
  replace: |-
    case c.offer(e, ^uint64(0)):
    		return
  breaks: [STOMP-ERROR-009]

- name: client-error-is-invalid
  file: impl/stomp/client/errors.go
  find: 'Code: BrokerError, Reason: "ERROR"'
  replace: 'Code: Invalid, Reason: "ERROR"'
  breaks: [STOMP-ERROR-009]

- name: client-error-frame-is-not-kept
  file: impl/stomp/client/errors.go
  find: 'Reason: "ERROR", Frame: f}'
  replace: 'Reason: "ERROR"}'
  breaks: [STOMP-ERROR-009]

- name: client-error-body-is-not-kept
  file: impl/stomp/client/errors.go
  find: 'Reason: "ERROR", Frame: f}'
  replace: 'Reason: "ERROR", Frame: &frame.Frame{Command: f.Command, Headers: f.Headers}}'
  breaks: [STOMP-ERROR-009, STOMP-ERROR-012]

- name: client-error-arguments-are-invalid
  file: impl/stomp/client/errors.go
  find: '&Error{Op: op, Code: Argument, Reason: reason'
  replace: '&Error{Op: op, Code: Invalid, Reason: reason'
  breaks: [STOMP-ERROR-010]

- name: client-error-closed-client-is-an-argument
  file: impl/stomp/client/errors.go
  find: '&Error{Op: op, Code: Handle, Reason: reason'
  replace: '&Error{Op: op, Code: Argument, Reason: reason'
  breaks: [STOMP-ERROR-010]

- name: client-error-fault-of-a-frame-has-no-operation
  file: impl/stomp/client/errors.go
  find: 'e := &Error{Op: op, Code: Invalid, Reason: "invalid", Cause: err}'
  replace: 'e := &Error{Code: Invalid, Reason: "invalid", Cause: err}'
  breaks: [STOMP-ERROR-010]

- name: client-error-truncation-is-an-end
  file: impl/stomp/client/errors.go
  find: 'if truncated == nil {'
  replace: 'if truncated == nil || truncated != nil {'
  breaks: [STOMP-ERROR-011]

- name: client-error-end-is-invalid
  file: impl/stomp/client/reader.go
  find: 'c.stop(ended(c.session.End()), severed)'
  replace: 'c.stop(invalid("read", c.session.End()), severed)'
  breaks: [STOMP-ERROR-011]

- name: client-error-timeout-is-an-argument
  file: impl/stomp/client/waiter.go
  find: 'return Event{}, &TimeoutError{Op: op, After: within, Cause: w.obstacle}'
  replace: 'return Event{}, argument(op, "timeout", "%v", within)'
  breaks: [STOMP-ERROR-011]

- name: client-error-refused-connection-has-a-code
  file: impl/stomp/client/dial.go
  find: 'return nil, &ConnectionError{Op: "dial", Cause: err}'
  replace: 'return nil, &Error{Op: op, Code: Invalid, Reason: "dial", Cause: err}'
  breaks: [STOMP-ERROR-011]
