package suitetest

import (
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/corpus"
)

// AddSeeds adds the corpus of "stomp" or "sse" to a fuzz test.
func AddSeeds(f *testing.F, protocol string) {
	seeds, err := corpus.Seeds(protocol)
	if err != nil {
		f.Fatal(err)
	}
	for _, seed := range seeds {
		f.Add(seed)
	}
}

// Fuzz runs a few sessions of each of a suite's generators for every seed that the fuzzer picks. A baseline names fixed cases,
// and so excuses nothing here: [Options.Only] selects the generators that get past a known defect.
func Fuzz(f *testing.F, suite *conformance.Suite, cfg conformance.Config) {
	cfg.Baseline = nil
	f.Add(uint64(1))
	f.Fuzz(func(t *testing.T, seed uint64) {
		// One short round: the fuzzer gives an input ten seconds.
		cfg.Seed, cfg.For, cfg.Sessions = seed, time.Nanosecond, 3
		res := run(t, suite.Campaign(), cfg)
		for _, c := range res.Cases {
			if c.Verdict == conformance.Fail {
				t.Errorf("%s: %s", c.ID, Told(c))
			}
		}
		if res.Footer.Stopped != "" {
			t.Errorf("the run ended early: %s", report.Line(res.Footer.Stopped))
		} else if !slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict.Decided() }) {
			t.Errorf("no session could be judged: %v", res.Footer.Counts)
		}
	})
}
