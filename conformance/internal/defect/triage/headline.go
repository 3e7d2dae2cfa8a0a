package triage

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// UnknownCondition ends the headline of a failure that needs something, where no experiment has told what.
const UnknownCondition = "in some sessions"

// maxClauses is how many conditions a headline names. The exchange shows the others.
const maxClauses = 2

// Ending returns the words for some conditions at the end of a headline; empty if there are none.
func Ending(conditions []Condition) string {
	var words, said []string
	lead := ""
	for _, c := range conditions {
		n := c.need
		if n.When == "" || slices.Contains(said, n.When) || len(said) == maxClauses {
			continue
		}
		if said = append(said, n.When); len(said) > 1 {
			words = append(words, "and")
		}
		if next := cmp.Or(n.Lead, "when"); next != lead {
			lead, words = next, append(words, next)
		}
		words = append(words, n.When)
	}
	if slices.ContainsFunc(conditions, isUnnamed) {
		words = append(words, UnknownCondition)
	}
	return strings.Join(words, " ")
}

// Under returns a symptom whose When goes on with its conditions. Reports take one symptom under several conditions for one defect.
func Under(s conformance.Symptom, conditions []Condition) conformance.Symptom {
	if len(conditions) == 0 {
		return s
	}
	s = s.For(strings.TrimSpace(s.When + " " + Ending(conditions)))
	s.Conditional, s.Unexplained = Clauses(conditions) != nil, slices.ContainsFunc(conditions, isUnnamed)
	return s
}

// Unexplained returns a symptom that needs something unknown.
func Unexplained(s conformance.Symptom) conformance.Symptom { return Under(s, []Condition{{}}) }

func isUnnamed(c Condition) bool { return c.need.When == "" }

// Narrowed is like Under for a symptom that says too little by itself, such as "Loses events". The conditions become a part of what
// identifies the defect, if any of them is named.
func Narrowed(s conformance.Symptom, conditions []Condition) conformance.Symptom {
	if Clauses(conditions) == nil {
		return Under(s, conditions)
	}
	s.Headline += " " + Ending(conditions)
	return s
}

// Conditioned returns a finding under a headline that names its conditions, the most telling first, and with the cause that they give
// it. Its reason ends with that headline, so that a campaign tells it from other failures of the same check.
func Conditioned(f conformance.Finding, conditions []Condition) conformance.Finding {
	if f.Headline == "" {
		f.Headline = "Breaks the rule that " + f.Reason
	}
	if len(conditions) > 0 {
		f.Symptom = conditioned(f.Symptom, conditions)
	}
	f.Reason += ": " + f.Headline
	return f
}

func conditioned(s conformance.Symptom, conditions []Condition) conformance.Symptom {
	own := s
	if s.Cause != "" {
		s = s.After(s)
	}
	var unsaid []Condition
	var families []string
	subject, shared := cmp.Or(s.Cause, s.Base()), ""
	for _, c := range conditions {
		n := c.need
		families = append(families, n.Family)
		s = s.After(conformance.Symptom{Cause: "needs " + n.Family})
		subject = cmp.Or(n.Of, subject)
		if n.Character {
			shared = cmp.Or(shared, "needs "+n.Family)
		}
		if n.Of == "" || !slices.Contains(namingTheirText, s.Kind) {
			unsaid = append(unsaid, c)
		}
	}
	slices.Sort(families)
	s.Cause, s.Always = subject+" needs "+strings.Join(slices.Compact(families), ", "), false
	// One mishandled character shows differently in each header, so those findings share a cause. Old baselines still match the narrower one.
	if shared != "" {
		s = s.After(s)
		s.Cause = shared
	}
	if Clauses(unsaid) == nil {
		return Under(s.After(own), unsaid)
	}
	if s.Kind != conformance.SymptomRecoded || s.Conditional {
		s = s.For("")
	}
	s.When = "" // what is left of it completes the sentence, as in "Rewrites bodies that look like JSON"
	return Under(s, unsaid)
}

// namingTheirText are the symptoms whose headline says by itself which text they need, as "Trims whitespace from bodies" does.
var namingTheirText = []conformance.SymptomKind{
	conformance.SymptomTrimmed, conformance.SymptomRecoded, conformance.SymptomCutAtNUL, conformance.SymptomEscapedTwice,
}
