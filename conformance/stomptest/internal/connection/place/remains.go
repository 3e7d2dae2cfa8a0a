package place

import (
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// Remains is what the cases of a run have left on the target, for the cleanup. It is safe for concurrent use.
type Remains struct {
	mu       sync.Mutex
	undrawn  map[string]bool           // destinations that may still hold messages
	emptied  map[string]bool           // by Emptied
	declared map[string][]codec.Header // by destination, since the last cleanup
}

// LeaveMessages takes over the balance of messages that a case sent and did not take.
func (s *Names) LeaveMessages(balance map[string]int) {
	r := s.Remains
	r.mu.Lock()
	defer r.mu.Unlock()
	for destination, n := range balance {
		if kind := traits.GeneratedKind(destination); n > 0 && s.Known.Retains && (kind == "q" || s.Known.TopicsRetain && kind == "t") {
			r.undrawn = with(r.undrawn, strings.TrimLeft(destination, " "), true)
		}
	}
}

// MayHold has a destination emptied at the end of the run, for a case that writes past the record.
func (s *Names) MayHold(destination string) { s.LeaveMessages(map[string]int{destination: 1}) }

func with[V any](m map[string]V, key string, value V) map[string]V {
	if m == nil {
		m = map[string]V{}
	}
	m[key] = value
	return m
}

// TakeUndrawn returns each destination that may hold messages once.
func (r *Remains) TakeUndrawn() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer clear(r.undrawn)
	return slices.Sorted(maps.Keys(r.undrawn))
}

// Emptied notes that the messages of a destination have been taken, which may refuse a SUBSCRIBE without the headers that declared it.
func (r *Remains) Emptied(destination string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.emptied = with(r.emptied, destination, true)
}

// WasEmptied reports whether Emptied has been called for a destination.
func (r *Remains) WasEmptied(destination string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.emptied[destination]
}

// Declare notes a header with which a setting has declared a destination. A broker may refuse a later frame that lacks it, such as the
// SUBSCRIBE of a cleanup.
func (r *Remains) Declare(destination string, h codec.Header) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !slices.Contains(r.declared[destination], h) {
		r.declared = with(r.declared, destination, append(r.declared[destination], h))
	}
}

// Declaration returns the headers that a frame lacks of those with which its destination was declared.
func (r *Remains) Declaration(f *codec.Frame) []codec.Header {
	if f.Command != "SEND" && f.Command != "SUBSCRIBE" {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(r.declared[f.Get("destination")]), func(h codec.Header) bool { return f.Get(h.Name) != "" })
}

// ForgetDeclarations ends a cleanup.
func (r *Remains) ForgetDeclarations() {
	r.mu.Lock()
	defer r.mu.Unlock()
	clear(r.declared)
}
