package conformance

import (
	"context"
	"slices"
	"sync"
)

// establishedAfter is in how many cases a fault has to be confirmed before a further one that shows it is believed at once.
const establishedAfter = 2

// causes counts the cases in which each fault has been confirmed.
type causes struct {
	mu        sync.Mutex
	confirmed map[cause]int
}

// A cause is what a finding says of its fault, before or after the experiments that explain it.
type cause struct {
	explained       bool
	verdict         Verdict
	headline, group string
}

func causesOf(res CaseResult, explained bool) (all []cause) {
	for _, f := range res.Findings {
		c := cause{explained, f.Verdict, f.Headline, f.Cause}
		if f.Verdict.Deviation() && !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	return all
}

func (c *causes) add(found []cause) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.confirmed == nil {
		c.confirmed = map[cause]int{}
	}
	for _, one := range found {
		c.confirmed[one]++
	}
}

func (c *causes) established(found []cause) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return found != nil && !slices.ContainsFunc(found, func(one cause) bool { return one.headline == "" || c.confirmed[one] < establishedAfter })
}

// confirmed explains a result whose verdict has held, and counts its causes.
func (r *run) confirmed(ctx context.Context, res CaseResult) CaseResult {
	seen := causesOf(res, false)
	res = r.explained(ctx, res)
	if res.Verdict.Deviation() {
		r.causes.add(append(seen, causesOf(res, true)...))
	}
	return res
}

// knownCause returns a suspect as final if other cases have established its faults. One symptom may have many causes, so it is the
// experiments of its explanation that have to arrive at a known one.
func (r *run) knownCause(ctx context.Context, first CaseResult, explaining slots) (CaseResult, bool) {
	if first.explain == nil || !first.Verdict.Deviation() || first.reused || !r.health.Going(ctx) || !r.causes.established(causesOf(first, false)) {
		return first, false
	}
	defer explaining.take()()
	restarts := r.health.Restarts()
	first.Findings, first.unconfirmed = slices.Clone(first.Findings), true
	res := r.explained(ctx, first)
	if !r.causes.established(causesOf(res, true)) || ctx.Err() != nil || !r.outlived(ctx, res, restarts) {
		return first, false
	}
	res.Notes = append(res.Notes, Note{"confirmation", "not repeated: other cases have confirmed the same cause"})
	return res, true
}
