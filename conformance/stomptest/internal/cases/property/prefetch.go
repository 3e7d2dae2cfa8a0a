package property

import (
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// holding returns the connections on which a prefetch limit for the whole connection could explain that an idle subscriber of dest gets
// nothing. STOMP leaves such limits to the broker, and the model knows only those for one subscription.
func (d *dialogue) holding(dest string) (conns []int) {
	b, smallestLimit := d.judge.book, 1
	if d.s.Has(traits.Prefetch) {
		smallestLimit = 2
	}
	for _, s := range b.sessions {
		held := b.unsettled(s)
		waits := func(sub *pageSub) bool {
			return sub.dest == dest && !sub.closing && !slices.ContainsFunc(held, func(h *handed) bool { return h.sub == sub })
		}
		if !s.gone && len(held) >= smallestLimit && slices.ContainsFunc(s.subs, waits) {
			conns = append(conns, s.conn)
		}
	}
	return conns
}

// owedDespitePrefetch returns something that the target owes and that no such limit could keep back, or nil.
func (d *dialogue) owedDespitePrefetch() *departure {
	return d.judge.unmetExcept(func(p *post) bool { return d.holding(p.dest) != nil })
}

// acknowledgeHeld tells such a limit from a loss: it acknowledges what those connections hold, and what comes in its place. It reports
// whether it has sent an ACK. A message of an ended subscription, or one that an open transaction settles, stays held.
func (d *dialogue) acknowledgeHeld(dest string) (sent bool) {
	for _, c := range d.holding(dest) {
		for d.acknowledge(move{Op: opAck, Conn: c}, d.mute["ACK"]) {
			sent = true
		}
	}
	return sent
}
