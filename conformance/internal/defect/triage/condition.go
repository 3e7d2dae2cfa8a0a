package triage

import (
	"encoding/json"
	"slices"
	"strings"
)

// A Need describes something about an input that a failure may need. Anybody may describe one, but no headline takes it as it is.
type Need struct {
	When string `json:"when"` // as a clause of the headline: "a header name contains an underscore"
	// Lead is the word that joins the clause to a headline, such as "after"; empty: "when".
	Lead string `json:"lead,omitempty"`
	// Family is what the needs of one fault share. It has no number that another run may find otherwise.
	Family string `json:"family"`
	// Of is the part of the input whose text it is about, if it is: "a header name".
	Of string `json:"of,omitempty"`
	// Character says that it is something that a target may mishandle wherever it occurs, such as a kind of character or a split frame.
	Character bool `json:"character,omitempty"`
	// Laws are the beginnings of the ids of the laws about it.
	Laws []string `json:"-"`
}

// When returns the need that is only a clause.
func When(clause string) Need { return Need{When: clause} }

// Phrases returns the needs of phrases that begin with their lead, as "after a redirect" does. An empty one is no need.
func Phrases(phrases ...string) (needs []Need) {
	for _, phrase := range phrases {
		if lead, clause, _ := strings.Cut(phrase, " "); clause != "" {
			needs = append(needs, Need{Lead: lead, When: clause})
		}
	}
	return needs
}

// A Condition is a need that one input was seen to fail with, and another to pass without. Only this package makes one, and only a
// condition can put words into a headline.
type Condition struct{ need Need }

// Need returns what the condition is. Its When is empty if the condition is unnamed.
func (c Condition) Need() Need { return c.need }

// MarshalJSON writes the need, so that a replay has the headline of its finding without the experiments.
func (c Condition) MarshalJSON() ([]byte, error) { return json.Marshal(c.need) }

// UnmarshalJSON reads a condition of a replay.
func (c *Condition) UnmarshalJSON(data []byte) error { return json.Unmarshal(data, &c.need) }

func earn(needs []Need) (conditions []Condition) {
	for _, n := range needs {
		conditions = append(conditions, Condition{n})
	}
	return conditions
}

// Compare returns the needs as conditions if the play with them has failed, and the play without them has passed; otherwise nil.
func Compare(with, without Outcome, needs ...Need) []Condition {
	if with != Fails || without != Passes {
		return nil
	}
	return earn(needs)
}

// Beside returns the conditions of a failure that has the needs of some [Phrases], by the outcome of a control that lacks them. There
// are none if that fails too, and they stay unnamed unless it passes.
func Beside(control Outcome, phrases ...string) []Condition {
	switch conditions := earn(Phrases(phrases...)); control {
	case Passes:
		return conditions
	case Fails:
		return nil
	default:
		return Unnamed(conditions)
	}
}

// Unnamed returns conditions that only group a finding, since they are too uncertain for its headline.
func Unnamed(conditions []Condition) []Condition {
	conditions = slices.Clone(conditions)
	for i := range conditions {
		conditions[i].need.When = ""
	}
	return conditions
}

// Select returns the conditions for some needs, in their order. A need that is not among the conditions stays unnamed.
func Select(conditions []Condition, needs []Need) []Condition {
	selected := earn(needs)
	for i, n := range needs {
		if !slices.ContainsFunc(conditions, func(c Condition) bool { return c.need.When == n.When && c.need.Family == n.Family }) {
			selected[i].need.When = ""
		}
	}
	return selected
}

// Needs returns what some conditions are.
func Needs(conditions []Condition) (needs []Need) {
	for _, c := range conditions {
		needs = append(needs, c.need)
	}
	return needs
}

// Clauses returns the words of the conditions that are named, each once.
func Clauses(conditions []Condition) (clauses []string) {
	for _, c := range conditions {
		if c.need.When != "" && !slices.Contains(clauses, c.need.When) {
			clauses = append(clauses, c.need.When)
		}
	}
	return clauses
}
