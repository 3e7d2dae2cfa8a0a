package parts

import (
	"slices"

	"github.com/assay/assay/conformance/internal/defect/shrink"
)

// raceAttempts is how often concurrent calls are repeated before they count as passing.
const raceAttempts = 30

// Shrink returns a failure of the same kind with as few calls as it finds, for as long as more returns true.
func Shrink(f *Failure, play func([]Step) Outcome, more func() bool) *Failure {
	if !f.Shrinks() {
		return f
	}
	s := &shrinker{best: f, play: play, more: more}
	s.condense()
	for s.improved = true; s.improved && more(); {
		s.improved = false
		s.dropSteps()
		s.joinSteps()
		for i := range s.best.Steps {
			s.lower(int64(s.best.Steps[i].N), func(steps []Step, n int64) { steps[i].N = int(n) })
			s.lower(s.best.Steps[i].At, func(steps []Step, n int64) { steps[i].At = n })
		}
	}
	return s.best
}

// Shrinks reports whether shrinking is worth its time. Sequences in real time and floods are short, and each try would take seconds.
func (f *Failure) Shrinks() bool { return !f.doubtful && f.ID != Grows.ID && !f.Untraced }

type shrinker struct {
	best     *Failure
	improved bool
	play     func([]Step) Outcome
	more     func() bool
}

func (s *shrinker) try(steps []Step) bool {
	attempts := 1
	if s.best.Threads != nil {
		attempts = raceAttempts
	}
	for ; attempts > 0 && s.more(); attempts-- {
		if f := s.play(steps).Failure; f != nil && f.ID == s.best.ID && len(f.Calls) <= len(s.best.Calls) {
			s.best, s.improved = f, true
			return true
		}
	}
	return false
}

// condense tries a sequence of two steps: all steps of the first one's kind merged into one, and then the last step. Most failures at a
// large count come down to that, and each try of such a sequence is slow.
func (s *shrinker) condense() {
	steps := s.best.Steps[:s.best.played]
	if len(steps) < 2 {
		return
	}
	sum, last := steps[0], steps[len(steps)-1]
	for _, step := range steps[1 : len(steps)-1] {
		if step.Op == sum.Op {
			sum.N += step.N
		}
	}
	if !s.try([]Step{sum, last}) {
		s.try(steps)
	}
}

func (s *shrinker) dropSteps() {
	all := s.best.Steps
	kept := make([]int, len(all))
	for i := range kept {
		kept[i] = i
	}
	shrink.List(kept, func(run []int) bool {
		rest := slices.DeleteFunc(slices.Clone(kept), func(i int) bool { return i >= run[0] && i <= run[len(run)-1] })
		var steps []Step
		for _, i := range rest {
			steps = append(steps, all[i])
		}
		if !s.try(steps) {
			return false
		}
		kept = rest
		return true
	})
}

// joinSteps adds up neighbours of one kind, so that there is one number to lower.
func (s *shrinker) joinSteps() {
	for i := len(s.best.Steps) - 1; i > 0; i-- {
		later := s.best.Steps[i]
		if later.Op != s.best.Steps[i-1].Op || later.Op == stepTopic {
			continue
		}
		steps := slices.Delete(slices.Clone(s.best.Steps), i, i+1)
		steps[i-1].N += later.N
		if later.Op == stepAdvance {
			steps[i-1].At += later.At
		}
		s.try(steps)
	}
}

// lower bisects a number. It tries the ends first, as most numbers either do not matter or are exact.
func (s *shrinker) lower(fails int64, set func([]Step, int64)) {
	try := func(n int64) bool {
		steps := slices.Clone(s.best.Steps)
		set(steps, n)
		return s.try(steps)
	}
	// A failure may come only at some multiples of a size, so a short sequence is tried with every small number.
	small := int64(3)
	if len(s.best.Calls) <= 100 && s.best.Threads == nil {
		small = 24
	}
	for n := range min(fails, small) {
		if try(n) {
			return
		}
	}
	if fails <= small || !try(fails-1) {
		return
	}
	fails--
	for passes := small - 1; passes+1 < fails; {
		if middle := (passes + fails) / 2; try(middle) {
			fails = middle
		} else {
			passes = middle
		}
	}
}
