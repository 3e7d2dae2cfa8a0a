package play

import (
	"context"
	"errors"
	"fmt"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

const (
	leastAtOnce = 8 // runs, to which Assay backs off
	maxAlone    = 8 // processes that each serve one run
	// exitsUntilAlone is how many exits of the shared driver a run sees before it gets its own, although it was never a suspect.
	exitsUntilAlone = 3
)

// exits is what is known of the exits of the shared driver.
type exits struct {
	first    error
	suspects int             // runs that have yet to be played alone
	repeated map[string]bool // exceptions that one schedule has brought about twice
}

// Play plays a schedule without a crash; nil: it was left out. The caller has reserved a run. A run that something else has spoilt is
// played again: another program that took its port, another run that ended the driver, or too many runs at once.
func (s *Setup) Play(ctx context.Context, schedule Schedule, o Options) *Outcome {
	exitsSeen, retriedPort := 0, false
	for {
		g := s.sharedGeneration()
		release, ok := acquire(ctx, g.slots)
		if !ok {
			return nil
		}
		if o.Going != nil && !o.Going() {
			release()
			return nil
		}
		r := s.newRun(g, schedule, o)
		outcome, suspect := g.serve(ctx, r)
		release()
		if outcome.exit != nil {
			exitsSeen++
		}
		switch {
		case suspect:
			defer s.suspectIsCleared()
			return s.playAlone(ctx, schedule, o, nil)
		case ctx.Err() != nil || s.Err() != nil:
			return outcome
		case exitsSeen >= exitsUntilAlone:
			return s.playAlone(ctx, schedule, o, o.Going)
		case outcome.cutShort, errors.Is(outcome.Err, errOverloaded) && s.backOff(g):
		case outcome.Counts.Arrived == 0 && r.port != 0 && !retriedPort && r.mayHaveLostItsPort(ctx, outcome):
			retriedPort = true
		default:
			return outcome
		}
	}
}

// mayHaveLostItsPort reports whether the run's port is bound although the library has been told to close it, or may have been for a
// moment. A driver does not say why a side failed to open, so every such failure counts.
func (r *run) mayHaveLostItsPort(ctx context.Context, outcome *Outcome) bool {
	return errors.Is(outcome.Err, errNotOpened) || !r.await(ctx, r.timing.Quiet, func() bool { return !proxy.InUse(ctx, r.port) })
}

// backOff restarts a driver that has stalled, to give it fewer runs at a time. It reports false if it had few already.
func (s *Setup) backOff(g *generation) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case g.ctx.Err() != nil:
		return true
	case !s.works || s.atOnce <= leastAtOnce:
		return false
	}
	s.atOnce = max(leastAtOnce, s.atOnce/4)
	g.end(errBackedOff)
	return true
}

// AtOnce returns how many runs are played at a time, and whether that is less than was asked for.
func (s *Setup) AtOnce() (n int, backedOff bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.atOnce, s.atOnce < cap(s.open)
}

// playAlone plays a schedule in a process of its own, so that an exit is its doing. Once some exit is explained, going may leave it out.
func (s *Setup) playAlone(ctx context.Context, schedule Schedule, o Options, going func() bool) *Outcome {
	release, ok := acquire(ctx, s.alone)
	if !ok {
		return nil
	}
	defer release()
	if going != nil && !going() && s.exitIsExplained() {
		return nil
	}
	return s.confirmExit(func() *Outcome {
		g := s.privateGeneration(false)
		defer g.end(nil)
		return s.newRun(g, schedule, o).play(ctx)
	})
}

// confirmExit returns the outcome of play, which plays one schedule in a process of its own. An exit of that process becomes an anomaly
// if it is seen twice.
func (s *Setup) confirmExit(play func() *Outcome) *Outcome {
	ended := func(o *Outcome) bool { return o.exit != nil && o.Opened }
	o := play()
	if !ended(o) {
		return o
	}
	s.mu.Lock()
	known := s.exits.repeated[o.exit.Exception]
	s.mu.Unlock()
	if !known && !ended(play()) {
		return o
	}
	s.mu.Lock()
	s.exits.repeated[o.exit.Exception] = true
	s.mu.Unlock()
	hide := o.evidence.secrets().Text
	var h deliverymodel.History
	h.Add(deliverymodel.Event{Kind: deliverymodel.Exited, Text: s.Hide(hide(o.exit.Exception))})
	o.Shows[deliverymodel.Crashed] = h.Shows(deliverymodel.Crashed, s.Expect)
	o.Err, o.Stall, o.Incomplete, o.Output = nil, NoStall, false, s.Hide(hide(o.exit.Output))
	return o
}

func (s *Setup) suspectIsCleared() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.exits.suspects--
}

func (s *Setup) exitIsExplained() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.exits.repeated) > 0
}

// UnexplainedExit returns an error if the driver has exited and no schedule repeats that. It waits for the suspects.
func (s *Setup) UnexplainedExit(ctx context.Context) error {
	for {
		s.mu.Lock()
		first, suspects, explained := s.exits.first, s.exits.suspects, len(s.exits.repeated) > 0
		s.mu.Unlock()
		switch {
		case first == nil || explained:
			return nil
		case suspects == 0 || !sleep(ctx, moment):
			return fmt.Errorf("no schedule repeats this in a process of its own, so try --parallel 1: %w", first)
		}
	}
}
