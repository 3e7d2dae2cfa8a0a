package confirm

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/result"
)

// Suspicious reports whether a verdict needs a second look before it is said of somebody's software.
func Suspicious(res result.CaseResult) bool { return res.Verdict.Deviation() }

// Accuses reports whether a result says that the target breaks a law.
func Accuses(c result.CaseResult) bool { return c.Verdict == result.Fail || c.Verdict == result.Lax }

// MissedPromise reports whether the target has missed a time that it has to keep, such as that of a heart-beat.
func MissedPromise(c result.CaseResult) bool { return slices.ContainsFunc(c.Findings, missedPromise) }

func missedPromise(f result.Finding) bool {
	return f.Timed && f.Verdict.Deviation() && (f.Kind == result.SymptomDelayed || f.Kind == result.SymptomStaysOpen)
}

// Unsure reports whether the case came to a doubt.
func Unsure(c result.CaseResult) bool {
	return c.Verdict == result.Inconclusive || c.Verdict == result.Blocked
}

// Timed reports whether the verdict rests on a deadline.
func Timed(c result.CaseResult) bool {
	return slices.ContainsFunc(c.Findings, func(f result.Finding) bool { return f.Timed && f.Verdict == c.Verdict })
}

// Silent reports whether the case ended because something did not come.
func Silent(c result.CaseResult) bool { return Unsure(c) || c.Verdict == result.Fail && Timed(c) }

// Moved is the doubt that remains when a verdict did not hold.
func Moved(first, last result.CaseResult, change string) result.CaseResult {
	switch {
	case Timed(first):
		last.Timing, last.Reason, last.OutOfTime = "sensitive", "verdict moved: "+change+lateHint(first), true
	case last.OutOfTime:
		last.Timing, last.Reason = "", fmt.Sprintf("%s at first, and the repeat ran out of time: %s", first.Verdict, last.Reason)
	case !Suspicious(last):
		return Keeping(last, first, "not reproducible ("+change+"): ")
	default:
		last.Timing, last.Reason, last.Intermittent = "", "not reproducible: "+change, true
	}
	last.Verdict = result.Inconclusive
	if len(last.Findings) == 0 {
		last.Findings = first.Findings
	}
	return last
}

// lateHint returns the remedy for a verdict that moved because the target was late; empty if no deadline of a profile is to blame.
func lateHint(res result.CaseResult) string {
	for _, f := range res.Findings {
		if f.Timed && f.Kind == result.SymptomStaysOpen && (f.Subject == "ERROR" || f.Subject == "DISCONNECT") {
			return "; the target closes late: if that is intended, raise deadlines.close in the profile"
		}
	}
	if needed(res).Utmost() {
		return "; the target answers late: if that is intended, raise deadlines.reply in the profile"
	}
	return ""
}

// Left returns a suspicious result that the end of the run has kept from being repeated. opening begins its reason.
func Left(res result.CaseResult, opening string) result.CaseResult {
	if Unsure(res) {
		return Interrupted(res)
	}
	return unconfirmed(res, opening)
}

// Interrupted returns c as a case that the end of the run kept from being judged.
func Interrupted(c result.CaseResult) result.CaseResult {
	c.Verdict, c.Reason, c.Unfinished = result.NotRun, "the run was interrupted", true
	c.OutOfTime = false
	return c
}
