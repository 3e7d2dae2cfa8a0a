// Package simulation holds what the tests of the SSE suites require of a run in which the target, a connection or Assay stands still.
package simulation

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// Some returns n of the cases, by their ids.
func Some(r *rand.Rand, n int, cases []conformance.Case) (ids []string) {
	for range n {
		ids = append(ids, cases[r.IntN(len(cases))].ID)
	}
	return ids
}

// Check calls run without pauses, and again with some. Each call has to judge a new target of the same kind, and a faulty one only with
// cases that show its fault. Assay notices its own pauses, so those change no verdict at all.
func Check(t *testing.T, r *rand.Rand, faulty bool, run func() *conformance.Result) {
	t.Helper()
	calm := run()
	pauses := virtual.Draw(r, virtual.Connections(t))
	t.Log(pauses)
	virtual.Inject(t, pauses...)
	paused := run()
	onlyAssay := !slices.ContainsFunc(pauses, func(p virtual.Pause) bool { return p.Of != virtual.Assay })
	for _, before := range calm.Cases {
		if before.Verdict == conformance.NotRun {
			continue
		}
		if accuses(before) != faulty {
			t.Fatalf("without pauses %s is %s", before.ID, suitetest.Told(before))
		}
		after := paused.Cases[slices.IndexFunc(paused.Cases, func(c conformance.CaseResult) bool { return c.ID == before.ID })]
		if onlyAssay && after.Verdict != before.Verdict {
			t.Errorf("a stall of Assay turns %s from %s into %s", after.ID, before.Verdict, suitetest.Told(after))
		}
		if faulty && after.Verdict == conformance.Pass {
			t.Errorf("%s misses %q: %s", after.ID, before.Findings[0].Headline, suitetest.Told(after))
		}
		for _, f := range after.Findings {
			if accuses(after) && f.Verdict.Deviation() && !aboutAPromisedTime(f) && !slices.ContainsFunc(before.Findings, saysAtLeast(f)) {
				t.Errorf("%s gains %q: %s", after.ID, f.Headline, suitetest.Told(after))
			}
		}
	}
}

func accuses(c conformance.CaseResult) bool {
	return c.Verdict == conformance.Fail || c.Verdict == conformance.Lax
}

// aboutAPromisedTime reports whether a pause can make a finding true.
func aboutAPromisedTime(f conformance.Finding) bool {
	return f.Timed && (f.Kind == conformance.SymptomDelayed || f.Kind == conformance.SymptomStaysOpen)
}

// saysAtLeast matches the findings whose headline is that of f, or has further conditions behind it.
func saysAtLeast(f conformance.Finding) func(conformance.Finding) bool {
	return func(other conformance.Finding) bool { return strings.HasPrefix(other.Headline, f.Headline) }
}
