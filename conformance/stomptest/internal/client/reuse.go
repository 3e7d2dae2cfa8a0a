package client

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// A process is what a case needs to go on with the testee that an earlier one has kept.
type process struct {
	control  *wire.Conn
	orders   string // id of the subscription that orders go to, empty if it has none
	ordered  int    // orders of earlier cases
	sessions int    // of earlier cases
}

// Cases by the start of their id, without stomp/client/.
var (
	// These judge what a library does when it first connects, or count its connections.
	needNewProcess = []string{"connect/", "escape/no-header-made-of-a-login", "error/no-new-connection", "websocket/subprotocol-"}
	// Their broker breaks the protocol, which may damage more than one session.
	spendProcess = []string{"deviant/", "cut/", "websocket/subprotocol-not-offered"}
	takeSeconds  = []string{"heart-beat/", "ambiguity/heart-beat-in-1.0", "error/no-new-connection"}
)

// keeping returns run as a case that offers its process to a later one.
func keeping(run caseFunc) caseFunc {
	return func(ctx context.Context, t *conformance.T) { run(context.WithValue(ctx, keeps{}, true), t) }
}

type keeps struct{}

// scheduled says of each case when it runs, and in which process.
func scheduled(cases []conformance.Case) []conformance.Case {
	for i := range cases {
		c := &cases[i]
		among := func(starts []string) bool {
			return slices.ContainsFunc(starts, func(start string) bool { return strings.HasPrefix(c.ID, "stomp/client/"+start) })
		}
		c.Reuses, c.Long = !c.Alone && !among(needNewProcess), among(takeSeconds)
		if !among(spendProcess) {
			c.Run = keeping(c.Run)
		}
	}
	return cases
}

// startsOver reports whether a new session is free of the one before, p, which is left with events that were not reported.
func (c *clientT) startsOver(p *wire.Conn) bool {
	c.Subscribe(p, "auto").Deliver("left over")
	p.Close()
	return c.listening().inOneMessage().Kind == "message" && !c.spent
}

// keep ends the case's sessions and, if the library survives that and has nothing more to show, keeps the process for a later case.
func (c *clientT) keep() {
	if v := c.Verdict(); !c.traits.reusable || c.spent || c.reported != c.numbered || v != conformance.Pass && v != conformance.Info {
		return
	}
	for _, p := range c.subjects {
		p.Close()
	}
	wait := c.patience()
	if c.input.ended {
		wait = time.Millisecond
	}
	for range 8 {
		// Not by Try, which may give a verdict.
		o := c.Order("receive", fields{"wait": wait})
		if !o.reports(wait + c.Timing().Reply) {
			return
		}
		r, _ := o.peek()
		for _, f := range c.control.Drain(wire.AnyFrame) {
			c.control.Confirm(f)
		}
		if r.N != o.n || r.Error != "" {
			return
		}
		if r.Event == "closed" || r.Event == "none" {
			c.testee.Keep(c.control.Socket, process{c.control, c.orders, c.ordered + c.numbered, c.sessions + len(c.subjects)})
			return
		}
	}
}
