package schedule

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/result"
)

// A control is a case that has passed at its first attempt, and can show whether the target still works as it did then.
type control struct {
	ofCase int
	millis float64
}

// controlAttempts is how often a control has to go wrong.
const controlAttempts = 2

// conclude goes on with a job whose verdict is settled. A target that has run out of slots or quota leaves every later case undecided,
// and may still pass its health check. A baseline would excuse all of those cases, so it takes an undecided result only after a control.
func (m *Machine) conclude(j *job, res result.CaseResult) {
	j.final = res
	if j.seen.mayHideLoss(res) {
		m.rest(j)
		m.order(j, listening, Listen{Missed: *j.seen.missed})
		return
	}
	if j.company == alone {
		m.timeouts++
		if !res.OutOfTime {
			m.timeouts = 0
		}
	}
	if m.rules.Accept && !m.rules.Campaign && confirm.Unsure(res) && !res.OutOfTime && len(m.controls) > 0 && !m.now.over() {
		m.playControl(j)
		return
	}
	m.explainAndRecord(j)
}

func (m *Machine) playControl(j *job) {
	j.controls++
	m.order(j, controlling, Play{Case: m.controlFor(j), Part: ForControl, Patience: confirm.ForDoubt, Number: 1 + j.controls})
}

// controlFor returns the control that shares most required options with a job, and of several such the quickest.
func (m *Machine) controlFor(j *job) int {
	shared := func(c control) (n int) {
		for _, option := range m.cases[c.ofCase].Options {
			if slices.Contains(m.cases[j.Case].Options, option) {
				n++
			}
		}
		return n
	}
	return slices.MinFunc(m.controls, func(a, b control) int { return cmp.Or(shared(b)-shared(a), cmp.Compare(a.millis, b.millis)) }).ofCase
}

func (m *Machine) controlPlayed(j *job, res result.CaseResult) {
	switch {
	case !confirm.Suspicious(res):
		m.explainAndRecord(j)
	case j.controls < controlAttempts:
		m.playControl(j)
	case res.OutOfTime:
		j.final.Verdict, j.final.OutOfTime, j.final.BlockedBy = result.Inconclusive, true, ""
		m.explainAndRecord(j)
	default:
		reason := fmt.Sprintf("the target has changed during the run: %s passed at first, and is now %s: %s", res.ID, res.Verdict, res.Reason)
		m.order(j, controlling, Stop{Reason: reason})
	}
}

func (m *Machine) explainAndRecord(j *job) {
	if m.now.ended() || !m.rules.Explainable(j.final) {
		m.explained(j, j.final)
		return
	}
	// The experiments change the findings of the result that they are given.
	res := j.final
	res.Findings = slices.Clone(res.Findings)
	j.state, j.due = explaining, &Explain{Result: res}
}

func (m *Machine) explained(j *job, res result.CaseResult) {
	var causes []confirm.Cause
	if confirm.Accuses(res) {
		causes = append(confirm.CausesOf(j.final, false), confirm.CausesOf(res, true)...)
	}
	m.record(j, res, causes)
}

func (m *Machine) record(j *job, res result.CaseResult, causes []confirm.Cause) {
	res = j.seen.keptIn(res)
	if m.rules.Accept && res.Verdict == result.Pass && res.Attempts == 1 && len(res.Transcript) > 0 && !j.Once && !j.Last {
		m.controls = append(slices.Clip(m.controls), control{j.Case, res.Millis})
	}
	if j.withdrawn != "" && !confirm.Accuses(res) && res.Unconfirmed == "" {
		res.Notes = append(slices.Clip(res.Notes), result.Note{Key: "restart", Value: j.withdrawn})
	}
	m.recorded[j.Case] = true
	m.emit(j.Case, Record{Result: res, Causes: causes})
	j.end()
}
