package conformance

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance/internal/confirm"
	"github.com/assay/assay/conformance/internal/crash"
	"github.com/assay/assay/conformance/internal/evidence"
	"github.com/assay/assay/conformance/internal/pool"

	"github.com/assay/assay/conformance/internal/liveness"
	"github.com/assay/assay/spec"
)

// An Explanation is the result of follow-up tests that diagnose a finding; see [T.Explain].
type Explanation struct {
	Symptom Symptom
	// Law is the law that is really broken, if the failure also occurs without the feature that the case tests; empty: the finding's law.
	Law      string
	Exchange []Record // the shortest exchange that shows the symptom; nil: the case's transcript
}

// Explain registers a function that diagnoses the case's deviations. Once the verdict is confirmed, it is called for each of them, with a
// new T. It cannot change the verdict.
func (t *T) Explain(explain func(*T, Finding) Explanation) { t.shown.explain = explain }

// CanRevive reports whether the target can be restarted, so that a function passed to [T.Explain] may crash it. It turns false when the
// run's time for finding the triggers of crashes is used up.
func (t *T) CanRevive() bool { return t.server.canRevive() }

// Killed reports whether the target has stopped responding, and restarts it if so. While a crash is explained, another crash does not
// count. Call it only if [T.CanRevive] is true.
func (t *T) Killed() bool { return t.server.killed() }

// An origin is the case that a result stems from.
type origin struct {
	Instance
	explain func(*T, Finding) Explanation
	crash   *crash.Report // of its testee or adapter
}

func originOf(res CaseResult) origin {
	from, _ := res.Origin.(origin)
	return from
}

// explained returns res with the explanations that its case offers.
func (r *run) explained(ctx context.Context, res CaseResult) CaseResult {
	// A load test counts unrelated things, and no short exchange repeats it.
	from := originOf(res)
	if from.explain == nil || from.Case.Lasts > 0 || res.OutOfTime || !res.Verdict.Deviation() && res.Verdict != Blocked {
		return res
	}
	c := *from.Case
	c.Explores = true // for its longer deadline
	c.Run = func(_ context.Context, t *T) {
		if r.cfg.Revive != nil && r.cfg.For == 0 {
			t.server.expendable, t.server.diesAfter = true, res.DiesAfter
		}
		for i, f := range res.Findings {
			if f.Verdict.Deviation() && !isEffectOfDeath(f) {
				t.server.soughtCrash, t.server.triggerKnown = f.Crash, false
				if i > 0 && f.Kind == SymptomCrash && t.CanRevive() {
					t.Killed() // by the experiments for an earlier finding
				}
				// An experiment that is interrupted shows nothing, which would be taken for the absence of the symptom.
				if e := r.explainFinding(t, res, f); ctx.Err() == nil {
					r.apply(&res, &res.Findings[i], e)
					t.server.triggerKnown = res.Findings[i].When != "" // its script is worth a few more restarts
					reported := r.cfg.Out != "" || r.cfg.Keep != ""
					if t.shown.reproduce != nil && reported && !res.Provisional && !r.cfg.Target.Reference() {
						r.programs.Make(t.ctx, &res, res.Findings[i], t.shown.reproduce)
					}
				}
			}
		}
	}
	if res.Crash() != "" {
		defer r.health.Triggers.Spend()()
	}
	defer r.markRunning(res.ID)()
	done := r.health.Use(ctx)
	end := r.health.Suspects.Begin(res.ID)
	_, fault := r.perform(ctx, Instance{&c, from.Version}, r.timing, 1)
	end(liveness.Unknown)
	done()
	r.noteFault(fault)
	if r.health.HasDied() && r.health.Dead() == "" {
		r.health.Check(ctx)
	}
	for _, f := range res.Findings {
		if f.Checked != "" && !slices.ContainsFunc(res.Findings, func(g Finding) bool { return g.Law == f.Checked }) {
			res.Laws = slices.DeleteFunc(slices.Clone(res.Laws), func(law string) bool { return law == f.Checked })
		}
		if !slices.Contains(res.Laws, f.Law) {
			res.Laws = append(slices.Clip(res.Laws), f.Law)
		}
	}
	return evidence.Masked(res, r.masker)
}

