// Package second lets a call of a helper go on in a second process of the test binary, so that the test survives the death of its target.
//
// The second process runs the same test from its beginning, and so makes a target of its own. When it gets to the same call, the helper
// finds the orders of the first process, carries them out, and ends the test.
package second

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
)

// ordersVariable holds the [envelope] of a second process.
const ordersVariable = "ASSAY_SECOND_PROCESS"

type envelope struct {
	Call   string
	Orders json.RawMessage
}

// received is nil in the first process. The variable is taken out of the environment, so that the target's own children do not obey it.
var received = func() *envelope {
	text, isSet := os.LookupEnv(ordersVariable)
	if !isSet {
		return nil
	}
	var e envelope
	if err := json.Unmarshal([]byte(text), &e); err != nil {
		panic(fmt.Sprintf("%s is for Assay's own use: %v", ordersVariable, err))
	}
	_ = os.Unsetenv(ordersVariable) // the name is valid
	return &e
}()

// A Role says what a process has to do in a call of a helper.
type Role int

// The roles.
const (
	First     Role = iota // go test has started this process: it judges and reports
	Second                // this process was started for this call: it follows [Call.Orders], and then calls [Call.End]
	Bystander             // this process was started for a later call: the helper returns at once
)

// A Call is one call of a helper.
type Call struct {
	tb     testing.TB
	number int // among those of its test, from 1
}

var calls = struct {
	sync.Mutex
	byTest map[testing.TB]int
}{byTest: map[testing.TB]int{}}

// Enter counts a call. Each helper calls it once, before anything else.
func Enter(tb testing.TB) Call {
	calls.Lock()
	defer calls.Unlock()
	calls.byTest[tb]++
	return Call{tb, calls.byTest[tb]}
}

// Name returns the name of the test, with a number behind it from the test's second call on. It is the same in every process.
func (c Call) Name() string {
	if c.number > 1 {
		return fmt.Sprint(c.tb.Name(), "/", c.number)
	}
	return c.tb.Name()
}

func (c Call) id() string { return fmt.Sprint(c.number, " ", c.tb.Name()) }

// Role returns what this process has to do in the call.
func (c Call) Role() Role {
	switch {
	case received == nil:
		return First
	case received.Call == c.id():
		return Second
	}
	return Bystander
}

// Orders decodes what the first process has passed to [Starter.Start].
func (c Call) Orders(orders any) {
	if err := json.Unmarshal(received.Orders, orders); err != nil {
		c.tb.Fatal(err)
	}
}

// End ends the test in a second process. Its cleanups run, and its checks behind the helper do not.
func (c Call) End() { c.tb.SkipNow() }

// InProcessVariable keeps every target in the process of its test.
const InProcessVariable = "ASSAY_IN_PROCESS"

// Unwanted returns why targets have to stay in this process; empty if they need not. Debuggers do not follow into a second process, and
// they all build without optimisation.
func Unwanted() (why string) {
	if os.Getenv(InProcessVariable) != "" {
		return InProcessVariable + " is set"
	}
	forDebugger := func(s debug.BuildSetting) bool { return s.Key == "-gcflags" && strings.HasPrefix(s.Value, "all=-N") }
	if info, ok := debug.ReadBuildInfo(); ok && slices.ContainsFunc(info.Settings, forDebugger) {
		return "the test is built for a debugger"
	}
	return ""
}
