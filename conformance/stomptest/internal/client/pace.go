package client

import (
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// longOrder is how long an order may take for the client to be asked between packets what it shows.
const longOrder = 20 * time.Millisecond

// A pacer lets a client read one packet before the next is written.
type pacer struct {
	slow bool          // an order takes so long that there is no time for one between two packets
	lag  time.Duration // how late recent orders were answered
}

// pause returns what the client shows meanwhile.
func (k *pacer) pause(c *clientT, p *wire.Conn) event {
	if k.slow {
		p.Pull(time.Now().Add(longOrder))
		return event{Kind: "none"}
	}
	// On a busy machine the library's reader waits for a processor as long as the testee does, and would read two packets as one.
	// The order itself stays short: a blocking library may not return from half a frame.
	if k.lag > time.Millisecond {
		p.Pull(time.Now().Add(min(k.lag, longOrder)))
	}
	asked := time.Now()
	e := c.Next(time.Millisecond)
	k.lag = max(time.Since(asked)-time.Millisecond, k.lag*7/8)
	p.AwaitRead(func() bool {
		if e.Kind == "none" {
			e = c.Next(time.Millisecond)
		}
		return e.Kind == "none"
	})
	return e
}
