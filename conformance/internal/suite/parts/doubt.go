package parts

import (
	"errors"
	"fmt"
)

// A Doubt leaves a sequence undecided. What was seen is no proof of a fault, and it rules out a pass whatever other sequences show.
type Doubt struct {
	Seen string
	// OfContract says that no run can settle the doubt until the contract states something else. Any other doubt is shown before it.
	OfContract bool
}

func (d *Doubt) Error() string { return d.Seen }

// Doubt returns the doubt that has left the outcome undecided, or nil.
func (out Outcome) Doubt() *Doubt {
	doubt, _ := errors.AsType[*Doubt](out.Undecided)
	return doubt
}

// confirmed plays a sequence, and again if its failure is doubtful.
func confirmed(play func(control bool) Outcome) Outcome {
	out := withControl(play)
	if out.Failure == nil || !out.Failure.doubtful {
		return out
	}
	again := withControl(play)
	switch f := again.Failure; {
	case f != nil && f.ID == out.Failure.ID:
		return out
	case f != nil && !f.doubtful:
		return again
	}
	why := "did not come again"
	if again.Undecided != nil {
		why = fmt.Sprintf("could not be confirmed (%v)", again.Undecided)
	}
	seen := fmt.Sprintf("a failure that rests on real time or on the size of the heap %s: %s", why, out.Failure.Headline)
	out.Failure, out.Undecided = nil, &Doubt{Seen: seen}
	return out
}
