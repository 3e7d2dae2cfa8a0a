package casecontext

import (
	"context"
	"time"

	"github.com/assay/assay/conformance/internal/process/gauge"
	"github.com/assay/assay/conformance/result"
)

// A Server is the target as a process that lives through the run.
type Server interface {
	// Target controls the process.
	Target() Target
	// Meter reads its gauges.
	Meter() *gauge.Meter
	// Restarts returns how often the runner has restarted it after a death.
	Restarts() int
	// Survival is called before the experiments of an explanation, and survived after them. survived reports whether the same process
	// still answers, and restarts a dead one. If Assay cannot restart the target, it always reports true.
	Survival() (survived func() bool)
	// Overdue says that an answer has not come by its deadline. The runner then checks the target's health beside the running cases, and
	// ends them if it has stopped answering. It is for a suite whose health check disturbs no case.
	Overdue()
	// Restart brings back a target that has died, and reports whether it has done so. Only a probe may call it.
	Restart() bool
	// MaskOutput has the target's output pass through hide too, for secrets that the suite learns as it runs. Only a probe may call it.
	MaskOutput(hide func(string) string)
	// AskAgain is for a health check that passes, although the target does not give what the cases need. The check is repeated before
	// any case begins.
	AskAgain()
	// Abandon ends the run on a target that has stopped working without dying, and blames no case. A symptom with a headline is reported
	// as a defect of the process.
	Abandon(reason string, symptom result.Symptom)
}

// ServerOf returns that of the run of a context.
func ServerOf(ctx context.Context) Server { return from[Server](ctx) }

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
