package client

import (
	"fmt"
	"sort"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// sameInPieces is why a frame that comes in pieces is judged by what the library made of it in one piece:
// how the frame is read at all is judged elsewhere (STOMP-FRAME-012).
const sameInPieces = "where a stream is cut into packets makes no difference"

// A chunking tries one frame in pieces, again and again over one session.
type chunking struct {
	*driver.Subscription
	frame func(s *driver.Subscription) string // the octets of the next such MESSAGE, always as many
	whole string                              // what the library made of it in one piece
	wrong driver.Symptom                      // of that, if its body was not the one sent
	driver.Pacer
	began time.Time
}

// chunk opens a session and delivers the frame in one piece, as the yardstick.
func chunk(c *driver.T, frame func(s *driver.Subscription) string) *chunking {
	k := &chunking{Subscription: c.Listening(), frame: frame, began: time.Now()}
	k.Conn.RawString(frame(k.Subscription))
	body := string(c.Fed.Frames[len(c.Fed.Frames)-1].Body)
	e := c.Await("message")
	if e.Kind != "message" {
		c.Blocked("stomp/client/decode", "the frame in one piece is not delivered: %s", e)
	}
	k.whole, k.wrong = likeness(e), c.ShownBody(body, e)
	// One slow order may be the machine's doing, and without orders a client may read two packets as one.
	quick := false
	for n := 0; n < 5 && !quick; n++ {
		asked := time.Now()
		k.Lag = 0 // only the order is timed
		k.breathe("before")
		quick = time.Since(asked) <= driver.LongOrder
	}
	k.Slow = !quick
	return k
}

// likeness describes a message or an ERROR without what differs from one to the next.
func likeness(e driver.Event) string {
	lines := []string{e.Kind, wire.Quoted(e.Body, 200)}
	for name, value := range e.Headers {
		if name != "message-id" {
			lines = append(lines, wire.Quoted(name, 80)+":"+wire.Quoted(value, 80))
		}
	}
	sort.Strings(lines[2:])
	return strings.Join(lines, " ")
}

// breathe lets the client read what was sent before more is. It shows nothing meanwhile, because nothing is whole.
func (k *chunking) breathe(where string) {
	c := k.Client
	switch e := k.Pause(c, k.Conn); {
	case e.Kind == "none":
	case e.Kind == "lost":
		c.Stopped(k.broken(e, where+": the client waits for the rest", e.String(), e.Hangs))
	default:
		c.Stopped(k.broken(e, where+": nothing before the frame is whole", e.String(), false))
	}
}

func (k *chunking) broken(e driver.Event, expected, seen string, timed bool) conformance.Break {
	s := k.Client.Unread(e)
	if e.Kind == "message" && k.wrong.Headline != "" {
		s = k.wrong // the pieces may well be read correctly
	}
	return conformance.Break{Law: "STOMP-FRAME-012", Reason: sameInPieces, Expected: expected, Seen: seen, Timed: timed, Symptom: s}
}

// pieces sends the frame in pieces and checks that the library makes the same of it.
func (k *chunking) pieces(where string, pieces ...string) {
	k.Subscription.Client.Step()
	for i, piece := range pieces {
		k.Conn.RawString(piece)
		if i < len(pieces)-1 {
			k.breathe(where)
		}
	}
	k.same(where)
}

// same takes the next message, which has to be as the one in one piece.
func (k *chunking) same(where string) {
	c := k.Client
	e := c.Await("message")
	if e.Kind != "message" {
		c.Stopped(k.broken(e, where+": "+k.whole, e.String(), e.Kind == "none" || e.Hangs))
	}
	if got := likeness(e); got != k.whole {
		c.Stopped(k.broken(e, where+": "+k.whole, got, false))
	}
}

// inTwo sends the frame once for every octet behind which it can be cut.
func (k *chunking) inTwo() {
	for cut := 1; ; cut++ {
		f := k.frame(k.Subscription)
		if cut >= len(f) {
			return
		}
		if k.late(cut, len(f)) {
			return
		}
		k.pieces(fmt.Sprintf("cut behind octet %d of %d, %s", cut, len(f), wire.Quoted(f[max(0, cut-4):cut], 4)), f[:cut], f[cut:])
	}
}

// late notes that a slow client cannot be tried at every octet before the case has to end.
func (k *chunking) late(cut, of int) bool {
	if time.Since(k.began) < k.Client.Deadline()*3/4 {
		return false
	}
	k.Client.Note("slow client", "tried at %d of %d octets", cut-1, of)
	return true
}

// octetwise sends the frame octet by octet.
func (k *chunking) octetwise() {
	f := k.frame(k.Subscription)
	for i := range len(f) - 1 {
		k.Conn.RawString(f[i : i+1])
		if !k.late(i, len(f)) {
			k.breathe(fmt.Sprintf("octet by octet, up to octet %d of %d", i+1, len(f)))
		}
	}
	k.Conn.RawString(f[len(f)-1:])
	k.same("octet by octet")
}

// shortFrame is a MESSAGE with the least that it must have.
func shortFrame(s *driver.Subscription) string { return raw(s, "", "body") }

// fullFrame is a MESSAGE with what a packet may cut: escapes, characters of several octets in a header and in
// the body, CR LF, a counted NUL, as far as the version has them. It is as short as can be, since every octet
// of it is a place to cut.
func fullFrame(s *driver.Subscription) string {
	const body = "b\x00\r\n\\c日"
	switch s.Conn.Version {
	case "1.0":
		return raw(s, "x:a\\b:\n", "b\r\n\\c日")
	case "1.1":
		return raw(s, "x:\\\\\\n日\\c\ncontent-length:9\n", body)
	default:
		return raw(s, "x:\\\\\\r日\\c\ncontent-length:9\n", body)
	}
}

// crlfFrame is a MESSAGE of 1.2 whose lines end with CR LF.
func crlfFrame(s *driver.Subscription) string {
	head := strings.TrimSuffix(raw(s, "x:\\c\n", ""), "\x00")
	return strings.ReplaceAll(head, "\n", "\r\n") + "b\r\nb\x00"
}

// fixed makes the message-ids of a frame equally long.
func fixed(frame func(s *driver.Subscription) string) func(s *driver.Subscription) string {
	return func(s *driver.Subscription) string {
		if s.Client.Messages < 1000 {
			s.Client.Messages = 1000
		}
		return frame(s)
	}
}
