package partstest

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
	"github.com/assay/assay/model/replaymodel"
)

func topicVariants() (all []variant) {
	addBuffer := func(trait string, shared bool, fault partlaw.Fault, calls int) {
		c := ReplayContract{Count: 8, SignalsGaps: true, Topics: true, SharedBudget: shared, Concurrent: true}
		factory := func(testing.TB) ReplayBuffer { return stream{log: &eventLog{trait: trait}} }
		all = append(all, variant{"topics/" + trait, factory, c.tester(factory), fault, calls})
	}
	addBuffer("plain", false, legal, 0)
	addBuffer("refuses odd names", false, legal, 0)
	addBuffer("one ring", true, legal, 0)
	addBuffer("one ring", false, replaymodel.Lost, 14)
	addBuffer("reads by prefix", false, replaymodel.Changed, 7)

	addQueues := func(trait string, policy Policy, shared bool, fault partlaw.Fault, calls int) {
		c := QueuesContract{Cap: 2, Policy: policy, Topics: true, SharedBudget: shared, Concurrent: true}
		factory := func(t testing.TB) Queues { return &exchange{t: t, trait: trait, c: c, hubs: map[string]*hub{}} }
		all = append(all, variant{string(policy) + "/topics/" + trait, factory, c.tester(factory), fault, calls})
	}
	addQueues("plain", Evict, false, legal, 0)
	addQueues("plain", Block, false, legal, 0)
	addQueues("one publisher at a time", Block, true, legal, 0)
	addQueues("one publisher at a time", Block, false, queuemodel.Blocks, 9)
	addQueues("folds case", DropNewest, false, queuemodel.Changed, 8)
	return all
}

type loggedEvent struct {
	Event
	topic string
}

// An eventLog numbers the events of all topics with one counter.
type eventLog struct {
	trait  string
	mu     sync.Mutex
	events []loggedEvent
	last   int
}

type stream struct {
	log  *eventLog
	name string
}

func (s stream) Topic(name string) ReplayBuffer { return stream{s.log, name} }

func (s stream) Append(data string) (string, error) {
	l := s.log
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.trait == "refuses odd names" && strings.ContainsAny(s.name, "/:") {
		return "", errors.New("invalid name")
	}
	l.last++
	l.events = append(l.events, loggedEvent{Event{strconv.Itoa(l.last), data}, s.name})
	var counted []int
	for i, e := range l.events {
		if e.topic == s.name || l.trait == "one ring" {
			counted = append(counted, i)
		}
	}
	if len(counted) > 8 {
		l.events = slices.Delete(l.events, counted[0], counted[0]+1)
	}
	return strconv.Itoa(l.last), nil
}

func (s stream) After(id string) (events []Event, gap bool, _ error) {
	l := s.log
	l.mu.Lock()
	defer l.mu.Unlock()
	gap = true
	for _, e := range l.events {
		if e.topic != s.name && (l.trait != "reads by prefix" || !strings.HasPrefix(e.topic, s.name)) {
			continue
		}
		if events = append(events, e.Event); e.ID == id {
			events, gap = nil, false
		}
	}
	return events, gap, nil
}

// An exchange has a hub for each topic, and is itself no queues.
type exchange struct {
	Queues
	t     testing.TB
	trait string
	c     QueuesContract
	hubs  map[string]*hub
	turn  chan struct{}
}

func (e *exchange) Topic(name string) Queues {
	if e.trait == "folds case" {
		name = strings.ToLower(name)
	}
	if e.hubs[name] == nil {
		e.hubs[name] = newHub(e.t, "", e.c)
	}
	if e.trait != "one publisher at a time" {
		return e.hubs[name]
	}
	if e.turn == nil {
		e.turn = make(chan struct{}, 1)
	}
	return takingTurns{e.hubs[name], e.turn}
}

type takingTurns struct {
	*hub
	turn chan struct{}
}

func (q takingTurns) Publish(data string) error {
	q.turn <- struct{}{}
	defer func() { <-q.turn }()
	return q.hub.Publish(data)
}
