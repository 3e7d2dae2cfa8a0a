package campaign

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"
)

const (
	// turn is for how long generators that play side by side start sessions, before the target's health is checked.
	turn = 5 * time.Second
	// extraRound is how long a round lasts that is played because another has not ended.
	extraRound = 2 * time.Second
)

// play runs rounds side by side, and then confirms their new findings.
func (c *campaign[R]) play(ctx context.Context, rounds ...*round[R]) {
	rounds = slices.DeleteFunc(rounds, func(o *round[R]) bool { return !o.first && o.late() })
	if len(rounds) == 0 || !c.Health.Going(ctx) {
		return
	}
	searchedUntil, restarts := time.Now(), c.Health.Restarts()
	rounds = c.attemptAll(ctx, rounds)
	// A round with a finding that has gone on after the others was shrinking it.
	for _, o := range rounds {
		if !o.confirming && !c.needsConfirming(o) && o.ended.After(searchedUntil) {
			searchedUntil = o.ended
		}
	}
	overdue := c.For >= wholeRounds && c.Coverage.running() && c.end().Before(searchedUntil)
	if overdue {
		searchedUntil = c.end() // no session has begun since
	}
	alive, why := c.Health.Answers(ctx)
	if c.background != nil && (!alive || c.Health.Restarts() > restarts) {
		c.awaitOver() // a confirmation that meets a dead target restarts it
		alive = false
	}
	if overdue || !alive || slices.ContainsFunc(rounds, c.needsConfirming) {
		defer c.pause(searchedUntil)()
	}
	switch {
	case !alive && !c.BlameCrashes:
		// No round is a suspect, and one that needs no confirmation keeps what it has found.
		c.Health.MarkDead(ctx, cmp.Or(why, "it had to be restarted"))
	case !alive:
		rounds = c.crashed(ctx, rounds, cmp.Or(why, "it had to be restarted"), restarts)
	default:
		for _, o := range rounds {
			c.played = append(c.played, new(*o)) // a confirmation changes the round
		}
		c.played = c.suspects(c.played)
	}
	c.finish(ctx, rounds)
}

// attemptAll returns the rounds that it has played. An endless generator plays further ones while another round waits or shrinks a
// finding, which takes many seconds in which the target would have nothing to do.
func (c *campaign[R]) attemptAll(ctx context.Context, rounds []*round[R]) (played []*round[R]) {
	var (
		wg      sync.WaitGroup
		mu      sync.Mutex // guards played, running, the confirmations and the number of the next round
		running = slices.Clone(rounds)
		began   = time.Now()
		slots   = make(chan struct{}, c.Parallel)
		waiting = len(rounds) // for their first slot; guarded by mu
	)
	// Further rounds can hold a turn up too, and must not keep each other going for ever.
	mayHoldUp := func(o *round[R]) bool { return slices.Contains(rounds, o) || time.Since(began) < c.Patience }
	holdsUp := func(o *round[R]) bool { return mayHoldUp(o) && (!o.of.Endless || time.Since(o.Until) > extraRound) }
	next := func(o *round[R]) *round[R] {
		early := len(rounds) > 1 && c.mayConfirmEarly(ctx, o)
		mu.Lock()
		defer mu.Unlock()
		played, running = append(played, o), slices.DeleteFunc(running, func(other *round[R]) bool { return other == o })
		if early && len(running) > 0 && c.needsConfirming(o) {
			o.confirming = c.confirmInBackground(ctx, new(*o)) // a confirmation changes the round
		}
		class := c.runner.Describe(o.res).Class
		if !o.of.Endless || o.Until.IsZero() || o.final || class != Clean && class != Deviates {
			return nil
		}
		// The rounds that have not begun go first. An endless one that has not ended yet may be finishing its last session, or beginning to
		// shrink one.
		for waiting > 0 || slices.ContainsFunc(running, mayHoldUp) && !slices.ContainsFunc(running, holdsUp) {
			mu.Unlock()
			time.Sleep(extraRound / 100)
			mu.Lock()
		}
		now := time.Now()
		// A finding that waits for the end of the turn would wait for the further round too.
		awaitsTurn := func(o *round[R]) bool { return !o.confirming && c.needsConfirming(o) }
		if !now.Before(c.end()) || !slices.ContainsFunc(running, holdsUp) || slices.ContainsFunc(played, awaitsTurn) {
			return nil
		}
		c.Corpus.Next += c.Corpus.stride
		again := c.round(o.of, c.Corpus.Next)
		again.Until = slices.MinFunc([]time.Time{again.Until, now.Add(extraRound)}, time.Time.Compare)
		running = append(running, again)
		return again
	}
	// attempt gives back the slot that its caller has taken.
	attempt := func(o *round[R]) {
		defer func() { <-slots }()
		started := time.Now()
		res, ok := c.runner.Attempt(ctx, o.Round, 1)
		o.of.lasted = time.Since(started)
		o.res, o.final, o.ended = res, o.final || !ok, time.Now()
	}
	for _, o := range rounds {
		slots <- struct{}{}
		mu.Lock()
		waiting--
		mu.Unlock()
		wg.Go(func() {
			attempt(o)
			for o = next(o); o != nil; o = next(o) {
				slots <- struct{}{}
				attempt(o)
			}
		})
	}
	wg.Wait()
	slices.SortStableFunc(played, func(a, b *round[R]) int { return a.Generator - b.Generator })
	return played
}

// finish counts rounds, and confirms and records their findings.
func (c *campaign[R]) finish(ctx context.Context, rounds []*round[R]) {
	// Of several rounds with one finding the first is reported, so the shortest go first.
	slices.SortStableFunc(rounds, func(a, b *round[R]) int { return c.runner.Describe(a.res).Size - c.runner.Describe(b.res).Size })
	for _, o := range rounds {
		if o.confirming || c.needsConfirming(o) {
			c.unlisted++
		}
		if c.tally(o) && !c.confirmInBackground(ctx, o) {
			if c.needsConfirming(o) {
				c.awaitOver()
			}
			c.confirmAlone(ctx, o)
		}
		c.runner.Progress(c.Corpus.Next, o.res)
	}
	c.collect(ctx)
}
