package limit

import (
	"errors"
	"testing"
	"time"

	"github.com/assay/assay/conformance/result"
)

func upTo(ceiling int) Range {
	return Range{Least: 1, From: 16, Ceiling: ceiling, Until: time.Now().Add(time.Hour)}
}

var refused = Outcome{Beyond: result.BeyondError}

func TestEveryLimitIsFoundWhateverTheHint(t *testing.T) {
	const ceiling = 300
	for limit := 1; limit <= ceiling+1; limit++ {
		for _, hint := range []int{0, limit, limit / 2, limit + 3} {
			trials := 0
			found, _, err := Find(upTo(ceiling), func(n int, _ bool) Outcome {
				if trials++; n > ceiling {
					t.Fatalf("%d is tried", n)
				}
				if n > limit {
					return Outcome{Beyond: result.BeyondLoss, Reached: hint}
				}
				return Outcome{}
			})
			want := result.Limit{Works: limit, Fails: limit + 1, Beyond: result.BeyondLoss}
			if limit >= ceiling {
				want = result.Limit{Works: ceiling}
			}
			if most := map[bool]int{true: 11, false: 22}[hint == limit]; found != want || err != nil || trials > most {
				t.Errorf("limit %d, hint %d: %+v, %v after %d trials", limit, hint, found, err, trials)
			}
		}
	}
}

func TestALateAnswerIsNoLimit(t *testing.T) {
	found, _, err := Find(upTo(1000), func(n int, patient bool) Outcome {
		if n > 100 && !patient {
			return Outcome{Beyond: result.BeyondWaiting}
		}
		return Outcome{}
	})
	if found != (result.Limit{Works: 1000}) || err != nil {
		t.Errorf("%+v, %v", found, err)
	}
}

func TestATargetThatATrialHasDamagedGivesNoNumber(t *testing.T) {
	damaged := false
	_, _, err := Find(upTo(1000), func(n int, _ bool) Outcome {
		if damaged = damaged || n > 100; damaged {
			return refused
		}
		return Outcome{}
	})
	if !errors.Is(err, ErrUnsteady) {
		t.Error(err)
	}
	if _, _, err = Find(upTo(1000), func(int, bool) Outcome { return refused }); !errors.Is(err, ErrLeastFails) {
		t.Error(err)
	}
}

func TestASearchWithoutTimeGivesARange(t *testing.T) {
	r := upTo(1000)
	r.Until = time.Now()
	found, _, err := Find(r, func(n int, _ bool) Outcome { return map[bool]Outcome{true: refused}[n > 100] })
	if found != (result.Limit{Works: 64, Fails: 128, Beyond: result.BeyondError}) || err != nil {
		t.Errorf("%+v, %v", found, err)
	}
}
