package testtier

import (
	"fmt"
	"math"
	"slices"
)

// MinRounds is the smallest number of measurements for which [NewEstimate] gives a bounded interval.
const MinRounds = 5

// Estimate is the median of repeated measurements, with a confidence interval. A benchmark misses its goal only when the whole
// interval does, so that noise around the goal does not fail it.
type Estimate struct{ Median, Low, High float64 }

// NewEstimate returns the median of the samples and its confidence interval by the sign test, which assumes no distribution.
// The confidence is at least 95 %, except with five samples, whose whole range gives 94 %. With fewer, the interval is unbounded.
func NewEstimate(samples []float64) Estimate {
	v := slices.Sorted(slices.Values(samples))
	n := len(v)
	e := Estimate{math.NaN(), math.Inf(-1), math.Inf(1)}
	if n > 0 {
		e.Median = (v[(n-1)/2] + v[n/2]) / 2
	}
	if n < MinRounds {
		return e
	}
	// The true median is below v[k] if at most k samples are below it, which has a binomial probability.
	k := 0
	for tail := binomial(n, 0) + binomial(n, 1); tail <= 0.025; tail += binomial(n, k+1) {
		k++
	}
	e.Low, e.High = v[k], v[n-1-k]
	return e
}

// binomial returns the probability of k heads in n tosses of a fair coin. Logarithms keep a large n from overflowing.
func binomial(n, k int) float64 {
	logFactorial := func(i int) float64 {
		l, _ := math.Lgamma(float64(i + 1))
		return l
	}
	return math.Exp(logFactorial(n) - logFactorial(k) - logFactorial(n-k) - float64(n)*math.Ln2)
}

// Below reports whether the whole interval is below the goal.
func (e Estimate) Below(goal float64) bool { return e.High < goal }

// Above reports whether the whole interval is above the limit.
func (e Estimate) Above(limit float64) bool { return e.Low > limit }

// String returns the median and the interval, as in "0.70 [0.66-0.74]".
func (e Estimate) String() string {
	if math.IsInf(e.Low, -1) {
		return fmt.Sprintf("%.2f [not judged: fewer than %d rounds]", e.Median, MinRounds)
	}
	return fmt.Sprintf("%.2f [%.2f-%.2f]", e.Median, e.Low, e.High)
}
