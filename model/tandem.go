package model

import (
	"fmt"
	"strings"

	"github.com/google/go-cmp/cmp"
)

// A Certain is a deterministic model: every action has at most one outcome.
type Certain[S, A, O any] interface {
	// Init returns the one state in which every run begins.
	Init() S

	// Do takes a in s. ok is false when a is impossible in s.
	Do(s S, a A) (after S, o O, ok bool)
}

// A Tandem applies the same actions to a model and an implementation. Unlike with Lockstep, the caller chooses the
// actions, and may inspect the state first.
type Tandem[S, A, O any] struct {
	// Look, if set, is called after each action to compare the implementation's other observable state with the model's
	// new state.
	Look func(a A, after S) error

	machine Certain[S, A, O]
	real    Real[A, O]
	match   func(want, got O) bool
	state   S
	taken   []A
}

// NewTandem returns a Tandem in the model's initial state. match reports whether an observed outcome matches the
// expected one.
func NewTandem[S, A, O any](machine Certain[S, A, O], real Real[A, O], match func(want, got O) bool) *Tandem[S, A, O] {
	return &Tandem[S, A, O]{machine: machine, real: real, match: match, state: machine.Init()}
}

// State returns the model's current state.
func (t *Tandem[S, A, O]) State() S { return t.state }

// Foresee returns the model's outcome for an action, without taking it.
func (t *Tandem[S, A, O]) Foresee(a A) O {
	_, o, _ := t.machine.Do(t.state, a)
	return o
}

// Take applies an action to both, and returns the previous state and the expected outcome. The error is a *PartingError
// if they differ. After that error, or after an action that is impossible in the model, the Tandem must not be used.
func (t *Tandem[S, A, O]) Take(a A) (before S, want O, err error) {
	before = t.state
	after, want, ok := t.machine.Do(before, a)
	if !ok {
		return before, want, fmt.Errorf("tandem: step %d: the machine cannot %+v in %+v", len(t.taken)+1, a, before)
	}
	t.taken = append(t.taken, a)
	got := t.real.Do(a)
	t.state = after
	var cause error
	switch {
	case !t.match(want, got):
		cause = fmt.Errorf("the observation differs (-machine +real thing):\n%s", cmp.Diff(want, got, compareAll()...))
	case t.Look != nil:
		cause = t.Look(a, after)
	}
	if cause == nil {
		return before, want, nil
	}
	return before, want, &PartingError[S, A, O]{Before: before, After: after, Taken: t.taken, Want: want, Got: got, Cause: cause}
}

// A PartingError reports that an implementation diverged from its model.
type PartingError[S, A, O any] struct {
	Before, After S   // states of the model
	Taken         []A // the actions in order; the last one diverged
	Want, Got     O
	Cause         error // how they differ
}

func (e *PartingError[S, A, O]) Error() string {
	var b strings.Builder
	fmt.Fprintf(&b, "tandem: step %d: %v\n  seen:   %+v\n  wanted: %+v\n  before: %+v\n  after:  %+v\n  steps:", len(e.Taken), e.Cause, e.Got, e.Want,
		e.Before, e.After)
	for i, a := range e.Taken {
		fmt.Fprintf(&b, "\n    %d. %+v", i+1, a)
	}
	return b.String()
}

// Unwrap returns the cause.
func (e *PartingError[S, A, O]) Unwrap() error { return e.Cause }
