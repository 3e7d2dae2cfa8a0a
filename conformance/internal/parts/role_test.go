package parts

import (
	"errors"
	"slices"
	"testing"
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
}
