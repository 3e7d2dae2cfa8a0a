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
		Goroutines: {Value: float64(len(ForeignStacks())), Meaning: Held},
		LiveHeap:   {Value: float64(live[0].Value.Uint64()), Meaning: Held, Bytes: true, Collected: true},
	}, nil
}

// ForeignStacks returns the stack of each goroutine that Assay has not started.
func ForeignStacks() (foreign [][]uintptr) {
	var records []runtime.StackRecord
	n, fits := runtime.NumGoroutine(), false
	for !fits {
		records = make([]runtime.StackRecord, n+n/4+10)
		n, fits = runtime.GoroutineProfile(records)
	}
	for i := range n {
		if stack := records[i].Stack(); !IsAssays(entryOf(stack)) {
			foreign = append(foreign, stack)
		}
	}
	return foreign
}

// entryOf returns the function with which a goroutine has begun.
func entryOf(stack []uintptr) (entry runtime.Frame) {
	for frames, more := runtime.CallersFrames(stack), true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); !strings.HasPrefix(frame.Function, "runtime.") && !strings.HasPrefix(frame.Function, "sync.") {
			entry = frame
		}
	}
	return entry
}

// IsAssays reports whether a function belongs to the runner or a suite.
func IsAssays(f runtime.Frame) bool {
	return strings.HasPrefix(f.Function, "github.com/assay/assay/conformance") && !strings.HasSuffix(f.File, "_test.go")
}
