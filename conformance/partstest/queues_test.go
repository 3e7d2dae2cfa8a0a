package partstest

import (
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
)

func queueVariants() (all []variant) {
	add := func(trait string, policy Policy, fault partlaw.Fault, calls int) {
		c := QueuesContract{Cap: 4, Policy: policy, Concurrent: true}
		switch trait {
		case "has a limit", "never frees a slot", "admits one more", "eviction keeps the slot":
			c.MaxSubscribers = 3
		case "unbuffered":
			c.Cap = 0
		case "holds one":
			c.Cap = 1
		case "delivers on a timer":
			c.Delay, c.Concurrent = time.Second, false
		}
		factory := func(t testing.TB) Queues { return newHub(t, trait, c) }
		all = append(all, variant{string(policy) + "/" + trait, factory, c.tester(factory), fault, calls})
	}
	for _, policy := range []Policy{Evict, DropOldest, DropNewest, Block} {
		for _, trait := range []string{"plain", "holds one", "has a limit", "pump", "dispatcher"} {
			add(trait, policy, legal, 0)
		}
		add("holds one more", policy, queuemodel.OverCap, 11)
	}
	add("unbuffered", Block, legal, 0)
	add("discards the backlog", Evict, legal, 0)
	add("reports a full queue", DropNewest, legal, 0)
	add("delivers on a timer", DropOldest, legal, 0)

	add("holds one less", Evict, queuemodel.Ended, 9)
	add("holds one less", DropOldest, queuemodel.Lost, 6)
	add("holds one less", Block, queuemodel.Blocks, 5)
	add("drop-newest", DropOldest, queuemodel.WrongPolicy, 11)
	add("drop-oldest", DropNewest, queuemodel.WrongPolicy, 7)
	add("drop-newest", Evict, queuemodel.WrongPolicy, 11)
	add("evict", DropNewest, queuemodel.WrongPolicy, 11)
	add("block", Evict, queuemodel.Blocks, 6)
	add("drop-newest", Block, queuemodel.OverCap, 6)
	add("discards the backlog", DropOldest, queuemodel.WrongPolicy, 7)
	add("stops at a full queue", DropNewest, queuemodel.LostBeside, 13)
	add("evicts everybody", Evict, queuemodel.EndedBeside, 14)
	add("shares one queue", DropNewest, queuemodel.LostBeside, 6)
	add("delivers twice", DropNewest, queuemodel.Disordered, 4)
	add("close removes the first", DropNewest, queuemodel.LostBeside, 6)
	add("close does nothing", DropNewest, queuemodel.AfterLeaving, 4)
	add("never frees a slot", DropNewest, queuemodel.Refused, 7)
	add("eviction keeps the slot", Evict, queuemodel.Refused, 20)
	add("admits one more", DropNewest, queuemodel.OverLimit, 4)
	add("skips empty data", DropNewest, queuemodel.Lost, 5)
	add("skips repeated data", DropNewest, queuemodel.Lost, 6)
	add("keeps those who have left", DropNewest, parts.Grows, 5000)
	add("keeps what it drops", DropNewest, parts.Grows, 5000)
	add("refuses the 10001st", DropNewest, queuemodel.Refused, 20_001)
	add("loses event 65536", DropNewest, queuemodel.Lost, 131_073)
	add("closes the channel twice", Evict, parts.Panics, 7)
	add("locks again to evict", Evict, queuemodel.Blocks, 6)
	add("close waits for the publisher", Block, parts.Hangs, 7)
	add("drops under contention", DropNewest, parts.NotLinearizable, 20)
	return all
}

// A hub holds its lock while it publishes. A trait that is the name of a policy replaces that of the contract.
type hub struct {
	trait  string
	c      QueuesContract
	intake chan func()

	mu                         sync.Mutex
	queues                     []*queue
	slots, admitted, published int
	publishing                 bool
	previous                   string
	kept                       []any
}

type queue struct {
	events chan string
	left   chan struct{}
}

