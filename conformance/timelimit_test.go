package conformance_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

func TestACampaignEndsWithinItsBoundAndIsNotGreenIfARoundWasCut(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		endless := conformance.Case{ID: "endless", Laws: []string{"STOMP-SEND-004"}, Explores: true, Waits: time.Hour}
		endless.Run = func(ctx context.Context, _ *conformance.T) { <-ctx.Done() }
		innocent := conformance.Case{ID: "innocent", Laws: endless.Laws, Explores: true, Run: func(_ context.Context, t *conformance.T) {
			t.Check(t.Rand().IntN(2) < 2, "STOMP-SEND-004", "it holds", "", "")
		}}
		cfg := conformance.Config{Target: suitetest.Target(t, "ref"), For: 20 * time.Second}
		began := time.Now()
		res := suitetest.Whole(t, new(digitTarget).suite().WithCases(innocent, endless), cfg, 2*time.Hour)
		if f, took := res.Footer, time.Since(began); took > cfg.For+90*time.Second || f.Exit != conformance.ExitInconclusive || !strings.Contains(f.Stopped, "endless") {
			t.Errorf("after %v: exit %d, stopped %q", took, f.Exit, f.Stopped)
		}
	})
}
