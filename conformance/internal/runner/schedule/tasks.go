package schedule

import (
	"cmp"
	"encoding/json"

	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/result"
)

// A Situation is what is known of the run when an event is passed on.
type Situation struct {
	// Restarts counts the deaths after which the target was restarted. Dead is why the run cannot go on with it; empty if it can. Both
	// may be out of date, since a machine keeps the latest that it has heard of.
	Restarts int
	Dead     string

	Ended Ending
	// Late says that the time which is left belongs to confirming what has been found.
	Late bool
	// SearchOver says that the time for finding the trigger of a crash is used up.
	SearchOver bool
	// Limit is how many cases the target can take at a time, and Setbacks how often it has fallen behind.
	Limit, Setbacks int
	// Confirmed has the causes of all [Record] actions so far.
	Confirmed confirm.Causes
}

// An Ending is what has ended a run early.
type Ending int

// The endings.
const (
	NotEnded Ending = iota
	Interrupted
	TimeUp
)

func (s Situation) updated(now Situation) Situation {
	now.Restarts, now.Dead = max(s.Restarts, now.Restarts), cmp.Or(s.Dead, now.Dead)
	return now
}

func (s Situation) ended() bool { return s.Ended != NotEnded }

// over reports whether nothing more can be played.
func (s Situation) over() bool { return s.ended() || s.Dead != "" }

// served reports whether the process that ran after so many restarts is still the target.
func (s Situation) served(restarts int) bool { return s.Restarts == restarts && s.Dead == "" }

// A Task is an action for one case. A case has one task at a time, and each but [Record] is answered by an event.
type Task struct {
	Case   int
	Action Action
}

// NoCase is the case of a [Search].
const NoCase = -1

// An Action is one of the types in this file that say what answers them, or [Record].
type Action interface{ action() }

// An Event is the answer to an action, or [Rested].
type Event interface{ event() }

// Play makes one attempt. [Played] answers it.
type Play struct {
	Case     int // another than that of its task, if it is a control
	Part     Part
	Patience confirm.Patience
	Number   int // among the attempts of the case
	// Watched says that a check follows if the target is silent. No other may run before that, since its restart would hide the death.
	Watched bool
	// Listens says that an attempt which misses an answer may go on listening for it, until [Listen] or [Record].
	Listens bool
	// Steps, if not nil, are played in place of generated ones.
	Steps json.RawMessage
	// ToCome, for a case that comes last, are the cases whose findings it has to find again although the baseline lists them.
	ToCome []int
}

// A Part says what an attempt is for.
type Part int

// The parts.
const (
	ForVerdict Part = iota
	ForPrelude
	ForControl
)

// Played says that an attempt has ended. Its result is zero if the run was over before it could begin.
type Played struct {
	Result result.CaseResult
	// Faulted says that Assay or the suite was at fault.
	Faulted bool
	// Restarts are those before the attempt.
	Restarts int
}

// Rested says that an attempt has its answer, and only listens from now on.
type Rested struct{}

// Check finds out whether the target is alive, and restarts a dead one if it can. [Checked] answers it.
type Check struct {
	// Wait asks for the time in which the target may still die of the latest attempt.
	Wait bool
	// Shared says that other cases are running, so that one answer may serve them all. The question is then whether the process that
	// ran after so many Restarts is alive, and the situation has the answer.
	Shared   bool
	Restarts int
}

// Checked has the death that a check has met; nil if there was none, or if the check was shared.
type Checked struct{ Death *Death }

// A Death is one time that the target has stopped answering.
type Death struct {
	// Others says that other cases have run so shortly before that they may have caused it.
	Others bool
	// Wear, if not empty, says that the process had served as many connections as it lasts.
	Wear string
	// Early says that a process which was left alone has lived longer than this one.
	Early bool
	// Details are for [Blame].
	Details any
}

// Listen waits for the answer that an attempt is still listening for. [Listened] answers it.
type Listen struct{ Missed result.CaseResult }

// Listened says whether that answer has stayed away for longer than a pause lasts, on a connection that is still open.
type Listened struct{ Lost bool }

// Idle leaves the restarted target alone for longer than the last process has lived. [Idled] answers it.
type Idle struct{}

// Idled says whether the target has died without a case. The run then ends.
type Idled struct{ Died bool }

// Blame makes a death the finding of a result. [Blamed] answers it.
type Blame struct {
	Result result.CaseResult
	Death  Death
}

// Blamed has the result with that finding.
type Blamed struct{ Result result.CaseResult }

// Explain plays the experiments that name the causes of a result's findings. [Explained] answers it.
type Explain struct {
	Result result.CaseResult
	// Check asks for a shared check afterwards.
	Check bool
}

// Explained has the result with its causes. Restarts are those before the experiments.
type Explained struct {
	Result   result.CaseResult
	Restarts int
}

// PlayGroup plays batches of cases, one batch after the other, and waits for the target to die of them. [GroupPlayed] answers it.
type PlayGroup struct{ Batches [][]int }

// GroupPlayed says whether the target has died in the way that is being traced.
type GroupPlayed struct{ Killed bool }

// Stop ends the run for a reason, unless the target is dead, which is a better one. [Stopped] answers it.
type Stop struct{ Reason string }

// Stopped says that Stop is done.
type Stopped struct{}

// Search runs a campaign, which records the results of its generators. [Searched] answers it.
type Search struct{ Generators []plan.Generator }

// Searched says that the campaign is over.
type Searched struct{}

// Record gives a case its result. It must be carried out before the next step.
type Record struct {
	Result result.CaseResult
	// Causes are the faults that this case has confirmed.
	Causes []confirm.Cause
}

func (Play) action()      {}
func (Check) action()     {}
func (Listen) action()    {}
func (Idle) action()      {}
func (Blame) action()     {}
func (Explain) action()   {}
func (PlayGroup) action() {}
func (Stop) action()      {}
func (Search) action()    {}
func (Record) action()    {}

func (Played) event()      {}
func (Rested) event()      {}
func (Checked) event()     {}
func (Listened) event()    {}
func (Idled) event()       {}
func (Blamed) event()      {}
func (Explained) event()   {}
func (GroupPlayed) event() {}
func (Stopped) event()     {}
func (Searched) event()    {}