func newHub(t testing.TB, trait string, c QueuesContract) *hub {
	switch Policy(trait) {
	case Evict, DropOldest, DropNewest, Block:
		c.Policy = Policy(trait)
	case "holds one more":
		c.Cap++
	case "holds one less":
		c.Cap--
	case "admits one more":
		c.MaxSubscribers++
	}
	h := &hub{trait: trait, c: c}
	if trait == "dispatcher" {
		h.intake = make(chan func())
		t.Cleanup(func() { close(h.intake) })
		go func() {
			for deliver := range h.intake {
				deliver()
			}
		}()
	}
	return h
}

func (h *hub) Subscribe() (Subscriber, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.c.MaxSubscribers > 0 && h.slots >= h.c.MaxSubscribers || h.trait == "refuses the 10001st" && h.admitted == 10_000 {
		return nil, errors.New("full")
	}
	q := &queue{make(chan string, h.c.Cap), make(chan struct{})}
	h.slots++
	h.admitted++
	if h.trait == "shares one queue" && len(h.queues) > 0 {
		q.events = h.queues[0].events
	} else {
		h.queues = append(h.queues, q)
	}
	out := q.events
	if h.trait == "pump" {
		out = make(chan string)
		go q.pump(out)
	}
	return Channel(out, func(data string) string { return data }, func() { h.leave(q) }), nil
}

func (q *queue) pump(out chan<- string) {
	defer close(out)
	for data := range q.events {
		select {
		case out <- data:
		case <-q.left:
			return
		}
	}
}

func (h *hub) leave(q *queue) {
	if h.trait != "close waits for the publisher" {
		close(q.left)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.trait == "keeps those who have left" {
		h.kept = append(h.kept, q)
	}
	switch {
	case h.trait == "close does nothing":
	case h.trait == "close removes the first":
		h.queues = h.queues[1:]
	case h.trait == "closes the channel twice", slices.Contains(h.queues, q):
		h.remove(q)
	}
}

func (h *hub) remove(q *queue) {
	close(q.events)
	h.queues = slices.DeleteFunc(slices.Clone(h.queues), func(other *queue) bool { return other == q })
	if h.trait != "never frees a slot" {
		h.slots--
	}
}

func (h *hub) Publish(data string) error {
	deliver := func() { _ = h.deliver(data) }
	switch h.trait {
	case "dispatcher":
		h.intake <- deliver
		return nil
	case "delivers on a timer":
		time.AfterFunc(50*time.Millisecond, deliver)
		return nil
	case "delivers twice":
		deliver()
	}
	return h.deliver(data)
}

func (h *hub) deliver(data string) (err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.published++
	if h.publishing || h.trait == "loses event 65536" && h.published == 65_536 {
		return nil
	}
	if h.trait == "skips empty data" && data == "" || h.trait == "skips repeated data" && data == h.previous {
		return nil
	}
	h.previous = data
	if h.trait == "drops under contention" {
		h.publishing = true
		yieldUnlocked(&h.mu)
		h.publishing = false
	}
	for _, q := range h.queues {
		select {
		case q.events <- data:
			continue
		default:
		}
		switch h.trait {
		case "stops at a full queue":
			return nil
		case "reports a full queue":
			err = errors.New("full")
		case "evicts everybody":
			for _, other := range h.queues {
				h.remove(other)
			}
			return nil
		}
		h.overflow(q, data)
	}
	return err
}

func (h *hub) overflow(q *queue, data string) {
	switch h.trait {
	case "discards the backlog":
		for range h.c.Cap {
			q.dropOldest()
		}
	case "keeps what it drops":
		h.kept = append(h.kept, data)
	case "locks again to evict":
		h.leave(q)
	case "eviction keeps the slot":
		h.slots++
	}
	switch h.c.Policy {
	case Evict:
		h.remove(q)
	case DropOldest:
		q.dropOldest()
		q.events <- data
	case Block:
		select {
		case q.events <- data:
		case <-q.left:
		}
	}
}

func (q *queue) dropOldest() {
	select {
	case <-q.events:
	default:
	}
}
