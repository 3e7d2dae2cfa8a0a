package client

import (
	"cmp"
	"fmt"
	"math/rand/v2"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

const reuseLaw = "STOMP-CONNECT-020"

// A reuse ends a session and has the application connect the same client object again, several times over.
type reuse struct {
	End        string `json:"end,omitempty"`        // see [reuse.end]
	InCallback bool   `json:"inCallback,omitempty"` // it connects inside the callback that tells of the end
	Repeats    uint8  `json:"repeats,omitempty"`
}

func drawReuse(c *driver.T, r *rand.Rand) reuse {
	x := reuse{End: generate.OneOf(r, "", "", "reset", "error", "half a frame", "disconnect"), Repeats: generate.OneOf[uint8](r, 1, 1, 2)}
	x.InCallback = c.Has(driver.Reactions) && x.End != "disconnect" && r.IntN(3) > 0
	return x
}

func (x reuse) features() []string { return []string{fmt.Sprint(x.End, " ", x.InCallback)} }

func (x reuse) play(c *driver.T) {
	s := c.Listening()
	s.Deliver("first")
	if len(await(c, "first").missing) > 0 {
		c.Blocked("prerequisite", "the client shows no message in its first session")
	}
	for round := range 1 + int(x.Repeats) {
		p := x.nextSession(c, s.Conn, round)
		body := fmt.Sprint("again-", round+1)
		s = x.subscribe(c, p, body)
		s.Deliver(body)
		if got := awaitPastEnds(c, body); len(got.missing) > 0 {
			x.fails(c, "messages", "Loses messages", "the message is delivered", got.last.String())
		}
		c.Step()
	}
}

// nextSession ends the session on p, and returns that with which the application goes on. connected are further headers of its CONNECTED.
func (x reuse) nextSession(c *driver.T, p *check.Conn, round int, connected ...string) *check.Conn {
	if x.InCallback {
		c.Do("react", driver.Fields{"on": "closed", "then": driver.Fields{"do": "reconnect", "wait": c.Timing().Reply.Milliseconds()}})
	}
	x.end(c, p)
	if got := await(c, "closed"); len(got.missing) > 0 && x.End != "disconnect" {
		if round == 0 {
			c.Blocked("prerequisite", "the client does not report the end of its first session")
		}
		x.fails(c, "close", "Does not report the end of the connection", "the application is told when the broker closes this connection too", got.last.String())
	}
	return x.reconnect(c, connected...)
}

func (x reuse) end(c *driver.T, p *check.Conn) {
	switch x.End {
	case "reset":
		p.Reset()
		return
	case "error":
		p.Send(wire.NewFrame("ERROR", "message", "shutting down"))
	case "half a frame":
		if !c.Traits.NoSpanning {
			p.RawString("MESSAGE\ndestination:/queue/")
		}
	case "disconnect":
		c.Order("disconnect", driver.Fields{"wait": c.Timing().Quiet}).Survived("")
	}
	p.HangUp()
}

// reconnect answers the next CONNECT, and waits until the application knows of its session.
func (x reuse) reconnect(c *driver.T, connected ...string) *check.Conn {
	const headline, expected = "Opens no session", "a new session"
	var order *driver.Order
	if !x.InCallback {
		// The library may still be cleaning up, and an application that connects from outside a callback usually waits a little.
		for range 4 {
			if c.Next(c.Timing().Quiet/2).Kind == "none" {
				break
			}
		}
		order = c.Order("reconnect", nil)
	}
	p := c.AnswerReconnect(connected...)
	var failure string
	if order == nil {
		got := awaitPastEnds(c, reacted)
		failure = got.refusal
		if len(got.missing) > 0 {
			failure = "the call does not return: " + got.last.String()
		}
	} else if report, err := order.Try(); err != nil {
		failure = err.Error()
	} else {
		failure = report.Error
	}
	if failure != "" {
		x.fails(c, "session", headline, expected, failure)
	}
	if p == nil {
		x.fails(c, "session", headline, expected, "no CONNECT")
	}
	return p
}

// subscribe passes over the SUBSCRIBE frames with which a library may restore its earlier subscriptions.
func (x reuse) subscribe(c *driver.T, p *check.Conn, id string) *driver.Subscription {
	destination := "/queue/" + id
	report := c.Order("subscribe", driver.Fields{"id": id, "destination": destination, "ack": "auto"}).Survived(reuseLaw)
	got := p.Await(wire.Is("SUBSCRIBE", "destination", destination), c.Patience())
	if got.Frame == nil {
		x.fails(c, "SUBSCRIBE", "Sends no SUBSCRIBE", "SUBSCRIBE", cmp.Or(report.Error, got.String()))
	}
	return &driver.Subscription{Client: c, Conn: p, ID: got.Frame.Get("id"), Destination: destination, Ack: "auto", Frame: got.Frame}
}

// awaitPastEnds is await for a library that may report the end of the previous session more than once.
func awaitPastEnds(c *driver.T, name string) (got awaited) {
	for range 4 {
		if got = await(c, name); got.last.Kind != "closed" {
			break
		}
	}
	return got
}

// reused is the condition of each finding.
const reused = "the same client object is connected again"

func (x reuse) note(c *driver.T) {
	c.Note("application", "connects again after each end (%s); inside the callback: %v", cmp.Or(x.End, "close"), x.InCallback)
}

func (x reuse) fails(c *driver.T, subject, headline, expected, seen string) {
	x.note(c)
	c.Step()
	c.Stopped(conformance.Break{
		Law: reuseLaw, Reason: "a reused client object works like a new one: " + subject, Expected: expected, Seen: seen, Timed: true,
		Symptom: driver.Misbehaves(conformance.SymptomMissing, subject+" after reuse", headline).If(reused),
	})
}
