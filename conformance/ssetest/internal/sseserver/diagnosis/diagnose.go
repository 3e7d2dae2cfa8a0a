// Package diagnosis takes the attempts that the cases of the suite sse-server hand over, and plays simpler exchanges as controls. A
// case's own subject is blamed only if they pass.
package diagnosis

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
)

// A diagnosis is that of one attempt.
type diagnosis struct {
	*check.T
	paused bool // the target or a connection has stood still during a control
}

// Diagnose is [conformance.Suite.Diagnose].
func Diagnose(_ *conformance.T, attempt any) {
	switch a := attempt.(type) {
	case check.Undelivered:
		(&diagnosis{T: a.T}).undelivered(a.Break)
	case check.Damaged:
		a.Break.Symptom = (&diagnosis{T: a.T}).textCause(a)
		a.T.Deviates(a.Break, a.Loose)
	case check.Doubt:
		(&diagnosis{T: a.T}).doubt(a.Slow)
	case check.Passed:
		(&diagnosis{T: a.T}).seekRace(a.Run)
	}
}

// doubt finds out whether separate workers or the age of the server explain why a case is undecided.
func (d *diagnosis) doubt(slow bool) {
	d.suspectWorkersOfMarkers()
	if !slow && !d.Attaches && d.TimeLeft() > 3*d.Timing().Reply {
		basic.SuspectAge(d.T)
	}
}

// An experiment is what came of a control.
type experiment struct {
	trial   conformance.CaseResult // without a verdict if there was no time for it
	failed  bool
	found   conformance.Finding // its first deviation
	suspect string              // what it has that the deviation may need
}

// control plays a simpler exchange. It closes the streams of the case, which might be the cause.
func (d *diagnosis) control(run func(*check.T)) (e experiment) {
	// A case that runs out of time loses its finding.
	if time.Since(d.Began) > d.Timing().Case/2 {
		if d.paused || casecontext.PaceOf(d.Context()).Stalled(d.Began) >= d.Timing().Reply {
			d.OutOfTime("the server or Assay stood still, which left no time to find the cause of a deviation")
		}
		return e
	}
	for _, s := range d.Streams {
		s.Close()
	}
	var played *check.T
	trial, paused := d.Control(func(outwaits bool) conformance.CaseResult {
		return d.Case().Try(check.RunControl(func(t *check.T) {
			played, t.Outwaits = t, outwaits
			run(t)
		}))
	})
	e.trial, d.paused = trial, d.paused || paused
	if i := slices.IndexFunc(trial.Findings, func(f conformance.Finding) bool { return f.Verdict.Deviation() }); i >= 0 {
		e.failed, e.found, e.suspect = true, trial.Findings[i], played.Suspect
	}
	return e
}

// named returns the symptom of an experiment that has failed, by the outcome of the plainer ones.
func (e experiment) named(control triage.Outcome) conformance.Symptom {
	return narrowed(e.found.Symptom, control, e.suspect)
}

// narrowed returns a symptom with its condition. A rare fault can pass every control by luck, so the bare symptom explains it if another
// case finds that.
func narrowed(bare conformance.Symptom, control triage.Outcome, suspect string) conformance.Symptom {
	s := triage.Narrowed(bare, triage.Beside(control, suspect))
	if s.Headline == bare.Headline {
		return s
	}
	return s.After(bare)
}
