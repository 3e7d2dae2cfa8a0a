package conformance

import "context"

// A Start runs a function as the body of the case, with a new T whose deadline starts at the call. See [Suite.Share].
type Start func(ctx context.Context, run func(context.Context, *T)) CaseResult

// shared runs a case, or a trial of one, through the suite's Share.
func (e *environment) shared(ctx context.Context, in Instance, timing Timing, attempt int) (CaseResult, *FaultError) {
	var fault *FaultError
	start := func(ctx context.Context, run func(context.Context, *T)) CaseResult {
		c := *in.Case
		c.Run = run
		turn := e.testees.await(ctx, c.reuses(attempt))
		ctx, cancel := context.WithCancelCause(ctx)
		defer cancel(nil)
		t := newT(ctx, e, Instance{&c, in.Version}, timing, attempt)
		t.turn = turn
		res, f := t.run(cancel)
		if f != nil {
			fault = f
		}
		return res
	}
	var res CaseResult
	if e.suite.Share == nil {
		res = start(ctx, in.Case.Run)
	} else {
		res = e.suite.Share(ctx, e.caps, in.Case, start)
	}
	return res, fault
}
