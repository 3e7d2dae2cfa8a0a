package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/confirm"
	"github.com/assay/assay/conformance/internal/evidence"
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
	t.mu.Lock()
	conns := t.conns
	t.mu.Unlock()
	closedByTarget := t.sawClose.Load() || slices.ContainsFunc(conns, (*Conn).endedByTarget)
	keeps := fault == nil && t.keepsTestee()
	for _, c := range conns {
		if !keeps || c != t.testee.control {
			c.Close()
		}
	}
	reused := t.testee != nil && t.testee.reused || t.reusedAdapter
	t.output = cmp.Or(t.output, t.testee.lastLines())
	if t.testee != nil {
		t.crash = cmp.Or(t.crash, crashOf(t.testee.proc))
	}
	t.releaseTestee(keeps)
	if t.adapted != nil {
		t.crash = cmp.Or(t.crash, crashOf(t.adapted.proc))
		if err := t.releaseAdapter(); err != nil {
			// A line too many throws doubt on every reply before it.
			t.worse(Inconclusive, "the adapter is at fault: %v", err)
			t.Note("adapter", "%v", err)
			t.output = t.adapted.lastLines()
		}
	}
	for _, l := range t.listeners {
		l.listener.Close()
	}
	fault = cmp.Or(fault, t.trialFault.Load())
	res := t.result(fault)
	res.Drew, res.Played, res.Timeline, res.Origin = t.drew, t.played, t.timeline, origin{t.inst, t.explain, t.crash}
	res.Unreached, res.DialError, res.ReplaySteps = t.unreached, t.dialError, t.steps
	res.Reused, res.ClosedByTarget = reused, closedByTarget
	// What generates or lasts is too long to be played again, and has its sessions as trials. An adapter's time is no real time.
	if c := t.inst.Case; !c.Explores && c.Lasts == 0 && !t.unrepeatable && (len(conns) > 0 || confirm.Suspicious(res)) {
		res.Clocked = began
	}
	return res, fault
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
	r := CaseResult{
		Type: "case", ID: t.inst.ID(), Title: t.inst.Case.Title, Verdict: t.verdict, Laws: t.inst.Case.Laws,
		Version: t.inst.Version, Reason: t.reason, Findings: t.findings, Notes: t.notes, Attempts: t.attempt,
		Millis: t.record.Millis(), WindowMS: t.window.Milliseconds(), Transcript: t.record.Records(),
		Sweeps: t.sweeps, Minimal: t.minimal, Repros: t.repros, Feature: t.inst.Case.Feature, Support: t.support,
	}
	if t.untested != nil {
		r.UntestedLaws = t.untested
		r.Laws = slices.DeleteFunc(slices.Clone(r.Laws), func(law string) bool { return slices.Contains(t.untested, law) })
	}
	for _, f := range r.Findings {
		if !slices.Contains(r.Laws, f.Law) {
			r.Laws = append(slices.Clip(r.Laws), f.Law)
		}
	}
	overdue := context.Cause(t.ctx) == errCaseDeadline
	switch {
	case fault != nil:
		r.Verdict, r.Reason = Inconclusive, fault.Error()
	case t.denied.Load() != nil:
		r.Verdict, r.Reason, r.Findings, r.OutOfTime = Inconclusive, (*t.denied.Load()).Error(), nil, true
		r.Denied = true
	case r.Verdict == Fail:
		if overdue || t.outOfTime {
			r.CutShort, r.UntestedLaws = true, t.inst.Case.Laws
		}
	case overdue:
		r.Verdict, r.OutOfTime = Inconclusive, true
		r.Reason = fmt.Sprintf("case did not end within %v", t.Deadline())
	case t.ctx.Err() != nil:
		r = confirm.Interrupted(r)
	case t.outOfTime || t.timedOut.Load() && !r.Verdict.Decided():
		r.Verdict, r.OutOfTime = Inconclusive, true
	default:
		r.Unanswered = t.unanswered.Load()
	}
	if !r.Verdict.Decided() {
		r.Support = nil
	}
	if r.Verdict == Blocked {
		r.BlockedBy = t.blockedBy
	}
	if r.Verdict != Pass {
		r.Output = splitLines(t.output)
	}
	if output := t.trialOutput.Load(); output != nil && r.Output == nil && r.Verdict == Inconclusive {
		r.Output = *output
	}
	return evidence.Masked(r, t.env.masker)
}

func splitLines(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(text, "\n")
}
