package parts

import (
	"runtime"
	"runtime/metrics"
	"testing/synctest"
	"time"
)

// A usage is what the process of a part holds.
type usage struct {
	heap, goroutines int
	// cleanups counts what the part has handed to its testing.TB, which keeps all that those functions use.
	cleanups int
	// unseenTimers says that the part has a goroutine whose timers the test cannot move.
	unseenTimers bool
	networked    bool
}

func (r *localRun) measure() *usage {
	// Queues state no time, and may still clean up on a timer.
	if r.Role == Queues && !r.onMutexes {
		r.enter(sleeping)
		time.Sleep(lazyPause)
		synctest.Wait()
	}
	r.enter(judging)
	return &usage{
		heap: liveHeap(), goroutines: runtime.NumGoroutine(), cleanups: r.scope.cleanupCount(),
		unseenTimers: r.background && !r.bubble && !r.hasClock, networked: r.networked,
	}
}

func liveHeap() int {
	runtime.GC()
	runtime.GC() // a sync.Pool is emptied in two rounds
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(sample)
	return int(sample[0].Value.Uint64())
}

// growsAtRest reports whether something else in the process grows, in about the time that a part has taken to.
func growsAtRest(d time.Duration) bool {
	heap, goroutines := liveHeap(), runtime.NumGoroutine()
	time.Sleep(min(d, time.Second))
	return liveHeap() > heap+64<<10 || runtime.NumGoroutine() > goroutines+20
}
