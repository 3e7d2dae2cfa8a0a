package baseline

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance/result"
)

func TestOnlyAnEntryOfADeathExcusesAnUntracedCrash(t *testing.T) {
	crashed := func(key string) result.CaseResult {
		f := result.Finding{Law: "STOMP-DISCONNECT-004", Verdict: result.Fail, Symptom: result.Symptom{Crash: key}}
		return result.CaseResult{ID: "stomp/process/" + key, Verdict: result.Fail, Findings: []result.Finding{f}}
	}
	cases := []result.CaseResult{{ID: "listed", Verdict: result.Pass}, crashed("a"), crashed("b")}
	for checks, wantNew := range map[string]int{"STOMP-DISCONNECT-004#0": 1, "STOMP-DISCONNECT-004#serves-others": 1, "STOMP-BODY-007#0": 2} {
		b := Baseline{Entries: []BaselineEntry{{Case: "listed", Verdict: result.Fail, Checks: checks}}}
		if got := b.Compare(cases, time.Time{}, false).New; len(got) != wantNew {
			t.Errorf("%s: new are %v, want %d", checks, got, wantNew)
		}
	}
}
