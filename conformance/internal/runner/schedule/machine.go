// Package schedule decides what a run does next: when a case is played and beside which others, how often it is repeated, and whether
// it is blamed for a death of the target. A [Machine] takes events and returns actions. It has no goroutine, clock, lock or socket, so
// that its tests can visit every state of a small run. docs/architecture.md shows the states.
package schedule

import (
	"slices"

	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/result"
)

// Rules are what a machine has to know of its run.
type Rules struct {
	Parallel int
	// Resting is how many further cases may be open while they only listen, or wait for a repeat.
	Resting int
	// Blames says that a case which kills the target fails.
	Blames bool
	// DiesLate says that the target may die a while after the frame that harms it.
	DiesLate    bool
	Restartable bool
	// OnlyCase says that no later case would notice a late death.
	OnlyCase bool
	// Campaign says that the search goes on meanwhile, so that no case can wait for the load to drop.
	Campaign bool
	// Accept says that a baseline will be written from the results.
	Accept bool
	// Contradicts reports whether a result differs from the baseline, and Explainable whether its case offers experiments for it. Both
	// must be pure.
	Contradicts, Explainable func(result.CaseResult) bool
}

// A Case is one case under one version.
type Case struct {
	// Blank is its result without a verdict.
	Blank result.CaseResult
	// Options are the capabilities that it needs.
	Options []string
	// Listed says that the baseline has an entry for it.
	Listed bool
}

// A Machine is the state of one run, or of one part of it.
type Machine struct {
	rules  Rules
	cases  []Case
	phases []plan.Phase // that have not begun
	jobs   []job        // of the present phase
	// stage is the company whose jobs are being played. It changes when none of them is left.
	stage company
	now   Situation
	tasks []Task // of the present step

	recorded []bool    // by case
	controls []control // see conclude
	searched bool      // a campaign has ended
	doubted  int       // see maxDoubted
	timeouts int       // how many cases in a row have run out of time, each alone
}

// New returns the machine that gives each case of the phases one result.
func New(rules Rules, cases []Case, phases []plan.Phase) *Machine {
	return &Machine{rules: rules, cases: cases, phases: phases, recorded: make([]bool, len(cases))}
}

// Confirm returns the machine that confirms and explains a result which a campaign has seen. Unless the job runs alone, the machine may
// end without a result, which then has to be confirmed alone.
func Confirm(rules Rules, c Case, planned plan.Job, seen result.CaseResult) *Machine {
	j := newJob(planned)
	j.claim, j.claimedAlone, j.mayGiveUp = seen, planned.Alone, !planned.Alone
	m := New(rules, []Case{c}, nil)
	m.jobs = []job{j}
	return m
}

// Start returns the first tasks.
func (m *Machine) Start(now Situation) []Task { return m.Step(now, 0, nil) }

// Step takes what has come of the task of a case, and returns the tasks that follow. Those of different cases may run at the same time.
func (m *Machine) Step(now Situation, ofCase int, e Event) []Task {
	m.now, m.tasks = m.now.updated(now), nil
	if i := slices.IndexFunc(m.jobs, func(j job) bool { return j.Case == ofCase }); i >= 0 && e != nil {
		m.handle(&m.jobs[i], e)
	}
	m.advance()
	return m.tasks
}

// Done reports whether the machine has ended. No task is then under way.
func (m *Machine) Done() bool { return len(m.jobs) == 0 && len(m.phases) == 0 }

func (m *Machine) handle(j *job, e Event) {
	switch e := e.(type) {
	case Rested:
		m.rest(j)
	case Played:
		m.played(j, e)
	case Checked:
		m.checked(j, e.Death)
	case Listened:
		m.listened(j, e.Lost)
	case Idled:
		m.idled(j, e.Died)
	case Blamed:
		m.conclude(j, e.Result)
	case Explained:
		if j.state == comparing {
			m.compared(j, e)
		} else {
			m.explained(j, e.Result)
		}
	case GroupPlayed:
		m.groupPlayed(j, e.Killed)
	case Stopped:
		m.explainAndRecord(j)
	case Searched:
		m.searched = true
		j.end()
	}
}

