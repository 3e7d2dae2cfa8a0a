package engine

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/impl/substrate/wire"
)

// A Call identifies a local open, send, req or close until a [Settle] effect reports its result.
type Call struct {
	ID   string // the idempotency key; it never changes (SUBSTRATE-OUTBOX-003)
	Kind string
	Obj  string
}

// A call is the state of a pending Call. It does not survive a restart (SUBSTRATE-ANSWER-005).
type call struct {
	Call
	objKind     string
	incarnation uint64
	seq         uint64    // seq of the call's outbox row
	n           uint64    // position in the order in which calls were made
	at          time.Time // when the call was made
	trace       *trace    // nil without a tracer
}

// answered reports whether the call is completed by an answer rather than by the ack (SUBSTRATE-VERB-001, -002, -003).
func (c *call) answered() bool { return c.Kind == wire.Open || c.Kind == wire.Req }

// wait registers c as pending, replacing any call with the same id.
func (e *Engine) wait(c *call) {
	was := e.calls[c.ID]
	e.calls[c.ID] = c
	e.undo.step(func() {
		if was == nil {
			delete(e.calls, c.ID)
		} else {
			e.calls[c.ID] = was
		}
	})
}

// settle completes the pending call with this id, and reports whether there was one (SUBSTRATE-ANSWER-001).
func (e *Engine) settle(id string, s Settle) bool {
	c := e.calls[id]
	if c == nil {
		return false
	}
	delete(e.calls, id)
	e.undo.step(func() { e.calls[id] = c })
	s.Call = c.Call
	e.traceEnd(c, s.Code)
	if terminal, _ := wire.ClassOf(s.Code); s.Code != "" && !terminal {
		s.Retryable = true
	}
	e.emit(s)
	return true
}

// failCalls fails obj's calls that wait for an answer and whose incarnation is in [from, to] (SUBSTRATE-ANSWER-006).
func (e *Engine) failCalls(obj string, from, to uint64, code string) {
	var dead []*call
	for _, c := range e.calls {
		if c.Obj == obj && c.incarnation >= from && c.incarnation <= to && c.answered() {
			dead = append(dead, c)
		}
	}
	slices.SortFunc(dead, func(a, b *call) int { return cmp.Compare(a.n, b.n) })
	for _, c := range dead {
		e.settle(c.ID, Settle{Code: code})
	}
}
