package engine

import (
	"time"

	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

// refusal is the placeholder incarnation of rejects that the engine generates itself, so that ending an object never purges them.
const refusal = 1 << 62

// A row is an outbox entry. It is immutable.
type row struct {
	store.Row
	n  uint64    // position in this process's enqueue order
	at time.Time // enqueue time; zero if an earlier process enqueued the row
}

// The reasons why a row leaves the outbox (SUBSTRATE-OUTBOX-006). Each has a counter, and nothing else removes a row (SUBSTRATE-OBSERVE-011).
type cause uint8

const (
	byAck cause = iota + 1
	byAnswer
	byPurge
)

// admits returns an error if an object's outbox cannot take another row. Answers and close are exempt from the size limit
// (SUBSTRATE-LIMIT-002).
func (e *Engine) admits(o *object, name, verb string) error {
	exempt := verb != wire.Open && verb != wire.Send && verb != wire.Req
	if o == nil {
		return nil
	}
	if !exempt && len(o.rows) >= e.limits.Outbox {
		return &Error{Verb: verb, Obj: name, Code: wire.QueueFull, Limit: e.limits.Outbox, Found: len(o.rows) + 1}
	}
	// SUBSTRATE-SEQ-012
	if o.cnt.LastAssigned >= wire.MaxSeq {
		return &Error{Verb: verb, Obj: name, Code: SeqExhausted}
	}
	return nil
}

// enqueue queues a row, with the next seq of its object (SUBSTRATE-SEQ-001), and sends the row if it is first in the outbox
// (SUBSTRATE-OUTBOX-002). The effects wait until the row is written (SUBSTRATE-OUTBOX-001).
func (e *Engine) enqueue(now time.Time, o *object, r store.Row) {
	s := e.touch(o)
	s.cnt.LastAssigned++
	o.dirtyCounter = true
	r.Obj, r.Seq = o.name, s.cnt.LastAssigned
	first := len(s.rows) == 0
	// SUBSTRATE-OUTBOX-008: the time of the first transmission is stored before the row is sent.
	if first && e.up() {
		r.FirstSent = wall(now)
	}
	e.batch.Rows = append(e.batch.Rows, r)
	e.batch.Durable = true
	s.rows = append(s.rows, &row{Row: r, n: next(&e.order), at: now})
	if r.Incarnation == refusal {
		e.refusals++
	}
	if r.Class == store.Answer {
		s.answers++
	}
	e.mark(mark{kind: count, name: observe.OpsEnqueued, n: 1})
	e.markDepth(o)
	if first {
		e.seat(o)
		e.transmit(now, o)
	}
}

// free removes an outbox head that the peer has acked or answered, and records its seq as the next frame's prev (SUBSTRATE-SEQ-009). The
// caller must call advance.
func (e *Engine) free(now time.Time, o *object, why cause) {
	s := e.touch(o)
	r, h := s.rows[0], s.head
	s.cnt.LastPred = r.Seq
	o.dirtyCounter = true
	e.drop(o, 0)
	if why == byAck {
		// SUBSTRATE-OBSERVE-003, SUBSTRATE-OBSERVE-005
		e.mark(mark{kind: count, name: observe.OpsAcked, n: 1})
		// A row first sent before a restart has only a wall-clock time, and the clock may have been set back since.
		e.mark(mark{kind: sample, name: observe.AckLatency, d: max(now.Sub(h.first), 0)})
	} else {
		e.mark(mark{kind: count, name: observe.OpsAnswered, n: 1})
	}
}

// drop removes a row from memory and stages its deletion. The deletion need not be synced: a row that reappears after a crash is resent,
// and the peer detects the duplicate.
func (e *Engine) drop(o *object, i int) {
	s := e.touch(o)
	r := s.rows[i]
	e.batch.DropRows = append(e.batch.DropRows, store.Place{Obj: o.name, Seq: r.Seq})
	if r.Incarnation == refusal {
		e.refusals--
	}
	if r.Class == store.Answer {
		s.answers--
	}
	if i == 0 {
		s.head = head{}
	}
	switch {
	case len(s.rows) == 1:
		s.rows = nil
	case i == 0:
		s.rows = s.rows[1:]
	default:
		s.rows = append(append(make([]*row, 0, len(s.rows)), s.rows[:i]...), s.rows[i+1:]...)
	}
	e.markDepth(o)
}

// advance makes the first outbox row the head and sends it, unless it is the head already.
func (e *Engine) advance(now time.Time, o *object) {
	if len(o.rows) > 0 && !o.head.isSet {
		e.seat(o)
		e.transmit(now, o)
	}
}

// purge removes row i after a permanent failure, and tells the application once (SUBSTRATE-FINALITY-006, SUBSTRATE-FINALITY-008). The
// caller must call advance.
func (e *Engine) purge(o *object, i int, s Settle) {
	r := o.rows[i]
	if i == 0 && o.head.mode == waiting {
		e.expectPurgedReply(o, r.ID)
	}
	e.drop(o, i)
	e.batch.Durable = true // a row that reappeared after a crash would be reported as failed twice
	e.mark(mark{kind: count, name: observe.OpsPurged, n: 1})
	if r.Class == store.Op {
		e.settle(r.ID, s)
	}
	e.reportFailed(r.Obj, r.ObjKind, r.ID, s.Code, s.Unknown)
}

// reportFailed reports, as a metric and an event, that an op has failed permanently.
func (e *Engine) reportFailed(obj, objKind, id, code string, unknown bool) {
	e.mark(mark{kind: count, name: observe.Futile, labels: observe.Labels{Code: code}, n: 1})
	e.happen(observe.EventFutile, observe.Warn, observe.Fields{Obj: obj, ObjKind: objKind, ID: id, Code: code, Unknown: unknown})
}
