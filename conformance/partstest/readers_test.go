package partstest

import (
	"slices"
	"sync"
	"testing"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
)

func readerVariants() (all []variant) {
	add := func(trait string, unordered bool, fault partlaw.Fault, calls int) {
		c := QueuesContract{Policy: Unbounded, Unordered: unordered, BlockingReader: true, Concurrent: true}
		factory := func(testing.TB) Queues {
			l := &lists{trait: trait}
			l.changed = sync.NewCond(&l.mu)
			return l
		}
		all = append(all, variant{"unbounded/" + trait, factory, c.tester(factory), fault, calls})
	}
	add("plain", false, legal, 0)
	add("newest first", true, legal, 0)
	add("newest first", false, queuemodel.Lost, 4)
	add("holds 1000", false, queuemodel.Lost, 2004)
	add("waits for earlier subscribers", true, queuemodel.LostBeside, 4)
	add("publish wakes nobody", false, queuemodel.NotWoken, 6)
	add("publish wakes one", false, queuemodel.NotWoken, 11)
	add("close wakes nobody", false, queuemodel.LeftWaiting, 6)
	add("always waits", false, queuemodel.NotWoken, 9)

	for _, policy := range []Policy{Evict, DropOldest, Block} {
		for _, c := range []QueuesContract{{Cap: 1}, {Cap: 4}, {Cap: 0}} {
			c.Policy, c.BlockingReader = policy, true
			factory := func(t testing.TB) Queues { return newHub(t, "", c) }
			if c.Cap > 0 || policy == Block {
				all = append(all, variant{string(policy) + "/channel that is waited for", factory, c.tester(factory), legal, 0})
			}
		}
	}
	return all
}

// lists are queues without a cap, whose readers wait on one condition.
type lists struct {
	trait   string
	mu      sync.Mutex
	changed *sync.Cond
	open    []*list
}

type list struct {
	*lists
	events []string
	closed bool
}

func (l *lists) Subscribe() (Subscriber, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open = append(l.open, &list{lists: l})
	return l.open[len(l.open)-1], nil
}

func (l *lists) Publish(data string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.open {
		if l.trait != "holds 1000" || len(s.events) < 1000 {
			s.events = append(s.events, data)
		}
	}
	switch l.trait {
	case "publish wakes nobody":
	case "publish wakes one":
		l.changed.Signal()
	default:
		l.changed.Broadcast()
	}
	return nil
}

func (s *list) take() (data string, ended bool) {
	switch last := len(s.events) - 1; {
	case last < 0, s.trait == "waits for earlier subscribers" && !s.closed && len(s.open[0].events) > last && s.open[0] != s:
		return "", s.closed
	case s.trait == "newest first":
		data, s.events = s.events[last], s.events[:last]
	default:
		data, s.events = s.events[0], s.events[1:]
	}
	return data, false
}

func (s *list) Poll() (string, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.take()
}

func (s *list) Next() (string, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.trait == "always waits" {
		s.changed.Wait()
	}
	for len(s.events) == 0 && !s.closed {
		s.changed.Wait()
	}
	return s.take()
}

func (s *list) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	s.open = slices.DeleteFunc(s.open, func(other *list) bool { return other == s })
	if s.trait != "close wakes nobody" {
		s.changed.Broadcast()
	}
}
