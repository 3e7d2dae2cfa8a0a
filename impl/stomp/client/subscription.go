package client

import (
	"context"
	"errors"
	"io"
	"iter"
	"slices"
	"sync"

	"github.com/assay/assay/impl/stomp/frame"
)

// AckMode says how the messages of a subscription are acknowledged.
type AckMode uint8

const (
	// AckAuto treats a message as acknowledged once the server has sent it. The server does not send it again, whether
	// or not it was consumed. On a queue of RabbitMQ, the client acknowledges each message as it arrives.
	AckAuto AckMode = iota
	// AckClient makes acknowledgements cumulative: one covers all earlier messages of the subscription.
	AckClient
	// AckIndividual acknowledges each message separately. STOMP 1.0 does not have it.
	AckIndividual
)

// String returns the mode as it appears in the ack header.
func (m AckMode) String() string {
	switch m {
	case AckAuto:
		return "auto"
	case AckClient:
		return "client"
	case AckIndividual:
		return "client-individual"
	}
	return "unknown"
}

// SubscribeOptions configures a subscription. The zero value uses [AckAuto].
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
	ack         AckMode
	claims      bool // the client acknowledges each message as it arrives; see mustClaim

	// Guarded by client.mu.
	first, last *node // messages that nobody took
	waiting     list
	over        bool           // no more messages will come
	err         error          // why
	left        []*frame.Frame // messages that nobody had taken when it ended

	pump  sync.Once
	taken chan *Delivery
}

