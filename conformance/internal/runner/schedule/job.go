package schedule

import (
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/result"
)

// A state says what a job is waiting for.
type state int

const (
	waiting     state = iota // its turn
	preparing                // a check, before it is played or repeated alone
	playing                  // an attempt
	checking                 // a check after that attempt
	comparing                // experiments that may show its fault to be one that other cases have confirmed
	idling                   // the control of a death: does the target die without it?
	blaming                  // the finding for that death
	listening                // an answer that an earlier attempt has missed
	controlling              // the control of a doubt: does a case that has passed still pass?
	explaining               // the experiments for its final result
	narrowing                // a group of suspects; see Trace
	searching                // a campaign
	done
)

// A company says which other cases run beside a job. A phase plays the wider ones first.
type company int

const (
	amongMany company = iota
	// amongFew is for a result that the load of many may have caused.
	amongFew
	// suspected is for one attempt alone, which shows whether the case kills the target. Those that do not need not wait for each
	// other, and are confirmed among many.
	suspected
	alone
)

// A job is a case of the present phase.
type job struct {
	plan.Job
	state   state
	company company
	resting bool
	// mayGiveUp says that it ends without a result if it cannot get one in its company.
	mayGiveUp bool
	// cleared says that it has been suspected once.
	cleared bool
	// setbacks are those when its turn began.
	setbacks int

	// latest is its latest attempt.
	latest attempt
	seen   seen

	// claim is the result that has to be confirmed, or that has to be reached again in a smaller company.
	claim result.CaseResult
	// void says that the target has died since the claim's attempt began, so that the claim may be another case's doing.
	void         bool
	claimedAlone bool
	// claimedAt is the attempt that has reached the claim; nil if a campaign has.
	claimedAt *attempt
	// withdrawn describes a claim that only the process before a restart has shown. A result that accuses nobody gets it as a note.
	withdrawn string
	// prepared says that the target has been checked for the repeats of the claim.
	prepared bool
	// repeats are those of the claim; nil until they begin.
	repeats *confirm.Repeats
	// timedOut is the outcome of its repeats beside others, if they ran out of time.
	timedOut *result.CaseResult

	blame blame

	// final is its result once that is settled, and controls counts the attempts of its control.
	final    result.CaseResult
	controls int
	// due is an explanation that waits for room.
	due *Explain
}

// An attempt is one play of a job's case.
type attempt struct {
	result   result.CaseResult
	patience confirm.Patience
	number   int
	// second says that it repeats a result which accuses nobody.
	second bool
	// restarts and setbacks are those before it.
	restarts, setbacks int
}

func newJob(planned plan.Job) job {
	j := job{Job: planned, mayGiveUp: planned.Role != plan.Judged}
	if planned.Alone {
		j.company = alone
	}
	return j
}

func (j *job) isAlone() bool { return j.company >= suspected }

func (j *job) hasTurn() bool { return j.state != waiting && j.state != done && !j.resting }

func (j *job) experiments() bool { return j.state == comparing || j.state == explaining }

// end also lets go of the job's results, which hold all that its case has read.
func (j *job) end() { *j = job{Job: j.Job, state: done} }

// moveTo has a job wait for a turn in another company.
func (j *job) moveTo(c company) {
	if j.mayGiveUp {
		j.end()
		return
	}
	j.state, j.company, j.resting, j.repeats, j.latest = waiting, c, false, nil, attempt{}
}
