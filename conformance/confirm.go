package conformance

import (
	"cmp"
	"fmt"
	"slices"
)

// suspicious reports whether a verdict needs a second look before it is said of somebody's software.
func suspicious(res CaseResult) bool { return res.Verdict.Deviation() }

// unsure reports whether the case came to a doubt.
func (c CaseResult) unsure() bool { return c.Verdict == Inconclusive || c.Verdict == Blocked }

// timed reports whether the verdict rests on a deadline.
func (c CaseResult) timed() bool {
	return slices.ContainsFunc(c.Findings, func(f Finding) bool { return f.Timed && f.Verdict == c.Verdict })
}

// silent reports whether the case ended because something did not come.
func (c CaseResult) silent() bool { return c.unsure() || c.Verdict == Fail && c.timed() }

// patience returns with how much of it a result has to come again.
func (c CaseResult) patience() (needed patience) {
	if c.unsure() {
		return doubled
	}
	for _, f := range c.Findings {
		switch {
		case !f.Timed || !f.Verdict.Deviation():
		case f.Kind == SymptomDelayed || f.Kind == SymptomStaysOpen:
			needed = max(needed, doubled)
		default:
			needed = utmost
		}
	}
	return needed
}

// A repeat plays a case again. With stop, its result is the outcome as it is.
type repeat func(patience) (res CaseResult, stop bool)

// maxClaims is how often a repeat may bring another result that needs confirming, as when a doubt turns into a finding.
const maxClaims = 3

// confirm returns the outcome of a case whose first result is suspicious. A finding stands if it comes again with the patience that it
// calls for. moved says that it did not, which is never a fail.
func confirm(claim CaseResult, again repeat) (res CaseResult, moved bool) {
	if claim.reused {
		// What earlier cases left in the process may have caused it.
		fresh, stop := again(usual)
		if !suspicious(fresh) {
			fresh.Notes = append(fresh.Notes, Note{"reused process", fmt.Sprintf("%s in a process that had run other cases: %s", claim.Verdict, claim.Reason)})
		}
		if stop || !suspicious(fresh) {
			return fresh, false
		}
		claim = fresh
	}
	for n := 1; ; n++ {
		with := claim.patience()
		next, stop := again(with)
		if !stop && next.unsure() && !claim.unsure() { // a doubt neither confirms nor refutes
			with = utmost
			next, stop = again(with)
		}
		change := fmt.Sprintf("%s at first, %s at %v", claim.Verdict, next.Verdict, with)
		switch same := next.Verdict == claim.Verdict; {
		case stop, claim.unsure() && !suspicious(next):
			return next, false
		case same && next.patience() <= with:
			if next.timed() {
				next.Timing = "steady"
			}
			return next, false
		case n < maxClaims && (same || claim.unsure() || suspicious(next) && claim.timed()):
			claim = next
		case claim.timed() && !suspicious(next):
			return afterAStall(claim, next, change, again)
		default:
			return movedVerdict(claim, next, change), true
		}
	}
}

// afterAStall settles a finding that more patience has cleared. If it stays away twice at the usual deadlines too, the target stood
// still once, and the report says so. Otherwise the target is slower than those deadlines allow.
func afterAStall(claim, last CaseResult, change string, again repeat) (res CaseResult, moved bool) {
	for range 2 {
		next, stop := again(usual)
		if stop {
			return next, false
		}
		if suspicious(next) {
			return movedVerdict(claim, next, change), true
		}
		last = next
	}
	last.Timing, last.Notes = "sensitive", append(last.Notes, Note{"stall", change + ", and twice at the usual deadlines"})
	return last, false
}

// movedVerdict is the doubt that remains when a verdict did not hold.
func movedVerdict(first, last CaseResult, change string) CaseResult {
	if first.timed() {
		last.Timing, last.Reason = "sensitive", "verdict moved: "+change+lateHint(first)
	} else {
		last.Timing, last.Reason = "", "not reproducible: "+change
	}
	last.Verdict = Inconclusive
	if len(last.Findings) == 0 {
		last.Findings = first.Findings
	}
	return last
}

// lateHint returns the remedy for a verdict that moved because the target was late; empty if no deadline of a profile is to blame.
func lateHint(res CaseResult) string {
	for _, f := range res.Findings {
		if f.Timed && f.Kind == SymptomStaysOpen && (f.Subject == "ERROR" || f.Subject == "DISCONNECT") {
			return "; the target closes late: if that is intended, raise deadlines.close in the profile"
		}
	}
	if res.patience() == utmost {
		return "; the target answers late: if that is intended, raise deadlines.reply in the profile"
	}
	return ""
}

// leftUnconfirmed returns a suspicious result that the end of the run has kept from being repeated.
func leftUnconfirmed(res CaseResult) CaseResult {
	if res.unsure() {
		return res.interrupted()
	}
	if i := slices.IndexFunc(res.Findings, func(f Finding) bool { return f.Verdict == res.Verdict }); i >= 0 {
		res.Reason = cmp.Or(res.Findings[i].Headline, res.Reason)
	}
	res.Verdict, res.Unconfirmed, res.Reason = Inconclusive, res.Verdict, "interrupted before it could be confirmed: "+res.Reason
	return res
}
