// Package check is what the cases of the suite sse-server are written with. It joins a feed to its judges, reports what they find, and
// writes the script of a finding. What a case cannot explain by itself goes to [conformance.Suite.Diagnose] as an attempt.
package check

import (
	"context"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// T is what a case works with: a feed, the monitor of its traffic, and the means to report.
type T struct {
	*feed.Feed
	Circumstances
	Monitor *judge.Watch
	Policy  monitor.Policy

	// IsControl says that this is an experiment for the sake of another case. It plays no experiments of its own, and is not varied.
	IsControl bool
	// StandsForCase says that the case adopts what this control finds, so that an event which it misses is one that the case has missed.
	StandsForCase bool
	// Attaches says that the runner does not ask the case for a script.
	Attaches bool

	// Suspect is what an attempt has that its failure may need, as a phrase. It is set when the attempt is over.
	Suspect string

	Trace   *Trace       // nil unless the case plays steps
	Routine []string     // the types of other events that come where there is no gap
	Limited wire.Request // for an answer under a limit of tokens, if the case has asked for one

	changed int      // the event whose text the monitor has found changed; 0: none
	choices []string // reasons that ChoseOnce has recorded
	noted   []string // what noteOnce has noted

	sawPause bool // a new stream had to wait for its first event too
}

// Circumstances are what a failure of the current check may be due to.
type Circumstances struct {
	When        string   // what the case adds to the plainest exchange, as a phrase; a headline gets it only from the diagnosis
	Example     string   // the values of this run that go with When
	SharedCheck bool     // other cases make the current check too
	Simpler     func(*T) // an exchange that lacks When, and is more like the case than the plainest one
}

// New opens a session. Nothing reports what its monitor finds; [Run] does that.
func New(w *wire.T) *T {
	t := &T{Feed: feed.New(w)}
	t.Monitor, t.Policy.Known = judge.NewWatch(t.Marks()), t.Known.Shown
	t.Sink = t.Monitor
	return t
}

// Run makes a case whose streams the monitor judges at its end.
func Run(run func(*T)) func(context.Context, *conformance.T) { return play(run, false) }

// RunControl is Run for a control.
func RunControl(run func(*T)) func(context.Context, *conformance.T) { return play(run, true) }

func play(run func(*T), isControl bool) func(context.Context, *conformance.T) {
	return func(_ context.Context, runner *conformance.T) {
		t := New(wire.NewT(runner))
		t.IsControl = isControl
		t.PlainPadding, _ = t.amount(MarkerPadding)
		if !variation.Active(runner.Context()) { // a program knows nothing of the choices
			t.OfferScript()
			runner.Cleanup(func() {
				if !runner.Verdict().Deviation() {
					runner.Explain(nil) // the result would keep every event of the case until the run ends
				}
			})
		}
		review := func() {
			t.reportMonitored()
			t.noteUnexplained()
			t.requireWorkingServer()
		}
		then(runner, func() { run(t) }, []func(){t.reportHalt, t.verifyLeftOpen, review, t.ReportOverdue})
	}
}

// then calls first, and then each of the steps, however the one before it has ended.
func then(runner *conformance.T, first func(), steps []func()) {
	if len(steps) == 0 {
		first()
		return
	}
	monitor.Finally(runner, first, func() { then(runner, steps[0], steps[1:]) })
}

// reportHalt takes up a case that its feed has ended.
func (t *T) reportHalt() {
	switch {
	case t.Witness != nil && t.Witness.Silenced:
		t.ReportSilence(t.Witness.Stream)
	case t.Doubted:
		t.handOver(Doubt{T: t})
	}
}
