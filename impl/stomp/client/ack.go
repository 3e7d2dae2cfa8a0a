package client

import (
	"math"
	"slices"
	"time"

	"github.com/assay/assay/impl/stomp/frame"
)

// AckMode says how the messages of a subscription are acknowledged.
type AckMode uint8

const (
	// AckOnTake has the client acknowledge a message when the application takes it, so the server keeps the messages
	// that nobody has taken. If the connection fails, the last messages can come again. Under [MoonSTOMP], and with a
	// server that is known to have no working acknowledgements, AckOnTake is [AckAuto].
	AckOnTake AckMode = iota
	// AckClient makes acknowledgements cumulative: one covers all earlier messages of the subscription.
	AckClient
	// AckIndividual acknowledges each message separately. STOMP 1.0 does not have it.
	AckIndividual
	// AckAuto is STOMP's mode auto: the server forgets a message once it has sent it, whether or not it is consumed.
	AckAuto
)

// String returns the mode as it appears in the ack header, and "on-take" for [AckOnTake], which is no mode of STOMP.
func (m AckMode) String() string {
	switch m {
	case AckOnTake:
		return "on-take"
	case AckAuto:
		return "auto"
	case AckClient:
		return "client"
	case AckIndividual:
		return "client-individual"
	}
	return "unknown"
}

// explicit reports whether the application acknowledges the messages itself.
func (m AckMode) explicit() bool { return m == AckClient || m == AckIndividual }

// The acknowledgements of AckOnTake go out together: when the application has to wait for a message, when ackBatch are
// owed, after ackDelay, and before the subscription ends. A batch is a quarter of the usual window of 1,000, so that the
// server sends on meanwhile.
const (
	ackBatch = 250
	ackDelay = 10 * time.Millisecond
)

// arrival is a message with its position in its subscription, counted from 1.
type arrival struct {
	frame    *frame.Frame
	position uint64
}

// owe records that the application has taken a message. The caller holds the lock.
func (s *Subscription) owe(m arrival) {
	c := s.client
	if s.ack != AckOnTake || s.leaving || c.err != nil {
		return
	}
	if len(c.owing) == 0 {
		c.ringBy(time.Now().Add(ackDelay))
	}
	if !s.listed {
		s.listed, c.owing = true, append(c.owing, s)
	}
	s.owed = append(s.owed, m)
	if len(s.owed)%ackBatch == 0 {
		s.acknowledge()
	}
}

// acknowledgeTaken sends the acknowledgements that any subscription owes. The caller holds the lock.
func (c *Client) acknowledgeTaken() {
	for _, s := range c.owing {
		s.acknowledge()
		s.listed = false
	}
	clear(c.owing)
	c.owing = c.owing[:0]
}

// acknowledge sends the acknowledgements that s owes. The caller holds the lock.
func (s *Subscription) acknowledge() {
	if s.wire == AckIndividual {
		for _, m := range s.owed {
			s.answerUnrecorded(frame.ACK, m.frame)
		}
		clear(s.owed)
		s.owed = s.owed[:0]
	} else {
		s.acknowledgeCumulatively()
	}
	s.client.push(false)
}

// acknowledgeCumulatively sends one ACK, which must cover no message that the application has yet to take. Client.Wait and
// the goroutine of Subscription.C can leave such a message behind; what was taken after it stays owed.
func (s *Subscription) acknowledgeCumulatively() {
	untaken := uint64(math.MaxUint64)
	if s.first != nil {
		untaken = s.first.position
	}
	if s.channel.lent.frame != nil {
		untaken = min(untaken, s.channel.lent.position)
	}
	var last arrival
	s.owed = slices.DeleteFunc(s.owed, func(m arrival) bool {
		if m.position < untaken && m.position > last.position {
			last = m
		}
		return m.position < untaken
	})
	if last.frame != nil {
		s.answerUnrecorded(frame.ACK, last.frame)
	}
}

// answerUnrecorded sends the ACK or NACK of a message of AckOnTake, of which the session keeps no record. It needs no room
// in the write buffer, since the server's window bounds how many there are. The caller holds the lock, and calls push.
func (s *Subscription) answerUnrecorded(command frame.Command, message *frame.Frame, more ...frame.Header) {
	c := s.client
	name := c.nameOf(message)
	if c.over() || name == "" {
		return
	}
	f := s.answer(command, name, more...)
	before := len(c.out)
	out, err := c.session.SendUnrecorded(c.out, c.now(), f)
	if err == nil && c.put("ack", out, before) == nil {
		c.unconfirmed = true
	}
}

// stopAcknowledging sends what s owes before it ends, and leaves the server the messages that nobody has taken: to hand
// them over too would have them processed twice. The caller holds the lock.
func (s *Subscription) stopAcknowledging() {
	if s.ack != AckOnTake || s.leaving {
		return
	}
	if s.kept {
		s.revoke()
	}
	s.acknowledge()
	s.leaving, s.owed = true, nil
	for s.kept && s.first != nil {
		s.giveUp(s.first.event.Frame)
		s.client.queue.remove(s.first)
	}
}

// giveUp leaves a message of AckOnTake to the server. The caller holds the lock.
func (s *Subscription) giveUp(message *frame.Frame) {
	if s.client.vendor.holdsUnsettled() {
		s.givenUp = append(s.givenUp, message)
	}
}

// stopAllAcknowledging is stopAcknowledging before the connection ends. The caller holds the lock.
func (c *Client) stopAllAcknowledging() {
	for _, s := range c.subs {
		s.stopAcknowledging()
	}
}
