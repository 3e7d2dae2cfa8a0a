package server

import (
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/detection"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/spec/testtier"
)

// fuzzBudget is played in this order, until a part finds something.
var fuzzBudget = []struct {
	sessions   int
	generators []string
}{
	{30, []string{"fuzz/{sessions,messages,acks}@1.2", "fuzz/handshakes"}},
	{30, []string{"fuzz/{sessions,messages}@1.[01]", "fuzz/frames@1.2"}},
	{30, []string{"fuzz/{words,related}"}},
	{20, []string{"fuzz/{many,hurried}"}},
	{1, []string{"fuzz/pauses"}},
	{4, []string{"fuzz/counts"}},
	{12, []string{"fuzz/{deliveries,heart-beats}@1.2"}},
	{120, []string{"fuzz/repeats@1.2"}},
	{30, []string{"fuzz/{bystanders,overflow}"}},
	{200, []string{"fuzz/acks@1.2"}},
	{300, []string{"fuzz/sessions@1.2", "varied/cases"}},
	{2100, []string{"fuzz/growth", "varied/at-the-end"}},
}

func detect(t *testing.T, faults []fault) detection.Row {
	defects := defectsOf(t, nil, faults...)
	t.Log("test:", headlines(defects))
	got := detection.Row{Test: len(defects)}
	for _, f := range faults {
		if slices.ContainsFunc(defects, f.isNamedBy) {
			got.Named++
		}
	}
	var counts []int
	for seed := uint64(1); seed <= 3 && len(faults) == 1; seed++ {
		for _, part := range fuzzBudget {
			cfg := conformance.Config{Seed: seed, Sessions: part.sessions, Selection: conformance.Selection{Only: part.generators}}
			if slices.Contains(part.generators, "fuzz/pauses") {
				cfg.For = 30 * time.Second // which decides how long they are
			}
			// Each broker gets the fault anew, since some count what they have seen.
			if _, defects := night(t, cfg, faultNamed(faults[0].name)); len(defects) > 0 {
				t.Log("seed", seed, headlines(defects))
				counts = append(counts, len(defects))
				break
			}
		}
	}
	got.Fuzzed(counts)
	return got
}

func TestDetection(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	var names []string
	for _, f := range allFaults() {
		names = append(names, f.name)
	}
	sample := []string{"truncates", "refuses-nack", "no-receipt-for-unsubscribe"}
	for _, row := range detection.Open(t, names) {
		if !testtier.Exhaustive() && !slices.Contains(sample, row.Name()) {
			continue
		}
		var faults []fault
		for _, name := range row.Faults {
			faults = append(faults, faultNamed(name))
		}
		virtual.Run(t, row.Name(), func(t *testing.T) { row.Replace(t, detect(t, faults)) })
	}
}
