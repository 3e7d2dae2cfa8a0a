package view

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/sample"
)

func TestARunThatDecidesNothingGivesTheReasonOfAPlayedCase(t *testing.T) {
	unsupported := func(id, reason string, attempts int) conformance.CaseResult {
		return conformance.CaseResult{ID: id, Verdict: conformance.Unsupported, Reason: reason, Attempts: attempts}
	}
	m := Options{}.Join(sample.ResultWith(unsupported("a", "another version", 0), unsupported("b", "another version", 0), unsupported("c", "declined", 1)))
	if got := whyNothingDecided(m.Targets[0]); got != "declined" {
		t.Error(got)
	}
}
