package conformance

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/stall"
)

// pace is the [casecontext.Pace] of one attempt.
type pace struct {
	timing   Timing
	patience confirm.Patience // that timing has
	rest     func()           // nil: the case does not stay
	listens  bool             // see [schedule.Play]
	disturbs bool             // see [attempt]
	stalls   *stall.Detector

	unrepeatable bool
	trialsListen atomic.Bool
	listened     atomic.Bool                // the case has waited for the late answer of a trial
	arrives      func(context.Context) bool // nil: no answer is overdue
	barsBaseline atomic.Bool
	unanswered   atomic.Bool
}

func (p *pace) Patient() bool { return p.patience.Utmost() }

func (p *pace) Hurry() {
	const part = 4
	p.timing.Reply, p.timing.Close = max(p.timing.Quiet, p.timing.Reply/part), max(p.timing.Quiet, p.timing.Close/part)
}

func (p *pace) Stays() bool { return p.rest != nil }

func (p *pace) Rest() {
	if p.Stays() {
		p.rest()
	}
}

func (p *pace) BarBaseline() { p.barsBaseline.Store(true) }

func (p *pace) Unanswered() { p.unanswered.Store(true) }

func (p *pace) Overdue(arrives func(context.Context) bool) { p.arrives = arrives }

func (p *pace) ListenAfterTrials() (stop func()) {
	p.trialsListen.Store(true)
	return func() { p.trialsListen.Store(false) }
}

func (p *pace) Lost(ctx context.Context, trial CaseResult) bool {
	if trial.Listening {
		p.listened.Store(true)
	}
	return originOf(trial).late.isLost(ctx)
}

func (p *pace) MayLinger() { p.disturbs = false }

func (p *pace) Stalled(since time.Time) time.Duration { return p.stalls.Since(since) }

func (p *pace) Unrepeatable() { p.unrepeatable = true }
