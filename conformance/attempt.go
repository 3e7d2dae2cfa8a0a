package conformance

import (
	"context"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/connection/neterr"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/stall"
)

// A Start runs a function as the body of the case, with a new T whose deadline starts at the call. See [Suite.Share].
type Start func(ctx context.Context, run func(context.Context, *T)) CaseResult

// An attempt is one run of a case or of a trial.
type attempt struct {
	in       Instance
	timing   Timing
	patience confirm.Patience // that timing has
	number   int              // among the attempts of the case
	// rest says that the case only waits from now on; nil: it is a trial or a session of a generator, which does not stay to listen.
	rest func()
	// listens says that it may go on listening for an answer that it has missed.
	listens bool
	// disturbs says that its connections would then meet a case that has to run alone, unless the case says otherwise.
	disturbs bool
}

// play runs an attempt, and runs it again if this process has stood still meanwhile.
func (e *environment) play(ctx context.Context, a attempt) (res CaseResult, fault *FaultError) {
	timing := a.timing
	err := stall.Repeat(timing.Quiet, func(scale float64, tolerated time.Duration) time.Duration {
		originOf(res).late.stop() // of the play that is void
		a.timing = outlasting(timing, scale)
		void := res
		res, fault = e.share(ctx, a)
		// A target that refuses the new play may have died of the void one, which alone has the fatal frame. Its verdict is still repeated.
		if fault == nil && res.Unreached && neterr.Refused(res.DialError) && confirm.Suspicious(void) && !void.Unreached {
			res = void
			res.Listening = false
			return 0
		}
		// A stall adds to a measured delay, however long the windows are.
		if slices.ContainsFunc(res.Findings, func(f Finding) bool { return f.Timed && f.Kind == SymptomDelayed }) {
			tolerated = time.Duration(float64(tolerated) / scale)
		}
		return e.voiding(ctx, res, fault, tolerated)
	})
	if err != nil {
		res.Verdict, res.Reason, res.Findings = Inconclusive, err.Error(), nil
		res.OutOfTime = true
	}
	return res, fault
}

// outlasting lengthens the quiet window, so that stalls matter less beside it. The times that the target has to keep stay: a longer
// wait could end by the target's own timeout, which would pass for its answer. The reply deadline only keeps ahead of two quiet windows,
// for which cases watch what need not come, since a silence of a whole reply deadline counts as a missed answer.
func outlasting(t Timing, scale float64) Timing {
	longer := t.Scaled(scale)
	longer.Reply, longer.Close = max(t.Reply, min(longer.Reply, 5*longer.Quiet/2)), t.Close
	return longer
}

// voiding returns the stall that voids a result; 0 if there is none.
func (e *environment) voiding(ctx context.Context, res CaseResult, fault *FaultError, tolerated time.Duration) time.Duration {
	if fault != nil || ctx.Err() != nil || res.Clocked.IsZero() || beginsWithCertainFinding(res) {
		return 0
	}
	if stalled := e.stalls.Since(res.Clocked); stalled >= tolerated {
		return stalled
	}
	return 0
}

// beginsWithCertainFinding reports whether an attempt has begun with a finding that no timing can cause.
func beginsWithCertainFinding(res CaseResult) bool {
	f, found := confirm.FirstDeviation(res)
	return found && confirm.IsOfContent(f.Symptom)
}

// share runs an attempt through the suite's Share.
func (e *environment) share(ctx context.Context, a attempt) (CaseResult, *FaultError) {
	var fault *FaultError
	start := func(ctx context.Context, run func(context.Context, *T)) CaseResult {
		c := *a.in.Case
		c.Run = run
		turn := e.testees.Await(ctx, c.reuses(a.number))
		ctx, cancel := context.WithCancelCause(ctx)
		defer cancel(nil)
		own := a
		own.in.Case = &c
		t := newT(ctx, e, own)
		t.children.turn = turn
		res, f := t.run(cancel)
		if f != nil {
			fault = f
		}
		return res
	}
	if e.suite.Share == nil {
		res := start(ctx, a.in.Case.Run)
		return res, fault
	}
	res := e.suite.Share(ctx, e.caps, a.in.Case, start)
	return res, fault
}

// perform runs what is no case and shares nothing: the probe, a health check, an explanation.
func (e *environment) perform(ctx context.Context, in Instance, timing Timing, n int) (CaseResult, *FaultError) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	return newT(ctx, e, attempt{in: in, timing: timing, number: n}).run(cancel)
}
