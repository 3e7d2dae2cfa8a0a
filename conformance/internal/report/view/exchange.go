package view

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/wireview"
)

const maxSteps = 16

// exchange returns the least that shows a finding, without successful logins and synchronisation, and the names that it shortened.
func exchange(d Deviation) ([]wireview.Step, *wireview.Abbreviator) {
	_, minimal := d.Case.Minimal[d.Finding.Headline]
	records := d.records()
	if !d.HasProgram() {
		records = wireview.WithoutChunkSizes(records)
	}
	steps := wireview.WithoutRoutine(wireview.Steps(records, minimal), d.Finding.Evidence, d.Finding.Law)
	at := d.mark(steps)
	if n := len(steps) - maxSteps; n > 0 && steps[0].Conn != ScheduleConn && !d.HasProgram() {
		if at >= 0 {
			n = min(n, max(0, at-maxSteps/2))
		}
		steps = steps[n : n+maxSteps]
		if n > 0 {
			steps = slices.Insert(steps, 0, wireview.Step{Dir: "-", Text: plain.Count(n, "earlier record") + " left out"})
		}
	}
	return steps, wireview.Abbreviate(steps)
}

// records returns the exchange of a finding as the result has it.
func (d Deviation) records() []conformance.Record {
	if records, minimal := d.Case.Minimal[d.Finding.Headline]; minimal {
		return records
	}
	return d.Case.Transcript
}
