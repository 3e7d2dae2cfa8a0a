package sse

import (
	"bytes"
	"slices"
	"time"
	"unicode/utf8"
)

// Message is one event of a stream, as the event stream standard dispatches it.
type Message struct {
	// ID is the last event id: of this event, or of the last one before it that had an id line.
	ID string
	// Type is the event line, or "message" if there was none or an empty one.
	Type string
	// Data is the data lines joined with LF. From a [Parser] it is only valid until the next call of Next or Feed.
	Data []byte
}

// Parser turns the bytes of an event stream into messages, by the rules of the WHATWG standard, regardless of chunk boundaries
// (SSE-WHATWG-004). It does no I/O. The zero value is a parser with the default limits; it must not be copied.
type Parser struct {
	limits Limits

	chunk  []byte // what was fed and not read, from at on
	at     int
	lf     int   // first LF of chunk at or after at, or len(chunk), once it was looked for
	offset int64 // stream position of chunk[0]
	cr     bool  // the last line ended with CR: a LF that follows belongs to it
	begun  bool  // a line has ended
	err    *LimitError

	line  []byte // the line in progress, if it began in an earlier chunk
	clean []byte // a line that was not UTF-8
	lies  bool   // the line that was read last lies in the chunk, not in memory that the next one is written to
	block int    // octets of the event in progress

	// The event in progress. One data line that lies in the chunk stays there as view.
	data    []byte
	view    []byte
	hasData bool
	kind    string
	id      string

	last  string // id of the last event, its data or not
	retry time.Duration
	asked bool
	kinds map[string]string
}

// NewParser returns a parser. lastEventID is the id of events until an id line changes it: empty for a first connection, and the last
// event id for a reconnection.
func NewParser(limits Limits, lastEventID string) (*Parser, error) {
	if err := limits.Validate(); err != nil {
		return nil, err
	}
	return &Parser{limits: limits, id: lastEventID, last: lastEventID}, nil
}

// Feed gives the parser the next bytes of the stream. It keeps a reference to chunk until Next has returned false. If Feed is called
// again before that, the unread bytes are copied and nothing is lost.
func (p *Parser) Feed(chunk []byte) {
	if p.err != nil {
		return
	}
	p.offset += int64(p.at)
	if rest := p.chunk[p.at:]; len(rest) > 0 {
		chunk = append(slices.Clip(slices.Clone(rest)), chunk...)
	}
	p.chunk, p.at, p.lf = chunk, 0, -1
}

// Next returns the next message. It returns false if the bytes fed so far do not complete one, or after a limit was exceeded; see
// [Parser.Err]. An event that is incomplete at the end of the stream is discarded (SSE-WHATWG-016).
func (p *Parser) Next() (Message, bool) {
	if p.limits.MaxLine == 0 || p.limits.MaxEvent == 0 {
		p.limits = p.limits.defaults()
	}
	for p.err == nil {
		line, ok := p.nextLine()
		if !ok {
			break
		}
		if len(line) > 0 {
			p.field(line)
			continue
		}
		if m, ok := p.dispatch(); ok {
			return m, true
		}
	}
	p.detach()
	return Message{}, false
}

// Err returns the *LimitError that ended the parsing, or nil.
func (p *Parser) Err() error {
	if p.err == nil {
		return nil
	}
	return p.err
}

// LastEventID returns what a reconnecting reader sends: the id of the last event that a blank line ended, with data or
// without.
func (p *Parser) LastEventID() string { return p.last }

// Retry returns the stream's latest reconnection time, capped at [MaxRetry], and whether the stream has set one.
func (p *Parser) Retry() (time.Duration, bool) { return p.retry, p.asked }

// Buffered returns how many bytes of an unfinished line or event the parser holds, excluding the unread part of the last chunk.
func (p *Parser) Buffered() int {
	if !p.hasData {
		return len(p.line)
	}
	return len(p.line) + len(p.data)
}

// nextLine cuts one line from the chunk. The line is valid until the next call.
func (p *Parser) nextLine() ([]byte, bool) {
	if p.cr && p.at < len(p.chunk) {
		// SSE-WHATWG-003: CRLF is one end of a line, also when a chunk ends between its halves.
		p.cr = false
		if p.chunk[p.at] == '\n' {
			p.at++
		}
	}
	end := p.lineEnd()
	part := p.chunk[p.at:end]
	if over := p.over(part); over != nil {
		p.fail(over)
		return nil, false
	}
	if end == len(p.chunk) {
		p.line = append(p.line, part...)
		p.at = end
		return nil, false
	}
	p.cr = p.chunk[end] == '\r'
	p.at = end + 1
	line := part
	p.lies = len(p.line) == 0
	if !p.lies {
		line = append(p.line, part...)
		p.line = line[:0]
		if cap(line) > keep {
			p.line = nil
		}
	}
	if !p.begun {
		// SSE-WHATWG-002
		p.begun = true
		line = bytes.TrimPrefix(line, []byte("\xef\xbb\xbf"))
	}
	return line, true
}

// lineEnd returns the index of the first line end at or after at, or len(chunk). The place of the next LF is remembered,
// lest a chunk of lines that end with CR be searched for a LF once a line.
func (p *Parser) lineEnd() int {
	if p.lf < p.at {
		p.lf = len(p.chunk)
		if i := bytes.IndexByte(p.chunk[p.at:], '\n'); i >= 0 {
			p.lf = p.at + i
		}
	}
	if i := bytes.IndexByte(p.chunk[p.at:p.lf], '\r'); i >= 0 {
		return p.at + i
	}
	return p.lf
}

