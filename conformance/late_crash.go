package conformance

import (
	"context"
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/crash"
	"github.com/assay/assay/conformance/internal/pool"
)

// A target may die a while after the case that harms it, when that has passed and others run. Where Assay can restart the target, it
// finds the case by playing half of the suspects at a time.

// traceDeath blames a case for a death that no result reports. If it finds none, a crash gets a result of its own, and
// after any other death the run ends as inconclusive.
func (r *run) traceDeath(ctx context.Context) {
	if r.cfg.Revive == nil || r.suite.Death == "" || r.health.Suspects.Settling == 0 || r.cfg.For > 0 || !r.health.Going(ctx) {
		return
	}
	ids := r.health.Unblamed()
	if alive, why := r.health.Survives(ctx, r.health.Suspects.Settled()); !alive {
		latest := r.health.Suspects.IDs()
		r.health.MarkDead(ctx, why)
		if r.health.LastCrash() == nil {
			ids = append(latest, ids...)
			r.health.Blamed.Store(false) // an earlier death does not explain this one
		}
	}
	r.trace(ctx, ids, "")
	defer r.health.Triggers.Spend()()
	for _, c := range r.unreportedCrashes() {
		r.trace(ctx, c.Suspects, c.Key)
	}
}

// trace looks among some cases for the one that causes the crash with that key, or without a key any death.
func (r *run) trace(ctx context.Context, ids []string, key string) {
	going := func() bool { return r.health.Going(ctx) && r.health.Triggers.Left(key) > 0 }
	suspects := slices.DeleteFunc(slices.Clone(r.instances), func(in Instance) bool { return !slices.Contains(ids, in.ID()) || in.Case.Lasts > 0 })
	if len(suspects) == 0 || !going() || !r.kills(ctx, suspects, key) || r.health.DiesWhenIdle(ctx) {
		return
	}
	for len(suspects) > 1 && going() {
		half := len(suspects) / 2
		if r.kills(ctx, suspects[:half], key) {
			suspects = suspects[:half]
		} else {
			suspects = suspects[half:]
		}
	}
	if !going() {
		return
	}
	res, _ := r.attempt(ctx, attempt{in: suspects[0], number: 2})
	if r.killerBy(ctx, suspects[0], &res, r.health.Suspects.Settled()) && res.Verdict == Fail {
		r.amend(r.explained(ctx, res))
	}
}

// kills plays instances, and restarts the target if it dies of them.
func (r *run) kills(ctx context.Context, instances []Instance, key string) bool {
	limited, cancel := context.WithTimeout(ctx, r.health.Triggers.Left(key))
	defer cancel()
	var wg sync.WaitGroup
	running := make(pool.Slots, r.cfg.Parallel)
	for _, in := range instances {
		release := running.Take()
		wg.Go(func() {
			defer release()
			_, _ = r.attempt(limited, attempt{in: in, number: 2}) // the run keeps a fault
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
	return !alive && (key == "" || key == crash.KeyOf(r.health.LastCrash()))
}
