// Package testinfo tells what surrounds a running test, which package testing does not export.
package testinfo

import (
	"reflect"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
)

// HasTestMain reports whether the test binary has a TestMain. Without one, the generated main function calls M.Run itself.
var HasTestMain = sync.OnceValue(func() bool {
	return !slices.ContainsFunc(allStacks(), func(stack []uintptr) bool { return callerOf("testing.(*M).Run", stack) == "main.main" })
})

// HasDatabase reports whether a sql.DB is open. It may have no file or connection yet, and always has a goroutine.
func HasDatabase() bool {
	return slices.ContainsFunc(allStacks(), func(stack []uintptr) bool {
		return slices.ContainsFunc(stack, func(pc uintptr) bool { return strings.HasPrefix(runtime.FuncForPC(pc).Name(), "database/sql.") })
	})
}

func allStacks() (stacks [][]uintptr) {
	var records []runtime.StackRecord
	n, fits := runtime.NumGoroutine(), false
	for !fits {
		records = make([]runtime.StackRecord, 2*n)
		n, fits = runtime.GoroutineProfile(records)
	}
	for i := range n {
		stacks = append(stacks, records[i].Stack())
	}
	return stacks
}

func callerOf(function string, stack []uintptr) string {
	for frames, more := runtime.CallersFrames(stack), len(stack) > 0; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); frame.Function == function {
			frame, _ = frames.Next()
			return frame.Function
		}
	}
	return ""
}

// Entry returns the address of the Test or Fuzz function of tb, if the caller is on its goroutine. It returns 0 in a subtest, and in
// a framework that runs its own tests on other goroutines.
func Entry(tb testing.TB) uintptr {
	const deepest = 256
	stack := make([]uintptr, deepest)
	var callee runtime.Frame
	for frames, more := runtime.CallersFrames(stack[:runtime.Callers(0, stack)]), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		isRunner := frame.Function == "testing.tRunner" || frame.Function == "testing.fRunner"
		if isRunner && strings.HasSuffix(callee.Function, "."+tb.Name()) {
			return callee.Entry
		}
		callee = frame
	}
	return 0
}

// HasSubtests reports whether the test has called Run.
func HasSubtests(tb testing.TB) bool { return mayBeSet(common(tb), "hasSub") }

// IsParallel reports whether the test, or one that it is a subtest of, has called Parallel.
func IsParallel(tb testing.TB) bool {
	for test := common(tb); test.IsValid(); test = test.FieldByName("parent").Elem() {
		if mayBeSet(test, "isParallel") {
			return true
		}
	}
	return false
}

// mayBeSet also holds for a field that a later Go has renamed. That is the safe answer to both questions.
func mayBeSet(test reflect.Value, name string) bool {
	field := test.FieldByName(name)
	return !field.IsValid() || !field.IsZero()
}

func common(tb testing.TB) reflect.Value { return reflect.ValueOf(tb).Elem().FieldByName("common") }
