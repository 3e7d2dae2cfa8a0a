package main

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/report"
)

// findings picks out each defect of a run when its first case ends, so that a log has it even if the run is cut short. The zero value
// picks out none.
type findings struct {
	wanted   bool
	baseline *conformance.Baseline
	cases    []conformance.CaseResult // the first with each headline
	defects  int
}

// announce asks for the defects that a baseline does not list. It may be nil.
func (f *findings) announce(known *conformance.Baseline) { f.wanted, f.baseline = true, known }

// add takes a case that has ended, and returns a line for each defect that it is the first to show.
func (f *findings) add(c conformance.CaseResult) (lines []string) {
	if !f.wanted || c.Verdict != conformance.Fail && c.Verdict != conformance.Lax || !slices.ContainsFunc(c.Findings, f.isNew) {
		return nil
	}
	f.cases = append(f.cases, c)
	// The report's own grouping decides, so that one fault with several headlines is one line.
	defects := defectsOf(&conformance.Result{Cases: f.cases})
	for _, d := range defects {
		if len(defects) > f.defects && slices.Equal(d.Cases, []string{c.ID}) {
			lines = append(lines, "found: "+strings.ToUpper(string(d.Verdict))+" "+report.Line(d.Headline))
		}
	}
	f.defects = max(f.defects, len(defects))
	return lines
}

func (f *findings) isNew(found conformance.Finding) bool {
	if !found.Verdict.Deviation() || f.baseline.Knows(found) != baseline.Unlisted {
		return false
	}
	same := func(other conformance.Finding) bool {
		return other.Headline == found.Headline && other.Law == found.Law
	}
	return !slices.ContainsFunc(f.cases, func(c conformance.CaseResult) bool { return slices.ContainsFunc(c.Findings, same) })
}
