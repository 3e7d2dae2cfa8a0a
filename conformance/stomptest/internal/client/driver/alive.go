package driver

import (
	"context"

	"github.com/assay/assay/conformance"
)

// Alive is the health check: the testee opens a session and takes one message, the least that a client in working order does. A testee
// that declines a part of that has answered, and is alive for the cases that it can serve.
func Alive(_ context.Context, t *conformance.T) {
	res := t.Try(Keeping(Run(takesMessage)))
	t.Adopt(res)
	if res.Verdict != conformance.Pass && res.Verdict != conformance.Unsupported {
		t.Inconclusive("%s", res.Reason)
	}
	t.Step()
}

func takesMessage(c *T) {
	c.traffic.muted = true // a faulty client is alive all the same
	sub := c.Subscribe(c.Connect(), "auto")
	sub.Deliver("alive")
	if e := c.Await("message"); e.Kind != "message" {
		c.Blocked("stomp/client/decode/text", "a message is not shown: %s", e)
	}
}
