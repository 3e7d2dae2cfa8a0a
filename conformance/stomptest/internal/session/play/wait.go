package play

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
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
func (p *Player) patience() time.Duration {
	const longest = 5
	if p.s.Hasty {
		return p.replyDeadline()
	}
	return p.replyDeadline() * time.Duration(min(longest, 1+extraDeadlines(p.Played)))
}

func (p *Player) replyDeadline() time.Duration {
	if p.s.Hasty {
		return p.s.Patience() - p.s.Timing().Reply + max(p.s.Timing().Quiet, p.s.Profile().Timing().Quiet/6) // under go test -fuzz the window is next to none
	}
	return p.s.Patience()
}

// await reads connection c, and no other, until the receipt of that id came.
func (p *Player) await(c int, id string, within time.Duration) bool {
	for began := time.Now(); ; {
		p.take(c)
		deadline := p.extended(began, within)
		if p.Judge.HasAnswered(c, id) || !p.open(c) || time.Now().After(deadline) || !p.read(c, deadline) {
			return p.Judge.HasAnswered(c, id)
		}
	}
}

// extended returns the deadline of a wait. A target that is still sending frames gets more time, but not without end.
func (p *Player) extended(began time.Time, within time.Duration) time.Time {
	if time.Since(began) > p.s.Timing().Reply {
		casecontext.ServerOf(p.s.Context()).Overdue()
	}
	if p.reads.Latest.After(began) {
		// An answer may stand behind a whole queue that a slow target delivers.
		delivering := time.Duration(min(len(p.Judge.Deliveries()), 4*generator.MostMessages)) * p.s.Timing().Quiet / 2
		return earlier(p.reads.Latest.Add(within), began.Add(4*within+delivering))
	}
	return began.Add(within)
}

// demandReceipt waits for the RECEIPT of a frame, and ends the session if it does not come. Utmost patience is needed only while no later
// RECEIPT has overtaken it.
func (p *Player) demandReceipt(c int, f *wire.Frame) {
	id, command, within := f.Get("receipt"), f.Command, p.patience()
	waited := p.s.WithoutUtmost(within)
	if p.await(c, id, waited) || !p.open(c) {
		return
	}
	if waited < within {
		if p.peers[c].ReceiptOvertaken(f) {
			within = waited + p.s.Timing().Quiet
		}
		if p.await(c, id, within-waited) || !p.open(c) {
			p.stop(LateReceipt, "the RECEIPT of %s came late", command) // the model does not know the later frame
			return
		}
	}
	// Only c has been read meanwhile. A message that has reached another connection would count as lost.
	p.drain()
	if owed := p.owedDespitePrefetch(); owed != nil && owed.Key != "" && p.open(c) {
		if !p.s.CatchUp(p.conns()...) {
			p.stop(NoReceipt, "no RECEIPT of %s within %v, while a connection stood still", command, within)
		}
		p.drain()
	}
	if !p.open(c) {
		return
	}
	if p.Judge.HasAnswered(c, id) {
		p.stop(LateReceipt, "the RECEIPT of %s came late", command)
		return
	}
	p.s.Watched(within)
	// No ACK is sent to lift a prefetch limit, since its RECEIPT might wait behind the missing one.
	owed := p.owedDespitePrefetch()
	if owed == nil {
		p.stop(NoReceipt, "no RECEIPT of %s within %v", command, within)
		return
	}
	if owed.Law == "STOMP-RECEIPT-001" {
		owed.Symptom = monitor.At(conformance.Escape([]byte("receipt:"+id)), monitor.NoReceipt(command))
	}
	p.Judge.Found = owed
}

// awaitDeliveries gives the target the quiet window for so many. A target that lets it pass may never redeliver, and is not waited for
// again.
func (p *Player) awaitDeliveries(c, count int) {
	arrived := func() bool { return p.Judge.Holds(c) >= min(count, p.Judge.Posted()) }
	p.withholds = p.withholds || !p.until(arrived, time.Now().Add(p.s.Timing().Quiet))
}

// holding returns the connections whose prefetch limit could explain that an idle subscriber of dest gets nothing.
func (p *Player) holding(dest string) []int {
	if p.s.Has(traits.Prefetch) {
		return p.Judge.Holding(dest, 2)
	}
	return p.Judge.Holding(dest, 1)
}

// owedDespitePrefetch returns something that the target owes and that no such limit could keep back, or nil.
func (p *Player) owedDespitePrefetch() *oracle.Departure {
	return p.Judge.UnmetExcept(func(dest string) bool { return p.holding(dest) != nil })
}

// acknowledgeHeld tells such a limit from a loss: it acknowledges what those connections hold, and what comes in its place. It reports
// whether it has sent an ACK. A message of an ended subscription, or one that an open transaction settles, stays held.
func (p *Player) acknowledgeHeld(dest string) (sent bool) {
	for _, c := range p.holding(dest) {
		for p.acknowledge(p.own(session.Frame(c, "ACK"))) {
			sent = true
		}
	}
	return sent
}

// own returns a step that the player adds by itself, with a receipt if the target gives one.
func (p *Player) own(st Step) Step {
	st.Unordered = p.Mute[st.Frame.Command]
	return st
}

// Paused reports whether the session has had a pause.
func (p *Player) Paused() bool { return !p.resumed.IsZero() }

// pause sends nothing. Meanwhile a broker may expire the messages that are not settled, and delete a destination that nobody reads.
func (p *Player) pause(length time.Duration) {
	const slice = session.PauseMargin / 2
	p.Collect(min(slice, length))
	for _, key := range p.Judge.MayExpire() {
		p.mayExpire[key] = true
	}
	for _, dest := range p.places.all {
		used := slices.ContainsFunc(p.Played, func(st Step) bool { return p.places.of(st) == dest })
		if used && p.Judge.Subscribers(dest) == 0 {
			p.Judge.MayLose(dest)
		}
	}
	p.resumed = time.Now().Add(length - slice)
	for p.Going() && time.Now().Before(p.resumed) && !p.needless() {
		time.Sleep(min(time.Until(p.resumed), slice))
		p.drain()
	}
}

// Excused returns why what a session has found may be legal after a pause; empty if there is no such reason.
func (p *Player) Excused() string {
	switch f := p.Judge.Found; {
	case p.Paused() && p.Cause == Refused:
		return "the target has ended a session that was idle"
	case f == nil:
		return ""
	case p.mayExpire[f.Key]:
		return "a message may have timed out"
	case p.Paused() && f.Timed && casecontext.PaceOf(p.s.Context()).Stalled(p.resumed) >= p.s.Timing().Reply/2:
		return "Assay itself has stood still"
	}
	return ""
}
