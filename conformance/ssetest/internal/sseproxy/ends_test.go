package sseproxy

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
)

// A relay that dies closes its upstream requests too, which says nothing of what it does when a client leaves.
func TestUpstreamClosedByACrashIsNoPass(t *testing.T) {
	t.Parallel()
	for dies, want := range map[bool]int{false: 1, true: 0} {
		var dead atomic.Bool
		res, _ := judge(t, relay{}, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
			cfg.Parallel = 2
			cfg.Selection = conformance.Selection{}
			s.Alive = func(_ context.Context, t *conformance.T) {
				if dead.Load() {
					t.Inconclusive("refused")
				}
			}
			leaves := newCase("leaves", "", lawLeave, func(t *T) {
				clientLeaves(t, false)
				dead.Store(dies)
			})
			other := newCase("other", "", lawLeave, func(t *T) { t.Unsupported("it only runs beside the first") })
			return s.WithCases(leaves, other)
		})
		if res.Footer.Counts[conformance.Pass] != want {
			t.Errorf("dies %v: %v, want %d to pass", dies, res.Footer.Counts, want)
		}
	}
}
