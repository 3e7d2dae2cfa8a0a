package queuemodel

import (
	"fmt"
	"slices"
	"sort"

	"github.com/assay/assay/model/partlaw"
)

// Observed is what a subscriber's reads have shown of its queue.
type Observed struct {
	Held    int // the most events that waited for it at once, those in flight included
	Dropped int
	// Policy is what the last overflow looked like, if the subscriber read nothing until the publisher had stopped.
	Policy Policy
	// AfterGap counts the events since the last dropped one. Under DropOldest that is the cap, without what was in flight.
	AfterGap int
}

// A Subscriber is the history of one subscription.
type Subscriber struct {
	Observed Observed

	queues      *Queues
	first, next int          // positions of the first event that it was owed, and of the first that it has not read past
	reads       []int        // for each event that it has read, how many had been published by then
	early       map[int]bool // positions beyond next that it has read, if the order is free
	overflowed  bool         // it has been more than Cap behind
	full        bool         // and has not caught up since
	ended, left bool
	leftAt      int // the number of events when it left
	emptyAt     int // Queues.changes when it last had nothing to read
}

// Behind returns the number of published events that s has not read past.
func (s *Subscriber) Behind() int { return len(s.queues.events) - s.next - len(s.early) }

// Blocking reports whether s may be holding up the publisher, and with it the other subscribers.
func (s *Subscriber) Blocking() bool { return s.queues.Contract.Policy == Block && s.full }

// Leave records that s has unsubscribed. It may still read what was published before.
func (s *Subscriber) Leave() {
	q := s.queues
	s.left, s.leftAt = true, len(q.events)
	q.open = slices.DeleteFunc(q.open, func(other *Subscriber) bool { return other == s })
	q.changes++
}

// Receive judges the next event that s has read.
func (s *Subscriber) Receive(data string) *partlaw.Violation {
	q, c := s.queues, s.queues.Contract
	position, known := q.positions[data]
	switch {
	case s.left && known && position >= s.leftAt:
		return AfterLeaving.With("nothing that was published after it left", partlaw.List(data))
	case s.left:
		return nil
	case !known || position < s.first:
		return Changed.With(s.describeNext(), partlaw.List(data))
	case position < s.next || s.early[position]:
		return Disordered.With(s.describeNext(), partlaw.List(data))
	case s.ended:
		return WrongPolicy.With("nothing after the end of the subscription", partlaw.List(data))
	case position > s.next && c.Unordered:
		s.early[position] = true
		return nil
	case position > s.next:
		if v := s.skipTo(position, DropOldest, partlaw.List(data)); v != nil {
			return v
		}
	}
	held := s.heldAt(position) + 1
	if c.Policy != Block && held > c.Cap+c.InFlight {
		return OverCap.With(fmt.Sprintf("at most %d unread events", c.Cap+c.InFlight), fmt.Sprintf("%d, up to %s", held, partlaw.List(data)))
	}
	s.Observed.Held = max(s.Observed.Held, held)
	s.Observed.AfterGap++
	s.reads = append(s.reads, len(q.events))
	for s.next++; s.early[s.next]; s.next++ {
		delete(s.early, s.next)
	}
	s.full = s.full && s.Behind() > 0
	q.changes++
	q.Reached[partlaw.QueueDelivery] = true
	if q.overflow > 0 && s.next >= q.overflow && len(q.open) > 1 && (!s.overflowed || c.Cap == 0) {
		q.Reached[partlaw.QueueIsolation] = true
	}
	if c.Policy == Grow && !q.Reached[partlaw.QueueIsolation] {
		q.Reached[partlaw.QueueIsolation] = slices.ContainsFunc(q.open, func(other *Subscriber) bool { return other.Behind() > s.Behind()+1 })
	}
	return nil
}

// Empty judges that s has nothing to read, with nothing in flight, on a subscription that is open.
func (s *Subscriber) Empty() *partlaw.Violation {
	q := s.queues
	if s.left && len(q.events) > s.leftAt {
		q.Reached[partlaw.QueueLeaving] = true
	}
	s.emptyAt = q.changes
	holdsUp := func(other *Subscriber) bool { return other.Blocking() && other.emptyAt != q.changes }
	if s.left || s.ended || s.Behind() == 0 || slices.ContainsFunc(q.open, holdsUp) {
		return nil
	}
	return s.skipTo(len(q.events), DropNewest, "nothing")
}

// Waiting judges that a read of s blocks, at a time when nothing else is going on.
func (s *Subscriber) Waiting() *partlaw.Violation {
	const seen = "the read waits"
	expected := s.describeNext()
	switch {
	case s.left || s.ended:
		return LeftWaiting.With("the read returns", seen)
	case s.Empty() != nil:
		return NotWoken.With(expected, seen)
	}
	return nil
}

// End judges that the queues have ended the subscription. An eviction may discard what was queued.
func (s *Subscriber) End() *partlaw.Violation {
	const seen = "the end of the subscription"
	switch {
	case s.left:
		return s.Empty()
	case !s.overflowed:
		return s.blame(Ended, EndedBeside).With(s.describeNext(), seen)
	case !s.mayBeEvicted():
		return WrongPolicy.With("an open subscription, under "+string(s.queues.Contract.Policy), seen)
	}
	s.ended, s.Observed.Policy = true, Evict
	s.queues.Reached[partlaw.QueuePolicy] = true
	return nil
}

// skipTo judges that s never gets the events before a position. If the last of them could be dropped, so could the others: they are
// older, and found the queue at least as full.
func (s *Subscriber) skipTo(position int, looksLike Policy, seen string) *partlaw.Violation {
	q, c := s.queues, s.queues.Contract
	last := position - 1
	asNewest, asOldest := s.heldAt(last) >= c.Cap, len(q.events)-position >= c.Cap
	if asNewest && c.allows(DropNewest) || asOldest && c.allows(DropOldest) {
		s.Observed.Dropped += position - s.next
		s.Observed.Policy, s.Observed.AfterGap = looksLike, 0
		s.next = position
		q.Reached[partlaw.QueuePolicy] = true
		return nil
	}
	switch {
	case !s.overflowed:
		return s.blame(Lost, LostBeside).With(s.describeNext(), seen)
	case c.Policy == Evict:
		return WrongPolicy.With(s.describeNext()+" or the end of the subscription", seen)
	}
	return WrongPolicy.With(partlaw.List(q.events[last])+", which the policy keeps, or an earlier event", seen)
}

// heldAt returns how many of the events that s has read were still unread when the event at a position was published.
func (s *Subscriber) heldAt(position int) int {
	return len(s.reads) - sort.SearchInts(s.reads, position+1)
}

func (s *Subscriber) mayBeEvicted() bool { return s.overflowed && s.queues.Contract.allows(Evict) }

func (c Contract) allows(p Policy) bool { return c.Policy == p || c.Policy == Unknown }

func (s *Subscriber) blame(alone, besideOthers partlaw.Fault) partlaw.Fault {
	if s.queues.admitted > 1 {
		return besideOthers
	}
	return alone
}

func (s *Subscriber) describeNext() string {
	if s.Behind() == 0 {
		return "nothing"
	}
	return partlaw.List(s.queues.events[s.next])
}
