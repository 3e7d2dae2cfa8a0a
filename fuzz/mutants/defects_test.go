package mutants

import (
	"errors"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
)

var results = flag.String("results", "", "folder for the result of each STOMP broker mutant; those that are there are reused")

func brokerMutants(t *testing.T) []Mutant {
	list, err := Load("stomp")
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(list, func(m Mutant) bool { return !strings.HasPrefix(m.File, "impl/stomp/broker/") })
}

// resultOf runs the whole suite on a mutant, with further flags of the judge.
func resultOf(t *testing.T, m Mutant, flags ...string) *conformance.Result {
	dir := filepath.Join(*results, m.Name)
	file := filepath.Join(dir, "result.jsonl")
	if res, err := conformance.ReadResultFile(file); err == nil {
		return res
	}
	root, err := filepath.Abs("../..")
	if err = errors.Join(err, os.MkdirAll(dir, 0o755)); err != nil {
		t.Fatal(err)
	}
	overlay, err := m.overlay(root, dir)
	if err != nil {
		t.Fatal(err)
	}
	defer os.Remove(filepath.Join(dir, "judge"))
	if _, err := m.judge(t.Context(), root, dir, overlay, "./fuzz/mutants/judge", append(flags, "-suite", "stomp")); err != nil {
		t.Fatal(err)
	}
	res, err := conformance.ReadResultFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return res
}

func TestOneFaultIsOneDefect(t *testing.T) {
	if *results == "" {
		t.Skip("runs the whole suite on every broker mutant: run make defects")
	}
	list := brokerMutants(t)
	all := make([]*conformance.Result, len(list))
	if !t.Run("results", func(t *testing.T) {
		for i, m := range list {
			t.Run(m.Name, func(t *testing.T) {
				t.Parallel()
				all[i] = resultOf(t, m)
			})
		}
	}) {
		return
	}
	defects := func(res *conformance.Result) []report.Defect {
		m := report.Join(nil, res)
		return m.Defects(m.Targets[0])
	}
	var single []int
	seen := 0
	for i, res := range all {
		found := defects(res)
		if len(found) > 0 {
			seen++
		}
		if len(found) == 1 {
			single = append(single, i)
			continue
		}
		t.Logf("%s: %d defects", list[i].Name, len(found))
		for _, d := range found {
			t.Logf("  %s: %s (%s, %d cases)", d.Laws, d.Headline, d.Cases[0], len(d.Cases))
		}
	}
	t.Logf("one defect for %d of the %d mutants that the fixed cases call fail or lax, of %d", len(single), seen, len(list))
	// A guard against regression. Most of the rest show unrelated symptoms, which only a guess could join.
	if 10*len(single) < 7*seen {
		t.Error("that is under 70 %")
	}

	// Faults are unrelated if they break different groups of laws, in different cases.
	pairs := 0
	for n, i := range single {
		for _, j := range single[:n] {
			both := overlaid(all[i], all[j])
			if both == nil || strings.Split(list[i].Breaks[0], "-")[1] == strings.Split(list[j].Breaks[0], "-")[1] {
				continue
			}
			if pairs++; len(defects(both)) != 2 {
				t.Errorf("%s and %s: %d defects", list[i].Name, list[j].Name, len(defects(both)))
			}
		}
	}
	t.Logf("%d pairs of unrelated faults", pairs)
}

// overlaid returns the failing cases of two results as one; nil if a case fails in both.
func overlaid(a, b *conformance.Result) *conformance.Result {
	both, taken := &conformance.Result{Header: a.Header}, map[string]bool{}
	for _, c := range slices.Concat(a.Cases, b.Cases) {
		if c.Verdict != conformance.Fail && c.Verdict != conformance.Lax {
			continue
		}
		if taken[c.ID] {
			return nil
		}
		taken[c.ID], both.Cases = true, append(both.Cases, c)
	}
	return both
}
