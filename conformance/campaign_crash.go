package conformance

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/shrink"
)

// crashed deals with a target that died during some rounds. It returns the one that reports the death, if any. What the others
// saw may be an effect of it, and is dropped.
func (r *run) crashed(ctx context.Context, rounds []*round, why string) []*round {
	r.mu.Lock()
	r.bury(ctx, why)
	r.mu.Unlock()
	if r.suite.Death == "" {
		// No law of this suite covers a death, but the run must not be green.
		res := rounds[0].res
		res.Verdict, res.Reason, res.Findings = Inconclusive, "the target stopped answering: "+why, nil
		r.record(res)
		return nil
	}
	blamed := rounds[max(0, slices.IndexFunc(rounds, func(o *round) bool { return o.res.steps != nil }))]
	blamed.res.Findings = nil
	r.blameForDeath(&blamed.res, why)
	blamed.final = true
	known := r.reported[r.suite.Death+deathReason]
	if known && len(rounds) == 1 {
		return rounds
	}
	for _, o := range rounds {
		if !r.going(ctx) || !r.kills(ctx, o, o.res.steps) {
			continue
		}
		o.Case.Alone = true // so that its next crash spoils no other generator's round
		if o.res.steps != nil && !known {
			shrink.Minimise(o.res.steps, time.Now().Add(r.timing.Case), func(steps json.RawMessage) bool { return r.going(ctx) && r.kills(ctx, o, steps) })
		}
		return []*round{o}
	}
	switch {
	case known && ctx.Err() != nil:
		return nil
	case r.cfg.Revive != nil:
		blamed.res.Verdict, blamed.res.Reason = Inconclusive, "the target died, and no session killed it again after a restart"
		// Under a reason of its own, so that a crash which can be repeated is still reported.
		blamed.res.Findings[len(blamed.res.Findings)-1].Reason = blamed.res.Reason
	case len(rounds) > 1:
		blamed.res.Notes = append(blamed.res.Notes, Note{"cause", "other generators ran at the same time; --parallel 1 singles one out"})
	}
	return []*round{blamed}
}

// kills plays steps alone, and makes their result the round's if the target dies of them.
func (r *run) kills(ctx context.Context, o *round, steps json.RawMessage) bool {
	o.in.Case.steps = steps
	res, fault := r.attempt(ctx, o.in, r.timing, 2)
	res.Findings = nil
	if fault != nil || !r.killer(ctx, o.in, &res) {
		return false
	}
	o.res, o.final = res, true
	o.res.steps = steps
	return true
}
