package suitetest

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/fuzzdefect"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// AddSeeds adds the corpus of "stomp" or "sse" to a fuzz test. Under -fuzz the fuzzer starts from a few dozen of the seeds, and a second
// process plays all of them; the test fails if one fails there.
func AddSeeds(f *testing.F, protocol string) {
	f.Helper()
	seedrun.Add(f, func() []seedrun.Seed { return parsefuzz.CorpusSeeds(f, protocol) })
}

// Fuzz runs a few sessions of each of a suite's generators for every seed that the fuzzer picks. A defect that the baseline lists does
// not fail the test. That is cfg.Baseline, or else testdata/assay/<test>.yaml, which ASSAY_WRITE_BASELINE=1 writes.
func Fuzz(f *testing.F, suite *conformance.Suite, cfg conformance.Config) {
	defects := fuzzdefect.Open(f, second.Enter(f), cfg.Baseline, Told)
	defer defects.Close(f)
	hosted.UncacheIfElsewhere(cfg.Target)
	wait := seedrun.Add(f, func() []seedrun.Seed { return []seedrun.Seed{{Values: []any{uint64(1)}, Mutate: true}} })
	defer wait()
	// A seed that differs a little plays a wholly different round.
	seedrun.LimitMinimising("0x")
	f.Fuzz(func(t *testing.T, seed uint64) {
		// One short round: the fuzzer gives an input ten seconds.
		cfg.Seed, cfg.For, cfg.Sessions, cfg.Baseline = seed, time.Nanosecond, 3, defects.Baseline()
		ctx, cancel := InputContext(t)
		defer cancel()
		res, err := conformance.Run(ctx, suite.Campaign(), cfg)
		if err != nil {
			testlog.Of(t).Fatal(err)
		}
		for _, c := range res.Cases {
			// What there was no time to confirm is shown too, or it would never be seen.
			if c.Verdict == conformance.Fail || ctx.Err() != nil && slices.ContainsFunc(c.Findings, certainFail) {
				defects.Judge(t, c, nil)
			}
		}
		if ctx.Err() != nil && !t.Failed() {
			testlog.Of(t).Skipf("the round took over %v; go test without -fuzz has no such limit", inputTime)
		} else if res.Footer.Stopped != "" && ctx.Err() == nil {
			testlog.Of(t).Errorf("the run ended early: %s", oneline.Safe(res.Footer.Stopped))
		} else if !slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict.Decided() }) {
			testlog.Of(t).Errorf("no session could be judged: %v", res.Footer.Counts)
		}
	})
}

func certainFail(f conformance.Finding) bool { return f.Verdict == conformance.Fail && !f.Timed }

// inputTime stays clear of the ten seconds after which Go's fuzzer calls an input hung, and says nothing else about it.
const inputTime = 8500 * time.Millisecond

// InputContext returns the context for one input of a fuzz test. Under -fuzz it is cancelled before Go would report the input as hung.
func InputContext(t *testing.T) (context.Context, context.CancelFunc) {
	if !seedrun.IsWorker() {
		return context.WithCancel(t.Context())
	}
	return context.WithTimeout(t.Context(), inputTime)
}
