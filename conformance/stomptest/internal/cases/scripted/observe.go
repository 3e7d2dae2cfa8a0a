package scripted

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A Play is one run of the steps of a feature. It gives no verdict.
type Play struct {
	Scenario *scenario.Scenario
	Steps    []scenario.Step
	// Names has the values of {queue} and the like. The play adds those that it makes up.
	Names map[string]string
	// Restart is called at that step, and returns when the broker serves again.
	Restart func() error
	// Undoes says that the steps clean up. They then use the broker's highest version, whichever the run asks for: in 1.0, ActiveMQ
	// Classic removes a durable subscription only if that has the name of its client.
	Undoes bool
}

// A Course is the way in which a play has ended.
type Course int

// The courses.
const (
	Undecided  Course = iota
	Held              // every step has
	Deviated          // from an expectation
	Refused           // by an ERROR or a close, or in a way that the scenario calls so
	Unanswered        // a frame has got no receipt
	Untestable        // a prerequisite is missing
)

// An Observation is what came of a play.
type Observation struct {
	Course Course
	Line   int    // of the step at which it deviated
	Detail string // from the scenario, or in fixed words
	Answer string // in the broker's words
	// Partial says that the feature works, and not as most applications expect.
	Partial bool
	// Closed says that the broker has closed a connection, which a crash would do too.
	Closed bool
	// Silent says that the latest expectation has waited in vain.
	Silent bool
}

// Same leaves out where a refusal was noticed, which is a race.
func (a Observation) Same(b Observation) bool {
	return a.Course == b.Course && a.Detail == b.Detail && (a.Line == b.Line || a.Course == Refused)
}

// An observer collects the observation of a play.
type observer struct {
	*Observation
	restart      func() error
	details      []string
	timed        bool // something has stayed away
	destinations []string
}

// Observe returns the body of a trial that plays p and fills in seen.
func Observe(p Play, seen *Observation) func(context.Context, *conformance.T) {
	return check.RunShared(func(s *check.T) {
		*seen = Observation{}
		played := *p.Scenario
		played.Steps = p.Steps
		x := &player{
			T: s, scenario: &played, ofUser: true, names: p.Names, captures: map[string]*capture{},
			undoes: p.Undoes, observer: &observer{Observation: seen, restart: p.Restart},
		}
		if p.Restart != nil {
			casecontext.PaceOf(s.Context()).Unrepeatable()
		}
		defer x.conclude()
		x.play()
		if !x.ended {
			seen.Course = Held
		}
	})
}

// conclude runs however the play has ended. A refusal explains whatever else was seen.
func (x *player) conclude() {
	o := x.observer
	rejection, rejected := x.rejection()
	switch {
	case x.Context().Err() != nil:
		o.Course = Undecided
	case rejected && o.Course != Untestable:
		*o.Observation = Observation{Course: Refused, Answer: rejection.Objection(), Closed: rejection.Error == nil}
	case o.timed && x.StoodStill():
		o.Course = Undecided
	case o.Course == Held:
		o.Detail = strings.Join(o.details, ", ")
	case o.Course == Undecided && x.Verdict() == conformance.Blocked && x.conn(x.step().Of) != nil:
		o.Course, o.Line, o.Detail = Unanswered, x.step().Line, "gives no answer"
	}
	if !o.timed && (o.Course == Held || o.Course == Deviated) {
		casecontext.PaceOf(x.Context()).Unrepeatable() // a stall of this process changes nothing about what has arrived
	}
	for _, destination := range o.destinations {
		// The count of what is left knows only the plain names, and takes a browsed message for consumed.
		if o.Course == Undecided || o.Course != Refused && !slices.Contains([]string{x.names["queue"], x.names["topic"], x.names["place"]}, destination) {
			x.MayHold(destination)
		}
	}
}

// rejection returns a refusal that the scenario does not expect.
func (x *player) rejection() (wire.Reply, bool) {
	for _, p := range x.conns {
		r, rejected := p.Rejection()
		if rejected && !p.dismissed && (r.Error != nil || !p.left) {
			return r, true
		}
	}
	return wire.Reply{}, false
}

// sends takes a frame before it is written.
func (o *observer) sends(f *wire.Frame) {
	switch destination := f.Get("destination"); {
	case o == nil:
	case f.Command == "SEND" && !strings.ContainsAny(destination, ",*>#"): // a list or a pattern may reach the queues of others
		o.destinations = append(o.destinations, destination)
	}
}

// sees takes what an expectation has come to.
func (o *observer) sees(r wire.Reply) {
	if o != nil {
		o.timed, o.Silent = o.timed || r.Timed, r.Timed
	}
}

// observe takes an outcome that the scenario has foreseen.
func (x *player) observe(outcome *scenario.Outcome) {
	o := x.observer
	switch outcome.Then {
	case scenario.Unsupported, scenario.Blocked:
		x.unsupported(outcome.Why)
	case scenario.End, scenario.Declined:
		o.Course, o.Line, o.Detail = Deviated, x.step().Line, cmp.Or(outcome.Name, fmt.Sprint("ends at line ", x.step().Line))
		if outcome.Then == scenario.Declined {
			o.Course = Refused
		}
	case scenario.Works, scenario.Partly:
		o.Course, o.Partial = Held, outcome.Then == scenario.Partly
	}
	if outcome.Name != "" {
		o.details = append(o.details, outcome.Name)
	}
	x.ended = outcome.Then != ""
}

// observeMismatch ends the play at an expectation that has not held.
func (x *player) observeMismatch(b conformance.Break) {
	o, st := x.observer, x.step()
	o.sees(wire.Reply{Timed: b.Timed})
	what := "has no " + x.expected()
	switch {
	case st.Quantity == scenario.No || st.Quantity == scenario.AtMost || x.expected() == string(scenario.Nothing):
		what = "sends more than it should"
	case strings.Contains(what, " | "):
		what, _, _ = strings.Cut(what, " | ")
	}
	o.Course, o.Line, o.Detail, o.Answer = Deviated, st.Line, cmp.Or(st.Rule.Detail, what), "seen: "+b.Seen
	if st.Rule.Level == scenario.Given {
		o.Course, o.Detail = Untestable, "the steps before it do not work: the broker "+what
	}
	x.Stop()
}

func (x *player) unsupported(why string) {
	if x.observer != nil {
		x.observer.Course, x.observer.Detail = Untestable, why
	}
	x.Unsupported("%s", why)
}

// restart leaves the connections open, as a crash of the broker finds them.
func (x *player) restart() {
	for _, p := range x.conns {
		if _, rejected := p.Rejection(); rejected && !p.dismissed && !p.left {
			x.Stop()
		}
	}
	err := x.observer.restart()
	for _, p := range x.conns {
		p.dismissed, p.closed = true, true
		p.Close()
	}
	x.ForgetMarkers()
	if err != nil {
		x.Inconclusive("the broker was not restarted: %v", err)
	}
}
