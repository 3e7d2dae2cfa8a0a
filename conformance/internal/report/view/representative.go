package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec"
)

// representative returns the finding that shows a defect.
func (c *cause) representative() Deviation {
	candidates := c.own
	// A lax fault may explain a fail. The defect is then a fail, and only that finding is evidence of it.
	isFail := func(d Deviation) bool { return d.Finding.Verdict == conformance.Fail }
	if !slices.ContainsFunc(c.own, isFail) && slices.ContainsFunc(c.explained, isFail) {
		candidates = c.explained
	}
	citations := citationsOf(c.own)
	simpler := func(a, b Deviation) int {
		f, g := a.Finding, b.Finding
		return cmp.Or(cmp.Compare(f.Verdict, g.Verdict), excused(a)-excused(b),
			falseFirst(f.Crash != "" && f.When == "", g.Crash != "" && g.When == ""), // a crash is best shown with its trigger
			falseFirst(f.InvalidInput, g.InvalidInput), falseFirst(!f.Always, !g.Always),
			severity(f.Consequence)-severity(g.Consequence), falseFirst(f.Example == "", g.Example == ""),
			falseFirst(f.Checked != "", g.Checked != ""), falseFirst(a.Case.Minimal[f.Headline] == nil, b.Case.Minimal[g.Headline] == nil),
			citations[g.Law]-citations[f.Law], len(a.Case.Transcript)-len(b.Case.Transcript), cmp.Compare(b.Case.Version, a.Case.Version))
	}
	return withProgram(slices.MinFunc(candidates, simpler), candidates, simpler)
}

func citationsOf(list []Deviation) map[string]int {
	citations := map[string]int{}
	for _, d := range list {
		citations[d.Finding.Law]++
	}
	return citations
}

// rule returns the law that explains the headline of a finding, and what it demands. A case that is about something else may show the
// fault too, so the law is the one that most findings of the very same behaviour cite.
func (c *cause) rule(shown Deviation) (spec.Law, string) {
	f := shown.Finding
	same := slices.DeleteFunc(slices.Clone(c.own), func(d Deviation) bool {
		return d.symptom().Headline != shown.symptom().Headline || d.Finding.Verdict != f.Verdict || d.Case.Version != shown.Case.Version
	})
	citations, usual := citationsOf(same), shown
	for _, d := range same {
		if citations[d.Finding.Law] > citations[usual.Finding.Law] {
			usual = d
		}
	}
	// A generator's reason ends with the headline, to tell its findings apart.
	if usual.Finding.Law != f.Law || f.Checked != "" || f.Always || f.Conditional || strings.HasSuffix(f.Reason, ": "+f.Headline) {
		return usual.Law, cmp.Or(usual.Law.Title, usual.Finding.Reason) // the check was about more than the failure needs
	}
	return shown.Law, f.Reason
}
