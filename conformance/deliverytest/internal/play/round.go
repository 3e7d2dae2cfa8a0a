package play

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/model/deliverymodel"
)

// MaxLead is the longest that a burst is sent before a crash.
const MaxLead = 100 * time.Millisecond

// roundSize is how many runs one crash serves at most.
const roundSize = 32

// A round is runs that meet one crash. Each channel is closed when the round has got that far.
type round struct {
	gathering         sync.WaitGroup // of the runs that are still in earlier steps, for which no link is to stay stopped
	arriving          sync.WaitGroup // of those that have yet to get to the crash
	waiting           sync.WaitGroup // of those that need a worker to stay paused, or wait for the moment of the kill
	arrived           atomic.Int64
	at                time.Time
	planned, down, up chan struct{}
}

// A member is one run's part in a round. Each function tells the round not to wait for the run any more, at one of its three stages.
type member struct {
	*round
	gathered, arrive, waited func()
}

func (together *round) join() member {
	add := func(stage *sync.WaitGroup) func() {
		stage.Add(1)
		return sync.OnceFunc(stage.Done)
	}
	return member{together, add(&together.gathering), add(&together.arriving), add(&together.waiting)}
}

func (m member) leave() {
	m.gathered()
	m.arrive()
	m.waited()
}

// nextRound moves the run on to the round of its next crash.
func (r *run) nextRound() { r.round, r.laterRounds = r.laterRounds[0], r.laterRounds[1:] }

// RoundSize returns how many schedules [Setup.PlayRound] should get.
func (s *Setup) RoundSize() int {
	atOnce, _ := s.AtOnce()
	return min(roundSize, atOnce)
}

// PlayRound plays schedules that are all [Schedule.Like] each other, so that they meet each crash together. No other
// run may be in progress while the broker crashes.
func (s *Setup) PlayRound(ctx context.Context, schedules []Schedule, quiet time.Duration, options func(Schedule) Options) []*Outcome {
	play := func(from, to int) []*Outcome {
		return s.untilValid(ctx, quiet, func(a attempt) []*Outcome { return s.playRound(ctx, schedules[from:to], options, a) })
	}
	exited := func(outcomes []*Outcome) bool {
		return slices.ContainsFunc(outcomes, func(o *Outcome) bool { return o.exit != nil })
	}
	outcomes := play(0, len(schedules))
	if !exited(outcomes) {
		return outcomes
	}
	// A driver has ended by itself. Halve the round until one schedule is left.
	from, to := 0, len(schedules)
	for to-from > 1 && ctx.Err() == nil && s.Err() == nil {
		if middle := (from + to) / 2; exited(play(from, middle)) {
			to = middle
		} else {
			from = middle
		}
	}
	if o := s.confirmExit(func() *Outcome { return play(from, from+1)[0] }); o.Shows[deliverymodel.Crashed] != nil {
		clear(outcomes)
		outcomes[from] = o
	}
	return outcomes
}

func (s *Setup) playRound(ctx context.Context, schedules []Schedule, options func(Schedule) Options, a attempt) []*Outcome {
	crash := schedules[0].Crash()
	g := s.privateGeneration(schedules[0].Workers > 0 || crash != nil && crash.Process != Broker, schedules[0].Workers)
	defer g.end(nil)
	crashes := schedules[0].Crashes()
	if crashes == nil {
		crashes = []*Crash{nil} // runs that hold a side wait for each other too
	}
	rounds := make([]*round, len(crashes))
	for n := range rounds {
		rounds[n] = &round{planned: make(chan struct{}), down: make(chan struct{}), up: make(chan struct{})}
	}
	runs := make([]*run, len(schedules))
	for i, schedule := range schedules {
		runs[i] = s.newRun(g, schedule, options(schedule), a)
		for _, together := range rounds {
			runs[i].laterRounds = append(runs[i].laterRounds, together.join())
		}
	}
	outcomes := make([]*Outcome, len(schedules))
	var playing sync.WaitGroup
	for i, r := range runs {
		playing.Go(func() {
			for _, m := range r.laterRounds {
				defer m.leave()
			}
			outcomes[i] = r.play(ctx)
		})
	}
	for n, together := range rounds {
		s.crashWhenDue(ctx, g, crashes[n], together)
	}
	playing.Wait()
	return outcomes
}

func (s *Setup) crashWhenDue(ctx context.Context, g *generation, crash *Crash, together *round) {
	together.arriving.Wait()
	together.at = time.Now().Add(MaxLead + moment)
	close(together.planned)
	due := together.at
	if crash != nil && (crash.AfterAck || crash.Work != nil) {
		together.waiting.Wait()
		due = time.Now()
	}
	if together.arrived.Load() > 0 && sleep(ctx, time.Until(due)) && g.ctx.Err() == nil {
		if err := s.crash(ctx, g, crash, together); err != nil && ctx.Err() == nil {
			s.stop(err)
		}
	}
}

// crash takes a process down, and brings it back.
func (s *Setup) crash(ctx context.Context, g *generation, c *Crash, together *round) error {
	if c.Process == Worker {
		return s.disturbWorker(ctx, g, c, together)
	}
	if c.Process == Broker {
		// Meanwhile nobody may conclude that it is gone.
		s.checking <- struct{}{}
		defer func() { <-s.checking }()
	}
	wentDown := func(d time.Duration) {
		close(together.down)
		sleep(ctx, d)
	}
	switch {
	case c.PauseMS > 0:
		resume, err := s.Target.Pause()
		if err != nil {
			return fmt.Errorf("the broker cannot be paused: %w", err)
		}
		wentDown(time.Duration(c.PauseMS) * time.Millisecond)
		resume()
	case c.Process == Broker:
		s.Target.Kill()
		wentDown(4 * moment)
		if err := s.Target.Revive(ctx); err != nil {
			return fmt.Errorf("the broker does not start again after SIGKILL: %s", s.Hide(err.Error()))
		}
	default:
		g.release(c.Process).Kill()
		wentDown(4 * moment)
		s.mu.Lock()
		s.startProcess(g, c.Process)
		s.mu.Unlock()
	}
	close(together.up)
	return nil
}
