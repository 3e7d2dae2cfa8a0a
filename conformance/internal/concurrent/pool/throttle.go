package pool

import (
	"sync"
	"time"
)

const (
	// answersPerStep is how many answers are looked at together. A few slow ones are no sign of load: a server may delay the refusal
	// of a password, for one.
	answersPerStep = 32
	// leastLimit keeps one case that waits from holding up the run.
	leastLimit = 2
)

// A Throttle adapts the number of cases at a time to the target, as TCP does its window: it halves the number when the target falls
// behind, and raises it by one while the target keeps up. It is safe for concurrent use.
type Throttle struct {
	mu            sync.Mutex
	most, limit   int
	answers, slow int
	lowered       time.Time
	behind        time.Time // when the target was last seen to be
	setbacks      int
}

// NewThrottle returns a throttle that begins at its highest limit.
func NewThrottle(most int) *Throttle { return &Throttle{most: most, limit: most} }

// Limit returns how many cases may run at a time now.
func (t *Throttle) Limit() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.limit
}

// Answered counts the first answer on a connection, which was asked for at that time.
func (t *Throttle) Answered(asked time.Time, slow bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.answers++
	if slow {
		t.slow++
	}
	switch {
	case t.slow == answersPerStep/4:
		t.fellBehind(asked)
	case t.answers == answersPerStep:
		t.limit = min(t.most, t.limit+1)
	default:
		return
	}
	t.answers, t.slow = 0, 0
}

// FellBehind notes that something which began at that time has run out of time.
func (t *Throttle) FellBehind(began time.Time) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.fellBehind(began)
}

func (t *Throttle) fellBehind(began time.Time) {
	t.behind = time.Now()
	t.setbacks++
	// What began under a higher limit says nothing about this one.
	if !began.Before(t.lowered) {
		t.limit, t.lowered = min(t.most, max(leastLimit, t.limit/2)), t.behind
	}
}

// BehindSince reports whether the target has been behind at any time since then.
func (t *Throttle) BehindSince(then time.Time) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return !t.behind.IsZero() && !t.behind.Before(then)
}

// Setbacks returns how often the target has been seen to be behind.
func (t *Throttle) Setbacks() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.setbacks
}
