package liveness

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// A target that exits by itself dies during some case, and again when that case is repeated. So before a case is blamed, the target has
// to live as long without it.

// life is what is known of how long the target's processes live.
type life struct {
	mu      sync.Mutex
	started time.Time     // when the present one first answered
	last    time.Duration // the longest that the latest to die can have lived
	idled   time.Duration // the longest that one has lived without a case
	over    bool          // the present one has died

	answered atomic.Bool // the present one has passed a probe or a health check
}

func (l *life) ended(by time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.over {
		l.last, l.over = by.Sub(l.started), true
	}
}

// Started notes that a new process of the target answers.
func (m *Monitor) Started() {
	m.life.mu.Lock()
	defer m.life.mu.Unlock()
	m.life.started, m.life.over = time.Now(), false
	m.life.answered.Store(false)
	m.wear.opened.Store(0)
	m.Heard()
	m.silence.forget()
}

// Answered notes that the present process has passed a probe or a health check.
func (m *Monitor) Answered() { m.life.answered.Store(true) }

// DiedAfter returns how long after some time the target's death was noticed.
func (m *Monitor) DiedAfter(then time.Time) time.Duration {
	m.life.mu.Lock()
	defer m.life.mu.Unlock()
	return max(0, m.life.started.Add(m.life.last).Sub(then))
}

// OutlivedWhenIdle reports whether the target, left alone, has lived longer than the process that died last.
func (m *Monitor) OutlivedWhenIdle() bool {
	m.life.mu.Lock()
	defer m.life.mu.Unlock()
	return m.life.last < m.life.idled
}

// DiesWhenIdle is the control of a crash. It leaves a target that has just been restarted alone for longer than the last process lived,
// and ends the run if it dies all the same. Nothing else may use the target meanwhile.
func (m *Monitor) DiesWhenIdle(ctx context.Context) bool {
	if m.Dead() != "" || m.OutlivedWhenIdle() {
		return false
	}
	m.life.mu.Lock()
	began, span := m.life.started, IdleSpan(m.life.last, m.Suspects.Settling)
	m.life.mu.Unlock()
	if !sleep(ctx, time.Until(began.Add(span))) {
		return false
	}
	if alive, _ := m.Answers(ctx); !alive {
		m.Stop(m.whyIdleDies(ctx, span))
		return true
	}
	m.life.mu.Lock()
	defer m.life.mu.Unlock()
	m.life.idled = span
	return false
}

// whyIdleDies tells apart three targets that die without a case: the health check was a client too.
func (m *Monitor) whyIdleDies(ctx context.Context, span time.Duration) string {
	if m.RestartIdle == nil {
		return DiesByItself(span)
	}
	if err := m.RestartIdle(ctx, 2*span); err != nil {
		return "the target died although it was sent no case. " + restartFailure(err)
	}
	m.Crashes.Collect(nil)
	if alive, _ := m.Answers(ctx); !alive {
		return DiesByItself(2 * span)
	}
	// A server may be meant to exit when it is no longer used. Such a one lives for as long as clients keep coming.
	const visits = 12
	left := time.Now()
	for time.Since(left) < span && sleep(ctx, span/visits) {
		after := time.Since(left).Round(100 * time.Millisecond)
		if alive, _ := m.Answers(ctx); !alive {
			seen := fmt.Sprintf("the target stops answering within %v after a client has left, although others come; without any client it lived for %v",
				after, (2 * span).Round(100*time.Millisecond))
			_, report := m.Crashes.Collect(nil)
			m.mu.Lock()
			defer m.mu.Unlock()
			m.addDefect("dies after a client", "a while after a client has left", seen, report)
			return seen
		}
	}
	return fmt.Sprintf("the target stops answering within %v after its last client has left; if that is an idle timeout, turn it off",
		span.Round(100*time.Millisecond))
}

// sleep reports false if ctx has ended first.
func sleep(ctx context.Context, d time.Duration) bool {
	if d > 0 {
		select {
		case <-time.After(d):
		case <-ctx.Done():
		}
	}
	return ctx.Err() == nil
}

// IdleSpan returns for how long the control leaves a target alone, with room for a lifetime that varies.
func IdleSpan(lived, margin time.Duration) time.Duration { return lived*3/2 + margin }

// DiesByItself is the reason of a run whose target has failed the control.
func DiesByItself(within time.Duration) string {
	return fmt.Sprintf("the target dies by itself: it was restarted and left alone, and stopped answering within %v", within.Round(100*time.Millisecond))
}
