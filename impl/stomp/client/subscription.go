package client

import (
	"context"
	"io"
	"iter"
	"sync"

	"github.com/assay/assay/impl/stomp/frame"
)

// SubscribeOptions configures a subscription. The zero value uses [AckOnTake].
type SubscribeOptions struct {
	Ack AckMode
	// ID is the id of the subscription. Empty: the client generates one.
	ID string
	// Confirm waits for a receipt of SUBSCRIBE, for at most Timing.Receipt.
	Confirm bool
	// Headers are extra headers for SUBSCRIBE.
	Headers []frame.Header
}

// Subscription receives the messages of one destination. Unconsumed messages count as events of the client, against its
// limits, until the subscription ends. It is safe for concurrent use; each message goes to one caller.
type Subscription struct {
	client      *Client
	id          string
	destination string
	wire        AckMode // the mode that the server was asked for
	spellsOut   bool    // AckClient over a wire mode of AckIndividual
	kept        bool    // the server may keep unacknowledged messages after the end; see keepsMessages

	// Guarded by client.mu.
	ack         AckMode
	arrived     uint64 // how many messages have come
	first, last *node  // messages that nobody took
	waiting     list
	over        bool           // no more messages will come
	err         error          // why
	left        []*frame.Frame // messages that nobody had taken when it ended

	// For AckOnTake, and guarded by client.mu.
	owed    []arrival      // taken, and not acknowledged yet
	listed  bool           // in client.owing
	leaving bool           // about to end, so that nothing more is acknowledged
	givenUp []*frame.Frame // not taken, and to be refused with NACK

	pump    sync.Once
	channel channel
}

// Subscribe subscribes to a destination. If the wait for o.Confirm fails, Subscribe unsubscribes again; messages of
// [AckAuto] that the server has sent by then are queued for [Client.Wait].
func (c *Client) Subscribe(ctx context.Context, destination string, o SubscribeOptions) (*Subscription, error) {
	const op = "subscribe"
	if err := reserved(op, o.Headers, "id", "destination", "ack", "receipt"); err != nil {
		return nil, err
	}
	if o.Ack > AckAuto {
		return nil, argument(op, "ack-mode", "no such mode")
	}
	if o.Ack == AckOnTake && (c.rules == MoonSTOMP || c.vendor.breaksOnAck()) {
		o.Ack = AckAuto
	}
	s := &Subscription{
		client: c, id: o.ID, destination: destination,
		ack: o.Ack, wire: c.vendor.wireMode(o.Ack), kept: keepsMessages(destination, o.Headers),
	}
	s.spellsOut = o.Ack == AckClient && s.wire == AckIndividual
	o.Ack, o.Headers = s.wire, c.vendor.withWindow(s, o.Headers)
	n := overhead + bound(&frame.Frame{Headers: o.Headers}) + 2*len(o.ID) + 2*len(destination)
	form := func(d *draft) {
		if s.id == "" {
			s.id = c.name("assay-s")
		}
		d.frame.Command = frame.SUBSCRIBE
		d.add("id", s.id)
		d.add("destination", destination)
		d.add("ack", o.Ack.String())
		d.frame.Headers = append(d.frame.Headers, o.Headers...)
	}
	c.mu.Lock()
	defer c.unlock()
	if !o.Confirm {
		if err := c.admit(ctx, op, n, 0); err != nil {
			return nil, err
		}
		if err := c.compose(op, "", form); err != nil {
			return nil, err
		}
		c.subscribed(s)
		c.push(false)
		return s, nil
	}
	p := new(Pending)
	if err := c.request(ctx, op, p, n, form); err != nil {
		return nil, err
	}
	c.subscribed(s)
	c.recall()
	c.unlock()
	err := p.Wait(ctx)
	c.mu.Lock()
	if err != nil {
		c.withdraw(s)
		return nil, err
	}
	return s, nil
}

// subscribed registers s, whose SUBSCRIBE has been composed. The caller holds the lock.
func (c *Client) subscribed(s *Subscription) {
	c.subs[s.id] = s
	if s.ack == AckOnTake {
		c.session.StopRecording(s.id)
	}
}

// ID returns the id of the subscription.
func (s *Subscription) ID() string { return s.id }

// Destination returns the subscribed destination.
func (s *Subscription) Destination() string { return s.destination }

// Next returns the next message, and blocks until there is one. Once ctx is done it fails and takes no message, which
// does not end the subscription. The error is [io.EOF] once the subscription has ended and all messages are consumed.
// Any other error is the reason why the client closed, matches [ErrBacklog], or reports that too many calls are
// waiting. Messages of [AckOnTake] and [AckAuto] that had arrived when the connection failed come before that error.
func (s *Subscription) Next(ctx context.Context) (*Delivery, error) {
	d, _, err := s.next(ctx, forApplication)
	return d, err
}

