package fuzzer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// Bounds of a generated stream. Each packet and each message costs an order.
const (
	maxMessages = 120
	maxCuts     = 100
)

// A draft is a session while edits are applied to it, and its latest message.
type draft struct {
	session *draftSession
	*draftMessage
}

type draftSession struct {
	messages          []*draftMessage
	bare, crlf, beats bool   // of CONNECTED
	id                string // its session header
	cut               int    // where it is split; 0: nowhere
}

type draftMessage struct {
	headers, fixed      []wire.Header // later edits may add to the former
	contentType, body   string
	typed               words.Content // if set, it overrides all edits of the body, which would make it invalid
	empty, uncounted    bool
	bodySize, frameSize int
	order               int      // how far the headers are rotated
	crlf                int      // a bit for each line
	beats               []string // packets before the frame
	before, behind      string   // EOLs in its packet
	packed              bool     // in one packet with the frame before
	cuts                []edit
}

func drafted(in edits, all []kind) *draftSession {
	d := &draft{session: &draftSession{}}
	d.next(false)
	for _, e := range in {
		kindNamed(all, e.Kind).apply(d, e)
	}
	return d.session
}

func (d *draft) next(packed bool) {
	d.draftMessage = &draftMessage{packed: packed}
	d.session.messages = append(d.session.messages, d.draftMessage)
}

// header returns the header that e changes.
func (m *draftMessage) header(e edit) *wire.Header {
	if !e.Joined || len(m.headers) == 0 {
		m.headers = append(m.headers, wire.Header{Name: fmt.Sprintf("x-%d-", len(m.headers))})
	}
	return &m.headers[len(m.headers)-1]
}

// userHeaders are those that STOMP does not define.
func (m *draftMessage) userHeaders() []wire.Header {
	headers := slices.Clone(m.headers)
	for i := range headers {
		headers[i].Value = cmp.Or(headers[i].Value, "v")
	}
	for _, h := range m.fixed {
		if !slices.Contains(headers, h) {
			headers = append(headers, h)
		}
	}
	return headers
}

// content returns the body of the n-th message.
func (m *draftMessage) content(n int) string {
	if m.typed.Body != "" {
		return m.typed.Body
	}
	if m.empty {
		return ""
	}
	return lengthen(cmp.Or(m.body, fmt.Sprint("body", n)), m.bodySize)
}

// frame returns the n-th MESSAGE as it is written, with the EOLs before it.
func (m *draftMessage) frame(s *driver.Subscription, n int) string {
	base, body := s.MessageFrame(""), m.content(n)
	write := func(body string) string {
		f := &wire.Frame{Command: "MESSAGE", Headers: slices.Concat(base.Headers, m.userHeaders()), Uncounted: true}
		if contentType := cmp.Or(m.typed.Type, m.contentType); contentType != "" && utf8.ValidString(body) {
			f.With("content-type", contentType)
		}
		if !m.uncounted || strings.Contains(body, "\x00") {
			f.With("content-length", fmt.Sprint(len(body)))
		}
		if m.order > 0 {
			by := 1 + m.order%(len(f.Headers)-1)
			f.Headers = slices.Concat(f.Headers[by:], f.Headers[:by])
		}
		head := strings.TrimSuffix(string(f.Encode(s.Conn.Version)), "\x00")
		return m.before + withCRLF(head, m.crlf) + body + "\x00"
	}
	// Twice, since the digits of content-length count too.
	for range 2 {
		if short := m.frameSize - len(write(body)); m.frameSize > 0 && !m.empty && m.typed.Body == "" {
			body = lengthen(m.content(n), len(body)+short)
		}
	}
	return write(body)
}

// withCRLF ends those lines with CR LF that have their bit set. Bits count from the blank line, so that removing a header moves few.
func withCRLF(head string, bits int) string {
	lines := strings.SplitAfter(head, "\n")
	for i, line := range lines {
		if line != "" && bits>>((len(lines)-2-i)%10)&1 == 1 {
			lines[i] = strings.TrimSuffix(line, "\n") + "\r\n"
		}
	}
	return strings.Join(lines, "")
}

// packets returns the writes that make the session's messages, and by the index of a write how many messages must have been delivered
// before it. Without that wait, a client would also have to read frames together that are not packed.
func (d *draftSession) packets(s *driver.Subscription) (packets []string, due map[int]int) {
	due = map[int]int{}
	for n, m := range d.messages {
		frame := m.frame(s, n)
		if !m.packed {
			due[len(packets)] = n
		}
		packets = append(packets, m.beats...)
		pieces, from := []string(nil), 0
		for _, at := range m.cutsOf(frame) {
			pieces, from = append(pieces, frame[from:at]), at
		}
		pieces = append(pieces, frame[from:]+m.behind)
		if m.packed {
			packets[len(packets)-1] += pieces[0]
			pieces = pieces[1:]
		}
		packets = append(packets, pieces...)
	}
	return packets, due
}

// cutsOf returns the offsets at which a packet begins, ascending.
func (m *draftMessage) cutsOf(frame string) (cuts []int) {
	if len(m.cuts) == 0 {
		return nil
	}
	start := len(m.before)
	body := start
	for line := range strings.Lines(frame[start:]) {
		body += len(line)
		if strings.Trim(line, "\r\n") == "" {
			break
		}
	}
	places := map[string][]int{}
	for at := 1; at < len(frame); at++ {
		place := placeOf(frame, start, body, at)
		places[place] = append(places[place], at)
		if at > start && frame[at] == '\n' && frame[at-1] != '\r' {
			places["lone-lf"] = append(places["lone-lf"], at)
		}
	}
	for _, e := range m.cuts {
		if e.Kind == "small-packets" {
			step := max(1+e.N%7, len(frame)/maxCuts)
			for at := step; at < len(frame); at += step {
				cuts = append(cuts, at)
			}
		} else if list := places[e.Kind]; len(list) > 0 {
			at := list[e.N*max(1, len(list)>>10)%len(list)]
			cuts = append(cuts, at)
			if e.Kind == "lone-lf" {
				cuts = append(cuts, at+1)
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(cuts)))
}

// placeOf returns the kind of edit that begins a packet at that offset. The frame's command is at start, and its body at body.
func placeOf(frame string, start, body, at int) string {
	before, next := frame[at-1], frame[at]
	switch {
	case before == '\r' && at < body:
		return "split-crlf"
	case at <= start:
		return ""
	case at == body:
		return "split-before-body"
	case !utf8.RuneStart(next) && at < body:
		return "split-header-character"
	case !utf8.RuneStart(next):
		return "split-character"
	case at == len(frame)-1:
		return "split-before-nul"
	case at > body && next == '\n':
		return "split-body-lf"
	case at > body && before == 0:
		return "split-body-nul"
	case at > body:
		return "split-body"
	case at <= start+len("MESSAGE"):
		return "split-command"
	case before == '\n':
		return "split-after-eol"
	case next == '\n' || next == '\r':
		return "split-before-eol"
	case before == '\\':
		return "split-escape"
	}
	return "split-header"
}
