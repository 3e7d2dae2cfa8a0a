package client

import (
	"cmp"
	"math/rand/v2"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A retry has the broker end an attempt to connect, and the application try again with the same client object. What the first attempt
// has left behind, such as its timer, must not end the session.
type retry struct {
	End string `json:"end,omitempty"` // "reset", "error", or empty for a close
}

func drawRetry(_ *driver.T, r *rand.Rand) retry {
	return retry{End: generate.OneOf(r, "", "reset", "error")}
}

func (x retry) features() []string { return []string{x.End} }

func (x retry) play(c *driver.T) {
	limit := 3 * c.Timing().Quiet
	limited := driver.Fields{"timeout": limit.Milliseconds()}
	x.refuseAttempt(c, limited)
	s := reuse{}.subscribe(c, reuse{}.reconnect(c), "retried")
	got := deliverAfter(s, limit)
	c.Step()
	if len(got.missing) == 0 {
		return
	}
	// The limit may also be that of a read, and then ends any idle session.
	outlives := false
	c.Try(driver.Run(func(c *driver.T) {
		outlives = len(deliverAfter(c.Subscribe(c.ConnectWith(limited), "auto"), limit).missing) == 0
	}))
	if !outlives {
		c.Unsupported("the library's time limit ends an idle session also without an earlier attempt")
	}
	c.Note("application", "sets a time limit of %v, and connects again after the broker has ended its first attempt (%s)", limit, cmp.Or(x.End, "close"))
	c.Stopped(conformance.Break{
		Law: reuseLaw, Reason: "a session outlives the time limit of an earlier attempt", Expected: "the message is delivered", Seen: got.last.String(), Timed: true,
		Symptom: driver.Misbehaves(conformance.SymptomCloses, "session after a failed attempt", "Loses its session").If("an earlier attempt to connect has failed"),
	})
}

func (x retry) refuseAttempt(c *driver.T, fields driver.Fields) {
	p, _, order := c.Dial(fields)
	switch x.End {
	case "reset":
		p.Reset()
	case "error":
		p.Send(wire.NewFrame("ERROR", "message", "still starting"))
		p.HangUp()
	default:
		p.HangUp()
	}
	if _, err := order.Try(); err != nil {
		c.Unsupported("the call to connect does not return when the broker ends the connection")
	}
}

// deliverAfter sends a message once a time limit that has begun before has run out, and waits for the application to get it.
func deliverAfter(s *driver.Subscription, limit time.Duration) awaited {
	const body = "after the limit"
	s.Conn.Await(func(*wire.Frame) bool { return false }, limit+limit/4)
	s.Deliver(body)
	return awaitPastEnds(s.Client, body)
}
