package socket

import (
	"context"
	"sync"
)

// A queue holds the messages waiting to be written to one connection. It has a single consumer.
type queue struct {
	most, mostOctets int
	wake             chan struct{}

	mu       sync.Mutex
	messages [][]byte
	octets   int
	last     bool // finish was called
}

func newQueue(most, mostOctets int) *queue {
	return &queue{most: most, mostOctets: mostOctets, wake: make(chan struct{}, 1)}
}

// put adds a message, and reports false if the queue is full. After finish it drops the message and reports true.
func (q *queue) put(octets []byte) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.last {
		return true
	}
	if len(q.messages) >= q.most || q.octets+len(octets) > q.mostOctets {
		return false
	}
	q.messages = append(q.messages, octets)
	q.octets += len(octets)
	q.notify()
	return true
}

func (q *queue) notify() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

// finish closes the queue. next still returns the remaining messages, unless drop is set.
func (q *queue) finish(drop bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.last = true
	if drop {
		q.messages, q.octets = nil, 0
	}
	q.notify()
}

// next waits for a message. It reports false when the queue is finished and empty, or ctx ends.
func (q *queue) next(ctx context.Context) ([]byte, bool) {
	for {
		q.mu.Lock()
		if len(q.messages) > 0 {
			octets := q.messages[0]
			q.messages[0], q.messages = nil, q.messages[1:]
			q.octets -= len(octets)
			q.mu.Unlock()
			return octets, true
		}
		last := q.last
		q.mu.Unlock()
		if last {
			return nil, false
		}
		select {
		case <-q.wake:
		case <-ctx.Done():
			return nil, false
		}
	}
}
