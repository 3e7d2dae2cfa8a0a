package mask

import (
	"context"
	"slices"
	"sync"
)

// A Set has the maskers of the runs on one target, for what the target prints outside any of them. It is safe for concurrent use.
type Set struct {
	mu      sync.Mutex
	maskers []*Masker
}

// NewSet returns a set that knows these secrets, and those of the environment.
func NewSet(secrets []string) *Set {
	return &Set{maskers: []*Masker{New(slices.Concat(secrets, InEnvironment()), "")}}
}

type setKey struct{}

// Collecting returns a context whose runs add their maskers to the set, with the tokens that those learn.
func (s *Set) Collecting(ctx context.Context) context.Context {
	return context.WithValue(ctx, setKey{}, s)
}

// Join adds a masker to the set of a context, if that has one.
func (m *Masker) Join(ctx context.Context) {
	if s, has := ctx.Value(setKey{}).(*Set); has {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.maskers = append(s.maskers, m)
	}
}

// Text masks what any of the maskers would in a target's output.
func (s *Set) Text(text string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := []byte(text)
	for _, m := range s.maskers {
		copyStars(out, m.NewExchange().Text(text))
	}
	return string(out)
}
