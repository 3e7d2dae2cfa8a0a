- name: whatwg-last-block-needs-no-blank-line
  file: impl/eventbus/sse/client.go
  find: |-
    case err == io.EOF:
    			return some, errEnd
  replace: |-
    case err == io.EOF:
    			p.Feed([]byte("\n\n"))
    			if m, ok := p.Next(); ok && !on(m) {
    				return some, errStop
    			}
    			return some, errEnd
  breaks: [SSE-WHATWG-016]

- name: whatwg-octets-that-are-not-utf-8-are-dropped
  file: impl/eventbus/sse/utf8.go
  find: 'dst = append(dst, "\uFFFD"...)'
  replace: '_ = r'
  breaks: [SSE-WHATWG-001]

- name: whatwg-line-that-is-not-utf-8-is-ignored
  file: impl/eventbus/sse/parser.go
  find: 'line, p.lies = p.clean, false'
  replace: 'line, p.lies = p.clean[:0], false'
  breaks: [SSE-WHATWG-001]

- name: whatwg-bom-stays
  file: impl/eventbus/sse/parser.go
  find: 'line = bytes.TrimPrefix(line, []byte("\xef\xbb\xbf"))'
  replace: '_ = line'
  breaks: [SSE-WHATWG-002]

- name: whatwg-bom-is-dropped-from-each-line
  file: impl/eventbus/sse/parser.go
  find: 'if !p.begun {'
  replace: 'if !p.begun || p.begun {'
  breaks: [SSE-WHATWG-002]

- name: whatwg-two-boms-are-dropped
  file: impl/eventbus/sse/parser.go
  find: 'line = bytes.TrimPrefix(line, []byte("\xef\xbb\xbf"))'
  replace: 'line = bytes.TrimPrefix(bytes.TrimPrefix(line, []byte("\xef\xbb\xbf")), []byte("\xef\xbb\xbf"))'
  breaks: [SSE-WHATWG-002]

- name: whatwg-lone-cr-is-no-end
  file: impl/eventbus/sse/parser.go
  find: 'if i := bytes.IndexByte(p.chunk[p.at:p.lf], ''\r''); i >= 0 {'
  replace: 'if i := bytes.IndexByte(p.chunk[p.at:p.lf], ''\r''); i >= 0 && p.at+i+1 == p.lf {'
  breaks: [SSE-WHATWG-003]

- name: whatwg-parted-cr-lf-is-two-ends
  file: impl/eventbus/sse/parser.go
  find: 'p.chunk, p.at, p.lf = chunk, 0, -1'
  replace: 'p.chunk, p.at, p.lf, p.cr = chunk, 0, -1, false'
  breaks: [SSE-WHATWG-003, SSE-WHATWG-004]

- name: whatwg-parted-line-loses-its-start
  file: impl/eventbus/sse/parser.go
  find: |
    p.line = append(p.line, part...)
  replace: |
    p.line = append(p.line[:0], part...)
  breaks: [SSE-WHATWG-004]

