package conformance

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/shrink"
)

// crashed deals with a target that died during some rounds, whose results may all be effects of that. It returns the rounds
// that are left to tally.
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
	blamed := *rounds[max(0, slices.IndexFunc(rounds, func(o *round) bool { return o.res.steps != nil }))]
	blamed.res.Findings = nil
	r.blameForDeath(&blamed.res, why)
	blamed.final = true
	switch {
	case r.cfg.Revive == nil:
		if len(rounds) > 1 {
			blamed.res.Notes = append(blamed.res.Notes, Note{"cause", "other generators ran at the same time; --parallel 1 singles one out"})
		}
	case len(rounds) > 1 && r.playEachAlone(ctx, rounds):
		return nil
	case len(rounds) == 1 && (r.reported[crashKey(blamed.in.ID())] || r.shrinkCrash(ctx, &blamed)):
		blamed.Case.Alone = true // so that its next crash spoils no other generator's round
	default:
		blamed.res.Verdict, blamed.res.Reason = Inconclusive, "the target died, and no session killed it again after a restart"
		// Under a reason of its own, so that a crash which can be repeated is still reported.
		blamed.res.Findings[len(blamed.res.Findings)-1].Reason = blamed.res.Reason
	}
	return []*round{&blamed}
}

// crashKey tells crashes apart by their generator, since one looks like another on the wire.
func crashKey(id string) string {
	name, _, _ := strings.Cut(id, "@")
	return "crash in " + roundSuffix.ReplaceAllString(name, "")
}

// playEachAlone repeats rounds one by one, and reports whether the target died again. From then on the campaign's time
// limit holds, even for first rounds, which take long in a row.
func (r *run) playEachAlone(ctx context.Context, rounds []*round) (diedAgain bool) {
	before := r.revivals
	for _, o := range rounds {
		if o.in.Case.until = (time.Time{}); r.revivals > before {
			o.in.Case.until = o.end
		}
		r.play(ctx, o)
	}
	return r.revivals > before
}

// shrinkCrash reduces the steps of a round to the fewest that kill the target. It reports false if even all of them do not.
func (r *run) shrinkCrash(ctx context.Context, o *round) bool {
	kills := func(steps json.RawMessage) bool {
		o.in.Case.steps = steps
		var res CaseResult
		// The first death may be the late effect of the try before. The second is of a target that has just been started.
		for range 2 {
			if !r.going(ctx) {
				return false
			}
			var fault *FaultError
			res, fault = r.attempt(ctx, o.in, r.timing, 2)
			if res.Findings = nil; fault != nil || !r.killer(ctx, o.in, &res) {
				return false
			}
		}
		o.res = res
		o.res.steps = steps
		return true
	}
	// A crash that showed late is not in the last steps, but in the whole round.
	if !kills(o.res.steps) && (o.res.steps == nil || !kills(nil)) {
		return false
	}
	if o.res.steps != nil {
		shrink.Minimise(o.res.steps, time.Now().Add(r.timing.Case), kills)
	}
	return true
}
