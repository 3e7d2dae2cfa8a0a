package sseproxy

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func TestASlowRelayIsNotAccused(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	for _, latency := range []time.Duration{20 * time.Millisecond, 100 * time.Millisecond, 400 * time.Millisecond} {
		virtual.Run(t, latency.String(), func(t *testing.T) {
			res, headlines := serveAndJudge(t, relay{}, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
				cfg.Target = suitetest.Target(t, "http://"+virtual.Distant(t, cfg.Target.Address, latency))
				cfg.Profile.Deadlines = conformance.ProfileDeadlines{}
				return s
			})
			if headlines != nil || res.Footer.Counts[conformance.Pass] < len(res.Cases)/2 {
				t.Errorf("%v: %q", res.Footer.Counts, headlines)
			}
		})
	}
}
