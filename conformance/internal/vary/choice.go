// Package vary plays a suite's cases with other values for what they are not about: the spelling of an id, the size of a body, what a
// connection did before. The helpers that cases call ask for [Choice], which is empty in a plain run. A failure is shrunk to the
// choices that it needs, and those name it.
package vary

import (
	"context"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/corpus"
)

// A Dimension is something that cases fix without being about it.
type Dimension struct {
	Name string
	// Fits reports whether a case leaves it free; nil: every case does.
	Fits func(conformance.Instance) bool
	// Draw returns a value that is legal for the target and the version; empty if there is none.
	Draw func(t *conformance.T, version string, r *rand.Rand) string
	// Values, if not nil, takes the place of Draw for a dimension with few values. A case gets each of them before it is left to chance
	// whether it gets any.
	Values func(t *conformance.T, version string) []string
	// Word, if not nil, is like Draw for a word of the dictionary. Only a campaign calls it.
	Word func(t *conformance.T, version string, r *rand.Rand) string
	// Reduce returns the simplest value for which shows holds, and what about it the failure needs. shows holds for value, and does not
	// for the empty one.
	Reduce func(value string, shows func(string) bool) (least string, needs []triage.Need)
}

// Text is a string that keeps all its bytes in JSON.
type Text string

// MarshalText implements [encoding.TextMarshaler].
func (t Text) MarshalText() ([]byte, error) { return []byte(corpus.Quote([]byte(t))), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (t *Text) UnmarshalText(data []byte) error {
	text, err := corpus.Unquote(string(data))
	*t = Text(text)
	return err
}

// A variation is the choices of one play of a case.
type variation struct {
	choices map[string]Text

	mu      sync.Mutex
	used    map[string]bool
	spoiled bool
}

type variationKey struct{}

func variationOf(ctx context.Context) *variation {
	v, _ := ctx.Value(variationKey{}).(*variation)
	return v
}

// Active reports whether the case is played with any choice.
func Active(ctx context.Context) bool {
	v := variationOf(ctx)
	return v != nil && len(v.choices) > 0
}

// InSearch reports whether a search of varied cases plays the case, with choices or as the control without any.
func InSearch(ctx context.Context) bool { return variationOf(ctx) != nil }

// Choice returns the value for a dimension; empty if the case is to use its own. Ask only where the value is then used, since asking
// counts as coverage.
func Choice(ctx context.Context, dimension string) string {
	v := variationOf(ctx)
	if v == nil || v.choices[dimension] == "" {
		return ""
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	v.used[dimension] = true
	return string(v.choices[dimension])
}

// Offered returns the values for the dimensions whose names begin with prefix. Unlike [Choice], it does not count them as used.
func Offered(ctx context.Context, prefix string) (values []string) {
	if v := variationOf(ctx); v != nil {
		for _, name := range slices.Sorted(maps.Keys(v.choices)) {
			if strings.HasPrefix(name, prefix) {
				values = append(values, string(v.choices[name]))
			}
		}
	}
	return values
}

// Without returns a context for a trial that gets none of the choices.
func Without(ctx context.Context) context.Context {
	return context.WithValue(ctx, variationKey{}, (*variation)(nil))
}

// Spoil says that a choice has not fitted the case after all, so that its result means nothing.
func Spoil(ctx context.Context) {
	if v := variationOf(ctx); v != nil {
		v.mu.Lock()
		defer v.mu.Unlock()
		v.spoiled = true
	}
}
