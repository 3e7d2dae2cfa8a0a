package sseproxy

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
)

// A circumstance is what an exchange has that the plainest one lacks.
type circumstance struct {
	when  string // as a phrase
	kind  circumstanceKind
	value *crossed.Kind // of the values that it sends, if that is the point
}

// A circumstanceKind marks the circumstances whose faults have words of their own.
type circumstanceKind int

const (
	ordinary circumstanceKind = iota
	splitEvent
	splitCharacter
	alwaysNamed // also in a headline that is not vague
	unicodeSeparators
	crlfLines
	crLines
)

func when(text string) circumstance { return circumstance{when: text} }

// name returns the symptom of a difference in this circumstance, by the outcome of the plainer exchanges.
func (c circumstance) name(s conformance.Symptom, control triage.Outcome) (named conformance.Symptom, inOwnWords bool) {
	conditions := triage.Beside(control, c.when)
	switch {
	case triage.Clauses(conditions) == nil:
	case c.kind == splitCharacter:
		return loses(conformance.SymptomRecoded, eventdiff.Data, "Destroys a multi-byte character that is split between reads"), true
	case c.kind == splitEvent:
		return loses(conformance.SymptomChanged, "split event", "Loses or damages an event that is split between reads"), true
	case c.kind == unicodeSeparators && s.Kind == conformance.SymptomTruncated:
		s.Headline = "Cuts the data off at a Unicode line separator such as U+2028"
		return s, true
	case (c.kind == crlfLines || c.kind == crLines) && eventdiff.Vague(s):
		s = triage.Narrowed(s, conditions)
		s.When = map[circumstanceKind]string{crlfLines: "CR LF", crLines: "CR"}[c.kind] // so that both are one defect
		return s, true
	case c.kind == alwaysNamed:
		s, conditions, inOwnWords = triage.Narrowed(s, conditions), nil, true
	}
	if c.value != nil {
		return c.value.Name(s, conditions), inOwnWords
	}
	if eventdiff.Vague(s) {
		s = triage.Narrowed(s, conditions)
	}
	return s, inOwnWords
}
