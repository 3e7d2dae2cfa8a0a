- name: session-client-closed-is-looked-at-first
  file: impl/stomp/session/send.go
  find: 'if err := s.bounded(f); err != nil {'
  replace: |-
    if s.state == Closed {
    		return dst, refuse(ReasonClosed, "%s on a closed session", f.Command)
    	}
    	if err := s.bounded(f); err != nil {
  breaks: [STOMP-CLIENT-003]

- name: session-client-body-is-measured-before-headers
  file: impl/stomp/session/send.go
  find: 'if n > b.Headers {'
  replace: 'if n > b.Headers && len(f.Body) <= b.Body {'
  breaks: [STOMP-CLIENT-003]

- name: session-client-receipt-is-looked-at-last
  file: impl/stomp/session/send.go
  find: |-
    if asked {
    		if err := s.receiptFree(receipt); err != nil {
  replace: |-
    if asked && f.Command != frame.SUBSCRIBE {
    		if err := s.receiptFree(receipt); err != nil {
  breaks: [STOMP-CLIENT-003, STOMP-RECEIPT-003]

- name: session-client-second-life
  file: impl/stomp/session/send.go
  find: |
    case Closed:
  replace: |
    case Closed:
    		if f.Command == frame.CONNECT {
    			return nil
    		}
  breaks: [STOMP-CLIENT-010]

- name: session-client-sends-messages
  file: impl/stomp/session/send.go
  find: 'case frame.SEND, frame.SUBSCRIBE,'
  replace: 'case frame.MESSAGE, frame.SEND, frame.SUBSCRIBE,'
  breaks: [STOMP-CLIENT-008]

- name: session-client-receives-client-frames
  file: impl/stomp/session/receive.go
  find: 'return 0, problem(OpReceive, ReasonUnexpected,'
  replace: |-
    return HeartBeat, nil
    	return 0, problem(OpReceive, ReasonUnexpected,
  breaks: [STOMP-CLIENT-008]

- name: session-client-fails-when-active-only
  file: impl/stomp/session/session.go
  find: 'func (s *Session) Fail() { s.close() }'
  replace: |-
    func (s *Session) Fail() {
    	if s.state == Active {
    		s.close()
    	}
    }
  breaks: [STOMP-CLIENT-005]

- name: session-client-fail-is-not-final
  file: impl/stomp/session/session.go
  find: 'func (s *Session) Fail() { s.close() }'
  replace: |-
    func (s *Session) Fail() {
    	if s.state != Active {
    		s.close()
    	}
    }
  breaks: [STOMP-CLIENT-004, STOMP-CLIENT-005]

- name: session-client-close-keeps-receipts
  file: impl/stomp/session/session.go
  find: 's.transactions, s.receipts = nil, nil'
  replace: 's.transactions = nil'
  breaks: [STOMP-CLIENT-005, STOMP-CLIENT-006]

- name: session-client-close-keeps-deliveries
  file: impl/stomp/session/session.go
  find: 's.deliveries, s.spare = nil, nil'
  replace: 's.spare = nil'
  breaks: [STOMP-ERROR-006, STOMP-CLIENT-005]

- name: session-client-close-keeps-intervals
  file: impl/stomp/session/session.go
  find: 's.send, s.receive = 0, 0'
  replace: ''
  breaks: [STOMP-CLIENT-005]

- name: session-client-failed-chunk-returns-events
  file: impl/stomp/session/receive.go
  find: |-
    if err != nil {
    			return nil, s.give(err)
    		}
    		events
  replace: |-
    if err != nil {
    			return events, s.give(err)
    		}
    		events
  breaks: [STOMP-CLIENT-006]

- name: session-client-failed-receive-leaves-it-open
  file: impl/stomp/session/receive.go
  find: |
    func (s *Session) give(err *Error) error {
    	s.close()
  replace: |
    func (s *Session) give(err *Error) error {
  breaks: [STOMP-CLIENT-006]

- name: session-client-receives-in-fresh
  file: impl/stomp/session/receive.go
  find: 'if s.state == Fresh || s.state == Closed {'
  replace: 'if s.state == Closed {'
  breaks: [STOMP-CLIENT-007]

- name: session-client-receive-in-fresh-changes-nothing
  file: impl/stomp/session/receive.go
  find: 'return nil, s.give(problem(OpReceive, ReasonNotReceiving,'
  replace: 'return nil, (problem(OpReceive, ReasonNotReceiving,'
  breaks: [STOMP-CLIENT-007]

- name: session-client-end-does-not-see-truncation
  file: impl/stomp/session/session.go
  find: |-
    if err != nil {
    		return caused(OpEnd, ReasonTruncated, err)
    	}
    	return nil
  replace: |-
    _ = err
    	return nil
  breaks: [STOMP-CLIENT-009]

- name: session-client-end-of-a-closed-session-succeeds
  file: impl/stomp/session/session.go
  find: 'return problem(OpEnd, ReasonSpent, "the session was closed before")'
  replace: 'return nil'
  breaks: [STOMP-CLIENT-009]

- name: session-client-end-keeps-records
  file: impl/stomp/session/session.go
  find: |-
    err := s.dec.End()
    	s.close()
  replace: |-
    err := s.dec.End()
    	s.state, s.dec, s.clock = Closed, nil, nil
  breaks: [STOMP-CLIENT-009]

- name: session-client-end-of-a-whole-stream-leaves-it-open
  file: impl/stomp/session/session.go
  find: |
    err := s.dec.End()
    	s.close()
  replace: |
    err := s.dec.End()
    	if err != nil {
    		s.close()
    	}
  breaks: [STOMP-CLIENT-009]
