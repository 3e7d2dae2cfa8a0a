package bubble

import (
	"runtime"
	"strings"
	"testing"
	"unsafe"
)

// TestFunction returns the Test function that t runs, if the caller is on its goroutine; nil for a subtest.
//
// A target belongs to a bubble only if its goroutines, channels and timers were made in there. When a helper is handed a target that
// exists already, the one way to get such a target is to call the test again inside the bubble. Package testing does not give that
// function away, so it is taken from the stack.
func TestFunction(t *testing.T) func(*testing.T) {
	const deepest = 64
	stack := make([]uintptr, deepest)
	var callee runtime.Frame
	for frames, more := runtime.CallersFrames(stack[:runtime.Callers(0, stack)]), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if frame.Function == "testing.tRunner" && strings.HasSuffix(callee.Function, "."+t.Name()) {
			// The value of a function without free variables is a pointer to the address of its code.
			value := new(callee.Entry)
			return *(*func(*testing.T))(unsafe.Pointer(&value))
		}
		callee = frame
	}
	return nil
}
