package sseserver

import (
	"math/rand/v2"
	"net/http"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/mustdecide"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/ssetest/internal/simulation"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// simulatedFaults have the cases that show them, by their ids without sse/server/.
var simulatedFaults = []struct{ fault, cases string }{
	{"does not split", "data/line-feed data/crlf data/blank-line data/cannot-forge-with-lf"},
	{"twice", "delivery/in-order delivery/every-subscriber resume/missed-events"},
	{"every tenth", "delivery/in-order delivery/every-subscriber delivery/after-another-leaves resume/while-events-are-published"},
	{"round robin", "delivery/every-subscriber"},
	{"tires", "delivery/in-order"},
	{"one behind", "stream/events-arrive"},
	{"keeps the rest of a buffer", "stream/large-events-arrive"},
	{"trims", "data/leading-spaces data/final-line-feed"},
	{"first line", "data/line-feed data/crlf data/blank-line"},
	{"ASCII", "data/non-ascii data/long-non-ascii"},
	{"drops large", "data/large resume/after-a-cut"},
	{"numbers in a replay", "crossed/numbers"},
	{"replays one more", "resume/missed-events resume/nothing-missed resume/after-a-cut"},
	{"replays one less", "resume/missed-events resume/after-a-cut resume/from-a-replayed-event"},
	{"replays without ids", "resume/from-a-replayed-event"},
	{"refuses ids", "resume/missed-events"},
}

func TestSimulation(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	// These move megabytes or publish a thousand events.
	light := slices.DeleteFunc(Suite().Cases, func(c conformance.Case) bool {
		return strings.Contains(c.ID, "/stall/") || slices.Contains([]string{"buffer-size", "churn"}, path.Base(c.ID))
	})
	tally := mustdecide.Require(t)
	virtual.Simulate(t, testtier.Seeds(20, 2000), func(t *testing.T, r *rand.Rand) {
		p, cfg := byForm, conformance.Config{}
		p.Ring = 100
		var server func() http.Handler
		isFaulty := r.IntN(2) == 0
		if isFaulty {
			f := simulatedFaults[r.IntN(len(simulatedFaults))]
			t.Log(f.fault)
			cases := strings.Fields(f.cases)
			cfg.Selection.Only = []string{"sse/server/" + cases[r.IntN(len(cases))]}
			server = func() http.Handler { return &faulty{faults: []string{f.fault}} }
		} else {
			lateHead, wrap, history := r.IntN(2) == 0, r.IntN(2) == 0, r.IntN(2) == 0
			if r.IntN(4) == 0 {
				p.Ring = 0 // the probe finds the depth
			}
			cfg.Selection.Only = simulation.Some(r, 2, light)
			server = func() http.Handler { return &variant{lateHead: lateHead, wrap: wrap, history: history} }
		}
		simulation.Check(t, r, isFaulty, func() *conformance.Result {
			res := serveAndJudge(t, Suite(), server(), p, cfg)
			if !isFaulty {
				tally.Add(res.Cases)
			}
			return res
		})
	})
}

// The feed goes on during a pause, so a pause may leave a case undecided. It must not make a finding.
func TestNoPauseHasAWitnessAccuseALegalFeed(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	legal := []string{
		"greets", "a snapshot", "no replay", "no ids, sends the time", "the latest value", "a history for all", "a history for newcomers, gap by status",
		"a late head, irregular", "its own count", "samples", "keeps the latest of each key", "pings with the newest id, a ring of 20",
	}
	tally := mustdecide.Require(t)
	virtual.Simulate(t, testtier.Seeds(4, 400), func(t *testing.T, r *rand.Rand) {
		traits, cfg := legal[r.IntN(len(legal))], conformance.Config{Selection: only("witness/*")}
		pauses := virtual.Draw(r, 1+r.IntN(200))
		t.Log(traits, pauses)
		deploy(t, ticks+traits, &cfg)
		virtual.Inject(t, pauses...)
		res, err := conformance.Run(virtual.Context(t), Suite(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		tally.Add(res.Cases)
		for _, c := range res.Cases {
			if c.Verdict == conformance.Fail || c.Verdict == conformance.Lax {
				t.Errorf("%s is %.700s", c.ID, suitetest.Told(c))
			}
		}
	})
}
