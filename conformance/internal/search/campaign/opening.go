package campaign

import (
	"context"
	"time"
)

// open plays the generators that come first, for a quarter of the campaign and at most four turns. A round reports one finding, so a
// turn with a new one is followed by another. The time for that is not taken from the other generators.
func (c *campaign[R]) open(ctx context.Context, all []*generator[R]) {
	share, began := min(c.For/4, 4*turn), time.Now()
	// An opening of a single turn would only delay the other generators, beside which these get that turn too.
	if share < 2*turn || c.Parallel == 1 {
		return
	}
	release := c.Coverage.stopAt(share)
	defer func() { c.opening = release(c.unlisted > 0) }()
	for found := false; c.Health.Going(ctx) && time.Since(began) < 3*share; {
		var rounds []*round[R]
		for _, g := range all {
			if g.Opens && !g.retired {
				rounds = append(rounds, c.round(g, c.Corpus.Next))
			}
		}
		if rounds == nil || !found && c.Coverage.elapsed() > share-turn/2 {
			return
		}
		before := c.unlisted
		c.play(ctx, rounds...)
		c.Corpus.Next += c.Corpus.stride
		found = c.unlisted > before
	}
}

// stopAt keeps the clock of the search from passing a limit until release is called. With excused, the time beyond the limit counts as
// confirming. release returns all that does so far.
func (c *Coverage) stopAt(limit time.Duration) (release func(excused bool) time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.limit = limit
	return func(excused bool) time.Duration {
		c.mu.Lock()
		defer c.mu.Unlock()
		if excused {
			c.confirming = max(c.confirming, time.Since(c.began)-limit)
		}
		c.limit = 0
		return c.confirming
	}
}
