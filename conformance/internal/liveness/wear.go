package liveness

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/longlock"
)

// A target that leaks something with each connection dies in whichever case opens many, and again when that case is repeated. So Assay
// finds out how many connections a process lasts, and restarts it before it has had that many.

// mostPlainConnections is how many connections the test for wear opens at most. No single case opens enough to wear out a target that lasts
// longer.
const mostPlainConnections = 2000

// leastLasting is how many connections a process has to last for a run to get anywhere.
const leastLasting = 20

// wear counts the connections of the present process.
type wear struct {
	turn   longlock.Mutex // held from the decision to restart until that is done
	inUse  longlock.Mutex // held during a health check, and during such a restart
	users  sync.WaitGroup
	opened atomic.Int64
	lasts  atomic.Int64 // 0: the target is not known to wear out
	denied atomic.Int64
	deaths atomic.Int64
}

// Connect counts a connection. It returns an error if that one might be the last of the process. A health check is always let through.
func (m *Monitor) Connect(healthCheck bool) error {
	if lasts := m.wear.lasts.Load(); lasts > 0 && !healthCheck && m.wear.opened.Load() >= lasts*9/10-2 {
		m.wear.denied.Add(1)
		return fmt.Errorf("the target would wear out: it lasts about %d connections", lasts)
	}
	m.wear.opened.Add(1)
	return nil
}

// Denied returns how many connections Connect has refused.
func (m *Monitor) Denied() int64 { return m.wear.denied.Load() }

// Use begins an attempt. If the process is half worn, Use first waits for the other attempts to end, and restarts it.
func (m *Monitor) Use(ctx context.Context) (done func()) {
	m.wear.turn.Lock()
	defer m.wear.turn.Unlock()
	if lasts := m.wear.lasts.Load(); lasts > 0 && m.wear.opened.Load() >= lasts/2 {
		m.wear.users.Wait()
		m.renew(ctx)
	}
	m.wear.users.Add(1)
	return m.wear.users.Done
}

// renew restarts the target without counting that as a death. It leaves one that has died, so that the case which did it is found.
func (m *Monitor) renew(ctx context.Context) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.dead != "" || ctx.Err() != nil {
		return
	}
	if !m.AnswersAtOnce(ctx) {
		return
	}
	m.wear.inUse.Lock()
	defer m.wear.inUse.Unlock()
	if err := m.Restart(ctx); err != nil && ctx.Err() == nil {
		m.dead = m.Wear() + ". " + restartFailure(err)
	}
	m.Started()
}

// ping keeps a health check from meeting a restart that was planned.
func (m *Monitor) ping(ctx context.Context, scale float64, attempt int) (alive bool, why string) {
	if m.WearsOut() {
		m.wear.inUse.Lock()
		defer m.wear.inUse.Unlock()
	}
	return m.Ping(ctx, scale, attempt)
}

// measureWear checks whether connections alone explain a first death: the restarted target gets as many plain connections as the dead one
// had served. It has to die of them twice, since a case that was still running may have killed it once.
func (m *Monitor) measureWear(ctx context.Context, served int64) error {
	if !m.NamesSuspects || m.Ping == nil {
		return nil
	}
	var lasted int64
	for range 2 {
		var died bool
		if lasted, died = m.connectPlainly(ctx, served); !died {
			return nil
		}
		if err := m.restart(ctx); err != nil {
			return err
		}
	}
	m.wear.lasts.Store(max(1, lasted))
	return nil
}

// connectPlainly repeats the health check until the process has had so many connections, or fails three checks in a row.
func (m *Monitor) connectPlainly(ctx context.Context, count int64) (served int64, died bool) {
	const longest, checks = 20 * time.Second, 3
	failed := 0
	for began := time.Now(); failed < checks && ctx.Err() == nil; {
		before := m.wear.opened.Load()
		if alive, _ := m.Ping(ctx, 1, 1); !alive {
			failed++
			continue
		}
		served, failed = m.wear.opened.Load(), 0
		// The check of some suites opens no connection.
		if served == before || served >= min(count, mostPlainConnections) || time.Since(began) > longest {
			break
		}
	}
	return served, failed == checks && ctx.Err() == nil
}

// DeathsOfWear counts the deaths that no case is to blame for.
func (m *Monitor) DeathsOfWear() int64 { return m.wear.deaths.Load() }

// WearsOut reports whether plain connections alone have killed the target.
func (m *Monitor) WearsOut() bool { return m.wear.lasts.Load() > 0 }

// Wear describes a target that wears out; empty for any other.
func (m *Monitor) Wear() string {
	if !m.WearsOut() {
		return ""
	}
	return fmt.Sprintf("the target wears out: it stops answering after about %d plain connections, each closed before the next, "+
		"and so may leak something with each", m.wear.lasts.Load())
}
