package liveness

import (
	"context"
	"errors"
	"sync"
	"time"
)

// A case may wait out many deadlines before it ends and the target's health is checked, and a target that sends noise or drips bytes
// keeps some waits going. So the first answer that stays away starts health checks beside the cases, and those that fail end them.

// ErrUnanswered ends the attempts that are running when the target has stopped answering.
var ErrUnanswered = errors.New("the target has stopped answering")

// silence is what the health checks know of a target that leaves them waiting.
type silence struct {
	mu sync.Mutex
	// since is when the first of the checks began that have all waited in vain, and until when the latest of them ended.
	since, until time.Time
	checks       int // under way
	running      map[context.Context]context.CancelCauseFunc
	doubts       chan struct{} // nil: nobody watches
}

// check notes that a health check begins. The caller calls end with whether it was left waiting.
func (s *silence) check(reply time.Duration) (end func(inVain bool)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.goesOn(reply) {
		s.since = time.Time{}
	}
	s.checks++
	began := time.Now()
	return func(inVain bool) {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.checks, s.until = s.checks-1, time.Now()
		if !inVain {
			s.since = time.Time{}
		} else if s.since.IsZero() {
			s.since = began
		}
	}
}

// goesOn reports whether the checks have followed each other without a gap in which the target might have answered. The lock is held.
func (s *silence) goesOn(reply time.Duration) bool {
	return !s.since.IsZero() && (s.checks > 0 || time.Since(s.until) <= reply)
}

// lasted returns for how long every health check has been left waiting, up to now.
func (s *silence) lasted(reply time.Duration) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.goesOn(reply) {
		return 0
	}
	return time.Since(s.since)
}

// beganBy dates a silence back to the wait that has led to its first check.
func (s *silence) beganBy(then time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if then.Before(s.since) {
		s.since = then
	}
}

func (s *silence) forget() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.since = time.Time{}
}

// isLongSilent reports whether the health checks have been as patient as the most patient one.
func (m *Monitor) isLongSilent() bool { return m.silence.lasted(m.Reply) > Patience*m.Reply }

// latestCheckWaited reports whether the latest health check was left waiting.
func (m *Monitor) latestCheckWaited() bool {
	m.silence.mu.Lock()
	defer m.silence.mu.Unlock()
	return !m.silence.since.IsZero()
}

// WhileAnswering returns a context that ends with [ErrUnanswered] if the target stops answering.
func (m *Monitor) WhileAnswering(ctx context.Context) (_ context.Context, done func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	s := &m.silence
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running == nil {
		s.running = map[context.Context]context.CancelCauseFunc{}
	}
	s.running[ctx] = cancel
	return ctx, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.running, ctx)
		cancel(nil)
	}
}

// Overdue notes that an answer has not come by its deadline.
func (m *Monitor) Overdue() {
	m.silence.mu.Lock()
	defer m.silence.mu.Unlock()
	select {
	case m.silence.doubts <- struct{}{}:
	default:
	}
}

// WatchSilences checks the target after each [Monitor.Overdue], until stop is called. It neither restarts the target nor ends the run:
// the check after an attempt does that, so that the attempt can be blamed.
func (m *Monitor) WatchSilences(ctx context.Context) (stop func()) {
	if m.Ping == nil {
		return func() {}
	}
	ctx, cancel := context.WithCancel(ctx)
	doubts := make(chan struct{})
	m.silence.mu.Lock()
	m.silence.doubts = doubts
	m.silence.mu.Unlock()
	var watching sync.WaitGroup
	watching.Go(func() {
		for ctx.Err() == nil {
			select {
			case <-doubts:
				m.followSilence(ctx)
			case <-ctx.Done():
			}
		}
	})
	return func() {
		cancel()
		watching.Wait()
	}
}

func (m *Monitor) followSilence(ctx context.Context) {
	if time.Since(m.Suspects.LastAlive()) < m.Reply/2 || m.HangsForGood() {
		return
	}
	overdueSince := time.Now().Add(-m.Reply)
	for attempt, scale := range []float64{1, Patience} {
		if alive, _ := m.ping(ctx, scale, attempt+1); alive || m.silence.lasted(m.Reply) == 0 {
			return
		}
		if m.isLongSilent() {
			break
		}
		m.silence.beganBy(overdueSince)
	}
	m.silence.mu.Lock()
	defer m.silence.mu.Unlock()
	for _, cancel := range m.silence.running {
		cancel(ErrUnanswered)
	}
}
