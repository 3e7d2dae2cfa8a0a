package ssestream

import (
	"strings"
	"unicode/utf8"
)

// A StreamEvent is one event of an SSE body, as the SSE standard dispatches it.
type StreamEvent struct {
	Type        string // message if the block does not say
	Data        string
	LastEventID string
}

// A Stream is what a whole SSE body says.
type Stream struct {
	Events []StreamEvent
	// LastEventID is the last event id when the body ends.
	LastEventID string
	// Retry is the last reconnection time in ms, and Retried says that there was one.
	Retry   uint64
	Retried bool
}

// ParseStream reads a whole SSE body, as a first connection does: see [ParseStreamAfter].
func ParseStream(body []byte) Stream { return ParseStreamAfter("", body) }

// ParseStreamAfter reads a whole SSE body on a connection that goes on after lastEventID: the octets become text, the text lines, and the lines events.
// A last block without a blank line behind it is dropped. A time after retry that does not fit 64 bits is the longest that does; the empty one is
// ignored.
//
// EVENTBUS-SSE-010, EVENTBUS-SSE-012, SSE-WHATWG-003, SSE-WHATWG-004
func ParseStreamAfter(lastEventID string, body []byte) Stream {
	var out Stream
	// lastEventID is no part of the body, so it is not decoded. Its place is held by an id that no line can set.
	const inherited = "\x00"
	restore := func(id string) string {
		if id == inherited {
			return lastEventID
		}
		return id
	}
	p := NewStreamParser(inherited)
	p.Feed(body, func(l StreamLine) {
		if l.Kind == LineDispatch {
			e := p.Event()
			e.LastEventID = restore(e.LastEventID)
			out.Events = append(out.Events, e)
		}
	})
	out.LastEventID = restore(DecodeText(p.LastEventID()))
	out.Retry, out.Retried = p.Retry()
	return out
}

// DecodeText makes text of octets inside a body: each longest part of a broken sequence becomes U+FFFD. SSE-WHATWG-001
func DecodeText(octets []byte) string {
	if utf8.Valid(octets) {
		return string(octets)
	}
	var b strings.Builder
	for len(octets) > 0 {
		r, n := utf8.DecodeRune(octets)
		if r == utf8.RuneError && n <= 1 {
			n = brokenLength(octets)
		}
		b.WriteRune(r)
		octets = octets[n:]
	}
	return b.String()
}

// brokenLength returns how many octets at the start are the longest beginning of a well-formed sequence, and at least 1.
func brokenLength(octets []byte) int {
	n := 1
	for n < len(octets) && n < 3 && beginsSequence(octets[:n+1]) {
		n++
	}
	return n
}

// beginsSequence says whether some octets behind these would make one well-formed sequence.
func beginsSequence(octets []byte) bool {
	for _, fill := range [][]byte{{0x80}, {0xbf}, {0x80, 0x80}, {0xbf, 0xbf}} {
		whole := append(append([]byte(nil), octets...), fill...)
		if _, n := utf8.DecodeRune(whole); n == len(whole) {
			return true
		}
	}
	return false
}

func digits(s string) bool {
	for _, c := range []byte(s) {
		if c < '0' || c > '9' {
			return false
		}
	}
	return s != ""
}
