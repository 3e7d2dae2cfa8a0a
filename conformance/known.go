package conformance

import (
	"slices"

	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/internal/runner/confirm"
)

// A nightly campaign meets the same defects every night. It spends as little time as it can on those that its baseline lists.

// listed reports whether the baseline excuses a finding, whatever conditions shrinking would give it.
func (e *environment) listed(f Finding) bool {
	if e.fuzzer != nil {
		return e.fuzzer.passesOver(f)
	}
	if e.cfg.For == 0 {
		return false
	}
	how := e.cfg.Baseline.Knows(f)
	return how == baseline.SameDefect || how == baseline.SameSymptom && !e.cfg.Accept
}

// Listed reports whether the baseline of a search excuses what [T.Broken] would record, so that it is not worth shrinking.
func (t *T) Listed(b Break) bool { return t.env.listed(t.findingOf(b, t.levelVerdict(b.Law))) }

// allListed reports whether a result has deviations, and only listed ones.
func (e *environment) allListed(res CaseResult) bool {
	return confirm.Accuses(res) && !slices.ContainsFunc(res.Findings, func(f Finding) bool { return f.Verdict.Deviation() && !e.listed(f) })
}

// withoutRepeat returns the outcome of a result whose defects are all listed. A missed deadline stays unconfirmed, unless the baseline
// lists that exact defect and not merely its symptom.
func (e *environment) withoutRepeat(res CaseResult) CaseResult {
	doubtful := func(f Finding) bool {
		return f.Timed && f.Verdict.Deviation() && e.cfg.Baseline.Knows(f) != baseline.SameDefect
	}
	if slices.ContainsFunc(res.Findings, doubtful) {
		return confirm.Left(res, "not repeated, since the baseline lists its symptom: ")
	}
	res.Notes = append(res.Notes, Note{Key: "confirmation", Value: "not repeated: the baseline lists it"})
	return res
}
