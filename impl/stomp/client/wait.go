package client

import (
	"context"
	"time"
)

// DefaultWait is the usual time to wait for an event.
const DefaultWait = 5 * time.Second

// Wait consumes and returns the first event for which accept returns true, looking at queued events first and then at
// new ones. within is the timeout, 1 to 2147483647 ms. No other call receives the event. A new event is offered first
// to calls that wait for their receipt, then to the others in the order in which they began to wait (STOMP-WAIT-006,
// STOMP-WAIT-009).
//
// accept must be fast and free of side effects, and must not use the client, which is locked. If it panics on a queued
// event, Wait returns an [*Error] with reason "predicate" and nothing changes (STOMP-WAIT-011). A panic on a new event
// closes the client (STOMP-WAIT-012).
//
// Wait checks, in order: accept, within, the queued events, whether the client is closed, and whether too many calls
// are waiting (STOMP-WAIT-014). A timeout or the end of ctx does not close the client (STOMP-WAIT-013).
func (c *Client) Wait(ctx context.Context, within time.Duration, accept func(Event) bool) (Event, error) {
	const op = "wait"
	if accept == nil {
		// STOMP-WAIT-010
		return Event{}, argument(op, "predicate", "it is nil")
	}
	if !inRange(within) {
		return Event{}, argument(op, "timeout", "%v is outside 1ms to %v", within, longest)
	}
	w := &waiter{accept: accept, ready: make(chan struct{}, 1), until: time.Now().Add(within)}
	if e, found, err := c.waitOrTake(op, w); found || err != nil {
		return e, err
	}
	return c.await(ctx, op, w, within, func() { c.waiters.ordinary.remove(w) })
}

// waitOrTake takes an event from the queue, or registers w.
func (c *Client) waitOrTake(op string, w *waiter) (e Event, found bool, err error) {
	c.mu.Lock()
	defer c.unlock()
	for n := c.queue.first; n != nil; n = n.next {
		yes, err := ask(w.accept, n.event)
		if err != nil {
			// STOMP-WAIT-011
			return Event{}, false, err
		}
		if yes {
			c.queue.remove(n)
			if n.sub != nil {
				n.sub.owe(n.arrival())
			}
			return n.event, true, nil
		}
	}
	if err := c.mayWait(op); err != nil {
		return Event{}, false, err
	}
	c.waiters.register(w)
	c.waiters.ordinary.add(w)
	c.recall()
	c.acknowledgeTaken()
	c.ringBy(w.until)
	return Event{}, false, nil
}

// mayWait returns an error if the client is closed or has no room for a waiter. The caller holds the lock.
func (c *Client) mayWait(op string) error {
	if c.over() {
		return c.closed(op)
	}
	// STOMP-WAIT-004
	if c.waiters.n >= c.limits.Waiters {
		return argument(op, "waiters", "limit %d, found %d", c.limits.Waiters, c.waiters.n+1)
	}
	return nil
}
