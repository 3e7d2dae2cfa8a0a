package sseserver

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func TestASlowServerIsNotAccused(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	for _, latency := range []time.Duration{20 * time.Millisecond, 100 * time.Millisecond, 400 * time.Millisecond} {
		virtual.Run(t, latency.String(), func(t *testing.T) {
			address, stop, err := Serve(virtual.TargetContext(t), &variant{})
			if err != nil {
				t.Fatal(err)
			}
			defer stop()
			p := byForm
			p.Ring = 100
			cfg := conformance.Config{Target: suitetest.Target(t, "http://"+virtual.Distant(t, address, latency))}
			cfg.Profile.Sections, cfg.Profile.Deadlines.Case = []conformance.Section{wire.Section{HTTP: p}}, conformance.Duration(5*time.Minute)
			res := suitetest.Whole(t, Suite(), cfg, 24*time.Hour)
			for _, c := range res.Cases {
				if c.Verdict == conformance.Fail || c.Verdict == conformance.Lax {
					t.Errorf("%s is %.300s", c.ID, suitetest.Told(c))
				}
			}
			if res.Footer.Counts[conformance.Pass] < len(res.Cases)/2 {
				t.Errorf("little was tested: %v", res.Footer.Counts)
			}
		})
	}
}
