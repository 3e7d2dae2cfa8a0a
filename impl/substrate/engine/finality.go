package engine

import (
	"slices"
	"time"

	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/wire"
)

// participates reports whether the remote peer is a participant of the object, and so may end it. An object without a record has no
// participant list, so the result is true (SUBSTRATE-FINALITY-003).
func (e *Engine) participates(o *object) bool {
	r := e.record(o)
	return r == nil || slices.Contains(r.Participants, e.cfg.Remote)
}

// kill ends one incarnation of an object after a close or error from the peer: it purges the incarnation's outbox rows, fails its pending
// calls, and closes the object if it is alive (SUBSTRATE-FINALITY-008, SUBSTRATE-ANSWER-006). Rows of a later incarnation stay. The
// caller must call advance.
func (e *Engine) kill(now time.Time, o *object, incarnation uint64, code string) {
	for i := 0; i < len(o.rows); {
		if o.rows[i].Incarnation != incarnation {
			i++
			continue
		}
		// The peer may already have committed a row that was sent.
		e.purge(o, i, Settle{Code: code, Unknown: i == 0 && o.transmitted()})
	}
	e.failCalls(o.name, incarnation, incarnation, code)
	if r := e.record(o); alive(r) && r.Incarnation == incarnation {
		e.close(now, o, code)
	}
}

// close moves an object to the closed state (SUBSTRATE-OBJ-001, SUBSTRATE-FINALITY-009).
func (e *Engine) close(now time.Time, o *object, code string) {
	r := ended(o.rec, closed, now)
	e.setRecord(o, r)
	e.touch(o).in.asked = nil
	e.happen(observe.EventClosed, observe.Info, observe.Fields{Obj: o.name, ObjKind: r.Kind, ID: r.OpenID, Code: code})
}

// reopen restores this side's pending open, which was superseded by a concurrent open from the peer, once the peer's incarnation has
// ended. The peer must have closed that incarnation before it saw our open, or it would have rejected ours first (SUBSTRATE-OBJ-006).
func (e *Engine) reopen(o *object) {
	if r := e.record(o); r == nil || alive(r) || r.Opener != e.cfg.Remote {
		return
	}
	for _, c := range e.calls {
		if c.Obj != o.name || c.Kind != wire.Open {
			continue
		}
		r := e.begins(o, c.objKind, e.cfg.Local, c.ID)
		e.setRecord(o, r)
		again := *c
		again.incarnation = r.Incarnation
		e.wait(&again)
		return
	}
}

// endsObject reports whether an err answer ends the object. That requires a code that applies to the whole object, a peer that is a
// participant, and an err that does not refer to an incarnation older than this side's pending open (SUBSTRATE-FINALITY-003,
// SUBSTRATE-ANSWER-005).
func (e *Engine) endsObject(o *object, f *wire.Frame) bool {
	_, objectScope := wire.ClassOf(f.Code)
	r := e.record(o)
	if f.Kind != wire.Err || !objectScope || !alive(r) || !e.participates(o) {
		return false
	}
	return r.State == live || r.Opener != e.cfg.Local || r.OpenID == f.ID
}
