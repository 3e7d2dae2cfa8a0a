package model

import "iter"

// A Machine is a model: a state machine that defines the allowed behaviour. It
// must be pure, with no clock, randomness, I/O or goroutines. The same
// arguments must give the same results in the same order, because traces are
// rebuilt by repeating calls. Its methods may be called concurrently.
//
// S is a value: a model never modifies a state that it is given. Two states are
// the same if their keys are equal.
type Machine[S, A, O any] interface {
	// Init returns the one state in which every run begins.
	Init() S

	// Actions yields the candidate actions in s, including those of the
	// environment. It may yield actions that turn out to be impossible.
	Actions(s S) iter.Seq[A]

	// Step yields every outcome that the laws allow when a is taken in s, each
	// with the state that it leads to. No outcome means that a is impossible
	// in s.
	Step(s S, a A) iter.Seq2[S, O]

	// AppendKey appends the canonical key of s to dst and returns the longer
	// slice. States with equal keys must behave identically: the key must
	// include everything that Step, Actions or an invariant depends on.
	AppendKey(dst []byte, s S) []byte
}

// A Step is an action and its observed outcome.
type Step[A, O any] struct {
	Action  A
	Outcome O
}

// An Invariant is a law about states.
type Invariant[S any] struct {
	// Law is the id of the law in the catalogue, such as STOMP-ACK-004.
	Law string
	// Title briefly states the invariant; it is printed beside the id.
	Title string
	// Holds returns nil when the law holds in s, and otherwise describes the
	// violation. It is called once for each distinct state, from several
	// goroutines at once.
	Holds func(s S) error
}

// An EdgeInvariant is a law about one step: what it must or must not change.
type EdgeInvariant[S, A, O any] struct {
	// Law is the id of the law in the catalogue.
	Law string
	// Title briefly states the invariant; it is printed beside the id.
	Title string
	// Check returns nil when the law holds for the step from before to after,
	// and otherwise describes the violation. It is called once for each edge,
	// from several goroutines at once.
	Check func(before S, a A, after S, o O) error
}

// A Checked is a model that provides its own invariants.
type Checked[S, A, O any] interface {
	Machine[S, A, O]

	// Invariants returns the laws about states.
	Invariants() []Invariant[S]

	// EdgeInvariants returns the laws about steps.
	EdgeInvariants() []EdgeInvariant[S, A, O]
}

// A Scope is a configuration whose model is small enough to explore
// exhaustively.
type Scope[C any] struct {
	// Name briefly describes the configuration.
	Name   string
	Config C
}

// lawName is how messages name a law.
func lawName(law, title string) string {
	if title == "" {
		return law
	}
	return law + " (" + title + ")"
}
