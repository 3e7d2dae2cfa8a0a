package driver

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// Detail is [conformance.T.Equal] for behaviour of 0.1.0 that its document leaves out, so a difference is at most lax. One case judges
// each such detail, under a headline of its own.
func (t *T) Detail(law, reason string, expected, seen any, symptom conformance.Symptom) bool {
	want, got := fmt.Sprint(expected), fmt.Sprint(seen)
	return suitedef.Detail(t.T, want == got, conformance.Break{Law: law, Reason: reason, Expected: want, Seen: got, Symptom: symptom})
}

// Original is [conformance.T.Equal] for a detail that another case judges. It holds only the reference to it.
func (t *T) Original(law, reason string, expected, seen any) {
	if !t.Target().Reference() {
		seen = expected // the step still counts, since stored baselines know checks by their place
	}
	t.Equal(law, reason, expected, seen)
}

// Lasting returns a route without the fields that the document lets a confirmation change. The reference changes none.
func (t *T) Lasting(r RouteRecord) RouteRecord {
	if !t.Target().Reference() {
		r.UpdatedAt, r.HandoffFrom = 0, ""
	}
	return r
}

// Tie returns the owner to expect of equally loaded workers, of which the original elects the first. Another bus may elect any.
func (t *T) Tie(seen string, workers ...string) string {
	if !t.Target().Reference() && slices.Contains(workers, seen) {
		return seen
	}
	return workers[0]
}

// Reconcile makes the tab reconcile now. The original does so on a change of visibility; another bus need do so only on REGISTRY.
func (t *Tab) Reconcile(visibility string) Effects {
	did := t.Visibility(visibility)
	if _, absent := t.Origin.T.Hello.Options[Forges]; absent || t.Origin.T.Target().Reference() {
		return did
	}
	return append(did, t.Nudge()...)
}
