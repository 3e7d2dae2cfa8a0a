package baseline

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance/result"
)

func measuring(v result.Verdict, works, fails int) []result.CaseResult {
	c := deviating("p/ring", v)
	c.Support = &result.Support{Status: result.SupportMeasured, Limit: &result.Limit{Works: works, Fails: fails}}
	return []result.CaseResult{c}
}

func TestAMeasuredLimitBelongsToTheBaseline(t *testing.T) {
	for _, v := range []result.Verdict{result.Info, result.Lax} {
		b := (&Baseline{Limits: map[string]int{"other/limit": 7}}).Update("x", measuring(v, 200, 201))
		if b.Limits["p/ring"] != 200 || b.Limits["other/limit"] != 7 {
			t.Fatalf("limits %v", b.Limits)
		}
		for _, c := range []struct{ works, fails, exit int }{
			{200, 201, result.ExitHeld},
			{170, 171, result.ExitHeld},
			{400, 401, result.ExitHeld},
			{129, 0, result.ExitHeld},   // the run has stopped short of the limit
			{100, 190, result.ExitHeld}, // it lies somewhere between
			{80, 81, result.ExitBroken},
		} {
			now := measuring(v, c.works, c.fails)
			if d := b.Compare(now, time.Now(), false); d.Exit() != c.exit {
				t.Errorf("%s with %+v: %+v", v, c, d)
			}
			if d := b.Update("x", now).Compare(now, time.Now(), false); d.Exit() != result.ExitHeld {
				t.Errorf("%s with %+v, written again: %+v", v, c, d)
			}
		}
		b.Limits = nil
		if d := b.Compare(measuring(v, 80, 81), time.Now(), false); d.Exit() != result.ExitHeld {
			t.Errorf("a baseline without limits: %+v", d)
		}
	}
}

func TestADefectThatCannotBeTestedIsNotFixed(t *testing.T) {
	b := (&Baseline{}).Update("x", []result.CaseResult{deviating("p/gap", result.Lax)})
	d := b.Compare([]result.CaseResult{{ID: "p/gap", Verdict: result.Unsupported}}, time.Now(), false)
	if len(d.Fixed) != 0 || len(d.Changed) != 1 {
		t.Errorf("%+v", d)
	}
}
