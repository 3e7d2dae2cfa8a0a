package schedule

import (
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/result"
)

// begin gives a job its turn.
func (m *Machine) begin(j *job) {
	j.setbacks = m.now.Setbacks
	switch {
	case j.blame.suspects != nil:
		m.narrow(j, j.blame.suspects)
	case j.Role == plan.Prelude || j.blame.sought:
		m.play(j, confirm.Usual, j.latest.number+1)
	case j.company == alone && j.timedOut != nil && !j.void && m.timeouts >= maxTimeouts:
		m.record(j, *j.timedOut, nil)
	case m.now.over() || m.now.Late && j.claim.Verdict == "":
		m.cutShort(j)
	case confirm.Suspicious(j.claim) && !j.void:
		m.confirm(j)
	case j.isAlone():
		m.order(j, preparing, Check{})
	default:
		m.play(j, confirm.Usual, j.claim.Attempts+1)
	}
}

func (m *Machine) play(j *job, with confirm.Patience, number int) {
	if m.now.over() {
		m.cutShort(j)
		return
	}
	j.latest = attempt{patience: with, number: number, setbacks: m.now.Setbacks}
	a := Play{Case: j.Case, Patience: with, Number: number, Watched: j.isAlone() && m.rules.Blames}
	a.Listens = j.Role == plan.Judged && !j.Once && !j.blame.sought && !with.Utmost() && j.seen.missed == nil
	switch {
	case j.Role == plan.Prelude:
		a.Part = ForPrelude
	case j.Last:
		a.ToCome = m.toCome(j)
		if j.prepared {
			a.Steps = j.claim.ReplaySteps
		}
	}
	m.order(j, playing, a)
}

// toCome returns [Play.ToCome]. A case that the baseline does not list must not report as new what it lists for a later one.
func (m *Machine) toCome(j *job) (cases []int) {
	if !m.cases[j.Case].Listed {
		return []int{j.Case}
	}
	for i := range m.jobs {
		if m.jobs[i].state != done {
			cases = append(cases, m.jobs[i].Case)
		}
	}
	return cases
}

func (m *Machine) played(j *job, e Played) {
	res := e.Result
	switch {
	case j.state == controlling:
		m.controlPlayed(j, res)
		return
	case res.Verdict == "":
		m.cutShort(j)
		return
	case e.Faulted && j.mayGiveUp:
		j.end()
		return
	case e.Faulted:
		m.conclude(j, res)
		return
	}
	j.seen.note(res)
	if with, needed := m.secondLook(j, res); needed {
		m.play(j, with, 2)
		j.latest.second = j.state == playing
		return
	}
	res.NeedsTime = res.NeedsTime || j.latest.second
	j.latest.result, j.latest.restarts = res, e.Restarts
	switch {
	case j.isAlone() && m.mayHaveKilled(j):
		m.order(j, checking, Check{Wait: m.rules.OnlyCase || j.blame.sought || j.blame.deaths > 0})
	case !j.isAlone() && m.mayBeOfDeath(res):
		m.order(j, checking, Check{Shared: true, Restarts: e.Restarts})
	case !j.isAlone() && confirm.Suspicious(res) && !m.now.served(e.Restarts):
		m.voided(j)
	default:
		m.stands(j)
	}
}

// mayBeOfDeath reports whether a result stands only if the target is alive after it. A case that expects the target to close a
// connection also passes if the target has just died, and a dead target lacks every feature.
func (m *Machine) mayBeOfDeath(res result.CaseResult) bool {
	absence := res.Verdict == result.Unsupported || res.Unanswered
	return m.rules.Blames && (confirm.Suspicious(res) || (absence || res.ClosedByTarget) && m.rules.DiesLate) || res.Attempts > 1 && confirm.Silent(res)
}

// mayHaveKilled reports whether the attempt of a job that runs alone is followed by a check.
func (m *Machine) mayHaveKilled(j *job) bool {
	if j.Role == plan.Prelude || j.blame.sought {
		return true
	}
	return m.rules.Blames && (m.mayBeOfDeath(j.latest.result) || m.now.Restarts > 0 || m.rules.OnlyCase && m.rules.DiesLate)
}

func (m *Machine) checked(j *job, death *Death) {
	switch {
	case j.state == preparing:
		m.prepared(j, death)
	case m.now.ended():
		m.unchecked(j)
	case !j.isAlone() && !m.now.served(j.latest.restarts):
		m.voided(j)
	case death == nil:
		j.blame.deaths = 0
		m.stands(j)
	case j.Role == plan.Prelude && (m.rules.Restartable || !m.rules.Blames):
		j.end() // the case itself will show that death
	default:
		m.died(j, *death)
	}
}

// prepared goes on with a job that runs alone, now that the target has been checked.
func (m *Machine) prepared(j *job, death *Death) {
	switch {
	// A target that has run out of slots may have had room for one check after the attempt.
	case death != nil && j.prepared && j.claimedAlone && j.Exclusive && m.rules.Blames && !m.rules.Restartable && !m.now.ended():
		j.latest.result = j.claim
		m.died(j, *death)
	case !j.prepared:
		m.play(j, confirm.Usual, 1)
	case death != nil:
		m.play(j, confirm.Usual, j.claim.Attempts+1) // another case may have killed the target under this one
	default:
		m.repeat(j)
	}
}

// unchecked goes on with an attempt after which the end of the run has cut the check short.
func (m *Machine) unchecked(j *job) {
	res := j.latest.result
	if j.repeats == nil && !confirm.Suspicious(res) && res.ClosedByTarget || j.blame.sought {
		j.void = true
		m.cutShort(j)
		return
	}
	m.stands(j)
}

// voided goes on with a job beside which the target has died.
func (m *Machine) voided(j *job) {
	if j.repeats == nil {
		j.claim = j.latest.result
	}
	j.void = true
	if j.cleared {
		j.moveTo(alone)
	} else {
		j.moveTo(suspected)
	}
}

// stands goes on with an attempt that no death has touched.
func (m *Machine) stands(j *job) {
	res := j.latest.result
	switch {
	case j.Role == plan.Trial && res.Verdict == result.Pass && !m.mayBeOfLoad(j, res):
		m.conclude(j, res)
	case j.Role != plan.Judged || j.blame.sought:
		j.end()
	case j.repeats != nil:
		m.repeated(j, res)
	case m.crowded(j, res):
		if !j.Once {
			j.claim, j.claimedAt = res, new(j.latest)
		}
		j.moveTo(j.company.narrower())
	case !confirm.Suspicious(res) || j.Once:
		m.conclude(j, res)
	default:
		m.claim(j, res)
	}
}
