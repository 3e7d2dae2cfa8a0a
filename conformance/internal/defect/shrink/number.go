package shrink

import "math"

// Least returns the lowest number above low for which shows holds, given that it does for high and not for low. It tries round numbers
// first, since a search through them all costs a try for each bit.
func Least(low, high int, shows func(int) bool) int {
	for high-low > 1 {
		middle := roundest(low, high)
		if !shows(middle) {
			low = middle
			// What holds up to a round number mostly fails just above it.
			if high-low > 1 && shows(low+1) {
				return low + 1
			}
			continue
		}
		high = middle
	}
	return high
}

// roundest returns a number between two others: a power of two or of ten if there is one, that nearest to their geometric mean.
func roundest(low, high int) int {
	mean, best := math.Sqrt(float64(max(1, low))*float64(high)), 0
	for _, base := range []int{2, 10} {
		for n := base; n < high; n *= base {
			if n > low && (best == 0 || math.Abs(float64(n)-mean) < math.Abs(float64(best)-mean)) {
				best = n
			}
		}
	}
	if best == 0 {
		return (low + high) / 2
	}
	return best
}
