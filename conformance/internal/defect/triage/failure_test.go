package triage

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	_ "github.com/assay/assay/spec/testtier"
	"pgregory.net/rapid"
)

type letter string

func (l letter) Without(input string) (string, bool) {
	return strings.ReplaceAll(input, string(l), ""), strings.Contains(input, string(l))
}

func (l letter) Needs() []Need { return []Need{When("it has " + string(l))} }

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
	if got := Conditioned(lost, Unnamed(Compare(Fails, Passes, When("it is large")))).Headline; got != "Loses a message in some sessions" {
		t.Error(got)
	}
}

// atLeast is the feature of having that many letters, whichever they are.
type atLeast int

func (n atLeast) Without(input string) (string, bool) { return input[:n-1], len(input) >= int(n) }
func (n atLeast) Needs() []Need                       { return []Need{When(fmt.Sprint("it has ", int(n), " letters"))} }

func TestAHeadlineNamesThePlantedConditionAndNoOther(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		input := rapid.StringMatching(`[a-f]{5,40}`).Draw(t, "input")
		var planted Feature[string] = letter(input[rapid.IntRange(0, len(input)-1).Draw(t, "letter")])
		if rapid.Bool().Draw(t, "by size") {
			planted = atLeast(rapid.IntRange(3, len(input)).Draw(t, "size"))
		}
		f := Failure[string, Feature[string], bool]{
			Input: input, Budget: time.Hour,
			Play: func(input string, _ bool) (Outcome, bool) {
				n, isSize := planted.(atLeast)
				return If(isSize && len(input) >= int(n) || !isSize && strings.Contains(input, string(planted.(letter)))), true
			},
			Amounts: func(input string, _ bool) []Amount[string, Feature[string]] {
				plain := func(n int) string { return strings.Repeat("x", n) }
				return []Amount[string, Feature[string]]{{Has: len(input), Usual: 2, Plain: plain, AtLeast: func(n int) Feature[string] { return atLeast(n) }}}
			},
			Shrink: func(s *Shrinker[string]) []Feature[string] {
				return Remove[string, Feature[string]](s, letter("a"), letter("b"), letter("c"), letter("d"), letter("e"), letter("f"))
			},
		}
		if got, want := Under(conformance.Symptom{Headline: "Fails"}, f.Triage().Conditions).Headline, "Fails when "+planted.Needs()[0].When; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	})
}

func TestANeedWithoutItsExperimentStaysUnnamed(t *testing.T) {
	large, empty := When("it is large"), When("it is empty")
	for want, conditions := range map[string][]Condition{
		"Fails":                  Compare(Fails, Undecided, large),
		"Fails in some sessions": Select(nil, []Need{large}),
		"Fails when it is large in some sessions": Select(Compare(Fails, Passes, large), []Need{large, empty}),
	} {
		if got := Under(conformance.Symptom{Headline: "Fails"}, conditions).Headline; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestAFaultThatComesByCountGetsNoCondition(t *testing.T) {
	for period := 2; period <= 12; period++ {
		for count := range period {
			// Each letter is a message, and one in so many is lost.
			f := failureOf(func(input string, _ bool) bool {
				before := count
				count += len(input)
				return before/period != count/period
			})
			f.Plays, f.Confirmed = 1, true
			if named := Clauses(f.Triage().Conditions); named != nil {
				t.Errorf("one in %d: %v", period, named)
			}
		}
	}
}
