package driver

import (
	"strconv"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
)

// LongOrder is how long an order may take for the client to be asked between packets what it shows.
const LongOrder = 20 * time.Millisecond

// A Pacer lets a client read one packet before the next is written.
type Pacer struct {
	Slow bool          // an order takes so long that there is no time for one between two packets
	Lag  time.Duration // how late recent orders were answered
}

// Pause returns what the client shows meanwhile.
func (k *Pacer) Pause(c *T, p *check.Conn) Event {
	if k.Slow {
		p.Pull(time.Now().Add(LongOrder))
		return Event{Kind: "none"}
	}
	// On a busy machine the library's reader waits for a processor as long as the testee does, and would read two packets as one.
	// The order itself stays short: a blocking library may not return from half a frame.
	if k.Lag > time.Millisecond {
		p.Pull(time.Now().Add(min(k.Lag, LongOrder)))
	}
	asked := time.Now()
	e := c.Next(time.Millisecond)
	k.Lag = max(time.Since(asked)-time.Millisecond, k.Lag*7/8)
	p.AwaitRead(func() bool {
		if e.Kind == "none" {
			e = c.Next(time.Millisecond)
		}
		return e.Kind == "none"
	})
	return e
}

// CloseWait is how long the end of a session is waited for: not long for a library that has no way to show it.
func (c *T) CloseWait() time.Duration {
	if c.Has(ClosedEvents) {
		return c.Timing().Quiet
	}
	return c.Timing().Quiet / 10
}

func Millis(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) }
