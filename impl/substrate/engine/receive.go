package engine

import (
	"errors"
	"time"

	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

// Receive processes one message from a connection. It does not retain raw. Messages from any connection but the live one are dropped
// (SUBSTRATE-RECONNECT-004, SUBSTRATE-ACK-007).
func (e *Engine) Receive(now time.Time, conn string, raw []byte) {
	if !e.up() || conn != e.conn {
		return
	}
	f, err := wire.Decode(raw)
	in := input{what: inFrame, at: now, conn: conn, frame: &f}
	// SUBSTRATE-WIRE-006
	switch bad := (*wire.Error)(nil); {
	case errors.As(err, &bad):
		in = input{what: inBroken, at: now, conn: conn, code: bad.CloseCode()}
	case err != nil || f.Has&wire.FieldV != 0 && f.V != wire.Version:
		in = input{what: inBroken, at: now, conn: conn, code: wire.CloseProtocol}
	}
	_ = e.do(in)
}

// frame validates a frame and dispatches it by kind. The laws fix the order of the checks: verb, address and fields; authorization;
// permission to end the object; then, in operate, the ledger, tombstones, object state, limits and sequence (SUBSTRATE-AUTHZ-002).
func (e *Engine) frame(now time.Time, f *wire.Frame) {
	check := (*wire.Frame).Check
	if e.cfg.Feeds {
		check = (*wire.Frame).CheckFeed
	}
	// SUBSTRATE-ADDR-002, SUBSTRATE-ADDR-003, SUBSTRATE-VERB-006: an invalid address is not echoed in the error.
	if fault := check(f); fault != nil {
		if fault.Reply {
			e.bounce(now, f, fault.Code, fault.Echo)
		}
		return
	}
	// SUBSTRATE-OBSERVE-006
	e.mark(mark{kind: count, name: observe.IngressOp, labels: observe.Labels{Verb: f.Kind}, n: 1})
	switch f.Kind {
	case wire.Ack:
		e.acked(now, f)
		return
	case wire.EstablishOK, wire.EstablishFail:
		// SUBSTRATE-BOUNCE-003: this side never sends establish, so ignore replies to it.
		return
	case wire.Resync:
		if e.cfg.Relay != nil && f.Has&wire.FieldFromSeq != 0 {
			e.resumed(f)
			return
		}
		e.resynced(now, f)
		return
	case wire.Err:
		if f.Bounced() {
			e.bounced(now, f)
			return
		}
	default:
		// SUBSTRATE-AUTHZ-012: the ledger is not asked before.
		if code := e.denied(f); code != "" {
			e.refuse(now, f, code)
			return
		}
	}
	e.allowed(now, f)
}

// refuse replies to an unauthorized frame with an error, and does nothing else with it (SUBSTRATE-AUTHZ-003, SUBSTRATE-AUTHZ-004).
func (e *Engine) refuse(now time.Time, f *wire.Frame, code string) {
	if f.Kind == wire.Establish {
		// SUBSTRATE-AUTHZ-009
		e.establishFail(f, code)
		return
	}
	e.bounce(now, f, code, true)
}

// establishFail refuses an establish frame, the request to set up a stream.
func (e *Engine) establishFail(f *wire.Frame, code string) {
	e.transmitFrame(&wire.Frame{
		V: wire.Version, Kind: wire.EstablishFail, Obj: f.Obj, ObjKind: f.ObjKind, ID: f.ID, Code: code,
		Has: wire.FieldV | wire.FieldKind | wire.FieldObj | wire.FieldObjKind | wire.FieldID | wire.FieldCode,
	})
}

// allowed dispatches an operation that has passed authorization.
func (e *Engine) allowed(now time.Time, f *wire.Frame) {
	switch {
	case f.Kind == wire.Establish:
		// SUBSTRATE-VERB-006: this implementation does not support establishing streams.
		e.establishFail(f, wire.Unsupported)
	case f.Kind == wire.Chunk:
		// SUBSTRATE-VERB-004
		e.bounce(now, f, wire.Unsupported, true)
	case (f.Kind == wire.Close || f.Kind == wire.Err) && !e.mayEnd(f):
		// SUBSTRATE-FINALITY-004, SUBSTRATE-FINALITY-005: an err is not answered.
		e.bounce(now, f, wire.NotParticipant, true)
	case e.cfg.Relay != nil:
		e.relay(now, f, false)
	case f.Has&wire.FieldReceipt == 0:
		e.fed(now, f)
	default:
		e.operate(now, f)
	}
}

// mayEnd reports whether the peer is a participant of the frame's object. It is true for an unknown object.
func (e *Engine) mayEnd(f *wire.Frame) bool {
	o := e.find(f.Obj)
	return o == nil || e.participates(o)
}

// acked frees the row that an ack is for, if it is in flight under that receipt. Any other ack is stale and changes nothing
// (SUBSTRATE-ACK-004).
func (e *Engine) acked(now time.Time, f *wire.Frame) {
	o := e.find(f.Obj)
	if o == nil || len(o.rows) == 0 || !o.head.sent || o.rows[0].ID != f.ID || string(o.head.receipt[:]) != string(f.Receipt) {
		e.consumePurgedReply(o, f.ID)
		e.happen(observe.EventStaleReceipt, observe.Debug, observe.Fields{Obj: f.Obj, ObjKind: f.ObjKind, ID: f.ID})
		return
	}
	r := o.rows[0]
	e.free(now, o, byAck)
	// SUBSTRATE-VERB-002
	if c := e.calls[r.ID]; r.Class == store.Op && c != nil && !c.answered() {
		e.settle(r.ID, Settle{Kind: wire.Ack})
	}
	e.advance(now, o)
}

// operate looks up an op or an answer in the dedupe ledger, and processes it if it is new (SUBSTRATE-DEDUPE-004).
func (e *Engine) operate(now time.Time, f *wire.Frame) {
	x, known, err := e.committed(keyOf(f))
	switch {
	case err != nil:
		// SUBSTRATE-STORE-008
		e.bounce(now, f, wire.StoreUnavailable, true)
	case known:
		e.duplicate(f, &x)
	default:
		if e.uncommitted(now, f, false) {
			e.drain(now, e.find(f.Obj))
		}
	}
}

// resume processes a frame from the reorder buffer. turn says that the frame is now in sequence.
func (e *Engine) resume(now time.Time, f *wire.Frame, turn bool) bool {
	if e.cfg.Relay != nil {
		return e.relay(now, f, true)
	}
	x, known, err := e.committed(keyOf(f))
	switch {
	case err != nil:
		e.bounce(now, f, wire.StoreUnavailable, true)
		return false
	case known:
		e.duplicate(f, &x)
		return true
	}
	return e.uncommitted(now, f, turn)
}

// uncommitted checks a new op or answer, and commits it if it is in sequence. turn says that the sequence check has already passed.
// uncommitted reports whether the expected seq may have advanced.
func (e *Engine) uncommitted(now time.Time, f *wire.Frame, turn bool) bool {
	if old := e.tombs.find(now, keyOf(f)); old != nil {
		e.rebounce(f, old)
		return false
	}
	o := e.find(f.Obj)
	if code := e.refuses(o, f); code != "" {
		if f.Kind == wire.Err {
			e.unroutable(o, f)
			return o != nil
		}
		e.bounce(now, f, code, true)
		return false
	}
	if o != nil && !turn {
		switch o.seq.judge(f, e.limits.Window) {
		case below:
			// SUBSTRATE-SEQ-005
			e.mark(mark{kind: count, name: observe.DedupeDuplicate, n: 1})
			e.ack(f, "")
			return false
		case ahead:
			e.buffer(now, o, f)
			return false
		case beyond:
			e.bounce(now, f, wire.OutOfSeq, true)
			return false
		}
	}
	e.take(now, f)
	return true
}

// unroutable acks an err answer whose object is not alive, so that the peer stops resending it. The err is not committed, but the peer
// treats any acked frame as a predecessor, so the expected seq advances (SUBSTRATE-BOUNCE-004, SUBSTRATE-SEQ-009).
func (e *Engine) unroutable(o *object, f *wire.Frame) {
	if o != nil && o.seq.next != 0 && o.seq.judge(f, e.limits.Window) == inSequence {
		e.touch(o).seq.next = f.Seq + 1
	}
	e.ack(f, "")
}
