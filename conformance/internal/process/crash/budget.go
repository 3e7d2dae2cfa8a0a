package crash

import (
	"sync"
	"time"
)

// A run of a few cases has leastBudget, and the time of leastRestarts. So what it says of a crash does not depend on how long the target
// takes to start.
const (
	leastBudget   = 5 * time.Second
	leastRestarts = 8
)

// A Budget holds the search for the triggers of crashes to a third of a run, since a crash is reported without its trigger too. It is
// safe for concurrent use, and its zero value has no limit.
type Budget struct {
	Began   time.Time     // of the run
	Planned time.Duration // the search time of a campaign

	mu       sync.Mutex
	searches int
	since    time.Time // when the first of them began
	spent    time.Duration
	restart  time.Duration // the longest so far
}

// Restarted notes how long it has taken to restart the target.
func (b *Budget) Restarted(took time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.restart = max(b.restart, took)
}

// Spend counts the time until done is called. Calls may nest and overlap.
func (b *Budget) Spend() (done func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.searches++; b.searches == 1 {
		b.since = time.Now()
	}
	return func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		if b.searches--; b.searches == 0 {
			b.spent += time.Since(b.since)
		}
	}
}

// Left returns how long the search for a crash's trigger may go on. A death without a key has no limit: only its trigger proves it.
func (b *Budget) Left(key string) time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.Began.IsZero() || key == "" {
		return 24 * time.Hour
	}
	spent := b.spent
	if b.searches > 0 {
		spent += time.Since(b.since)
	}
	return max(leastBudget+leastRestarts*b.restart, b.Planned/2, (time.Since(b.Began)-spent)/2) - spent
}
