package client

import (
	"context"
	"fmt"
	"time"

	"github.com/assay/assay/impl/stomp/frame"
)

// Unsubscribe ends the subscription and waits up to Timing.Receipt for the receipt. Unacknowledged messages go back to the
// server and can be acknowledged no more, so acknowledge first what has been processed.
//
// Under [AckOnTake] those are the messages that nobody has taken, and they are not handed over any more, unless they are
// from a topic that keeps nothing. In the other modes, messages that arrive before the receipt are delivered, and
// unconsumed ones can still be read with [Subscription.Next] and the like until it reports the end (STOMP-UNSUBSCRIBE-004).
// The error matches [ErrLost] if the server says that it has dropped messages of [AckAuto].
func (s *Subscription) Unsubscribe(ctx context.Context) error {
	c := s.client
	c.mu.Lock()
	over, mode := s.over, s.ack
	c.unlock()
	switch {
	case over:
		return &Error{Op: "unsubscribe", Code: Handle, Reason: "unsubscribed", Cause: s.Err()}
	case s.kept && mode == AckAuto && c.vendor.withholds():
		return s.unsubscribeCounting(ctx)
	case s.kept && mode != AckAuto && c.vendor.holdsUnsettled() && c.version > frame.V10:
		return s.unsubscribeRequeueing(ctx)
	}
	return s.unsubscribe(ctx)
}

func (s *Subscription) unsubscribe(ctx context.Context) error {
	return s.client.confirm(ctx, "unsubscribe", overhead+2*len(s.id), s.leave)
}

// unsubscribeCounting reports the messages that the server has dropped. It tells of them behind the receipt.
func (s *Subscription) unsubscribeCounting(ctx context.Context) error {
	c := s.client
	before := c.withheld()
	if err := s.unsubscribe(ctx); err != nil {
		return err
	}
	if err := c.roundTrip(ctx); err != nil {
		return err
	}
	if n := c.withheld() - before; n > 0 {
		return fmt.Errorf("stomp client: unsubscribe: %w: the server has dropped %d of %.100q that were on their way", ErrLost, n, s.destination)
	}
	return nil
}

func (c *Client) withheld() int {
	c.mu.Lock()
	defer c.unlock()
	return c.session.Withheld()
}

// unsubscribeRequeueing gives the unacknowledged messages back with NACK. A NACK before UNSUBSCRIBE would bring its message
// again, and one after it is refused, so the NACKs are in a transaction that is committed after UNSUBSCRIBE.
func (s *Subscription) unsubscribeRequeueing(ctx context.Context) error {
	c := s.client
	c.mu.Lock()
	s.stopAcknowledging()
	c.unlock()
	s.awaitLull(ctx)
	tx, err := c.Begin(ctx)
	if err != nil {
		return err
	}
	if err := s.refuseAndLeave(ctx, tx.id); err != nil {
		_ = tx.Abort(ctx) // the first error says why
		return err
	}
	return tx.end(ctx, "unsubscribe", frame.COMMIT)
}

// A message that is on its way at UNSUBSCRIBE cannot be refused, so the client first waits for a lull in the messages,
// which a full window or an empty queue brings about.
const (
	lull        = 50 * time.Millisecond
	lullTimeout = time.Second
)

// awaitLull returns when no message has come for s during a lull and a round trip, or when it gives up.
func (s *Subscription) awaitLull(ctx context.Context) {
	c := s.client
	arrived := func() uint64 {
		c.mu.Lock()
		defer c.unlock()
		return s.arrived
	}
	// The server starts on the last acknowledgements only when they get there.
	if c.roundTrip(ctx) != nil {
		return
	}
	for start := time.Now(); time.Since(start) < lullTimeout; {
		before := arrived()
		select {
		case <-time.After(lull):
		case <-ctx.Done():
			return
		}
		if c.roundTrip(ctx) != nil || arrived() == before {
			return
		}
	}
}

// refuseAndLeave sends a NACK in the transaction for each unacknowledged message, and then UNSUBSCRIBE.
func (s *Subscription) refuseAndLeave(ctx context.Context, transaction string) error {
	const op = "unsubscribe"
	c := s.client
	c.mu.Lock()
	defer c.unlock()
	if err := c.admit(ctx, op, overhead+2*len(s.id), c.timing.Receipt); err != nil {
		return err
	}
	defer c.push(false)
	// The broker can be configured to drop a refused message by default.
	requeue := []frame.Header{{Name: "transaction", Value: transaction}, {Name: "requeue", Value: "true"}}
	for _, message := range s.givenUp {
		s.answerUnrecorded(frame.NACK, message, requeue...)
	}
	s.givenUp = nil
	for name, staged := range c.session.Unsettled(s.id) {
		if staged {
			continue
		}
		if err := c.transmit(op, s.answer(frame.NACK, name, requeue...), false); err != nil {
			return err
		}
	}
	return s.leaveUnawaited()
}

// roundTrip returns when all that the server had sent before the call has been read. An empty transaction is the only
// request of STOMP that changes nothing.
func (c *Client) roundTrip(ctx context.Context) error {
	tx, err := c.Begin(ctx)
	if err != nil {
		return err
	}
	return tx.end(ctx, "unsubscribe", frame.ABORT)
}

// withdraw ends a subscription that nobody will read, without waiting. The caller holds the lock.
func (c *Client) withdraw(s *Subscription) {
	if c.rules == MoonSTOMP {
		return
	}
	if s.ack == AckAuto {
		// Its messages stay in the queue, since the server does not deliver them again.
		delete(c.subs, s.id)
	}
	if s.leaveUnawaited() == nil {
		c.push(false)
	}
}

// leaveUnawaited sends UNSUBSCRIBE with a receipt for which no call waits. The caller holds the lock, and calls push.
func (s *Subscription) leaveUnawaited() error {
	c := s.client
	id := c.name("assay-r")
	if err := c.compose("unsubscribe", id, s.leave); err != nil {
		return err
	}
	c.waiters.receipts[id] = new(waiter)
	return nil
}

// leave makes d the UNSUBSCRIBE of s.
func (s *Subscription) leave(d *draft) {
	d.frame.Command = frame.UNSUBSCRIBE
	d.add("id", s.id)
}
