package parts

import (
	"runtime"
	"sync"
	"time"
)

// kept are the parts that must never be collected; see [Local.KeepsParts].
var kept struct {
	sync.Mutex
	parts []Instance
}

func keep(part Instance) {
	kept.Lock()
	defer kept.Unlock()
	kept.parts = append(kept.parts, part)
}

// runFinalizers collects the parts so far, and waits for their finalizers and cleanups. Those of one collection run in any order, so the
// marker of a second one comes behind them all.
func runFinalizers() {
	for range 2 {
		ran := make(chan struct{}, 2)
		runtime.SetFinalizer(new(*int), func(**int) { ran <- struct{}{} })
		runtime.AddCleanup(new(*int), func(ran chan struct{}) { ran <- struct{}{} }, ran)
		runtime.GC()
		for range cap(ran) {
			select {
			case <-ran:
			case <-time.After(time.Second):
				return // a finalizer of the part blocks
			}
		}
	}
}

// A process is full once the parts that it has made hold on to this much. Many have a goroutine that nothing can stop.
const (
	mostGoroutines = 20_000
	mostHeap       = 512 << 20
)

// ProcessIsFull reports whether further parts should be made in another process.
func ProcessIsFull() bool { return runtime.NumGoroutine() > mostGoroutines || heapBytes() > mostHeap }
