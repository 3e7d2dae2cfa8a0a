package client

import (
	"context"
	"sync/atomic"

	"github.com/assay/assay/impl/stomp/frame"
)

// Delivery is a message received on a subscription. It must not be modified.
type Delivery struct {
	subscription *Subscription
	frame        *frame.Frame
	settled      atomic.Bool
}

// Frame returns the MESSAGE.
func (d *Delivery) Frame() *frame.Frame { return d.frame }

// Body returns the body as received (STOMP-HDR-015).
func (d *Delivery) Body() []byte { return d.frame.Body }

// Header returns the value of the first header called name, and whether there is one.
func (d *Delivery) Header(name string) (string, bool) { return d.frame.Get(name) }

// Destination returns the destination that the message was sent to.
func (d *Delivery) Destination() string {
	v, _ := d.frame.Get("destination")
	return v
}

// ID returns the message-id.
func (d *Delivery) ID() string {
	v, _ := d.frame.Get("message-id")
	return v
}

// Subscription returns the subscription that the message was received on.
func (d *Delivery) Subscription() *Subscription { return d.subscription }

// Ack acknowledges the message and, in [AckClient] mode, all earlier messages of the subscription. It fails with code
// [Handle] if the message is already settled, was received under [AckOnTake] or [AckAuto], or went back to the server
// with [Subscription.Unsubscribe]. It blocks only while the write buffer is full, until ctx is done.
func (d *Delivery) Ack(ctx context.Context) error { return d.settle(ctx, "ack", frame.ACK, "") }

// Nack tells the server that the message was not processed; in [AckClient] mode it also covers all earlier messages,
// like [Delivery.Ack]. The server decides what happens to them (STOMP-NACK-005). STOMP 1.0 has no NACK.
func (d *Delivery) Nack(ctx context.Context) error { return d.settle(ctx, "nack", frame.NACK, "") }

func (d *Delivery) settle(ctx context.Context, op string, command frame.Command, transaction string) error {
	c := d.subscription.client
	if d.settled.Load() {
		return misuse(op, "ack-id", "the delivery was settled before")
	}
	var more []frame.Header
	if transaction != "" {
		more = []frame.Header{{Name: "transaction", Value: transaction}}
	}
	s, name := d.subscription, c.nameOf(d.frame)
	if s.spellsOut {
		if err := s.settleEarlier(ctx, op, command, name, more); err != nil {
			return err
		}
	}
	f := s.answer(command, name, more...)
	if err := c.one(ctx, op, f); err != nil {
		return err
	}
	// In a transaction that is up to its end.
	if transaction == "" {
		d.settled.Store(true)
	}
	return nil
}

// settleEarlier sends an ACK or NACK for each unsettled message that came before the named one, if that is unsettled too.
func (s *Subscription) settleEarlier(ctx context.Context, op string, command frame.Command, name string, more []frame.Header) error {
	c := s.client
	c.mu.Lock()
	defer c.unlock()
	if err := c.admit(ctx, op, overhead, 0); err != nil {
		return err
	}
	var earlier []string
	found := false
	for other := range c.session.Unsettled(s.id) {
		if found = other == name; found {
			break
		}
		earlier = append(earlier, other)
	}
	if !found {
		return nil
	}
	defer c.push(false)
	for _, other := range earlier {
		// What a transaction has staged comes first, so a refusal for that sends nothing (STOMP-ACK-009).
		if err := c.transmit(op, s.answer(command, other, more...), false); err != nil {
			return err
		}
	}
	return nil
}

// nameOf returns the value by which an ACK or NACK names a message.
func (c *Client) nameOf(message *frame.Frame) string {
	if c.version == frame.V12 {
		// STOMP-ACK-003
		id, _ := message.Get("ack")
		return id
	}
	id, _ := message.Get("message-id")
	return id
}

// answer returns the ACK or NACK of the message of s that has the name.
func (s *Subscription) answer(command frame.Command, name string, more ...frame.Header) *frame.Frame {
	f := &frame.Frame{Command: command, Headers: make([]frame.Header, 0, 2+len(more))}
	switch s.client.version {
	case frame.V12:
		f.Headers = append(f.Headers, frame.Header{Name: "id", Value: name})
	case frame.V11:
		// STOMP-ACK-002
		f.Headers = append(f.Headers, frame.Header{Name: "message-id", Value: name}, frame.Header{Name: "subscription", Value: s.id})
	default:
		// STOMP-ACK-001
		f.Headers = append(f.Headers, frame.Header{Name: "message-id", Value: name})
	}
	f.Headers = append(f.Headers, more...)
	return f
}
