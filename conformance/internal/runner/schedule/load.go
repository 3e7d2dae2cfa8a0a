package schedule

import (
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/result"
)

// The rules in this file keep the load of the machine, and that of the run itself, out of verdicts and baselines.

// maxDoubted is how many missing answers are put down to load while nothing else shows any. More are the work of a defect, which may
// touch hundreds of cases, and those would take long among few.
const maxDoubted = 16

// maxTimeouts is how many cases in a row may run out of time even alone, before Assay stops trying that.
const maxTimeouts = 3

// narrower returns the company for a result that the load of this one may have caused.
func (c company) narrower() company {
	if c == amongMany {
		return amongFew
	}
	return alone
}

// crowded reports whether a result has to be reached again beside fewer cases.
func (m *Machine) crowded(j *job, res result.CaseResult) bool {
	switch {
	case j.isAlone() || m.rules.Campaign || m.now.ended():
		return false
	case j.Once:
		return res.OutOfTime && j.company == amongMany
	case j.company == amongMany:
		return m.mayBeOfLoad(j, res)
	}
	changesBaseline := res.Verdict == result.Inconclusive && (m.rules.Accept || m.rules.Contradicts(res))
	return res.OutOfTime || changesBaseline || confirm.Unsure(res) && m.now.Setbacks > j.setbacks
}

// mayBeOfLoad is crowded for a result that was reached among many.
func (m *Machine) mayBeOfLoad(j *job, res result.CaseResult) bool {
	switch contradicts := m.rules.Contradicts(res); {
	case res.OutOfTime, res.CutShort, res.Verdict == result.Inconclusive && (m.rules.Accept || contradicts):
		return true
	case contradicts && !confirm.Suspicious(res):
		return true
	case contradicts && (res.Verdict == result.Blocked || confirm.Timed(res)), m.rules.Accept && res.Unanswered && res.Verdict != result.Unsupported:
		if m.now.Setbacks > 0 {
			return true
		}
		m.doubted++
		return m.doubted <= maxDoubted
	}
	doubtful := confirm.Unsure(res) || res.Verdict == result.Unsupported || confirm.MissedPromise(res)
	return doubtful && m.now.Setbacks > j.setbacks
}

// secondLook reports whether a first result that accuses nobody, and so is not confirmed, has to be repeated, and with what patience.
func (m *Machine) secondLook(j *job, res result.CaseResult) (with confirm.Patience, needed bool) {
	behind, contradicts := m.now.Setbacks > 0, m.rules.Contradicts(res)
	switch {
	case j.latest.number > 1 || j.Role == plan.Prelude || m.now.over():
		return confirm.Usual, false
	case res.Verdict == result.Unsupported:
		return confirm.ForDoubt, res.Reused || res.Unanswered || behind || contradicts
	case confirm.Suspicious(res) || j.Once:
		return confirm.Usual, false
	// A silence is the target's choice only if it comes again.
	case res.Unanswered:
		return confirm.ForDoubt, true
	// On a slow machine a case may skip its last checks. The baseline has to list their findings too, or a faster machine would call them new.
	case m.rules.Accept && res.UntestedLaws != nil && behind:
		return confirm.ForSlowMachine, true
	}
	return confirm.ForDoubt, contradicts || m.rules.Accept && res.UntestedLaws != nil
}
