package partstest

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/queuemodel"
)

// Queues fan events out to one queue for each subscriber. Delivery may be asynchronous: the next call is made once all
// goroutines of the part wait.
type Queues interface {
	// Subscribe adds a subscriber for the events that are published from now on. An error is a refusal.
	Subscribe() (Subscriber, error)
	// Publish offers an event to every subscriber. It may return an error if a queue is full, or if there is none.
	Publish(data string) error
}

// A Subscriber reads one queue. [Channel] makes one of a channel.
type Subscriber interface {
	// Poll takes the next event without waiting, or returns "" if there is none. ended says that none will come any more.
	// To wrap a blocking read, give it a short timeout: time is virtual.
	Poll() (data string, ended bool)
	// Close unsubscribes. It is called once, also after an eviction and while Publish waits for this subscriber. If the part wants a
	// leaving subscriber to drain its queue, do that here. Poll may follow, and its panic is then ignored.
	Close()
}

// A Waiter is a subscriber of queues whose contract says BlockingReader. [Channel] makes one.
type Waiter interface {
	// Next waits for the next event, or for the end of the subscription.
	Next() (data string, ended bool)
}

// QueueTopics are queues whose contract says Topics.
type QueueTopics interface {
	// Topic returns the queues of a topic. Each call with the same name has the same subscribers. Subscribe may refuse an unusual name.
	Topic(name string) Queues
}

// A Policy says what happens when an event is published to a full queue.
type Policy string

// The policies.
const (
	Evict      Policy = "evict"       // the subscription ends, with or without its backlog
	DropOldest Policy = "drop-oldest" // the oldest queued event makes room
	DropNewest Policy = "drop-newest" // this subscriber does not get the event
	Block      Policy = "block"       // Publish waits until the subscriber reads or leaves
	Unbounded  Policy = "unbounded"   // there is no cap
)

// A QueuesContract describes subscriber queues. Cap and Policy are required.
type QueuesContract struct {
	// Cap is how many unread events a queue holds. It may be 0 under Block, and is 0 under Unbounded.
	Cap    int
	Policy Policy

	// InFlight is how many more events may wait for a subscriber outside its queue, as in a shared intake channel. Even if it is 0, one
	// is allowed for each goroutine that the part runs for one subscriber.
	InFlight int
	// Delay is the virtual time that passes after each call, for queues that deliver on a timer or give a slow subscriber a grace period.
	Delay time.Duration
	// MaxSubscribers is the number of subscribers beyond which Subscribe refuses; 0: it never does.
	MaxSubscribers int
	// Concurrent says that the queues are safe for concurrent use.
	Concurrent bool
	// Retryable says that a concurrent call may return an error and have no effect, as under a busy database. It is then repeated alone.
	Retryable bool

	// Unordered, under Unbounded, says that a subscriber may get its events in any order.
	Unordered bool
	// BlockingReader says that each subscriber is a [Waiter], which a publish and its Close wake.
	BlockingReader bool
	// Topics says that the queues are [QueueTopics]. A full queue of one topic then harms no other.
	Topics bool
	// SharedBudget says that a backlog of one topic may take the room of another, or block it.
	SharedBudget bool

	// Volume is how many entries the largest sequences have, for a part that is too slow for 100,000; 0: that many.
	Volume int
}

// TestQueues checks that nothing is lost below the cap, that the policy holds above it, that a slow subscriber harms no other, and that
// leaving frees a subscriber's slot.
func TestQueues(t *testing.T, newQueues func(testing.TB) Queues, c QueuesContract) {
	t.Helper()
	c.tester(newQueues).test(t)
}

// FuzzQueues checks the laws of [TestQueues] on sequences that the fuzzer chooses.
func FuzzQueues(f *testing.F, newQueues func(testing.TB) Queues, c QueuesContract) {
	f.Helper()
	c.tester(newQueues).fuzz(f)
}

// Channel returns the Subscriber of a channel, which has ended when it is closed. data returns what was published of an item.
func Channel[T any](items <-chan T, data func(T) string, unsubscribe func()) Subscriber {
	return channel[T]{items, data, unsubscribe}
}

type channel[T any] struct {
	items       <-chan T
	data        func(T) string
	unsubscribe func()
}

func (c channel[T]) Close() { c.unsubscribe() }

func (c channel[T]) Next() (string, bool) {
	item, open := <-c.items
	if !open {
		return "", true
	}
	return c.data(item), false
}

func (c channel[T]) Poll() (string, bool) {
	select {
	case item, open := <-c.items:
		if !open {
			return "", true
		}
		return c.data(item), false
	default:
		return "", false
	}
}

func (c QueuesContract) tester(newQueues func(testing.TB) Queues) *tester {
	return newTester(newQueues, callQueues, parts.Contract{
		Role: parts.Queues, Concurrent: c.Concurrent, Retryable: c.Retryable, StatedVolume: c.Volume, Delay: c.Delay,
		BlockingReader: c.BlockingReader, Topics: c.Topics, SharedBudget: c.SharedBudget,
		Queues: queuemodel.Contract{
			Cap: c.Cap, Policy: queuemodel.Policy(c.Policy), InFlight: c.InFlight, MaxSubscribers: c.MaxSubscribers, Unordered: c.Unordered,
		},
	})
}

func callQueues(root Queues) parts.Instance {
	var (
		subscribers sync.Map
		topic       atomic.Pointer[Queues] // a publish that blocks has read it on another goroutine
	)
	topic.Store(&root)
	return func(call parts.Call) (result parts.Result) {
		switch q := *topic.Load(); call.Method {
		case parts.Topic:
			topic.Store(new(root.(QueueTopics).Topic(call.Text.Value)))
		case parts.Wait:
			s, _ := subscribers.Load(call.Number)
			waiter, waits := s.(Waiter)
			if !waits {
				return parts.Result{Error: fmt.Sprintf("the contract says BlockingReader, but %T has no method Next() (string, bool)", s)}
			}
			result.Data, result.Ended = waiter.Next()
		case parts.Publish:
			result.Error = parts.ErrorText(q.Publish(call.Text.Value))
		case parts.Subscribe:
			s, err := q.Subscribe()
			if err == nil {
				subscribers.Store(call.Number, s)
			}
			result.Error = parts.ErrorText(err)
		case parts.Poll:
			s, _ := subscribers.Load(call.Number)
			result.Data, result.Ended = s.(Subscriber).Poll()
		case parts.Close:
			if s, admitted := subscribers.Load(call.Number); admitted {
				s.(Subscriber).Close()
			}
		}
		return result
	}
}
