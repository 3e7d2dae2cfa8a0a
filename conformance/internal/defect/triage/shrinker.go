package triage

import (
	"encoding/json"
	"time"

	"github.com/assay/assay/conformance/internal/defect/shrink"
)

// A Shrinker keeps the least input that has shown a failure. It plays no input twice, and none after its deadline.
type Shrinker[I any] struct {
	Least    I
	Play     func(I) Outcome
	Deadline time.Time
	// Key is the same for inputs that play alike; nil: their JSON form.
	Key func(I) string

	tried      map[string]Outcome
	unfinished bool // the deadline has kept it from playing an input
}

// Late reports whether the deadline has passed.
func (s *Shrinker[I]) Late() bool { return time.Now().After(s.Deadline) }

// Test returns the outcome of an input, and does not keep it.
func (s *Shrinker[I]) Test(input I) Outcome {
	if s.tried == nil {
		s.tried = map[string]Outcome{}
	}
	key := s.key(input)
	switch _, known := s.tried[key]; {
	case known:
	case s.Late():
		s.unfinished = true
	default:
		s.tried[key] = s.Play(input)
	}
	return s.tried[key]
}

func (s *Shrinker[I]) key(input I) string {
	if s.Key != nil {
		return s.Key(input)
	}
	data, _ := json.Marshal(input) // replay files hold inputs in this form
	return string(data)
}

// Try is Test that makes a failing input the least.
func (s *Shrinker[I]) Try(input I) Outcome {
	outcome := s.Test(input)
	if outcome == Fails {
		s.Least = input
	}
	return outcome
}

// Keep is Try that reports whether the input has failed.
func (s *Shrinker[I]) Keep(input I) bool { return s.Try(input) == Fails }

// Minimise removes fields and elements from the JSON form of the input.
func (s *Shrinker[I]) Minimise() { shrink.Minimise(s.Least, s.Deadline, s.Keep) }

// Remove is [Reduce] on the least input of a shrinker.
func Remove[I any, F Feature[I]](s *Shrinker[I], features ...F) (needed []F) {
	_, needed, _ = Reduce(s.Least, features, s.Try)
	return needed
}
