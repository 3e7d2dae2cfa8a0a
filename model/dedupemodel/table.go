// Package dedupemodel judges a dedupe table: a set of keys that tells the first claim of a key from its repeats.
//
// This package serves Assay's suites, and those who want to study the model. To check your code against the model, use partstest.
package dedupemodel

import (
	"fmt"
	"strconv"
	"time"

	"github.com/assay/assay/model/partlaw"
)

// A Contract says for how long a key is known. A limit of zero is none.
type Contract struct {
	Retention    time.Duration // a younger key is known
	ForgetsAfter time.Duration // an older key is not
	Sliding      bool          // a repeat makes a key young again
	// Capacity promises a key until that many other keys have been claimed or repeated since its first claim. Both FIFO and LRU do so.
	Capacity int
	// EvictsAny says that a full table may evict any key for a new one.
	EvictsAny bool
	// Window says that ids are numbers, of which the table tells apart only that many, up to the highest of their scope. It takes an older
	// number for a repeat if it may be one. Use [Table.ClaimNumber].
	Window int
}

// A Key is an id within a scope, such as a peer or a tenant.
type Key struct{ Scope, ID string }

// The faults of a dedupe table. Those with the same ID differ only in whether the table was reopened.
var (
	Forgets         = partlaw.Fault{ID: "forgets", Law: partlaw.DedupeRepeat, Headline: "Forgets a key that it promises to know"}
	ForgetsOnReopen = partlaw.Fault{ID: "forgets", Law: partlaw.DedupeReopen, Headline: "Forgets a key after it is reopened"}
	Collides        = partlaw.Fault{ID: "collides", Law: partlaw.DedupeDistinct, Headline: "Takes a new key for a repeat"}
	NeverExpires    = partlaw.Fault{ID: "never-expires", Law: partlaw.DedupeExpiry, Headline: "Knows a key that it promises to have forgotten"}
	NotReleased     = partlaw.Fault{ID: "not-released", Law: partlaw.DedupeExpiry, Headline: "Takes a key that was released for a repeat"}
)

// A Table is the history of one dedupe table.
type Table struct {
	Reached partlaw.Reached
	Aged    time.Duration // the greatest age at which a key had to be known

	contract Contract
	entries  map[Key]*entry
	highest  map[string]uint64 // by scope
	now      time.Duration
	claims   int // claims are numbered from 1
	reopened int // the last claim before the last reopen
	// uses has the entry of each claim after the one numbered evicted. distinct counts their keys, and is at most Capacity.
	uses     []*entry
	evicted  int
	distinct int
}

type entry struct {
	won, used       int           // the claim that last came first, and the latest claim
	promised, fresh time.Duration // from when Retention and ForgetsAfter count
	released        bool
}

// New returns the model of an empty table.
func New(c Contract) *Table {
	return &Table{Reached: partlaw.Reached{}, contract: c, entries: map[Key]*entry{}, highest: map[string]uint64{}}
}

// Advance lets time pass.
func (t *Table) Advance(d time.Duration) { t.now += d }

// SetTime sets the clock. It may go back, since the bounds of real calls overlap.
func (t *Table) SetTime(now time.Duration) { t.now = now }

// Promises reports whether the table has to know a key now.
func (t *Table) Promises(key Key) bool {
	e, seen := t.entries[key]
	return seen && t.promises(e)
}

func (t *Table) promises(e *entry) bool {
	return !e.released && e.won > t.evicted && (t.contract.Retention == 0 || t.now-e.promised < t.contract.Retention)
}

// Release records that the claim of a key was given up, so that the key is new again.
func (t *Table) Release(key Key) {
	if e, seen := t.entries[key]; seen {
		e.released = true
	}
}

// ClaimNumber is [Table.Claim] under a Window. position is the number as it would be without a wrap-around.
func (t *Table) ClaimNumber(scope string, position uint64, first bool, took time.Duration) *partlaw.Violation {
	key := Key{scope, strconv.FormatUint(position, 10)}
	if !first && t.BeforeWindow(scope, position) {
		t.now += took
		return nil
	}
	t.highest[scope] = max(t.highest[scope], position)
	return t.Claim(key, first, took)
}

// BeforeWindow reports whether a number is so old that the table may refuse it unseen.
func (t *Table) BeforeWindow(scope string, position uint64) bool {
	return t.contract.Window > 0 && position+uint64(t.contract.Window) <= t.highest[scope]
}

// Reopen records that a durable table was closed or killed, and opened again.
func (t *Table) Reopen() { t.reopened = t.claims }

// Full reports whether the table may be at its capacity.
func (t *Table) Full() bool { return t.contract.Capacity > 0 && len(t.entries) >= t.contract.Capacity }

// Claim judges whether a claim of a key was taken for the first. If the call took time, the table may have read its clock at either end.
func (t *Table) Claim(key Key, first bool, took time.Duration) *partlaw.Violation {
	start := t.now
	t.now += took
	e, seen := t.entries[key]
	switch {
	case seen:
		if v := t.repeat(e, first, start); v != nil {
			return v
		}
	case !first:
		return Collides.With("a first claim", "a repeat")
	default:
		e = &entry{}
		t.entries[key] = e
		if len(t.entries) == 2 {
			t.Reached[partlaw.DedupeDistinct] = true
		}
	}
	t.claims++
	if first {
		e.won, e.promised, e.fresh, e.released = t.claims, start, t.now, false
	}
	t.use(e, first)
	return nil
}

func (t *Table) repeat(e *entry, first bool, start time.Duration) *partlaw.Violation {
	c := t.contract
	switch age := t.now - e.promised; {
	case e.released:
		t.Reached[partlaw.DedupeExpiry] = true
		if !first {
			return NotReleased.With("a first claim", "a repeat")
		}
	case t.promises(e):
		t.Aged = max(t.Aged, age)
		fault := Forgets
		if e.won <= t.reopened {
			fault = ForgetsOnReopen
		}
		t.Reached[fault.Law] = true
		if first {
			return fault.With(fmt.Sprintf("a repeat (age of the key: %v; claims since: %d)", age, t.claims-e.won), "a first claim")
		}
		if c.Sliding {
			e.promised = start
		}
	case c.ForgetsAfter > 0 && start-e.fresh > c.ForgetsAfter:
		t.Reached[partlaw.DedupeExpiry] = true
		if !first {
			return NeverExpires.With(fmt.Sprintf("a first claim (age of the key: %v)", start-e.fresh), "a repeat")
		}
	}
	if c.Sliding {
		e.fresh = t.now
	}
	return nil
}

// use ends the promise for the keys that the latest claim may have pushed out.
func (t *Table) use(e *entry, first bool) {
	switch c := t.contract; {
	case c.Capacity == 0:
	case c.EvictsAny:
		if first && len(t.entries) > c.Capacity {
			t.evicted = t.claims - 1
		}
	default:
		if e.used <= t.evicted {
			t.distinct++
		}
		e.used = t.claims
		t.uses = append(t.uses, e)
		for t.distinct > c.Capacity {
			t.evicted++
			if t.uses[0].used == t.evicted {
				t.distinct--
			}
			t.uses = t.uses[1:]
		}
	}
}
