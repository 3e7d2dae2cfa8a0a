package report_test

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
)

func TestMemoryGrowsNoFasterThanTheResults(t *testing.T) {
	allocated := func(runs int) uint64 {
		var results []*conformance.Result
		for i := range runs {
			f := conformance.Finding{Verdict: conformance.Fail, Symptom: conformance.Symptom{Headline: fmt.Sprint("Defect ", i)}}
			c := conformance.CaseResult{ID: fmt.Sprint("a/b/", i), Verdict: conformance.Fail, Findings: []conformance.Finding{f}}
			results = append(results, &conformance.Result{Cases: []conformance.CaseResult{c}})
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		m := report.Join(nil, results...)
		if got := len(m.Defects(m.Targets[0])); got != runs {
			t.Fatalf("%d defects, want %d", got, runs)
		}
		runtime.ReadMemStats(&after)
		return after.TotalAlloc - before.TotalAlloc
	}
	if few, many := allocated(300), allocated(3000); many > 20*few {
		t.Errorf("ten times the runs allocate %d times as much", many/few)
	}
}
