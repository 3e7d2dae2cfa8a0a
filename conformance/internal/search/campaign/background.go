package campaign

import (
	"context"
	"time"
)

// Confirming that an answer stays away takes ten reply deadlines of waiting. So the search goes on meanwhile, and passes over the same
// finding.

// A confirmation is that of one round's findings, beside later rounds.
type confirmation[R any] struct {
	*round[R]
	over    chan struct{}
	stands  bool // it is recorded; set before over is closed
	release func()
}

// confirmInBackground reports false for a round that has to be confirmed with no other running.
func (c *campaign[R]) confirmInBackground(ctx context.Context, o *round[R]) bool {
	out := c.runner.Describe(o.res)
	if o.final || o.Alone || out.Listed || c.Parallel == 1 || !c.Health.Going(ctx) {
		return false
	}
	o.Steps = out.Steps
	one := &confirmation[R]{round: o, over: make(chan struct{}), release: c.Reported.hold(c.unreported(out))}
	// A target that has crashed before is not searched meanwhile, or its next crash could not be traced to either.
	c.mustAwait = c.mustAwait || out.NeedsIdleTarget || c.Health.HasDied()
	c.background = append(c.background, one)
	go func() {
		defer close(one.over)
		if res, done := c.runner.ConfirmBeside(ctx, o.Round, o.res); done && c.runner.Describe(res).Class == Deviates {
			one.stands = true
			c.conclude(o, res)
		}
	}()
	return true
}

// mayConfirmEarly reports whether a round has a finding that need not wait for the other rounds of its turn. After a crash every round has
// one, so the target has to answer first.
func (c *campaign[R]) mayConfirmEarly(ctx context.Context, o *round[R]) bool {
	out := c.runner.Describe(o.res)
	if out.Class != Deviates || out.NeedsIdleTarget || !c.needsConfirming(o) || c.Health.HasDied() {
		return false
	}
	return c.Health.AnswersAtOnce(ctx)
}

// collect takes the results of the background confirmations once all have ended. A finding that they did not confirm is repeated with no
// other round running.
func (c *campaign[R]) collect(ctx context.Context) {
	for _, one := range c.background {
		select {
		case <-one.over:
		default:
			if !c.mustAwait {
				return
			}
		}
	}
	c.awaitBackground(ctx)
}

// awaitBackground is like collect, but waits for the confirmations to end.
func (c *campaign[R]) awaitBackground(ctx context.Context) {
	if c.background == nil {
		return
	}
	defer c.pause(time.Now())()
	c.awaitOver()
	for _, one := range c.background {
		if !one.stands {
			c.confirmAlone(ctx, one.round)
		}
		one.release()
	}
	c.background, c.mustAwait = nil, false
}

func (c *campaign[R]) awaitOver() {
	for _, one := range c.background {
		<-one.over
	}
}
