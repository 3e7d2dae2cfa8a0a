package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/liveness"
)

// A FaultError reports a bug in Assay or in a suite, such as a panic in a case. It is never a verdict on the target.
type FaultError struct {
	Case  string
	Cause any
	Stack string
}

func (e *FaultError) Error() string {
	return fmt.Sprintf("fault in assay, case %s: %v", e.Case, e.Cause)
}

var errCaseDeadline = errors.New("case deadline")

// run executes the instance once and returns its result. A fault of the case itself is returned
// apart and makes the result inconclusive.
func (t *T) run(cancel context.CancelCauseFunc) (CaseResult, *FaultError) {
	var fault *FaultError
	began := time.Now()
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			if v := recover(); v != nil {
				stack := make([]byte, 8<<10)
				fault = &FaultError{Case: t.inst.ID(), Cause: v, Stack: string(stack[:runtime.Stack(stack, false)])}
			}
		}()
		defer t.cleanUp()
		t.inst.Case.Run(t.ctx, t)
	}()
	t.awaitEnd(done, cancel)
	reused := t.children.reused()
	late := t.listenOn(fault != nil)
	connected := late != nil || t.release(fault != nil)
	late = cmp.Or(late, t.adoptedWait(fault != nil))
	t.trials.late.stopAllBut(late)
	fault = cmp.Or(fault, t.trials.fault.Load())
	res := t.result(fault)
	res.Listening = late != nil
	res.Drew, res.Origin, res.Reused = t.drew, origin{t.inst, t.shown.explain, t.shown.crash, late}, reused
	res.Unreached, res.DialError, res.ClosedByTarget = t.connections.unreached, t.connections.dialError, t.connections.sawClose.Load()
	// What generates or lasts is too long to be played again, and has its sessions as trials. An adapter's time is no real time.
	if c := t.inst.Case; !c.Explores && c.Lasts == 0 && !t.pace.unrepeatable && (connected || confirm.Suspicious(res)) {
		res.Clocked = began
	}
	return res, fault
}

// listenOn keeps the connections of a case that has missed an answer open. It returns nil if it leaves them to release.
func (t *T) listenOn(faulted bool) *lateWait {
	if faulted || t.pace.arrives == nil || !t.mayListenOn() {
		return nil
	}
	if t.env.suite.Clients || t.children.adapted != nil || t.connections.countOpen() >= manyConnections {
		return nil // the repeats need the processes, or the room
	}
	t.connections.noteCloses()
	return waitLate(t.ctx, t.env.timing, t.pace.arrives, func() {
		t.connections.closeAllBut(nil)
		t.connections.closeListeners()
	})
}

// adoptedWait returns the wait of the trial whose findings the case has taken, if that is to go on.
func (t *T) adoptedWait(faulted bool) *lateWait {
	if faulted || !t.mayListenOn() {
		return nil
	}
	return t.trials.adopted.Load()
}

func (t *T) mayListenOn() bool {
	restsOnSilence := t.Verdict().Deviation() || t.pace.unanswered.Load()
	return restsOnSilence && t.pace.listens && !t.pace.disturbs && t.ctx.Err() == nil
}

// release closes the connections of a case that has ended, and ends its processes or passes them on. It reports whether the case has
// had a connection.
func (t *T) release(faulted bool) (connected bool) {
	verdict := t.Verdict()
	held := (verdict == Pass || verdict == Info) && !t.found.has(func(f Finding) bool { return f.Expected != "" })
	var kept *Conn
	if held && !faulted && t.ctx.Err() == nil && t.env.testees != nil {
		kept = t.children.offered()
	}
	connected = t.connections.closeAllBut(kept)
	t.children.releaseTestee(t.env.testees, kept != nil, &t.shown)
	if err := t.children.releaseAdapter(t.ctx, t.env.adapters, verdict.Decided(), t.Timing().Reply, &t.shown); err != nil {
		// A line too many throws doubt on every reply before it.
		t.worse(Inconclusive, "the adapter is at fault: %v", err)
		t.Note("adapter", "%v", err)
	}
	t.connections.closeListeners()
	return connected
}

// awaitEnd waits for the case's goroutine, and cancels it at its deadline, which may grow meanwhile.
func (t *T) awaitEnd(done <-chan struct{}, cancel context.CancelCauseFunc) {
	for began := time.Now(); time.Since(began) < t.Deadline(); {
		select {
		case <-done:
			return
		case <-time.After(t.Deadline() - time.Since(began)):
		}
	}
	cancel(errCaseDeadline)
	<-done
}

func (t *T) result(fault *FaultError) CaseResult {
	r := t.found.result(t.inst)
	r.Attempts, r.Millis, r.Transcript = t.attempt, t.record.Millis(), t.record.Records()
	timedOut := t.connections.timedOut.Load() || t.trials.timedOut.Load()
	overdue := context.Cause(t.ctx) == errCaseDeadline
	switch {
	case fault != nil:
		r.Verdict, r.Reason = Inconclusive, fault.Error()
	case t.connections.denied.Load() != nil:
		r.Verdict, r.Reason, r.Findings, r.OutOfTime = Inconclusive, (*t.connections.denied.Load()).Error(), nil, true
		r.Denied = true
	case context.Cause(t.ctx) == liveness.ErrUnanswered && r.Verdict != Fail:
		r.Verdict, r.Reason, r.Unanswered = Inconclusive, liveness.ErrUnanswered.Error(), true
	case r.Verdict == Fail:
		if overdue || t.found.outOfTime {
			r.CutShort, r.UntestedLaws = true, t.inst.Case.Laws
		}
	case overdue:
		r.Verdict, r.OutOfTime = Inconclusive, true
		r.Reason = fmt.Sprintf("case did not end within %v", t.Deadline())
	case t.ctx.Err() != nil:
		r = confirm.Interrupted(r)
	case t.found.outOfTime || timedOut && !r.Verdict.Decided():
		r.Verdict, r.OutOfTime = Inconclusive, true
	default:
		r.Unanswered = t.pace.unanswered.Load()
	}
	if r.Verdict == Blocked {
		r.BlockedBy = t.found.blockedBy
	}
	r.BarsBaseline = t.pace.barsBaseline.Load()
	r.Applies = r.Verdict == Unsupported && t.found.applies
	r.NoOccasion = r.Verdict == Unsupported && t.found.noOccasion
	t.shown.addTo(&r)
	if output := t.trials.output.Load(); output != nil && r.Output == nil && r.Verdict == Inconclusive {
		r.Output = *output
	}
	if f := t.env.fuzzer; f != nil && f.holdsBack(r, t.inst) {
		return r
	}
	return evidence.Masked(r, t.env.masker)
}

func splitLines(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(text, "\n")
}
