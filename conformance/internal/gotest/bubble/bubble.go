// Package bubble runs a user's target on virtual time. A target that cannot live in a bubble of testing/synctest ends the process, or
// stops the clock for ever, so this is only for a process that the test can do without.
package bubble

import (
	"context"
	"runtime/metrics"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// A Stall says why virtual time has stopped, or is of no use.
type Stall string

// The stalls.
const (
	Blocked Stall = "the target waits for a socket, a lock or a goroutine outside the test, which stops the virtual clock"
	Busy    Stall = "the target computes for so long that virtual time is slower than real time"
)

const (
	tick = 20 * time.Millisecond
	// mostIdle is for how long a process may do nothing. In a bubble whose goroutines all wait durably, the clock would jump at once.
	mostIdle = 400 * time.Millisecond
	// mostLag is how much of its lead over the processor's time the virtual clock may lose. A busy machine slows real time down too.
	mostLag = 30 * time.Second
)

var entered atomic.Bool

// Entered reports whether this process has called [Run].
func Entered() bool { return entered.Load() }

// Run runs f in a bubble whose clock begins at the real time, so that certificates and tokens are valid there. If the clock stalls, it
// calls stalled on another goroutine, which has to end the process.
func Run(t *testing.T, f func(*testing.T), stalled func(Stall)) {
	entered.Store(true)
	began := time.Now()
	var passed atomic.Int64
	go func() {
		if stall := watch(t.Context(), &passed); stall != "" {
			stalled(stall)
		}
	}()
	// Few servers end all their goroutines, and synctest.Test panics at those that are left.
	defer func() { _ = recover() }()
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(began))
		go func() {
			for t.Context().Err() == nil {
				time.Sleep(10 * tick)
				passed.Add(int64(10 * tick))
			}
		}()
		f(t)
	})
}

// watch returns when the virtual time that has passed stops growing as it should, or with no stall when ctx ends.
func watch(ctx context.Context, passed *atomic.Int64) Stall {
	var idle, latest, ahead time.Duration
	for ctx.Err() == nil {
		time.Sleep(tick)
		now := time.Duration(passed.Load())
		if idle += tick; now != latest || othersRun() {
			idle = 0
		}
		lead := now - processorTime()
		latest, ahead = now, max(ahead, lead)
		switch {
		case idle > mostIdle:
			return Blocked
		case ahead-lead > mostLag:
			return Busy
		}
	}
	return ""
}

func othersRun() bool {
	samples := []metrics.Sample{{Name: "/sched/goroutines/running:goroutines"}, {Name: "/sched/goroutines/runnable:goroutines"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64()+samples[1].Value.Uint64() > 1
}
