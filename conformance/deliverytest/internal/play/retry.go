package play

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

const (
	leastAtOnce = 8 // runs, to which Assay backs off
	maxAlone    = 8 // processes that each serve one run
	// exitsUntilAlone is how many exits of the shared driver a run sees before it gets its own, although it was never a suspect.
	exitsUntilAlone = 3
)

// exits is what is known of the exits of drivers.
type exits struct {
	first    error           // of the shared driver
	output   string          // the end of the log of the last
	counts   map[string]int  // by exitKey
	suspects int             // runs that have yet to be played alone
	repeated map[string]bool // those that have become an anomaly

	crowd         sync.Once // see survivesCrowd
	survivesCrowd bool
}

var numbers = regexp.MustCompile(`\d+`)

// exitKey is the same for exits that differ only in ports, lengths and the like.
func exitKey(exit *driver.ExitError) string { return numbers.ReplaceAllString(exit.Exception, "") }

// Play plays a schedule without a crash; nil: it was left out. The caller has reserved a run. A run that something else has spoilt is
// played again: a stall of this process, another run that ended the driver, or too many runs at once. So is, once and with all
// patience, one that did not get started, or whose anomalies may come of a wait that was too short.
func (s *Setup) Play(ctx context.Context, schedule Schedule, o Options) *Outcome {
	var seen *Outcome // a run that was cut short, and had recorded a forbidden anomaly by then
	ended := o.Ended
	o.Ended = func(outcome *Outcome) {
		if outcome.cutShort && s.proves(outcome) {
			seen = outcome
		}
		if ended != nil {
			ended(outcome)
		}
	}
	last := s.playUntilUnspoilt(ctx, schedule, o)
	if seen == nil || last != nil && (last == seen || s.proves(last) || last.Shows[deliverymodel.Crashed] != nil) {
		return last
	}
	return &Outcome{
		Schedule: seen.Schedule, Counts: seen.Counts, evidence: seen.evidence,
		Err: fmt.Errorf("seen once, just before the driver had to be restarted, and not again: %s", seen.Story()),
	}
}

// proves reports whether an outcome has a duplicate, a wrong order or a wrong text that the guarantees forbid.
func (s *Setup) proves(o *Outcome) bool {
	return slices.ContainsFunc([]deliverymodel.Anomaly{deliverymodel.Duplicated, deliverymodel.Reordered, deliverymodel.Corrupted},
		func(a deliverymodel.Anomaly) bool { return o.Shows[a] != nil && s.Expect.Forbid(a) })
}

func (s *Setup) playUntilUnspoilt(ctx context.Context, schedule Schedule, o Options) *Outcome {
	for exitsSeen := 0; ; {
		g := s.sharedGeneration()
		release, ok := acquireUnless(ctx, g.slots, o.Slow)
		if !ok {
			return nil
		}
		if o.Going != nil && !o.Going() {
			release()
			return nil
		}
		var r *run
		var suspect bool
		outcome := s.validRun(ctx, g, schedule, o, func(next *run) *Outcome {
			r = next
			outcome, suspected := g.serve(ctx, r)
			suspect = suspect || suspected // a void run may have ended the driver too, and the case waits until that is cleared
			return outcome
		})
		release()
		if outcome.exit != nil {
			exitsSeen++
		}
		if outcome.exit == nil {
			o.Going = nil // leaving it out now would hide that it has stalled
		}
		switch {
		case suspect:
			defer s.suspectIsCleared()
			// An exit right after a void run may come of closing that run, and of no schedule.
			afterVoid := time.Since(time.Unix(0, g.abandoned.Load())) < o.Timing.Reply+2*o.Timing.Quiet
			alone := s.playAlone(ctx, schedule, o, nil)
			if alone != nil && !alone.Exited() && !afterVoid && s.blameSharedExit(ctx, outcome, o) {
				return outcome
			}
			return alone
		case ctx.Err() != nil || s.Err() != nil || outcome.voidedBy > 0:
			return outcome
		case exitsSeen >= exitsUntilAlone:
			return s.playAlone(ctx, schedule, o, o.Going)
		case outcome.cutShort, errors.Is(outcome.Err, errOverloaded) && s.backOff(g):
		case o.patient:
			return outcome
		case r.nothingStarts(outcome):
			s.stop(outcome.Err)
			return outcome
		case r.failedToStart(ctx, outcome), outcome.unpaced && !outcome.Clean():
			o.patient, o.Going = true, nil
		default:
			return outcome
		}
	}
}

// failedToStart reports whether a run has met something that may be over by now: a burst of connections, or another program at its
// port. A driver does not say why a side failed to open, so every such failure counts, unless the driver has never got ready.
func (r *run) failedToStart(ctx context.Context, outcome *Outcome) bool {
	if !outcome.Opened && (r.active.Load() != 0 || errors.Is(outcome.Err, errNotOpened)) {
		return true
	}
	return outcome.Counts.Arrived == 0 && r.port != 0 && !r.await(ctx, r.timing.Quiet, func() bool { return !proxy.InUse(ctx, r.port) })
}

