package suitetest

import (
	"context"
	"io"
	"slices"
	"testing"

	"github.com/assay/assay/conformance"
)

func TestOnlyTheProbeExcusesACaseThatDidNotRun(t *testing.T) {
	suite := &conformance.Suite{Protocol: "stomp", Probe: func(context.Context, *conformance.T) conformance.Capabilities {
		return conformance.Capabilities{Pointless: map[string]string{"pointless": "the target is of another kind"}}
	}}
	for _, option := range []string{"pointless", "selected", "left-out"} {
		suite.Cases = append(suite.Cases, conformance.Case{
			ID: "x/" + option, Laws: []string{"STOMP-FRAME-001"}, Needs: conformance.Needs{Options: []string{option}},
			Run: func(_ context.Context, t *conformance.T) { t.Step() },
		})
	}
	res, pointless := runWithProbe(t, suite, conformance.Config{
		Target: InGo(), Adapter: func(context.Context, io.Reader, io.Writer) error { return nil },
		Selection: conformance.Selection{Only: []string{"x/pointless", "x/selected"}},
	})
	var notRun, excused []string
	for _, c := range res.Cases {
		if c.Verdict == conformance.NotRun {
			notRun = append(notRun, c.ID)
		}
		if ruledOut(suite, c, pointless) {
			excused = append(excused, c.ID)
		}
	}
	if len(notRun) != 2 || !slices.Equal(excused, []string{"x/pointless"}) {
		t.Errorf("%v did not run, and %v are excused", notRun, excused)
	}
}
