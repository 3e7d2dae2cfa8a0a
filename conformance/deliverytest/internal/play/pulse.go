package play

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/runner/confirm"
)

// A run may rightly wait for minutes, as for a lease. That is worth it only while the driver still serves new runs, so a run that waits
// checks for that. Only the answer to a new run's first message counts, and no other line of the driver.

const (
	// pulseReplies is after how many reply deadlines without such an answer a run is opened to get one.
	pulseReplies = 3
	// maxSilences is how often a driver may go silent, and work again after its restart.
	maxSilences = 2
)

// A pulse is what is known of whether the driver serves new runs.
type pulse struct {
	mu       sync.Mutex
	last     time.Time     // when the newest run began that has got its answer in time
	usual    time.Duration // that this took in the probe
	doubted  bool          // a run has ended undecided since the last check
	silences int
	silentAt time.Time // the end of the last of those
}

// within returns how long a new run may take to get its answer.
func (p *pulse) within(t conformance.Timing) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	return max(confirm.UtmostScale*t.Reply, 2*p.usual)
}

// answered notes the first answer of a run.
func (p *pulse) answered(began time.Time, t conformance.Timing) {
	after := time.Since(began)
	inTime := after < p.within(t)
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.last.IsZero() {
		p.usual, inTime = after, true
	}
	if inTime {
		p.last = latest(p.last, began)
	}
}

func (p *pulse) beatSince(then time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return !p.last.Before(then)
}

// setDoubted returns the earlier value.
func (p *pulse) setDoubted(doubted bool) (was bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	was, p.doubted = p.doubted, doubted
	return was
}

// silent notes a check that has failed, and reports whether another restart is pointless.
func (p *pulse) silent() (forGood bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.silences++
	forGood, p.silentAt = p.silences > maxSilences || p.last.Before(p.silentAt), time.Now()
	return forGood
}

// awaitLibrary is await for something that is up to the library, and may take long.
func (r *run) awaitLibrary(ctx context.Context, limit time.Duration, done func() bool) bool {
	began := time.Now()
	return r.await(ctx, limit, func() bool {
		if due := time.Now().Add(-pulseReplies * r.timing.Reply); began.Before(due) && !r.options.pulse {
			r.checkPulse(ctx, r.life, r.timing, due)
		}
		return done()
	})
}

// checkPulse ends a generation that serves no new run, and all others too if restarts do not help. An answer since then is enough.
func (s *Setup) checkPulse(ctx context.Context, g *generation, timing conformance.Timing, since time.Time) {
	if s.pulse.beatSince(since) || !s.hasWorked() {
		return
	}
	g.controlling.Lock()
	defer g.controlling.Unlock()
	going := func() bool { return ctx.Err() == nil && g.ctx.Err() == nil && !s.pulse.beatSince(since) }
	if !going() {
		return
	}
	within := s.pulse.within(timing)
	options := Options{Timing: timing, Unjudged: true, pulse: true, Waits: func(Stall, time.Duration) bool { return going() }}
	o := s.validRun(ctx, g, OneMessage, options, func(fresh *run) *Outcome {
		limited, cancel := context.WithTimeout(ctx, s.pulse.within(fresh.timing))
		defer cancel()
		return fresh.play(limited)
	})
	if !going() || o.voidedBy > 0 {
		return
	}
	err := fmt.Errorf("%w: a new run without faults gets no message through within %v; if it is only slow, raise deadlines.reply in the profile%s",
		errOverloaded, within, s.printed(g))
	switch {
	case s.pulse.silent():
		s.stop(err)
	case !s.isShared(g):
		g.end(err)
	case !g.wasCrowded() || !s.backOff(g):
		s.stop(err)
	}
}

// CheckPulse ends all runs if one has been undecided since the last call, and the driver has stopped serving new ones.
func (s *Setup) CheckPulse(timing conformance.Timing) {
	if !s.pulse.setDoubted(false) {
		return
	}
	for began, tries := time.Now(), 0; tries <= maxSilences && s.Err() == nil; tries++ {
		s.checkPulse(s.base, s.sharedGeneration(), timing, began)
	}
}
