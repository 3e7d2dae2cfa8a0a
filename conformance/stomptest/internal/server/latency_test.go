package server

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/reference"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func TestASlowBrokerIsNotAccused(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond
	for _, latency := range testtier.Pick([]time.Duration{60 * ms}, []time.Duration{20 * ms, 60 * ms, 150 * ms, 400 * ms}) {
		virtual.Run(t, latency.String(), func(t *testing.T) {
			ref, err := reference.Start(virtual.TargetContext(t))
			if err != nil {
				t.Fatal(err)
			}
			defer ref.Stop()
			address := virtual.Distant(t, ref.Address, latency)
			ref.Profile.Deadlines.Case = conformance.Duration(5 * time.Minute) // the probe takes hundreds of round trips
			only := testtier.Pick([]string{"heart-beat/*", "crossed/signs-of-life"}, nil)
			res, err := conformance.Run(virtual.Context(t), Suite(), conformance.Config{
				Target: suitetest.Target(t, "tcp://"+address), Profile: ref.Profile, Selection: conformance.Selection{Only: only},
			})
			if err != nil {
				t.Fatal(err)
			}
			for _, c := range res.Cases {
				if c.Verdict == conformance.Fail || c.Verdict == conformance.Lax || c.Verdict.Deviation() && latency <= 60*ms {
					t.Errorf("%s is %.300s", c.ID, suitetest.Told(c))
				}
			}
			if res.Footer.Counts[conformance.Pass] == 0 {
				t.Errorf("nothing was tested: %v", res.Footer.Counts)
			}
		})
	}
}
