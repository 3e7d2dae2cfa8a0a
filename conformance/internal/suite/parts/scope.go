package parts

import (
	"context"
	"crypto/rand"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
)

// A scope is the testing.TB of a factory. A test makes thousands of parts, so what belongs to one ends with its sequence.
type scope struct {
	testing.TB
	ctx    context.Context
	cancel func()

	mu       sync.Mutex
	cleanups []func()
}

func newScope(t testing.TB) *scope {
	ctx, cancel := context.WithCancel(context.Background())
	return &scope{TB: t, ctx: ctx, cancel: cancel}
}

func (s *scope) Context() context.Context { return s.ctx }

func (s *scope) Cleanup(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cleanups = append(s.cleanups, f)
}

func (s *scope) cleanupCount() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.cleanups)
}

// NewNamespace returns a name that no other part has, of lower-case letters and digits.
func NewNamespace() string { return "assay" + strings.ToLower(rand.Text()[:16]) }

func (s *scope) TempDir() string {
	dir, err := os.MkdirTemp("", "assay-part")
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}

func (s *scope) end() {
	s.cancel()
	s.mu.Lock()
	cleanups := s.cleanups
	s.mu.Unlock()
	for _, cleanup := range slices.Backward(cleanups) {
		_ = guard(cleanup) // a part that has failed may not be able to shut down
	}
}
