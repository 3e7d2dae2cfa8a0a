// Package parts is the engine that tests a replay buffer, subscriber queues, a sequencer or a dedupe table against its model.
//
// A [Check] yields sequences of steps: from scripts, by chance, or from the quantities that the contract states. A role's player turns
// each [Step] into calls on a [Target], and hands the results to the model. Any subset of a sequence is a sequence too, which is what lets
// [Shrink] work. Package partstest plays on Go values, and partsuite through an adapter.
//
// To check a bound, the engine adds many times as many entries as the bound allows. A part fails if it then still knows nine tenths of
// them, or if its Size keeps rising, or in Go its heap or its goroutines. If a contract has both a size and a time, and time is virtual,
// the entries are also added without letting time pass, so that expiry cannot hide a size limit that does not work. For lazy removal the
// engine waits at least a minute, and at least twice the stated time.
package parts

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/assay/assay/model/dedupemodel"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
	"github.com/assay/assay/model/replaymodel"
	"github.com/assay/assay/model/sequencemodel"
)

// A Contract is what the user states of a part. Only the fields of its role are set.
type Contract struct {
	Role       *Role
	Concurrent bool
	Retryable  bool
	// StatedVolume is the field Volume: how many entries the largest sequences have; 0: MaxCount.
	StatedVolume int

	RealTime, VirtualTime bool
	Topics, SharedBudget  bool
	// OwnedResults says that the caller may keep and change the lists that it gets.
	OwnedResults bool
	// FreesAfter is the age from which an entry takes no room; 0: the part may sweep as late as it likes.
	FreesAfter time.Duration

	Replay          replaymodel.Contract
	NoticesRestarts bool

	Queues         queuemodel.Contract
	Delay          time.Duration
	BlockingReader bool

	Sequencer           sequencemodel.Contract
	IdenticalDuplicates bool

	Dedupe                 dedupemodel.Contract
	Durable, Unscoped      bool
	Releases, SurvivesKill bool
	Keys                   KeyForm
	WrapAfter              uint64

	Traits

	// Spell turns the Go name of a field into the one that the user writes.
	Spell func(field string) string
}

// MaxCount is the most events or keys of one step.
const MaxCount = 100_000

// longestHoldBack keeps short what a sequence has to push before it sees its last message.
const longestHoldBack = 10_000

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
	demand(c.StatedVolume == 0 || c.StatedVolume >= leastVolume && c.StatedVolume <= MaxCount, "Volume", "is %d, and must be from %d to %d",
		c.StatedVolume, leastVolume, MaxCount)
	demand(c.Topics || !c.SharedBudget, "SharedBudget", "needs %s", c.Spell("Topics"))
	demand(!c.RealTime || !c.VirtualTime, "RealTime", "excludes %s", c.Spell("VirtualTime"))
	r, q, s, d := c.Replay, c.Queues, c.Sequencer, c.Dedupe
	period("FreesAfter", c.FreesAfter)
	switch c.Role {
	case ReplayBuffer:
		demand(c.FreesAfter == 0 || r.Age > 0 && r.Age <= c.FreesAfter, "FreesAfter", "needs an %s that is no longer", c.Spell("Age"))
		size("Count", r.Count)
		size("Bytes", r.Bytes)
		size("Overhead", r.Overhead)
		period("Age", r.Age)
		demand(r.SignalsGaps || !r.EvictedOnly, "EvictedOnly", "needs %s", c.Spell("SignalsGaps"))
	case Queues:
		size("Cap", q.Cap)
		size("InFlight", q.InFlight)
		size("MaxSubscribers", q.MaxSubscribers)
		period("Delay", c.Delay)
		policies := []queuemodel.Policy{queuemodel.Evict, queuemodel.DropOldest, queuemodel.DropNewest, queuemodel.Block, queuemodel.Grow}
		demand(slices.Contains(policies, q.Policy), "Policy", "is %q, and must be one of %q", q.Policy, policies)
		if q.Policy == queuemodel.Grow {
			demand(q.Cap == 0, "Cap", "must be 0 under the policy %q", q.Policy)
		} else {
			demand(q.Cap != 0 || q.Policy == queuemodel.Block, "Cap", "must be at least 1 under the policy %q", q.Policy)
			demand(!q.Unordered, "Unordered", "needs the policy %q", queuemodel.Grow)
		}
	case Sequencer:
		size("Window", s.Window)
		demand(s.HoldBack >= 0 && s.HoldBack <= longestHoldBack, "HoldBack", "is %d, and must be from 0 to %d", s.HoldBack, longestHoldBack)
		demand(s.HoldBack <= 0 || uint64(s.HoldBack) < s.Accepted(), "HoldBack", "leaves no room for another message within the window")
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
		demand(c.FreesAfter == 0 || d.ForgetsAfter > 0 && d.ForgetsAfter <= c.FreesAfter, "FreesAfter", "needs a %s that is no longer", c.Spell("ForgetsAfter"))
		demand(c.Keys == AnyKeys || c.Keys == UUIDs || c.Keys == Numbers, "Keys", "is %q, and must be %q or %q", c.Keys, UUIDs, Numbers)
		size("Window", d.Window)
		if d.Window > 0 {
			demand(c.Keys == Numbers, "Window", "needs %s to be %q", c.Spell("Keys"), Numbers)
			demand(d.Capacity == 0 && d.ForgetsAfter == 0 && !c.Releases, "Window", "excludes %s, %s and %s",
				c.Spell("Capacity"), c.Spell("ForgetsAfter"), c.Spell("Releases"))
		}
		if c.WrapAfter > 0 {
			demand(d.Window > 0 && uint64(d.Window) <= c.WrapAfter/2, "WrapAfter", "needs a %s of under half of all numbers", c.Spell("Window"))
			demand(c.WrapAfter >= 7 && c.WrapAfter < 1<<56, "WrapAfter", "must be from 7 to 2^56-1; leave it out for a larger one")
		}
	}
	return errors.Join(errs...)
}

