package parts

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/model/partlaw"
)

// The faults that any part can have.
var (
	Panics          = partlaw.Fault{ID: "panic", Law: partlaw.CallReturns, Headline: "Panics"}
	Exits           = partlaw.Fault{ID: "exit", Law: partlaw.CallReturns, Headline: "Ends its process"}
	Hangs           = partlaw.Fault{ID: "hang", Law: partlaw.CallReturns, Headline: "Does not return from a call"}
	Errs            = partlaw.Fault{ID: "error", Law: partlaw.CallReturns, Headline: "Answers a valid call with an error"}
	Grows           = partlaw.Fault{ID: "grows", Law: partlaw.Bounded, Headline: "Grows without end although its contract implies a bound"}
	KeepsExpired    = partlaw.Fault{ID: Grows.ID, Law: partlaw.Bounded, Headline: "Does not free all that it keeps for entries that have expired"}
	NotLinearizable = partlaw.Fault{ID: "race", Law: partlaw.CallLinearizable, Headline: "Gives concurrent calls results that no order of them explains"}
)

// A Crash says that a call did not return.
type Crash struct {
	partlaw.Fault
	Seen string
	Site
}

// A Site says where in its code a part in Go has panicked, died or hung.
type Site struct {
	Key   string // the kind of a panic or a fatal error, and its function; empty for a hang
	Stack []string
}

func (c *Crash) Error() string { return c.Seen }

// ErrTooSlow ends a sequence that has used up its time.
var ErrTooSlow = errors.New("out of time")

// A Failure is a violation with the calls that led to it.
type Failure struct {
	partlaw.Violation
	Steps   []Step
	Calls   []Call   // up to the one that failed, or up to Threads
	Threads [][]Call // concurrent calls after Calls
	// Wrong is a Go condition that holds of the last call's wrong results; empty if there is no simple one.
	Wrong string
	Site
	// Untraced says that the process has died, and did not die again of the same calls.
	Untraced bool

	played    int  // how many of Steps were begun
	contended bool // it is the error of a concurrent call
	doubtful  bool // it rests on real time or on the heap, so that it counts only if it comes again
	topics    int  // that its calls use
}

// An Outcome is what came of one sequence or of several.
type Outcome struct {
	Failure          *Failure
	Undecided        error
	Reached          partlaw.Reached
	Sequences, Calls int
	Stuck            bool // patience ran out, so that more of it may give another outcome

	unreached    string   // why the sequence has tested less than it was meant to
	suspect      *Failure // holds unless the part refuses the same calls alone
	refusesAlone bool     // what a control has found
}

// A session is one sequence on one instance. Once it has failed or is undecided, it makes no more calls.
type session struct {
	Contract
	target  Target
	steps   []Step
	reached partlaw.Reached
	wrong   string        // for Failure.Wrong
	slept   time.Duration // by all calls since the first concurrent one
	began   time.Time
	now     time.Duration // since began, or virtual

	topics             map[string]*topic
	topic              *topic
	events, subscribed uint64 // numbered across topics, so that one which strays is noticed
	unlisted           int    // calls that are not among the printed ones
	overwritten        int    // items of the list that the caller keeps

	unreached string // if not empty, the sequence has ended early, as at a legal refusal
	failure   *Failure
	undecided error
	suspect   *Failure

	// A control makes the concurrent calls one at a time, and only notes whether any is refused.
	control, refusesAlone bool

	journal func(progress) // if not nil, is told of each printed call before that is made

	// mu lets a watchdog read the calls of a session that hangs.
	mu      sync.Mutex
	batches [][]Call
	begun   int
	played  int
	threads [][]Call
}

// Play plays a sequence. renew gives the target a new instance.
func Play(c Contract, target Target, renew func() error, steps []Step) Outcome {
	return confirmed(func(control bool) Outcome {
		if err := renew(); err != nil {
			return Outcome{Undecided: err}
		}
		return (&session{Contract: c, target: target, steps: steps, control: control}).play()
	})
}

