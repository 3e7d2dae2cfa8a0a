// Package limits measures the limits of a STOMP client, and holds it to those that its profile states.
package limits

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/clientlimits"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A session is one connection under test. Its methods report what the client does, and judge nothing. A struct that embeds it
// costs a second of compiling, for some 400 promoted methods.
type session struct {
	*driver.T
	conn   *check.Conn
	limits clientlimits.Limits

	subscription string // on the wire, of the messages that are delivered
	acked        bool   // those need an acknowledgement
	messages     int    // delivered so far
	showsHeaders bool   // the testee has shown one that is not the protocol's
	told         bool   // it has reported an error or the end
	putOff       bool   // a call has not returned in time
	expectsWait  bool   // the next call is one that the client has put off in an earlier session
}

// order gives a call the reply deadline, unless it is not expected to return.
func (s *session) order(do string, fields driver.Fields) *driver.Order {
	if s.expectsWait {
		fields["wait"], s.expectsWait = s.Timing().Quiet, false
	}
	return s.Order(do, fields)
}

// destination is short, so that it is within any limit.
const destination = "/q"

// open bypasses the monitor, which would keep copies of large frames.
func open(c *driver.T) *session {
	c.Oversized = true
	p := c.Connect()
	c.Unmonitored(p)
	p.Sinks = nil
	return &session{T: c, conn: p, limits: statedOf(c.T.T)}
}

func statedOf(t *conformance.T) clientlimits.Limits {
	return conformance.SectionOf[clientlimits.Section](t.Profile()).Limits
}

// listen opens the subscription that messages are delivered to.
func (s *session) listen(more driver.Fields) {
	order := driver.Fields{"id": "s", "destination": destination, "ack": "auto"}
	for name, value := range more {
		order[name] = value
	}
	f, o := s.call("subscribe", order, "SUBSCRIBE")
	s.require(o, "subscribe")
	s.subscription, s.acked = f.Get("id"), order["ack"] != "auto"
}

// require ends the case if a step that only prepares it has not worked.
func (s *session) require(o limit.Outcome, step string) {
	switch o.Beyond {
	case "":
	case result.BeyondWaiting:
		s.OutOfTime("a plain %s does not work in time", step)
	default:
		s.Blocked("prerequisite", "a plain %s does not work: %s", step, describe(o))
	}
}

var reactions = map[result.Beyond]string{
	"": "it works", result.BeyondClose: "the client closes", result.BeyondRefusal: "the client reports an error", result.BeyondExit: "the process ends",
	result.BeyondWaiting: "nothing happens", result.BeyondLoss: "it is lost without an error", result.BeyondChange: "it arrives changed",
}

func describe(o limit.Outcome) string {
	if o.Answer == "" {
		return reactions[o.Beyond]
	}
	return reactions[o.Beyond] + ": " + o.Answer
}

func outcome(beyond result.Beyond, answer string) limit.Outcome {
	return limit.Outcome{Beyond: beyond, Answer: conformance.EscapeMax([]byte(answer), 200)}
}

// head returns the command and header lines of the next MESSAGE.
func (s *session) head() []string {
	s.messages++
	id := strconv.Itoa(s.messages)
	lines := []string{"MESSAGE", "destination:" + destination, "message-id:" + id}
	if s.subscription != "" {
		lines = append(lines, "subscription:"+s.subscription)
	}
	if s.acked && s.conn.Version == "1.2" {
		lines = append(lines, "ack:"+id)
	}
	return lines
}

// message returns the next MESSAGE, with a body that has no NUL.
func (s *session) message(body string, headers ...string) (frame []byte) {
	for _, line := range append(s.head(), headers...) {
		frame = append(append(frame, line...), '\n')
	}
	return append(append(append(frame, '\n'), body...), 0)
}

// write reports whether the client has taken the bytes, or may yet.
func (s *session) write(octets []byte) bool {
	if s.conn.Socket.OverWebSocket() {
		s.conn.Raw(octets) // within what the probe has learnt of its messages
		return !s.over()
	}
	const piece = 256 << 10 // each gets the whole deadline
	for part := range slices.Chunk(octets, piece) {
		if _, err := s.conn.Socket.Write(part); err != nil {
			return false
		}
	}
	return true
}

func (s *session) over() bool {
	s.conn.TakeIn()
	return driver.Over(s.conn)
}

// settle gives the client a moment to deal with what it was sent.
func (s *session) settle() {
	s.conn.AwaitRead(func() bool { return !s.conn.Ends(time.Millisecond) })
	s.conn.Ends(s.Timing().Quiet / 8)
}

// event returns the next event that is no receipt. pending, if not nil, is the order that asks for it.
func (s *session) event(pending *driver.Order) driver.Event {
	for {
		if pending == nil {
			pending = s.Order("receive", nil)
		}
		e := s.Received(pending)
		s.told = s.told || e.Kind == "closed" || e.Kind == "error"
		if e.Kind != "receipt" {
			return e
		}
		pending = nil
	}
}

// instead returns what an event means that is not the awaited one.
func (s *session) instead(e driver.Event) limit.Outcome {
	text := cmp.Or(e.Reason, e.Headers["message"])
	switch {
	case e.Kind == "lost" && !e.Hangs:
		return outcome(result.BeyondExit, text)
	case e.Kind == "closed" || e.Kind == "error":
		if s.conn.Ends(s.Timing().Quiet / 8) {
			return outcome(result.BeyondClose, text)
		}
		return outcome(result.BeyondRefusal, text)
	case s.over():
		return outcome(result.BeyondClose, "")
	}
	return outcome(result.BeyondWaiting, "")
}

// call gives an order that leads to a frame with the command, and returns that frame if it has come.
func (s *session) call(do string, fields driver.Fields, command string) (*wire.Frame, limit.Outcome) {
	if o := s.reported(s.order(do, fields)); o.Beyond != "" {
		return nil, o
	}
	return s.written(command)
}

// reported returns what the report of an order says.
func (s *session) reported(o *driver.Order) limit.Outcome {
	r, err := o.Try()
	switch {
	case driver.Hangs(err), r.Error != "" && time.Since(o.Sent) >= o.Wait:
		s.putOff, s.Spent = true, true
		return outcome(result.BeyondWaiting, "")
	case err != nil:
		return outcome(result.BeyondExit, err.Error())
	case r.Error == "":
		return limit.Outcome{}
	case s.conn.Ends(s.Timing().Quiet / 8):
		return outcome(result.BeyondClose, r.Error)
	}
	return outcome(result.BeyondRefusal, r.Error)
}

// written waits for a frame of the client.
func (s *session) written(command string) (*wire.Frame, limit.Outcome) {
	switch got := s.conn.Await(wire.Is(command), s.Timing().Reply); {
	case got.Frame != nil:
		return got.Frame, limit.Outcome{}
	case got.Timed:
		return nil, outcome(result.BeyondWaiting, "")
	}
	return nil, outcome(result.BeyondClose, "")
}

// isResponsive reports whether the testee answers, so that what its library does not do is not only late.
func (s *session) isResponsive() bool {
	_, err := s.Order("hello", nil).Try()
	return err == nil
}

func (s *session) replyDeadline() time.Time { return time.Now().Add(s.Timing().Reply) }
