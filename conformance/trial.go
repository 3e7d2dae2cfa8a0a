package conformance

import (
	"context"
	"slices"
	"strings"
)

// Try runs a trial: it calls run with a new T and returns the result, without affecting the case's own. It is safe for concurrent use.
func (t *T) Try(run func(context.Context, *T)) CaseResult {
	t.turn.started() // the trial may have to wait for it
	c := *t.inst.Case
	c.Run, c.Explores, c.Lasts = run, false, 0
	res, fault := t.env.shared(t.ctx, Instance{&c, t.inst.Version}, t.timing, t.attempt)
	if fault != nil {
		t.trialFault.Store(fault)
	}
	if res.Verdict == Inconclusive && res.Output != nil {
		t.trialOutput.Store(&res.Output)
	}
	return res
}

// Adopt adds findings from a [T.Try] to the case, and replaces the case's transcript with that trial's.
func (t *T) Adopt(trial CaseResult, findings ...Finding) {
	for _, f := range findings {
		t.Step()
		t.add(Break{Law: f.Law, Reason: f.Reason, Expected: f.Expected, Seen: f.Seen, Timed: f.Timed, Monitored: f.Monitored, Symptom: f.Symptom}, f.Verdict)
	}
	t.explain, t.output = trial.explain, strings.Join(trial.Output, "\n")
	t.record.mu.Lock()
	defer t.record.mu.Unlock()
	t.record.records = slices.Clone(trial.Transcript)
}
