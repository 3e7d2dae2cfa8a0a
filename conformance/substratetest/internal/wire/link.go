package wire

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// A Link is one connection of a Party. Received frames are queued until the case consumes them.
type Link struct {
	T      *T
	Party  *Party
	Name   string
	Conn   *conformance.Conn
	Socket *Socket

	Handshake Greeting
	ready     bool
	since     time.Time // when the link became ready
	AutoAck   bool      // ack the target's ops and answers as soon as they are read

	awaitedLive bool

	queue []*Frame // received and not consumed yet
	All   []*Frame // every frame received
}

func digest(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

// Post sends a frame.
func (l *Link) Post(f *Frame) {
	l.T.Event(l.Name, "> "+f.String())
	l.Binary(f.Octets())
}

// Posts sends frames in one packet.
func (l *Link) Posts(frames ...*Frame) {
	var octets []byte
	for _, f := range frames {
		l.T.Event(l.Name, "> "+f.String())
		octets = append(octets, WebSocketFrame(OpBinary, true, f.Octets())...)
	}
	l.Socket.Write(octets)
}

// Binary sends a binary message.
func (l *Link) Binary(payload []byte) { l.Socket.Write(WebSocketFrame(OpBinary, true, payload)) }

// Acks sends the ack for a frame of the target.
func (l *Link) Acks(f *Frame) { l.Post(AckOf(f)) }

// AckOf returns the ack of an op.
func AckOf(f *Frame) *Frame {
	return NewFrame("kind", "ack", "obj", f.Obj(), "objKind", f.ObjKind(), "id", f.ID(), "receipt", f.Receipt())
}

// Pull waits until deadline for more data, queues any frames, and reports whether data arrived.
func (l *Link) Pull(deadline time.Time) bool {
	ok := l.Socket.pull(deadline)
	if !l.ready {
		return ok
	}
	for _, m := range l.Socket.In {
		f := Decode(m.Payload)
		f.At = m.at
		if m.Op != OpBinary {
			f.fault("SUBSTRATE-WIRE-001", "it is a text message")
		}
		l.T.Event(l.Name, "< "+f.String())
		l.queue = append(l.queue, f)
		l.All = append(l.All, f)
		if l.AutoAck && f.Env != nil && f.Durable() {
			l.Acks(f)
		}
	}
	l.Socket.In = nil
	return ok
}

// Open reports whether the connection is still open, judging by what has been read so far.
func (l *Link) Open() bool {
	ending, _ := l.Conn.Ending()
	return ending == conformance.Open && l.Socket.Code == 0 && l.Socket.Why == ""
}

// Await returns the first frame that matches and takes it out of the queue; nil if none comes in time.
func (l *Link) Await(match func(*Frame) bool, within time.Duration) *Frame {
	deadline := time.Now().Add(within)
	for {
		for i, f := range l.queue {
			if match(f) {
				l.queue = append(l.queue[:i:i], l.queue[i+1:]...)
				return f
			}
		}
		if !l.Open() || !l.Pull(deadline) {
			// Check a frame that arrived together with the close.
			if n := len(l.queue); n > 0 && match(l.queue[n-1]) {
				continue
			}
			return nil
		}
	}
}

// Expect waits for a matching frame. If none arrives, law is violated or, if law is empty, the case is blocked.
func (l *Link) Expect(law, reason, expected string, match func(*Frame) bool) *Frame {
	l.T.Step()
	f := l.Await(match, l.T.Timing().Reply)
	if f == nil {
		l.Missed(law, reason, expected)
	}
	return f
}

// closeReplaced is the close code of a connection that another of the same peer has replaced.
const closeReplaced = 4005

// Missed ends the case because an expected message did not arrive.
func (l *Link) Missed(law, reason, expected string) {
	ending, _ := l.Conn.Ending()
	// With a longer deadline, AwaitLive might have kept the earlier connection from replacing this one.
	timed := l.Open() || l.Socket.Code == closeReplaced && l.Party.unreadHandshake
	l.T.Missed(conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: l.Heard(), Timed: timed}, ending)
}

// Heard describes the last unconsumed frames and how the connection ended, for a report.
func (l *Link) Heard() string {
	var said []string
	for _, f := range l.queue[max(0, len(l.queue)-3):] {
		said = append(said, f.String())
	}
	ending, _ := l.Conn.Ending()
	switch {
	case l.Socket.Why != "":
		said = append(said, l.Socket.Why)
	case l.Socket.Code != 0:
		said = append(said, fmt.Sprintf("a close with %d", l.Socket.Code))
	case ending != conformance.Open:
		said = append(said, "the connection "+ending.String()+" without a close frame")
	case len(said) == 0:
		said = []string{"nothing"}
	}
	return strings.Join(said, "; ")
}

// IsAck matches the ack of an op, whatever its receipt.
func IsAck(id string) func(*Frame) bool {
	return func(f *Frame) bool { return f.Kind() == "ack" && f.ID() == id }
}

// IsBounce matches a bounce with that id.
func IsBounce(id string) func(*Frame) bool {
	return func(f *Frame) bool { return f.Bounce() && f.ID() == id }
}

