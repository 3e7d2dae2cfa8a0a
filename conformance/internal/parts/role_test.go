package parts

import (
	"errors"
	"slices"
	"testing"

	"github.com/assay/assay/model/partlaw"
)

func TestADoubtHidesNoLaterFailureAndIsNoPass(t *testing.T) {
	search := func(outcomes ...Outcome) Outcome {
		played := 0
		return Check{}.Search(Contract{}, slices.Values(make([][]Step, len(outcomes))), func([]Step) Outcome {
			played++
			return outcomes[played-1]
		})
	}
	doubt := Outcome{Undecided: ErrNotAgain}
	if out := search(doubt, Outcome{Failure: new(Failure)}); out.Failure == nil || out.Undecided != nil {
		t.Errorf("before a failure: %+v", out)
	}
	if out := search(doubt, Outcome{}); !errors.Is(out.Undecided, ErrNotAgain) {
		t.Errorf("before a pass: %+v", out)
	}
	if out := search(doubt, Outcome{Undecided: ErrTooSlow}); !errors.Is(out.Undecided, ErrNotAgain) || errors.Is(out.Undecided, ErrTooSlow) {
		t.Errorf("before the time ran out: %+v", out)
	}

	growth, passed := Outcome{doubt: "it grows"}, Outcome{Reached: partlaw.Reached{partlaw.Bounded: true}}
	if out := search(growth, Outcome{Failure: new(Failure)}); out.Failure == nil {
		t.Errorf("growth before a failure: %+v", out)
	}
	bounded := Check{Laws: []string{partlaw.Bounded}}
	for _, out := range []Outcome{search(growth, passed), search(passed, growth), search(growth, Outcome{Undecided: ErrTooSlow})} {
		if out.Undecided != nil || bounded.Missed(Contract{}, out) != growth.doubt {
			t.Errorf("the growth is not the reason: %+v", out)
		}
	}
}
