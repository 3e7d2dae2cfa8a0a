// Package stall notices when this process has stood still, as on a busy or suspended machine. What it has observed across such a time
// proves nothing: a timer may have fired before bytes were read that had come in time, or long after they should have been late.
package stall

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
)

const (
	tick = 20 * time.Millisecond
	// maxKept is how many of the latest stalls are remembered.
	maxKept = 1000
)

// A Detector looks at the clock regularly. It is safe for concurrent use, and a nil Detector sees no stall.
type Detector struct {
	mu     sync.Mutex
	ticked sync.Cond
	last   time.Time
	stalls []stall
	over   bool
}

type stall struct {
	ended  time.Time
	length time.Duration
}

// Start returns a detector, and the function that ends it.
func Start(ctx context.Context) (d *Detector, stop func()) {
	d = &Detector{last: time.Now()}
	d.ticked.L = &d.mu
	simulated := network.From(ctx)
	done := make(chan struct{})
	go func() {
		defer d.end()
		for wait := tick; ; {
			select {
			case <-done:
				return
			case <-time.After(wait):
			}
			wait = tick
			if simulated != nil && time.Now().Before(simulated.PausedUntil()) {
				wait = time.Until(simulated.PausedUntil())
				continue
			}
			d.tick()
		}
	}()
	return d, func() { close(done) }
}

func (d *Detector) tick() {
	d.mu.Lock()
	defer d.mu.Unlock()
	now := time.Now()
	if late := now.Sub(d.last) - tick; late > tick {
		d.stalls = append(d.stalls[max(0, len(d.stalls)+1-maxKept):], stall{now, late})
	}
	d.last = now
	d.ticked.Broadcast()
}

func (d *Detector) end() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.over = true
	d.ticked.Broadcast()
}

// Since returns the longest stall that has overlapped the time since then. If one seems to go on, it waits for its end.
func (d *Detector) Since(then time.Time) (longest time.Duration) {
	if d == nil {
		return 0
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if time.Since(d.last) > 2*tick && !d.over {
		d.ticked.Wait()
	}
	for _, s := range slices.Backward(d.stalls) {
		if !s.ended.After(then) {
			break
		}
		longest = max(longest, s.length)
	}
	return longest
}
