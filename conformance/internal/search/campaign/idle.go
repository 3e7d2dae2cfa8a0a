package campaign

import (
	"context"
	"time"
)

// idleRounds are those that wait for a target's timers, for up to a minute. That costs nothing as long as no other round waits for them.
type idleRounds[R any] struct {
	*campaign[R]
	running  int
	ended    chan *round[R]
	cancel   context.CancelFunc
	restarts int // of the target, when they began
}

// startIdle begins the one round of each generator that idles, and takes the generator out of the turns.
func (c *campaign[R]) startIdle(ctx context.Context, all []*generator[R]) *idleRounds[R] {
	ctx, cancel := context.WithCancel(ctx)
	idle := &idleRounds[R]{campaign: c, ended: make(chan *round[R], len(all)), cancel: cancel, restarts: c.Health.Restarts()}
	for _, g := range all {
		if !g.Idles || c.For < wholeRounds {
			continue
		}
		o := c.round(g, c.Corpus.Next)
		g.retired = true
		idle.running++
		go func() {
			res, ok := c.runner.Attempt(ctx, o.Round, 1)
			o.res, o.final, o.ended = res, !ok, time.Now()
			idle.ended <- o
		}()
	}
	return idle
}

// collect counts and confirms the rounds that have ended.
func (idle *idleRounds[R]) collect(ctx context.Context) {
	for len(idle.ended) > 0 {
		idle.take(ctx, <-idle.ended)
	}
}

// await is like collect, but waits for every round to end.
func (idle *idleRounds[R]) await(ctx context.Context) {
	defer idle.cancel()
	if !idle.Health.Going(ctx) {
		idle.cancel()
	}
	if now := time.Now(); idle.running > 0 && !now.Before(idle.end()) {
		defer idle.pause(now)() // only a round that shrinks a finding outlasts the search
	}
	for idle.running > 0 {
		idle.take(ctx, <-idle.ended)
	}
}

func (idle *idleRounds[R]) take(ctx context.Context, o *round[R]) {
	idle.running--
	defer func() { o.of.retired = true }()
	if !idle.Health.Going(ctx) {
		return
	}
	rounds := []*round[R]{o}
	if alive, why := idle.Health.Answers(ctx); !alive {
		idle.awaitOver()
		rounds = idle.crashed(ctx, rounds, why, idle.restarts)
	} else if idle.Health.Restarts() > idle.restarts && idle.runner.Describe(o.res).Class != Clean {
		return // a restart has ended its sessions
	}
	idle.finish(ctx, rounds)
}
