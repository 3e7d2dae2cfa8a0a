// Package parts is the engine that tests a replay buffer, subscriber queues, a sequencer or a dedupe table against its model.
//
// A [Check] yields sequences of steps. A role's player turns each [Step] into calls on a [Target], and hands the results to the model.
// Any subset of a sequence is a sequence too, which is what lets [Shrink] work. Package partstest plays on Go values, and partsuite
// through an adapter.
package parts

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/assay/assay/model/dedupemodel"
	"github.com/assay/assay/model/queuemodel"
	"github.com/assay/assay/model/replaymodel"
	"github.com/assay/assay/model/sequencemodel"
)

// A Contract is what the user states of a part. Only the fields of its role are set.
type Contract struct {
	Role       *Role
	Concurrent bool
	Retryable  bool

	Replay replaymodel.Contract

	Queues queuemodel.Contract
	Delay  time.Duration

	Sequencer           sequencemodel.Contract
	IdenticalDuplicates bool

	Dedupe            dedupemodel.Contract
	Durable, Unscoped bool

	// Spell turns the Go name of a field into the one that the user writes.
	Spell func(field string) string
}

// MaxCount is the most events or keys of one step.
const MaxCount = 100_000

// maxTime keeps the time that a sequence adds up within a time.Duration.
const maxTime = 366 * 24 * time.Hour

// Timed reports whether the contract speaks of time.
func (c Contract) Timed() bool { return c.Replay.Age > 0 || c.Dedupe.Retention > 0 }

// Validate returns what is wrong with the contract.
func (c Contract) Validate() error {
	var errs []error
	demand := func(ok bool, field, format string, args ...any) {
		if !ok {
			errs = append(errs, fmt.Errorf("%s %s", c.Spell(field), fmt.Sprintf(format, args...)))
		}
	}
	size := func(field string, n int) { demand(n >= 0 && n <= 1<<30, field, "is %d, and must be from 0 to 2^30", n) }
	period := func(field string, d time.Duration) {
		demand(d >= 0 && d <= maxTime && d%time.Millisecond == 0, field, "is %v, and must be whole milliseconds from 0 to 366 days", d)
	}
	demand(c.Concurrent || !c.Retryable, "Retryable", "needs %s", c.Spell("Concurrent"))
	r, q, s, d := c.Replay, c.Queues, c.Sequencer, c.Dedupe
	switch c.Role {
	case ReplayBuffer:
		size("Count", r.Count)
		size("Bytes", r.Bytes)
		size("Overhead", r.Overhead)
		period("Age", r.Age)
	case Queues:
		size("Cap", q.Cap)
		size("InFlight", q.InFlight)
		size("MaxSubscribers", q.MaxSubscribers)
		period("Delay", c.Delay)
		policies := []queuemodel.Policy{queuemodel.Evict, queuemodel.DropOldest, queuemodel.DropNewest, queuemodel.Block}
		demand(slices.Contains(policies, q.Policy), "Policy", "is %q, and must be one of %q", q.Policy, policies)
		demand(q.Cap != 0 || q.Policy == queuemodel.Block, "Cap", "must be at least 1, unless the policy is to block")
	case Sequencer:
		size("Window", s.Window)
		if s.WrapAfter > 0 {
			demand(s.First <= s.WrapAfter, "First", "is above %s", c.Spell("WrapAfter"))
			demand(s.Accepted()-1 <= s.WrapAfter/2, "Window", "is over half of all numbers, so a duplicate cannot be told from a new message")
		} else {
			demand(s.First <= math.MaxInt64, "First", "is so high that numbers may wrap around: state %s", c.Spell("WrapAfter"))
		}
	case DedupeTable:
		size("Capacity", d.Capacity)
		period("Retention", d.Retention)
		period("ForgetsAfter", d.ForgetsAfter)
		demand(d.ForgetsAfter == 0 || d.Retention > 0 && d.Retention <= d.ForgetsAfter, "ForgetsAfter", "needs a %s that is no longer", c.Spell("Retention"))
	}
	return errors.Join(errs...)
}

// Hint names the field that would make a fault legal, since a failure may come from a contract that says too little.
func (c Contract) Hint(f *Failure) string {
	var condition, field string
	switch {
	case f.contended && !c.Retryable:
		condition, field = "such a call has had no effect and its caller has to repeat it", "Retryable"
	case f.Fault == queuemodel.OverCap:
		condition, field = "events also wait outside the queue", "InFlight"
	case f.Fault == queuemodel.Refused && c.Queues.MaxSubscribers == 0:
		condition, field = "there is a limit", "MaxSubscribers"
	case f.Fault == replaymodel.Lost && c.Replay.Bytes > 0:
		condition, field = "an event counts for more bytes than its data", "Overhead"
	case f.Fault == sequencemodel.Replaces:
		condition, field = "a duplicate always has the data of its original", "IdenticalDuplicates"
	case f.Fault == dedupemodel.Collides && len(f.Calls) == 2 && f.Calls[0].Text == f.Calls[1].Text:
		condition, field = "the table has no scopes", "Unscoped"
	case f.Fault == dedupemodel.NeverExpires && !c.Dedupe.Sliding:
		condition, field = "a repeat renews its key", "Sliding"
	case f.Fault == dedupemodel.Forgets && c.Dedupe.Capacity > 0 && len(f.Calls) > c.Dedupe.Capacity+1 && !c.Dedupe.EvictsAny:
		condition, field = "a full table may evict any key", "EvictsAny"
	default:
		return ""
	}
	return fmt.Sprintf("If %s, state %s.", condition, c.Spell(field))
}
