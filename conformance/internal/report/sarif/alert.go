package sarif

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/owenrumney/go-sarif/v3/pkg/report/v210/sarif"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/spec"
)

// alertKey is the only fingerprint by which GitHub follows an alert from one upload to the next.
const alertKey = "primaryLocationLineHash"

func alertID(key string, occurrence int) string {
	return fmt.Sprintf("%.8x:%d", sha256.Sum256([]byte(key)), occurrence)
}

// sarifOutcome adds an error to a red run that has none: code-scanning views do not look at the exit code.
func sarifOutcome(run *sarif.Run, t *view.Target) {
	if t.Exit == conformance.ExitHeld || slices.ContainsFunc(run.Results, func(r *sarif.Result) bool { return r.Level == sarif.LevelError }) {
		return
	}
	const id = "ASSAY-OUTCOME"
	d := view.Deviation{
		Target: t, Case: view.Case{CaseResult: conformance.CaseResult{ID: "outcome"}},
		Finding: conformance.Finding{Verdict: conformance.Inconclusive, Reason: view.ExitSentence(t)},
		Law:     spec.Law{Title: "The run is incomplete or its baseline is stale", Statement: "A run decides its cases and matches its baseline."},
	}
	result := sarifResult(id, len(run.Tool.Driver.Rules), d).WithLevel(sarif.LevelError)
	result.PartialFingerprints[alertKey] = alertID(id, 1)
	run.Tool.Driver.AddRule(sarifRule(id, d))
	run.AddResult(result)
}
