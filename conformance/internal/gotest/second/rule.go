package second

import (
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/descriptors"
	"github.com/assay/assay/conformance/internal/gotest/testinfo"
)

// A second process may repeat the test function up to the helper's call, and nothing else: what it tears down, the first still needs.

// InProcessVariable keeps every target in the process of its test.
const InProcessVariable = "ASSAY_IN_PROCESS"

// Unwanted returns why the target has to stay in this process, with the remedy if there is one; empty if it need not.
func (c Call) Unwanted() (why string) {
	switch {
	case os.Getenv(InProcessVariable) != "":
		return InProcessVariable + " is set"
	case isBuiltForDebugger():
		return "the test is built for a debugger"
	}
	if repeated := c.repeats(); repeated != "" && !isAllowed(c.tb.Name()) {
		return "a second process would " + repeated + ". If that does no harm, call suitetest.AllowRestarts first"
	}
	return ""
}

// Stays returns the line that tells the user why a target is in the test's process.
func Stays(why string) string {
	return "The target runs in the test's own process, where a crash ends the test: " + why + "."
}

// repeats returns what a second process would do beyond the test function; empty if nothing.
func (c Call) repeats() string {
	switch {
	case testinfo.HasTestMain():
		return "run TestMain again"
	case testinfo.Entry(c.tb) == 0:
		return "run the parent test again"
	case c.followsSubtests:
		return "run the earlier subtests again"
	case testinfo.HasDatabase():
		return "share the database that this one has open"
	}
	if shared := descriptors.Shared(); shared != "" {
		return "share what this one has open (" + shared + ")"
	}
	return ""
}

// isBuiltForDebugger goes by the optimisation, which all debuggers turn off. They do not follow into a second process.
func isBuiltForDebugger() bool { return strings.HasPrefix(buildSetting("-gcflags"), "all=-N") }

func buildSetting(key string) string {
	if info, ok := debug.ReadBuildInfo(); ok {
		if i := slices.IndexFunc(info.Settings, func(s debug.BuildSetting) bool { return s.Key == key }); i >= 0 {
			return info.Settings[i].Value
		}
	}
	return ""
}

// allowed has the names of the running tests that have called [Allow].
var allowed sync.Map

// Allow lets the helpers of a test and of its subtests start second processes, whatever those repeat.
func Allow(tb testing.TB) {
	allowed.Store(tb.Name(), true)
	tb.Cleanup(func() { allowed.Delete(tb.Name()) })
}

func isAllowed(test string) bool {
	for hasParent := true; hasParent; test, _, hasParent = strings.CutLast(test, "/") {
		if _, is := allowed.Load(test); is {
			return true
		}
	}
	return false
}
