package client

import (
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/stuck"
)

const lawLeftovers = "SSE-WHATWG-042"

// closings are the moments at which an application closes its client, the plainest first.
var closings = []struct {
	when  string
	reach func(*source)
}{
	{"on an idle stream", func(s *source) { s.delivers("") }},
	{"before the response", func(*source) {}},
	{"while events were coming", func(s *source) { s.delivers(strings.Repeat("data: more\n\n", 100)) }},
	{"after the stream had ended", func(s *source) {
		s.delivers("")
		s.request.end()
	}},
}

// delivers begins a stream, waits for its first event and sends more.
func (s *source) delivers(more string) {
	s.request.stream()
	if _, complete := s.toBarrier(); !complete {
		s.c.Blocked("prerequisite", "a plain event is not delivered; the client is %s", s.condition())
	}
	if more != "" {
		s.request.send(more)
	}
}

func leftoversCase() conformance.Case {
	return clientCase("application/leaves-nothing", "a closed client leaves no goroutine behind", []string{lawLeftovers}, func(c *client) {
		before := c.stuckStacks()
		for _, closing := range closings {
			for range stuck.Clients {
				s := c.open()
				s.followed = nil // a closed client owes no event
				s.first()
				closing.reach(s)
				s.shut()
			}
			time.Sleep(c.Timing().Quiet / 3) // a goroutine counts only once it has begun to wait
			after := c.stuckStacks()
			c.Step()
			for _, leak := range stuck.Between(before, after) {
				c.Stopped(conformance.Break{
					Law: lawLeftovers, Reason: "a closed client ends what it has started", Expected: "no goroutine that can never run again",
					Seen: leak.Seen(closing.when), Symptom: leak.Symptom(),
				})
			}
			before = after
		}
	})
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
