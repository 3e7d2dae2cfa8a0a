package model

import "slices"

// An Embodied pairs a law that a model package checks with the transition or
// invariant that checks it.
type Embodied struct{ Law, Where string }

// Embody returns an Embodied for each of the laws, all checked at where.
func Embody(where string, laws ...string) []Embodied {
	var out []Embodied
	for _, law := range laws {
		out = append(out, Embodied{Law: law, Where: where})
	}
	return out
}

// LawsOf returns the law ids of m's invariants, in order and without
// duplicates.
func LawsOf[S, A, O any](m Checked[S, A, O]) []string {
	var laws []string
	add := func(law string) {
		if !slices.Contains(laws, law) {
			laws = append(laws, law)
		}
	}
	for _, inv := range m.Invariants() {
		add(inv.Law)
	}
	for _, inv := range m.EdgeInvariants() {
		add(inv.Law)
	}
	return laws
}
