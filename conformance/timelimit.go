package conformance

import (
	"context"
	"errors"
	"time"

	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/search/campaign"
)

var errTimeLimit = errors.New("the time limit was reached first")

// bound returns the times by which the parts of a campaign end; zero for any other run.
func (e *environment) bound() campaign.Bound {
	return campaign.BoundOf(e.started, e.cfg.For, e.cfg.Profile.Timing())
}

// limited returns the context of the cases, which ends with [Config.TimeLimit] or the bound of a campaign.
func (e *environment) limited(ctx context.Context) (context.Context, context.CancelFunc) {
	if e.cfg.TimeLimit == 0 || e.cfg.For > 0 {
		return endingAt(ctx, e.bound().Cases)
	}
	return endingAt(ctx, e.started.Add(e.cfg.TimeLimit))
}

// endingAt leaves ctx without a deadline if end is zero.
func endingAt(ctx context.Context, end time.Time) (context.Context, context.CancelFunc) {
	if end.IsZero() {
		return ctx, func() {}
	}
	return context.WithDeadlineCause(ctx, end, errTimeLimit)
}

// isInterrupted reports whether the caller of the run has ended ctx.
func isInterrupted(ctx context.Context) bool {
	return ctx.Err() != nil && context.Cause(ctx) != errTimeLimit
}

// tooLateToBegin reports whether the time that is left belongs to confirming what has been found. A quarter of the time is kept for that,
// and no more than a missing answer needs.
func (e *environment) tooLateToBegin() bool {
	limit := e.cfg.TimeLimit
	return limit > 0 && time.Since(e.started) > limit-min(limit/4, confirm.ForSlowMachine.Of(e.timing).Reply)
}
