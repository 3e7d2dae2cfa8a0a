- name: ack-in-1.0-is-read-as-in-1.2
  file: impl/stomp/broker/hub/settle.go
  find: |-
    if s.version == frame.V12 {
    		header = "id"
  replace: |-
    if s.version != frame.V11 {
    		header = "id"
  breaks: [STOMP-SUBSCRIBE-005]

- name: ack-settles-the-oldest-only
  file: impl/stomp/broker/hub/settle.go
  find: |-
    h.stats.Acked++
    			h.detach(d)
  replace: |-
    h.stats.Acked++
    			if d != all[0] {
    				continue
    			}
    			h.detach(d)
  breaks: [STOMP-SUBSCRIBE-006]

- name: ack-in-order-only
  file: impl/stomp/broker/hub/settle.go
  find: 'if last.sub.mode == individual {'
  replace: |-
    if last.sub.mode == individual {
    		if ack && last.prev != nil {
    			return problem("ACK out of order")
    		}
  breaks: [STOMP-SUBSCRIBE-007]

- name: ack-settles-later-messages-too
  file: impl/stomp/broker/hub/settle.go
  find: if d == last {
  replace: if d == last && !ack || d.next == nil {
  breaks: [STOMP-SUBSCRIBE-006]
