package gauge

import (
	"context"
	"runtime"
	"runtime/metrics"
	"strings"
)

// The gauges of a server in this process.
const (
	Goroutines = "goroutines"
	LiveHeap   = "live heap"
)

// OfRuntime is the source for a server in this process. What Assay holds does not grow while it plays cycles, so the heap needs no
// correction.
func OfRuntime(context.Context) (Reading, error) {
	// A sync.Pool lets go of its objects in the second collection.
	runtime.GC()
	runtime.GC()
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	return Reading{
		Goroutines: {Value: float64(foreignGoroutines()), Meaning: Held},
		LiveHeap:   {Value: float64(live[0].Value.Uint64()), Meaning: Held, Bytes: true, Collected: true},
	}, nil
}

// foreignGoroutines counts those that Assay has not started.
func foreignGoroutines() (count int) {
	var stacks []runtime.StackRecord
	n, fits := runtime.NumGoroutine(), false
	for !fits {
		stacks = make([]runtime.StackRecord, n+n/4+10)
		n, fits = runtime.GoroutineProfile(stacks)
	}
	for _, record := range stacks[:n] {
		if !isAssays(record.Stack()) {
			count++
		}
	}
	return count
}

// isAssays reports whether the function with which a goroutine has begun belongs to the runner or a suite.
func isAssays(stack []uintptr) bool {
	var entry runtime.Frame
	for frames, more := runtime.CallersFrames(stack), true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); !strings.HasPrefix(frame.Function, "runtime.") && !strings.HasPrefix(frame.Function, "sync.") {
			entry = frame
		}
	}
	return strings.HasPrefix(entry.Function, "github.com/assay/assay/conformance") && !strings.HasSuffix(entry.File, "_test.go")
}
