// Package triage takes a failing input to a finding: it confirms the failure, shrinks the input, and finds the conditions. A suite
// supplies its input type, a way to play an input, and its features. A condition is named only if an input was seen to fail with it, and
// one was seen to pass without it.
package triage

import (
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/concurrent/pool"
)

// A Feature is something that an input may have and a failure may need.
type Feature[I any] interface {
	// Without returns the input without the feature, and whether it had it.
	Without(input I) (less I, had bool)
	// Needs describes the feature.
	Needs() []Need
}

// A Failure is an input that has failed, with what a suite knows about such inputs. E is the evidence of one play.
type Failure[I any, F Feature[I], E any] struct {
	// Input and Evidence are those of the latest play that has failed.
	Input    I
	Evidence E

	// Play reports Fails only for this failure, and not for another. In haste it may take a late answer for a lost one.
	Play func(input I, hasty bool) (Outcome, E)
	// Shrink makes the input smaller, and returns the features that it could not remove. With nil, parts of its JSON form are removed.
	Shrink func(*Shrinker[I]) []F
	// Amounts, if not nil, returns those of the input. If one of them fails by itself, it takes the place of Shrink.
	Amounts func(I, E) []Amount[I, F]
	// Control, if not nil, replaces [Feature.Without] in the experiment that earns a condition.
	Control func(F, I) I
	// Key is that of the [Shrinker].
	Key func(I) string
	// Heavy, if not nil, reports whether dozens of plays at once would keep the target busy for many seconds.
	Heavy func(I) bool

	Budget time.Duration // for shrinking
	Plays  int           // that all have to fail for a failure to count as steady; 0: one
	AtOnce int           // plays side by side; 0: one

	Confirmed bool // the caller has seen it again, or will
	Races     bool // it is worth shrinking even if only some plays show it
	Timed     bool // it is a silence, which many plays at once could cause by their load
}

// A Frequency says how many plays of an input show its failure.
type Frequency int

// The frequencies.
const (
	Never Frequency = iota
	Sometimes
	Always
)

// RacyPlays is how often an input is played to see a race again.
const RacyPlays = 12

// A Result is what has been learnt of a failure.
type Result[F any] struct {
	Shows Frequency
	// Shrunk is false if the input is still the first one.
	Shrunk bool
	// Unfinished says that shrinking ran out of time. What is left may then be far from enough, or needed only by chance.
	Unfinished bool
	// Suspects are the features that shrinking could not remove. Needs are those of them whose control has passed, which says something
	// only of a failure that always shows.
	Suspects, Needs []F
	// Conditions are those of Needs.
	Conditions []Condition
}

// Triage confirms the failure, shrinks its input and finds its conditions.
func (f *Failure[I, F, E]) Triage() (r Result[F]) {
	r.Shows = Always
	if !f.Confirmed {
		r.Shows = f.frequency(f.Input, 2*RacyPlays)
	}
	if r.Shows == Never || r.Shows == Sometimes && !f.Races {
		return r
	}
	input, evidence := f.Input, f.Evidence
	shrinker := &Shrinker[I]{Least: f.Input, Key: f.Key, Deadline: time.Now().Add(f.Budget), Play: f.inHaste}
	suspects := f.amountAlone(shrinker)
	if suspects == nil {
		suspects = f.shrink(shrinker, r.Shows)
	} else {
		r.Shows = Always // what the first input has left to chance, such as how fast a queue is emptied, the plain one need not
	}
	again := f.frequency(shrinker.Least, RacyPlays)
	if again == Never {
		f.Input, f.Evidence = input, evidence // haste or luck has misled the shrinker
		return Result[F]{Shows: Sometimes}
	}
	r = Result[F]{Shows: min(r.Shows, again), Shrunk: true, Unfinished: shrinker.unfinished, Suspects: suspects}
	if r.Shows == Always {
		r.Needs = f.earned(suspects, shrinker)
	}
	for _, need := range r.Needs {
		r.Conditions = append(r.Conditions, earn(need.Needs())...)
	}
	if r.Needs != nil && !f.FailsSteadily() {
		r.Conditions = Unnamed(r.Conditions)
	}
	return r
}

// steadyPlays is how often an input has to fail, and its control to pass, before a headline names what tells them apart. A fault that
// comes by count or chance, whatever the input, hardly ever does that.
const steadyPlays = 4