// Subscribe subscribes to a destination. If the wait for o.Confirm fails, Subscribe unsubscribes again; messages of
// [AckAuto] that the server has sent by then are queued for [Client.Wait].
func (c *Client) Subscribe(ctx context.Context, destination string, o SubscribeOptions) (*Subscription, error) {
	const op = "subscribe"
	if err := reserved(op, o.Headers, "id", "destination", "ack", "receipt"); err != nil {
		return nil, err
	}
	if o.Ack > AckIndividual {
		return nil, argument(op, "ack-mode", "no such mode")
	}
	s := &Subscription{client: c, id: o.ID, destination: destination, ack: o.Ack}
	n := overhead + bound(&frame.Frame{Headers: o.Headers}) + 2*len(o.ID) + 2*len(destination)
	form := func(d *draft) {
		if s.id == "" {
			s.id = c.name("assay-s")
		}
		s.claims = c.mustClaim(s)
		if s.claims {
			o.Ack = AckIndividual
			o.Headers = withWindow(o.Headers)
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
		c.subs[s.id] = s
		c.push(false)
		return s, nil
	}
	p := new(Pending)
	if err := c.request(ctx, op, p, n, form); err != nil {
		return nil, err
	}
	c.subs[s.id] = s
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

// withdraw ends a subscription that nobody will read, without waiting. The caller holds the lock.
func (c *Client) withdraw(s *Subscription) {
	if c.rules == MoonSTOMP {
		return
	}
	if s.ack == AckAuto {
		// Its messages stay in the queue, since the server does not deliver them again.
		delete(c.subs, s.id)
	}
	id := c.name("assay-r")
	if c.compose("unsubscribe", id, s.leave) == nil {
		c.waiters.receipts[id] = new(waiter)
		c.push(false)
	}
}

// leave makes d the UNSUBSCRIBE of s.
func (s *Subscription) leave(d *draft) {
	d.frame.Command = frame.UNSUBSCRIBE
	d.add("id", s.id)
}

// ID returns the id of the subscription.
func (s *Subscription) ID() string { return s.id }

// Destination returns the subscribed destination.
func (s *Subscription) Destination() string { return s.destination }

// Next returns the next message, and blocks until there is one. Once ctx is done it fails and takes no message, which
// does not end the subscription. The error is [io.EOF] once the subscription has ended and all messages are consumed.
// Any other error is the reason why the client closed, matches [ErrBacklog], or reports that too many calls are
// waiting. Messages of [AckAuto] that had arrived when the connection ended come before that error.
func (s *Subscription) Next(ctx context.Context) (*Delivery, error) {
	const op = "next"
	// A consumer that is behind never waits, and would not notice otherwise.
	if s.client.rules == Standard && ctx.Err() != nil {
		return nil, interrupted(op, context.Cause(ctx))
	}
	w := &waiter{ready: make(chan struct{}, 1)}
	d, err := s.takeOrWait(op, w)
	if d != nil || err != nil {
		return d, err
	}
	e, err := s.client.await(ctx, op, w, 0, func() { s.waiting.remove(w) })
	if err != nil {
		return nil, err
	}
	return &Delivery{subscription: s, frame: e.Frame}, nil
}

func (s *Subscription) takeOrWait(op string, w *waiter) (*Delivery, error) {
	c := s.client
	c.mu.Lock()
	defer c.unlock()
	if n := s.first; n != nil {
		c.queue.remove(n)
		return &Delivery{subscription: s, frame: n.event.Frame}, nil
	}
	if s.drained() {
		return nil, s.err
	}
	if len(s.left) > 0 {
		d := &Delivery{subscription: s, frame: s.left[0]}
		s.left[0], s.left = nil, s.left[1:]
		return d, nil
	}
	if err := c.mayWait(op); err != nil {
		return nil, err
	}
	c.waiters.register(w)
	s.waiting.add(w)
	c.recall()
	return nil, nil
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

// C returns a channel of the messages. It is closed when the subscription or the connection has ended and all messages
// are consumed, or by [Client.Close] or [Client.Disconnect]; [Subscription.Err] tells why. The first call starts a
// goroutine that reads one message ahead, and ends with the channel.
func (s *Subscription) C() <-chan *Delivery {
	s.pump.Do(func() {
		s.taken = make(chan *Delivery)
		c := s.client
		c.mu.Lock()
		defer c.unlock()
		if s.drained() || c.quitted() {
			close(s.taken)
			return
		}
		c.all.Add(1)
		go s.pumping()
	})
	return s.taken
}

func (s *Subscription) pumping() {
	c := s.client
	defer c.all.Done()
	defer close(s.taken)
	end := c.done
	if s.ack == AckAuto {
		end = c.quit
	}
	for {
		d, err := s.Next(context.Background())
		if e, ok := err.(*Error); ok && e.Reason == "waiters" {
			if !c.vacancy() {
				return
			}
			continue
		}
		if errors.Is(err, ErrBacklog) {
			continue
		}
		if err != nil {
			return
		}
		select {
		case s.taken <- d:
		case <-end:
			s.putBack(d)
			return
		}
	}
}

// putBack keeps the message that was read ahead for Next, if the server will not deliver it again.
func (s *Subscription) putBack(d *Delivery) {
	c := s.client
	c.mu.Lock()
	defer c.unlock()
	if c.rules == Standard && s.ack == AckAuto {
		s.left = slices.Insert(s.left, 0, d.frame)
	}
}

// vacancy waits until there may be room for a waiter, and returns false if the client was closed first.
func (c *Client) vacancy() bool {
	c.mu.Lock()
	if c.err != nil {
		c.unlock()
		return false
	}
	if c.waiters.n < c.limits.Waiters {
		c.unlock()
		return true
	}
	if c.room == nil {
		c.room = make(chan struct{})
	}
	room := c.room
	c.unlock()
	<-room
	return true
}

// Err returns nil while messages may still arrive, [io.EOF] if the subscription has ended, and otherwise the reason why
// the client closed.
func (s *Subscription) Err() error {
	s.client.mu.Lock()
	defer s.client.unlock()
	return s.err
}

// Unsubscribe ends the subscription and waits up to Timing.Receipt for the receipt. Messages that arrive before the
// receipt are delivered, and unconsumed ones can still be read with [Subscription.Next] and the like until it reports
// the end (STOMP-UNSUBSCRIBE-004). Unacknowledged messages go back to the server and can be acknowledged no more, so
// acknowledge first what has been processed.
func (s *Subscription) Unsubscribe(ctx context.Context) error {
	const op = "unsubscribe"
	c := s.client
	c.mu.Lock()
	over := s.over
	c.unlock()
	if over {
		return &Error{Op: op, Code: Handle, Reason: "unsubscribed", Cause: s.Err()}
	}
	return c.confirm(ctx, op, overhead+2*len(s.id), s.leave)
}

// Discard drops the unconsumed messages without acknowledging them, and returns their number.
func (s *Subscription) Discard() int {
	c := s.client
	c.mu.Lock()
	defer c.unlock()
	return s.discard()
}

func (s *Subscription) discard() int {
	n := len(s.left)
	s.left = nil
	for ; s.first != nil; n++ {
		s.client.queue.remove(s.first)
	}
	return n
}

// handOver moves the unconsumed messages of s, which has ended, out of the client's queue. There they would hold up the
// other subscriptions for good; this way they are freed with s. The caller holds the lock.
func (s *Subscription) handOver() {
	for s.first != nil && s.client.rules == Standard {
		s.left = append(s.left, s.first.event.Frame)
		s.client.queue.remove(s.first)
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