// explainFinding explains f once more on a restarted target, if another case has killed the target under the experiments.
func (r *run) explainFinding(t *T, res CaseResult, f Finding) Explanation {
	explain := func() Explanation {
		t.shown.reproduce = nil
		return originOf(res).explain(t, f)
	}
	survived := t.server.Survival()
	e := explain()
	kills := slices.ContainsFunc(res.Findings, func(f Finding) bool { return f.Kind == SymptomCrash })
	if !kills && !survived() && r.health.Going(t.ctx) {
		return explain()
	}
	return e
}

func (r *run) apply(res *CaseResult, f *Finding, e Explanation) {
	if e.Symptom.Crash == f.Crash {
		f.Symptom = e.Symptom
	}
	for i, other := range res.Findings {
		if f.Check == crash.Check && isEffectOfDeath(other) {
			res.Findings[i].Symptom = f.Symptom
		}
	}
	// A weaker law could not carry the verdict.
	if law, ok := r.laws.Law(e.Law); ok && law.ID != f.Law && (law.Level == spec.Must || string(law.Level) == f.Level) {
		f.Checked, f.Law, f.Level = f.Law, law.ID, string(law.Level)
	}
	if _, known := res.Minimal[f.Headline]; e.Exchange != nil && !known {
		evidence.Exhibit(res, f.Headline, slices.Clone(e.Exchange))
	}
}

// Exhibit attaches the shortest exchange for the findings with that headline, for a case that has found it by itself. The first
// exchange also becomes the case's transcript.
func (t *T) Exhibit(headline string, exchange []Record) {
	if t.shown.minimal == nil {
		t.shown.minimal = map[string][]Record{}
		t.Adopt(CaseResult{Transcript: exchange})
	}
	t.shown.minimal[headline] = slices.Clone(exchange)
}

// confirmed explains a result whose verdict has held, and counts its causes.
func (r *run) confirmed(ctx context.Context, res CaseResult) CaseResult {
	seen := confirm.CausesOf(res, false)
	res = r.explained(ctx, res)
	if confirm.Accuses(res) {
		r.causes.Add(append(seen, confirm.CausesOf(res, true)...))
	}
	return res
}

// knownCause returns a suspect as final if other cases have established its faults. One symptom may have many causes, so it is the
// experiments of its explanation that have to arrive at a known one.
func (r *run) knownCause(ctx context.Context, first CaseResult, explaining pool.Slots) (CaseResult, bool) {
	from := originOf(first)
	if from.explain == nil || !confirm.Accuses(first) || first.Reused || !r.health.Going(ctx) {
		return first, false
	}
	// Only a repeat with a longer deadline tells "late" from "never". The experiments have the usual ones, which a busy target misses.
	if confirm.MissedPromise(first) || first.CutShort || confirm.Timed(first) && r.throttle.BehindSince(first.Clocked) {
		return first, false
	}
	// The repeat of a silence is long, and that of a case which runs alone holds up the run. So experiments are worth a try there.
	familiar := r.causes.Established(confirm.CausesOf(first, false))
	if !familiar && !(from.Case.Alone && confirm.Silent(first)) {
		return first, false
	}
	defer explaining.Take()()
	restarts := r.health.Restarts()
	first.Findings, first.Provisional = slices.Clone(first.Findings), true
	res := r.explained(ctx, first)
	untried := slices.ContainsFunc(res.Findings, func(f Finding) bool { return f.Verdict.Deviation() && !f.Conditional })
	if !familiar && untried || !r.causes.Established(confirm.CausesOf(res, true)) || ctx.Err() != nil || !r.outlived(ctx, res, restarts) {
		return first, false
	}
	res.Notes = append(res.Notes, Note{Key: "confirmation", Value: "not repeated: other cases have confirmed the same cause"})
	return res, true
}
