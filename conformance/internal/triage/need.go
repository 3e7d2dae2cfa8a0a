package triage

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
)

// A Need is something about an input without which a failure was seen not to show.
type Need struct {
	When string `json:"when"` // as a clause of the headline: "a header name contains an underscore"; empty: see [Unnamed]
	// Family is what the needs of one fault share. It has no number that another run may find otherwise.
	Family string `json:"family"`
	// Of is the part of the input whose text it is about, if it is: "a header name".
	Of string `json:"of,omitempty"`
	// Character says that it is something that a target may mishandle wherever it occurs, such as a kind of character or a split frame.
	Character bool `json:"character,omitempty"`
	// Laws are the beginnings of the ids of the laws about it.
	Laws []string `json:"-"`
}

// Unnamed returns needs that group a finding, and are too uncertain for its headline.
func Unnamed(needs []Need) []Need {
	needs = slices.Clone(needs)
	for i := range needs {
		needs[i].When = ""
	}
	return needs
}

// UnknownCondition ends the headline of a failure that needs something, where no experiment has told what.
const UnknownCondition = "in some sessions"

// maxClauses is how many needs a headline names. The exchange shows the others.
const maxClauses = 2

// Sentence joins the first conditions of a failure for its headline.
func Sentence(clauses []string) string {
	clauses = slices.Compact(slices.Clone(clauses))
	return strings.Join(clauses[:min(len(clauses), maxClauses)], " and ")
}

// Conditioned returns a finding under a headline that names its needs, the most telling first. Its reason ends with that headline, so
// that a campaign tells it from other failures of the same check.
func Conditioned(f conformance.Finding, needs []Need) conformance.Finding {
	if f.Headline == "" {
		f.Headline = "Breaks the rule that " + f.Reason
	}
	if len(needs) > 0 {
		f.Symptom = conditioned(f.Symptom, needs)
	}
	f.Reason += ": " + f.Headline
	return f
}

func conditioned(s conformance.Symptom, needs []Need) conformance.Symptom {
	own := s
	if s.Cause != "" {
		s = s.After(s)
	}
	var clauses, families []string
	subject, shared := cmp.Or(s.Cause, s.Base()), ""
	for _, n := range needs {
		families = append(families, n.Family)
		s = s.After(conformance.Symptom{Cause: "needs " + n.Family})
		subject = cmp.Or(n.Of, subject)
		if n.Character {
			shared = cmp.Or(shared, "needs "+n.Family)
		}
		if n.Of == "" || !slices.Contains(namingTheirText, s.Kind) {
			clauses = append(clauses, n.When)
		}
	}
	slices.Sort(families)
	s.Cause, s.Always = subject+" needs "+strings.Join(slices.Compact(families), ", "), false
	// One mishandled character shows differently in each header, so those findings share a cause. Old baselines still match the narrower one.
	if shared != "" {
		s = s.After(s)
		s.Cause = shared
	}
	if clauses == nil {
		return s.After(own)
	}
	if slices.Contains(clauses, "") {
		return s.After(own).For(strings.TrimSpace(s.When + " " + UnknownCondition))
	}
	if s.Kind == conformance.SymptomRecoded && !s.Conditional {
		s.When = "" // it completes the sentence, as in "Rewrites bodies that look like JSON"
	}
	return s.If(Sentence(clauses))
}

// namingTheirText are the symptoms whose headline says by itself which text they need, as "Trims whitespace from bodies" does.
var namingTheirText = []conformance.SymptomKind{
	conformance.SymptomTrimmed, conformance.SymptomRecoded, conformance.SymptomCutAtNUL, conformance.SymptomEscapedTwice,
}

// FoundEarlier reports whether a finding of a case that comes last may be a defect that other cases have shown, or that the baseline
// lists for them. It errs on that side: such a case must not report a known defect under a new name.
func FoundEarlier(t *conformance.T, f conformance.Finding, needs []Need) bool {
	earlier := casecontext.SearchOf(t.Context()).Earlier
	return earlier.Breaks(f.Law) || slices.Contains(earlier.Headlines, f.Base()) || len(needs) == 0 && len(earlier.Laws) > 0 ||
		slices.ContainsFunc(needs, func(n Need) bool { return earlier.Breaks(n.Laws...) })
}

// Deviations returns the findings of a trial that are a fail or lax, the worst first.
func Deviations(res conformance.CaseResult) (found []conformance.Finding) {
	for _, v := range []conformance.Verdict{conformance.Fail, conformance.Lax} {
		for _, f := range res.Findings {
			if f.Verdict == v {
				found = append(found, f)
			}
		}
	}
	return found
}