// IsAnswer matches an answer to an op.
func IsAnswer(id string) func(*Frame) bool {
	return func(f *Frame) bool {
		switch f.Kind() {
		case "accept", "reject", "res", "end", "err":
			return f.ID() == id && !f.Bounce()
		}
		return false
	}
}

// HasID matches any frame with that id.
func HasID(id string) func(*Frame) bool { return func(f *Frame) bool { return f.ID() == id } }

// Acked expects the ack of an op, with the op's receipt.
func (l *Link) Acked(law, reason string, of *Frame) *Frame {
	return l.Expect(law, reason, "an ack of "+of.ID()+" with receipt "+ShortHex(of.Receipt()), func(f *Frame) bool {
		return IsAck(of.ID())(f) && bytes.Equal(f.Receipt(), of.Receipt())
	})
}

// Answered expects an answer of the given kind to an op.
func (l *Link) Answered(law, reason string, to *Frame, kind string) *Frame {
	f := l.Expect(law, reason, kind+" for "+to.ID(), func(f *Frame) bool { return IsAnswer(to.ID())(f) || IsBounce(to.ID())(f) })
	if f.Kind() != kind || f.Bounce() {
		if law == "" {
			l.T.Blocked("prerequisite", "%s: expected %s, seen %s", reason, kind, f)
		}
		l.T.Stopped(conformance.Break{Law: law, Reason: reason, Expected: kind + " for " + to.ID(), Seen: f.String()})
	}
	return f
}

// Bounced expects a bounce of op with that code, and not an ack.
func (l *Link) Bounced(law, reason string, op *Frame, code string) *Frame {
	expected := "one err " + code + " without seq and receipt for " + op.ID()
	f := l.Expect(law, reason, expected, HasID(op.ID()))
	if !f.Bounce() || f.Code() != code {
		l.T.Stopped(conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: f.String()})
	}
	return f
}

// Fence waits until the target has processed everything sent so far, by sending an invalid frame and waiting for its bounce. A missing
// bounce is not reported here.
func (l *Link) Fence() {
	id := l.T.Unique("fence")
	l.Post(NewFrame("kind", "fence", "obj", "fence", "objKind", "session", "id", id))
	l.Await(IsBounce(id), l.T.Timing().Reply)
}

// Never checks that no matching frame is queued, or arrives during a call of Fence and the quiet period after it. A match violates law.
func (l *Link) Never(law, reason string, match func(*Frame) bool) bool {
	l.Fence()
	f := l.Await(match, l.T.Timing().Quiet)
	l.T.Watched(l.T.Timing().Quiet)
	seen := "nothing"
	if f != nil {
		if l.resent(f) {
			l.T.OutOfTime("%s: the case ran so slowly that the target resent an unacked frame: %s", reason, f)
		}
		seen = f.String()
	}
	return l.T.Check(f == nil, law, reason, "no such frame", seen)
}

// ResendAfter is how long a sender waits for an ack before it resends (SUBSTRATE-OUTBOX-005).
const ResendAfter = 10 * time.Second

// resent reports whether f may be a legitimate resend: it repeats an earlier frame, and ResendAfter has passed since the handshake.
func (l *Link) resent(f *Frame) bool {
	for _, before := range l.All {
		if before != f && f.Env != nil && f.Durable() && SameBytes(before, f) && f.At.Sub(l.since) >= ResendAfter {
			return true
		}
	}
	return false
}

// Up checks that the target still responds on the connection.
func (l *Link) Up(law, reason string) {
	id := l.T.Unique("up")
	l.Post(NewFrame("kind", "fence", "obj", "fence", "objKind", "session", "id", id))
	l.Expect(law, reason, "the connection is served", IsBounce(id))
}

// Ends expects the target to close the connection with one of the codes.
func (l *Link) Ends(law, reason string, codes ...int) {
	l.EndsWithin(law, reason, l.T.Timing().Close, codes...)
}

// EndsWithin is like Ends, with the given timeout.
func (l *Link) EndsWithin(law, reason string, within time.Duration, codes ...int) {
	l.T.Step()
	for deadline := time.Now().Add(within); l.Open() && l.Pull(deadline); {
	}
	for _, code := range codes {
		if l.Socket.Code == code {
			return
		}
	}
	l.Missed(law, reason, fmt.Sprintf("the connection is closed with %v", codes))
}

// AwaitLive waits until the target has made this its peer's live connection. Nothing answers the last message of the handshake, and a
// target that reads it after that of the next connection rightly closes the next one (SUBSTRATE-RECONNECT-004).
func (l *Link) AwaitLive() {
	if !l.ready || l.awaitedLive || len(l.All) > 0 || !l.Open() {
		return
	}
	l.awaitedLive = true
	// What the case has not read stays unacknowledged.
	autoAck := l.AutoAck
	l.AutoAck = false
	l.Fence()
	l.AutoAck = autoAck
	if len(l.All) == 0 && l.Open() {
		l.Party.unreadHandshake = true
	}
}

// Cut resets the connection.
func (l *Link) Cut() {
	l.AwaitLive()
	l.Conn.Reset()
}

// Close ends the connection in order, without a close frame.
func (l *Link) Close() {
	l.AwaitLive()
	l.Conn.Close()
}
