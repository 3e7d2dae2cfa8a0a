package conformance

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/spec"
)

// An explainer plays the experiments that name the causes of findings, and makes the programs that show them.
type explainer struct {
	*player
	programs evidence.Programs
}

// explainable reports whether a result has deviations for which its case offers experiments. A load test counts unrelated things, and
// no short exchange repeats it.
func explainable(res CaseResult) bool {
	from := originOf(res)
	return from.explain != nil && from.Case.Lasts == 0 && !res.OutOfTime && res.Unconfirmed == "" && res.Verdict.Deviation()
}

// explained returns res with the explanations that its case offers.
func (x *explainer) explained(ctx context.Context, res CaseResult) CaseResult {
	if !explainable(res) || x.health.HangsForGood() {
		return res
	}
	// Where the target can be restarted, an experiment may be meant to hang it.
	if x.cfg.Revive == nil {
		var done func()
		ctx, done = x.health.WhileAnswering(ctx)
		defer done()
	}
	from := originOf(res)
	c := *from.Case
	c.Explores = true // for its longer deadline
	c.Run = func(_ context.Context, t *T) {
		if x.cfg.Revive != nil && x.cfg.For == 0 {
			t.server.expendable, t.server.diesAfter = true, res.DiesAfter
		}
		for i, f := range res.Findings {
			if f.Verdict.Deviation() && !isEffectOfDeath(f) {
				t.server.soughtCrash, t.server.triggerKnown = f.Crash, false
				if i > 0 && f.Kind == SymptomCrash && t.CanRevive() {
					t.Killed() // by the experiments for an earlier finding
				}
				// An experiment that is interrupted shows nothing, which would be taken for the absence of the symptom.
				if e := x.explainFinding(t, res, f); ctx.Err() == nil {
					x.apply(&res, &res.Findings[i], e)
					t.server.triggerKnown = res.Findings[i].When != "" // its script is worth a few more restarts
					reported := x.cfg.Out != "" || x.cfg.Keep != ""
					if t.shown.reproduce != nil && reported && !res.Provisional && !x.cfg.Target.Reference() {
						x.programs.Make(t.ctx, &res, res.Findings[i], t.shown.reproduce)
					}
				}
			}
		}
	}
	if res.Crash() != "" {
		defer x.health.Triggers.Spend()()
	}
	defer x.markRunning(res.ID)()
	done := x.health.Use(ctx)
	end := x.health.Suspects.Begin(res.ID)
	_, fault := x.perform(ctx, Instance{&c, from.Version}, x.timing, 1)
	end(liveness.Unknown)
	done()
	x.noteFault(fault)
	if x.health.HasDied() && x.health.Dead() == "" {
		x.health.Check(ctx)
	}
	for _, f := range res.Findings {
		if f.Checked != "" && !slices.ContainsFunc(res.Findings, func(g Finding) bool { return g.Law == f.Checked }) {
			res.Laws = slices.DeleteFunc(slices.Clone(res.Laws), func(law string) bool { return law == f.Checked })
		}
		if !slices.Contains(res.Laws, f.Law) {
			res.Laws = append(slices.Clip(res.Laws), f.Law)
		}
	}
	return evidence.Masked(res, x.masker)
}

// explainFinding explains f once more on a restarted target, if another case has killed the target under the experiments.
func (x *explainer) explainFinding(t *T, res CaseResult, f Finding) Explanation {
	explain := func() Explanation {
		t.shown.reproduce = nil
		return originOf(res).explain(t, f)
	}
	survived := t.server.Survival()
	e := explain()
	kills := slices.ContainsFunc(res.Findings, func(f Finding) bool { return f.Kind == SymptomCrash })
	if !kills && !survived() && x.health.Going(t.ctx) {
		return explain()
	}
	return e
}

func (x *explainer) apply(res *CaseResult, f *Finding, e Explanation) {
	if e.Symptom.Crash == f.Crash {
		f.Symptom = e.Symptom
	}
	for i, other := range res.Findings {
		if f.Check == crash.Check && isEffectOfDeath(other) {
			res.Findings[i].Symptom = f.Symptom
		}
	}
	// A weaker law could not carry the verdict.
	if law, ok := x.laws.Law(e.Law); ok && law.ID != f.Law && (law.Level == spec.Must || string(law.Level) == f.Level) {
		f.Checked, f.Law, f.Level = f.Law, law.ID, string(law.Level)
	}
	if _, known := res.Minimal[f.Headline]; e.Exchange != nil && !known {
		evidence.Exhibit(res, f.Headline, slices.Clone(e.Exchange))
	}
}
