package triage

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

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
