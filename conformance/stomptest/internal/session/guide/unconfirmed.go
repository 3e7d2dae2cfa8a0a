package guide

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// After an UNSUBSCRIBE without a receipt, the model takes every MESSAGE for one that was under way. Only later markers show whether the
// subscription has ended.

// churn makes and ends subscriptions back to back.
func (g *Guide) churn(st Step) {
	h, dest := handle{conn: session.Conn(st), header: "id"}, g.places.of(st)
	for range st.Count {
		id := g.compose.ids.unused(h, "", "sgone")
		g.retire(h, id, dest)
		subscribe, unsubscribe := session.Subscribe(h.conn, id, session.Destination(st), "auto"), session.Frame(h.conn, "UNSUBSCRIBE", "id", id)
		if !g.write(Step{Of: st.Of, Unordered: true}, subscribe.Frame, unsubscribe.Frame) {
			return
		}
		// Two idle threads of a broker race for a pair. A backlog would be worked off in order, by the thread that is already running.
		if st.Count > generator.ShortChurn {
			time.Sleep(g.moment() / 8)
		}
	}
}

// retire keeps the id of a subscription that ends without a receipt from being used again, since nobody knows when it is free. Until
// then the subscription may take messages of a queue along.
func (g *Guide) retire(h handle, id, dest string) {
	if g.compose.ids.take(h, id); !g.Judge.IsTopic(dest) {
		g.Judge.MayLose(dest)
	}
}

// demandUnsubscribed judges the subscriptions that were ended without a receipt.
func (e ending) demandUnsubscribed() {
	for c := range e.peers {
		for _, dest := range e.places.all {
			if e.open(c) && e.Judge.HasUnconfirmed(c, dest) {
				e.demandSilence(c, dest)
			}
		}
	}
}

// demandSilence sends markers for as long as an ended subscription gets them. A broker that works on several frames at once may let a
// marker overtake the UNSUBSCRIBE, so only one that was sent a whole reply deadline after the first had come back is a departure.
func (e ending) demandSilence(c int, dest string) {
	within := e.replyDeadline()
	var since time.Time
	for wait := 4 * e.moment(); e.open(c); wait = max(e.s.Timing().Quiet, within/4) {
		overdue := !since.IsZero() && time.Since(since) > within
		markers := e.markForEach(c, dest)
		if !e.waitFor(wait, func() bool { return e.Judge.ForUnconfirmed(c, markers) != nil }) || !e.Going() {
			return
		}
		if overdue {
			e.s.Watched(within)
			e.Judge.Found = &oracle.Departure{Break: conformance.Break{
				Law: "STOMP-UNSUBSCRIBE-003", Reason: "what is sent long after an UNSUBSCRIBE does not reach that subscription", Expected: "no such frame",
				Seen:  fmt.Sprintf("c%d %s, sent %v later", c, e.Judge.ForUnconfirmed(c, markers).Frame(), time.Since(since).Round(time.Millisecond)),
				Timed: true, Symptom: monitor.Unsubscribed,
			}}
			return
		}
		if since.IsZero() {
			since = time.Now()
		}
		e.Collect(min(wait, within/4))
	}
}

// markForEach sends enough markers for one more subscriber than a destination should have, on connection c if that may send.
func (e ending) markForEach(c int, dest string) (markers []string) {
	const most = 4
	n := 1
	if !e.Judge.IsTopic(dest) {
		n = min(most, 1+e.Judge.Subscribers(dest))
	}
	for range n {
		markers = append(markers, e.markFrom(c, dest))
	}
	return markers
}
