package defects

import (
	"slices"
	"strings"
	"sync"
)

// An Identity says which defect a failure may belong to. Baselines store both fields, so their values must not change.
type Identity struct {
	// Key names the defect if that needs no trigger, or if Kind is empty.
	Key string
	// Kind is shared by the failures that are one defect if they need the same triggers. It is empty if Key tells enough, as that of a
	// panic does.
	Kind string
}

// A Finding is an input of type I that fails. D says how.
type Finding[I, D any] struct {
	Identity
	Input  I
	Detail D
}

// A Trigger is something about an input that a defect may need.
type Trigger[I any] struct {
	// Name fits behind "needs", and has no comma. Baselines store it, so it must not change.
	Name string
	// Implies are the names of triggers that every input with this one has too, such as smaller sizes.
	Implies []string
	// Without returns inputs that lack the trigger, and keep as much else as they can.
	Without func() []I
	// Alone are small inputs that have the trigger and no other.
	Alone []I
}

// A Search makes the experiments that tell defects apart.
type Search[I, D any] struct {
	List *List
	// Triggers returns those that an input has, in the order in which they are best taken out.
	Triggers func(I) []Trigger[I]
	// Play returns nil if the input passes, or cannot be judged.
	Play func(I) *Finding[I, D]
	// More reports whether there is time for another experiment.
	More func() bool
}

func names[I any](triggers []Trigger[I]) (all []string) {
	for _, t := range triggers {
		all = append(all, t.Name)
	}
	return all
}

// explaining returns the known defects that may be why an input has failed.
func (s Search[I, D]) explaining(f *Finding[I, D]) []Defect {
	triggers := sync.OnceValue(func() []string { return names(s.Triggers(f.Input)) }) // slow for a large input
	return slices.DeleteFunc(s.List.known(), func(d Defect) bool {
		if f.Kind == "" || d.needs() == nil {
			return d.Key != f.Key
		}
		return d.Key != f.Kind || !containsAll(triggers(), d.needs())
	})
}

// IsKnown reports whether a known defect may explain f.
func (s Search[I, D]) IsKnown(f *Finding[I, D]) bool { return len(s.explaining(f)) > 0 }

// mostLooks bounds the experiments behind the known defects of one input. Their number doubles with each defect that has two triggers.
const mostLooks = 64

// Unknown returns f if no known defect explains it, or else a failure that remains when the triggers of those are taken out of its input;
// nil if there is none. met are the known defects that it has come across.
func (s Search[I, D]) Unknown(f *Finding[I, D]) (unknown *Finding[I, D], met []Defect) {
	looks := 0
	var look func(f *Finding[I, D]) *Finding[I, D]
	look = func(f *Finding[I, D]) *Finding[I, D] {
		explaining := s.explaining(f)
		if len(explaining) == 0 {
			return f
		}
		met = append(met, explaining...)
		if explaining[0].needs() == nil {
			return nil
		}
		for _, trigger := range s.Triggers(f.Input) {
			if !slices.Contains(explaining[0].needs(), trigger.Name) {
				continue
			}
			for _, input := range trigger.Without() {
				if looks++; looks > mostLooks || !s.More() {
					return nil
				}
				if still := s.Play(input); still != nil {
					if behind := look(still); behind != nil {
						return behind
					}
				}
			}
		}
		return nil
	}
	unknown = look(f)
	for _, d := range met {
		s.List.met[d] = true
	}
	return unknown, met
}

// Same reports whether other, whose input is made from that of f, may stand for f. Shrinking must not slip to a known defect, or to one
// with a trigger that it has itself brought in.
func (s Search[I, D]) Same(f, other *Finding[I, D]) bool {
	if other == nil || other.Kind != f.Kind || f.Kind == "" && other.Key != f.Key {
		return false
	}
	return !s.IsKnown(other) && containsAll(names(s.Triggers(f.Input)), names(s.Triggers(other.Input)))
}

// firstSame returns the first of the inputs that may stand for f, or nil.
func (s Search[I, D]) firstSame(f *Finding[I, D], inputs []I) *Finding[I, D] {
	for _, input := range inputs {
		if !s.More() {
			break
		}
		if other := s.Play(input); s.Same(f, other) {
			return other
		}
	}
	return nil
}

// Simplify takes out of a failing input each trigger that the failure does not need.
func (s Search[I, D]) Simplify(f *Finding[I, D]) *Finding[I, D] {
	// If one trigger is enough, all inputs with that defect come down to the same.
	for _, trigger := range s.Triggers(f.Input) {
		if alone := s.firstSame(f, trigger.Alone); alone != nil {
			f = alone
			break
		}
	}
	// A trigger may be needed only as long as another is there, so the last round is one that changes nothing.
	for changed := true; changed && s.More(); {
		changed = false
		for _, name := range names(s.Triggers(f.Input)) {
			triggers := s.Triggers(f.Input)
			i := slices.Index(names(triggers), name)
			if i < 0 || !s.More() {
				continue
			}
			if simpler := s.firstSame(f, triggers[i].Without()); simpler != nil {
				f, changed = simpler, changed || len(s.Triggers(simpler.Input)) < len(triggers)
			}
		}
	}
	return f
}

// Needs returns the names of the triggers of a simplified input, except those that others imply.
func (s Search[I, D]) Needs(f *Finding[I, D]) (needs []string) {
	triggers := s.Triggers(f.Input)
	for _, name := range names(triggers) {
		if !slices.ContainsFunc(triggers, func(other Trigger[I]) bool { return slices.Contains(other.Implies, name) }) {
			needs = append(needs, name)
		}
	}
	return needs
}

// InWords joins the names of triggers for a headline.
func InWords(needs []string) string {
	last := len(needs) - 1
	if last < 1 {
		return strings.Join(needs, "")
	}
	return strings.Join(needs[:last], ", ") + " and " + needs[last]
}
