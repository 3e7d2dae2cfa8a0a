package property

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// What a broker gets right once it may get wrong the second time, for the same message, transaction or subscription.

// repetitions returns the basic sessions, each twice over and with one receipt id throughout, and then all shortest paths.
func (x *search) repetitions() (sessions [][]move) {
	for _, s := range x.basicSessions() {
		twice := slices.Concat(s.moves[:len(s.moves)-1], s.moves)
		sessions = append(sessions, x.possible(changed(twice, func(m *move) { m.SameReceipt = m.command() != "" })))
	}
	return append(sessions, x.shortestPaths(x.ackModes(), rankOther)...)
}

// repeatsSteps plays a few moves again with equal values. Only the bodies differ, by which the model tells messages apart.
func (a application) repeatsSteps(moves []move) []move {
	last := len(moves) - 1 // the end
	if last < 1 {
		return moves
	}
	from := a.r.IntN(last)
	to := min(last, from+1+a.r.IntN(4))
	sameReceipts := a.oneIn(2)
	var again []move
	for _, m := range moves[from:to] {
		m.SameReceipt = sameReceipts && m.command() != ""
		again = append(again, m)
	}
	// A move that opens or closes something can come again only after its opposite.
	switch m := moves[from]; m.Op {
	case opSubscribe:
		again = slices.Insert(again, 0, move{Op: opUnsubscribe, Conn: m.Conn, Sub: m.Sub})
	case opBegin:
		again = slices.Insert(again, 0, move{Op: generate.OneOf(a.r, opCommit, opAbort), Conn: m.Conn, Tx: m.Tx})
	case opCommit, opAbort:
		again = slices.Insert(again, 0, move{Op: opBegin, Conn: m.Conn, Tx: m.Tx})
	case opDrop, opDisconnect:
		again = slices.Insert(again, 0, move{Op: opConnect, Conn: m.Conn})
	}
	return slices.Concat(moves[:to], slices.Repeat(again, generate.OneOf(a.r, 1, 1, 2, 4)), moves[to:])
}

// hit counts an event of a message, a transaction or a subscription. Once, twice and many times are a point of coverage each.
func (o *observer) hit(event, subject string) {
	if o.hits == nil {
		o.hits = map[[2]string]int{}
	}
	key, counts := [2]string{event, subject}, []string{" once", " twice", " many times"}
	if n := o.hits[key]; n < len(counts) {
		o.hits[key], o.points = n+1, append(o.points, event+counts[n])
	}
}

// wrote counts a frame for each thing that it names. hand is the delivery of an ACK or NACK.
func (o *observer) wrote(conn int, f *wire.Frame, hand *handed) {
	if hand != nil {
		o.hit(f.Command+" of a message in "+hand.sub.mode+" mode", hand.body)
	} else if id := f.Get("id"); id != "" {
		o.hit(f.Command+" of a subscription", fmt.Sprint(conn, " ", id))
	}
	if tx := f.Get("transaction"); tx != "" {
		o.hit(f.Command+" of a transaction", fmt.Sprint(conn, " ", tx))
	}
}

// redeliveries is what a dialogue has seen of the messages of its queues that came again.
type redeliveries struct {
	seen    bool
	damaged bool // a message has come with another body, or without a header that it had before
	intact  int  // how often the first such message had come until then
}

// noteDelivery counts a MESSAGE, and compares it with the earlier deliveries of its message.
func (d *dialogue) noteDelivery(f *wire.Frame) {
	b, sent, again := d.judge.book, d.messages[string(f.Body)], &d.redeliveries
	if sent == nil {
		// A changed body does not say which message it is. A shrunk session has only one that comes again.
		for _, h := range b.hands {
			n := b.deliveries(h.body)
			fits := n > 1 || f.Get("redelivered") == "true" || f.Get("message-id") == h.frame.Get("message-id")
			if fits && h.sub.mode != "auto" && !b.isTopic(h.sub.dest) && !again.damaged {
				again.intact = max(again.intact, n)
			}
		}
		again.damaged = true
		return
	}
	if b.isTopic(sent.frame.Get("destination")) {
		return
	}
	d.observer.hit("a delivery of a message", sent.key)
	earlier := b.byBody[sent.key]
	again.seen = again.seen || earlier != nil || f.Get("redelivered") == "true"
	lost := func(h wire.Header) bool {
		return earlier[len(earlier)-1].frame.Get(h.Name) == h.Value && f.Get(h.Name) != h.Value
	}
	// The monitor names what the first redelivery loses.
	if !again.damaged && len(earlier) > 1 && slices.ContainsFunc(sent.frame.Headers, lost) {
		again.damaged, again.intact = true, len(earlier)
	}
}

const redeliveryFamily = "redeliveries"

// restate replaces the needs that only say how a message was made to come again, if it came intact and was then damaged. A NACK, an
// UNSUBSCRIBE and a lost connection would otherwise make three defects of one.
func (r redeliveries) restate(needs []feature, f conformance.Finding) ([]feature, []triage.Condition) {
	if r.intact == 0 || f.Timed || f.Kind == conformance.SymptomRefused || f.Kind == conformance.SymptomDuplicate {
		return needs, nil
	}
	again := feature{Need: triage.Need{When: "a message is redelivered", Family: redeliveryFamily, Character: true}}
	if r.intact > 1 {
		again.When += fmt.Sprintf(" %d times", r.intact)
	}
	firstDelivery := triage.If(r.intact == 0)
	return append([]feature{again}, slices.DeleteFunc(slices.Clone(needs), func(need feature) bool { return need.inStepName || need.weak })...),
		triage.Compare(triage.Fails, firstDelivery, again.Need)
}

// mayExplain reports whether damage at a redelivery could look like the finding. An emptied message passes for one that was sent empty.
func (r redeliveries) mayExplain(f conformance.Finding, moves []move) bool {
	return !f.Timed && (r.intact > 0 || r.seen && slices.ContainsFunc(moves, func(m move) bool { return m.Empty }))
}