- name: whatwg-comment-resets-the-type
  file: impl/eventbus/sse/parser.go
  find: |-
    if line[0] == ':' {
    		return
  replace: |-
    if line[0] == ':' {
    		p.kind = ""
    		return
  breaks: [SSE-WHATWG-005]

- name: whatwg-all-spaces-are-dropped
  file: impl/eventbus/sse/parser.go
  find: 'if len(value) > 0 && value[0] == '' '' {'
  replace: 'for len(value) > 0 && value[0] == '' '' {'
  breaks: [SSE-WHATWG-006]

- name: whatwg-no-space-is-dropped
  file: impl/eventbus/sse/parser.go
  find: 'if len(value) > 0 && value[0] == '' '' {'
  replace: 'if len(value) > 0 && value[0] == 0 {'
  breaks: [SSE-WHATWG-006]

- name: whatwg-last-colon-parts
  file: impl/eventbus/sse/parser.go
  find: 'name, value, _ := bytes.Cut(line, []byte{'':''})'
  replace: |-
    name, value := line, []byte(nil)
    	if i := bytes.LastIndexByte(line, ':'); i >= 0 {
    		name, value = line[:i], line[i+1:]
    	}
  breaks: [SSE-WHATWG-006]

- name: whatwg-tab-is-a-space
  file: impl/eventbus/sse/parser.go
  find: 'if len(value) > 0 && value[0] == '' '' {'
  replace: 'if len(value) > 0 && (value[0] == '' '' || value[0] == ''\t'') {'
  breaks: [SSE-WHATWG-006]

- name: whatwg-line-without-colon-is-ignored
  file: impl/eventbus/sse/parser.go
  find: 'name, value, _ := bytes.Cut(line, []byte{'':''})'
  replace: |-
    name, value, ok := bytes.Cut(line, []byte{':'})
    	if !ok {
    		return
    	}
  breaks: [SSE-WHATWG-007]

- name: whatwg-names-are-read-in-any-case
  file: impl/eventbus/sse/parser.go
  find: 'switch string(name) {'
  replace: 'switch string(bytes.ToLower(name)) {'
  breaks: [SSE-WHATWG-008]

- name: whatwg-names-are-trimmed
  file: impl/eventbus/sse/parser.go
  find: 'switch string(name) {'
  replace: 'switch string(bytes.TrimSpace(name)) {'
  breaks: [SSE-WHATWG-008]

- name: whatwg-unknown-field-drops-the-block
  file: impl/eventbus/sse/parser.go
  find: |-
    case "retry":
    		p.setRetry(value)
  replace: |-
    case "retry":
    		p.setRetry(value)
    	default:
    		p.hasData, p.view = false, nil
  breaks: [SSE-WHATWG-008]

- name: whatwg-further-blank-lines-yield-it-again
  file: impl/eventbus/sse/parser.go
  find: |-
    p.hasData = false
    	m := Message
  replace: 'm := Message'
  breaks: [SSE-WHATWG-009]

- name: whatwg-cr-waits-for-its-lf
  file: impl/eventbus/sse/client.go
  find: 'p.Feed(buf[:n])'
  replace: |-
    if n > 0 && n < len(buf) && buf[n-1] == '\r' && err == nil {
    			var more int
    			more, err = io.ReadAtLeast(body, buf[n:], 1)
    			n += more
    		}
    		p.Feed(buf[:n])
  breaks: [SSE-WHATWG-010]

- name: whatwg-last-lf-of-the-data-stays
  file: impl/eventbus/sse/parser.go
  find: 'm := Message{ID: p.id, Type: kind, Data: p.data}'
  replace: |-
    p.own()
    	m := Message{ID: p.id, Type: kind, Data: append(p.data, '\n')}
  breaks: [SSE-WHATWG-011]

- name: whatwg-empty-data-lines-do-not-count
  file: impl/eventbus/sse/parser.go
  find: |-
    p.own()
    	p.data = append(append(
  replace: |-
    if len(value) == 0 {
    		return
    	}
    	p.own()
    	p.data = append(append(
  breaks: [SSE-WHATWG-011]

- name: whatwg-block-with-a-type-is-an-event
  file: impl/eventbus/sse/parser.go
  find: |-
    if !p.hasData {
    		// EVENTBUS-SSE-011
  replace: |-
    if !p.hasData && kind == "" {
    		// EVENTBUS-SSE-011
  breaks: [SSE-WHATWG-012]

- name: whatwg-type-without-data-is-that-of-the-next
  file: impl/eventbus/sse/parser.go
  find: |-
    p.kind = ""
    	if !p.hasData {
  replace: |-
    if p.hasData {
    		p.kind = ""
    	}
    	if !p.hasData {
  breaks: [SSE-WHATWG-012]

- name: whatwg-empty-data-is-none
  file: impl/eventbus/sse/parser.go
  find: |-
    if !p.hasData {
    		p.hasData = true
  replace: |-
    if !p.hasData {
    		p.hasData = len(value) > 0
  breaks: [SSE-WHATWG-013]

- name: whatwg-first-type-counts
  file: impl/eventbus/sse/parser.go
  find: 'p.kind = p.intern(value)'
  replace: |-
    if p.kind == "" {
    			p.kind = p.intern(value)
    		}
  breaks: [SSE-WHATWG-014]

- name: whatwg-type-without-a-field-is-empty
  file: impl/eventbus/sse/parser.go
  find: 'm.Type = "message"'
  replace: 'm.Type = string(p.data[:0])'
  breaks: [SSE-WHATWG-014]

- name: whatwg-type-holds-for-all-that-follows
  file: impl/eventbus/sse/parser.go
  find: |-
    kind := p.kind
    	p.kind = ""
  replace: 'kind := p.kind'
  breaks: [SSE-WHATWG-015]

- name: whatwg-id-holds-for-one-event
  file: impl/eventbus/sse/parser.go
  find: 'm := Message{ID: p.id, Type: kind, Data: p.data}'
  replace: |-
    m := Message{ID: p.id, Type: kind, Data: p.data}
    	p.id = ""
  breaks: [SSE-WHATWG-017]

- name: whatwg-id-may-hold-a-nul
  file: impl/eventbus/sse/parser.go
  find: 'if bytes.IndexByte(value, 0) < 0 {'
  replace: 'if bytes.IndexByte(value, 0) < len(value) {'
  breaks: [SSE-WHATWG-018]

- name: whatwg-id-ends-at-a-nul
  file: impl/eventbus/sse/parser.go
  find: 'if bytes.IndexByte(value, 0) < 0 {'
  replace: 'if value, _, _ := bytes.Cut(value, []byte{0}); value != nil {'
  breaks: [SSE-WHATWG-018]

- name: whatwg-empty-id-is-ignored
  file: impl/eventbus/sse/parser.go
  find: 'if bytes.IndexByte(value, 0) < 0 {'
  replace: 'if bytes.IndexByte(value, 0) < 0 && len(value) > 0 {'
  breaks: [SSE-WHATWG-019]

- name: whatwg-id-takes-effect-at-once
  file: impl/eventbus/sse/parser.go
  find: 'func (p *Parser) LastEventID() string { return p.last }'
  replace: 'func (p *Parser) LastEventID() string { return p.id }'
  breaks: [SSE-WHATWG-020]

- name: whatwg-id-without-data-is-ignored
  file: impl/eventbus/sse/parser.go
  find: |
    p.last = p.id
  replace: |
    if p.hasData {
    		p.last = p.id
    	}
  breaks: [SSE-WHATWG-021]

- name: whatwg-id-is-a-number
  file: impl/eventbus/sse/parser.go
  find: 'p.id = string(value)'
  replace: |-
    if _, ok := decimal(string(value), maxID); ok || len(value) == 0 {
    				p.id = string(value)
    			}
  breaks: [SSE-WHATWG-022]

- name: whatwg-id-is-escaped-in-the-header
  file: impl/eventbus/sse/connect.go
  find: 'r.Header.Set("Last-Event-ID", c.last)'
  replace: 'r.Header.Set("Last-Event-ID", url.QueryEscape(c.last))'
  breaks: [SSE-WHATWG-022]

- name: whatwg-retry-is-in-microseconds
  file: impl/eventbus/sse/parser.go
  find: 'time.Duration(ms)*time.Millisecond, true'
  replace: 'time.Duration(ms)*time.Microsecond, true'
  breaks: [SSE-WHATWG-023]

- name: whatwg-retry-is-not-heeded
  file: impl/eventbus/sse/client.go
  find: 'c.retry = min(retry, c.cfg.MaxRetry)'
  replace: 'c.retry = min(retry, 0)'
  breaks: [SSE-WHATWG-023]

- name: whatwg-retry-may-begin-with-digits
  file: impl/eventbus/sse/parser.go
  find: |-
    if c < '0' || c > '9' {
    			return
    		}
  replace: |-
    if c < '0' || c > '9' {
    			break
    		}
  breaks: [SSE-WHATWG-024]

- name: whatwg-retry-may-have-a-sign
  file: impl/eventbus/sse/parser.go
  find: 'if c < ''0'' || c > ''9'' {'
  replace: |-
    if c == '+' || c == '-' {
    			continue
    		}
    		if c < '0' || c > '9' {
  breaks: [SSE-WHATWG-024]

- name: whatwg-retry-may-end-in-spaces
  file: impl/eventbus/sse/parser.go
  find: 'for _, c := range value {'
  replace: 'for _, c := range bytes.TrimRight(value, " ") {'
  breaks: [SSE-WHATWG-024]

- name: whatwg-end-of-the-body-is-the-end
  file: impl/eventbus/sse/client.go
  find: 'case err == errStop || err == errNoContent:'
  replace: 'case err == errStop || err == errNoContent || err == errEnd:'
  breaks: [SSE-WHATWG-025]

- name: whatwg-comes-back-once-only
  file: impl/eventbus/sse/client.go
  find: 'wait := c.wait(failures)'
  replace: |-
    wait := c.wait(failures)
    		if c.asked {
    			return nil
    		}
    		c.asked = true
  breaks: [SSE-WHATWG-025]

- name: whatwg-broken-body-is-the-end
  file: impl/eventbus/sse/client.go
  find: 'case final(err):'
  replace: 'case final(err) || some && err != errEnd:'
  breaks: [SSE-WHATWG-026]

- name: whatwg-reconnects-without-its-id
  file: impl/eventbus/sse/connect.go
  find: 'r.Header.Set("Last-Event-ID", c.last)'
  replace: '_ = c.last'
  breaks: [SSE-WHATWG-027]

- name: whatwg-id-is-forgotten-on-a-silent-connection
  file: impl/eventbus/sse/client.go
  find: 'initial := c.LastEventID()'
  replace: 'initial := ""'
  breaks: [SSE-WHATWG-027]

- name: whatwg-no-id-is-sent-as-0
  file: impl/eventbus/sse/connect.go
  find: |-
    if c.last == "" {
    		return
  replace: |-
    if c.last == "" {
    		r.Header.Set("Last-Event-ID", "0")
    		return
  breaks: [SSE-WHATWG-028]

- name: whatwg-failed-connection-is-the-end
  file: impl/eventbus/sse/client.go
  find: 'case final(err):'
  replace: 'case final(err) || !some && err != errEnd:'
  breaks: [SSE-WHATWG-029]

- name: whatwg-error-status-is-tried-again
  file: impl/eventbus/sse/connect.go
  find: 'e := &StatusError{Status: answer.StatusCode}'
  replace: |-
    if answer.StatusCode >= 400 {
    		return errEnd
    	}
    	e := &StatusError{Status: answer.StatusCode}
  breaks: [SSE-WHATWG-030]

- name: whatwg-500-is-tried-again
  file: impl/eventbus/sse/connect.go
  find: 'e := &StatusError{Status: answer.StatusCode}'
  replace: |-
    if answer.StatusCode >= 500 {
    		return errEnd
    	}
    	e := &StatusError{Status: answer.StatusCode}
  breaks: [SSE-WHATWG-030]

- name: whatwg-201-is-a-stream
  file: impl/eventbus/sse/connect.go
  find: 'case http.StatusOK:'
  replace: 'case http.StatusOK, http.StatusCreated:'
  breaks: [SSE-WHATWG-030]

- name: whatwg-204-is-tried-again
  file: impl/eventbus/sse/connect.go
  find: 'return errNoContent'
  replace: 'return errEnd'
  breaks: [SSE-WHATWG-031]

- name: whatwg-type-is-compared-by-its-start
  file: impl/eventbus/sse/client.go
  find: 'strings.EqualFold(strings.Trim(kind, " \t"), "text/event-stream")'
  replace: 'strings.HasPrefix(strings.ToLower(kind), "text/event-stream")'
  breaks: [SSE-WHATWG-032]

- name: whatwg-type-may-have-no-parameters
  file: impl/eventbus/sse/client.go
  find: 'kind, _, _ := strings.Cut(contentType, ";")'
  replace: 'kind := contentType'
  breaks: [SSE-WHATWG-032]

- name: whatwg-type-is-compared-in-case
  file: impl/eventbus/sse/client.go
  find: 'strings.EqualFold(strings.Trim(kind, " \t"), "text/event-stream")'
  replace: 'strings.Trim(kind, " \t") == "text/event-stream"'
  breaks: [SSE-WHATWG-032]

- name: whatwg-type-may-be-absent
  file: impl/eventbus/sse/client.go
  find: 'return strings.EqualFold'
  replace: 'return kind == "" || strings.EqualFold'
  breaks: [SSE-WHATWG-032]

- name: whatwg-redirects-are-not-followed
  file: impl/eventbus/sse/client.go
  find: 'if len(via) > cfg.MaxRedirects {'
  replace: 'if len(via) > 0 {'
  breaks: [SSE-WHATWG-033]

- name: whatwg-redirects-lose-the-id
  file: impl/eventbus/sse/client.go
  find: 'if len(via) > cfg.MaxRedirects {'
  replace: |-
    r.Header.Del("Last-Event-ID")
    			if len(via) > cfg.MaxRedirects {
  breaks: [SSE-WHATWG-033]

- name: whatwg-caches-may-answer
  file: impl/eventbus/sse/connect.go
  find: 'r.Header.Set("Cache-Control", "no-store")'
  replace: 'r.Header.Del("Cache-Control")'
  breaks: [SSE-WHATWG-035]

- name: whatwg-open-is-not-announced
  file: impl/eventbus/sse/connect.go
  find: 'c.state.Store(int32(Open))'
  replace: 'c.state.Store(int32(Connecting))'
  breaks: [SSE-WHATWG-036]

- name: whatwg-open-stays-while-it-waits
  file: impl/eventbus/sse/connect.go
  find: 'defer c.state.Store(int32(Connecting))'
  replace: ''
  breaks: [SSE-WHATWG-036]

- name: whatwg-closing-is-seen-after-one-more-connection
  file: impl/eventbus/sse/client.go
  find: |-
    case ctx.Err() != nil && err != errStop:
    			return
  replace: |-
    case ctx.Err() != nil && err != errStop:
    			more, cancel := context.WithTimeout(context.WithoutCancel(ctx), 200*time.Millisecond)
    			_, _ = c.connect(more, bus, on)
    			cancel()
    			return
  breaks: [SSE-WHATWG-037]

- name: whatwg-closing-cuts-the-waiting-short
  file: impl/eventbus/sse/client.go
  find: |-
    if err := sleep(ctx, wait); err != nil {
    			return err
  replace: |-
    if err := sleep(ctx, wait); err != nil {
    			more, cancel := context.WithTimeout(context.WithoutCancel(ctx), 200*time.Millisecond)
    			_, _ = c.connect(more, bus, on)
    			cancel()
    			return err
  breaks: [SSE-WHATWG-037]

- name: whatwg-messages-share-the-buffer-of-the-parser
  file: impl/eventbus/sse/client.go
  find: 'm.Data = bytes.Clone(m.Data)'
  replace: 'm.Data = bytes.TrimPrefix(m.Data, nil)'
  breaks: [SSE-WHATWG-040]

- name: whatwg-each-client-leaves-a-goroutine
  file: impl/eventbus/sse/client.go
  find: 'if err := c.read(ctx, false, on); err != nil {'
  replace: |-
    go func() { <-ctx.Done(); make(chan error) <- ctx.Err() }()
    		if err := c.read(ctx, false, on); err != nil {
  breaks: [SSE-WHATWG-042]
