package engine

// An undo is the log for rolling the engine's memory back to the start of the batch: copies of the touched objects, and functions that
// revert changes to maps (SUBSTRATE-STORE-008).
type undo struct {
	round  uint64 // number of the current batch
	before scalars
	states []savedState
	steps  []func()
}

type savedState struct {
	o   *object
	was state
}

// step records how to undo a change that was just made.
func (u *undo) step(f func()) { u.steps = append(u.steps, f) }

// begin starts a new batch, with the current state as its rollback point.
func (e *Engine) begin() {
	e.undo.round++
	e.undo.before = e.scalars
	clear(e.undo.states)
	clear(e.undo.steps)
	e.undo.states, e.undo.steps = e.undo.states[:0], e.undo.steps[:0]
	// Let the garbage collector free the message bodies.
	clear(e.batch.Rows)
	clear(e.batch.Inbound)
	clear(e.inputs)
	e.batch.Reset()
	clear(e.fresh)
	e.pending, e.marks = nil, e.marks[:0]
	e.inputs = e.inputs[:0]
}

// touch saves an object's state for rollback and returns it for modification. Every change must go through touch. The saved copy is
// shallow, so slices and pointers in a state may be replaced or appended to, but never modified in place.
func (e *Engine) touch(o *object) *state {
	if o.round != e.undo.round {
		o.round = e.undo.round
		e.undo.states = append(e.undo.states, savedState{o, o.state})
	}
	if !o.stale {
		o.stale = true
		e.stale = append(e.stale, o)
	}
	return &o.state
}

// rollback undoes all changes since begin.
func (e *Engine) rollback() {
	for i := len(e.undo.steps) - 1; i >= 0; i-- {
		e.undo.steps[i]()
	}
	for _, s := range e.undo.states {
		s.o.state = s.was
		s.o.dirtyRecord, s.o.dirtyCounter = false, false
		if !s.o.stale {
			s.o.stale = true
			e.stale = append(e.stale, s.o)
		}
	}
	e.scalars = e.undo.before
	e.refresh()
	e.begin()
}
