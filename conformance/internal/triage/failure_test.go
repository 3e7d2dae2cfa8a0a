package triage

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
)

type letter string

func (l letter) Without(input string) (string, bool) {
	return strings.ReplaceAll(input, string(l), ""), strings.Contains(input, string(l))
}

func failureOf(fails func(input string, hasty bool) bool) *Failure[string, letter, string] {
	return &Failure[string, letter, string]{
		Input: "abcd", Evidence: "abcd", Plays: 3, Budget: time.Hour,
		Play:   func(input string, hasty bool) (Outcome, string) { return If(fails(input, hasty)), input },
		Shrink: func(s *Shrinker[string]) []letter { return Remove[string, letter](s, "a", "b", "c", "d") },
	}
}

func TestASteadyFailureGetsItsLeastInputAndItsNeeds(t *testing.T) {
	f := failureOf(func(input string, _ bool) bool { return strings.Contains(input, "c") })
	if r := f.Triage(); r.Shows != Always || !slices.Equal(r.Needs, []letter{"c"}) || f.Input != "c" || f.Evidence != "c" {
		t.Errorf("%+v with %q", r, f.Input)
	}
}

func TestAConditionWhoseControlFailsIsNotNamed(t *testing.T) {
	f := failureOf(func(input string, _ bool) bool { return len(input) >= 2 })
	f.Control = func(l letter, input string) string { return strings.ReplaceAll(input, string(l), "x") }
	if r := f.Triage(); len(r.Suspects) != 2 || r.Needs != nil {
		t.Errorf("%+v", r)
	}
}

func TestARaceIsShrunkOnlyOnRequestAndGetsNoCondition(t *testing.T) {
	for _, races := range []bool{false, true} {
		plays := 0
		f := failureOf(func(input string, _ bool) bool {
			plays++
			return plays%2 == 0 && strings.Contains(input, "c")
		})
		f.Races = races
		if r := f.Triage(); r.Shows != Sometimes || r.Needs != nil || r.Shrunk != races || (f.Input == "c") != races {
			t.Errorf("races %v: %+v with %q", races, r, f.Input)
		}
	}
}

func TestWhatFailsOnlyInHasteIsNotKept(t *testing.T) {
	f := failureOf(func(input string, hasty bool) bool { return hasty || input == "abcd" })
	if r := f.Triage(); r.Shrunk || r.Needs != nil || f.Input != "abcd" {
		t.Errorf("%+v with %q", r, f.Input)
	}
}

func TestAShrinkThatRunsOutOfTimeSaysSo(t *testing.T) {
	for _, budget := range []time.Duration{-time.Second, time.Hour} {
		f := Failure[int, Feature[int], bool]{Input: 1, Budget: budget, Play: func(int, bool) (Outcome, bool) { return Fails, true }}
		f.Shrink = func(s *Shrinker[int]) []Feature[int] {
			s.Keep(0)
			return nil
		}
		if got := f.Triage().Unfinished; got != (budget < 0) {
			t.Errorf("with %v: unfinished is %v", budget, got)
		}
	}
	lost := conformance.Finding{Symptom: conformance.Symptom{Headline: "Loses a message"}}
	if got := Conditioned(lost, Unnamed([]Need{{When: "it is large"}})).Headline; got != "Loses a message in some sessions" {
		t.Error(got)
	}
}
