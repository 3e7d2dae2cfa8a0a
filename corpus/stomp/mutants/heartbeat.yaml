- name: heartbeat-header-with-a-space
  file: impl/stomp/heartbeat/pair.go
  find: '+ "," +'
  replace: '+ ", " +'
  breaks: [STOMP-HEARTBEAT-001]

- name: heartbeat-missing-header-means-the-servers
  file: impl/stomp/broker/hub/connect.go
  find: 'theirs := heartbeat.Pair{}'
  replace: 'theirs := h.cfg.HeartBeat'
  breaks: [STOMP-HEARTBEAT-002]

- name: heartbeat-interval-is-the-smaller
  file: impl/stomp/heartbeat/pair.go
  find: 'return max(can, want)'
  replace: 'return min(can, want)'
  breaks: [STOMP-HEARTBEAT-003]

- name: heartbeat-zero-does-not-disable
  file: impl/stomp/heartbeat/pair.go
  find: 'if can == 0 || want == 0 {'
  replace: 'if can == 0 && want == 0 {'
  breaks: [STOMP-HEARTBEAT-003]

- name: heartbeat-directions-are-swapped
  file: impl/stomp/broker/hub/connect.go
  find: 'receive, send, err :='
  replace: 'send, receive, err :='
  breaks: [STOMP-HEARTBEAT-003, STOMP-HEARTBEAT-004]

- name: heartbeat-leaves-late
  file: impl/stomp/broker/hub/connect.go
  find: 'send -= min(send/4, 250)'
  replace: 'send += min(send/2, 250)'
  breaks: [STOMP-HEARTBEAT-004]

- name: heartbeat-is-crlf
  file: impl/stomp/broker/hub/output.go
  find: 's.out = append(s.out, ''\n'')'
  replace: 's.out = append(s.out, ''\r'', ''\n'')'
  breaks: [STOMP-HEARTBEAT-006]

- name: heartbeat-only-frames-are-signs-of-life
  file: impl/stomp/broker/conn.go
  find: |-
    b.mu.Lock()
    	b.hub.Received(c.session, b.now())
    	b.mu.Unlock()
  replace: |-
    if bytes.IndexByte(chunk, 0) >= 0 {
    		b.mu.Lock()
    		b.hub.Received(c.session, b.now())
    		b.mu.Unlock()
    	}
  breaks: [STOMP-HEARTBEAT-007]

- name: heartbeat-value-is-trimmed
  file: impl/stomp/heartbeat/pair.go
  find: 'strings.Cut(value, ",")'
  replace: 'strings.Cut(strings.ReplaceAll(value, " ", ""), ",")'
  breaks: [STOMP-HEARTBEAT-009]

- name: heartbeat-part-may-be-empty
  file: impl/stomp/heartbeat/pair.go
  find: |-
    if s == "" {
    		return 0, "is empty"
  replace: |-
    if s == "" {
    		return 0, ""
  breaks: [STOMP-HEARTBEAT-009]

- name: heartbeat-tolerance-is-not-checked
  file: impl/stomp/heartbeat/clock.go
  find: 'inRange("tolerance", tolerance)'
  replace: 'inRange("tolerance", send)'
  breaks: [STOMP-HEARTBEAT-012]

- name: heartbeat-negative-pair-is-negotiated
  file: impl/stomp/heartbeat/pair.go
  find: 'if input.ms < 0 {'
  replace: 'if input.ms < -1 {'
  breaks: [STOMP-HEARTBEAT-012]

- name: heartbeat-is-due-late
  file: impl/stomp/heartbeat/clock.go
  find: now-c.sent >= c.send
  replace: now-c.sent > c.send
  breaks: [STOMP-HEARTBEAT-010]

- name: heartbeat-dead-at-the-tolerance
  file: impl/stomp/heartbeat/clock.go
  find: now-c.received > c.receive+c.tolerance
  replace: now-c.received >= c.receive+c.tolerance
  breaks: [STOMP-HEARTBEAT-011]

- name: heartbeat-is-due-to-the-dead
  file: impl/stomp/heartbeat/clock.go
  find: return false, true, nil
  replace: return c.send > 0 && now-c.sent >= c.send, true, nil
  breaks: [STOMP-HEARTBEAT-013]

- name: heartbeat-sending-proves-life
  file: impl/stomp/heartbeat/clock.go
  find: |
    c.sent = now
  replace: |
    c.sent, c.received = now, now
  breaks: [STOMP-HEARTBEAT-014]

- name: heartbeat-poll-counts-as-sent
  file: impl/stomp/heartbeat/clock.go
  find: return c.send > 0 && now-c.sent >= c.send, false, nil
  replace: |-
    due = c.send > 0 && now-c.sent >= c.send
    	if due {
    		c.sent = now
    	}
    	return due, false, nil
  breaks: [STOMP-HEARTBEAT-015]

- name: heartbeat-none-for-a-client-that-beats
  file: impl/stomp/broker/hub/connect.go
  find: 'send -= min(send/4, 250)'
  replace: 'send = (send - min(send/4, 250)) * (1 - min(receive, 1))'
  breaks: [STOMP-HEARTBEAT-004]
