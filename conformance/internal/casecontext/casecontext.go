// Package casecontext gives the built-in suites what the runner has, and users' suites do not need, through the context of a case.
package casecontext

import (
	"context"

	"github.com/assay/assay/conformance/internal/mask"
)

// Values are what the runner attaches to the context of each case.
type Values struct {
	// Masker knows the run's secrets, for a suite that has to mask evidence before it shortens it.
	Masker *mask.Masker
	// SetOutput attaches the last lines of a process to the result of the case, if that is undecided.
	SetOutput func(output string)
	// MaskOutput has the target's output pass through hide too, for secrets that the suite learns as it runs. Only a probe may call it.
	MaskOutput func(hide func(string) string)
}

type key struct{}

// With returns ctx with the values.
func With(ctx context.Context, v Values) context.Context { return context.WithValue(ctx, key{}, v) }

// From returns the values of a case's context.
func From(ctx context.Context) Values { return ctx.Value(key{}).(Values) }
