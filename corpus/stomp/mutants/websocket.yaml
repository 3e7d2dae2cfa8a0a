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

- name: websocket-client-fails-at-binary
  file: impl/stomp/client/websocket.go
  find: '_, r, err := s.conn.Reader(s.ctx)'
  replace: "kind, r, err := s.conn.Reader(s.ctx)\nif err == nil && kind == websocket.MessageBinary {\nreturn 0, io.EOF\n}"
  breaks: [STOMP-WS-005]

- name: websocket-client-sends-no-close-frame
  file: impl/stomp/client/websocket.go
  find: 'below = c'
  replace: |
    below = c
    near, far := net.Pipe()
    go func() { _, _ = io.Copy(far, below); _ = far.Close() }()
    go func() {
      defer below.Close()
      defer far.Close()
      for p := make([]byte, 1<<16); ; {
        n, err := far.Read(p)
        if err != nil || p[0] == 0x88 {
          return
        }
        _, _ = below.Write(p[:n])
      }
    }()
    c = near
  breaks: [STOMP-WS-006]

- name: websocket-client-ignores-the-subprotocol
  file: impl/stomp/client/websocket.go
  find: 'below = c'
  replace: |
    below = c
    near, far := net.Pipe()
    go func() { _, _ = io.Copy(below, far) }()
    go func() {
      p := make([]byte, 1<<12)
      n, _ := below.Read(p)
      for i := range n {
        if string(p[i:min(n, i+9)]) == "-Protocol" {
          p[i+1] = 'X'
        }
      }
      _, _ = far.Write(p[:n])
      _, _ = io.Copy(far, below)
      _ = far.Close()
    }()
    c = near
  breaks: [STOMP-WS-007]