// nothingStarts reports whether no run has got anywhere while this one waited to get ready, so that the rest would only wait as long.
func (r *run) nothingStarts(outcome *Outcome) bool {
	r.Setup.mu.Lock()
	defer r.Setup.mu.Unlock()
	within := r.ReadyWithin(r.timing)
	idle := time.Since(time.Unix(0, r.active.Load()))
	return r.works && !outcome.Opened && time.Since(r.began) >= within && idle > within-r.timing.Reply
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

// playAlone plays a schedule in a process of its own, so that an exit can be blamed on it. It skips the schedule if going reports false
// and another schedule has explained an exit.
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
		g := s.privateGeneration(false, 0)
		defer g.end(nil)
		return s.validRun(ctx, g, schedule, o, func(r *run) *Outcome { return r.play(ctx) })
	})
}

// confirmExit returns the outcome of play, which plays one schedule in a process of its own. An exit of that process becomes an anomaly
// if it is seen twice, in this schedule or in any other.
func (s *Setup) confirmExit(play func() *Outcome) *Outcome {
	ended := func(o *Outcome) bool { return o.exit != nil && o.Opened }
	o := play()
	if !ended(o) {
		return o
	}
	s.mu.Lock()
	known := s.exits.counts[exitKey(o.exit)] > 1
	s.mu.Unlock()
	if !known && !ended(play()) {
		return o
	}
	s.blameExit(o)
	return o
}

// blameSharedExit makes an anomaly of an exit that no schedule repeats alone, if the same exception has ended the driver several times
// and as many runs without faults do not. It is then a race that only some of many faults meet.
func (s *Setup) blameSharedExit(ctx context.Context, o *Outcome, options Options) bool {
	if o.exit == nil || !o.exit.Printed || !o.Faulted {
		return false
	}
	s.mu.Lock()
	count := s.exits.counts[exitKey(o.exit)]
	s.mu.Unlock()
	if count < 2 || s.exitIsExplained() || !s.survivesCrowd(ctx, options) || s.exitIsExplained() {
		return false
	}
	o.SharedExits = count
	s.blameExit(o)
	return true
}

// survivesCrowd reports whether a new driver serves as many runs at once as the shared one gets, if they have no faults.
func (s *Setup) survivesCrowd(ctx context.Context, o Options) bool {
	s.exits.crowd.Do(func() {
		g := s.privateGeneration(false, 0)
		defer g.end(nil)
		var playing sync.WaitGroup
		var unopened atomic.Bool
		for range cap(g.slots) {
			playing.Go(func() {
				// The runs linger, so that all are open at the same time. A stall of this process changes nothing about that.
				r := s.newRun(g, OneMessage, Options{Timing: o.Timing, Linger: s.Patience / 2, Unjudged: true}, attempt{scale: 1, tolerated: time.Hour})
				if !r.play(ctx).Opened {
					unopened.Store(true)
				}
			})
		}
		playing.Wait()
		sleep(g.ctx, o.Timing.Reply) // it may be closing a run that ends the driver
		s.exits.survivesCrowd = !unopened.Load() && g.ctx.Err() == nil && ctx.Err() == nil
	})
	return s.exits.survivesCrowd
}

// blameExit turns the exit that has ended a run into its anomaly.
func (s *Setup) blameExit(o *Outcome) {
	s.mu.Lock()
	s.exits.repeated[exitKey(o.exit)] = true
	s.mu.Unlock()
	hide := o.evidence.secrets().Text
	var h deliverymodel.History
	h.Add(deliverymodel.Event{Kind: deliverymodel.Exited, Text: s.Hide(hide(o.exit.Exception))})
	o.Shows[deliverymodel.Crashed] = h.Shows(deliverymodel.Crashed, s.Expect)
	o.Err, o.Stall, o.Incomplete, o.Output = nil, NoStall, false, s.Hide(hide(o.exit.Output))
}

func (s *Setup) suspectIsCleared() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.exits.suspects--
}

// ExitIsKnown reports whether a run was ended by an exit that some schedule has been blamed for.
func (s *Setup) ExitIsKnown(o *Outcome) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return o.exit != nil && s.exits.repeated[exitKey(o.exit)]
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
		count := 0
		for _, n := range s.exits.counts {
			count += n
		}
		s.mu.Unlock()
		switch {
		case first == nil || explained:
			return nil
		case suspects == 0 || !sleep(ctx, moment):
			return fmt.Errorf("%w; no schedule repeats that alone, so it is a rare crash, or the driver cannot serve many runs (exits so far: %d)", first, count)
		}
	}
}

// Exited reports whether the driver has ended by itself during the run.
func (o *Outcome) Exited() bool { return o.exit != nil }
