// Package owner elects the owner of a topic, using only the records of the live workers. The same records give the same owner, in any
// order (DATABUS-OWNER-003).
//
// This package is a part of the reference data bus. Programs start from package databus.
//
// [Cut] returns the eligible workers, [Choose] elects the owner of one topic, [NewPlan] spreads several topics over workers, and [RoleOf]
// returns a worker's role. Eligibility does not affect existing routes (DATABUS-OWNER-008).
package owner

import (
	"cmp"
	"slices"

	"github.com/assay/assay/impl/databus/record"
)

// DefaultMaxActive is the default limit on the number of workers that are eligible to own new topics (DATABUS-OWNER-002).
const DefaultMaxActive = 3

// Candidates returns the preferred live workers: it keeps the healthy ones, then the visible ones, and skips a filter that would leave
// none (DATABUS-OWNER-001, DATABUS-VISIBILITY-003). The result is empty only if live is.
func Candidates(live []record.Worker) []record.Worker {
	best := bestOf(live)
	kept := make([]record.Worker, 0, len(live))
	for i := range live {
		if merit(&live[i]) == best {
			kept = append(kept, live[i])
		}
	}
	return kept
}

// bestOf returns the highest merit score among the workers.
func bestOf(live []record.Worker) int {
	best := 0
	for i := range live {
		best = max(best, merit(&live[i]))
	}
	return best
}

// merit scores a worker for election; higher is preferred, and health outranks visibility.
func merit(w *record.Worker) int {
	merit := 0
	if w.Status.Healthy() {
		merit += 2
	}
	if w.Visibility == record.Visible {
		merit++
	}
	return merit
}

// Cut returns the workers eligible to own new topics: the earliest of [Candidates] by registration time and then id (DATABUS-OWNER-002).
// most limits their number. Load is ignored.
func Cut(live []record.Worker, most int) []record.Worker {
	candidates := Candidates(live)
	if most > fewEligible || most >= len(candidates) {
		slices.SortFunc(candidates, earlier)
		return candidates[:min(most, len(candidates))]
	}
	// Partial insertion sort: the front of candidates holds the earliest workers seen so far, in order.
	for i, w := range candidates {
		at := min(i, most)
		for at > 0 && earlier(w, candidates[at-1]) < 0 {
			if at < most {
				candidates[at] = candidates[at-1]
			}
			at--
		}
		if at < most {
			candidates[at] = w
		}
	}
	return candidates[:most]
}

// earlier compares workers by registration time, then by id.
func earlier(a, b record.Worker) int {
	return cmp.Or(cmp.Compare(a.RegisteredAt, b.RegisteredAt), record.Compare(a.WorkerID, b.WorkerID))
}

// fewEligible is the count up to which a partial insertion sort is faster than sorting all candidates.
const fewEligible = 16

// Choose elects the owner of a topic: the eligible worker with the lowest load, with ties broken by id (DATABUS-OWNER-003). It reports
// false if no worker is live.
func Choose(live []record.Worker, most int) (record.Worker, bool) {
	return Least(Cut(live, most))
}

// Least is like [Choose], but takes the eligible workers that [Cut] returned.
func Least(eligible []record.Worker) (record.Worker, bool) {
	if len(eligible) == 0 {
		return record.Worker{}, false
	}
	return slices.MinFunc(eligible, func(a, b record.Worker) int {
		return cmp.Or(cmp.Compare(a.Load, b.Load), record.Compare(a.WorkerID, b.WorkerID))
	}), true
}

// RoleOf returns the role of the worker with this id: active if it is eligible (DATABUS-OWNER-009).
func RoleOf(live []record.Worker, most int, workerID string) record.Role {
	at := slices.IndexFunc(live, func(w record.Worker) bool { return w.WorkerID == workerID })
	best := bestOf(live)
	if at < 0 || merit(&live[at]) < best {
		return record.Standby
	}
	before := 0
	for i := range live {
		if merit(&live[i]) == best && earlier(live[i], live[at]) < 0 {
			before++
		}
	}
	if before < most {
		return record.Active
	}
	return record.Standby
}

// A Plan chooses owners for several topics in a row.
type Plan struct {
	eligible []record.Worker
}

// NewPlan returns a plan that chooses among the live workers. most limits how many are eligible, as in [Cut].
func NewPlan(live []record.Worker, most int) *Plan {
	return &Plan{Cut(live, most)}
}

// Next elects the owner of one more topic and increments that worker's load in the plan (DATABUS-HANDOFF-007). It reports false if no
// worker is live.
func (p *Plan) Next() (record.Worker, bool) {
	chosen, ok := Least(p.eligible)
	if ok {
		at := slices.IndexFunc(p.eligible, func(w record.Worker) bool { return w.WorkerID == chosen.WorkerID })
		p.eligible[at].Load++
	}
	return chosen, ok
}
