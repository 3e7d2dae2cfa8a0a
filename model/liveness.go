package model

import "fmt"

// A Liveness is a law about what eventually happens: from every reachable state, some sequence of fair actions leads to a goal state.
type Liveness[S, A any] struct {
	// Law is the id of the law in the catalogue.
	Law string
	// Title briefly states the property; it is printed beside the id.
	Title string
	// Fair reports whether a is eventually taken if it stays enabled. Other actions, such as faults of the environment, might never be
	// taken.
	Fair func(a A) bool
	// Goal reports whether s is a goal state, in which nothing more has to happen. It is called once for each distinct state.
	Goal func(s S) bool
	// Strict also forbids cycles of fair steps through non-goal states. Every long enough run of only fair steps then reaches a goal,
	// in any order of steps. Without it, a run may repeat the same few fair steps and never take one that makes progress.
	Strict bool
}

// A Lively is a model that provides its own liveness property.
type Lively[S, A, O any] interface {
	Checked[S, A, O]

	// Liveness returns the law.
	Liveness() Liveness[S, A]
}

func (l Liveness[S, A]) validate() error {
	if l.Law == "" || l.Fair == nil || l.Goal == nil {
		return fmt.Errorf("liveness: want a Law, a Fair and a Goal function, found law %q", l.Law)
	}
	return nil
}
