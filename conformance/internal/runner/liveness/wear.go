package liveness

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/crash"
)

// A target that leaks something with each connection dies in whichever case opens many, and again when that case is repeated. So Assay
// finds out how many connections a process lasts, and restarts it before it has had that many.

// mostPlainConnections is how many connections the test for wear opens at most. No single case opens enough to wear out a target that lasts
// longer.
const mostPlainConnections = 2000

// leastLasting is how many connections a process has to last for a run to get anywhere.
const leastLasting = 20

// recoveryReplies is for how many reply deadlines a target that has worn out may recover: by default a little over a minute, which
// covers the window of a rate limit and two of the usual keep-alives.
const recoveryReplies = 32

// wear counts the connections of the present process.
type wear struct {
	turn   longlock.Mutex // held from the decision to restart until that is done
	inUse  longlock.Mutex // held during a health check, and during such a restart
	users  sync.WaitGroup
	opened atomic.Int64
	lasts  atomic.Int64 // 0: the target is not known to wear out
	denied atomic.Int64
	deaths atomic.Int64
	proven atomic.Bool
}

// Connect counts a connection. It returns an error if that one might be the last of the process, or would only wait for a target
// that hangs for good. A health check is always let through.
func (m *Monitor) Connect(healthCheck bool) error {
	if m.HangsForGood() && !healthCheck {
		return errors.New("the target hangs")
	}
	if lasts := m.wear.lasts.Load(); lasts > 0 && !healthCheck && m.wear.opened.Load() >= lasts*9/10-2 {
		m.wear.denied.Add(1)
		return fmt.Errorf("the target would wear out: it lasts about %d connections", lasts)
	}
	m.wear.opened.Add(1)
	m.hang.waiting.CompareAndSwap(nil, new(time.Now()))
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
	began, end := time.Now(), m.silence.check(m.Reply)
	alive, why = m.Ping(ctx, scale, attempt)
	// A check that was cut short shows nothing new.
	end(!alive && (time.Since(began) >= m.Reply || ctx.Err() != nil && m.latestCheckWaited()))
	return alive, why
}

// WearsOutName is the name of the [Defect] of a target that wears out.
const WearsOutName = "wears out"

// measureWear checks whether connections alone explain a first death: the restarted target gets as many plain connections as the dead one
// had served. It has to die of them twice after the same count. It gets a third try, since a case that was still running may have
// spoilt the first.
func (m *Monitor) measureWear(ctx context.Context, served int64) error {
	if !m.NamesSuspects || m.Ping == nil {
		return nil
	}
	defer m.Triggers.Spend()()
	longest := min(20*time.Second, m.Triggers.Left(crash.KeyOf(m.crash))/4)
	var before plainRun
	for try := range 3 {
		// A target that dies after some time does not outlive this pause, and so is not taken for one that counts.
		run := m.connectPlainly(ctx, served, longest, before.lasted*5/4)
		if !run.died {
			return nil
		}
		exit, report := m.Crashes.Collect(nil)
		if try > 0 && run.answers <= 1 && before.answers > 1 {
			return m.restart(ctx)
		}
		same := try > 0 && max(run.served-before.served, before.served-run.served) <= 2+run.served/50
		if same && run.answers > 1 && m.staysDead(ctx, exit, report) {
			m.addDefect(WearsOutName, fmt.Sprintf("after %d connections, each closed before the next", run.served),
				fmt.Sprintf("a new process stopped answering after %d plain connections, another after %d, and it did not recover", before.served, run.served), report)
			m.wear.proven.Store(true)
		}
		if err := m.restart(ctx); err != nil {
			return err
		}
		// A count that varies is still a reason to restart ahead, unless it is that of a crash, which is then a race.
		if same || try == 2 && report == nil {
			m.wear.lasts.Store(max(1, min(run.served, before.served)))
			return nil
		}
		before = run
	}
	return nil
}

// staysDead tells a leak from a rate limit, from slots that are freed at the next keep-alive, and from a worker that is meant to exit
// after so many requests.
func (m *Monitor) staysDead(ctx context.Context, exit *child.ExitError, report *crash.Report) bool {
	if exit != nil {
		return report != nil || exit.Code != 0
	}
	if m.RateLimited.Load() {
		return false
	}
	for _, part := range []time.Duration{16, 16, 8, 4, 2} {
		if !sleep(ctx, recoveryReplies*m.Reply/part) {
			return false
		}
		if alive, _ := m.Ping(ctx, 1, 1); alive {
			return false
		}
	}
	return ctx.Err() == nil
}

// A plainRun is what came of giving one process nothing but health checks.
type plainRun struct {
	answers int
	served  int64
	lasted  time.Duration // until the last answer, with the pause
	died    bool
}

// connectPlainly repeats the health check until the process has had so many connections, or fails three checks in a row. It pauses
// after the first.
func (m *Monitor) connectPlainly(ctx context.Context, count int64, longest, pause time.Duration) (run plainRun) {
	const checks = 3
	failed := 0
	for began := time.Now(); failed < checks && ctx.Err() == nil; {
		before := m.wear.opened.Load()
		if alive, _ := m.Ping(ctx, 1, 1); !alive {
			failed++
			continue
		}
		run.answers++
		run.served, run.lasted, failed = m.wear.opened.Load(), time.Since(began), 0
		// The check of some suites opens no connection.
		if run.served == before || run.served >= min(count, mostPlainConnections) || run.lasted > longest+pause {
			break
		}
		if run.answers == 1 {
			sleep(ctx, pause)
		}
	}
	run.died = failed == checks && ctx.Err() == nil
	return run
}

// WearIsDefect reports whether the wear is among the [Monitor.Defects].
func (m *Monitor) WearIsDefect() bool { return m.wear.proven.Load() }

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
