package sseserver

import (
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/detection"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/spec/testtier"
)

func defectCount(res *conformance.Result) int {
	return len(report.Join(nil, res).Summary().Targets[0].Defects)
}

// fuzzBudget is played in this order, until a part finds something.
var fuzzBudget = []conformance.Selection{
	{Skip: []string{"fuzz/recoveries", "age/growth"}},
	{Only: []string{"fuzz/recoveries", "age/*"}},
}

func detect(t *testing.T, traits, defect string) (got detection.Row) {
	res := judgeApp(t, Suite(), traits, conformance.Config{Out: t.TempDir()})
	if got.Test = defectCount(res); got.Test > 0 {
		expectDefect(t, res, defect)
		// No plain steps are known to make a whole server stand still.
		if defect != "fail "+judge.NewStreamsSilent.Key() && !strings.HasPrefix(traits, ticks) {
			scripttest.Of(t, res)
		}
		got.Named = 1
	}
	var counts []int
	for seed := uint64(1); seed <= 3; seed++ {
		for i, part := range fuzzBudget {
			if seed == 1 && i == 0 {
				part = conformance.Selection{} // once all generators together, which must not split the defect
			}
			res := judgeApp(t, Suite().Campaign(), traits, conformance.Config{For: 1, Sessions: 5, Seed: seed, Selection: part})
			if n := defectCount(res); n > 0 {
				expectDefect(t, res, defect)
				counts = append(counts, n)
				break
			}
		}
	}
	got.Fuzzed(counts)
	return got
}

func TestDetection(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	faults := slices.Clone(feedFaults)
	for _, f := range tickerFaults {
		faults = append(faults, feedFault{traits: ticks + f.traits, defect: f.defect})
	}
	var names []string
	for _, f := range faults {
		names = append(names, strings.NewReplacer(", ", ",", " ", "-").Replace(f.traits))
	}
	for i, row := range detection.Open(t, names) {
		if !testtier.Exhaustive() && i > 0 {
			break
		}
		t.Run(row.Name(), func(t *testing.T) {
			f := faults[slices.Index(names, row.Name())]
			row.Replace(t, detect(t, f.traits, f.defect))
		})
	}
}
