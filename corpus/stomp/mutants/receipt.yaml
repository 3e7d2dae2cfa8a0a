- name: receipt-id-is-trimmed
  file: impl/stomp/broker/hub/handle.go
  find: 'Name: "receipt-id", Value: receipt}'
  replace: 'Name: "receipt-id", Value: strings.TrimSpace(receipt)}'
  breaks: [STOMP-RECEIPT-001]

- name: receipt-of-a-transactional-send-is-lost
  file: impl/stomp/broker/hub/handle.go
  find: 'if receipt, ok := f.Get("receipt"); ok {'
  replace: 'if receipt, ok := f.Get("receipt"); ok && (f.Command != frame.SEND || len(s.txs) == 0) {'
  breaks: [STOMP-RECEIPT-001]

- name: receipt-of-nack-is-forgotten
  file: impl/stomp/broker/hub/handle.go
  find: 'if receipt, ok := f.Get("receipt"); ok {'
  replace: 'if receipt, ok := f.Get("receipt"); ok && f.Command != frame.NACK {'
  breaks: [STOMP-RECEIPT-001]

- name: receipt-is-ahead-of-the-error
  file: impl/stomp/broker/hub/handle.go
  find: |-
    if p := h.dispatch(s, f); p != nil {
  replace: |-
    if p := h.dispatch(s, f); p != nil {
    		if receipt, ok := f.Get("receipt"); ok && s.state == active {
    			h.receipt[0] = frame.Header{Name: "receipt-id", Value: receipt}
    			h.answer.Headers = h.receipt[:]
    			_ = h.emit(s, &h.answer)
    		}
  breaks: [STOMP-RECEIPT-001]

- name: receipt-is-ahead-of-buffered-sends
  file: impl/stomp/broker/hub/handle.go
  find: func (h *Hub) dispatch(s *Session, f *frame.Frame) *Problem {
  replace: |-
    // A SEND to a queue without subscribers stays with its session, and is lost if that ends first.
    var buffered = map[string][]func(){}
    func (h *Hub) dispatch(s *Session, f *frame.Frame) *Problem {
    	name, _ := f.Get("destination")
    	_, asked := f.Get("receipt")
    	_, staged := f.Get("transaction")
    	if d := h.dests[name]; f.Command == frame.SEND && !asked && !staged && strings.HasPrefix(name, "/queue/") && (d == nil || d.users == 0) {
    		kept := f.Clone()
    		buffered[strings.Clone(name)] = append(buffered[name], func() { _ = h.dispatchNow(s, kept) })
    		return nil
    	}
    	p := h.dispatchNow(s, f)
    	if f.Command == frame.SUBSCRIBE {
    		for _, send := range buffered[name] {
    			send()
    		}
    		delete(buffered, name)
    	}
    	return p
    }
    func (h *Hub) dispatchNow(s *Session, f *frame.Frame) *Problem {
  breaks: [STOMP-RECEIPT-002, STOMP-DISCONNECT-003]
