package conformance

import (
	"context"
	"slices"
	"time"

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
func (t *T) Explain(explain func(*T, Finding) Explanation) { t.explain = explain }

// CanRevive reports whether the target can be restarted, so that a function passed to [T.Explain] may crash it.
func (t *T) CanRevive() bool { return t.explaining != nil && t.explaining.health.Dead() == "" }

// Killed reports whether the target has stopped responding, and restarts it if so. Call it only if [T.CanRevive] is true.
func (t *T) Killed() bool {
	health := &t.explaining.health
	alive, why := health.Survives(t.ctx, time.Now().Add(t.diesAfter))
	if !alive {
		health.MarkDead(t.ctx, why)
	}
	return !alive
}

// explained returns res with the explanations that its case offers.
func (r *run) explained(ctx context.Context, res CaseResult) CaseResult {
	// A load test counts unrelated things, and no short exchange repeats it.
	if res.explain == nil || res.instance.Case.Lasts > 0 || !res.Verdict.Deviation() && res.Verdict != Blocked {
		return res
	}
	c := *res.instance.Case
	c.Explores = true // for its longer deadline
	c.Run = func(_ context.Context, t *T) {
		if r.cfg.Revive != nil && r.cfg.For == 0 {
			t.explaining, t.diesAfter = r, res.diesAfter
		}
		for i, f := range res.Findings {
			if f.Verdict.Deviation() {
				// An experiment that is interrupted shows nothing, which would be taken for the absence of the symptom.
				t.reproduce = nil
				if e := res.explain(t, f); ctx.Err() == nil {
					r.apply(&res, &res.Findings[i], e)
					r.reproduce(t, &res, res.Findings[i])
				}
			}
		}
	}
	end := r.health.Suspects.Begin(res.ID)
	_, fault := r.perform(ctx, Instance{&c, res.instance.Version}, r.timing, 1)
	end(liveness.Unknown)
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
	return res.masked(r.masker)
}

func (r *run) apply(res *CaseResult, f *Finding, e Explanation) {
	f.Symptom = e.Symptom
	// A weaker law could not carry the verdict.
	if law, ok := r.laws.Law(e.Law); ok && law.ID != f.Law && (law.Level == spec.Must || string(law.Level) == f.Level) {
		f.Checked, f.Law, f.Level = f.Law, law.ID, string(law.Level)
	}
	if _, known := res.Minimal[f.Headline]; e.Exchange != nil && !known {
		res.exhibit(f.Headline, slices.Clone(e.Exchange))
	}
}

// Exhibit attaches the shortest exchange for the findings with that headline, for a case that has found it by itself. The first
// exchange also becomes the case's transcript.
func (t *T) Exhibit(headline string, exchange []Record) {
	if t.minimal == nil {
		t.minimal = map[string][]Record{}
		t.Adopt(CaseResult{Transcript: exchange})
	}
	t.minimal[headline] = slices.Clone(exchange)
}
