package sseproxy

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
)

// A condition is what an exchange has that the plainest one lacks.
type condition struct {
	when string // ends a headline
	kind conditionKind
}

// A conditionKind marks the conditions whose faults have words of their own.
type conditionKind int

const (
	ordinary conditionKind = iota
	splitEvent
	splitCharacter
	splitCRLF
	unicodeSeparators
	crlfLines
	crLines
)

func when(text string) condition { return condition{when: text} }

// name returns the symptom of a difference under this condition, if the condition says more than the difference.
func (c condition) name(s conformance.Symptom) (conformance.Symptom, bool) {
	switch {
	case c.kind == splitCharacter:
		return loses(conformance.SymptomRecoded, eventdiff.Data, "Destroys a multi-byte character that is split between reads"), true
	case c.kind == splitEvent:
		return loses(conformance.SymptomChanged, "split event", "Loses or damages an event that is split between reads"), true
	case c.kind == splitCRLF:
		return eventdiff.When(s, c.when), true
	case c.kind == unicodeSeparators && s.Kind == conformance.SymptomTruncated:
		s.Headline = "Cuts the data off at a Unicode line separator such as U+2028"
		return s, true
	case c.kind == crlfLines && eventdiff.Vague(s):
		return eventdiff.When(s, "when lines end with").For("CR LF"), true
	case c.kind == crLines && eventdiff.Vague(s):
		return eventdiff.When(s, "when lines end with").For("CR"), true
	}
	return s, false
}
