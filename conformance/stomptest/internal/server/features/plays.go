package features

import (
	"cmp"
	"context"
	"fmt"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

// seen is what one play has shown.
type seen struct {
	scripted.Observation
	doubt      string // of an undecided one
	transcript []conformance.Record
}

func (a seen) same(b seen) bool { return a.Same(b.Observation) }

func (a seen) String() string {
	switch a.Course {
	case scripted.Held:
		return cmp.Or(a.Detail, "every step holds")
	case scripted.Refused:
		return cmp.Or(a.Detail, "refused")
	case scripted.Undecided:
		return a.doubt
	}
	return a.Detail
}

// play plays the probe once. restart is for a probe that has such a step.
func (p featureProbe) play(t *conformance.T, restart func() error) (s seen) {
	res := t.Try(func(ctx context.Context, trial *conformance.T) {
		// A trial may be played again, and then needs new names.
		play := scripted.Play{Scenario: p.Scenario, Steps: p.steps(), Names: map[string]string{}, Restart: restart}
		defer play.UndoAtCleanup(trial.Context(), p.spelling, &s.Observation)
		scripted.Observe(play, &s.Observation)(ctx, trial)
	})
	if res.OutOfTime {
		s.Course = scripted.Undecided
	}
	s.doubt, s.transcript = cmp.Or(res.Reason, "a connection has stood still"), res.Transcript
	return s
}

// An outcome stands if the first two plays agree. After a disagreement or a doubt it takes three in a row.
const (
	agreeing, agreeingLater = 2, 3
	maxPlays                = 5
)

// settle plays the probe until its outcome stands.
func (p featureProbe) settle(t *conformance.T) seen {
	last, run := p.play(t, nil), 1
	for n := 2; n <= maxPlays && t.Context().Err() == nil; n++ {
		next := p.play(t, nil)
		switch {
		case next.Course == scripted.Undecided && last.Course == scripted.Undecided:
			return next
		case !next.same(last):
			next.doubt, run = fmt.Sprintf("the outcome varies: %s; %s", last, next), 0
		default:
			next.doubt = last.doubt
			if next.Closed && !last.Closed {
				next = last // a reset has swallowed the ERROR
			}
		}
		if last, run = next, run+1; run == n && n == agreeing || run == agreeingLater {
			return last
		}
	}
	last.Course = scripted.Undecided
	return last
}

// A control is played once for all spellings of its feature.
type control struct {
	playing longlock.Mutex
	seen
}

type controlsKey struct{}

func sharedControl(t *conformance.T, p featureProbe) seen {
	c := controlOf(t.Context(), p.Scenario)
	c.playing.Lock()
	defer c.playing.Unlock()
	// A close may have been a crash that another case has caused.
	if c.Course == scripted.Undecided || c.Closed {
		c.seen = p.settle(t)
	}
	return c.seen
}

func controlOf(ctx context.Context, sc *scenario.Scenario) *control {
	c, _ := casecontext.Shared[sync.Map](ctx, controlsKey{}).LoadOrStore(sc, &control{})
	return c.(*control)
}
