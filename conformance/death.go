package conformance

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/internal/search/campaign"
)

// The functions in this file word a death as a finding. Whether a case is to blame for it is decided in package schedule.

// blame makes a death the finding of the case that has caused it.
func (s *supervisor) blame(res CaseResult, d death) CaseResult {
	s.blameForDeath(&res, d.why, d.report)
	// The experiments of an explanation are shorter than the case, whose first frame may have been the fatal one.
	if d.after >= s.timing.Quiet/10 {
		res.DiesAfter = min(d.after+time.Duration(res.Millis)*time.Millisecond+s.timing.Quiet, s.health.Suspects.Settling)
	}
	if s.health.Dead() != "" {
		text := "The blame is unconfirmed, since Assay could not restart the target and try again"
		if len(d.others) > 0 {
			text += "; other suspects, latest first: " + liveness.List(d.others)
		}
		addDoubt(&res.Findings[len(res.Findings)-1], text)
	}
	return res
}

func addDoubt(f *Finding, text string) { f.Seen, f.Doubt = f.Seen+". "+text, text }

const deathReason = "the target must go on serving new connections whatever one client does"

func (s *supervisor) crashLaw() string { return cmp.Or(s.suite.Death, s.suite.Crash) }

func (s *supervisor) deathFinding(symptom Symptom, seen string) Finding {
	law, _ := s.laws.Law(s.crashLaw())
	return Finding{
		Law: law.ID, Level: string(law.Level), Verdict: Fail, Check: crash.Check, Reason: deathReason,
		Expected: "a new connection is served", Seen: seen, Symptom: symptom,
	}
}

// blameForDeath makes a death the finding of a case. report is nil unless the process has crashed.
func (s *supervisor) blameForDeath(res *CaseResult, why string, report *crash.Report) {
	name, _, _ := strings.Cut(campaign.WithoutRound(res.ID), "@")
	death := s.deathFinding(crash.Unkeyed("").For("("+res.Title+")"),
		fmt.Sprintf("the target no longer answers a new connection, at last within %s: %s", s.timing.Scaled(liveness.Patience).Reply, why))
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
		res.Output = s.crashOutput(report)
	} else {
		res.Output = s.keptOutput()
		s.health.Blamed.Store(true)
	}
	// What did not come from a target that is dead is no finding of its own, and that it is dead is said once.
	res.Findings = slices.DeleteFunc(res.Findings, func(f Finding) bool { return f.Timed || f.Law == death.Law })
	for i := range res.Findings {
		// The finding moves and is not dropped, since baselines list its check.
		if f := &res.Findings[i]; f.Verdict.Deviation() && confirm.DeathMayCause(f.Symptom) {
			f.Checked, f.Law, f.Level, f.Symptom = f.Law, death.Law, death.Level, death.Symptom
		}
	}
	res.Findings = append(res.Findings, death)
	if res.ReplaySteps == nil {
		res.ReplaySteps = crashSteps(*res)
	}
	res.Verdict, res.Reason, res.OutOfTime = Fail, deathReason, false
	*res = evidence.Masked(*res, s.masker)
}

func (s *supervisor) crashOutput(c *crash.Report) []string {
	return s.maskedOutput(strings.Join(c.Output, "\n"))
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
