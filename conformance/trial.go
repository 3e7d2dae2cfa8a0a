package conformance

import (
	"context"
	"slices"
)

// Try runs an experiment with a T of its own, and returns the result without touching the case's. Several goroutines may call it.
func (t *T) Try(run func(context.Context, *T)) CaseResult {
	c := *t.inst.Case
	c.Run, c.Explores, c.Lasts = run, false, 0
	res, fault := t.env.shared(t.ctx, Instance{&c, t.inst.Version}, t.timing, t.attempt)
	if fault != nil {
		t.trialFault.Store(fault)
	}
	return res
}

// Adopt makes findings of [T.Try] the case's own, with that trial's transcript in place of the case's.
func (t *T) Adopt(trial CaseResult, findings ...Finding) {
	for _, f := range findings {
		t.Step()
		t.add(Break{Law: f.Law, Reason: f.Reason, Expected: f.Expected, Seen: f.Seen, Timed: f.Timed, Symptom: f.Symptom}, f.Verdict)
	}
	t.explain = trial.explain
	t.record.mu.Lock()
	defer t.record.mu.Unlock()
	t.record.records = slices.Clone(trial.Transcript)
}
