package suitetest

import (
	"context"
	"slices"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
)

// Calibrate runs a suite on its reference and returns the result. Every case must pass, be informational, or be unsupported, as is one
// that needs an option in [conformance.Capabilities.Pointless]. cfg.Target is ignored.
//
// Unless -short is set, a second run must give the same verdicts. again limits that run to some cases, by glob or law id; by default it
// runs all.
func Calibrate(t *testing.T, suite *conformance.Suite, cfg conformance.Config, again ...string) *conformance.Result {
	t.Helper()
	cfg.Target = Target(t, "ref")
	first, pointless := runWithProbe(t, suite, cfg)
	verdicts := map[string]conformance.Verdict{}
	// A Final case runs on the reference only when it is named, and would then measure all the tests of this process.
	for _, c := range suite.Cases {
		if c.Final {
			cfg.Selection.Skip = append(slices.Clip(cfg.Selection.Skip), c.ID)
		}
	}
	for _, c := range first.Cases {
		verdicts[c.ID] = c.Verdict
		switch c.Verdict {
		case conformance.Pass, conformance.Info, conformance.Unsupported:
		default:
			if !ruledOut(suite, c, pointless) && !slices.Contains(cfg.Selection.Skip, c.ID) {
				testlog.Of(t).Errorf("%s is %s", c.ID, Told(c))
			}
		}
	}
	if testing.Short() {
		return first
	}
	cfg.Selection.Only = again
	for _, c := range run(t, suite, cfg).Cases {
		if c.Verdict != verdicts[c.ID] && c.Verdict != conformance.NotRun {
			testlog.Of(t).Errorf("%s was %s at first, and then is %s", c.ID, verdicts[c.ID], Told(c))
		}
	}
	return first
}

// runWithProbe also returns the probe's [conformance.Capabilities.Pointless], which a result does not hold.
func runWithProbe(t *testing.T, suite *conformance.Suite, cfg conformance.Config) (res *conformance.Result, pointless map[string]string) {
	t.Helper()
	observed := *suite
	if suite.Probe != nil {
		observed.Probe = func(ctx context.Context, t *conformance.T) conformance.Capabilities {
			caps := suite.Probe(ctx, t)
			pointless = caps.Pointless
			return caps
		}
	}
	res = run(t, &observed, cfg)
	return res, pointless
}

// ruledOut reports whether the probe has kept a case from running.
func ruledOut(suite *conformance.Suite, c conformance.CaseResult, pointless map[string]string) bool {
	if c.Verdict != conformance.NotRun || c.Unfinished {
		return false
	}
	isPointless := func(option string) bool {
		_, ok := pointless[option]
		return ok
	}
	return slices.ContainsFunc(conformance.Instances(suite.Cases), func(in conformance.Instance) bool {
		return in.ID() == c.ID && slices.ContainsFunc(in.Case.Needs.Options, isPointless)
	})
}
