package driver

import (
	"bytes"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
)

// libraryTraits are what the probe learnt about a client beyond its hello. The zero value is a client that reads whatever is legal.
type libraryTraits struct {
	version  string        // of the probe's sessions; empty once the probe is over
	startup  time.Duration // added to the wait of a process's first connect
	Reusable bool          // a second connect drops all of the first session, as spec/testee.md demands

	plainFaults []string // headlines of what the monitor has found in the probe's first session

	FrameLimit   int // in bytes; 0: none was found
	messageLimit int // of a WebSocket message

	// No specification maps STOMP frames to WebSocket messages, so a client may lack these.
	noBinary   bool // it does not read binary messages
	NoSpanning bool // nor a frame that spans messages
	NoSharing  bool // nor frames that share one
}

// largestProbed is the size of the largest frame that the probe sends.
const largestProbed = 256 << 10

// FrameLimit returns the size in bytes, headers and NUL included, of the largest frame that a case may send: the client's limit, or
// largestProbed if it has none below that. A frame over the client's limit ends the case as unsupported.
func (c *T) FrameLimit() int {
	if c.Traits.FrameLimit == 0 {
		return largestProbed
	}
	return c.Traits.FrameLimit
}

// Repeated returns text n times, or as often as fits into a frame with the usual headers.
func (c *T) Repeated(text string, n int) string {
	const headers = 256
	return string(bytes.Repeat([]byte(text), min(n, (c.FrameLimit()-headers)/len(text))))
}

// A sessionWriter keeps what the broker writes in one session within what the client takes, so that a case fails only for its own subject.
type sessionWriter struct {
	c    *T
	p    *check.Conn
	in   *input
	held []byte // the start of a character, which goes with the next write
}

func (w *sessionWriter) write(octets []byte) {
	c, k := w.c, &w.c.Traits
	if size := w.largestFrame(); k.FrameLimit > 0 && size > k.FrameLimit && !c.Oversized {
		c.Unsupported("the case needs a frame of %d bytes, and the client's limit is %d", size, k.FrameLimit)
	}
	c.delayAnswer(w.in.completed)
	if !w.in.webSocket {
		_, _ = w.p.Socket.Write(octets)
		return
	}
	tooLong := k.messageLimit > 0 && len(octets) > k.messageLimit
	switch frames := len(w.in.completed); {
	case k.NoSpanning && (w.in.Reader.Partial() || w.in.ledByEOL || tooLong && !c.Oversized):
		c.Unsupported("the client does not read a frame that spans WebSocket messages; see %s", SpanningCase)
	case k.NoSharing && (frames > 1 || frames == 1 && w.in.Reader.Partial() || w.in.ledByEOL):
		c.Unsupported("the client reads only one frame from a WebSocket message; see %s", SharingCase)
	}
	octets, w.held = slices.Concat(w.held, octets), nil
	if w.in.Reader.Partial() && (k.noBinary || !c.Has(Binary)) {
		// Either half of a character would need a binary message.
		n := WholeCharacters(octets)
		octets, w.held = octets[:n], octets[n:]
	}
	if k.noBinary && !utf8.Valid(octets) {
		c.Unsupported("bytes that are not UTF-8 need a binary WebSocket message, which the client does not read; see %s", BinaryCase)
	}
	for len(octets) > 0 {
		n := len(octets)
		if k.messageLimit > 0 && n > k.messageLimit && !k.NoSpanning {
			n = WholeCharacters(octets[:k.messageLimit])
			w.in.add(true, Split)
		}
		if utf8.Valid(octets[:n]) {
			_, _ = w.p.Socket.Write(octets[:n])
		} else {
			_ = w.p.Socket.WriteBinary(octets[:n])
		}
		octets = octets[n:]
	}
}

// largestFrame returns the size of the largest frame, whole or not, that the latest write has a part in.
func (w *sessionWriter) largestFrame() int {
	size := len(w.in.Reader.Buf)
	for _, f := range w.in.completed {
		size = max(size, len(f.Encode(w.p.Version)))
	}
	return size
}

// WholeCharacters returns the length of p without the incomplete UTF-8 character that it may end in.
func WholeCharacters(p []byte) int {
	for i := len(p) - 1; i >= max(0, len(p)-utf8.UTFMax+1); i-- {
		if utf8.RuneStart(p[i]) && !utf8.FullRune(p[i:]) {
			return i
		}
	}
	return len(p)
}

// Write reports no failure, since that ends the case or shows in what the client does.
func (w *sessionWriter) Write(octets []byte) (int, error) {
	w.write(octets)
	return len(octets), nil
}
