- name: unsubscribe-forgets-the-id-only
  file: impl/stomp/broker/hub/handle.go
  find: |-
    h.remove(s, sub)
    		return nil
  replace: |-
    delete(s.subs, id)
    		return nil
  breaks: [STOMP-UNSUBSCRIBE-002, STOMP-UNSUBSCRIBE-003]

- name: unsubscribe-by-destination-does-nothing-in-1.0
  file: impl/stomp/broker/hub/handle.go
  find: |-
    h.remove(s, sub)
    			found = true
  replace: 'found = true'
  breaks: [STOMP-UNSUBSCRIBE-002]

- name: unsubscribe-by-destination-is-refused-in-1.0
  file: impl/stomp/broker/hub/handle.go
  find: if !ok || s.version > frame.V10 {
  replace: if !ok || s.version >= frame.V10 {
  breaks: [STOMP-UNSUBSCRIBE-002]

- name: unsubscribe-stays-on-the-topic
  file: impl/stomp/broker/hub/handle.go
  find: |
    if d.topic {
    		d.leave(sub)
    	}
  replace: ''
  breaks: [STOMP-UNSUBSCRIBE-003]

- name: unsubscribe-removes-the-newest
  file: impl/stomp/broker/hub/handle.go
  find: |-
    h.remove(s, sub)
    		return nil
  replace: |-
    h.remove(s, s.list[len(s.list)-1])
    		return nil
  breaks: [STOMP-UNSUBSCRIBE-003]

- name: unsubscribe-is-refused-beside-another-subscription
  file: impl/stomp/broker/hub/handle.go
  find: return h.onUnsubscribe(s, f)
  replace: |-
    if len(s.list) > 1 {
    			return problem("subscription not found")
    		}
    		return h.onUnsubscribe(s, f)
  breaks: [STOMP-ERROR-014]
