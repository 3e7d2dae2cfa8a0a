package driver

import (
	"fmt"
	"sort"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// An Event is what the library showed its user next.
type Event struct {
	Kind    string // "message", "error", "receipt", "closed", "none", and "lost" when the testee hangs or has ended
	Message int    // its number, to acknowledge it by
	Headers map[string]string
	Body    string // as shown has it
	ID      string // of a receipt
	Reason  string // of closed and lost
	Hangs   bool   // lost, and still running
	Again   bool   // a message that is shown more often than it was sent
}

// String describes the event for a report.
func (e Event) String() string {
	switch e.Kind {
	case "message", "wrong message", "error":
		var names []string
		for name, value := range e.Headers {
			names = append(names, fmt.Sprintf("%s:%s", conformance.EscapeMax([]byte(name), 60), conformance.EscapeMax([]byte(value), 80)))
		}
		sort.Strings(names)
		return fmt.Sprintf("%s [%s] body %s", e.Kind, strings.Join(names, " "), wire.Quoted(e.Body, 120))
	case "receipt":
		return "receipt " + e.ID
	case "closed", "lost", "refused":
		return e.Kind + ": " + conformance.EscapeMax([]byte(e.Reason), 200)
	default:
		return "nothing"
	}
}

// Over reports whether the session is over for the user.
func (e Event) Over() bool { return e.Kind == "closed" || e.Kind == "lost" && !e.Hangs }

// Next returns what the library shows within the time.
func (c *T) Next(within time.Duration) Event {
	return c.Received(c.Order("receive", Fields{"wait": within}))
}

// Received returns the event that answers an order to receive.
func (c *T) Received(o *Order) Event {
	r, err := o.Try()
	if err != nil {
		return Event{Kind: "lost", Reason: err.Error(), Hangs: c.Process.Ended() == ""}
	}
	if r.Error != "" {
		return Event{Kind: "closed", Reason: r.Error}
	}
	e := Event{Kind: r.Event, Message: r.Message, Headers: r.Headers, Body: string(r.Body), ID: r.ID, Reason: r.Reason}
	e.Body = Shown(e.Body)
	if r.SHA256 != "" {
		e.Body = digest(r.Size, r.SHA256)
	}
	e.Again = e.Kind == "message" && c.Fed.Showed(e.Body)
	if e.Again {
		c.Suspect(DeliversTwice)
	}
	c.Fed.settled = c.Fed.settled || e.Kind != "none"
	c.Fed.ended = c.Fed.ended || e.Kind == "closed"
	return e
}

// Await returns the first event of a kind that the library shows within the reply deadline, passing over
// others but for the end.
func (c *T) Await(kind string) Event {
	for deadline := time.Now().Add(c.Timing().Reply); ; {
		e := c.Next(max(time.Until(deadline), time.Millisecond))
		if e.Kind == kind || e.Kind == "none" || e.Kind == "lost" || e.Kind == "closed" {
			return e
		}
	}
}

// Delivered waits for the next message. When it does not come law is broken and the case ends.
func (c *T) Delivered(law, reason string) Event {
	return c.RequireMessage(c.Await("message"), law, reason)
}

func (c *T) RequireMessage(e Event, law, reason string) Event {
	c.Step()
	if e.Kind != "message" {
		// The wait for the message is no excuse, so only the silence before it counts.
		wire.RequireWithin(c.T.T, c.Fed.silence, c.Promise)
		c.Stopped(conformance.Break{
			Law: law, Reason: reason, Expected: "the message is delivered", Seen: e.String(), Timed: e.Kind == "none" || e.Hangs, Symptom: c.Unread(e),
		})
	}
	return e
}

// DeliveredAs waits for the next message and needs its body to be this one.
func (c *T) DeliveredAs(law, reason, body string) Event {
	e := c.Delivered(law, reason)
	c.Matches(c.ShownBody(body, e), law, reason, Shown(body), e.Body)
	return e
}

// SubjectEnded reports whether the client has ended the latest subject connection.
func (c *T) SubjectEnded() bool {
	if len(c.Subjects) == 0 {
		return false
	}
	return c.Subjects[len(c.Subjects)-1].Ends(c.Timing().Quiet)
}

// Plain is a header that stands in every MESSAGE whose headers are judged. A library that does not show it
// shows its user no headers of a sender's own, and then the others are not to be seen either.
const Plain = "x-plain"

// Listening opens a session with one subscription in mode auto.
func (c *T) Listening() *Subscription { return c.Subscribe(c.Connect(), "auto") }
