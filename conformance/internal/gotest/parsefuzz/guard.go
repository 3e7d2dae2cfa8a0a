package parsefuzz

import (
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/process/panics"
)

// Guarded returns the user's function with its panics marked, which tells them from those of Assay.
func Guarded[I, T any](read func(*testing.T, I) []T) func(*testing.T, I) []T {
	return func(t *testing.T, input I) []T {
		defer func() {
			if value := recover(); value != nil {
				panic(panics.Recovered(value))
			}
		}()
		return read(t, input)
	}
}

// caught returns the panic of a [Guarded] function that f calls, or nil.
func caught(f func()) (p *panics.Panic) {
	defer func() {
		value := recover()
		if p, _ = value.(*panics.Panic); p == nil && value != nil {
			panic(value)
		}
	}()
	f()
	return nil
}

func panicFailure(p *panics.Panic) *failure {
	return &failure{Identity: defects.Identity{Key: p.Key}, headline: "Crashes with a " + p.Key, text: p.String()}
}
