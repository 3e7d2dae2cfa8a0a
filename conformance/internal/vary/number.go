package vary

import (
	"math"
	"math/rand/v2"
)

// Count returns a number from 0 to most. Limits and buffers lie at powers of two and of ten, so most numbers are one of those, one less
// or one more. Each order of magnitude is as likely as any other.
func Count(r *rand.Rand, most int) int {
	n := math.Pow(float64(most+1), r.Float64())
	switch r.IntN(8) {
	case 0:
		return min(most, r.IntN(2))
	case 1:
		return int(n) - 1
	case 2, 3, 4:
		n = math.Pow(10, math.Round(math.Log10(n)))
	default:
		n = math.Pow(2, math.Round(math.Log2(n)))
	}
	return min(most, int(n)+[]int{-1, 0, 1, 1}[r.IntN(4)])
}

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
