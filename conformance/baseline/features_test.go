package baseline

import (
	"testing"

	"github.com/assay/assay/conformance/result"
)

func TestOnlyALowerLimitIsAChange(t *testing.T) {
	for _, tc := range []struct {
		name, unit         string
		listed             int
		now                result.Limit
		changed, undecided int
	}{
		{name: "a gain", unit: result.UnitBytes, listed: 1000, now: result.Limit{Works: 2000}},
		{name: "a byte less", unit: result.UnitBytes, listed: 1000, now: result.Limit{Works: 999, Fails: 1000}, changed: 1},
		{name: "longer message ids", unit: result.UnitMessages, listed: 44, now: result.Limit{Works: 43, Fails: 44}},
		{name: "fewer messages", unit: result.UnitMessages, listed: 100, now: result.Limit{Works: 94, Fails: 95}, changed: 1},
		{name: "a range around it", unit: result.UnitBytes, listed: 1000, now: result.Limit{Works: 512, Fails: 1024}, undecided: 1},
		{name: "a lower ceiling", unit: result.UnitBytes, listed: 1000, now: result.Limit{Works: 64}, undecided: 1},
	} {
		c := result.CaseResult{ID: "limit", Verdict: result.Info, Feature: &result.Feature{Unit: tc.unit}, Support: &result.Support{Limit: &tc.now}}
		known := Baseline{Limits: map[string]int{c.ID: tc.listed}}
		if d := known.CompareFeatures([]result.CaseResult{c}); len(d.Changed) != tc.changed || len(d.OutOfTime) != tc.undecided {
			t.Errorf("%s: changed %v, undecided %v", tc.name, d.Changed, d.OutOfTime)
		}
	}
}
