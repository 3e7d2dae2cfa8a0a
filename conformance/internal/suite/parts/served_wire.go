package parts

import (
	"errors"
	"slices"

	"github.com/assay/assay/model/partlaw"
)

// What a [Supervisor] and [Local.Serve] send each other, with encoding/gob. Both are the same binary.

// A request has all that is known of the part, so that any new process can answer it.
type request struct {
	State  localState
	Limits Limits
	// Prepare asks for [Local.Prepare], of which Admitted sequences are played. Any other request asks for Steps.
	Prepare  bool
	Admitted int
	Steps    []Step
	WarmUp   bool // before the steps
	Finalize bool // after them
}

// A reply has one of its fields. A request gets any number of them, of which the last is the answer.
type reply struct {
	Progress *progress
	Answer   *answer
}

// A progress tells what is about to happen, in case the process does not survive it.
type progress struct {
	Begins  bool // a sequence of Prepare, with Steps
	Steps   []Step
	Played  int
	Calls   []wireCall
	Threads [][]wireCall
}

type answer struct {
	State   localState
	Outcome wireOutcome
	// Failed and Skipped say what the part has done to its testing.TB.
	Failed, Skipped bool
	Spent           bool // the process should make no further part
	Strangers       bool // goroutines outside the bubble may have had a share in the failure
}

type localState struct {
	Contract                                 Contract
	Volume, Goroutines                       int
	FormedScopes                             bool
	KeepsParts, Bubble, Networked, OnMutexes bool
}

func (l *Local) state() localState {
	c := l.Contract
	c.Role = nil
	return localState{c, c.volume, l.Goroutines, c.formedScopes, l.KeepsParts, l.bubble, l.networked, l.onMutexes}
}

func (l *Local) setState(s localState) {
	c := s.Contract
	c.Role, c.Spell, c.volume, c.formedScopes = l.Role, l.Spell, s.Volume, s.FormedScopes
	l.Contract, l.Goroutines, l.KeepsParts = c, s.Goroutines, s.KeepsParts
	l.bubble, l.networked, l.onMutexes = s.Bubble, s.Networked, s.OnMutexes
}

type wireOutcome struct {
	Failure          *wireFailure
	Doubt            *Doubt
	Undecided        string
	Sentinel         int // the place of Undecided among the sentinels, from 1
	Reached          partlaw.Reached
	Sequences, Calls int
	Stuck            bool
	Unreached        string
}

var sentinels = []error{ErrTooSlow, ErrOnMutexes, ErrSlowIO, errStopped, errNeverIdle, errFactory, errNoClock}

func encodeOutcome(out Outcome) wireOutcome {
	w := wireOutcome{
		Doubt: out.Doubt(), Undecided: ErrorText(out.Undecided), Reached: out.Reached, Sequences: out.Sequences, Calls: out.Calls,
		Stuck: out.Stuck, Unreached: out.unreached,
		Sentinel: 1 + slices.IndexFunc(sentinels, func(sentinel error) bool { return errors.Is(out.Undecided, sentinel) }),
	}
	if f := out.Failure; f != nil {
		w.Failure = &wireFailure{f.Violation, f.Site, f.Steps, encodeCalls(f.Calls), encodeThreads(f.Threads), f.Wrong, f.played, f.topics, f.contended, f.doubtful}
	}
	return w
}

func (w wireOutcome) decode() Outcome {
	out := Outcome{Reached: w.Reached, Sequences: w.Sequences, Calls: w.Calls, Stuck: w.Stuck, unreached: w.Unreached}
	switch {
	case w.Doubt != nil:
		out.Undecided = w.Doubt
	case w.Sentinel > 0:
		out.Undecided = sentinels[w.Sentinel-1]
	case w.Undecided != "":
		out.Undecided = errors.New(w.Undecided)
	}
	if f := w.Failure; f != nil {
		out.Failure = &Failure{
			Violation: f.Violation, Site: f.Site, Steps: f.Steps, Calls: decodeCalls(f.Calls), Threads: decodeThreads(f.Threads), Wrong: f.Wrong,
			played: f.Played, topics: f.Topics, contended: f.Contended, doubtful: f.Doubtful,
		}
	}
	return out
}

type wireFailure struct {
	Violation           partlaw.Violation
	Site                Site
	Steps               []Step
	Calls               []wireCall
	Threads             [][]wireCall
	Wrong               string
	Played, Topics      int
	Contended, Doubtful bool
}

type wireCall struct {
	Method      Method
	Scope, Text wireText
	Number      uint64
}

type wireText struct {
	Value           string
	Number          uint64
	Counted         bool
	Prefix, Padding int32
}

func encodeCalls(calls []Call) []wireCall {
	text := func(t Text) wireText { return wireText{t.Value, t.number, t.counted, t.prefix, t.padding} }
	return mapped(calls, func(c Call) wireCall { return wireCall{c.Method, text(c.Scope), text(c.Text), c.Number} })
}

func decodeCalls(calls []wireCall) []Call {
	text := func(t wireText) Text { return Text{t.Value, t.Number, t.Counted, t.Prefix, t.Padding} }
	return mapped(calls, func(c wireCall) Call { return Call{c.Method, text(c.Scope), text(c.Text), c.Number} })
}

func encodeThreads(threads [][]Call) [][]wireCall { return mapped(threads, encodeCalls) }

func decodeThreads(threads [][]wireCall) [][]Call { return mapped(threads, decodeCalls) }

// mapped returns nil for an empty list.
func mapped[A, B any](list []A, f func(A) B) (all []B) {
	all = slices.Grow(all, len(list))
	for _, element := range list {
		all = append(all, f(element))
	}
	return all
}
