package property

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// patience is for how long the target may be silent while it owes something.
// A broker may make a durable queue for each subscription, and shows no progress while it works through those without a receipt.
func (d *dialogue) patience() time.Duration {
	const longest = 5
	if d.s.Hasty {
		return d.replyDeadline()
	}
	return d.replyDeadline() * time.Duration(min(longest, 1+extraSubscriptions(d.played)/subscriptionsPerDeadline))
}

const subscriptionsPerDeadline = 32

// extraSubscriptions counts those that moves make besides their own.
func extraSubscriptions(moves []move) (n int) {
	for _, m := range moves {
		if m.Op == opSubscribe {
			n += m.More + m.Churn
		}
	}
	return n
}

func (d *dialogue) replyDeadline() time.Duration {
	if d.s.Hasty {
		return d.s.Patience() - d.s.Timing().Reply + max(d.s.Timing().Quiet, d.s.Profile().Timing().Quiet/6) // under go test -fuzz the window is next to none
	}
	return d.s.Patience()
}

// demandReceipt waits for the RECEIPT of a frame, and ends the dialogue if it does not come. Utmost patience is needed only while no later
// RECEIPT has overtaken it.
func (d *dialogue) demandReceipt(c int, f *wire.Frame) {
	id, command, within := f.Get("receipt"), f.Command, d.patience()
	waited := d.s.WithoutUtmost(within)
	if d.await(c, id, waited) || !d.open(c) {
		return
	}
	if waited < within {
		if d.peers[c].ReceiptOvertaken(f) {
			within = waited + d.s.Timing().Quiet
		}
		if d.await(c, id, within-waited) || !d.open(c) {
			d.stop(lateReceipt, "the RECEIPT of %s came late", command) // the model does not know the later frame
			return
		}
	}
	// Only c has been read meanwhile. A message that has reached another connection would count as lost.
	d.drain()
	if owed := d.owedDespitePrefetch(); owed != nil && d.judge.book.posts[owed.body] != nil && d.open(c) {
		if !d.catchUp() {
			d.stop(noReceipt, "no RECEIPT of %s within %v, while a connection stood still", command, within)
		}
		d.drain()
	}
	if !d.open(c) {
		return
	}
	if d.judge.book.session(c).receipts[id] == receiptAnswered {
		d.stop(lateReceipt, "the RECEIPT of %s came late", command)
		return
	}
	d.s.Watched(within)
	// No ACK is sent to lift a prefetch limit, since its RECEIPT might wait behind the missing one.
	owed := d.owedDespitePrefetch()
	if owed == nil {
		d.stop(noReceipt, "no RECEIPT of %s within %v", command, within)
		return
	}
	if owed.law == "STOMP-RECEIPT-001" {
		owed.symptom = monitor.At(conformance.Escape([]byte("receipt:"+id)), monitor.NoReceipt(command))
	}
	d.judge.found = owed
}
