package triage

import (
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
)

func TestReduceNamesOnlyWhatWasSeenToBeNeeded(t *testing.T) {
	least, needed, conditions := Reduce("abcd", []letter{"a", "b", "c", "d", "e"}, func(input string) Outcome {
		if !strings.Contains(input, "c") {
			return Undecided
		}
		return If(strings.Contains(input, "b"))
	})
	if least != "bc" || !slices.Equal(needed, []letter{"b"}) || Ending(conditions) != "when it has b" {
		t.Errorf("left %q and named %q as %q, want bc and only b", least, needed, Ending(conditions))
	}
}

func TestASampleIsNamedOnlyBesideControlsThatPassed(t *testing.T) {
	for _, c := range []struct {
		before [2]Outcome
		want   string
	}{
		{[2]Outcome{Passes, Passes}, "Loses events after a pause"},
		{[2]Outcome{Passes, Skipped}, "Loses events after a pause"},
		{[2]Outcome{Passes, Undecided}, "Loses events in some sessions"},
		{[2]Outcome{Undecided, Passes}, "Loses events in some sessions"},
		{[2]Outcome{Skipped, Skipped}, "Loses events in some sessions"},
	} {
		outcomes := []Outcome{c.before[0], c.before[1], Fails, Fails}
		first, found, control := Simplest([]int{0, 1, 2, 3}, func(i int, _ Outcome) Outcome { return outcomes[i] })
		got := Narrowed(conformance.Symptom{Headline: "Loses events"}, Beside(control, "after a pause"))
		if first != 2 || !found || got.Headline != c.want {
			t.Errorf("after the outcomes %d: sample %d, found %v, headline %q", c.before, first, found, got.Headline)
		}
	}
	if got := Beside(Fails, "after a pause"); got != nil {
		t.Errorf("a control that fails too has earned %v", got)
	}
}

func TestOnlyAFindingMakesATrialFail(t *testing.T) {
	for verdict, want := range map[conformance.Verdict]Outcome{
		conformance.Fail: Fails, conformance.Lax: Fails, conformance.Pass: Passes, conformance.Info: Passes, conformance.Unsupported: Skipped,
		conformance.Inconclusive: Undecided, conformance.Blocked: Undecided, conformance.NotRun: Undecided,
	} {
		if got := Of(conformance.CaseResult{Verdict: verdict}); got != want {
			t.Errorf("%s: outcome %d, want %d", verdict, got, want)
		}
	}
}
