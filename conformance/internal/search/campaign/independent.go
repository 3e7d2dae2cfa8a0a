package campaign

import (
	"context"
	"runtime"
	"sync"
	"time"
)

// playIndependently lets each generator play its rounds at its own pace, and confirms findings beside them. Confirming a loss takes
// seconds of waiting, so a library with many defects would otherwise get few rounds.
func (c *campaign[R]) playIndependently(ctx context.Context, all []*generator[R]) {
	var (
		wg                  sync.WaitGroup
		mu                  sync.Mutex // guards c and the generators
		lastConfirmed       time.Time
		playing, confirming = make(chan struct{}, c.Parallel), make(chan struct{}, c.Parallel)
	)
	// Rounds that find nothing mostly compute. More of them than processors would only slow down those that shrink and confirm.
	searching := make(chan struct{}, runtime.GOMAXPROCS(0)+1)
	confirm := func(o round[R], release func()) {
		confirming <- struct{}{}
		res := c.confirm(ctx, &o)
		<-confirming
		mu.Lock()
		defer mu.Unlock()
		c.conclude(&o, res)
		release()
		lastConfirmed = time.Now()
		c.saveCorpus()
	}
	play := func(g *generator[R], number int) (goOn bool) {
		if g.rounds > 0 && !g.found {
			searching <- struct{}{}
			defer func() { <-searching }()
		}
		playing <- struct{}{}
		defer func() { <-playing }()
		o := c.round(g, number)
		if g.retired || !c.Health.Going(ctx) || !o.first && o.late() {
			return false
		}
		res, ok := c.runner.Attempt(ctx, o.Round, 1)
		o.res, o.final = res, !ok
		mu.Lock()
		defer mu.Unlock()
		g.found = c.tally(o)
		if g.found {
			release := c.Reported.hold(c.unreported(c.runner.Describe(res)))
			wg.Go(func() { confirm(*o, release) })
		}
		// The next campaign starts behind the generator that got furthest, so that no round is played twice.
		if number >= c.Corpus.Next {
			c.Corpus.Next = number + c.Corpus.stride
			c.saveCorpus()
		}
		c.runner.Progress(c.Corpus.Next, res)
		return time.Now().Before(c.end())
	}
	first := c.Corpus.Next
	for _, g := range all {
		wg.Go(func() {
			for number := first; play(g, number); number += c.Corpus.stride {
			}
		})
	}
	wg.Wait()
	if end := c.end(); end.Before(lastConfirmed) {
		c.Coverage.suspend(end)()
	}
}