// advance begins whatever there is room for. It goes on to the next stage or phase if nothing is under way.
func (m *Machine) advance() {
	for !m.Done() {
		m.beginJobs()
		m.beginExplanations()
		if m.count(func(j *job) bool { return j.state != waiting && j.state != done }) > 0 {
			return
		}
		if stage, found := m.widestWaiting(); found {
			m.stage = stage
		} else {
			m.beginPhase()
		}
	}
}

func (m *Machine) count(matches func(*job) bool) (n int) {
	for i := range m.jobs {
		if matches(&m.jobs[i]) {
			n++
		}
	}
	return n
}

func (m *Machine) widestWaiting() (widest company, found bool) {
	for i := range m.jobs {
		if j := &m.jobs[i]; j.state == waiting && (!found || j.company < widest) {
			widest, found = j.company, true
		}
	}
	return widest, found
}

func (m *Machine) beginPhase() {
	m.jobs, m.stage = nil, amongMany
	if len(m.phases) == 0 {
		return
	}
	phase := m.phases[0]
	m.phases = m.phases[1:]
	if phase.Generators != nil {
		m.jobs = []job{{Job: plan.Job{Case: NoCase}}}
		m.order(&m.jobs[0], searching, Search{Generators: phase.Generators})
	}
	for _, planned := range phase.Jobs {
		switch {
		case m.recorded[planned.Case]:
		case m.searched && m.now.over():
			m.emit(planned.Case, Record{Result: m.blank(planned.Case, result.NotRun, "the campaign ended first")})
			m.recorded[planned.Case] = true
		default:
			m.jobs = append(m.jobs, newJob(planned))
		}
	}
	// A job that has the target to itself can be blamed at once.
	if len(m.jobs) == 1 && m.jobs[0].Role == plan.Judged {
		m.jobs[0].company = alone
	}
}

// fewAtATime is the number of cases that run amongFew.
const fewAtATime = 4

// room returns how many jobs of the present stage may have a turn.
func (m *Machine) room() int {
	switch m.stage {
	case amongMany:
		return max(1, m.now.Limit)
	case amongFew:
		return min(fewAtATime, max(1, m.rules.Parallel/2))
	}
	return 1
}

func (m *Machine) beginJobs() {
	free := m.room() - m.count((*job).hasTurn)
	for i := 0; i < len(m.jobs) && free > 0; i++ {
		if j := &m.jobs[i]; j.state == waiting && j.company == m.stage {
			if m.begin(j); j.hasTurn() {
				free--
			}
		}
	}
}

// rest passes the turn of a job that mostly waits from now on to the next, as far as there is room.
func (m *Machine) rest(j *job) {
	if j.company == amongMany && j.hasTurn() && m.count(func(other *job) bool { return other.resting }) < m.rules.Resting {
		j.resting = true
	}
}

// beginExplanations starts those that are due, a few at a time, since each plays many experiments.
func (m *Machine) beginExplanations() {
	free := max(4, m.rules.Parallel/2) - m.count(func(j *job) bool { return j.experiments() && j.due == nil })
	for i := 0; i < len(m.jobs) && free > 0; i++ {
		if j := &m.jobs[i]; j.due != nil {
			m.emit(j.Case, *j.due)
			j.due = nil
			free--
		}
	}
}

// order puts a job into the state in which it waits for an action.
func (m *Machine) order(j *job, s state, a Action) {
	j.state = s
	m.emit(j.Case, a)
}

func (m *Machine) emit(ofCase int, a Action) {
	m.tasks = append(m.tasks, Task{Case: ofCase, Action: a})
}

func (m *Machine) blank(ofCase int, v result.Verdict, reason string) result.CaseResult {
	res := m.cases[ofCase].Blank
	res.Verdict, res.Reason = v, reason
	return res
}
