package check

import (
	"context"
	"math/rand/v2"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
)

// FromInputs has a case check generated inputs, one at a time since all share the server's stream.
func FromInputs[I any](c conformance.Case, draw func(*rand.Rand) I, check func(*T, I)) conformance.Case {
	inputs := generate.Inputs[I]{Runs: 20, AtOnce: 1, Draw: draw, Check: func(input I) func(context.Context, *conformance.T) {
		return GeneratedCheck(check, input)
	}}
	c.Explores, c.Run = true, func(_ context.Context, t *conformance.T) { inputs.Judge(t) }
	return c
}

// GeneratedCheck makes the trial of one input.
func GeneratedCheck[I any](check func(*T, I), input I) func(context.Context, *conformance.T) {
	return Run(func(t *T) {
		t.Policy.Everything, t.Generated = true, true
		check(t, input)
	})
}
