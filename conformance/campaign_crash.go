package conformance

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/shrink"
)

// crashed deals with a target that died during some rounds, whose results may all be effects of that, or after them if there are
// none. It returns the rounds that are left to tally.
func (r *run) crashed(ctx context.Context, rounds []*round, why string) []*round {
	earlier := r.suspectRounds(r.played)
	suspects := append(r.suspectRounds(rounds), earlier...)
	r.played, r.deathReported = nil, true
	r.mu.Lock()
	r.bury(ctx, why)
	r.mu.Unlock()
	if r.whyDead() != "" || r.suite.Death == "" {
		r.recordSuspects(suspects, why)
		return nil
	}
	if len(rounds) > 1 {
		if r.playEachAlone(ctx, rounds) {
			return nil
		}
		suspects = earlier
	}
	for _, o := range suspects {
		blamed := *o
		blamed.res.Findings, blamed.res.steps, blamed.final = nil, o.res.crashSteps(), true
		if r.blameForDeath(&blamed.res, why); r.reported[crashKey(o.in.ID())] || r.shrinkCrash(ctx, &blamed) {
			blamed.Case.Alone = true // so that its next crash spoils no other generator's round
			return []*round{&blamed}
		}
	}
	if all := slices.Concat(rounds, earlier); len(all) > 0 && !r.reported[unrepeatedDeath] {
		r.reported[unrepeatedDeath] = true
		r.recordSuspect(all[0], unrepeatedDeath)
	}
	return nil
}

const unrepeatedDeath = "the target died, and no session killed it again after a restart"

// suspectRounds returns those of the rounds that may have killed the target, the latest first.
func (r *run) suspectRounds(rounds []*round) (suspects []*round) {
	for _, id := range r.flights.suspects() {
		if i := slices.IndexFunc(rounds, func(o *round) bool { return o.in.ID() == id }); i >= 0 {
			suspects = append(suspects, rounds[i])
		}
	}
	return suspects
}

// recordSuspects blames nobody: the target may have died late of an earlier round, or been killed from outside.
func (r *run) recordSuspects(suspects []*round, why string) {
	for _, o := range suspects {
		r.recordSuspect(o, "the target stopped answering ("+why+"), and this round is an unconfirmed suspect")
	}
	if r.dead != "" && r.cfg.Out != "" && suspects != nil {
		r.dead += ". To find the cause, restart the target and run assay replay on each suspect's file in " + r.cfg.Out + "/replays"
	}
	if suspects == nil && r.dead == "" {
		r.deathReported = false
	}
}

// recordSuspect keeps the round's steps in a replay, and out of the corpus.
func (r *run) recordSuspect(o *round, reason string) {
	res := o.res
	res.steps = res.crashSteps()
	res.Verdict, res.Reason, res.Findings, res.suspect = Inconclusive, reason, nil, true
	r.record(res)
}

// crashSteps returns what to play again to see the target die; nil: the whole round.
func (c CaseResult) crashSteps() json.RawMessage {
	if c.played == nil {
		return c.steps
	}
	steps, _ := json.Marshal(c.played) // nil on an error
	return steps
}

// crashKey tells crashes apart by their generator, since one looks like another on the wire.
func crashKey(id string) string {
	name, _, _ := strings.Cut(id, "@")
	return "crash in " + roundSuffix.ReplaceAllString(name, "")
}

// awaitCrash waits for the target to die late of the rounds so far.
func (r *run) awaitCrash(ctx context.Context) {
	if r.flights.settling == 0 || !r.going(ctx) {
		return
	}
	if alive, why := r.survives(ctx, r.flights.settled()); !alive {
		for _, o := range r.crashed(ctx, nil, why) {
			r.tally(ctx, o)
		}
	}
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
	r.awaitCrash(ctx)
	return r.revivals > before
}

// shrinkCrash reduces the steps of a round to the fewest that kill a target which has just been started. It reports false if even
// all of them do not.
func (r *run) shrinkCrash(ctx context.Context, o *round) bool {
	wait := r.flights.settling
	kills := func(steps json.RawMessage) bool {
		o.in.Case.steps, o.in.Case.until = steps, time.Time{}
		// The first death may be the late effect of the try before. The second is of a target that has just been started.
		var res CaseResult
		for range 2 {
			if !r.going(ctx) {
				return false
			}
			var fault *FaultError
			res, fault = r.attempt(ctx, o.in, r.timing, 2)
			ended := time.Now()
			alive, why := r.survives(ctx, ended.Add(wait))
			if fault != nil || alive {
				return false
			}
			// Most tries do not kill, and need not wait much longer than one that did.
			wait = min(r.flights.settling, 2*time.Since(ended)+r.flights.settling/30)
			res.Findings = nil
			r.blameForDeath(&res, why)
			r.mu.Lock()
			r.bury(ctx, why)
			r.mu.Unlock()
		}
		o.res = res
		o.res.steps = steps
		return true
	}
	// What a generator did beside its sessions, such as shrinking, is only in the whole round.
	if !kills(o.res.steps) && (o.res.steps == nil || !kills(nil)) {
		return false
	}
	if o.res.steps != nil {
		shrink.Minimise(o.res.steps, time.Now().Add(r.timing.Case), kills)
	}
	// The last try may still take effect, and must not be laid on the next round.
	if alive, why := r.survives(ctx, r.flights.settled()); !alive {
		r.mu.Lock()
		r.bury(ctx, why)
		r.mu.Unlock()
	}
	return true
}
