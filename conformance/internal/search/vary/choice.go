// Package vary plays a suite's cases with other values for what they are not about: the spelling of an id, the size of a body, what a
// connection did before. A failure is shrunk to the choices that it needs, and those name it.
package vary

import (
	"math/rand/v2"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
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
