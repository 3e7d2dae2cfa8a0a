package conformance_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
)

// The target cuts its streams when it is poisoned, and passes health checks for 100 ms more. The bystander's repeat meets the next process.
func TestAStreamThatAnExitingTargetCutsIsJudgedAnew(t *testing.T) {
	for name, row := range map[string]struct {
		crashes bool
		want    conformance.Verdict
	}{
		"cut by a crash":     {true, conformance.Pass},
		"cut once by a race": {false, conformance.Inconclusive},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l, cfg := new(lateTarget), lateConfig(t)
				cfg.Parallel, cfg.Revive = 2, l.revive
				killer := conformance.Case{ID: "killer", Run: func(ctx context.Context, t *conformance.T) {
					if row.crashes {
						l.poison(ctx, t)
					}
					l.outlast(ctx, t)
				}}
				var played atomic.Bool
				bystander := conformance.Case{ID: "bystander", Run: func(_ context.Context, t *conformance.T) {
					if !played.Swap(true) {
						time.Sleep(50 * time.Millisecond)
						t.Check(false, "STOMP-SEND-004", "it is relayed", "two events", "one")
						return
					}
					time.Sleep(time.Second)
				}}
				res := suitetest.Whole(t, l.suite(killer, bystander), cfg, time.Hour)
				if !slices.Contains(withVerdict(res, row.want), "bystander") || slices.Contains(withVerdict(res, conformance.Fail), "killer") != row.crashes {
					t.Errorf("want the bystander %s: %+v", row.want, res.Cases)
				}
			})
		})
	}
}
