package conformance

import (
	"context"
	"strings"
	"sync/atomic"
)

// trials are what the trials of an attempt leave to its own result.
type trials struct {
	fault    atomic.Pointer[FaultError]
	late     lateWaits
	adopted  atomic.Pointer[lateWait] // that of the trial whose findings the case has taken; nil: it does not listen on
	timedOut atomic.Bool              // a doubt of the case is then put down to that
	output   atomic.Pointer[[]string] // of a process that kept one from being judged
}

// maxListeningTrials bounds the connections that stay open, on a target that fails many trials.
const maxListeningTrials = 4

// Try runs a trial: it calls run with a new T and returns the result, without affecting the case's own. It calls run again if this
// process has stood still meanwhile. It is safe for concurrent use.
func (t *T) Try(run func(context.Context, *T)) CaseResult {
	c := *t.inst.Case
	c.Run, c.Explores, c.Lasts = run, false, 0
	return t.try(t.ctx, Instance{&c, t.inst.Version})
}

// TryCase is [T.Try] for another case of the suite, or for any version of one. ctx has to derive from [T.Context]. The result is
// unsupported or blocked if the target lacks what the case needs.
func (t *T) TryCase(ctx context.Context, in Instance) CaseResult {
	if res, unmet := t.env.unmet(in); unmet {
		return res
	}
	return t.try(ctx, in)
}

func (t *T) try(ctx context.Context, in Instance) CaseResult {
	t.children.turn.Started() // the trial may have to wait for it
	c := *in.Case
	c.earlier, in.Case = t.inst.Case.earlier, &c
	listens := t.pace.trialsListen.Load() && !t.pace.Patient() && t.trials.late.count() < maxListeningTrials
	res, fault := t.env.play(ctx, attempt{in: in, timing: t.pace.timing, patience: t.pace.patience, number: t.attempt, listens: listens})
	t.trials.late.add(res)
	if fault != nil {
		t.trials.fault.Store(fault)
	}
	t.found.update(func(f *findings) { f.notes = withUnexplained(f.notes, res.Notes) })
	if res.OutOfTime {
		t.trials.timedOut.Store(true)
	}
	if res.Verdict == Inconclusive && res.Output != nil {
		t.trials.output.Store(&res.Output)
	}
	return res
}

// Adopt adds findings from a [T.Try] to the case, and replaces the case's transcript with that trial's. An answer that the trial still
// listens for becomes one that the case has missed.
func (t *T) Adopt(trial CaseResult, findings ...Finding) {
	for _, f := range findings {
		t.Step()
		t.keep(Break{Law: f.Law, ID: f.Check, Reason: f.Reason, Expected: f.Expected, Seen: f.Seen, Timed: f.Timed, Monitored: f.Monitored, Symptom: f.Symptom}, f.Verdict)
	}
	t.shown.explain, t.shown.output = originOf(trial).explain, strings.Join(trial.Output, "\n")
	t.shown.crash = originOf(trial).crash
	t.record.Replace(trial.Transcript)
	t.trials.adopted.Store(originOf(trial).late)
}
