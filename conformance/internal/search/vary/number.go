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
