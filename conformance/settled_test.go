package conformance_test

import (
	"context"
	"io"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
)

func TestASettledDefectIsKeptAndNotPlayed(t *testing.T) {
	t.Parallel()
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	const law = "STOMP-FRAME-001"
	suite := &conformance.Suite{Name: "x", Protocol: "stomp", Cases: []conformance.Case{{
		ID: "x/a", Laws: []string{law}, Run: func(context.Context, *conformance.T) { t.Error("it is played") },
	}}}
	failed := func(id string) conformance.CaseResult {
		return conformance.CaseResult{ID: id, Verdict: conformance.Fail, Findings: []conformance.Finding{{Law: law, Verdict: conformance.Fail}}}
	}
	cfg := conformance.Config{
		Target: suitetest.InGo(), Adapter: func(context.Context, io.Reader, io.Writer) error { return nil },
		Settled: []conformance.CaseResult{failed("x/a"), failed("x/process/panic")},
	}
	for _, ctx := range []context.Context{t.Context(), ended} {
		if res, err := conformance.Run(ctx, suite, cfg); err != nil || res.Footer.Counts[conformance.Fail] != 2 {
			t.Errorf("after %v: %+v, %v", ctx.Err(), res, err)
		}
	}
}