func (s *session) play() Outcome {
	s.reached, s.began = partlaw.Reached{}, time.Now()
	s.openFirstTopic()
	for _, step := range s.steps {
		// The model does not follow concurrent calls, so they end a sequence.
		if !s.ok() || s.threads != nil {
			break
		}
		s.mu.Lock()
		s.played++
		s.mu.Unlock()
		switch step.Op {
		case stepTopic:
			s.switchTopic(step.ID)
		case stepOverwrite, stepReread:
			s.reuse(step)
		default:
			s.topic.play(step)
		}
	}
	s.reached[markTopics] = len(s.topics) > 2 && s.ok()
	s.reached[partlaw.CallReturns] = s.begun > 0
	return Outcome{
		Failure: s.failure, Undecided: s.undecided, Reached: s.reached, Sequences: 1, Calls: s.begun + s.unlisted + len(slices.Concat(s.threads...)),
		unreached: s.unreached, suspect: s.suspect, refusesAlone: s.refusesAlone,
	}
}

func (s *session) ok() bool { return s.failure == nil && s.undecided == nil && s.unreached == "" }

func (s *session) endInDoubt(seen string) { s.undecided = &Doubt{Seen: seen} }

func (s *session) doubtContract(seen string) { s.undecided = &Doubt{Seen: seen, OfContract: true} }

// A judge hands a call and its result to a model.
type judge func(Call, Result) *partlaw.Violation

// do makes calls, up to the first that fails.
func (s *session) do(judge judge, calls ...Call) {
	for i := 0; i < len(calls) && s.ok(); i++ {
		s.mu.Lock()
		if i == 0 {
			s.batches = append(s.batches, calls)
		}
		s.begun++
		s.mu.Unlock()
		if s.journal != nil {
			s.journal(progress{Played: s.played, Calls: encodeCalls(calls[i : i+1])})
		}
		switch result, err := s.call(calls[i:]); {
		case err != nil:
			s.abort(err)
		case s.topic.refuses(calls[i], result):
			s.unreached = "the part refuses the name of a topic"
		default:
			s.fail(s.judgeOwnership(result))
			s.fail(judge(calls[i], result))
		}
	}
}

func unjudged(Call, Result) *partlaw.Violation { return nil }

// succeeds is the judge of calls whose result is nothing but an error.
func (s *session) succeeds(_ Call, r Result) *partlaw.Violation {
	if r.Error != "" {
		return s.refused(r)
	}
	return nil
}

// unlessRefused returns a judge under which an error is legal and ends the sequence. what is what the part has then refused.
func (s *session) unlessRefused(what string, judge judge) judge {
	return func(call Call, r Result) *partlaw.Violation {
		if r.Error != "" {
			s.unreached = "the part refuses " + what
			return nil
		}
		return judge(call, r)
	}
}

// repeat makes n calls, none of which depends on the result of another.
func (s *session) repeat(judge judge, n int, call func(i int) Call) {
	const batch = 2048
	for from := 0; from < n && s.ok(); from += batch {
		calls := make([]Call, min(batch, n-from))
		for i := range calls {
			calls[i] = call(from + i)
		}
		s.do(judge, calls...)
	}
}

func (s *session) abort(err error) {
	out := s.aborted(err)
	s.failure, s.undecided = out.Failure, out.Undecided
}

// aborted returns the outcome of a session whose current call has ended with err. Any goroutine may call it.
func (s *session) aborted(err error) Outcome {
	if crash, ok := errors.AsType[*Crash](err); ok {
		f := s.failureOf(crash.With("the call returns", crash.Seen))
		f.Site = crash.Site
		return Outcome{Failure: f}
	}
	return Outcome{Undecided: err}
}

// fail records v, unless it is nil.
func (s *session) fail(v *partlaw.Violation) {
	if v != nil && s.ok() {
		s.failure = s.failureOf(v)
		s.failure.Wrong = s.wrong
	}
}

func (s *session) failureOf(v *partlaw.Violation) *Failure {
	s.mu.Lock()
	defer s.mu.Unlock()
	f := &Failure{Violation: *v, Steps: s.steps, Calls: slices.Concat(s.batches...)[:s.begun], Threads: s.threads, played: s.played}
	f.doubtful = s.Clock == RealClock && f.uses(Advance)
	names := map[string]bool{}
	name := ""
	for _, call := range f.Calls {
		if call.Method == Topic {
			name = call.Text.Value
		} else {
			names[name] = true
		}
	}
	f.topics = len(names)
	return f
}

// refused judges the error of a call that had to succeed.
func (s *session) refused(r Result) *partlaw.Violation {
	s.wrong = "err != nil"
	return Errs.With("no error", fmt.Sprintf("%.200q", r.Error))
}
