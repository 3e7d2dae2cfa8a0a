package sseserver

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// playVaried plays one round of so many varied cases on virtual time.
func playVaried(t *testing.T, server http.Handler, seed uint64, cases int) conformance.CaseResult {
	t.Helper()
	p := byForm
	p.Ring = 100
	cfg := conformance.Config{For: time.Nanosecond, Seed: seed, Sessions: cases, Selection: conformance.Selection{Only: []string{"sse/server/varied/*"}}}
	res := judgeWith(t, Suite().Campaign(), server, p, cfg)
	return res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict != conformance.NotRun })]
}

func TestVariedCasesAreQuietOnLegalServers(t *testing.T) {
	t.Parallel()
	for seed := range testtier.Pick[uint64](2, 40) {
		server := &variant{wrap: seed&1 != 0, lateHead: seed&2 != 0, history: seed&4 != 0, noIDs: seed%5 == 4}
		if got := playVaried(t, server, seed+1, testtier.Pick(5, 30)); got.Verdict != conformance.Pass {
			t.Errorf("seed %d: %s", seed+1, suitetest.Told(got))
		}
	}
}

func TestVariedCasesFindAndNameFaults(t *testing.T) {
	t.Parallel()
	faults := []struct {
		fault, headline string
		verdict         conformance.Verdict
	}{
		{"drops empty", "Loses events when the data of an event is empty", conformance.Lax},
		{"drops 1 to 2 KB", "Loses events when the data of an event has 1001 bytes or more", conformance.Fail},
	}
	for _, f := range testtier.Pick(faults[:1], faults) {
		got := playVaried(t, &faulty{faults: []string{f.fault}}, 1, testtier.Pick(8, 60))
		if got.Verdict != f.verdict || got.Findings[0].Headline != f.headline {
			t.Errorf("%s: %s\n%+v", f.fault, suitetest.Told(got), got.Findings)
		}
	}
}
