// Package storetest is a conformance suite for implementations of store.Store: call [Run] from a test. Each failure reports the expected
// result, the actual result and the law that was violated.
//
// This package is for authors of a store for the substrate.
package storetest

import (
	"fmt"
	"testing"

	"github.com/assay/assay/impl/substrate/store"
)

// Options provides hooks for the checks of persistence and failure. The zero value suits an in-memory store. A check whose hook is nil is
// skipped, with a message.
type Options struct {
	// Reopen opens a new store on the data of s, which has been closed or crashed. Nil means that the store does not persist data.
	Reopen func(t *testing.T, s store.Store) store.Store
	// Crash stops s as a process crash would, without the flushing and cleanup of Close. Reopen is called next. Nil skips the crash
	// check.
	Crash func(t *testing.T, s store.Store)
	// Sabotage injects a fault: until mend is called, s must fail when it writes or removes the given part of a batch, and only then. Nil
	// skips the check of failed writes.
	Sabotage func(t *testing.T, s store.Store, p Part) (mend func())
	// LedgerSize is how many entries the check of a large ledger commits. 0 means just over 100,000.
	LedgerSize int
}

// A Part names a field of [store.Batch] that holds writes.
type Part string

// The parts whose writes a test can make fail. Each value is the name of the Batch field.
const (
	Objects     Part = "Objects"
	Counters    Part = "Counters"
	Rows        Part = "Rows"
	Sent        Part = "Sent"
	DropRows    Part = "DropRows"
	Entries     Part = "Entries"
	Inbound     Part = "Inbound"
	DropInbound Part = "DropInbound"
)

// Parts returns all parts, in the order in which a batch applies them.
func Parts() []Part {
	return []Part{Objects, Counters, Rows, Sent, DropRows, Entries, Inbound, DropInbound}
}

// Run tests a store implementation against SUBSTRATE-STORE-010. Each call of open must return a new, empty store, which Run closes. Each
// check is a subtest, so that it can be run alone:
//
//	func TestStore(t *testing.T) {
//		storetest.Run(t, func(t *testing.T) store.Store { return openMine(t, t.TempDir()) }, storetest.Options{})
//	}
func Run(t *testing.T, open func(t *testing.T) store.Store, o Options) {
	t.Helper()
	if o.LedgerSize < 0 {
		t.Fatalf("Options.LedgerSize is %d, and must not be negative", o.LedgerSize)
	}
	for _, c := range checks() {
		t.Run(c.name, func(t *testing.T) {
			s := &subject{open: func() store.Store { return open(t) }, ledgerSize: o.LedgerSize, tb: t}
			if o.Reopen != nil {
				s.reopen = func(old store.Store) store.Store { return o.Reopen(t, old) }
			}
			if o.Crash != nil {
				s.crash = func(old store.Store) { o.Crash(t, old) }
			}
			if o.Sabotage != nil {
				s.sabotage = func(old store.Store, p Part) func() { return o.Sabotage(t, old, p) }
			}
			if missing := s.missing(c.needs); missing != "" {
				t.Skipf("the options have no %s", missing)
			}
			for _, f := range examine(s, c) {
				t.Error(f)
			}
		})
	}
}

// A finding is a violation that a check has detected in a store.
type finding struct {
	check, law, doing, expected, seen string
}

// String formats the finding as a self-contained message.
func (f finding) String() string {
	text := fmt.Sprintf("%s: %s", f.law, f.doing)
	if f.expected != "" {
		text += "\n  expected: " + f.expected
	}
	if f.seen != "" {
		text += "\n  seen: " + f.seen
	}
	return text
}

// needs is the set of Options hooks that a check requires.
type needs uint8

const (
	needsReopen needs = 1 << iota
	needsCrash
	needsSabotage
)

type check struct {
	name  string
	law   string // the default law for its findings
	needs needs
	run   func(p *probe)
}

