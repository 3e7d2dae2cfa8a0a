- name: websocket-reads-one-fragment
  file: impl/stomp/broker/websocket.go
  find: 'if err == io.EOF {'
  replace: 'if err == io.EOF || n > 0 {'
  breaks: [STOMP-WS-001]

- name: websocket-sends-binary-as-text
  file: impl/stomp/broker/websocket.go
  find: 'utf8.Valid(batch[from:to])'
  replace: 'utf8.Valid(nil)'
  breaks: [STOMP-WS-002]

- name: websocket-ignores-pings
  file: impl/stomp/broker/websocket.go
  find: 'OriginPatterns: b.cfg.Origins,'
  replace: 'OriginPatterns: b.cfg.Origins, OnPingReceived: func(context.Context, []byte) bool { return false },'
  breaks: [STOMP-WS-003]

- name: websocket-takes-a-heart-beat-for-the-end
  file: impl/stomp/broker/websocket.go
  find: 'if n > 0 || err != nil {'
  replace: "if n == 1 && p[0] == '\\n' {\nreturn 0, io.EOF\n}\nif n > 0 || err != nil {"
  breaks: [STOMP-WS-004]
