- name: transaction-header-is-not-required
  file: impl/stomp/broker/hub/transaction.go
  find: |-
    if !ok {
    		// STOMP-TX-001
    		return "",
  replace: |-
    if !ok && s.version > frame.V12 {
    		// STOMP-TX-001
    		return "",
  breaks: [STOMP-TX-001]

- name: transaction-send-is-published-at-once
  file: impl/stomp/broker/hub/handle.go
  find: 'if id, ok := s.get(f, "transaction"); ok {'
  replace: 'if id, ok := s.get(f, "transaction"); ok && s.txs[id] == nil {'
  breaks: [STOMP-TX-003, STOMP-TX-005]

- name: transaction-abort-publishes
  file: impl/stomp/broker/hub/transaction.go
  find: 'h.restore(h.abort(s, tx))'
  replace: |-
    for _, o := range tx.ops {
    		if o.send != nil {
    			h.publish(h.create(o.send.dest), o.send)
    		}
    	}
    	h.restore(h.abort(s, tx))
  breaks: [STOMP-TX-003]

- name: transaction-commit-loses-the-last-send
  file: impl/stomp/broker/hub/transaction.go
  find: |-
    for _, o := range tx.ops {
    		if o.send != nil {
    			h.publish
  replace: |-
    for i, o := range tx.ops {
    		if o.send != nil && (i == 0 || i < len(tx.ops)-1) {
    			h.publish
  breaks: [STOMP-TX-003]

- name: transaction-ack-takes-effect-at-once
  file: impl/stomp/broker/hub/settle.go
  find: |-
    if id, ok := s.get(f, "transaction"); ok {
    		return h.stageSettle
  replace: |-
    if id, ok := s.get(f, "transaction"); ok && s.txs[id] == nil {
    		return h.stageSettle
  breaks: [STOMP-TX-004]

- name: transaction-ack-is-forgotten-at-commit
  file: impl/stomp/broker/hub/transaction.go
  find: |-
    if o.send == nil {
    			h.settleAll
  replace: |-
    if o.send == nil && !o.ack {
    			h.settleAll
  breaks: [STOMP-TX-004]

- name: transaction-is-committed-at-the-end
  file: impl/stomp/broker/hub/hub.go
  find: |-
    for _, tx := range s.txs {
    		h.abort(s, tx)
  replace: |-
    for _, tx := range s.txs {
    		for _, o := range tx.ops {
    			if o.send != nil {
    				h.publish(h.create(o.send.dest), o.send)
    			}
    		}
  breaks: [STOMP-TX-003, STOMP-TX-005]

- name: transaction-does-not-hold-sends-to-topics
  file: impl/stomp/broker/hub/handle.go
  find: 'if id, ok := s.get(f, "transaction"); ok {'
  replace: 'if id, ok := s.get(f, "transaction"); ok && !strings.HasPrefix(name, TopicPrefix) {'
  breaks: [STOMP-TX-003, STOMP-TX-005]

- name: transaction-commit-takes-the-acks-of-others
  file: impl/stomp/broker/hub/transaction.go
  find: |-
    h.forget(s, tx)
    	for _, o := range tx.ops {
  replace: |-
    h.forget(s, tx)
    	for _, other := range s.txs {
    		if len(other.ops) == 1 && other.ops[0].send == nil {
    			tx.ops, other.ops = append(tx.ops, other.ops[0]), nil
    		}
    	}
    	for _, o := range tx.ops {
  breaks: [STOMP-TX-004]
