package triage

import (
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/assay/assay/conformance"
)

// A Kind is what stays the same while a failure is shrunk. It is finer than the key of its symptom, so that shrinking does not slip from
// one defect to another with that key.
type Kind struct {
	Law, Headline string
	Verdict       conformance.Verdict
}

// KindOf returns the kind of a finding.
func KindOf(f conformance.Finding) Kind { return Kind{f.Law, f.Base(), f.Verdict} }

// Known holds the failures that a run has triaged or is triaging. A defect would end input after input, and hide what lies behind it. So
// a run learns what each one needs, and leaves one of those features out of later inputs. It is safe for concurrent use.
type Known[I any, F Feature[I]] struct {
	mu   sync.Mutex
	list []*Trigger[F]
}

// A Trigger is a known failure.
type Trigger[F any] struct {
	Kind     Kind
	Needs    []F      // the most telling first; nil while it is triaged, and if any input will do
	versions []string // of the protocol, in which it has shown
}

func hasAll[I any, F Feature[I]](input I, features []F) bool {
	return !slices.ContainsFunc(features, func(f F) bool {
		_, had := f.Without(input)
		return !had
	})
}

// Explains reports whether an input has all that a known failure of that kind needs.
func (k *Known[I, F]) Explains(kind Kind, input I, version string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.explains(kind, input, version)
}

func (k *Known[I, F]) explains(kind Kind, input I, version string) bool {
	for _, t := range k.list {
		if t.Kind == kind && hasAll(input, t.Needs) {
			if !slices.Contains(t.versions, version) {
				t.versions = append(t.versions, version)
			}
			return true
		}
	}
	return false
}

// Claim keeps others from triaging a failure of the same kind until release says what it needs, or that it has not come again. It returns
// nil for a failure that is known.
func (k *Known[I, F]) Claim(kind Kind, input I, version string) (release func(needs []F, stays bool)) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.explains(kind, input, version) {
		return nil
	}
	t := &Trigger[F]{Kind: kind, versions: []string{version}}
	k.list = append(k.list, t)
	return func(needs []F, stays bool) {
		k.mu.Lock()
		defer k.mu.Unlock()
		t.Needs = needs
		k.list = slices.DeleteFunc(k.list, func(other *Trigger[F]) bool { return other == t && !stays })
	}
}

// Avoid returns an input that lacks one need of each known failure.
func (k *Known[I, F]) Avoid(input I, version string, r *rand.Rand) I {
	for _, t := range k.All() {
		if n := len(t.Needs); n > 0 && slices.Contains(t.versions, version) && hasAll(input, t.Needs) {
			// Prefer the first needs. They are the most specific, so removing one leaves most of the protocol tested.
			input, _ = t.Needs[min(r.IntN(n), r.IntN(n))].Without(input)
		}
	}
	return input
}

// All returns a copy of the known failures.
func (k *Known[I, F]) All() (all []Trigger[F]) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, t := range k.list {
		all = append(all, *t)
	}
	return all
}
