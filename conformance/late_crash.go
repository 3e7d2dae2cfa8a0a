package conformance

import (
	"context"
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/pool"
)

// A target may die a while after the case that harms it, when that has passed and others run. Where Assay can restart the target, it
// finds the case by playing half of the suspects at a time.

// traceDeath blames a case for a death that no result reports. If it finds none, the run ends as inconclusive.
func (r *run) traceDeath(ctx context.Context) {
	if r.cfg.Revive == nil || r.suite.Death == "" || r.health.Suspects.Settling == 0 || r.cfg.For > 0 || !r.health.Going(ctx) {
		return
	}
	ids := r.health.Unblamed()
	if alive, why := r.health.Survives(ctx, r.health.Suspects.Settled()); !alive {
		ids = append(r.health.Suspects.IDs(), ids...)
		r.health.Blamed.Store(false) // an earlier crash does not explain this one
		r.health.MarkDead(ctx, why)
	}
	suspects := slices.DeleteFunc(slices.Clone(r.instances), func(in Instance) bool { return !slices.Contains(ids, in.ID()) || in.Case.Lasts > 0 })
	if len(suspects) == 0 || !r.kills(ctx, suspects) || r.health.DiesWhenIdle(ctx) {
		return
	}
	for len(suspects) > 1 && r.health.Going(ctx) {
		half := len(suspects) / 2
		if r.kills(ctx, suspects[:half]) {
			suspects = suspects[:half]
		} else {
			suspects = suspects[half:]
		}
	}
	if !r.health.Going(ctx) {
		return
	}
	res, _ := r.attempt(ctx, attempt{in: suspects[0], number: 2})
	if r.killerBy(ctx, suspects[0], &res, r.health.Suspects.Settled()) && res.Verdict == Fail {
		r.amend(r.explained(ctx, res))
	}
}

// kills plays instances, and restarts the target if it dies of them.
func (r *run) kills(ctx context.Context, instances []Instance) bool {
	if !r.health.Going(ctx) {
		return false
	}
	var wg sync.WaitGroup
	running := make(pool.Slots, r.cfg.Parallel)
	for _, in := range instances {
		release := running.Take()
		wg.Go(func() {
			defer release()
			_, _ = r.attempt(ctx, attempt{in: in, number: 2}) // the run keeps a fault
		})
		if in.Case.Alone {
			wg.Wait()
		}
	}
	wg.Wait()
	alive, why := r.health.Survives(ctx, r.health.Suspects.Settled())
	if !alive {
		r.health.MarkDead(ctx, why)
	}
	return !alive
}
