// Package partstest tests a replay buffer, subscriber queues, a sequencer or a dedupe table against a model of what it promises.
//
// Wrap the part in [ReplayBuffer], [Queues], [Sequencer] or [DedupeTable], state its contract, and call the matching Test or Fuzz
// function:
//
//	func TestSeen(t *testing.T) {
//		partstest.TestDedupeTable(t, newTable, partstest.DedupeContract{Retention: time.Hour, Concurrent: true})
//	}
//
// Each check is a subtest. It is skipped, with the reason, if its situation was not reached. A failure prints a shrunk sequence of calls
// to paste into a test. A call that panics or hangs is a failure too.
//
// # The factory
//
// The factory is called for every sequence, and returns a new, empty part. The Cleanup, TempDir and Context of its argument end with
// that sequence. A part in a shared store takes the name of its keys or its table from [Namespace].
//
// # Time
//
// Queues run in a bubble of [testing/synctest], as does a part whose contract speaks of time, unless it is a [Clock] or uses the
// network. Make its goroutines, channels and timers in the factory, so that they belong to the bubble.
//
// A law about time passes only if the part was seen to forget as the test's clock moved. Otherwise a stated time of up to five seconds
// is waited for in real time, and a longer one is not tested.
//
// A part that cannot run in a bubble falls back to real time, and the test prints a line about it.
//
// # The second process
//
// The factory and the part run in a second process of the test binary, which runs the test up to the call of this package. So a panic on a
// goroutine of the part, or a fatal error, is a defect like any other. If that process would repeat more than the test function, such as
// TestMain or a parent test, the part stays in the test's own process, unless the test has called suitetest.AllowRestarts.
//
// # Known defects
//
// ASSAY_WRITE_BASELINE=1 go test lists the defects of a test in testdata/assay, after which only new ones fail.
package partstest

import (
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
)

// Namespace returns a new name of lower-case letters and digits, for the keys, the stream or the table of one part. Call it once in the
// factory, and have Cleanup remove what has that name.
func Namespace() string { return parts.NewNamespace() }

// A Sizer is a part that tells how much it retains. That shows a part in a store to be bounded, of which the heap says nothing.
type Sizer interface {
	// Size returns the number of entries or of bytes, those that have expired but are still stored included.
	Size() (int, error)
}

// A Clock is a replay buffer or dedupe table that has a clock of its own, such as an injected one or that of a database. It does not
// run in a bubble. Its clock must stand still between calls of Advance.
type Clock interface {
	// Advance moves the clock, and returns once the part has done what has become due.
	Advance(d time.Duration)
}
