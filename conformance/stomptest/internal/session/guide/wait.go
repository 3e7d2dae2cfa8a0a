package guide

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// A broker may make a durable queue for each subscription, and shows no progress while it works through those without a receipt.
const subscriptionsPerDeadline = 32

// extraDeadlines returns how many a broker may need for the subscriptions that steps make besides their own.
func extraDeadlines(steps []Step) int {
	n := 0
	for _, st := range steps {
		if session.Sends("SUBSCRIBE")(st) {
			n += st.Again
		} else if st.Do == scenario.Churn {
			n += st.Count
		}
	}
	return n / subscriptionsPerDeadline
}

// MakesBacklog reports whether a session has so many SUBSCRIBEs that the load of others can decide whether an answer comes in time.
func MakesBacklog(steps []Step) bool { return extraDeadlines(steps) > 0 }

// patience is for how long the target may be silent while it owes something.
func (g *Guide) patience() time.Duration {
	const longest = 5
	if g.s.Hasty {
		return g.replyDeadline()
	}
	return g.replyDeadline() * time.Duration(min(longest, 1+extraDeadlines(g.Played)))
}

func (g *Guide) replyDeadline() time.Duration {
	if g.s.Hasty {
		return g.s.Patience() - g.s.Timing().Reply + max(g.s.Timing().Quiet, g.s.Profile().Timing().Quiet/6) // under go test -fuzz the window is next to none
	}
	return g.s.Patience()
}

// waitFor reads all connections until done holds, which it reports, or until the time is over.
func (g *Guide) waitFor(longest time.Duration, done func() bool) bool {
	return g.player.Until(done, time.Now().Add(longest))
}

// Collect reads all connections for some time.
func (g *Guide) Collect(during time.Duration) { g.waitFor(during, func() bool { return false }) }

// drain takes what has arrived on all connections, without waiting.
func (g *Guide) drain() { g.Collect(0) }

// linger watches all connections for a part of the quiet window: what is wrong and comes late is caught by one of the many runs.
func (g *Guide) linger() { g.Collect(g.moment()) }

func (g *Guide) moment() time.Duration {
	if g.s.Input() != nil && g.s.Replaying() == nil {
		return 0 // a fuzzer needs many sessions a second, and the markers at the end of each bring out what is wrong
	}
	return g.s.Timing().Quiet / 8
}

// readUntil reads connection c, and no other, until done holds, which it reports.
func (g *Guide) readUntil(c int, done func() bool, deadline func() time.Time) bool {
	for !done() && g.player.Read(g.peers[c].name, deadline()) {
	}
	return done()
}

// await reads connection c until the receipt of that id came.
func (g *Guide) await(c int, id string, within time.Duration) bool {
	began := time.Now()
	return g.readUntil(c, func() bool { return g.Judge.HasAnswered(c, id) }, func() time.Time { return g.extended(began, within) })
}

// extended returns the deadline of a wait. A target that is still sending frames gets more time, but not without end.
func (g *Guide) extended(began time.Time, within time.Duration) time.Time {
	if time.Since(began) > g.s.Timing().Reply {
		casecontext.ServerOf(g.s.Context()).Overdue()
	}
	if latest := g.player.LastProgress(); latest.After(began) {
		// An answer may stand behind a whole queue that a slow target delivers.
		delivering := time.Duration(min(len(g.Judge.Deliveries()), 4*generator.MostMessages)) * g.s.Timing().Quiet / 2
		return began.Add(min(latest.Sub(began)+within, 4*within+delivering))
	}
	return began.Add(within)
}

// demandReceipt waits for the RECEIPT of a frame, and ends the session if it does not come. Utmost patience is needed only while no later
// RECEIPT has overtaken it.
func (g *Guide) demandReceipt(c int, id, command string) {
	within := g.patience()
	waited := g.s.WithoutUtmost(within)
	if g.await(c, id, waited) || !g.open(c) {
		return
	}
	if waited < within {
		if g.player.ReceiptOvertaken(g.peers[c].name) {
			within = waited + g.s.Timing().Quiet
		}
		if g.await(c, id, within-waited) || !g.open(c) {
			g.stop(LateReceipt, "the RECEIPT of %s came late", command) // the model does not know the later frame
			return
		}
	}
	// Only c has been read meanwhile. A message that has reached another connection would count as lost.
	g.drain()
	if owed := g.owedDespitePrefetch(); owed != nil && owed.Key != "" && g.open(c) {
		if !g.player.CatchUp() {
			g.stop(NoReceipt, "no RECEIPT of %s within %v, while a connection stood still", command, within)
		}
		g.drain()
	}
	if !g.open(c) {
		return
	}
	if g.Judge.HasAnswered(c, id) {
		g.stop(LateReceipt, "the RECEIPT of %s came late", command)
		return
	}
	g.s.Watched(within)
	// No ACK is sent to lift a prefetch limit, since its RECEIPT might wait behind the missing one.
	owed := g.owedDespitePrefetch()
	if owed == nil {
		g.stop(NoReceipt, "no RECEIPT of %s within %v", command, within)
		return
	}
	if owed.Law == "STOMP-RECEIPT-001" {
		owed.Symptom = monitor.At(conformance.Escape([]byte("receipt:"+id)), monitor.NoReceipt(command))
	}
	g.Judge.Found = owed
}

// awaitDeliveries gives the target the quiet window for so many. A target that lets it pass may never redeliver, and is not waited for
// again.
func (g *Guide) awaitDeliveries(c, count int) {
	arrived := func() bool { return g.Judge.Holds(c) >= min(count, g.Judge.Posted()) }
	g.withholds = g.withholds || !g.waitFor(g.s.Timing().Quiet, arrived)
}

// holding returns the connections whose prefetch limit could explain that an idle subscriber of dest gets nothing.
func (g *Guide) holding(dest string) []int {
	if g.s.Has(traits.Prefetch) {
		return g.Judge.Holding(dest, 2)
	}
	return g.Judge.Holding(dest, 1)
}

// owedDespitePrefetch returns something that the target owes and that no such limit could keep back, or nil.
func (g *Guide) owedDespitePrefetch() *oracle.Departure {
	return g.Judge.UnmetExcept(func(dest string) bool { return g.holding(dest) != nil })
}

// acknowledgeHeld tells such a limit from a loss: it acknowledges what those connections hold, and what comes in its place. It reports
// whether it has sent an ACK. A message of an ended subscription, or one that an open transaction settles, stays held.
func (g *Guide) acknowledgeHeld(dest string) (sent bool) {
	for _, c := range g.holding(dest) {
		for g.acknowledge(g.own(session.Frame(c, "ACK"))) {
			sent = true
		}
	}
	return sent
}

// own returns a step that the guide adds by itself, with a receipt if the target gives one.
func (g *Guide) own(st Step) Step {
	st.Unordered = g.Mute[st.Frame.Command]
	return st
}
