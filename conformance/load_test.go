package conformance_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

const loadLaw = "STOMP-FRAME-001"

// runCopies runs so many cases with one body, which needs no target.
func runCopies(t *testing.T, n int, cfg conformance.Config, run func(context.Context, *conformance.T)) *conformance.Result {
	suite := &conformance.Suite{Name: "stomp", Protocol: "stomp", Schemes: []string{"tcp"}, Parallel: 32}
	for i := range n {
		suite.Cases = append(suite.Cases, conformance.Case{ID: fmt.Sprint("stomp/test/", i), Laws: []string{loadLaw}, Run: run})
	}
	cfg.Target = suitetest.Target(t, "tcp://127.0.0.1:1")
	return suitetest.Whole(t, suite, cfg, 10*time.Hour)
}

func TestFewerCasesRunWhileTheTargetIsBehind(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		const cases, capacity = 300, 5
		var running, attempts atomic.Int32
		res := runCopies(t, cases, conformance.Config{}, func(_ context.Context, t *conformance.T) {
			attempts.Add(1)
			overloaded := running.Add(1) > capacity
			defer running.Add(-1)
			time.Sleep(time.Second)
			if overloaded {
				t.OutOfTime("no answer")
			}
		})
		if res.Footer.Counts[conformance.Pass] != cases || attempts.Load() > cases*4/3 {
			t.Errorf("%v in %d attempts", res.Footer.Counts, attempts.Load())
		}
	})
}

func TestACaseThatRunsOutOfTimeLeavesTheBaselineAlone(t *testing.T) {
	for _, accept := range []bool{false, true} {
		virtual.Test(t, func(t *testing.T) {
			entry := conformance.BaselineEntry{Case: "stomp/test/0", Verdict: conformance.Fail, Reason: "known"}
			b := &conformance.Baseline{Entries: []conformance.BaselineEntry{entry}, Held: []string{"stomp/test/1"}}
			res := runCopies(t, 6, conformance.Config{Baseline: b, Accept: accept}, func(ctx context.Context, _ *conformance.T) { <-ctx.Done() })
			if d := res.Footer.Baseline; res.Footer.Exit != conformance.ExitInconclusive || len(d.OutOfTime) != 6 || len(d.New)+len(d.Changed)+len(d.Fixed) > 0 {
				t.Errorf("exit %d: %+v", res.Footer.Exit, d)
			}
			if after := b.Update("", res.Cases); len(after.Entries) != 1 || after.Entries[0] != entry || !after.Holds("stomp/test/1") {
				t.Errorf("the baseline becomes %+v", after)
			}
		})
	}
}

func TestABaselineGetsWhatOnlyAFasterMachineWouldReach(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		res := runCopies(t, 1, conformance.Config{Baseline: &conformance.Baseline{}, Accept: true}, func(_ context.Context, t *conformance.T) {
			if t.Timing().Reply < 3*time.Second {
				t.Untested(loadLaw)
				return
			}
			t.Check(false, loadLaw, "it takes the largest frame", "", "")
		})
		if c := res.Cases[0]; c.Verdict != conformance.Fail {
			t.Error(suitetest.Told(c))
		}
	})
}

// Every fourth missing answer has the target's health checked. Which case that falls on is chance.
func TestACrashIsBlamedWhateverCameBefore(t *testing.T) {
	for silences := range 4 {
		virtual.Test(t, func(t *testing.T) {
			dead := false
			suite := &conformance.Suite{Name: "stomp", Protocol: "stomp", Schemes: []string{"tcp"}, Death: loadLaw}
			suite.Alive = func(_ context.Context, t *conformance.T) { t.Check(!dead, "", "it answers", "", "") }
			last := silences + 1
			for i := range last + 1 {
				run := func(_ context.Context, t *conformance.T) {
					dead = i == 0 || i == last
					t.Explain(func(_ *conformance.T, f conformance.Finding) conformance.Explanation {
						return conformance.Explanation{Symptom: f.Symptom}
					})
					t.Broken(conformance.Break{Law: loadLaw, Reason: "it answers", Timed: true})
				}
				suite.Cases = append(suite.Cases, conformance.Case{ID: fmt.Sprint("stomp/test/", i), Laws: []string{loadLaw}, Alone: true, Run: run})
			}
			cfg := conformance.Config{Target: suitetest.Target(t, "tcp://127.0.0.1:1"), Parallel: 1}
			cfg.Revive = func(context.Context) error {
				dead = false
				return nil
			}
			res := suitetest.Whole(t, suite, cfg, time.Hour)
			if c := res.Cases[last]; c.Verdict != conformance.Fail || c.Findings[0].Kind != conformance.SymptomCrash {
				t.Errorf("after %d silent cases: %s", silences, suitetest.Told(c))
			}
		})
	}
}
