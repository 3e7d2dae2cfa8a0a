package conformance

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
)

// settlingTime is how long after its last frame a target may still die of it. What runs inside this process, or anew for each
// case, has none.
func (r *run) settlingTime() time.Duration {
	if r.suite.Alive == nil || r.suite.Clients || r.cfg.Target.Reference() || r.cfg.Target.Address == "" || r.cfg.Adapter != nil {
		return 0
	}
	return r.timing.Close / 2
}

// answers repeats the shortest dialogue, at most three times, the last with patience, since one that is busy for a while is not dead. It
// says why the target does not manage it.
func (r *run) answers(ctx context.Context) (alive bool, why string) {
	if r.suite.Alive == nil {
		return true, ""
	}
	for n, timing := range []Timing{r.timing, r.timing, r.timing.Scaled(patience)} {
		if alive, why = r.alive(ctx, timing, n+1); alive {
			break
		}
	}
	return alive, why
}

// alive is answers once, with a suite that has such a dialogue.
func (r *run) alive(ctx context.Context, timing Timing, n int) (alive bool, why string) {
	in := Instance{Case: &Case{ID: r.suite.Name + "/alive", Run: r.suite.Alive}}
	began := r.flights.begin("")
	res, fault := r.perform(ctx, in, timing, n)
	r.flights.end(began, res)
	return fault == nil && res.Verdict == Pass, res.Reason
}

// survives is answers at the given time. It asks at growing intervals before, so that an early death is not waited out.
func (r *run) survives(ctx context.Context, until time.Time) (alive bool, why string) {
	for pause := 50 * time.Millisecond; ; pause *= 3 {
		left := time.Until(until)
		if alive, why = r.answers(ctx); !alive || left <= 0 {
			return alive || ctx.Err() != nil, why
		}
		select {
		case <-time.After(min(pause, time.Until(until))):
		case <-ctx.Done():
			return true, ""
		}
	}
}

// checkLife repeats the shortest dialogue now and buries a target that does not manage it.
func (r *run) checkLife(ctx context.Context) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	alive, why := r.answers(ctx)
	if !alive {
		r.bury(ctx, why)
	}
	return alive
}

// checkLifeAtEnd keeps a run from being green if the target dies after the last case, or died earlier of no case that was found.
func (r *run) checkLifeAtEnd(ctx context.Context) {
	if r.flights.settling > 0 && r.going(ctx) {
		if alive, why := r.survives(ctx, r.flights.settled()); !alive {
			r.dead = r.unconfirmedDeath(why)
		}
	}
	if r.dead == "" && !r.deathReported {
		r.dead = r.firstDeath
	}
}

// look watches for a target that has stopped answering: after a row of cases without an answer it
// repeats the shortest dialogue and revives the target or blocks the rest of the run.
func (r *run) look(ctx context.Context, res CaseResult, fault *FaultError) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if fault != nil {
		r.faults = append(r.faults, fault)
	}
	if !res.silent() {
		if res.Verdict == Pass {
			r.doubts = 0
		}
		return
	}
	if r.doubts++; r.doubts < doubtsToLook || r.dead != "" {
		return
	}
	r.doubts = 0
	if alive, why := r.answers(ctx); !alive {
		r.bury(ctx, why)
	}
}

// unconfirmedDeath words a death whose cause is not known. A reason that nobody could act on would be worth nothing, so it names the
// cases that may have done it.
func (r *run) unconfirmedDeath(why string) string {
	text := fmt.Sprintf("%s (%s)", errTargetDead, why)
	if suspects := r.flights.suspects(); suspects != nil {
		text += "; the cause is unconfirmed; suspects, latest first: " + nameSuspects(suspects)
	}
	return text
}

// bury revives a target that no longer answers or ends the run.
func (r *run) bury(ctx context.Context, why string) {
	death := r.unconfirmedDeath(why)
	if r.cfg.Revive != nil && (r.revivals < maxRevivals || r.cfg.For > 0) && ctx.Err() == nil {
		r.revivals++
		if err := r.cfg.Revive(ctx); err == nil {
			if alive, _ := r.answers(ctx); alive {
				if r.flights.restarted(); r.firstDeath == "" {
					r.firstDeath = "the target was restarted, and no case killed it again. Before that: " + death
				}
				return
			}
		}
	}
	r.dead = death
}

// killer reports whether an instance that just ran, and no other, left the target unable to answer, and makes that its finding.
// Where the target can be restarted and an earlier case may have done it, the instance must kill it again; res is then that attempt.
func (r *run) killer(ctx context.Context, in Instance, res *CaseResult) bool {
	if r.suite.Death == "" {
		return false
	}
	var until time.Time
	if r.chosen == 1 {
		until = r.flights.settled() // no later case would notice
	}
	for {
		alive, why := r.survives(ctx, until)
		if alive {
			return false
		}
		others := slices.DeleteFunc(r.flights.suspects(), func(id string) bool { return id == in.ID() })
		r.mu.Lock()
		r.bury(ctx, why)
		r.mu.Unlock()
		if r.whyDead() != "" || len(others) == 0 {
			r.blameForDeath(res, why)
			r.qualifyBlame(res, others)
			return true
		}
		again, fault := r.attempt(ctx, in, r.timing, res.Attempts+1)
		if *res = again; fault != nil {
			r.look(ctx, CaseResult{}, fault)
		}
		until = r.flights.settled()
	}
}

// qualifyBlame says what a blame is worth that no restart has confirmed.
func (r *run) qualifyBlame(res *CaseResult, others []string) {
	if r.whyDead() == "" {
		return
	}
	text := "The blame is unconfirmed, since Assay could not restart the target and try again"
	if len(others) > 0 {
		text += "; other suspects, latest first: " + nameSuspects(others)
	}
	res.Findings[len(res.Findings)-1].Seen += ". " + text
}

const deathReason = "the target must go on serving new connections whatever one client does"

func (r *run) blameForDeath(res *CaseResult, why string) {
	law, _ := r.laws.Law(r.suite.Death)
	name, _, _ := strings.Cut(roundSuffix.ReplaceAllString(res.ID, ""), "@")
	// What did not come from a target that is dead is no finding of its own, and that it is dead is said once.
	res.Findings = slices.DeleteFunc(res.Findings, func(f Finding) bool { return f.Timed || f.Law == law.ID })
	res.Findings = append(res.Findings, Finding{
		Law: law.ID, Level: string(law.Level), Verdict: Fail, Reason: deathReason, Expected: "a new connection is served",
		Seen: fmt.Sprintf("the target no longer answers a new connection, at last within %s: %s", r.timing.Scaled(patience).Reply, why),
		// Without an explanation nothing says that two cases bring the target down in the same way.
		Symptom: Symptom{Kind: SymptomCrash, Consequence: Crashes, Headline: "Stops serving all clients", Cause: "crash in " + name}.For("(" + res.Title + ")"),
	})
	if res.steps == nil {
		res.steps = res.crashSteps()
	}
	res.Verdict, res.Reason, r.deathReported = Fail, deathReason, true
}

func (r *run) whyDead() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.dead
}
