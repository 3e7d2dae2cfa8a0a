// Package casecontext gives the built-in suites what the runner has, and users' suites do not need, through the context of a case.
package casecontext

import (
	"context"
	"time"

	"github.com/assay/assay/conformance/child"
	"github.com/assay/assay/conformance/internal/gauge"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/transport"
	"github.com/assay/assay/spec"
)

// Values are what the runner attaches to the context of each case.
type Values struct {
	// ID, Laws and Monitored are those of the case.
	ID        string
	Laws      []string
	Monitored bool
	// Patient says that the reply deadline is ten times the usual one, so that what has not come by then counts as lost. A suite may
	// end such a wait early if the order of later answers proves the loss.
	Patient bool
	// Expected says that a baseline or a replay has a result of the case, or is to get one. The case must then not do less because the
	// target is slow, or its result would depend on the machine.
	Expected bool
	// Rest says that the case has its answer and only listens from now on, so that the next one may begin. It is nil where the
	// case is not to stay: in a trial, and in the first attempt of a case that runs alone.
	Rest func()
	// Stalled returns the longest time for which this process has stood still since then.
	Stalled func(since time.Time) time.Duration
	// Unrepeatable keeps a stall from voiding the attempt or trial, whose function cannot be called twice or sees to stalls itself.
	Unrepeatable func()
	// Unanswered says that the case is about to end undecided because an answer has not come. That is a trait of the target only if
	// the answer stays away with ten times the reply deadline too. A case that ends as unsupported is repeated, and so is a probe.
	Unanswered func()
	// Hurry, called first in a trial, shortens the reply and close deadlines. What does not come then may only be late.
	Hurry func()
	// Level returns the level of a law.
	Level  func(law string) spec.Level
	Search Search
	// Masker knows the run's secrets, for a suite that has to mask evidence before it shortens it.
	Masker *mask.Masker
	// SetOutput attaches the last lines of a process to the result of the case, if that is undecided.
	SetOutput func(output string)
	// Dial opens a connection to the target that no transcript records.
	Dial func(context.Context) (transport.Stream, error)
	// Reproduce, called while a finding is explained, offers the way to a program that shows it. The runner takes it up if it writes a
	// report and has no program for that headline yet.
	Reproduce func(repro.Maker)
	// Survival is called before the experiments of an explanation, and survived after them. survived reports whether the same process
	// of the target still answers, and restarts a dead one. If Assay cannot restart the target, it always reports true.
	Survival func() (survived func() bool)
	// Attach gives the findings with a headline the program that shows them, for a case that has found it by itself.
	Attach func(headline string, program *repro.Repro)
	// SawClose says that the target has closed a connection which the runner does not know. The result then stands only if the target
	// is still alive afterwards.
	SawClose func()
	// AllowRemote is that of the run's configuration.
	AllowRemote bool
	// TimeLimit is that of the run's configuration; 0: none.
	TimeLimit time.Duration
	// DialAt has the case's connections go to another URL than the target's, until restore is called.
	DialAt func(url string) (restore func(), err error)
	// Narrow gives the connections that the case opens small buffers, until restore is called.
	Narrow func() (restore func())
	// Meter reads the gauges of the target.
	Meter *gauge.Meter
	// Spare is the time that a campaign has for a case that ends it; 0 in any other run.
	Spare time.Duration
	// Target controls the process of the target.
	Target Target
	// Client returns the process of the case's testee or adapter; nil if it has none.
	Client func() *child.Process
	// OnAdapterExit sets a function that is called with the last error of an adapter whose process has exited. If it returns, the case
	// ends as inconclusive.
	OnAdapterExit func(func(lastError string))
	// Restarts returns how often the runner has restarted the target after a death.
	Restarts func() int
	// Restart brings back a target that has died, and reports whether it has done so. Only a probe may call it.
	Restart func() bool
	// MaskOutput has the target's output pass through hide too, for secrets that the suite learns as it runs. Only a probe may call it.
	MaskOutput func(hide func(string) string)
}

// A Target is the process of a server that Assay has started. Otherwise Kill and Pause are nil. Only a case that runs alone may call them.
type Target struct {
	Command string        // masked; empty if no command line has started it
	Startup time.Duration // that it takes to answer; 0: not known
	Kill    func()
	Revive  func(context.Context) error
	Pause   func() (resume func(), err error)
}

// Restart kills the target and starts it again, also if ctx ends meanwhile: the end of a case must not leave it dead.
func (t Target) Restart(ctx context.Context) error {
	t.Kill()
	return t.Revive(context.WithoutCancel(ctx))
}

type key struct{}

// With returns ctx with the values.
func With(ctx context.Context, v Values) context.Context { return context.WithValue(ctx, key{}, v) }

// From returns the values of a case's context.
func From(ctx context.Context) Values { return ctx.Value(key{}).(Values) }
