package parts

import (
	"strings"
	"testing"
)

func TestADoubtfulFailureIsJudgedByItsRepeat(t *testing.T) {
	grows := Outcome{Failure: &Failure{Violation: *Grows.With("", "growth"), doubtful: true}}
	for name, row := range map[string]struct {
		again Outcome
		want  string
	}{
		"it comes again":            {grows, "fail: growth"},
		"nothing fails":             {Outcome{}, "did not come again"},
		"the time runs out":         {Outcome{Undecided: ErrTooSlow}, "could not be confirmed (out of time)"},
		"a certain failure comes":   {Outcome{Failure: &Failure{Violation: *Panics.With("", "a panic")}}, "fail: a panic"},
		"another doubtful one does": {Outcome{Failure: &Failure{Violation: *Errs.With("", "an error"), doubtful: true}}, "did not come again"},
	} {
		next := grows
		out := confirmed(func(bool) Outcome {
			played := next
			next = row.again
			return played
		})
		if got := ending(out); !strings.Contains(got, row.want) {
			t.Errorf("%s: got %q, want %q", name, got, row.want)
		}
	}
}
