package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/campaign"
	"github.com/assay/assay/conformance/internal/crash"
	"github.com/assay/assay/conformance/internal/evidence"
	"github.com/assay/assay/conformance/internal/liveness"
)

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
			res.Denied = true
			return true
		}
		// After a repeat the process has lived for one case only, so that the control is short.
		if r.health.Dead() != "" || len(others) == 0 && (repeated || r.health.OutlivedWhenIdle()) {
			report := r.health.LastCrash()
			if r.health.DiesWhenIdle(ctx) {
				res.Verdict, res.Reason, res.Findings = Inconclusive, r.health.Dead(), nil
				return true
			}
			if ctx.Err() != nil {
				return false
			}
			r.blameForDeath(res, why, report)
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
	addDoubt(&res.Findings[len(res.Findings)-1], text)
}

func addDoubt(f *Finding, text string) { f.Seen, f.Doubt = f.Seen+". "+text, text }

const deathReason = "the target must go on serving new connections whatever one client does"

func (r *run) deathFinding(symptom Symptom, seen string) Finding {
	law, _ := r.laws.Law(r.crashLaw())
	return Finding{
		Law: law.ID, Level: string(law.Level), Verdict: Fail, Check: crash.Check, Reason: deathReason,
		Expected: "a new connection is served", Seen: seen, Symptom: symptom,
	}
}

// blameForDeath makes a death the finding of a case. report is nil unless the process has crashed.
func (r *run) blameForDeath(res *CaseResult, why string, report *crash.Report) {
	name, _, _ := strings.Cut(campaign.WithoutRound(res.ID), "@")
	death := r.deathFinding(crash.Unkeyed("").For("("+res.Title+")"),
		fmt.Sprintf("the target no longer answers a new connection, at last within %s: %s", r.timing.Scaled(liveness.Patience).Reply, why))
	// The title of a generator says how Assay works, and nothing about the input. Earlier baselines list the death by it.
	if c := originOf(*res).Case; c != nil && (c.Explores || c.Last) {
		generator := path.Join(path.Base(path.Dir(name)), path.Base(name))
		death.Symptom = death.After(Symptom{Headline: death.Headline}).For("on random input (" + generator + ")")
	}
	// Without an explanation nothing says that two cases bring the target down in the same way.
	death.Cause = "crash in " + name
	death.Monitored = originOf(*res).Case != nil && originOf(*res).Case.Monitored
	if report != nil {
		death.Symptom, death.Seen = report.Symptom().After(death.Symptom), "the process crashed ("+report.Status+")"
		res.Output = r.crashOutput(report)
	} else {
		res.Output = r.keptOutput()
		r.health.Blamed.Store(true)
	}
	// What did not come from a target that is dead is no finding of its own, and that it is dead is said once.
	res.Findings = slices.DeleteFunc(res.Findings, func(f Finding) bool { return f.Timed || f.Law == death.Law })
	for i := range res.Findings {
		// The finding moves and is not dropped, since baselines list its check.
		if f := &res.Findings[i]; f.Verdict.Deviation() && crash.MayCause(f.Symptom) {
			f.Checked, f.Law, f.Level, f.Symptom = f.Law, death.Law, death.Level, death.Symptom
		}
	}
	res.Findings = append(res.Findings, death)
	if res.ReplaySteps == nil {
		res.ReplaySteps = crashSteps(*res)
	}
	res.Verdict, res.Reason, res.OutOfTime = Fail, deathReason, false
	*res = evidence.Masked(*res, r.masker)
}

// isEffectOfDeath reports whether blameForDeath has moved a finding.
func isEffectOfDeath(f Finding) bool { return f.Kind == SymptomCrash && f.Checked != "" }

// crashSteps returns what to play again to see the target die; nil: the whole round.
func crashSteps(c CaseResult) json.RawMessage {
	if c.Played == nil {
		return c.ReplaySteps
	}
	steps, _ := json.Marshal(c.Played) // nil on an error
	return steps
}
