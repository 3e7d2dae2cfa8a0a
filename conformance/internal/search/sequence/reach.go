package sequence

import (
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/campaign"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// A Transition is a kind of step that a model can take, such as "eviction at the frame cap".
type Transition struct {
	Name string
	// Laws are those that a target has been tested on, once it has agreed with the model about such a step.
	Laws []string
}

// A Reacher is a [Play] that knows which transitions its model has taken.
type Reacher interface {
	// Reached returns the names of the transitions whose outcome has been compared with the target so far. Names may repeat.
	Reached() []string
}

// reach records the transitions that the sequences of one generator have taken.
type reach struct {
	t     *conformance.T
	goals []Transition
	taken *sync.Map // by name
}

type reachKey struct{ generator string }

func newReach(t *conformance.T, goals []Transition) reach {
	r := reach{t: t, goals: goals, taken: new(sync.Map)}
	if t.Replaying() != nil || t.Input() != nil {
		return r
	}
	// The last round of a campaign stands for all of them in the result, so they share one record.
	r.taken = casecontext.Shared[sync.Map](t.Context(), reachKey{campaign.WithoutRound(casecontext.CaseOf(t.Context()).ID)})
	for _, goal := range goals {
		casecontext.SearchOf(t.Context()).Coverage.Aim(r.point(goal.Name))
	}
	return r
}

// point names a transition in the coverage of a campaign, which spans all versions.
func (r reach) point(name string) string {
	if version := r.t.Version(); version != "" {
		return name + " (" + version + ")"
	}
	return name
}

// add records the transitions of one sequence and returns them as points of coverage.
func (r reach) add(names []string) (points []string) {
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		r.taken.Store(name, true)
		points = append(points, r.point(name))
	}
	return points
}

// report notes what was reached, and takes the laws that were not out of the result.
func (r reach) report() {
	if len(r.goals) == 0 {
		return
	}
	var missed []string
	tested := map[string]bool{}
	for _, goal := range r.goals {
		if _, ok := r.taken.Load(goal.Name); !ok {
			missed = append(missed, goal.Name)
			continue
		}
		for _, law := range goal.Laws {
			tested[law] = true
		}
	}
	r.t.Note("transitions", "%d of %d reached", len(r.goals)-len(missed), len(r.goals))
	if len(missed) > 0 && r.t.Verdict() == conformance.Pass {
		r.t.Note("not reached", "%s", strings.Join(missed, "; "))
	}
	for _, law := range casecontext.CaseOf(r.t.Context()).Laws {
		if !tested[law] && !r.t.Found(law) {
			r.t.Untested(law)
		}
	}
}
