package triage

import "github.com/assay/assay/conformance/internal/defect/shrink"

// An Amount is a size or a count of a failing input as a whole, such as the bytes that it writes at once. Many features add to it, and
// each of them would seem needed for that alone. So amounts are tried before any other feature.
type Amount[I, F any] struct {
	// Has is how much the input has, and Usual is as much as any input may have. What fails with that needs no amount.
	Has, Usual int
	// Plain returns the input that has n, and no other feature.
	Plain func(n int) I
	// AtLeast returns the feature of having n.
	AtLeast func(n int) F
}

// least reports whether the amount alone fails. It then makes the plain input with the least of it the shrinker's, and returns that need.
func (a Amount[I, F]) least(s *Shrinker[I]) (need F, fails bool) {
	if a.Has <= a.Usual || s.Test(a.Plain(a.Has)) != Fails || s.Test(a.Plain(a.Usual)) != Passes {
		return need, false
	}
	n := shrink.Least(a.Usual, a.Has, func(n int) bool { return s.Test(a.Plain(n)) == Fails })
	s.Least = a.Plain(n)
	return a.AtLeast(n), true
}
