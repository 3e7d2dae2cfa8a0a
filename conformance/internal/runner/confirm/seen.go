package confirm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/result"
)

// Nothing that was seen is dropped. A finding that no repeat has shown again is reported as unconfirmed, unless a pause or a death of the
// target explains it.

// FirstDeviation returns the finding of an attempt that no earlier one can have caused.
func FirstDeviation(res result.CaseResult) (f result.Finding, found bool) {
	i := slices.IndexFunc(res.Findings, func(f result.Finding) bool { return f.Verdict.Deviation() })
	if i < 0 {
		return f, false
	}
	return res.Findings[i], true
}

// IsOfContent reports whether a symptom is about what has arrived, so that it is wrong at any speed of the target or of Assay. Its
// finding may still have waited out a deadline for the right frame.
func IsOfContent(s result.Symptom) bool {
	return slices.Contains([]result.SymptomKind{
		result.SymptomChanged, result.SymptomTrimmed, result.SymptomCutAtNUL, result.SymptomEscapedTwice, result.SymptomNotEscaped,
		result.SymptomRecoded, result.SymptomWrongLength, result.SymptomMalformed, result.SymptomDuplicate, result.SymptomReordered,
	}, s.Kind)
}

// Shows reports whether a result has the finding that an earlier attempt began with.
func Shows(res, earlier result.CaseResult) bool {
	first, found := FirstDeviation(earlier)
	return found && slices.ContainsFunc(res.Findings, func(f result.Finding) bool {
		return f.Verdict.Deviation() && cmp.Or(f.Checked, f.Law) == first.Law && f.Check == first.Check
	})
}

// Keeping returns the final result of a case with what an earlier attempt has seen. opening begins the reason.
func Keeping(final, earlier result.CaseResult, opening string) result.CaseResult {
	switch {
	case Shows(final, earlier):
		return final
	case final.Verdict == result.Fail:
		final.Notes = append(slices.Clip(final.Notes), result.Note{Key: "unconfirmed", Value: opening + told(earlier)})
		return final
	}
	kept := unconfirmed(earlier, opening)
	kept.Findings = slices.Concat(earlier.Findings, final.Findings)
	kept.Attempts, kept.Intermittent, kept.OutOfTime = max(final.Attempts, earlier.Attempts), true, false
	return kept
}

func unconfirmed(res result.CaseResult, opening string) result.CaseResult {
	if Accuses(res) {
		res.Unconfirmed = res.Verdict
	}
	res.Verdict, res.Reason, res.BlockedBy = result.Inconclusive, opening+told(res), ""
	return res
}

// told returns what a result says of the target, as a headline if it has one.
func told(res result.CaseResult) string {
	if i := slices.IndexFunc(res.Findings, func(f result.Finding) bool { return f.Verdict == res.Verdict }); i >= 0 {
		return cmp.Or(res.Findings[i].Headline, res.Reason)
	}
	return cmp.Or(res.Reason, "that attempt has found no fault")
}

// DeathMayCause reports whether the death of a process is enough to explain a symptom: something has ended or stayed away.
func DeathMayCause(s result.Symptom) bool {
	if s.BrokenOff {
		return true
	}
	switch s.Kind {
	case "", result.SymptomCloses, result.SymptomRefused, result.SymptomTruncated:
		return true
	case result.SymptomMissing:
		return s.Subject == strings.ToUpper(s.Subject) // a message, an event or a frame, and no header or field
	}
	return false
}
