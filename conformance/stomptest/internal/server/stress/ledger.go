package stress

import (
	"bytes"
	"fmt"
	"sync"
	"time"

	"github.com/assay/assay/model/deliverymodel"
)

// What is known of one message, as bits of one byte.
const (
	confirmed = byte(deliverymodel.Acknowledged)
	delivered = byte(deliverymodel.Delivered)
	aborted   = byte(deliverymodel.Spare)
	abandoned = aborted << 1 // a consumer got it and left without processing it
)

// An anomaly is a way in which a message can go wrong.
type anomaly int

const (
	lost anomaly = iota
	duplicated
	reordered
	corrupted
	abortedDelivered
	anomalies
)

// A ledger accounts for every message, in one byte each. Its methods are safe for concurrent use.
type ledger struct {
	mu                            sync.Mutex
	state                         [producers][]byte
	newest                        [producers]int // one more than the highest number delivered
	awaited                       int            // abandoned messages that have not come again
	restart                       [producers]int // the first number since the broker was last restarted
	counts                        [anomalies]int
	first                         [anomalies]string
	received, redelivered, faults int
	latency                       time.Duration // the longest since the last sample
}

// reserve returns the number of the first of n new messages.
func (l *ledger) reserve(producer, n int, flags byte) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	for range n {
		l.state[producer] = append(l.state[producer], flags)
	}
	return len(l.state[producer]) - n
}

func (l *ledger) confirm(producer, from, n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i := range n {
		l.state[producer][from+i] |= confirmed
	}
}

// backlog is how far a producer is ahead of its consumers.
func (l *ledger) backlog(producer int) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.state[producer]) - max(l.newest[producer], l.restart[producer])
}

// restarted exempts the messages so far from the checks of order and duplicates: a crash loses acknowledgements.
func (l *ledger) restarted() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.restart = l.sent()
}

// sent returns each producer's next number. The caller holds the lock.
func (l *ledger) sent() (next [producers]int) {
	for producer, states := range l.state {
		next[producer] = len(states)
	}
	return next
}

// lostBetween counts the lost messages among those sent between two results of sent.
func (l *ledger) lostBetween(from, to [producers]int) (n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for producer, states := range l.state {
		if l.mayBeRedelivered(producer) {
			continue
		}
		passed := l.newest[producer]
		n += bytes.Count(states[min(from[producer], passed):min(to[producer], passed)], []byte{confirmed})
	}
	return n
}

// mayBeRedelivered reports whether a producer's missing messages may be waiting for redelivery. What was in flight to a consumer
// that left is unknown, so they may for as long as any is that such a consumer is known to have got. The caller holds the lock.
func (l *ledger) mayBeRedelivered(producer int) bool {
	return producer >= steadyProducers && l.awaited > 0
}

func (l *ledger) fault() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.faults++
}

// abandon records a message that a consumer got and will not process.
func (l *ledger) abandon(producer, n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.knows(producer, n) && l.state[producer][n]&(delivered|abandoned|aborted) == 0 {
		l.state[producer][n] |= abandoned
		l.awaited++
	}
}

func (l *ledger) knows(producer, n int) bool {
	return producer >= 0 && producer < producers && n >= 0 && n < len(l.state[producer])
}

func (l *ledger) add(a anomaly, producer, n int) {
	l.counts[a]++
	if l.counts[a] == 1 && a != corrupted {
		l.first[a] = fmt.Sprintf("; the first was message %d of producer %d", n, producer)
	}
}

// deliver records a delivery. last is the consumer's own record of order; nil where consumers leave, because what they
// leave unacknowledged comes again, late.
func (l *ledger) deliver(producer, n int, latency time.Duration, last *[producers]int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.received++
	if !l.knows(producer, n) {
		l.add(corrupted, producer, n)
		return
	}
	if n < l.restart[producer] {
		last = nil
	}
	state := &l.state[producer][n]
	switch {
	case *state&aborted != 0:
		l.add(abortedDelivered, producer, n)
	case *state&delivered != 0 && last == nil:
		l.redelivered++
	case *state&delivered != 0:
		l.add(duplicated, producer, n)
	case last != nil:
		if n < last[producer] {
			l.add(reordered, producer, n)
		}
		last[producer], l.latency = n, max(l.latency, latency)
	}
	if *state&abandoned != 0 {
		l.awaited--
	}
	*state = *state&^abandoned | delivered
	l.newest[producer] = max(l.newest[producer], n+1)
}

// A balance puts each message that was sent into one of aborted, arrived, lost, unreturned, overdue and unconfirmed.
type balance struct {
	sent, confirmed int
	aborted         int
	arrived         int
	lost            int // confirmed, and a later one has arrived
	unreturned      int // not arrived, and may be waiting for redelivery
	overdue         int // confirmed, but nothing later has arrived either
	unconfirmed     int
	trailing        int // those of the unconfirmed that nothing later has passed
}

func (b balance) missing() int { return b.lost + b.unreturned + b.overdue + b.unconfirmed }

// balance counts, and records as lost each confirmed message that a later one has passed.
func (l *ledger) balance() (b balance) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.counts[lost], l.first[lost] = 0, ""
	for producer, states := range l.state {
		b.sent += len(states)
		for n, state := range states {
			b.confirmed += int(state & confirmed)
			switch fate := deliverymodel.State(state).Fate(n, l.newest[producer]); {
			case state&aborted != 0:
				b.aborted++
			case fate == deliverymodel.Arrived:
				b.arrived++
			case fate == deliverymodel.Unconfirmed:
				b.unconfirmed++
				if n >= l.newest[producer] {
					b.trailing++
				}
			case l.mayBeRedelivered(producer):
				b.unreturned++
			case fate == deliverymodel.Overdue:
				b.overdue++
			default:
				l.add(lost, producer, n)
			}
		}
	}
	b.lost = l.counts[lost]
	return b
}
