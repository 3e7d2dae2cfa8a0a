// Package second lets a call of a helper go on in a second process of the test binary, so that the test survives the death of its target.
//
// The second process runs the same test from its beginning, and so makes a target of its own. When it gets to the same call, the helper
// finds the orders of the first process, carries them out, and ends the test. [Call.Unwanted] says when that would do harm.
package second

import (
	"encoding/json"
	"fmt"
	"os"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/testinfo"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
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
	// followsSubtests says that the test had run subtests before its first call, which adds some of its own.
	followsSubtests bool
}

var calls = struct {
	sync.Mutex
	latest map[testing.TB]Call
}{latest: map[testing.TB]Call{}}

// Enter counts a call. Each helper calls it once, before anything else.
func Enter(tb testing.TB) Call {
	calls.Lock()
	defer calls.Unlock()
	c, hasCalled := calls.latest[tb]
	if !hasCalled {
		c = Call{tb: tb, followsSubtests: testinfo.HasSubtests(tb)}
	}
	c.number++
	calls.latest[tb] = c
	return c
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
		testlog.Of(c.tb).Fatal(err)
	}
}

// End ends the test in a second process. Its cleanups run, and its checks behind the helper do not.
func (c Call) End() { c.tb.SkipNow() }
