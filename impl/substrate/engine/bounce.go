package engine

import (
	"slices"
	"time"

	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

// answerable reports whether a frame of this kind may be answered with an err. Errs (SUBSTRATE-BOUNCE-002) and control frames
// (SUBSTRATE-BOUNCE-003) may not.
func answerable(kind string) bool {
	switch kind {
	case wire.Ack, wire.Err, wire.Resync, wire.EstablishOK, wire.EstablishFail:
		return false
	}
	return true
}

// bounce refuses a frame with an err that bypasses the outbox: it is not stored, has no seq and advances no counter
// (SUBSTRATE-BOUNCE-003). A terminal err is sent once per connection and remembered in a tombstone under the op's id
// (SUBSTRATE-BOUNCE-001, SUBSTRATE-TOMBSTONE-003); a retryable err is not remembered (SUBSTRATE-TOMBSTONE-004). echo says whether the err
// may name the object (SUBSTRATE-ADDR-003).
func (e *Engine) bounce(now time.Time, f *wire.Frame, code string, echo bool) {
	if !answerable(f.Kind) {
		return
	}
	x := tombstone{key: keyOf(f), code: code, conn: e.conn, at: now}
	if echo {
		x.obj, x.kind = f.Obj, f.ObjKind
	}
	if terminal, _ := wire.ClassOf(code); terminal {
		if old := e.tombs.find(now, x.key); old != nil && old.conn == e.conn {
			return
		}
		e.bury(x)
	}
	e.sendErr(&x)
}

// rebounce handles a resent op that was already bounced. The op is ignored on the connection that carried the err, and gets the same err
// once on each later connection. It is never committed (SUBSTRATE-TOMBSTONE-003).
func (e *Engine) rebounce(f *wire.Frame, old *tombstone) {
	if old.conn == e.conn || !answerable(f.Kind) {
		return
	}
	x := *old
	x.conn = e.conn
	e.bury(x)
	e.sendErr(&x)
}

// sendErr sends a bounce: the unsequenced err frame that refuses an op.
func (e *Engine) sendErr(x *tombstone) {
	f := &wire.Frame{
		V: wire.Version, Kind: wire.Err, ID: x.key.ID, Code: x.code,
		Has: wire.FieldV | wire.FieldKind | wire.FieldID | wire.FieldCode,
	}
	if x.obj != "" {
		f.Obj, f.ObjKind = x.obj, x.kind
		f.Has |= wire.FieldObj | wire.FieldObjKind
	}
	// SUBSTRATE-OBSERVE-009
	e.mark(mark{kind: count, name: observe.Bounce, n: 1})
	e.transmitFrame(f)
}

// bounced handles a bounce from the peer. It applies only to the outbox row it names, and only if that row is in flight
// (SUBSTRATE-FINALITY-008).
func (e *Engine) bounced(now time.Time, f *wire.Frame) {
	if e.consumePurgedReply(e.find(f.Obj), f.ID) {
		return
	}
	o := e.inFlight(f)
	if o == nil {
		return
	}
	// SUBSTRATE-FINALITY-005
	if !e.participates(o) {
		return
	}
	r := &o.rows[0].Row
	// SUBSTRATE-FINALITY-001: only the code determines whether the error is terminal.
	terminal, objectScope := wire.ClassOf(f.Code)
	if !terminal && e.purgeBlockingHead(now, o, f) {
		return
	}
	if !terminal {
		e.backOff(now, o)
		return
	}
	e.purge(o, 0, Settle{Kind: wire.Err, Code: f.Code, Msg: f.Msg})
	e.consumePurgedReply(o, f.ID)
	if objectScope && r.Incarnation != refusal {
		e.kill(now, o, r.Incarnation, f.Code)
		e.reopen(o)
	}
	e.openFailed(now, o, r)
	e.advance(now, o)
}

// maxPurgedInFlight limits how many outstanding replies to purged rows are tracked per object.
const maxPurgedInFlight = 16

// expectPurgedReply records that the peer's reply to a purged row is still outstanding. An op and an answer may share an id, and a bounce does not say
// which it refers to. The peer replies in frame order, though, so the first reply with that id belongs to the purged row
// (SUBSTRATE-BOUNCE-003).
func (e *Engine) expectPurgedReply(o *object, id string) {
	s := e.touch(o)
	s.purgedInFlight = append(slices.Clone(s.purgedInFlight[max(0, len(s.purgedInFlight)+1-maxPurgedInFlight):]), id)
}

// consumePurgedReply reports whether a reply with this id belongs to a purged row, and if so stops expecting it.
func (e *Engine) consumePurgedReply(o *object, id string) bool {
	if o == nil {
		return false
	}
	at := slices.Index(o.purgedInFlight, id)
	if at < 0 {
		return false
	}
	s := e.touch(o)
	s.purgedInFlight = slices.Delete(slices.Clone(s.purgedInFlight), at, at+1)
	return true
}

// inFlight returns the object whose first outbox row the bounce f refers to, or nil. A bounce for an invalid address omits the object's name.
func (e *Engine) inFlight(f *wire.Frame) *object {
	if f.Has&wire.FieldObj != 0 {
		if o := e.find(f.Obj); o != nil && o.transmitted() && o.rows[0].ID == f.ID {
			return o
		}
		return nil
	}
	for o := range e.busy {
		if o.transmitted() && o.rows[0].ID == f.ID {
			return o
		}
	}
	return nil
}

// purgeBlockingHead purges the outbox head after a retryable bounce if the answers queued behind it have reached their limit, and reports whether it
// did. Otherwise two peers could deadlock, each refusing the other's head until its own answers are acked (SUBSTRATE-LIMIT-008). A
// retryable bounce leaves no tombstone, so the peer may still accept a copy of the op that is in transit.
func (e *Engine) purgeBlockingHead(now time.Time, o *object, f *wire.Frame) bool {
	h := &e.touch(o).head
	h.copies = max(h.copies-1, 0)
	r, copies := o.rows[0], h.copies
	if !e.indebted(o) || r.Class != store.Op || r.Kind == wire.Close {
		return false
	}
	e.purge(o, 0, Settle{Kind: wire.Err, Code: f.Code, Msg: f.Msg, Unknown: copies > 0})
	e.consumePurgedReply(o, f.ID)
	for range copies {
		e.expectPurgedReply(o, f.ID)
	}
	e.openFailed(now, o, &r.Row)
	e.advance(now, o)
	return true
}

// backOff schedules a resend of the outbox head with a growing delay (SUBSTRATE-FINALITY-007). Further bounces are ignored until that
// resend.
func (e *Engine) backOff(now time.Time, o *object) {
	if o.head.mode != waiting {
		return
	}
	h := &e.touch(o).head
	h.refusals++
	h.mode, h.due = backing, now.Add(e.cfg.Jitter(retryAfter(h.refusals)))
}

// openFailed marks the object rejected if the failed row r is this side's pending open of it (SUBSTRATE-OBJ-001).
func (e *Engine) openFailed(now time.Time, o *object, r *store.Row) {
	rec := e.record(o)
	if r.Kind != wire.Open || rec == nil || rec.State != opening || rec.OpenID != r.ID || rec.Opener != e.cfg.Local {
		return
	}
	e.setRecord(o, ended(rec, rejected, now))
}
