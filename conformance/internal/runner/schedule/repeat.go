package schedule

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/result"
)

// claim takes a suspicious result as the one to confirm.
func (m *Machine) claim(j *job, res result.CaseResult) {
	j.claim, j.void, j.claimedAlone, j.claimedAt = res, false, j.isAlone(), new(j.latest)
	if j.company == suspected {
		j.cleared, j.claimedAlone = true, false
		j.moveTo(amongMany)
		return
	}
	m.confirm(j)
}

func (m *Machine) confirm(j *job) {
	m.rest(j)
	switch {
	case m.now.over():
		m.cutShort(j)
	case !j.prepared && m.mayBeKnown(j):
		provisional := j.claim
		provisional.Findings, provisional.Provisional = slices.Clone(provisional.Findings), true
		j.state, j.due = comparing, &Explain{Result: provisional, Check: m.mayBeOfDeath(provisional)}
	default:
		m.repeat(j)
	}
}

// mayBeKnown reports whether it is worth finding out if other cases have established the faults of a claim. One symptom may have many
// causes, so it is the experiments of its explanation that have to arrive at a known one.
func (m *Machine) mayBeKnown(j *job) bool {
	claim := j.claim
	if j.Last || !m.rules.Explainable(claim) || !confirm.Accuses(claim) || claim.Reused {
		return false
	}
	setbacks := j.latest.setbacks
	if j.claimedAt != nil {
		setbacks = j.claimedAt.setbacks
	}
	// Only a repeat with a longer deadline tells "late" from "never". The experiments have the usual ones, which a busy target misses.
	if confirm.MissedPromise(claim) || claim.CutShort || confirm.Timed(claim) && m.now.Setbacks > setbacks {
		return false
	}
	// The repeat of a silence is long, and that of a case which runs alone holds up the run. So experiments are worth a try there.
	return m.isFamiliar(claim) || j.Exclusive && confirm.Silent(claim)
}

func (m *Machine) isFamiliar(claim result.CaseResult) bool {
	return m.now.Confirmed.Established(confirm.CausesOf(claim, false))
}

// compared goes on with the explanation of a claim that has not been repeated.
func (m *Machine) compared(j *job, e Explained) {
	res := e.Result
	untried := slices.ContainsFunc(res.Findings, func(f result.Finding) bool { return f.Verdict.Deviation() && !f.Conditional })
	known := (m.isFamiliar(j.claim) || !untried) && m.now.Confirmed.Established(confirm.CausesOf(res, true))
	if !known || m.now.ended() || !m.now.served(e.Restarts) {
		m.repeat(j)
		return
	}
	res.Notes = append(slices.Clip(res.Notes), result.Note{Key: "confirmation", Value: "not repeated: other cases have confirmed the same cause"})
	m.record(j, res, nil)
}

// repeat begins the repeats of a claim.
func (m *Machine) repeat(j *job) {
	if j.isAlone() && !j.prepared && !m.now.over() {
		j.prepared = true
		m.order(j, preparing, Check{})
		return
	}
	j.repeats = new(confirm.Begin(j.claim))
	m.play(j, j.repeats.Patience(), j.claim.Attempts+1)
}

// repeated goes on with the result of a repeat.
func (m *Machine) repeated(j *job, res result.CaseResult) {
	if m.now.over() {
		m.cutShort(j)
		return
	}
	repeats, outcome := j.repeats.After(res)
	if outcome == nil {
		j.repeats = &repeats
		m.play(j, repeats.Patience(), j.latest.number+1)
		return
	}
	if !j.isAlone() && outcome.Result.OutOfTime {
		j.timedOut = &outcome.Result
	}
	// A process that is exiting can cut its connections and still pass a health check. So what only the process before a crash has
	// shown may be that crash. A claim that was reached alone has had a second check, before its repeats.
	mayBeOfCrash := outcome.Moved && !j.claimedAlone && j.claimedAt != nil && m.now.Restarts > j.claimedAt.restarts
	if mayBeOfCrash {
		j.withdrawn = fmt.Sprintf("%s before the target died, and not confirmed since its restart: %s", j.claim.Verdict, j.claim.Reason)
	}
	switch {
	case mayBeOfCrash && j.isAlone():
		j.repeats, j.void = nil, true
		m.play(j, confirm.Usual, j.latest.number+1)
	case mayBeOfCrash:
		m.voided(j)
	case j.isAlone():
		m.conclude(j, outcome.Result)
	case m.crowded(j, outcome.Result):
		j.moveTo(j.company.narrower())
	case outcome.Moved:
		j.moveTo(alone)
	default:
		m.conclude(j, outcome.Result)
	}
}

// cutShort ends a job that cannot be played any further, since the run is over or has no time for it.
func (m *Machine) cutShort(j *job) {
	claim := j.claim
	switch {
	case j.mayGiveUp:
		j.end()
	case m.now.ended() && confirm.Suspicious(claim) && !j.void:
		why := "interrupted before it could be confirmed: "
		if m.now.Ended == TimeUp {
			why = "the time limit was reached before it could be confirmed: "
		}
		m.conclude(j, confirm.Left(claim, why))
	case m.now.ended() || m.now.Dead == "":
		m.record(j, confirm.Interrupted(m.cases[j.Case].Blank), nil)
	case !confirm.Suspicious(claim):
		m.record(j, m.blank(j.Case, result.Blocked, m.now.Dead), nil)
	case confirm.Silent(claim): // the silence may be that of the dead target
		claim.Verdict, claim.Reason = result.Inconclusive, fmt.Sprintf("%s once, could not be judged again: %s", claim.Verdict, m.now.Dead)
		m.conclude(j, claim)
	default:
		m.conclude(j, confirm.Left(claim, "the target died before it could be confirmed: "))
	}
}
