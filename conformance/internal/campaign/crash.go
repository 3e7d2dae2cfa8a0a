package campaign

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/shrink"
)

const unrepeatedDeath = "the target died, and no session killed it again after a restart"

// crashed deals with a target that died during some rounds, whose results may all be effects of that, or after them if there are
// none. It returns the rounds that are left to tally.
func (c *campaign[R]) crashed(ctx context.Context, rounds []*round[R], why string) []*round[R] {
	earlier := c.suspects(c.played)
	suspects := append(c.suspects(rounds), earlier...)
	c.played = nil
	c.Health.Blamed.Store(true)
	c.Health.MarkDead(ctx, why)
	if c.Health.Dead() != "" {
		c.recordSuspects(suspects, why)
		return nil
	}
	if len(rounds) > 1 {
		if c.playEachAlone(ctx, rounds) {
			return nil
		}
		suspects = earlier
	}
	for _, o := range suspects {
		blamed := *o
		blamed.res, blamed.final = c.runner.Crashed(o.res, why, c.runner.Describe(o.res).CrashSteps()), true
		if c.Reported.Has(CrashKey(o.Case)) || c.shrinkCrash(ctx, &blamed) {
			c.alone[o.of.Case] = true // so that its next crash spoils no other generator's round
			return []*round[R]{&blamed}
		}
	}
	if all := slices.Concat(rounds, earlier); len(all) > 0 && !c.Reported.Has(unrepeatedDeath) && c.Health.Dead() == "" {
		c.Reported.add(unrepeatedDeath)
		c.runner.RecordSuspect(all[0].res, unrepeatedDeath)
	}
	return nil
}

// suspects returns those of the rounds that may have killed the target, latest first.
func (c *campaign[R]) suspects(rounds []*round[R]) (suspects []*round[R]) {
	for _, id := range c.Health.Suspects.IDs() {
		if i := slices.IndexFunc(rounds, func(o *round[R]) bool { return o.id() == id }); i >= 0 {
			suspects = append(suspects, rounds[i])
		}
	}
	return suspects
}

// recordSuspects blames nobody: the target may have died late of an earlier round, or been killed from outside.
func (c *campaign[R]) recordSuspects(suspects []*round[R], why string) {
	for _, o := range suspects {
		c.runner.RecordSuspect(o.res, "the target stopped answering ("+why+"), and this round is an unconfirmed suspect")
	}
	switch dead := c.Health.Dead(); {
	case dead != "" && c.Replays != "" && suspects != nil:
		c.Health.Stop(dead + ". To find the cause, restart the target and run assay replay on each suspect's file in " + c.Replays)
	case dead == "" && suspects == nil:
		c.Health.Blamed.Store(false)
	}
}

// awaitCrash waits for the target to die late of the rounds so far.
func (c *campaign[R]) awaitCrash(ctx context.Context) {
	if c.Health.Suspects.Settling == 0 || !c.Health.Going(ctx) {
		return
	}
	if alive, why := c.Health.Survives(ctx, c.Health.Suspects.Settled()); !alive {
		c.finish(ctx, c.crashed(ctx, nil, why))
	}
}

// playEachAlone repeats rounds one by one, and reports whether the target died again. From then on the campaign's time
// limit holds, even for first rounds, which take long in a row.
func (c *campaign[R]) playEachAlone(ctx context.Context, rounds []*round[R]) (diedAgain bool) {
	before := c.Health.Restarts()
	for _, o := range rounds {
		if o.of.Endless {
			// Its round would not come as far a second time.
			o.Steps = c.runner.Describe(o.res).CrashSteps()
		}
		o.Until, o.first = time.Time{}, false
		if c.Health.Restarts() > before {
			o.Until = c.end()
		}
		c.play(ctx, o)
	}
	c.awaitCrash(ctx)
	return c.Health.Restarts() > before
}

// shrinkCrash reduces the steps of a round to the fewest that kill a target which has just been started. It reports false if even
// all of them do not.
func (c *campaign[R]) shrinkCrash(ctx context.Context, o *round[R]) bool {
	settling := c.Health.Suspects.Settling
	wait, least := settling, c.runner.Describe(o.res).Steps
	kills := func(steps json.RawMessage) bool {
		o.Steps, o.Until = steps, time.Time{}
		// The first death may be the late effect of the try before. The second is of a target that has just been started.
		var crash R
		for range 2 {
			if !c.Health.Going(ctx) {
				return false
			}
			res, ok := c.runner.Attempt(ctx, o.Round, 2)
			ended := time.Now()
			alive, why := c.Health.Survives(ctx, ended.Add(wait))
			if !ok || alive {
				return false
			}
			// Most tries do not kill, and need not wait much longer than one that did.
			wait = min(settling, 2*time.Since(ended)+settling/30)
			crash = c.runner.Crashed(res, why, steps)
			c.Health.MarkDead(ctx, why)
		}
		o.res, least = crash, steps
		return true
	}
	// What a generator did beside its sessions, such as shrinking, is only in the whole round.
	if !kills(least) && (least == nil || !kills(nil)) || c.Health.DiesWhenIdle(ctx) {
		return false
	}
	if least != nil {
		shrink.Minimise(least, time.Now().Add(c.Patience), kills)
	}
	// The last try may still take effect, and must not be blamed on the next round.
	if alive, why := c.Health.Survives(ctx, c.Health.Suspects.Settled()); !alive {
		c.Health.MarkDead(ctx, why)
	}
	return true
}
