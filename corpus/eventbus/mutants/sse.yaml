- name: sse-event-line-comes-first
  file: impl/eventbus/sse/frame.go
  find: |-
    if !e.Synthetic() {
    		dst = append(strconv.AppendInt(append(dst, "id: "...), e.ID, 10), '\n')
    	}
    	dst = appendLine(append(dst, "event: "...), e.Type)
  replace: |-
    dst = appendLine(append(dst, "event: "...), e.Type)
    	if !e.Synthetic() {
    		dst = append(strconv.AppendInt(append(dst, "id: "...), e.ID, 10), '\n')
    	}
  breaks: [EVENTBUS-SSE-001]

- name: sse-synthetic-frames-have-id-lines
  file: impl/eventbus/sse/frame.go
  find: |-
    if !e.Synthetic() {
    		dst =
  replace: |-
    if e.ID >= 0 {
    		dst =
  breaks: [EVENTBUS-SSE-001]

- name: sse-events-have-no-id-lines
  file: impl/eventbus/sse/frame.go
  find: |-
    if !e.Synthetic() {
    		dst =
  replace: |-
    if e.ID < 0 {
    		dst =
  breaks: [EVENTBUS-SSE-001]

- name: sse-lines-end-with-crlf
  file: impl/eventbus/sse/message.go
  find: 'return append(append(dst, text...), ''\n'')'
  replace: 'return append(append(dst, text...), "\r\n"...)'
  breaks: [EVENTBUS-SSE-001]

- name: sse-event-line-is-message
  file: impl/eventbus/sse/frame.go
  find: 'dst = appendLine(append(dst, "event: "...), e.Type)'
  replace: 'dst = appendLine(append(dst, "event: "...), "message")'
  breaks: [EVENTBUS-SSE-002]

- name: sse-id-line-is-the-next-id
  file: impl/eventbus/sse/frame.go
  find: 'append(dst, "id: "...), e.ID, 10)'
  replace: 'append(dst, "id: "...), e.ID+1, 10)'
  breaks: [EVENTBUS-SSE-002]

- name: sse-data-is-the-payload
  file: impl/eventbus/sse/frame.go
  find: 'dst, err := e.AppendJSON(dst)'
  replace: |-
    payload, err := e.Data()
    	if dst = append(dst, payload.JSON()...); e.Synthetic() {
    		dst, err = e.AppendJSON(dst[:from])
    	}
  breaks: [EVENTBUS-SSE-002]

- name: sse-body-has-no-retry
  file: impl/eventbus/sse/stream.go
  find: 's.buf = append(s.buf, "retry: 3000\n\n"...)'
  replace: 's.buf = append(s.buf, ": hello\n\n"...)'
  breaks: [EVENTBUS-SSE-003]

- name: sse-retry-is-in-seconds
  file: impl/eventbus/sse/stream.go
  find: '"retry: 3000\n\n"'
  replace: '"retry: 3\n\n"'
  breaks: [EVENTBUS-SSE-003]

- name: sse-retry-has-no-blank-line
  file: impl/eventbus/sse/stream.go
  find: '"retry: 3000\n\n"'
  replace: '"retry: 3000\n"'
  breaks: [EVENTBUS-SSE-003]

- name: sse-synthetic-frames-have-no-timestamp
  file: impl/eventbus/sse/frame.go
  find: |-
    if e.Synthetic() {
    		// EVENTBUS-SSE-004
  replace: |-
    if e.Synthetic() && now.IsZero() {
    		// EVENTBUS-SSE-004
  breaks: [EVENTBUS-SSE-004]

- name: sse-replayed-events-are-stamped-anew
  file: impl/eventbus/sse/frame.go
  find: 'start := len(dst)'
  replace: |-
    start := len(dst)
    	if !e.Synthetic() {
    		again := *e
    		again.Timestamp = float64(time.Now().UnixMicro()) / 1000
    		e = &again
    	}
  breaks: [EVENTBUS-SSE-004]

- name: sse-eviction-destroys-the-connection
  file: impl/eventbus/sse/stream.go
  find: 'if err := s.frame(e); err != nil {'
  replace: |-
    if e.Synthetic() && e.Type == "client_evicted" {
    			panic(http.ErrAbortHandler)
    		}
    		if err := s.frame(e); err != nil {
  breaks: [EVENTBUS-SSE-005]

- name: sse-eviction-is-not-written
  file: impl/eventbus/sse/stream.go
  find: 'if err := s.frame(e); err != nil {'
  replace: |-
    if e.Synthetic() && e.Type == "client_evicted" {
    			return s.flush()
    		}
    		if err := s.frame(e); err != nil {
  breaks: [EVENTBUS-SSE-005]

- name: sse-stream-error-has-an-id
  file: impl/eventbus/sse/stream.go
  find: 's.synthetic("stream_error", struct {'
  replace: |-
    s.buf = append(s.buf, "id: 1\n"...)
    	s.synthetic("stream_error", struct {
  breaks: [EVENTBUS-SSE-006]

- name: sse-stream-error-is-not-the-end
  file: impl/eventbus/sse/handler.go
  find: |-
    s.fail(err)
    	if err := s.flush(); err != nil {
  replace: |-
    s.fail(err)
    	s.fail(err)
    	if err := s.flush(); err != nil {
  breaks: [EVENTBUS-SSE-006]

- name: sse-heartbeat-is-no-comment
  file: impl/eventbus/sse/stream.go
  find: 's.buf = AppendComment(s.buf, "heartbeat")'
  replace: 's.buf = append(s.buf, "event: heartbeat\n\n"...)'
  breaks: [EVENTBUS-SSE-007]

- name: sse-idle-reader-is-told-no-limit
  file: impl/eventbus/sse/stream.go
  find: 'idle.Milliseconds(), s.h.cfg.WriterIdle.Milliseconds()'
  replace: 'idle.Milliseconds(), 0'
  breaks: [EVENTBUS-SSE-008]

- name: sse-idle-reader-is-given-up-early
  file: impl/eventbus/sse/stream.go
  find: 'after := s.wrote.Add(limit).Sub(s.start)'
  replace: 'after := s.wrote.Add(limit/2).Sub(s.start)'
  breaks: [EVENTBUS-SSE-008]

- name: sse-idle-reader-has-the-reason-of-a-slow-one
  file: impl/eventbus/sse/stream.go
  find: '}{"writer_idle_timeout", "writer_idle_timeout"'
  replace: '}{"queue_overflow", "writer_idle_timeout"'
  breaks: [EVENTBUS-SSE-008]

- name: sse-session-ends-without-an-event
  file: impl/eventbus/daemon/session.go
  find: 's.bus.Publish(eventbus.Input{Type: kind, Data: data})'
  replace: '_ = data'
  breaks: [EVENTBUS-SSE-009]

- name: sse-session-ends-as-if-it-had-died
  file: impl/eventbus/daemon/session.go
  find: 's.bus.Publish(eventbus.Input{Type: kind, Data: data})'
  replace: 's.bus.Publish(eventbus.Input{Type: "session_died", Data: data})'
  breaks: [EVENTBUS-SSE-009]

- name: sse-cr-lf-is-two-ends
  file: impl/eventbus/sse/parser.go
  find: 'p.cr = p.chunk[end] == ''\r'''
  replace: 'p.cr = false'
  breaks: [EVENTBUS-SSE-010, SSE-WHATWG-003]

- name: sse-id-line-goes-before-the-json
  file: impl/eventbus/sse/client.go
  find: |-
    c.cfg.Logger.Warn("skipped a frame", "error", err)
    				return true
    			}
  replace: |-
    c.cfg.Logger.Warn("skipped a frame", "error", err)
    				return true
    			}
    			if id, ok := decimal(m.ID, maxID); ok {
    				e.ID = id
    			}
  breaks: [EVENTBUS-SSE-011]

- name: sse-comment-hides-its-block
  file: impl/eventbus/sse/parser.go
  find: |-
    if line[0] == ':' {
    		return
  replace: |-
    if line[0] == ':' {
    		p.hasData, p.view = false, nil
    		return
  breaks: [EVENTBUS-SSE-011, SSE-WHATWG-005]

- name: sse-data-lines-join-without-lf
  file: impl/eventbus/sse/parser.go
  find: 'append(append(p.data, ''\n''), value...)'
  replace: 'append(p.data, value...)'
  breaks: [EVENTBUS-SSE-012, SSE-WHATWG-011]

- name: sse-space-is-required
  file: impl/eventbus/sse/parser.go
  find: |-
    case "data":
    		p.appendData(value)
  replace: |-
    case "data":
    		if len(line) > 5 && line[5] != ' ' {
    			return
    		}
    		p.appendData(value)
  breaks: [EVENTBUS-SSE-012]

- name: sse-bad-frame-ends-the-stream
  file: impl/eventbus/sse/client.go
  find: |-
    "skipped a frame", "error", err)
    				return true
  replace: |-
    "skipped a frame", "error", err)
    				return false
  breaks: [EVENTBUS-SSE-013]

- name: sse-id-0-is-taken
  file: impl/eventbus/sse/envelope.go
  find: 'n < 1 ||'
  replace: 'n < 0 ||'
  breaks: [EVENTBUS-SSE-013]

- name: sse-id-2-to-the-53-is-taken
  file: impl/eventbus/sse/envelope.go
  find: 'n < 1 || n > maxID'
  replace: 'n < 1 || n > maxID+1'
  breaks: [EVENTBUS-SSE-013]

- name: sse-fraction-of-an-id-is-dropped
  file: impl/eventbus/sse/envelope.go
  find: '!ok || n != math.Trunc(n) || n < 1'
  replace: '!ok || math.Trunc(n) < 1'
  breaks: [EVENTBUS-SSE-013]

- name: sse-id-null-is-none
  file: impl/eventbus/sse/envelope.go
  find: 'if id != nil {'
  replace: 'if id != nil && string(id) != "null" {'
  breaks: [EVENTBUS-SSE-013]

- name: sse-any-version-is-taken
  file: impl/eventbus/sse/envelope.go
  find: '!ok || n != 1 {'
  replace: '!ok || n < 1 {'
  breaks: [EVENTBUS-SSE-013]

- name: sse-version-may-be-text
  file: impl/eventbus/sse/envelope.go
  find: 'if n, ok := number(v); !ok'
  replace: 'if n, ok := number(bytes.Trim(v, `"`)); !ok'
  breaks: [EVENTBUS-SSE-013]

- name: sse-type-may-be-absent
  file: impl/eventbus/sse/envelope.go
  find: 'if e.Type, ok = text(kind); !ok {'
  replace: 'if e.Type, ok = text(kind); !ok && kind != nil {'
  breaks: [EVENTBUS-SSE-013]

- name: sse-line-is-bounded-too-early
  file: impl/eventbus/sse/limits.go
  find: 'DefaultMaxLine  = 1 << 24'
  replace: 'DefaultMaxLine  = 1<<24 - 1'
  breaks: [EVENTBUS-SSE-015]

- name: sse-line-is-not-bounded
  file: impl/eventbus/sse/parser.go
  find: 'if have+len(part) <= limit {'
  replace: 'if have+len(part) <= limit || limit == DefaultMaxLine {'
  breaks: [EVENTBUS-SSE-015]
