// Package crossed holds what the SSE suites vary against each other in their crossed cases, and what their generators draw from.
package crossed

import (
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
)

// A Kind is a kind of text that a layer beneath a stream might take for something else. Each is legal as data, as an id and as an
// event type.
type Kind struct {
	ID    string
	Looks string // what a value of this kind looks like, for titles and headlines
	Texts []string
	// parsed says that a general parser, such as that of JSON or YAML, gives the texts a meaning.
	parsed bool
}

// Kinds are all kinds of value.
var Kinds = []Kind{
	{"numbers", "a number", []string{"007", "1e3", "1.50", "-0", "0", "0x1F", "9007199254740993"}, true},
	{"literals", "true or null", []string{"true", "false", "null", "undefined", "NaN"}, true},
	{"json", "JSON", []string{`{"b": 1.0,"a":[]}`, `"quoted"`, "[1, 2]", "{}"}, true},
	{"escapes", "an escape sequence", []string{"%41", "a+b", "&amp;", `\n`, `\u0041`, "<b>"}, false},
	{"templates", "a placeholder", []string{"%s", "$1", "$&", "${a}", "{{a}}"}, false},
	{"field-syntax", "part of a field", []string{" lead", "trail ", ":lead", "a: b", "data: a"}, false},
	// Normalising, or folding the case, changes each of these.
	{"unicode", "other Unicode text", []string{"e\u0301", "\u212b", "\u0130\u00df", "\uff11\ufb01"}, false},
}

// When is the end of a headline about a value of this kind.
func (k Kind) When() string { return "when a value looks like " + k.Looks }

// Name completes the symptom of a value of this kind that has changed. conditions are what [Kind.When] has earned beside plain text.
func (k Kind) Name(s conformance.Symptom, conditions []triage.Condition) conformance.Symptom {
	if eventdiff.Vague(s) || s.Kind == conformance.SymptomMissing {
		s = triage.Narrowed(s, conditions)
	}
	if k.parsed && s.Cause == "" {
		s.Cause = "values that are parsed"
	}
	return s
}

// Texts returns the values of all kinds.
func Texts() (all []string) {
	for _, k := range Kinds {
		all = append(all, k.Texts...)
	}
	return all
}

// KindOf returns the kind that has a text.
func KindOf(text string) (Kind, bool) {
	i := slices.IndexFunc(Kinds, func(k Kind) bool { return slices.Contains(k.Texts, text) })
	if i < 0 {
		return Kind{}, false
	}
	return Kinds[i], true
}

// Draw returns a value of any kind.
func Draw(r *rand.Rand) string { return generate.OneOf(r, generate.OneOf(r, Kinds...).Texts...) }

// A LineEnd is one of the ways in which a line of a stream may end.
type LineEnd struct{ ID, Name, Text string }

// LineEnds are all of them, the usual one first.
var LineEnds = []LineEnd{{"lf", "LF", "\n"}, {"crlf", "CR LF", "\r\n"}, {"cr", "CR", "\r"}}

// A Size is a length of an event's text, in bytes.
type Size struct {
	ID    string
	Bytes int
}

// Sizes lie below and above the usual buffers of 4 and 32 KiB, and are multiples of none.
var Sizes = []Size{{"small", 0}, {"5kb", 5000}, {"40kb", 40_000}}
