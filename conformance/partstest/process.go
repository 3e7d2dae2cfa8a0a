package partstest

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/postmortem"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// supervise has the part made in second processes of the test binary, unless those are unwanted.
func (x *tester) supervise(tb testing.TB, call second.Call) {
	tb.Cleanup(func() { x.note.Close() })
	if why := call.Unwanted(); why != "" {
		x.stayInProcess(tb, why)
		return
	}
	starter := call.NewStarter(mask.NewSet(nil).Text)
	// With -test.v the process prints why it skips its test.
	cfg := child.Config{Args: []string{"-test.v=true"}}
	supervisor := &parts.Supervisor{
		Local: &x.Local, Folder: starter.Folder(),
		Start: func(socket string) (*child.Process, error) { return starter.Start(socket, cfg) },
		Knows: func(key string) bool { return x.knows(deathKey(key)) },
	}
	tb.Cleanup(supervisor.Stop)
	x.supervisor = supervisor
	if seedrun.IsWorker() {
		x.connectInWorker(tb)
	}
}

// workerStartTime lets a few processes start within the ten seconds that Go gives an input.
const workerStartTime = 3 * time.Second

// connectInWorker starts the first process before Go watches the time, since the test may be slow to get to its helper.
func (x *tester) connectInWorker(tb testing.TB) {
	began := time.Now()
	if err := x.supervisor.Connect(); err != nil || time.Since(began) > workerStartTime {
		x.supervisor.Stop()
		x.stayInProcess(tb, "a second process does not start in time")
	}
}

// bubbleAdvice stands in for the second process, which would fall back to real time by itself.
const bubbleAdvice = "If Go's message speaks of a synctest bubble, the part has no defect: set RealTime in its contract."

func (x *tester) stayInProcess(tb testing.TB, why string) {
	// Nothing could try out whether the part has a finalizer.
	x.supervisor, x.KeepsParts = nil, true
	testlog.Print(tb, second.Stays(why))
	if !seedrun.IsWorker() {
		x.note = postmortem.Open(tb.Name(), second.Stays(why)+" "+bubbleAdvice)
	}
}

func (x *tester) prepare(t *testing.T) error {
	if err := x.Validate(); err != nil {
		return fmt.Errorf("the contract is invalid: %w", err)
	}
	limits := func() parts.Limits { return within(x.budget.search+x.budget.confirm, x.budget.confirm) }
	if x.supervisor != nil {
		err := x.supervisor.Prepare(t, limits())
		if !errors.Is(err, parts.ErrNoProcess) {
			return err
		}
		x.stayInProcess(t, err.Error())
	}
	return x.Prepare(t, limits())
}

func (x *tester) play(t *testing.T, steps []parts.Step, limits parts.Limits) parts.Outcome {
	if x.supervisor != nil {
		return x.supervisor.Play(t, steps, limits)
	}
	return x.Play(t, steps, limits)
}

// noteBubble says once that the part has fallen back to real time. The log of a test that passes would show only with -v, and the checks
// that are skipped for it would go unnoticed.
func (x *tester) noteBubble(test string) {
	if x.supervisor != nil && x.supervisor.LeftBubble {
		testlog.Printf("%s: the part runs in real time, since it shares channels, timers or goroutines with code outside its factory\n", test)
	}
}
