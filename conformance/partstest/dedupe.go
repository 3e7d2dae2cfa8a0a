package partstest

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/dedupemodel"
)

// A DedupeTable tells the first use of a key from its repeats, as a store of idempotency keys does.
type DedupeTable interface {
	// Claim records an id within a scope, such as a peer or a tenant, and reports whether it is new there. Both are any UTF-8.
	// It may return an error for a key that the table does not allow, and when the table is full. A table that refuses plain strings
	// gets UUIDs or numbers.
	Claim(scope, id string) (first bool, err error)
}

// A Reopener is a dedupe table whose contract says Durable.
type Reopener interface {
	// Reopen closes the table and opens it again on the same storage.
	Reopen() error
}

// A Killer is a dedupe table whose contract says SurvivesKill.
type Killer interface {
	// Kill abandons the table without closing or flushing it, and opens another on the same storage.
	Kill() error
}

// A Releaser is a dedupe table whose contract says Releases.
type Releaser interface {
	// Release gives up the claim of a key, as when its handler has failed.
	Release(scope, id string) error
}

// A KeyForm is the form of the ids that a dedupe table takes. Without one they are any strings.
type KeyForm string

// The forms of keys.
const (
	UUIDs   KeyForm = "uuids"   // in lower case, with hyphens
	Numbers KeyForm = "numbers" // whole, and in decimal
)

// A DedupeContract says for how long a key is known. A table may know it for longer, unless ForgetsAfter is set.
type DedupeContract struct {
	// Retention promises a key that is younger than this. If it is 0, no time passes in the test.
	Retention time.Duration
	// ForgetsAfter promises that an older key is new again; 0: no such promise. Add the interval of any sweep to Retention.
	ForgetsAfter time.Duration
	// FreesAfter promises that an older key takes no room, nor does anything that is kept beside it; 0: a sweep may come at any time.
	// A leak in a table that does not follow the test's clock is a failure only with this.
	FreesAfter time.Duration
	// Sliding says that a key's age counts from its latest claim, and not from its first.
	Sliding bool

	// Capacity promises a key only until that many other keys have been claimed or repeated, which suits FIFO and LRU; 0: no limit.
	Capacity int
	// EvictsAny says that a full table may evict any key, as random eviction and LFU do.
	EvictsAny bool

	// Durable says that keys survive a reopen. The table must be a [Reopener].
	Durable bool
	// Unscoped says that a key is a single string. The scope of every claim is then empty.
	Unscoped bool
	// Concurrent says that the table is safe for concurrent use, so that one of several claims of a key wins.
	Concurrent bool
	// Retryable says that a concurrent call may return an error and have no effect, as under a busy database. It is then repeated alone.
	Retryable bool

	// SurvivesKill says that a claim is stored by the time it returns. The table must be a [Killer].
	SurvivesKill bool
	// Releases says that a released key is new again. The table must be a [Releaser].
	Releases bool

	// Keys is the form of all ids that the table gets.
	Keys KeyForm
	// Window says that of Numbers only so many are told apart, up to the highest of their scope, as by a replay detector. An older number
	// may be taken for a repeat, and is never new twice.
	Window int
	// WrapAfter is the number that is followed by 0, under a Window; 0: there is none.
	WrapAfter uint64

	// RealTime says that the part does not follow the test's clock and cannot run in a bubble. VirtualTime says that it follows that
	// clock although it uses the network. Without either, the test finds out.
	RealTime, VirtualTime bool

	// Volume is how many entries the largest sequences have, for a part that is too slow for 100,000; 0: that many.
	Volume int
}

// TestDedupeTable checks that a repeat is known for as long as promised, and that distinct keys never collide.
func TestDedupeTable(t *testing.T, newTable func(testing.TB) DedupeTable, c DedupeContract) {
	t.Helper()
	c.tester(newTable).test(t)
}

// FuzzDedupeTable checks the laws of [TestDedupeTable] on sequences that the fuzzer chooses.
func FuzzDedupeTable(f *testing.F, newTable func(testing.TB) DedupeTable, c DedupeContract) {
	f.Helper()
	c.tester(newTable).fuzz(f)
}

func (c DedupeContract) tester(newTable func(testing.TB) DedupeTable) *tester {
	return newTester(newTable, callTable, parts.Contract{
		Role: parts.DedupeTable, Concurrent: c.Concurrent, Retryable: c.Retryable, StatedVolume: c.Volume, Durable: c.Durable, Unscoped: c.Unscoped,
		SurvivesKill: c.SurvivesKill, Releases: c.Releases, Keys: parts.KeyForm(c.Keys), WrapAfter: c.WrapAfter,
		FreesAfter: c.FreesAfter, RealTime: c.RealTime, VirtualTime: c.VirtualTime,
		Dedupe: dedupemodel.Contract{
			Retention: c.Retention, ForgetsAfter: c.ForgetsAfter, Sliding: c.Sliding, Capacity: c.Capacity, EvictsAny: c.EvictsAny,
			Window: c.Window,
		},
	})
}

func callTable(table DedupeTable) parts.Instance {
	return func(call parts.Call) parts.Result {
		switch call.Method {
		case parts.Reopen:
			return parts.Result{Error: parts.ErrorText(table.(Reopener).Reopen())}
		case parts.Kill:
			return parts.Result{Error: parts.ErrorText(table.(Killer).Kill())}
		case parts.Release:
			return parts.Result{Error: parts.ErrorText(table.(Releaser).Release(call.Scope.Value, call.Text.Value))}
		}
		first, err := table.Claim(call.Scope.Value, call.Text.Value)
		return parts.Result{First: first, Error: parts.ErrorText(err)}
	}
}
