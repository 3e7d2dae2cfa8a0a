// Package reducer makes a failing STOMP scenario smaller, whether a case, a recording or a generator has made it.
package reducer

import (
	"slices"

	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// A Shrinker removes from a scenario what a failure does not need. Its steps have to differ in their Line.
type Shrinker struct {
	*triage.Shrinker[*scenario.Scenario]
	// Tidy removes from a smaller scenario what has lost its purpose.
	Tidy func(*scenario.Scenario) *scenario.Scenario
}

// Drop keeps the scenario without some steps if the failure stays, and reports whether it has.
func (s Shrinker) Drop(steps func(scenario.Step) bool) bool {
	return s.Keep(s.Tidy(s.Least.Without(steps)))
}

// DropGroups drops as many groups of steps as it can. groupOf names the group of a step, and returns "" for one that has to stay.
func (s Shrinker) DropGroups(groupOf func(scenario.Step) string) {
	var groups []string
	byLine, known := map[int]string{}, map[string]bool{"": true}
	for _, st := range s.Least.Steps {
		group := groupOf(st)
		if byLine[st.Line] = group; !known[group] {
			groups, known[group] = append(groups, group), true
		}
	}
	shrink.List(groups, func(some []string) bool {
		return s.Drop(func(st scenario.Step) bool { return slices.Contains(some, byLine[st.Line]) })
	})
}

// WithoutNeedless is for steps whose play takes too long for one try after another. It tries without each step, side by side, and
// returns those that the failure has needed. The caller has to see whether they still fail without all the others.
func WithoutNeedless(steps []scenario.Step, fails func([]scenario.Step) bool) (needed []scenario.Step) {
	needless := make([]bool, len(steps))
	triage.SideBySide(len(steps), len(steps), func(i int) { needless[i] = fails(slices.Delete(slices.Clone(steps), i, i+1)) })
	for i, st := range steps {
		if !needless[i] {
			needed = append(needed, st)
		}
	}
	return needed
}

// Changed returns the least scenario after an edit of its steps; nil if that changes nothing.
func (s Shrinker) Changed(change func(*scenario.Step)) *scenario.Scenario {
	if sc := s.Tidy(s.Least.Edited(change)); s.Key(sc) != s.Key(s.Least) {
		return sc
	}
	return nil
}

// Simplify keeps an edit if the failure stays, and reports whether the scenario is now without what the edit removes.
func (s Shrinker) Simplify(change func(*scenario.Step)) bool {
	sc := s.Changed(change)
	return sc == nil || s.Keep(sc)
}

// DropHeaders drops the optional headers of sent frames, all of one name at a time. It returns the names that the failure needs.
func (s Shrinker) DropHeaders(optional func(*scenario.Step, scenario.Header) bool) (needed []string) {
	var names []string
	for i, st := range s.Least.Steps {
		for _, h := range st.Frame.Headers {
			if name := h.Name.String(); optional(&s.Least.Steps[i], h) && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return shrink.List(names, func(some []string) bool { return s.Simplify(DroppingHeaders(optional, some...)) })
}

// DroppingHeaders returns the edit that removes the optional headers with those names from what is sent, and from what is expected.
func DroppingHeaders(optional func(*scenario.Step, scenario.Header) bool, names ...string) func(*scenario.Step) {
	return func(st *scenario.Step) {
		for _, f := range st.Frames() {
			f.Headers = slices.DeleteFunc(slices.Clone(f.Headers), func(h scenario.Header) bool {
				dropped := slices.Contains(names, h.Name.String()) && optional(st, h)
				if dropped && h.Name.String() == st.Focus {
					st.Focus = ""
				}
				return dropped
			})
		}
	}
}
