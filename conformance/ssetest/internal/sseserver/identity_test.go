package sseserver

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/spec/testtier"
)

func TestTheBaselineOfTestServesFuzz(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	server := func(more ...string) *faulty { return &faulty{faults: append(more, "does not split")} }
	tested := judgeServer(t, Suite(), server(), byForm, conformance.Selection{Only: []string{"data/*"}})
	cfg := conformance.Config{For: 1, Sessions: 10, Baseline: new(conformance.Baseline).Update("", tested.Cases)}
	cfg.Selection.Only = testtier.Pick([]string{"fuzz/{text,resumes}"}, nil)
	for cfg.Seed = 1; cfg.Seed <= testtier.Pick[uint64](1, 5); cfg.Seed++ {
		res := judgeWith(t, Suite().Campaign(), server(), byForm, cfg)
		if defects := report.Join(nil, res).Summary().Targets[0].Defects; res.Footer.Exit != conformance.ExitHeld || len(defects) != 1 {
			t.Errorf("seed %d: exit %d for %v, with %d defects", cfg.Seed, res.Footer.Exit, res.Footer.Baseline.New, len(defects))
		}
	}
	if res := judgeWith(t, Suite().Campaign(), server("replays one more"), byForm, cfg); res.Footer.Exit != conformance.ExitBroken {
		t.Errorf("a second fault exits %d", res.Footer.Exit)
	}
}
