package campaign

import (
	"time"

	"github.com/assay/assay/conformance/internal/files/profile"
)

// A Bound has the times by which the parts of a campaign end, whatever the target does. The zero value has none.
type Bound struct {
	// Overtime is how much longer than planned the whole run may take.
	Overtime time.Duration
	// Search is the latest to which findings can put off the end of the search.
	Search time.Time
	// Shrinking leaves the time to confirm a missing answer.
	Shrinking time.Time
	// Cases ends whatever is still being played.
	Cases time.Time
	// Run ends the cleanup and the last health check, and leaves a moment for the reports.
	Run time.Time
}

// BoundOf returns that of a run which began then and is to search for so long. One that is too short to be cut into parts has none.
func BoundOf(began time.Time, planned time.Duration, t profile.Timing) Bound {
	if planned < wholeRounds {
		return Bound{}
	}
	overtime := max(90*time.Second, 45*t.Reply, 4*t.Case)
	after := func(percent time.Duration) time.Time { return began.Add(planned + overtime*percent/100) }
	return Bound{Overtime: overtime, Search: after(40), Shrinking: after(60), Cases: after(92), Run: after(97)}
}

// isLate reports whether the time for shrinking is over.
func (b Bound) isLate() bool { return !b.Shrinking.IsZero() && time.Now().After(b.Shrinking) }

// Earlier returns t, or the limit if that is set and comes first.
func Earlier(t, limit time.Time) time.Time {
	if !limit.IsZero() && limit.Before(t) {
		return limit
	}
	return t
}
