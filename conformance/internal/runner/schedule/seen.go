package schedule

import (
	"slices"

	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/result"
)

// A case may be played again for many reasons: to confirm it, beside fewer others, or after a death. The rules in this file keep what
// an earlier attempt has seen from being forgotten, whichever way the case takes.

// seen holds the attempts of a job that a later pass does not refute.
type seen struct {
	// wrong is the first that has begun with a finding which neither a pause nor a death explains.
	wrong *result.CaseResult
	// missed is the one whose answer is still being listened for. If that comes, the target has only paused.
	missed *result.CaseResult
}

func (s *seen) note(res result.CaseResult) {
	res.Findings = slices.Clone(res.Findings) // a blame changes those of the attempt
	// In a reused process, a finding may come from what other cases have left there.
	if f, found := confirm.FirstDeviation(res); found && s.wrong == nil && !mayBeEffectOfPause(f) && !mayBeEffectOfDeath(f, res) && !res.Reused {
		s.wrong = &res
	}
	if res.Listening {
		s.missed = &res
	}
}

func mayBeEffectOfPause(f result.Finding) bool { return f.Timed && !confirm.IsOfContent(f.Symptom) }

// mayBeEffectOfDeath reports whether the end of the target's process could have led to a finding. One without a kind, as in a user's
// scenario or suite, could be anything, so it goes by whether the attempt has met that end. Without a transcript that is unknown.
func mayBeEffectOfDeath(f result.Finding, of result.CaseResult) bool {
	if f.Kind == "" {
		return of.ClosedByTarget || of.DialError != nil || len(of.Transcript) == 0
	}
	return confirm.DeathMayCause(f.Symptom)
}

// mayHideLoss reports whether a result would excuse the missed answer as a pause.
func (s *seen) mayHideLoss(res result.CaseResult) bool {
	return s.missed != nil && !res.Unanswered && res.Verdict != result.Fail && !confirm.Unsure(res) && !confirm.Shows(res, *s.missed)
}

func (m *Machine) listened(j *job, lost bool) {
	res, missed := j.final, *j.seen.missed
	j.seen.missed = nil
	if lost {
		res = confirm.Keeping(res, missed, "an answer never came, and the repeats got theirs: ")
		res.Unanswered = true
	}
	m.conclude(j, res)
}

// keptIn returns a final result that shows the wrong answer.
func (s *seen) keptIn(res result.CaseResult) result.CaseResult {
	if s.wrong == nil {
		return res
	}
	return confirm.Keeping(res, *s.wrong, "seen once, and not again: ")
}
