- name: connect-stomp-is-no-connect
  file: impl/stomp/broker/conn.go
  find: 'if f.Command == frame.CONNECT || f.Command == frame.STOMP {'
  replace: 'if f.Command == frame.CONNECT {'
  breaks: [STOMP-CONNECT-004, STOMP-CONNECT-005]

- name: connect-stomp-gets-fewer-headers
  file: impl/stomp/broker/hub/connect.go
  find: |-
    if version > frame.V10 {
    		answer
  replace: |-
    if version > frame.V10 && f.Command == frame.CONNECT {
    		answer
  breaks: [STOMP-CONNECT-004, STOMP-CONNECT-005]

- name: connect-is-not-needed
  file: impl/stomp/broker/hub/handle.go
  find: |-
    if s.state != active {
    		return problem(
  replace: |-
    if s.state >= ending {
    		return problem(
  breaks: [STOMP-CONNECT-007]

- name: connect-is-answered-twice
  file: impl/stomp/broker/hub/connect.go
  find: 's.state = active'
  replace: |-
    s.state = active
    	_ = h.emit(s, answer)
  breaks: [STOMP-CONNECT-007]

- name: connect-refusal-is-not-told
  file: impl/stomp/broker/hub/connect.go
  find: 'return &Problem{Text: "access denied", Cause: denied}'
  replace: |-
    h.Drain(s)
    		return nil
  breaks: [STOMP-CONNECT-008]

- name: connect-wrong-passcode-is-refused-in-1.0-only
  file: impl/stomp/broker/hub/connect.go
  find: 'if denied != nil {'
  replace: 'if denied != nil && version == frame.V10 {'
  breaks: [STOMP-CONNECT-008]

- name: connected-server-header-without-version
  file: impl/stomp/broker/hub/config.go
  find: 'c.Server = "assay/1"'
  replace: 'c.Server = "assay/"'
  breaks: [STOMP-CONNECT-012]

- name: connected-session-is-that-of-the-broker
  file: impl/stomp/broker/hub/connect.go
  find: 'Name: "session", Value: s.id}'
  replace: 'Name: "session", Value: h.cfg.Instance}'
  breaks: [STOMP-CONNECT-011]

- name: connected-without-version
  file: impl/stomp/broker/hub/connect.go
  find: |-
    asked := f.Get("accept-version"); asked {
  replace: |-
    asked := f.Get("version"); asked {
  breaks: [STOMP-CONNECT-010]

- name: connected-names-the-best-version
  file: impl/stomp/broker/hub/connect.go
  find: |-
    Value: version.String()
  replace: |-
    Value: h.highest().String()
  breaks: [STOMP-CONNECT-010]

- name: connect-refuses-some-of-many-connections
  file: impl/stomp/broker/hub/connect.go
  find: version, ok := h.Negotiate(f)
  replace: |-
    if h.sessions%500 > 495 {
    		return problem("too many connections in quick succession")
    	}
    	version, ok := h.Negotiate(f)
  breaks: [STOMP-CONNECT-013]
