package engine

import (
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/wire"
)

// An OpContext describes an inbound operation to the authorization check (SUBSTRATE-AUTHZ-008).
type OpContext struct {
	Peer    string // the sender's authenticated id
	Verb    string // open, close, send, req, chunk, accept, reject, res, end, establish, or resync for a feed
	Obj     string // the address as received, never parsed (SUBSTRATE-ADDR-004)
	ObjKind string
	ID      string // the op's id; empty for a resync
	Cap     []byte // capability token of an open or establish, as received; nil if absent (SUBSTRATE-AUTHZ-010)
	Conn    string
}

// A Denial refuses an operation with a code. The zero Denial allows it.
type Denial struct {
	Code string
	Msg  string // human-readable; not sent to the peer
}

// Deny returns a Denial with the given code.
func Deny(code string) Denial { return Denial{Code: code} }

// An Interceptor allows or denies an inbound operation; a zero result allows it. It must not modify the operation or call the engine. A
// panic or an invalid code counts as a denial with unauthorized (SUBSTRATE-AUTHZ-011).
type Interceptor func(c *OpContext) Denial

// AllowAll allows every operation of any authenticated peer. It is the only way to turn authorization off (SUBSTRATE-AUTHZ-001).
func AllowAll(*OpContext) Denial { return Denial{} }

// Chain returns an interceptor that calls members in order and stops at the first denial (SUBSTRATE-AUTHZ-005).
func Chain(members ...Interceptor) Interceptor {
	return func(c *OpContext) Denial {
		for _, m := range members {
			if d := ask(m, c); d != (Denial{}) {
				return d
			}
		}
		return Denial{}
	}
}

// ask calls an interceptor, and turns a panic or an invalid code into an unauthorized denial (SUBSTRATE-AUTHZ-011).
func ask(m Interceptor, c *OpContext) (d Denial) {
	defer func() {
		if recover() != nil {
			d = Deny(wire.Unauthorized)
		}
	}()
	d = m(c)
	if d != (Denial{}) && !wire.ValidCode(d.Code) {
		return Deny(wire.Unauthorized)
	}
	return d
}

// ScopeAuthorizer allows an operation if some scope of the peer allows its verb in the matrix. scopesOf returns nil for a peer that it
// does not know, which is allowed nothing (SUBSTRATE-AUTHZ-006). Answers need no scope: they can only settle what this side has asked
// (SUBSTRATE-AUTHZ-008).
func ScopeAuthorizer(scopesOf func(peer string) []string, matrix wire.Matrix) Interceptor {
	return func(c *OpContext) Denial {
		switch c.Verb {
		case wire.Accept, wire.Reject, wire.Res, wire.End:
			return Denial{}
		}
		// SUBSTRATE-AUTHZ-007: the scope rule has a single definition, in package wire.
		if wire.ScopeAllows(matrix, scopesOf(c.Peer), c.Verb) {
			return Denial{}
		}
		return Deny(wire.Unauthorized)
	}
}

// denied runs the authorization check, before any state is looked up (SUBSTRATE-AUTHZ-002). It returns the denial's code, or "".
func (e *Engine) denied(f *wire.Frame) string {
	c := &OpContext{Peer: e.cfg.Remote, Verb: f.Kind, Obj: f.Obj, ObjKind: f.ObjKind, ID: f.ID, Conn: e.conn}
	if f.Has&wire.FieldCap != 0 {
		c.Cap = append([]byte{}, f.Cap...)
	}
	d := ask(e.cfg.Authorize, c)
	if d == (Denial{}) {
		return ""
	}
	// SUBSTRATE-OBSERVE-008
	labels := observe.Labels{Verb: f.Kind, ObjKind: f.ObjKind, Code: d.Code}
	e.mark(mark{kind: count, name: observe.AuthorizeDenied, labels: labels, n: 1})
	return d.Code
}
