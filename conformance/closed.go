package conformance

import (
	"context"
	"slices"
	"sync"
	"time"
)

// A case that expects the target to close a connection also passes if another case has just crashed it. So such a result waits until
// the same process has answered a later connection.

type closedResult struct {
	in       Instance
	res      CaseResult
	ended    time.Time
	restarts int // of the target, before the case began
}

// closedResults holds the results that wait.
type closedResults struct {
	mu      sync.Mutex
	waiting []closedResult
}

// mayRestOnACrash reports whether a result without a finding has seen a close that another case may have caused.
func (r *run) mayRestOnACrash(res CaseResult) bool {
	return res.closedByTarget && !suspicious(res) && res.Verdict != NotRun && r.suite.Death != "" && r.settlingTime() > 0 && !r.oneByOne()
}

func (c *closedResults) add(one closedResult) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.waiting = append(c.waiting, one)
}

// recordOutlived records the waiting results that the target has outlived.
func (r *run) recordOutlived(c *closedResults) {
	alive := r.health.Suspects.LastAlive() // first, since the check after a restart moves it
	restarts := r.health.Restarts()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.waiting = slices.DeleteFunc(c.waiting, func(one closedResult) bool {
		outlived := alive.After(one.ended) && one.restarts == restarts
		if outlived {
			r.record(one.res)
		}
		return outlived
	})
}

// settleClosed records the results that still wait when no case runs any more. Those that a death may have touched are judged again.
func (r *run) settleClosed(ctx context.Context, c *closedResults) {
	if len(c.waiting) > 0 && r.health.Going(ctx) {
		r.health.Check(ctx)
		r.recordOutlived(c)
	}
	for _, one := range c.waiting {
		if !r.health.HasDied() {
			r.record(one.res)
			continue
		}
		res, ok := r.first(ctx, one.in)
		if ok && res.closedByTarget && !suspicious(res) {
			// The case may bring the target down itself. If it does not, killer may leave a repeat that is still to be confirmed.
			ok = r.killer(ctx, one.in, &res) || !suspicious(res)
		}
		if !ok {
			res = r.settle(ctx, one.in, res)
		}
		r.record(r.explained(ctx, res))
	}
}
