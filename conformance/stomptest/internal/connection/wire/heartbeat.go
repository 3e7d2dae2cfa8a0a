package wire

import (
	"time"

	"github.com/assay/assay/conformance"
)

// RequirePunctual ends the case when the suite itself was later than a promise of n.
func RequirePunctual(t *conformance.T, from time.Time, n time.Duration) {
	RequireWithin(t, time.Since(from), n)
}

// RequireWithin ends the case when a silence of the suite itself was longer than a promise of n; zero is no promise.
func RequireWithin(t *conformance.T, silence, n time.Duration) {
	if n > 0 && silence > n {
		t.OutOfTime("this machine let %v pass at a promise of %v", silence.Round(time.Millisecond), n)
	}
}

// BeatTolerance is how much later than promised an octet may arrive before the promise counts as
// broken (STOMP-HEARTBEAT-004).
const BeatTolerance = 100 * time.Millisecond

// LongestGap returns the longest time without an octet between from and to.
func LongestGap(from time.Time, arrivals []time.Time, to time.Time) time.Duration {
	longest, last := time.Duration(0), from
	for _, at := range append(append([]time.Time(nil), arrivals...), to) {
		if at.After(last) {
			longest = max(longest, at.Sub(last))
			last = at
		}
	}
	return longest
}