// playsOf returns steadyPlays, or fewer for an input that is heavy.
func (f *Failure[I, F, E]) playsOf(input I) int {
	if f.Heavy != nil && f.Heavy(input) {
		return min(max(1, f.Plays), 2)
	}
	return steadyPlays
}

// FailsSteadily plays the least input until it has been played as often as a control, and reports whether it has failed each time.
func (f *Failure[I, F, E]) FailsSteadily() bool {
	for range f.playsOf(f.Input) - max(1, f.Plays) {
		if f.inHaste(f.Input) != Fails {
			return false
		}
	}
	return true
}

// Contrast plays a control that lacks some needs of the failing input, and returns those as conditions if it passes.
func (f *Failure[I, F, E]) Contrast(control I, needs ...Need) []Condition {
	return Compare(Fails, Repeated(func() Outcome { return f.inHaste(control) }), needs...)
}

// frequency plays an input without haste, and so many more times if it may be a race.
func (f *Failure[I, F, E]) frequency(input I, more int) Frequency {
	switch plays := max(1, f.Plays); f.Count(plays, input, false) {
	case plays:
		return Always
	case 0:
		if !f.Races || f.Timed || f.Count(more, input, false) == 0 {
			return Never
		}
	}
	return Sometimes
}

// Count plays an input n times, and returns how often it has failed.
func (f *Failure[I, F, E]) Count(n int, input I, hasty bool) (failed int) {
	if f.Heavy != nil && f.Heavy(input) {
		n = min(n, max(f.Plays, n/4))
	}
	outcomes, evidence := make([]Outcome, n), make([]E, n)
	SideBySide(n, f.AtOnce, func(i int) { outcomes[i], evidence[i] = f.Play(input, hasty) })
	for i, outcome := range outcomes {
		if outcome == Fails {
			f.Input, f.Evidence = input, evidence[i]
			failed++
		}
	}
	return failed
}

func (f *Failure[I, F, E]) inHaste(input I) Outcome {
	outcome, _ := f.Play(input, true)
	return outcome
}

// amountAlone returns the need of the first amount that fails by itself; nil if none does.
func (f *Failure[I, F, E]) amountAlone(s *Shrinker[I]) []F {
	if f.Amounts == nil {
		return nil
	}
	for _, a := range f.Amounts(f.Input, f.Evidence) {
		if need, fails := a.least(s); fails {
			return []F{need}
		}
	}
	return nil
}

func (f *Failure[I, F, E]) shrink(s *Shrinker[I], shows Frequency) (suspects []F) {
	if shows == Sometimes {
		s.Deadline = time.Now().Add(f.Budget / 4)
		s.Play = func(input I) Outcome { return If(f.Count(RacyPlays, input, true) > 0) }
	}
	if f.Shrink == nil {
		s.Minimise()
		return nil
	}
	return f.Shrink(s)
}

// earned returns the suspects without which the least input passes. What was needed early in the shrinking may no longer be, and a race
// would be blamed on whichever feature was there when it showed.
func (f *Failure[I, F, E]) earned(suspects []F, s *Shrinker[I]) (needs []F) {
	repeats := f.playsOf(f.Input)
	passed := make([]bool, repeats*len(suspects))
	SideBySide(len(passed), min(f.AtOnce, RacyPlays), func(i int) {
		suspect := suspects[i/repeats]
		control, had := suspect.Without(f.Input)
		if !had {
			return
		}
		if f.Control != nil {
			control = f.Control(suspect, f.Input)
		}
		// The shrinker may have played this very control, which then counts as the first.
		outcome, known := s.tried[s.key(control)]
		if !known || i%repeats > 0 || outcome != Passes {
			outcome = f.inHaste(control)
		}
		passed[i] = outcome == Passes
	})
	for i, suspect := range suspects {
		if !slices.Contains(passed[i*repeats:(i+1)*repeats], false) {
			needs = append(needs, suspect)
		}
	}
	return needs
}

// SideBySide calls do with each number below n, at most so many at once.
func SideBySide(n, atOnce int, do func(i int)) {
	if n == 1 || atOnce <= 1 {
		for i := range n {
			do(i)
		}
		return
	}
	var wg sync.WaitGroup
	running := make(pool.Slots, atOnce)
	for i := range n {
		release := running.Take()
		wg.Go(func() {
			defer release()
			do(i)
		})
	}
	wg.Wait()
}
