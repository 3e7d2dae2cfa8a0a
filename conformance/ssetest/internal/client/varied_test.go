package client

import (
	"regexp"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// playVaried plays one round of so many varied cases on virtual time.
func playVaried(t *testing.T, suite *conformance.Suite, seed uint64, cases int) conformance.CaseResult {
	t.Helper()
	cfg := conformance.Config{Target: suitetest.Target(t, "ref"), For: time.Nanosecond, Seed: seed, Sessions: cases}
	cfg.Selection.Only = []string{"sse/client/varied/*"}
	return run(t, suite.Campaign(), cfg)[0]
}

func TestVariedCasesAreQuietOnTheReference(t *testing.T) {
	t.Parallel()
	for seed := range testtier.Pick[uint64](1, 20) {
		if got := playVaried(t, Suite(), seed+1, testtier.Pick(20, 150)); got.Verdict != conformance.Pass {
			t.Errorf("seed %d: %s\n%v", seed+1, suitetest.Told(got), got.Notes)
		}
	}
}

func TestVariedCasesFindAndNameAFault(t *testing.T) {
	t.Parallel()
	testtier.Long(t)
	want := regexp.MustCompile(`^Drops the event type when the stream has had 9\d events or more before$`)
	got := playVaried(t, faultySuite("forgets types in a long stream"), 1, 300)
	if got.Verdict != conformance.Fail || !want.MatchString(got.Findings[0].Headline) {
		t.Errorf("%s\n%+v", suitetest.Told(got), got.Findings)
	}
}
