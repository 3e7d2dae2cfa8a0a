// Package queuemodel judges subscriber queues: a publisher's events, fanned out to one queue for each subscriber.
//
// This package serves Assay's suites, and those who want to study the model. To check your code against the model, use partstest.
//
// What a queue holds cannot be seen, and events may be in flight beside it. The model therefore judges in retrospect: once a subscriber
// has read past an event, it is known how many events that subscriber held when the event was published.
//
// To learn the size and policy of a queue behind a network, start with Contract{InFlight: Unbounded} and read [Subscriber.Observed].
package queuemodel

import (
	"fmt"
	"slices"

	"github.com/assay/assay/model/partlaw"
)

// A Policy says what happens to an event for a full queue.
type Policy string

// The policies.
const (
	Unknown    Policy = "" // any but Block
	Evict      Policy = "evict"
	DropOldest Policy = "drop-oldest"
	DropNewest Policy = "drop-newest"
	Block      Policy = "block"
	Grow       Policy = "unbounded" // no queue is ever full, whatever the Cap
)

// Unbounded is the InFlight of a queue behind buffers of unknown size, such as those of a socket.
const Unbounded = 1 << 30

// A Contract says that the policy applies once a subscriber has between Cap and Cap+InFlight unread events.
type Contract struct {
	Cap            int
	InFlight       int
	Policy         Policy
	MaxSubscribers int // 0: no limit
	// Unordered, under Grow, lets a subscriber get its events in any order.
	Unordered bool
}

// The faults of subscriber queues. Those with the same ID differ only in whether there was another subscriber.
var (
	Lost         = partlaw.Fault{ID: "lost", Law: partlaw.QueueDelivery, Headline: "Skips an event although the queue had room"}
	LostBeside   = partlaw.Fault{ID: "lost", Law: partlaw.QueueIsolation, Headline: "Skips an event for one of several subscribers, whose queue had room"}
	Ended        = partlaw.Fault{ID: "ended", Law: partlaw.QueueDelivery, Headline: "Ends a subscription whose queue had room"}
	EndedBeside  = partlaw.Fault{ID: "ended", Law: partlaw.QueueIsolation, Headline: "Ends one of several subscriptions, whose queue had room"}
	Changed      = partlaw.Fault{ID: "changed", Law: partlaw.QueueDelivery, Headline: "Delivers an event that was not published during the subscription"}
	Disordered   = partlaw.Fault{ID: "disordered", Law: partlaw.QueueDelivery, Headline: "Delivers events twice or out of order"}
	OverCap      = partlaw.Fault{ID: "over-cap", Law: partlaw.QueuePolicy, Headline: "Accepts more events for a subscriber than its cap"}
	WrongPolicy  = partlaw.Fault{ID: "wrong-policy", Law: partlaw.QueuePolicy, Headline: "Does not follow its policy when a queue is full"}
	Blocks       = partlaw.Fault{ID: "blocks", Law: partlaw.QueuePolicy, Headline: "Blocks the publisher where its policy does not"}
	AfterLeaving = partlaw.Fault{ID: "after-leaving", Law: partlaw.QueueLeaving, Headline: "Goes on queueing for a subscriber that has left"}
	Refused      = partlaw.Fault{ID: "refused", Law: partlaw.QueueLeaving, Headline: "Refuses a subscriber although a slot is free"}
	NotWoken     = partlaw.Fault{ID: "not-woken", Law: partlaw.QueueDelivery, Headline: "Leaves a reader waiting although an event is there"}
	LeftWaiting  = partlaw.Fault{ID: "left-waiting", Law: partlaw.QueueLeaving, Headline: "Leaves a reader waiting after its subscription is closed"}
	OverLimit    = partlaw.Fault{ID: "over-limit", Law: partlaw.QueueLeaving, Headline: "Admits more subscribers than its limit"}
)

// Queues is the history of one publisher and its subscribers.
type Queues struct {
	Contract Contract // may be changed at any time, as sizes are learnt
	Reached  partlaw.Reached

	events    []string
	positions map[string]int
	open      []*Subscriber
	admitted  int
	blocked   bool
	changes   int // counts the calls that may let a blocked publisher go on
	overflow  int // the number of events when a queue first overflowed; 0 if none has
}

// New returns the model of queues without subscribers.
func New(c Contract) *Queues {
	if c.Policy == Grow {
		c.Cap = Unbounded
	}
	return &Queues{Contract: c, Reached: partlaw.Reached{}, positions: map[string]int{}}
}

// Subscribe records that a subscriber was admitted. It is owed the events that are published from now on.
func (q *Queues) Subscribe() (*Subscriber, *partlaw.Violation) {
	attached := 0
	for _, other := range q.open {
		if !other.mayBeEvicted() {
			attached++
		}
	}
	limit := q.Contract.MaxSubscribers
	if limit > 0 && q.admitted >= limit {
		q.Reached[partlaw.QueueLeaving] = true
	}
	s := &Subscriber{queues: q, first: len(q.events), next: len(q.events), emptyAt: -1}
	if q.Contract.Unordered {
		s.early = map[int]bool{}
	}
	q.open = append(q.open, s)
	q.admitted++
	if limit > 0 && attached >= limit {
		return s, OverLimit.With("a refusal", fmt.Sprintf("%d subscribers at once", attached+1))
	}
	return s, nil
}

// Refuse judges the refusal of a subscriber. One that was evicted may hold its slot until it leaves.
func (q *Queues) Refuse(reason string) *partlaw.Violation {
	if limit := q.Contract.MaxSubscribers; limit > 0 && len(q.open) >= limit {
		return nil
	}
	return Refused.With(fmt.Sprintf("a subscription, as %d are open", len(q.open)), fmt.Sprintf("the error %.200q", reason))
}

// Publish records the start of a publish. No two events may have the same data.
func (q *Queues) Publish(data string) {
	q.positions[data] = len(q.events)
	q.events = append(q.events, data)
	q.changes++
	for _, s := range q.open {
		if s.Behind() > q.Contract.Cap {
			s.overflowed, s.full = true, true
			if q.overflow == 0 {
				q.overflow = len(q.events)
			}
		}
	}
}

// Publisher judges whether the last publish is still waiting, at a time when nothing else is going on.
func (q *Queues) Publisher(blocked bool) *partlaw.Violation {
	c := q.Contract
	q.blocked = blocked
	if blocked {
		// A publisher may wait for a full queue to empty, but then the queue has room for its event.
		waitedFor := func(s *Subscriber) bool { return s.Blocking() && s.Behind() > min(c.Cap, 1) }
		if !slices.ContainsFunc(q.open, waitedFor) {
			return Blocks.With("the publish returns", "it waits")
		}
		q.Reached[partlaw.QueuePolicy] = true
		return nil
	}
	for _, s := range q.open {
		if c.Policy == Block && s.Behind() > c.Cap+c.InFlight {
			return OverCap.With("the publish waits", fmt.Sprintf("it returned, with %d events unread", s.Behind()))
		}
	}
	return nil
}

// Blocked reports whether the last publish is waiting.
func (q *Queues) Blocked() bool { return q.blocked }
