package client

import (
	"math/rand/v2"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A restoration ends the session of a library that reconnects by itself and subscribes again. The application has done nothing, so
// its subscription has to work as before.
type restoration struct {
	End     string `json:"end,omitempty"` // see [reuse.end]
	Repeats uint8  `json:"repeats,omitempty"`
}

func drawRestoration(_ *driver.T, r *rand.Rand) restoration {
	return restoration{End: generate.OneOf(r, "", "", "reset", "half a frame"), Repeats: generate.OneOf[uint8](r, 0, 1)}
}

func (x restoration) features() []string { return []string{x.End} }

func (x restoration) play(c *driver.T) {
	s := c.Subscribe(c.Connect(), "client")
	if lacks, seen := roundTrip(s, "first"); lacks != "" {
		c.Blocked("prerequisite", "a plain session has no %s: %s", lacks, seen)
	}
	for range 1 + int(x.Repeats) {
		reuse{End: x.End}.end(c, s.Conn)
		s = restored(s)
		lacks, seen := roundTrip(s, "restored")
		c.Step()
		if lacks == "" {
			continue
		}
		headline := map[string]string{"message": "Loses messages", "ACK": "Sends no ACK"}[lacks]
		c.Stopped(conformance.Break{
			Law: reuseLaw, Reason: "a restored subscription works like a new one: " + lacks, Expected: "the " + lacks, Seen: seen, Timed: true,
			Symptom: driver.Misbehaves(conformance.SymptomMissing, lacks+" after a reconnect", headline).If("the library has reconnected by itself"),
		})
	}
}

// restored answers the library's own reconnect, and returns the subscription that it makes there.
func restored(old *driver.Subscription) *driver.Subscription {
	c := old.Client
	c.Spent = true // it would reconnect into the next case
	p := c.AnswerReconnect()
	if p == nil {
		c.Unsupported("the library does not reconnect by itself within %v", c.Timing().Reply)
	}
	f := p.Await(wire.Is("SUBSCRIBE", "destination", old.Destination), c.Timing().Reply).Frame
	if f == nil || f.Get("ack") != old.Ack {
		c.Unsupported("the library does not restore a subscription when it reconnects")
	}
	return &driver.Subscription{Client: c, Conn: p, ID: f.Get("id"), Destination: old.Destination, Ack: old.Ack, Frame: f}
}

// roundTrip delivers a message and has the application acknowledge it. lacks is "message", "ACK", or empty if both have come.
func roundTrip(s *driver.Subscription, body string) (lacks, seen string) {
	c := s.Client
	s.Deliver(body)
	got := awaitPastEnds(c, body)
	if len(got.missing) > 0 {
		return "message", got.last.String()
	}
	// A library may refuse the call, since the application then knows.
	if c.Order("ack", driver.Fields{"message": got.last.Message}).Survived("").Error != "" {
		c.Unsupported("the library refuses to acknowledge the message %q", body)
	}
	if ack := s.Conn.Await(wire.Is("ACK"), c.Patience()); ack.Frame == nil {
		return "ACK", "the call returns without an error, and then: " + ack.String()
	}
	return "", ""
}
