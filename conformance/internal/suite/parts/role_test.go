package parts

import (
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
	ofPart, ofContract := Outcome{Undecided: &Doubt{Seen: "it grows"}}, Outcome{Undecided: &Doubt{Seen: "state a time", OfContract: true}}
	if out := search(ofPart, Outcome{Failure: new(Failure)}); out.Failure == nil || out.Undecided != nil {
		t.Errorf("before a failure: %+v", out)
	}
	passed, late := Outcome{Reached: partlaw.Reached{partlaw.Bounded: true}}, Outcome{Undecided: ErrTooSlow}
	for name, row := range map[string]struct {
		got  Outcome
		want *Doubt
	}{
		"before a pass":                 {search(ofContract, passed), ofContract.Doubt()},
		"after a pass":                  {search(passed, ofPart), ofPart.Doubt()},
		"before a doubt about the part": {search(ofContract, ofPart), ofPart.Doubt()},
		"after a doubt about the part":  {search(ofPart, ofContract), ofPart.Doubt()},
		"before the time runs out":      {search(ofContract, late), &Doubt{Seen: "state a time; the rest of the check ran out of time"}},
	} {
		if got := row.got.Doubt(); got == nil || *got != *row.want {
			t.Errorf("%s: %#v, want %#v", name, got, row.want)
		}
	}
}
