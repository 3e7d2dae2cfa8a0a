package oracle

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A cumulativeNack is the deliveries that one NACK has covered, the named one first. A broker may redeliver or discard them, so the
// model demands neither. But it has to treat them alike: once one has come again, the others are owed (STOMP-NACK-002).
type cumulativeNack []*Delivery

// noteNack keeps a NACK that covers several first deliveries of a queue. A message that has come more often, or may have gone unseen to a
// consumer that has left, may reach a limit on deliveries before the others do.
func (b *book) noteNack(named *Delivery) {
	covered := b.covered(named)
	if len(covered) > 1 && !b.IsTopic(named.sub.dest) && b.departed(named.sub.dest) == nil && !slices.ContainsFunc(covered, b.cameAgain) {
		b.nacks = append(b.nacks, covered)
	}
}

func (b *book) cameAgain(h *Delivery) bool { return b.deliveries(h.body) > 1 }

// departed returns the subscriptions to a destination that have ended.
func (b *book) departed(dest string) (subs []*subscription) {
	for _, s := range b.sessions {
		for _, sub := range s.subs {
			if sub.dest == dest && (sub.closing || s.gone) {
				subs = append(subs, sub)
			}
		}
	}
	return subs
}

// leftBehind returns a delivery that has not come again although another of its NACK has; nil if there is none.
func (b *book) leftBehind(n cumulativeNack) *Delivery {
	at := slices.IndexFunc(n, func(h *Delivery) bool { return !b.cameAgain(h) })
	if at < 0 || !n[0].confirmed || !slices.ContainsFunc(n, b.cameAgain) {
		return nil
	}
	return n[at]
}

// DemandReturns tells that the deliveries which a NACK has left behind are owed from now on. It returns the connections of those NACKs,
// on which the caller should acknowledge all: a broker may keep such a message for the same consumer until that has room.
func (j *Judge) DemandReturns() (conns []int) {
	j.demandsReturns = true
	for _, n := range j.nacks {
		if j.leftBehind(n) != nil && !n[0].session.gone {
			conns = append(conns, n[0].Conn())
		}
	}
	return conns
}

// unreturned returns the departure of a delivery that is left behind, unless something else may have become of its message.
func (j *Judge) unreturned(excused func(dest string) bool) *Departure {
	for _, n := range j.nacks {
		h, own := j.leftBehind(n), n[0].sub
		if h == nil || !j.demandsReturns || j.Doubted() || j.MayHaveLost(own.dest) || !j.TakesAll(own.dest) || excused(own.dest) {
			continue
		}
		// The consumer is known to have room only for as many as the NACK has covered.
		if s := n[0].session; !s.gone && len(j.unsettled(s)) >= len(n) {
			continue
		}
		// A consumer that leaves may take a message along unseen.
		if slices.ContainsFunc(j.departed(own.dest), func(sub *subscription) bool { return sub != own || !j.redelivers }) {
			continue
		}
		return &Departure{Key: h.body, Break: conformance.Break{
			Law: "STOMP-NACK-002", Reason: "a NACK in client mode covers the messages before the one it names: all of them come again, or none",
			Expected: fmt.Sprintf("MESSAGE %q again", h.body), Seen: "nothing arrives", Timed: true, Symptom: monitor.NackCoversLess,
		}}
	}
	return nil
}
