package driver

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// SmallestLimit is the least that counts as a size limit: a client that fails below it fails at ordinary frames.
const SmallestLimit = 1 << 10

// tooBig is the WebSocket status of a message that is over a limit (RFC 6455, section 7.4.1).
const tooBig = 1009

// runtimeFault matches what a library reports when its code has failed, and has not checked a limit.
var runtimeFault = regexp.MustCompile(`(?i)uncaught|panic|stack ?(size|overflow)|out ?of ?(range|bounds)|null ?pointer|(Index|Type|Attribute|Range)Error`)

// A sizeResult is what became of a frame of some size.
type sizeResult struct {
	size, body int
	taken      bool
	refusal    string // how the client refused it; empty if it took it, or lost it, changed it, hung or failed
	tooBig     bool
}

// A sizeWay is a way to send a frame.
type sizeWay struct {
	binary bool
	pieces int // the largest WebSocket message; 0: one for the whole frame
}

// ProbeLimits looks for a limit on WebSocket messages and for one on frames.
func (x *Prober) ProbeLimits() {
	k := &x.Traits
	defer x.stayWithinTried()
	taken, refused, found := x.limit(sizeWay{})
	if slices.Contains(x.Caps.Transports, "ws") && !k.noBinary {
		// A limit on frames holds for text as well.
		if t, r, ok := x.limit(sizeWay{binary: true}); ok && r.tooBig && (!found || t.size < taken.size) {
			taken, refused, found = t, r, true
		}
	}
	if found && refused.tooBig {
		k.messageLimit = taken.size
		x.note("size limit", "takes a WebSocket message of %d bytes; at %d it %s", taken.size, refused.size, refused.refusal)
		if k.NoSpanning {
			k.FrameLimit = taken.size
			return
		}
		taken, refused, found = x.limit(sizeWay{pieces: k.messageLimit})
	}
	// A decoder that fails at every frame which it has to read in pieces would look like one with a limit.
	if found && (k.NoSpanning || x.readsPieces()) {
		k.FrameLimit = taken.body // the limit may be on the body
		x.note("size limit", "takes a frame of %d bytes; at %d it %s", taken.size, refused.size, refused.refusal)
	}
}

// stayWithinTried keeps the cases from sizes that the probe had no time for, at which a limit would be taken for a defect.
func (x *Prober) stayWithinTried() {
	if x.tried == 0 {
		return
	}
	k := &x.Traits
	k.FrameLimit = min(cmp.Or(k.FrameLimit, x.tried), x.tried)
	x.note("size limit", "not known above %d bytes, so no larger frame is judged: the testee is too slow to try more sizes", x.tried)
}

// limit returns the largest size that is taken and the smallest that is refused, to within a sixteenth. There is a limit only if the
// client refuses openly, and does so at every larger size that is tried: anything else is a bug, for a case to report.
func (x *Prober) limit(way sizeWay) (taken, refused sizeResult, found bool) {
	defer func() {
		if !found && taken.size < largestProbed && time.Now().After(x.Until) {
			x.tried = max(min(cmp.Or(x.tried, taken.size), taken.size), SmallestLimit)
		}
	}()
	for size := SmallestLimit; refused.size == 0; size *= 2 {
		if size > largestProbed {
			return taken, refused, false
		}
		if r := x.send(size, way); r.taken {
			taken = r
		} else {
			refused = r
		}
	}
	if taken.size == 0 || refused.refusal == "" || x.send(2*refused.size+1, way).refusal == "" {
		return taken, refused, false
	}
	// Most limits are powers of two, so the next byte is tried first.
	for size := taken.size + 1; refused.size-taken.size > taken.size/16; size = (taken.size + refused.size) / 2 {
		switch r := x.send(size, way); {
		case r.taken:
			taken = r
		case r.refusal == "":
			return taken, refused, false
		default:
			refused = r
		}
	}
	return taken, refused, true
}

func (x *Prober) readsPieces() (ok bool) {
	x.try(func(c *T) { ok = c.Listening().Spanning().Kind == "message" })
	return ok
}

// send delivers a plain MESSAGE of that many bytes.
func (x *Prober) send(size int, way sizeWay) sizeResult {
	r := sizeResult{size: size}
	if time.Now().After(x.Until) {
		return r
	}
	x.try(func(c *T) {
		c.Traits.messageLimit = way.pieces
		s := c.Listening()
		f := s.MessageFrame("")
		// The second pass makes up for the digits of content-length.
		for range 2 {
			f.Body = []byte(strings.Repeat("x", len(f.Body)+size-len(f.Encode(s.Conn.Version))))
		}
		r.body = len(f.Body)
		// A client that reads only when it is told to would block a long write.
		o := c.Order("receive", Fields{"wait": c.Timing().Quiet})
		if way.binary {
			_ = c.Unmonitored(s.Conn).WriteBinary(f.Encode(s.Conn.Version))
		} else {
			s.Conn.Send(f)
		}
		e := c.Received(o)
		for deadline := time.Now().Add(c.Timing().Reply); e.Kind == "none" && !Over(s.Conn) && time.Now().Before(deadline); {
			e = c.Next(c.Timing().Quiet)
		}
		told := e.Kind == "closed" || e.Kind == "error"
		switch {
		case e.Kind == "message":
			r.taken = e.Body == Shown(string(f.Body))
		case s.Conn.Socket.OverWebSocket() && c.SubjectEnded() && s.Conn.Socket.CloseCode() == tooBig:
			r.refusal, r.tooBig = "closes with status 1009", true
		case runtimeFault.MatchString(e.Reason):
		case told:
			r.refusal = "reports " + conformance.EscapeMax([]byte(e.Reason+e.Headers["message"]), 200)
		case e.Kind == "none" && Over(s.Conn):
			r.refusal = "closes the connection"
		}
		c.Spent = c.Spent || !r.taken && r.refusal == ""
	})
	return r
}
