- name: nack-is-no-command-of-the-broker
  file: impl/stomp/broker/hub/handle.go
  find: |-
    case frame.NACK:
    		return h.onSettle(s, f, false)
  replace: ''
  breaks: [STOMP-NACK-002]

- name: nack-covers-later-messages
  file: impl/stomp/broker/hub/settle.go
  find: 'if d == last {'
  replace: 'if d == last && ack || d.next == nil {'
  breaks: [STOMP-NACK-002]

- name: nack-is-never-cumulative
  file: impl/stomp/broker/hub/settle.go
  find: if last.sub.mode == individual {
  replace: if last.sub.mode == individual || !ack {
  breaks: [STOMP-NACK-002]

- name: nack-discards-the-named-message-alone
  file: impl/stomp/broker/hub/settle.go
  find: |-
    h.settleAll(s, all, ack)
    	h.feed(s)
  replace: |-
    if !ack {
    		all = all[len(all)-1:]
    	}
    	h.settleAll(s, all, true)
    	h.feed(s)
  breaks: [STOMP-NACK-002]
