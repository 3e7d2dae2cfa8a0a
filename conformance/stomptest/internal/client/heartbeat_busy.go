package client

import (
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A busyBroker keeps writing to an idle client that owes heart-beats. A library with one timer for both directions then sends none.
type busyBroker struct {
	Messages bool `json:"messages,omitempty"` // it writes messages in place of heart-beats
	OneWay   bool `json:"oneWay,omitempty"`   // it has promised no heart-beats itself
}

func drawBusyBroker(_ *driver.T, r *rand.Rand) busyBroker {
	messages := r.IntN(2) == 0
	return busyBroker{Messages: messages, OneWay: messages && r.IntN(2) == 0}
}

func (x busyBroker) features() []string { return []string{fmt.Sprint(x.Messages, x.OneWay)} }

// play has no check of its own: the monitor judges the client's silence.
func (x busyBroker) play(c *driver.T) {
	n := beat(c)
	fromBroker := n
	if x.OneWay {
		fromBroker = 0
	}
	p, promised := beatingAs(c, n, fromBroker, driver.Millis(fromBroker)+","+driver.Millis(n))
	s := c.Subscribe(p, "auto")
	for until := time.Now().Add(monitor.LongestSilence(max(n, promised))); time.Now().Before(until); {
		if x.Messages {
			s.Deliver("in place of a beat")
		} else {
			p.RawString("\n")
		}
		// The testee stays inside its library, since a blocking one sends heart-beats only there.
		for next := time.Now().Add(n / 3); time.Now().Before(next); {
			if e := c.Next(max(time.Until(next), time.Millisecond)); e.Over() || e.Hangs || driver.Over(p) {
				c.Blocked("stomp/client/heart-beat/beats-are-signs-of-life", "the session has ended: %s", e)
			}
		}
	}
	wire.RequireWithin(c.T.T, c.Fed.LongestSilence(), fromBroker)
	c.Step()
	c.JudgeSilence(p)
}
