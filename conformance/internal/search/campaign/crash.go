package campaign

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/process/crash"
)

const unrepeatedDeath = "the target died, and no session killed it again after a restart"

// crashed deals with a target that died during some rounds, whose results may all be effects of that, or after them if there are
// none. It returns the rounds that are left to tally. restarts are those before the death, since a confirmation may have met it first.
func (c *campaign[R]) crashed(ctx context.Context, rounds []*round[R], why string, restarts int) []*round[R] {
	earlier := c.suspects(c.played)
	suspects := append(c.suspects(rounds), earlier...)
	c.played = nil
	if c.Health.Restarts() == restarts || !c.Health.AnswersAtOnce(ctx) {
		c.Health.MarkDead(ctx, why)
	}
	if report := c.Health.LastCrash(); report != nil && c.BlameCrashes && c.Health.Dead() == "" {
		return c.traceCrash(ctx, report, rounds, suspects, why)
	}
	c.Health.Blamed.Store(true)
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
		blamed.res, blamed.final = c.runner.Crashed(o.res, why, nil, c.runner.Describe(o.res).CrashSteps()), true
		if c.Reported.Has(CrashKey(o.Case)) || c.shrinkCrash(ctx, &blamed, "", c.Health.Suspects.Settling) {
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

// traceCrash looks for the round that has caused a crash, while there is time for that. It returns the rounds to tally. The runner
// reports a crash that no round has by the end.
func (c *campaign[R]) traceCrash(ctx context.Context, report *crash.Report, rounds, suspects []*round[R], why string) []*round[R] {
	blame := func(o *round[R]) *round[R] {
		blamed := *o
		blamed.res, blamed.final = c.runner.Crashed(o.res, why, report, c.runner.Describe(o.res).CrashSteps()), true
		return &blamed
	}
	if len(suspects) > 0 && c.isNew(c.runner.Describe(blame(suspects[0]).res)) {
		defer c.Health.Triggers.Spend()()
		// Half of the time is kept for the next such crash, which has fewer suspects. Most crashes come at once.
		kept, settling := c.Health.Triggers.Left(report.Key)/2, c.Health.Suspects.Settling
		for _, wait := range []time.Duration{settling / 10, settling} {
			for _, o := range suspects {
				if blamed := blame(o); c.Health.Triggers.Left(report.Key) > kept && c.shrinkCrash(ctx, blamed, report.Key, wait) {
					c.alone[o.of.Case] = true
					return []*round[R]{blamed}
				}
			}
		}
	}
	// The next crash then spoils no other generator's round.
	for _, o := range rounds {
		c.alone[o.of.Case] = true
	}
	if len(rounds) != 1 || c.Health.Dead() != "" {
		return nil
	}
	blamed := blame(rounds[0])
	blamed.res = c.runner.Untraced(blamed.res)
	return []*round[R]{blamed}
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
		c.finish(ctx, c.crashed(ctx, nil, why, c.Health.Restarts()))
	}
}

// playEachAlone repeats rounds one by one, and reports whether the target died again. From then on the campaign's time
// limit holds, even for first rounds, which take long in a row.
func (c *campaign[R]) playEachAlone(ctx context.Context, rounds []*round[R]) (diedAgain bool) {
	before := c.Health.Restarts()
	for _, o := range rounds {
		if c.Bound.isLate() {
			break
		}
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
// all of them do not within wait. With a key, only that crash counts.
func (c *campaign[R]) shrinkCrash(ctx context.Context, o *round[R], key string, wait time.Duration) bool {
	try := &Try{Key: key, Until: time.Now().Add(c.Health.Triggers.Left(key)), Wait: wait, settling: c.Health.Suspects.Settling}
	least := c.runner.Describe(o.res).Steps
	kills := func(steps json.RawMessage) bool {
		o.Steps, o.Until = steps, time.Time{}
		res, killed := c.runner.Kills(ctx, o.Round, try)
		if killed {
			o.res, least = res, steps
		}
		return killed
	}
	// What a generator did beside its sessions, such as shrinking, is only in the whole round.
	if !kills(least) && (least == nil || !kills(nil)) {
		return false
	}
	if least != nil {
		shrink.Minimise(least, Earlier(time.Now().Add(min(c.Patience, c.Health.Triggers.Left(key))), c.Bound.Shrinking), kills)
	}
	// The last try may still take effect, and must not be blamed on the next round.
	if alive, why := c.Health.Survives(ctx, c.Health.Suspects.Settled()); !alive {
		c.Health.MarkDead(ctx, why)
	}
	return true
}
