// Package variation carries the choices with which a case is played: the spelling of an id, the size of a body, what a connection did
// before. The helpers that cases call ask for [Choice], which is empty in a plain run. Package vary draws the choices.
package variation

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
)

// A Play is the choices of one play of a case, and what has become of them.
type Play struct {
	choices map[string]string

	mu      sync.Mutex
	used    map[string]string
	spoiled bool
}

type key struct{}

// With returns the context for a play with those choices, by dimension.
func With(ctx context.Context, choices map[string]string) (context.Context, *Play) {
	p := &Play{choices: choices, used: map[string]string{}}
	return context.WithValue(ctx, key{}, p), p
}

// Without returns a context for a trial that gets none of the choices.
func Without(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, (*Play)(nil)) }

func playOf(ctx context.Context) *Play {
	p, _ := ctx.Value(key{}).(*Play)
	return p
}

// Outcome returns the choices that the case has asked for, and whether one of them has not fitted it.
func (p *Play) Outcome() (used map[string]string, spoiled bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return maps.Clone(p.used), p.spoiled
}

// Active reports whether the case is played with any choice.
func Active(ctx context.Context) bool {
	p := playOf(ctx)
	return p != nil && len(p.choices) > 0
}

// InSearch reports whether a search of varied cases plays the case, with choices or as the control without any.
func InSearch(ctx context.Context) bool { return playOf(ctx) != nil }

// Choice returns the value for a dimension; empty if the case is to use its own. Ask only where the value is then used, since asking
// counts as coverage.
func Choice(ctx context.Context, dimension string) string {
	p := playOf(ctx)
	if p == nil || p.choices[dimension] == "" {
		return ""
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.used[dimension] = p.choices[dimension]
	return p.choices[dimension]
}

// Offered returns the values for the dimensions whose names begin with prefix. Unlike [Choice], it does not count them as used.
func Offered(ctx context.Context, prefix string) (values []string) {
	if p := playOf(ctx); p != nil {
		for _, name := range slices.Sorted(maps.Keys(p.choices)) {
			if strings.HasPrefix(name, prefix) {
				values = append(values, p.choices[name])
			}
		}
	}
	return values
}

// Spoil says that a choice has not fitted the case after all, so that its result means nothing.
func Spoil(ctx context.Context) {
	if p := playOf(ctx); p != nil {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.spoiled = true
	}
}
