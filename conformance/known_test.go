package conformance_test

import (
	"context"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
)

func TestAListedDefectTakesNoTimeToConfirm(t *testing.T) {
	const search = 15 * time.Second
	found := conformance.Symptom{Kind: conformance.SymptomMissing, Subject: "RECEIPT", Headline: "Sends no RECEIPT", Cause: "a size"}.If("it is large")
	for name, c := range map[string]struct {
		listed      string
		exit, fails int
	}{
		"the same defect": {listed: found.Headline, fails: 1},
		"another trigger": {listed: "Sends no RECEIPT for ACK", exit: conformance.ExitBroken, fails: 1},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			cfg := conformance.Config{For: search}
			cfg.Baseline = &conformance.Baseline{Defects: []baseline.Defect{{Headline: c.listed, Key: "missing:RECEIPT", Verdict: conformance.Fail}}}
			f := runCopies(t, 1, cfg, func(_ context.Context, t *conformance.T) {
				t.Rand()
				time.Sleep(t.Timing().Reply)
				t.Expect(t.Reported(loadLaw, "it answers"), conformance.Break{Law: loadLaw, Reason: "it answers", Timed: true, Symptom: found})
			}).Footer
			confirmed := f.Millis > float64((search + 5*time.Second).Milliseconds())
			if f.Exit != c.exit || f.Counts[conformance.Fail] != c.fails || confirmed != (c.exit == conformance.ExitBroken) {
				t.Errorf("exit %d with %v after %.0f ms", f.Exit, f.Counts, f.Millis)
			}
		})
	}
}
