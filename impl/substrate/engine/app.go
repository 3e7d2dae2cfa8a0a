package engine

import (
	"time"

	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

// An Op is what [Engine.Enqueue] queues.
type Op struct {
	Kind    string // open, close, send or req
	Obj     string
	ObjKind string // the object's kind: required for open; for other ops, empty or the kind that the object is expected to have
	ID      string // generated if empty; otherwise it must differ from the id of every pending call and earlier op
	Cap     []byte // for open, the token for the peer's authorization check, or nil (SUBSTRATE-AUTHZ-010)
	Body    []byte // nil if absent; empty but not nil for a zero-length body (SUBSTRATE-WIRE-004)
}

// Open opens an object. The call is settled by the accept or reject of the peer (SUBSTRATE-VERB-001).
func (e *Engine) Open(now time.Time, kind, obj string, token []byte) (Call, error) {
	return e.Enqueue(now, Op{Kind: wire.Open, Obj: obj, ObjKind: kind, Cap: token})
}

// Send sends a body on an object. The call is settled by the ack (SUBSTRATE-VERB-002).
func (e *Engine) Send(now time.Time, obj string, body []byte) (Call, error) {
	return e.Enqueue(now, Op{Kind: wire.Send, Obj: obj, Body: body})
}

// Req sends a request on a session. The call is settled by its single answer (SUBSTRATE-VERB-003).
func (e *Engine) Req(now time.Time, obj string, body []byte) (Call, error) {
	return e.Enqueue(now, Op{Kind: wire.Req, Obj: obj, Body: body})
}

// Close closes an object: locally at once, and at the peer once the peer commits the close. Ops queued earlier are still sent; calls that wait
// for an answer fail (SUBSTRATE-VERB-001, SUBSTRATE-ANSWER-006).
func (e *Engine) Close(now time.Time, obj string) (Call, error) {
	return e.Enqueue(now, Op{Kind: wire.Close, Obj: obj})
}

// Enqueue queues an op. Without a connection the op stays queued (SUBSTRATE-RECONNECT-005). An error is an [*Error] or comes from package
// wire, and means that nothing changed; a later store failure is reported by [Settle]. The caller must not modify op's slices.
//
// A send or req may name an object that is unknown on this side: the peer decides whether to accept it.
func (e *Engine) Enqueue(now time.Time, op Op) (Call, error) {
	e.now = now
	if op.ID == "" {
		op.ID = e.ids.Next()
	}
	c := &call{Call: Call{ID: op.ID, Kind: op.Kind, Obj: op.Obj}, at: now}
	if err := e.do(input{what: inOp, at: now, op: &op, call: c}); err != nil {
		return Call{}, err
	}
	return c.Call, nil
}

// enqueueOp queues an op, or returns an error and changes nothing.
func (e *Engine) enqueueOp(now time.Time, op *Op, c *call) error {
	// SUBSTRATE-ADDR-003
	if err := wire.ValidAddress(op.Obj); err != nil {
		return err
	}
	o := e.find(op.Obj)
	r := e.record(o)
	// SUBSTRATE-ADDR-005: the kind cannot be derived from the name.
	kind := op.ObjKind
	if r != nil && op.Kind != wire.Open {
		kind = r.Kind
	} else if kind == "" {
		kind = wire.Session
	}
	code := e.refusesLocal(op, r, kind)
	if code == "" && e.calls[op.ID] != nil {
		code = wire.AlreadyExists
	}
	if code != "" {
		return &Error{Verb: op.Kind, Obj: op.Obj, Code: code}
	}
	// SUBSTRATE-LIMIT-001
	if len(op.Body) > wire.MaxBody {
		return &Error{Verb: op.Kind, Obj: op.Obj, Code: wire.PayloadTooLarge, Limit: wire.MaxBody, Found: len(op.Body)}
	}
	if len(op.Cap) > wire.MaxCap {
		return &Error{Verb: op.Kind, Obj: op.Obj, Code: wire.PayloadTooLarge, Limit: wire.MaxCap, Found: len(op.Cap)}
	}
	if err := e.admits(o, op.Obj, op.Kind); err != nil {
		return err
	}
	e.queueOp(now, op, kind, c)
	return nil
}

// queueOp queues an op that has passed all checks.
func (e *Engine) queueOp(now time.Time, op *Op, kind string, c *call) {
	o := e.object(op.Obj)
	if op.Kind == wire.Open {
		e.setRecord(o, e.begins(o, kind, e.cfg.Local, op.ID))
		if e.cfg.Feeds {
			e.follow(o, kind)
		}
	}
	c.objKind, c.incarnation, c.seq, c.n = kind, e.incarnation(o), o.cnt.LastAssigned+1, next(&e.order)
	e.wait(c)
	e.traceCall(c)
	e.enqueue(now, o, store.Row{
		ObjKind: kind, Class: store.Op, Kind: op.Kind, ID: op.ID, Incarnation: c.incarnation, Cap: op.Cap, Body: op.Body,
	})
	if op.Kind == wire.Close {
		// Earlier calls that still wait for an answer fail with the close.
		e.failCalls(o.name, 0, c.incarnation, wire.Closed)
		e.close(now, o, wire.Closed)
	}
}

// refusesLocal returns the error code for an application's op that its kind or its object's state rules out, or "".
func (e *Engine) refusesLocal(op *Op, r *store.Object, kind string) string {
	known := kind == wire.Session || kind == wire.Queue
	switch {
	case e.cfg.Relay != nil || !known:
		return wire.Unsupported
	case !wire.ValidID(op.ID), op.Cap != nil && op.Kind != wire.Open:
		return wire.BadFrame
	}
	switch op.Kind {
	case wire.Open:
		switch {
		case alive(r):
			return wire.AlreadyExists
		case e.live >= e.limits.Objects:
			// SUBSTRATE-LIMIT-003
			return wire.RateLimited
		}
		return ""
	case wire.Send, wire.Req, wire.Close:
	default:
		// SUBSTRATE-VERB-004
		return wire.Unsupported
	}
	switch {
	case op.ObjKind != "" && op.ObjKind != kind:
		return wire.KindMismatch
	case op.Kind == wire.Req && kind == wire.Queue:
		// SUBSTRATE-OBJ-004
		return wire.Unsupported
	case r == nil && op.Kind == wire.Close, r != nil && r.State == rejected:
		return NotLive
	case r != nil && r.State == closed:
		return wire.Closed
	case r != nil && r.State == opening && (op.Kind != wire.Close || r.Opener != e.cfg.Local):
		// SUBSTRATE-OBJ-005: while an object is opening, only its opener may close it; the other side must accept or reject.
		return NotLive
	}
	return ""
}
