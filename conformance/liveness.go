package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/campaign"
	"github.com/assay/assay/conformance/internal/liveness"
	"github.com/assay/assay/conformance/internal/neterr"
)

// settlingTime is how long after its last frame a target may still die of it. What runs inside this process, or anew for each
// case, has none.
func (r *run) settlingTime() time.Duration {
	if r.suite.Alive == nil || r.suite.Clients || r.cfg.Target.Reference() || r.cfg.Target.Address == "" || r.cfg.Adapter != nil {
		return 0
	}
	return r.timing.Close / 2
}

// ping runs the suite's health check. The check with the longest deadlines also retries a refused connection.
func (r *run) ping(ctx context.Context, scale float64, attempt int) (alive bool, why string) {
	in := Instance{Case: &Case{ID: r.suite.Name + "/alive", Run: r.suite.Alive, Reuses: true, healthCheck: true}}
	began := time.Now()
	for pause := 10 * time.Millisecond; ; pause *= 2 {
		end := r.health.Suspects.Begin("")
		res, fault := r.perform(ctx, in, r.timing.Scaled(scale), attempt)
		end(outcomeOf(res))
		alive = fault == nil && res.Verdict == Pass
		if alive || scale < liveness.Patience || ctx.Err() != nil {
			return alive, res.Reason
		}
		left := r.refusalPatience(res) - time.Since(began)
		if left <= 0 {
			r.keepOutput(res)
			return false, res.Reason
		}
		select {
		case <-time.After(min(pause, left)):
		case <-ctx.Done():
		}
	}
}

// refusalPatience returns for how long a health check that has failed in this way is repeated. A target at its limit of connections turns
// new ones away at once, until it has noticed that the last case has closed its own. A longer wait would let a supervisor hide a crash.
func (r *run) refusalPatience(failed CaseResult) time.Duration {
	switch {
	case r.suite.Clients || len(failed.Transcript) == 0 || neterr.Refused(failed.DialError):
		return 0
	case failed.Unreached || slices.ContainsFunc(failed.Transcript, func(r Record) bool { return r.Dir == "<" }):
		return r.timing.Reply // it has said no, in the handshake of its transport or later
	}
	return r.timing.Quiet // a port forwarder also closes without a word, when nothing listens behind it
}

// keepOutput remembers what the process printed that made a probe or a health check fail, before a restart replaces it.
func (r *run) keepOutput(failed CaseResult) {
	output := failed.Output
	if output == nil && r.cfg.Output != nil {
		text := r.cfg.Output()
		if r.maskOutput != nil {
			text = r.maskOutput(text)
		}
		output = splitLines(r.masker.Text(text))
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lastOutput = output
}

func (r *run) keptOutput() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.lastOutput)
}

func outcomeOf(c CaseResult) liveness.Outcome {
	switch {
	case c.Verdict == Pass:
		return liveness.Passed
	case c.Unreached:
		return liveness.NotConnected
	}
	return liveness.Unknown
}

// performAside runs the probe or the cleanup. They pass whatever they meet, so their pass does not prove the target alive.
func (r *run) performAside(ctx context.Context, in Instance, timing Timing) (CaseResult, *FaultError) {
	defer r.health.Use(ctx)()
	end := r.health.Suspects.Begin(in.ID())
	res, fault := r.perform(ctx, in, timing, 1)
	r.noteFault(fault)
	switch {
	case len(res.Transcript) == 0:
		end(liveness.SentNothing)
	case res.Unreached:
		end(liveness.NotConnected)
	default:
		end(liveness.Unknown)
	}
	return res, fault
}

func (r *run) noteFault(fault *FaultError) {
	if fault != nil {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.faults = append(r.faults, fault)
	}
}

// killer reports whether an instance that just ran, and no other, left the target unable to answer, and makes that its finding.
// Where the target can be restarted and an earlier case may have done it, the instance must kill it again; res is then that attempt.
func (r *run) killer(ctx context.Context, in Instance, res *CaseResult) bool {
	var until time.Time
	if r.chosen == 1 {
		until = r.health.Suspects.Settled() // no later case would notice
	}
	return r.killerBy(ctx, in, res, until)
}