func checks() []check {
	return []check{
		{"Empty", "SUBSTRATE-STORE-001", 0, checkEmpty},
		{"Epoch", "SUBSTRATE-SEQ-011", 0, checkEpoch},
		{"EpochAfterReopen", "SUBSTRATE-SEQ-011", needsReopen, checkEpochAfterReopen},
		{"FirstLoadsAtOnce", "SUBSTRATE-SEQ-011", 0, checkFirstLoads},
		{"Fields", "SUBSTRATE-STORE-001", 0, checkFields},
		{"FieldsAfterReopen", "SUBSTRATE-STORE-001", needsReopen, checkFieldsAfterReopen},
		{"Extremes", "SUBSTRATE-STORE-001", 0, checkExtremes},
		{"RowOrder", "SUBSTRATE-OUTBOX-007", 0, checkRowOrder},
		{"RowPut", "SUBSTRATE-OUTBOX-003", 0, checkRowPut},
		{"CountersOutliveRows", "SUBSTRATE-OUTBOX-007", 0, checkCounters},
		{"CountersAfterReopen", "SUBSTRATE-OUTBOX-007", needsReopen, checkCountersAfterReopen},
		{"Sent", "SUBSTRATE-OUTBOX-008", 0, checkSent},
		{"PartsInOrder", "SUBSTRATE-DEDUPE-007", 0, checkPartsInOrder},
		{"Ledger", "SUBSTRATE-DEDUPE-002", 0, checkLedger},
		{"LedgerAfterReopen", "SUBSTRATE-DEDUPE-002", needsReopen, checkLedgerAfterReopen},
		{"LedgerKeepsTheFirst", "SUBSTRATE-DEDUPE-003", 0, checkLedgerKeepsTheFirst},
		{"LedgerKeys", "SUBSTRATE-DEDUPE-001", 0, checkLedgerKeys},
		{"LedgerSize", "SUBSTRATE-DEDUPE-002", 0, checkLedgerSize},
		{"LedgerRace", "SUBSTRATE-DEDUPE-003", 0, checkLedgerRace},
		{"Expire", "SUBSTRATE-DEDUPE-003", 0, checkExpire},
		{"ExpireLimit", "SUBSTRATE-DEDUPE-003", 0, checkExpireLimit},
		{"ExpireObjects", "SUBSTRATE-FINALITY-009", 0, checkExpireObjects},
		{"Inbox", "SUBSTRATE-OBJ-008", 0, checkInbox},
		{"InboxAfterReopen", "SUBSTRATE-OBJ-008", needsReopen, checkInboxAfterReopen},
		{"LastN", "SUBSTRATE-DEDUPE-008", 0, checkLastN},
		{"Objects", "SUBSTRATE-OBJ-007", 0, checkObjects},
		{"CopiesOfBatch", "SUBSTRATE-STORE-008", 0, checkCopiesOfBatch},
		{"CopiesOfState", "SUBSTRATE-STORE-008", 0, checkCopiesOfState},
		{"ReadingChangesNothing", "SUBSTRATE-STORE-006", 0, checkReadingChangesNothing},
		{"Peers", "SUBSTRATE-STORE-005", 0, checkPeers},
		{"PeerNames", "SUBSTRATE-STORE-005", 0, checkPeerNames},
		{"Large", "SUBSTRATE-LIMIT-001", 0, checkLarge},
		{"Closed", "SUBSTRATE-STORE-008", 0, checkClosed},
		{"FailedBatch", "SUBSTRATE-DEDUPE-007", needsSabotage, checkFailedBatch},
		{"DurableSurvivesCrash", "SUBSTRATE-DEDUPE-007", needsReopen | needsCrash, checkCrash},
		{"Concurrent", "SUBSTRATE-DEDUPE-007", 0, checkConcurrent},
		{"ReadersSeeWholeBatches", "SUBSTRATE-DEDUPE-007", 0, checkReaders},
		{"Twin", "SUBSTRATE-STORE-001", 0, checkTwin},
	}
}
