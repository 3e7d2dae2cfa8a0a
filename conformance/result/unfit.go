package result

import "slices"

// UnfitForBaseline returns why a baseline of the run would excuse what was never tested; empty if it would not.
func (r *Result) UnfitForBaseline() string {
	f := r.Footer
	switch {
	case f.Stopped != "":
		return "the run ended early: " + f.Stopped
	case f.Wear != "":
		return f.Wear
	case f.Silent != "":
		return f.Silent
	case !slices.ContainsFunc(r.Cases, func(c CaseResult) bool { return c.Verdict.Decided() }) && len(r.Header.Selection) == 0:
		return "the run decided nothing"
	}
	if i := slices.IndexFunc(r.Cases, func(c CaseResult) bool { return c.BarsBaseline }); i >= 0 {
		return r.Cases[i].ID + " is undecided (" + r.Cases[i].Reason + "); leave it out with --skip if it stays so"
	}
	return ""
}
