package parts

import (
	"io"
	"runtime/pprof"
	"runtime/trace"
	"testing"
)

func TestProfilerIsNotTakenForAClock(t *testing.T) {
	// Either fails only if go test has started it already.
	if pprof.StartCPUProfile(io.Discard) == nil {
		defer pprof.StopCPUProfile()
	}
	if trace.Start(io.Discard) == nil {
		defer trace.Stop()
	}
	if strangers(nil) {
		t.Errorf("one of these goroutines may keep a clock: %v", allGoroutines())
	}
}