// over returns an error if the line in progress and part of it that is new are more than is allowed.
func (p *Parser) over(part []byte) *LimitError {
	have := len(p.line)
	limit, what, allowed := p.limits.MaxLine, "line", p.limits.MaxLine
	if left := p.limits.MaxEvent - p.block; left < limit && !p.comment(part) {
		limit, what, allowed = left, "event", p.limits.MaxEvent
	}
	if have+len(part) <= limit {
		return nil
	}
	at := p.offset + int64(p.at) + int64(limit-have)
	return &LimitError{What: what, Limit: int64(allowed), Offset: at}
}

// comment reports whether the line in progress is one; part is what is new of it.
func (p *Parser) comment(part []byte) bool {
	if len(p.line) > 0 {
		return p.line[0] == ':'
	}
	return len(part) > 0 && part[0] == ':'
}

func (p *Parser) fail(e *LimitError) {
	*p = Parser{err: e, limits: p.limits, last: p.last, retry: p.retry, asked: p.asked}
}

// keep is the largest buffer that is kept for the next event.
const keep = 64 << 10

// field takes one line that is not blank.
func (p *Parser) field(line []byte) {
	// SSE-WHATWG-005
	if line[0] == ':' {
		return
	}
	p.block += len(line) + 1
	if p.block > p.limits.MaxEvent {
		p.fail(&LimitError{What: "event", Limit: int64(p.limits.MaxEvent), Offset: p.offset + int64(p.at) - 1})
		return
	}
	// SSE-WHATWG-001
	if !utf8.Valid(line) {
		p.clean = appendValid(p.clean[:0], line)
		line, p.lies = p.clean, false
	}
	// SSE-WHATWG-006, SSE-WHATWG-007
	name, value, _ := bytes.Cut(line, []byte{':'})
	if len(value) > 0 && value[0] == ' ' {
		value = value[1:]
	}
	// SSE-WHATWG-008
	switch string(name) {
	case "data":
		p.appendData(value)
	case "event":
		// SSE-WHATWG-014
		p.kind = p.intern(value)
	case "id":
		// SSE-WHATWG-017, SSE-WHATWG-018, SSE-WHATWG-019
		if bytes.IndexByte(value, 0) < 0 {
			p.id = string(value)
		}
	case "retry":
		p.setRetry(value)
	}
}

// appendData adds a data line: EVENTBUS-SSE-012, SSE-WHATWG-011.
func (p *Parser) appendData(value []byte) {
	if !p.hasData {
		p.hasData = true
		p.data = p.data[:0]
		if p.lies && len(value) > 0 {
			p.view = value
			return
		}
		p.data = append(p.data, value...)
		return
	}
	p.own()
	p.data = append(append(p.data, '\n'), value...)
}

// own copies a data line that lies in the chunk.
func (p *Parser) own() {
	if p.view != nil {
		p.data = append(p.data[:0], p.view...)
		p.view = nil
	}
}

// detach drops the chunk, which was read.
func (p *Parser) detach() {
	p.own()
	p.offset += int64(p.at)
	p.chunk, p.at, p.lf = nil, 0, -1
	if cap(p.clean) > keep {
		p.clean = nil
	}
}

// dispatch ends an event at a blank line: SSE-WHATWG-009.
func (p *Parser) dispatch() (Message, bool) {
	// SSE-WHATWG-020, SSE-WHATWG-021
	p.last = p.id
	p.block = 0
	// SSE-WHATWG-015
	kind := p.kind
	p.kind = ""
	if !p.hasData {
		// EVENTBUS-SSE-011, SSE-WHATWG-012; a data line without a value is one: SSE-WHATWG-013.
		return Message{}, false
	}
	p.hasData = false
	m := Message{ID: p.id, Type: kind, Data: p.data}
	if m.Type == "" {
		m.Type = "message"
	}
	if p.view != nil {
		m.Data, p.view = p.view, nil
	}
	m.Data = m.Data[:len(m.Data):len(m.Data)]
	if cap(p.data) > keep {
		p.data = nil
	}
	return m, true
}

// intern returns b as a string, the same one for the same octets as long as there are few: streams have few types.
func (p *Parser) intern(b []byte) string {
	const most, longest = 64, 64
	if s, ok := p.kinds[string(b)]; ok {
		return s
	}
	s := string(b)
	if len(s) > longest || len(p.kinds) >= most {
		return s
	}
	if p.kinds == nil {
		p.kinds = make(map[string]string)
	}
	p.kinds[s] = s
	return s
}

// MaxRetry is the longest reconnection time that a parser reports; larger values are clamped to it.
const MaxRetry = time.Duration(1<<63-1) / time.Millisecond * time.Millisecond

// setRetry takes a retry line: digits of ASCII only, and at least one (SSE-WHATWG-023, SSE-WHATWG-024).
func (p *Parser) setRetry(value []byte) {
	if len(value) == 0 {
		return
	}
	var ms int64
	const most = int64(MaxRetry / time.Millisecond)
	for _, c := range value {
		if c < '0' || c > '9' {
			return
		}
		ms = ms*10 + int64(c-'0')
		if ms > most {
			ms = most
		}
	}
	p.retry, p.asked = time.Duration(ms)*time.Millisecond, true
}
