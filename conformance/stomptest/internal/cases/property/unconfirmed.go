package property

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// After an UNSUBSCRIBE without a receipt, the model takes every MESSAGE for one that was under way. Only later markers show whether the
// subscription has ended.

// Up to shortChurn subscriptions are made and ended without any gap.
const shortChurn = 8

// churn makes and ends subscriptions back to back, and reports whether the dialogue goes on.
func (d *dialogue) churn(m move) bool {
	for range m.Churn {
		id := d.unusedName(slot{opSubscribe, m.Conn, m.Sub}, "sgone")
		d.retire(m.Conn, id, d.dests[m.Dest])
		subscribe := wire.NewFrame("SUBSCRIBE", "id", id, "destination", d.dests[m.Dest], "ack", "auto")
		if !d.write(move{Conn: m.Conn, Bare: true}, nil, subscribe, wire.NewFrame("UNSUBSCRIBE", "id", id)) {
			return false
		}
		// Two idle threads of a broker race for a pair. A backlog would be worked off in order, by the thread that is already running.
		if m.Churn > shortChurn {
			time.Sleep(d.moment() / 8)
		}
	}
	return true
}

// unhurried replaces churn by one subscription that is confirmed before it ends. Merely removing the churn would take away its
// UNSUBSCRIBE, so that a broker which ignores every one would seem to need the haste.
func unhurried(moves []move) (calm []move) {
	for _, m := range moves {
		if m.Churn > 0 {
			m.Churn = 0
			calm = append(calm,
				move{Op: opSubscribe, Conn: m.Conn, Sub: m.Sub, Dest: m.Dest, Mode: "auto"},
				move{Op: opUnsubscribe, Conn: m.Conn, Sub: m.Sub, Unconfirmed: true},
			)
		}
		calm = append(calm, m)
	}
	return calm
}

// retire keeps the id of a subscription that ends without a receipt from being used again, since nobody knows when it is free. Until
// then the subscription may take messages of a queue along.
func (d *dialogue) retire(conn int, id, dest string) {
	d.reserve(opSubscribe, conn, id)
	d.judge.mayLose[dest] = d.judge.mayLose[dest] || !d.judge.book.isTopic(dest)
}

// demandUnsubscribed judges the subscriptions that were ended without a receipt.
func (d *dialogue) demandUnsubscribed() {
	for c := range d.peers {
		for dest, name := range d.dests {
			unconfirmed := func(sub *pageSub) bool { return sub.closing && sub.receipt == "" && sub.dest == name }
			if d.open(c) && slices.ContainsFunc(d.judge.book.session(c).subs, unconfirmed) {
				d.demandSilence(c, dest, unconfirmed)
			}
		}
	}
}

// demandSilence sends markers for as long as an ended subscription gets them. A broker that works on several frames at once may let a
// marker overtake the UNSUBSCRIBE, so only one that was sent a whole reply deadline after the first had come back is a departure.
func (d *dialogue) demandSilence(c, dest int, ended func(*pageSub) bool) {
	b, within := d.judge.book, d.replyDeadline()
	var since time.Time
	for wait := 4 * d.moment(); d.open(c); wait = max(d.s.Timing().Quiet, within/4) {
		overdue := !since.IsZero() && time.Since(since) > within
		markers := d.markForEach(c, dest)
		var late *handed
		arrived := func() bool {
			at := slices.IndexFunc(b.hands, func(h *handed) bool {
				return h.session == b.session(c) && ended(h.sub) && h.named == h.sub.id && slices.Contains(markers, h.body)
			})
			if at >= 0 {
				late = b.hands[at]
			}
			return at >= 0
		}
		if !d.until(arrived, time.Now().Add(wait)) || !d.going() {
			return
		}
		if overdue {
			d.s.Watched(within)
			d.judge.found = &departure{
				law: "STOMP-UNSUBSCRIBE-003", reason: "what is sent long after an UNSUBSCRIBE does not reach that subscription", expected: "no such frame",
				seen: fmt.Sprintf("c%d %s, sent %v later", c, late.frame, time.Since(since).Round(time.Millisecond)), timed: true, symptom: monitor.Unsubscribed,
			}
			return
		}
		if since.IsZero() {
			since = time.Now()
		}
		d.collect(time.Now().Add(min(wait, within/4)))
	}
}

// markForEach sends enough markers for one more subscriber than a destination should have, on connection c if that may send.
func (d *dialogue) markForEach(c, dest int) (markers []string) {
	const most = 4
	n := 1
	if name := d.dests[dest]; !d.judge.book.isTopic(name) {
		n = min(most, 1+len(d.judge.book.subscribers(name)))
	}
	for range n {
		markers = append(markers, d.markFrom(c, dest))
	}
	return markers
}
