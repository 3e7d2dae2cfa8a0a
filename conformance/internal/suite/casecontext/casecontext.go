// Package casecontext gives the built-in suites what the runner has, and users' suites do not need, through the context of a case. Each
// job has a small type of its own, which a suite asks for by name.
package casecontext

import (
	"context"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec"
)

type key[V any] struct{}

// With returns ctx with v as its value of type V, which is one of the types of this package.
func With[V any](ctx context.Context, v V) context.Context {
	return context.WithValue(ctx, key[V]{}, v)
}

func from[V any](ctx context.Context) V { return ctx.Value(key[V]{}).(V) }

// A Case says which case is running.
type Case struct {
	ID        string
	Laws      []string
	Monitored bool
	// Expected says that a baseline or a replay has a result of the case, or is to get one. The case must then not do less because the
	// target is slow, or its result would depend on the machine.
	Expected bool
}

// CaseOf returns the case of a context.
func CaseOf(ctx context.Context) Case { return from[Case](ctx) }

// Within reports whether a context is that of a case, the probe or a health check, or stems from one.
func Within(ctx context.Context) bool { return ctx.Value(key[Case]{}) != nil }

// Limits are what the user allows a run.
type Limits struct {
	AllowRemote bool
	TimeLimit   time.Duration // 0: none
	// Spare is the time that a campaign has for a case that ends it; 0 in any other run.
	Spare time.Duration
}

// LimitsOf returns those of the run of a context.
func LimitsOf(ctx context.Context) Limits { return from[Limits](ctx) }

// A Pace is how long an attempt waits, and what its waiting proves.
type Pace interface {
	// Patient reports whether the reply deadline is ten times the usual one, so that what has not come by then counts as lost. A suite
	// may end such a wait early if the order of later answers proves the loss.
	Patient() bool
	// Hurry, called first in a trial, shortens the reply and close deadlines. What does not come then may only be late.
	Hurry()
	// Stays reports whether the case is to go on listening once it has its answer. A trial is not, nor is a case that runs alone.
	Stays() bool
	// Rest says that the case has its answer and only listens from now on, so that the next one may begin.
	Rest()
	// Unanswered says that the case is about to end undecided because an answer has not come. That is a trait of the target only if
	// the answer stays away with ten times the reply deadline too. A case that ends as unsupported is repeated, and so is a probe.
	Unanswered()
	// BarBaseline says that no new baseline is to be written if the attempt ends as inconclusive, since it would excuse a gap in the test.
	BarBaseline()
	// Overdue says that a wait for an answer has run out, and that the verdict may rest on it. If the attempt does not pass, the runner
	// may keep its connections open and call arrives once the case has ended, with a context that lasts through the repeats.
	// arrives reads on, and reports whether the answer has come after all, or can no longer be told from a loss. If it reports false, no
	// repeat makes the case pass. It must not use the case's T. A later call replaces an earlier one.
	Overdue(arrives func(context.Context) bool)
	// MayLinger has Overdue apply to a case that runs alone too: the connections that it has left open disturb no repeat.
	MayLinger()
	// ListenAfterTrials has the first few trials that are overdue go on listening, among those that begin before stop is called.
	ListenAfterTrials() (stop func())
	// Lost waits for the overdue answer of such a trial, and reports whether it has stayed away, so that no pause explains the trial.
	Lost(ctx context.Context, trial result.CaseResult) bool
	// Stalled returns the longest time for which this process has stood still since then.
	Stalled(since time.Time) time.Duration
	// Unrepeatable keeps a stall from voiding the attempt or trial, whose function cannot be called twice or sees to stalls itself.
	Unrepeatable()
}

// PaceOf returns that of the attempt of a context.
func PaceOf(ctx context.Context) Pace { return from[Pace](ctx) }

// Connections are those of an attempt to its target.
type Connections interface {
	// Dial opens a connection that no transcript records.
	Dial(context.Context) (transport.Stream, error)
	// DialAt has the case's connections go to another URL than the target's, until restore is called.
	DialAt(url string) (restore func(), err error)
	// Narrow gives the connections that the case opens small buffers, until restore is called.
	Narrow() (restore func())
	// SawClose says that the target has closed a connection which the runner does not know. The result then stands only if the target
	// is still alive afterwards.
	SawClose()
}

// ConnectionsOf returns those of the attempt of a context.
func ConnectionsOf(ctx context.Context) Connections { return from[Connections](ctx) }

// Evidence is what a result shows beside its findings.
type Evidence interface {
	// Level returns the level of a law.
	Level(law string) spec.Level
	// Masker knows the run's secrets, for a suite that has to mask evidence before it shortens it.
	Masker() *mask.Masker
	// SetOutput attaches the last lines of a process to the result of the case, if that is undecided.
	SetOutput(output string)
	// Measured records a number of events or messages that the target keeps. It changes no verdict, and a baseline holds the target to it.
	Measured(result.Limit)
	// Reproduce, called while a finding is explained, offers the way to a program that shows it. The runner takes it up if it writes a
	// report and has no program for that headline yet.
	Reproduce(repro.Maker)
	// LeaveToOthers says that the case has seen a defect which it is not about. It is undecided if the run ends without any defect.
	LeaveToOthers(headline string)
	// Attach gives the findings with a headline the program that shows them, for a case that has found it by itself.
	Attach(headline string, program *repro.Repro)
}

// EvidenceOf returns that of the attempt of a context.
func EvidenceOf(ctx context.Context) Evidence { return from[Evidence](ctx) }

// Children are the processes that an attempt has started.
type Children interface {
	// Client returns the process of the case's testee or adapter; nil if it has none.
	Client() *child.Process
	// OnAdapterExit sets a function that is called with the last error of an adapter whose process has exited. If it returns, the case
	// ends as inconclusive.
	OnAdapterExit(func(lastError string))
}

// ChildrenOf returns those of the attempt of a context.
func ChildrenOf(ctx context.Context) Children { return from[Children](ctx) }
