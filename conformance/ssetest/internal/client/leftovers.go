package client

import (
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/process/stuck"
	"github.com/assay/assay/conformance/internal/suite/leftover"
)

const lawLeftovers = "SSE-WHATWG-042"

// fallBehind has a slow application take the first event of a burst, so that the library is left waiting to hand over the others.
func (s *source) fallBehind() {
	const burst, slowMS = 200, 20
	s.c.call("react", sseclient.Reaction{On: sseclient.OnEvent, Do: sseclient.Block, MS: slowMS}, nil)
	s.request.send(strings.Repeat("data: more\n\n", burst))
	s.until(func() bool { return s.reacted })
}

func leftoversCase() conformance.Case {
	const title = "a closed client leaves no goroutine that can never run again"
	return clientCase("application/leaves-nothing", title, []string{lawLeftovers}, func(c *client) {
		closed := func(when string, reach func(*source)) leftover.Way {
			return leftover.Way{When: when, Use: func() { c.openAndClose(reach) }}
		}
		leftover.Judge(c, lawLeftovers, c.stuckStacks,
			closed("on an idle stream", func(*source) {}),
			closed("while the application was behind with its events", (*source).fallBehind),
			closed("after the stream had ended", func(s *source) { s.request.end() }),
		)
	})
}

// openAndClose calls reach after a first event.
func (c *client) openAndClose(reach func(*source)) {
	s := c.open()
	s.followed = nil // a closed client owes no event
	s.first().stream()
	if _, complete := s.toBarrier(); !complete {
		c.Blocked("prerequisite", "a plain event is not delivered; the client is %s", s.condition())
	}
	reach(s)
	// Some libraries close only once their read returns, which other cases judge.
	defer time.AfterFunc(c.Timing().Quiet, s.request.conn.HangUp).Stop()
	s.shut()
}

// stuckStacks ends the case if the adapter cannot tell.
func (c *client) stuckStacks() []stuck.Stack {
	var reply struct {
		Stacks []stuck.Stack `json:"stacks"`
	}
	if c.call("stuck", nil, &reply); reply.Stacks == nil {
		c.Unsupported("the adapter does not list the goroutines that are stuck")
	}
	return reply.Stacks
}