// Hint names the field that would make a fault legal, since a failure may come from a contract that says too little.
func (c Contract) Hint(f *Failure) string {
	var condition, field string
	switch {
	case f.contended && !c.Retryable:
		condition, field = "such a call has had no effect and its caller has to repeat it", "Retryable"
	case f.Fault == KeepsExpired:
		return fmt.Sprintf("What the wrapper keeps counts too. If a sweep comes later, state a longer %s.", c.Spell("FreesAfter"))
	case f.Fault == Grows && f.doubtful:
		return "What the wrapper keeps counts too."
	case c.Unfollowed && f.Fault == dedupemodel.NeverExpires:
		condition, field = "the table reads a clock that the test does not move", "RealTime"
	case f.topics > 1 && !c.SharedBudget && (f.Fault == replaymodel.Lost || f.Fault == queuemodel.Blocks || f.Law == partlaw.QueueDelivery && f.Fault != queuemodel.Changed):
		condition, field = "all topics share the limits", "SharedBudget"
	case f.Fault == replaymodel.UnknownCursor:
		condition, field = "only evicted ids get a gap", "EvictedOnly"
	case f.Fault == queuemodel.OverCap:
		condition, field = "events also wait outside the queue", "InFlight"
	case f.Fault == queuemodel.Refused && c.Queues.MaxSubscribers == 0:
		condition, field = "there is a limit", "MaxSubscribers"
	case f.ID == queuemodel.Lost.ID && c.Queues.Policy == queuemodel.Grow && !c.Queues.Unordered:
		condition, field = "events may overtake each other", "Unordered"
	case f.Fault == replaymodel.Lost && c.Replay.Bytes > 0:
		condition, field = "an event counts for more bytes than its data", "Overhead"
	case f.Fault == sequencemodel.Withheld && len(f.Calls) == 1 && f.Calls[0].Text.Value != "":
		condition, field = "a message waits for later ones by design", "HoldBack"
	case f.Fault == sequencemodel.Replaces:
		condition, field = "a duplicate always has the data of its original", "IdenticalDuplicates"
	case f.Fault == dedupemodel.Collides && len(f.Calls) == 2 && f.Calls[0].Text == f.Calls[1].Text:
		condition, field = "the table has no scopes", "Unscoped"
	case f.Fault == dedupemodel.NeverExpires && !c.Dedupe.Sliding && f.repeatsEarlier():
		condition, field = "a repeat renews its key", "Sliding"
	case f.Fault == dedupemodel.Forgets && c.Dedupe.Capacity > 0 && len(f.Calls) > c.Dedupe.Capacity+1 && !c.Dedupe.EvictsAny:
		condition, field = "a full table may evict any key", "EvictsAny"
	default:
		return ""
	}
	return fmt.Sprintf("If %s, state %s.", condition, c.Spell(field))
}

// repeatsEarlier reports whether the last call of a failure is at least the third of its kind.
func (f *Failure) repeatsEarlier() bool {
	last := f.Calls[len(f.Calls)-1]
	return len(slices.DeleteFunc(slices.Clone(f.Calls), func(c Call) bool { return c != last })) > 2
}
