package partstest

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/suite/parts"
)

func (x *tester) test(t *testing.T) {
	t.Helper()
	call := second.Enter(t)
	if call.Role() == second.Bystander {
		return
	}
	if call.Role() == second.Second {
		var socket string
		call.Orders(&socket)
		x.Serve(t, socket)
		call.End()
	}
	x.list = defects.Open(t, call)
	defer x.list.Conclude()
	x.supervise(t, call)
	defer x.noteBubble(t.Name())
	if err := x.prepare(t); t.Skipped() {
		t.SkipNow()
	} else if err != nil {
		testlog.Of(t).Fatal(err)
	}
	x.logTraits(t)

	checks, ran, passed := x.Role.Checks(), 0, false
	for _, check := range checks {
		t.Run(check.Name, func(t *testing.T) {
			t.Helper()
			ran++
			x.note.Running(t.Name())
			x.testCheck(t, check)
			passed = true
		})
	}
	if x.supervisor != nil {
		x.supervisor.Stop()
		x.siftStrays(t)
	}
	// With fewer checks the user has picked some with -run.
	switch whole := ran == len(checks); {
	case t.Failed():
	case whole && x.testedNothing():
		testlog.Fail(t, nothingTested)
	case whole && !x.cutShort && !x.Undecided && x.Volume() == x.FullVolume():
		x.list.DropStale()
	}
	if !passed && !x.hasHeld && !t.Failed() {
		t.Skip("no check was completed")
	}
}

func (x *tester) logTraits(t *testing.T) {
	t.Helper()
	if x.Goroutines > 0 {
		testlog.Of(t).Logf("the queues run goroutines, so InFlight is taken to be %d", x.Queues.InFlight)
	}
	if x.Clock == parts.RealClock {
		t.Log("the part does not follow the test's clock, so the test waits in real time")
	}
	if x.FullVolume() < parts.MaxCount {
		testlog.Of(t).Logf("as the contract states, the largest sequences have %d entries", x.FullVolume())
	}
}

// testCheck returns only if the check has passed.
func (x *tester) testCheck(t *testing.T, check parts.Check) {
	t.Helper()
	x.met = nil
	switch {
	case check.Inapplicable(x.Contract) != "":
		x.cutShort = x.cutShort || check.RuledOut(x.Contract) == "" && check.WaitsForExpiry(x.Contract)
		testlog.Of(t).Skip("not tested:", check.Inapplicable(x.Contract))
	case x.Spinning():
		x.cutShort = true
		t.Skip("not tested: calls that do not return keep the processors busy")
	case check.Concurrent() && x.list.HasReported():
		t.Skip("not tested: the part fails without concurrency")
	}
	out := x.searchInTime(t, check)
	switch {
	case t.Failed():
		t.FailNow()
	case errors.Is(out.Undecided, parts.ErrLeftBubble):
		x.testCheck(t, check)
	case out.Failure != nil:
		testlog.Fail(t, x.list.Pointer(x.met))
		t.FailNow()
	case x.met != nil && out.Undecided == nil:
		testlog.Print(t, "no pass: it meets a known defect, and no other")
		t.SkipNow()
	default:
		x.conclude(t, check, out)
	}
}

// conclude ends a check without a failure.
func (x *tester) conclude(t *testing.T, check parts.Check, out parts.Outcome) {
	t.Helper()
	switch {
	case errors.Is(out.Undecided, parts.ErrTooSlow):
		testlog.Of(t).Skip("not finished:", x.Unfinished(out))
	case out.Doubt() != nil:
		testlog.Of(t).Skipf("not decided in %d calls: %v", out.Calls, out.Undecided)
	case check.Concurrent() && errors.Is(out.Undecided, parts.ErrOnMutexes):
		testlog.Of(t).Skip("not tested:", out.Undecided)
	case out.Undecided != nil:
		testlog.Of(t).Fatal("cannot be tested, which is no verdict on the part:", out.Undecided)
	case check.Missed(x.Contract, out) != "":
		testlog.Of(t).Skipf("not reached in %d calls: %s", out.Calls, check.Missed(x.Contract, out))
	}
	reached := slices.DeleteFunc(slices.Clone(check.Laws), func(law string) bool { return !out.Reached[law] })
	testlog.Of(t).Logf("%s: %d calls keep %s", check.Title, out.Calls, strings.Join(reached, ", "))
}
