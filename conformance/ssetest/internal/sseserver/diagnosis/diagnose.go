// Package diagnosis takes the attempts that the cases of the suite sse-server hand over, and plays simpler exchanges as controls. A
// case's own subject is blamed only if they pass.
package diagnosis

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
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
		a.Break.Symptom = (&diagnosis{T: a.T}).textCause(a.Before, a.After, a.Break.Symptom)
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

// control runs a simpler experiment, and returns its first deviation if it has one. It closes the case's streams, which might
// be the cause.
func (d *diagnosis) control(run func(*check.T)) (trial conformance.CaseResult, found conformance.Finding, failed bool) {
	// A case that runs out of time loses its finding.
	late := time.Since(d.Began) > d.Timing().Case/2
	if late && d.paused {
		d.OutOfTime("the server stood still, which left no time to find the cause of a deviation")
	}
	if late || d.IsControl {
		return trial, found, false
	}
	for _, s := range d.Streams {
		s.Close()
	}
	trial, paused := d.Control(func(outwaits bool) conformance.CaseResult {
		return d.Case().Try(check.RunControl(func(c *check.T) {
			c.Outwaits = outwaits
			run(c)
		}))
	})
	d.paused = d.paused || paused
	i := slices.IndexFunc(trial.Findings, func(f conformance.Finding) bool { return f.Verdict.Deviation() })
	if i < 0 {
		return trial, found, false
	}
	return trial, trial.Findings[i], true
}
