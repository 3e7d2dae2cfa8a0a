package play

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/assay/assay/conformance/internal/runner/stall"
)

// While this process stands still its proxies do too, and its timers run out. A run that overlaps such a time has met another fault
// than its schedule names, and may have missed what it watched for. It is void, whatever it shows, and is played again.

var errVoid = errors.New("the run is void, because Assay itself stood still")

// idleShare is the part of a wait for which this process may stand still in it. Otherwise no run could wait a loss out on a busy machine.
const idleShare = 10

// An attempt says how a schedule is played this time.
type attempt struct {
	scale     float64       // of its deadlines
	tolerated time.Duration // a shorter stall does not void it
}

// lookForStall ends the run if a stall since the last look makes it void.
func (r *run) lookForStall() {
	now := time.Now()
	stalled := r.Stalled(r.looked)
	r.mu.Lock()
	idle := r.looked.Sub(latest(r.began, latest(r.progress, r.lastFault)))
	r.mu.Unlock()
	r.looked = now
	if stalled >= max(r.attempt.tolerated, idle/idleShare) {
		r.outcome.voidedBy = stalled
		r.life.abandoned.Store(now.UnixNano())
		r.end()
	}
}

// untilValid calls play, which plays some schedules together, until each has had a run that is not void, and returns those outcomes.
func (s *Setup) untilValid(ctx context.Context, quiet time.Duration, play func(attempt) []*Outcome) (outcomes []*Outcome) {
	err := stall.Repeat(quiet, func(scale float64, tolerated time.Duration) (voidedBy time.Duration) {
		played := play(attempt{scale: scale, tolerated: tolerated})
		if outcomes == nil {
			outcomes = played
		}
		for i := range outcomes {
			if outcomes[i].voidedBy > 0 {
				outcomes[i] = played[i]
			}
			voidedBy = max(voidedBy, outcomes[i].voidedBy)
		}
		if ctx.Err() != nil || s.Err() != nil {
			return 0
		}
		return voidedBy
	})
	for _, o := range outcomes {
		if o.voidedBy > 0 {
			o.Err = cmp.Or(err, o.Err)
		}
	}
	return outcomes
}

// validRun is untilValid for one schedule. play gets each new run.
func (s *Setup) validRun(ctx context.Context, g *generation, schedule Schedule, o Options, play func(*run) *Outcome) *Outcome {
	return s.untilValid(ctx, o.Timing.Quiet, func(a attempt) []*Outcome { return []*Outcome{play(s.newRun(g, schedule, o, a))} })[0]
}

// OutOfTime reports whether a faster machine might not have had the error.
func OutOfTime(err error) bool {
	return errors.Is(err, errOverloaded) || errors.Is(err, errVoid) || errors.Is(err, stall.ErrStoodStill) || errors.Is(err, context.DeadlineExceeded)
}
