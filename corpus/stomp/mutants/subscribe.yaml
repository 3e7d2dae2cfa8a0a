- name: subscribe-without-id-in-1.1
  file: impl/stomp/broker/hub/handle.go
  find: 'if !named && s.version > frame.V10 {'
  replace: 'if !named && s.version > frame.V11 {'
  breaks: [STOMP-SUBSCRIBE-001]

- name: subscribe-without-destination-is-dropped
  file: impl/stomp/broker/hub/handle.go
  find: 'return problem("SUBSCRIBE without destination")'
  replace: 'return nil'
  breaks: [STOMP-SUBSCRIBE-001, STOMP-ERROR-002]

- name: subscribe-id-is-not-told-in-1.0
  file: impl/stomp/broker/hub/message.go
  find: 'if sub.named {'
  replace: 'if s.version > frame.V10 {'
  breaks: [STOMP-SUBSCRIBE-002]

- name: subscribe-default-mode-is-client
  file: impl/stomp/broker/hub/handle.go
  find: 'mode := auto'
  replace: |-
    mode := cumulative
    	if s.version == frame.V10 {
    		mode = auto
    	}
  breaks: [STOMP-SUBSCRIBE-004]

- name: subscribe-ack-is-never-cumulative
  file: impl/stomp/broker/hub/settle.go
  find: 'if last.sub.mode == individual {'
  replace: 'if last.sub.mode == individual || ack {'
  breaks: [STOMP-SUBSCRIBE-006]

- name: subscribe-client-individual-is-cumulative
  file: impl/stomp/broker/hub/handle.go
  find: 'mode = individual'
  replace: 'mode = cumulative'
  breaks: [STOMP-SUBSCRIBE-007, STOMP-NACK-002]

- name: subscription-names-the-destination
  file: impl/stomp/broker/hub/message.go
  find: 'frame.Header{Name: "subscription", Value: sub.id}'
  replace: 'frame.Header{Name: "subscription", Value: sub.dest.name}'
  breaks: [STOMP-SUBSCRIBE-002, STOMP-SUBSCRIBE-010]

- name: subscribe-message-ids-repeat
  file: impl/stomp/broker/hub/destination.go
  find: 'm.seq, 10))'
  replace: 'm.seq%64, 10))'
  breaks: [STOMP-SUBSCRIBE-010]

- name: subscribe-ack-header-in-individual-mode-only
  file: impl/stomp/broker/hub/message.go
  find: 'if ack != "" {'
  replace: 'if ack != "" && sub.mode == individual {'
  breaks: [STOMP-SUBSCRIBE-011]

- name: subscribe-client-individual-since-1.2
  file: impl/stomp/broker/hub/handle.go
  find: |-
    case value == "client-individual" && s.version > frame.V10:
  replace: |-
    case value == "client-individual" && s.version > frame.V11:
  breaks: [STOMP-SUBSCRIBE-004]

- name: subscribe-client-mode-since-1.1
  file: impl/stomp/broker/hub/handle.go
  find: |-
    case value == "client":
  replace: |-
    case value == "client" && s.version > frame.V10:
  breaks: [STOMP-SUBSCRIBE-005]

- name: subscribe-ack-covers-other-subscriptions
  file: impl/stomp/broker/hub/settle.go
  find: |-
    if id, ok := s.get(f, "transaction"); ok {
    		return h.stageSettle
  replace: |-
    if ack && last.sub.mode == cumulative {
    		all = all[:0]
    		for _, sub := range s.list {
    			for d := sub.first; d != nil; d = d.next {
    				if d.msg.seq <= last.msg.seq {
    					all = append(all, d)
    				}
    			}
    		}
    	}
    	if id, ok := s.get(f, "transaction"); ok {
    		return h.stageSettle
  breaks: [STOMP-SUBSCRIBE-006]

- name: subscribe-is-refused-after-the-last-subscriber-of-a-topic-has-left
  file: impl/stomp/broker/hub/handle.go
  find: |-
    d, p := h.find(name)
    	if p == nil {
  replace: |-
    if used := name + "\x00"; strings.HasPrefix(name, TopicPrefix) {
    		if h.dests[used] != nil && h.dests[name] == nil {
    			return problem("no such topic")
    		}
    		h.create(used)
    	}
    	d, p := h.find(name)
    	if p == nil {
  breaks: [STOMP-ERROR-014]

- name: subscribe-queue-of-workers-fans-out
  file: impl/stomp/broker/hub/destination.go
  find: 'topic: strings.HasPrefix(name, TopicPrefix)}'
  replace: 'topic: strings.HasPrefix(name, TopicPrefix) || strings.HasPrefix(name, "/queue/r")}'
  breaks: [DELIVERY-EXCLUSIVE-001]