// killerBy is killer for a target that may take until then to die.
func (r *run) killerBy(ctx context.Context, in Instance, res *CaseResult, until time.Time) bool {
	if r.suite.Death == "" {
		return false
	}
	for repeated := false; ; repeated = true {
		ended := time.Now()
		alive, why := r.health.Survives(ctx, until)
		if alive {
			return false
		}
		delay := r.lateDeath(ended, *res)
		others := slices.DeleteFunc(r.health.Suspects.IDs(), func(id string) bool { return id == in.ID() })
		ofWear := r.health.DeathsOfWear()
		r.health.MarkDead(ctx, why)
		if ctx.Err() != nil {
			return false
		}
		if r.health.DeathsOfWear() > ofWear {
			res.Verdict, res.Reason, res.Findings = Inconclusive, r.health.Wear(), nil
			return true
		}
		// After a repeat the process has lived for one case only, so that the control is short.
		if r.health.Dead() != "" || len(others) == 0 && (repeated || r.health.OutlivedWhenIdle()) {
			if r.health.DiesWhenIdle(ctx) {
				res.Verdict, res.Reason, res.Findings = Inconclusive, r.health.Dead(), nil
				return true
			}
			if ctx.Err() != nil {
				return false
			}
			r.blameForDeath(res, why)
			r.qualifyBlame(res, others)
			res.DiesAfter = delay
			return true
		}
		*res, _ = r.attempt(ctx, attempt{in: in, number: res.Attempts + 1})
		until = r.health.Suspects.Settled()
	}
}

// lateDeath returns how long the experiments of an explanation have to wait for a death that came after the case had ended. They are
// shorter than the case, whose first frame may have been the fatal one.
func (r *run) lateDeath(ended time.Time, res CaseResult) time.Duration {
	after := r.health.DiedAfter(ended)
	if after < r.timing.Quiet/10 {
		return 0
	}
	return min(after+time.Duration(res.Millis)*time.Millisecond+r.timing.Quiet, r.health.Suspects.Settling)
}

// qualifyBlame says what a blame is worth that no restart has confirmed.
func (r *run) qualifyBlame(res *CaseResult, others []string) {
	if r.health.Dead() == "" {
		return
	}
	text := "The blame is unconfirmed, since Assay could not restart the target and try again"
	if len(others) > 0 {
		text += "; other suspects, latest first: " + liveness.List(others)
	}
	blame := &res.Findings[len(res.Findings)-1]
	blame.Seen, blame.Doubt = blame.Seen+". "+text, text
}

const deathCheck = "serves-others"

const deathReason = "the target must go on serving new connections whatever one client does"

func (r *run) blameForDeath(res *CaseResult, why string) {
	law, _ := r.laws.Law(r.suite.Death)
	name, _, _ := strings.Cut(campaign.WithoutRound(res.ID), "@")
	// What did not come from a target that is dead is no finding of its own, and that it is dead is said once.
	res.Findings = slices.DeleteFunc(res.Findings, func(f Finding) bool { return f.Timed || f.Law == law.ID })
	res.Findings = append(res.Findings, Finding{
		Law: law.ID, Level: string(law.Level), Verdict: Fail, Check: deathCheck, Reason: deathReason, Expected: "a new connection is served",
		Seen:      fmt.Sprintf("the target no longer answers a new connection, at last within %s: %s", r.timing.Scaled(liveness.Patience).Reply, why),
		Monitored: originOf(*res).Case != nil && originOf(*res).Case.Monitored,
		// Without an explanation nothing says that two cases bring the target down in the same way.
		Symptom: Symptom{Kind: SymptomCrash, Consequence: Crashes, Headline: "Stops serving all clients", Cause: "crash in " + name}.For("(" + res.Title + ")"),
	})
	if res.ReplaySteps == nil {
		res.ReplaySteps = crashSteps(*res)
	}
	res.Verdict, res.Reason, res.Output = Fail, deathReason, r.keptOutput()
	res.OutOfTime = false
	r.health.Blamed.Store(true)
}

// crashSteps returns what to play again to see the target die; nil: the whole round.
func crashSteps(c CaseResult) json.RawMessage {
	if c.Played == nil {
		return c.ReplaySteps
	}
	steps, _ := json.Marshal(c.Played) // nil on an error
	return steps
}
