package suitetest

import (
	"testing"

	"github.com/assay/assay/conformance"
)

// Calibrate runs a suite on its reference and returns the result. Every case must pass, be informational, or be unsupported. cfg.Target
// is ignored.
//
// Unless -short is set, a second run must give the same verdicts. again limits that run to some cases, by glob or law id; by default it
// runs all.
func Calibrate(t *testing.T, suite *conformance.Suite, cfg conformance.Config, again ...string) *conformance.Result {
	t.Helper()
	cfg.Target = Target(t, "ref")
	first := run(t, suite, cfg)
	verdicts := map[string]conformance.Verdict{}
	for _, c := range first.Cases {
		verdicts[c.ID] = c.Verdict
		switch c.Verdict {
		case conformance.Pass, conformance.Info, conformance.Unsupported:
		default:
			t.Errorf("%s is %s", c.ID, Told(c))
		}
	}
	if testing.Short() {
		return first
	}
	cfg.Selection.Only = again
	for _, c := range run(t, suite, cfg).Cases {
		if c.Verdict != verdicts[c.ID] && c.Verdict != conformance.NotRun {
			t.Errorf("%s was %s at first, and then is %s", c.ID, verdicts[c.ID], Told(c))
		}
	}
	return first
}
