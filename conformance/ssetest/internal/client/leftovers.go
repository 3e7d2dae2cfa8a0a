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

// closings are the moments at which an application closes its client, the plainest first. Each follows a first event.
var closings = []struct {
	when  string
	reach func(*source)
}{
	{"on an idle stream", func(*source) {}},
	{"while the application was behind with its events", (*source).fallBehind},
	{"after the stream had ended", func(s *source) { s.request.end() }},
}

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
		before := c.stuckStacks()
		for _, closing := range closings {
			for range leftover.Clients {
				c.openAndClose(closing.reach)
			}
			time.Sleep(c.Timing().Quiet / 3) // a goroutine counts only once it has begun to wait
			after := c.stuckStacks()
			c.Step()
			for _, leak := range leftover.Between(before, after) {
				c.Stopped(conformance.Break{
					Law: lawLeftovers, Reason: "a closed client ends what it has started", Expected: leftover.Expected, Seen: leak.Seen(),
					Symptom: leak.Symptom(closing.when),
				})
			}
			before = after
		}
	})
}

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
