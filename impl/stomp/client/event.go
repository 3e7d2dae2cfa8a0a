package client

import (
	"slices"
	"unicode/utf8"
	"unsafe"

	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/impl/stomp/session"
)

// Event is one item received from the server; see [session.Event]. Its frame must not be changed.
type Event = session.Event

// The kinds of events; see [session.Kind].
const (
	HeartBeat   = session.HeartBeat
	Connected   = session.Connected
	MessageKind = session.Message
	ReceiptKind = session.Receipt
	ServerError = session.ServerError
)

// ReceiptID returns the receipt-id of a RECEIPT, and false for any other event.
func ReceiptID(e Event) (string, bool) {
	if e.Kind != session.Receipt {
		return "", false
	}
	return e.Frame.Get("receipt-id")
}

// detach returns a copy of f and how much memory that takes in the queue. F itself shares the decoder's blocks with its
// neighbours, so one message that stays behind would keep many others alive, uncounted.
func detach(f *frame.Frame) (*frame.Frame, int) {
	n := 0
	for _, h := range f.Headers {
		n += len(h.Name) + len(h.Value)
	}
	// One allocation holds the body and the headers' text.
	b := append(slices.Grow([]byte(nil), len(f.Body)+n), f.Body...)
	c := &frame.Frame{Command: f.Command, Headers: make([]frame.Header, len(f.Headers))}
	if len(b) > 0 {
		c.Body = slices.Clip(b)
	}
	keep := func(s string) string {
		b = append(b, s...)
		return unsafe.String(unsafe.SliceData(b[len(b)-len(s):]), len(s))
	}
	for i, h := range f.Headers {
		c.Headers[i] = frame.Header{Name: keep(h.Name), Value: keep(h.Value)}
	}
	const fixed, perHeader = int(unsafe.Sizeof(node{}) + unsafe.Sizeof(*f)), int(unsafe.Sizeof(frame.Header{}))
	return c, fixed + perHeader*len(c.Headers) + cap(b)
}

// eventSize returns how many octets e would have as compact JSON: an object with the name of the event, and with the id
// of a receipt or the command, the header pairs and the octets of the frame.
func eventSize(e Event) int {
	// STOMP-WAIT-002
	name := map[session.Kind]string{
		session.HeartBeat: "heartbeat", session.Connected: "connected", session.Message: "message",
		session.Receipt: "receipt", session.ServerError: "error",
	}[e.Kind]
	n := len(`{"event":""}`) + len(name)
	switch {
	case e.Kind == session.Receipt:
		id, _ := ReceiptID(e)
		n += len(`,"id":`) + stringSize(id)
	case e.Frame != nil:
		n += len(`,"frame":`) + frameSize(e.Frame)
	}
	return n
}

func frameSize(f *frame.Frame) int {
	n := len(`{"command":"","headers":[],"body":[]}`) + len(f.Command.String())
	for _, h := range f.Headers {
		n += len(`[,]`) + stringSize(h.Name) + stringSize(h.Value)
	}
	n += max(len(f.Headers)-1, 0)
	for _, b := range f.Body {
		// One digit and the comma; the last octet has no comma.
		n += 2
		if b >= 10 {
			n++
		}
		if b >= 100 {
			n++
		}
	}
	return n - min(len(f.Body), 1)
}

// stringSize returns the size of s as a JSON string with the escapes that are necessary and no other.
func stringSize(s string) int {
	n := len(`""`)
	for i := 0; i < len(s); {
		c := s[i]
		switch {
		case c >= utf8.RuneSelf:
			r, size := utf8.DecodeRuneInString(s[i:])
			n += utf8.RuneLen(r)
			i += size
			continue
		case c == '"', c == '\\', c == '\b', c == '\f', c == '\n', c == '\r', c == '\t':
			n += 2
		case c < ' ':
			n += len(`\u0000`)
		default:
			n++
		}
		i++
	}
	return n
}