// next is Next for either taker. It also reports whether the message is only lent.
func (s *Subscription) next(ctx context.Context, t taker) (d *Delivery, lent bool, err error) {
	const op = "next"
	// A consumer that is behind never waits, and would not notice otherwise.
	if s.client.rules == Standard && ctx.Err() != nil {
		return nil, false, interrupted(op, context.Cause(ctx))
	}
	c := s.client
	c.mu.Lock()
	if message, lent := s.take(t); message != nil {
		c.unlock()
		return &Delivery{subscription: s, frame: message}, lent, nil
	}
	w, err := s.wait(op, t)
	c.unlock()
	if err != nil {
		return nil, false, err
	}
	e, err := c.await(ctx, op, w, 0, func() { s.waiting.remove(w) })
	if err != nil {
		return nil, false, err
	}
	return &Delivery{subscription: s, frame: e.Frame}, w.lent, nil
}

// take returns the oldest unconsumed message, or nil, and whether it is only lent. The caller holds the lock.
func (s *Subscription) take(t taker) (message *frame.Frame, lent bool) {
	if t == forChannel {
		s.endLoan()
	}
	if n := s.first; n != nil {
		s.client.queue.remove(n)
		return n.event.Frame, s.hand(n.arrival(), t)
	}
	if s.drained() || len(s.left) == 0 {
		return nil, false
	}
	message = s.left[0]
	s.left[0], s.left = nil, s.left[1:]
	s.strand(-1)
	return message, false
}

// wait registers a call that waits for the next message, or says why none will come. The caller holds the lock.
func (s *Subscription) wait(op string, t taker) (*waiter, error) {
	c := s.client
	if s.drained() {
		return nil, s.err
	}
	if err := c.mayWait(op); err != nil {
		return nil, err
	}
	w := &waiter{ready: make(chan struct{}, 1), taker: t}
	c.waiters.register(w)
	s.waiting.add(w)
	c.recall()
	c.acknowledgeTaken()
	return w, nil
}

// Messages iterates over the messages until the subscription ends. An error is one from [Subscription.Next], and is the
// last item. Leaving the loop does not end the subscription.
func (s *Subscription) Messages(ctx context.Context) iter.Seq2[*Delivery, error] {
	return func(yield func(*Delivery, error) bool) {
		for {
			d, err := s.Next(ctx)
			if err == io.EOF {
				return
			}
			if !yield(d, err) || err != nil {
				return
			}
		}
	}
}

// Err returns nil while messages may still arrive, [io.EOF] if the subscription has ended, and otherwise the reason why
// the client closed.
func (s *Subscription) Err() error {
	s.client.mu.Lock()
	defer s.client.unlock()
	return s.err
}

// Discard drops the unconsumed messages, and returns their number. Under [AckOnTake] they count as taken; in the other
// modes Discard acknowledges nothing.
func (s *Subscription) Discard() int {
	c := s.client
	c.mu.Lock()
	defer c.unlock()
	return s.discard()
}

func (s *Subscription) discard() int {
	n := len(s.left)
	s.left = nil
	s.strand(-n)
	for ; s.first != nil; n++ {
		m := s.first.arrival()
		s.client.queue.remove(s.first)
		s.owe(m)
	}
	return n
}

// handOver moves the unconsumed messages of s, which has ended, out of the client's queue. There they would hold up the
// other subscriptions for good; this way they are freed with s. The caller holds the lock.
func (s *Subscription) handOver() {
	for s.first != nil && s.client.rules == Standard {
		s.left = append(s.left, s.first.event.Frame)
		s.client.queue.remove(s.first)
		s.strand(1)
	}
}

// strand counts n more messages in s.left, if the server has forgotten them and would have kept them for another consumer.
// The caller holds the lock.
func (s *Subscription) strand(n int) {
	if s.ack == AckAuto && s.kept {
		s.client.stranded += n
	}
}

// drained reports whether s has ended and has no message left. The caller holds the lock.
func (s *Subscription) drained() bool {
	if s.client.dropped && len(s.left) > 0 {
		s.left, s.err = nil, s.client.err
	}
	return s.over && s.first == nil && len(s.left) == 0
}

// unsubscribed ends the subscription id in good order. The caller holds the lock.
func (c *Client) unsubscribed(id string) {
	if s := c.subs[id]; s != nil {
		delete(c.subs, id)
		s.handOver()
		s.finish(io.EOF)
	}
}

// finish says that no more messages will come, and why. The caller holds the lock.
func (s *Subscription) finish(err error) {
	if s.over && s.err != io.EOF {
		return
	}
	s.over, s.err = true, err
	s.reject(err)
}

// reject fails the calls that wait for a message. The caller holds the lock.
func (s *Subscription) reject(err error) {
	for w := s.waiting.first; w != nil; w = s.waiting.first {
		s.waiting.remove(w)
		s.client.waiters.finish(w, Event{}, err)
	}
}
