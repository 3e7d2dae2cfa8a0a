package driver

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A process is what a case needs to go on with the testee that an earlier one has kept.
type process struct {
	ControlConn *check.Conn
	orders      string // id of the subscription that orders go to, empty if it has none
	ordered     int    // orders of earlier cases
	sessions    int    // of earlier cases
}

// Cases by the start of their id, without stomp/client/.
var (
	// These judge what a library does when it first connects, or count its connections.
	needNewProcess = []string{"connect/", "escape/no-header-made-of-a-login", "error/no-new-connection", "websocket/subprotocol-", "limit/declared-"}
	// Their broker breaks the protocol, which may damage more than one session.
	spendProcess = []string{"deviant/", "websocket/subprotocol-not-offered", "crossed/message-headers-empty", "crossed/receipt-id-", "limit/declared-"}
	takeSeconds  = []string{"heart-beat/", "ambiguity/heart-beat-in-1.0", "error/no-new-connection", "crossed/life-", "habit/answers-", "limit/receipts", "limit/unacknowledged"}
)

// Keeping returns run as a case that offers its process to a later one.
func Keeping(run CaseFunc) CaseFunc {
	return func(ctx context.Context, t *conformance.T) { run(context.WithValue(ctx, keeps{}, true), t) }
}

type keeps struct{}

// Scheduled says of each case when it runs, and in which process.
func Scheduled(cases []conformance.Case) []conformance.Case {
	for i := range cases {
		c := &cases[i]
		among := func(starts []string) bool {
			return slices.ContainsFunc(starts, func(start string) bool { return strings.HasPrefix(c.ID, "stomp/client/"+start) })
		}
		c.Reuses, c.Long = !c.Alone && !among(needNewProcess), among(takeSeconds)
		if !among(spendProcess) {
			c.Run = Keeping(c.Run)
		}
	}
	return cases
}

// startsOver reports whether a new session is free of what the one before, p, was left with.
func (c *T) startsOver(p *check.Conn) bool {
	c.Subscribe(p, "auto").Deliver("left over")
	return c.endSessions() && c.Listening().InOneMessage().Kind == "message" && !c.Spent
}

// StartsAgain ends the case's sessions, and reports whether the testee can open another.
func (c *T) StartsAgain() bool {
	c.Situation, c.Condition, c.Taken = "", "", nil
	return (c.Traits.Reusable || c.Target().Reference()) && c.endSessions()
}

// keep keeps the process for a later case, if nothing went wrong in it.
func (c *T) keep() {
	if v := c.Verdict(); c.Traits.Reusable && !c.Spent && (v == conformance.Pass || v == conformance.Info) && c.endSessions() {
		c.Process.Keep(c.ControlConn.Socket, process{c.ControlConn, c.orders, c.ordered + c.Numbered, c.sessions + len(c.Subjects)})
	}
}

// endSessions closes the case's sessions and takes the events that are left. It reports whether the testee is then idle.
func (c *T) endSessions() bool {
	for _, p := range c.Subjects {
		p.Close()
	}
	if o := c.pending; o != nil {
		if _, ok := o.settled(c.Timing().Quiet); !ok {
			return false
		}
	}
	wait := c.CloseWait()
	if c.Fed.ended {
		wait = time.Millisecond
	}
	for range 8 {
		r, ok := c.Order("receive", Fields{"wait": wait}).settled(wait + c.Timing().Reply)
		if !ok || r.Error != "" || r.Event == "closed" || r.Event == "none" {
			return ok
		}
	}
	return false
}

// settled takes the report if it comes within d. Unlike Try it gives no verdict.
func (o *Order) settled(d time.Duration) (r Report, ok bool) {
	o.Reports(d)
	r, ok = o.peek()
	o.Client.pending = nil
	for _, f := range o.Client.ControlConn.Drain(wire.AnyFrame) {
		o.Client.ControlConn.Confirm(f)
	}
	return r, ok && r.N == o.n && !r.Hangs
}
