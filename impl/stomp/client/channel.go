package client

import (
	"context"
	"errors"
	"slices"
)

// channel is the state of [Subscription.C]. Its goroutine takes a message before the application does, so a message of
// AckOnTake is only lent to it, and is acknowledged once the application has received it.
type channel struct {
	messages chan *Delivery
	lent     arrival       // guarded by client.mu; zero if there is none
	revoked  chan struct{} // one slot: the goroutine is to give up offering the lent message
	received chan bool     // one slot: whether the application has received the lent message
}

// C returns a channel of the messages. It is closed when the subscription or the connection has ended and all messages
// are consumed, or by [Client.Close] or [Client.Disconnect]; [Subscription.Err] tells why. The first call starts a
// goroutine that reads one message ahead, and ends with the channel. A message counts as taken once it is received from
// the channel.
func (s *Subscription) C() <-chan *Delivery {
	s.pump.Do(func() {
		c := s.client
		c.mu.Lock()
		defer c.unlock()
		s.channel = channel{messages: make(chan *Delivery), revoked: make(chan struct{}, 1), received: make(chan bool, 1)}
		if s.drained() || c.quitted() {
			close(s.channel.messages)
			return
		}
		end := c.quit
		if s.ack.explicit() {
			end = c.done
		}
		c.all.Add(1)
		go s.pumping(end)
	})
	return s.channel.messages
}

func (s *Subscription) pumping(end <-chan struct{}) {
	c := s.client
	defer c.all.Done()
	defer close(s.channel.messages)
	for {
		d, lent, err := s.next(context.Background(), forChannel)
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
		// No lock may be taken before the outcome is told: revoke waits for that with the lock held.
		received, ended := false, false
		select {
		case s.channel.messages <- d:
			received = true
		case <-s.channel.revoked:
		case <-end:
			ended = true
		}
		if lent {
			s.channel.received <- received
		}
		if ended {
			s.putBack(d, lent)
			return
		}
	}
}

// taker says for whom a call takes a message.
type taker uint8

const (
	forApplication taker = iota
	forChannel           // the goroutine of C, which only passes it on
)

// hand records that a message goes to a taker, and reports whether it is only lent. The caller holds the lock.
func (s *Subscription) hand(m arrival, t taker) (lent bool) {
	if t == forChannel && s.ack == AckOnTake && !s.leaving {
		s.channel.lent = m
		return true
	}
	s.owe(m)
	return false
}

// endLoan waits until the goroutine of C has told what became of the lent message, if there is one, and records that. The
// caller holds the lock.
func (s *Subscription) endLoan() {
	m := s.channel.lent
	if m.frame == nil {
		return
	}
	s.channel.lent = arrival{}
	if <-s.channel.received {
		s.owe(m)
	} else {
		s.giveUp(m.frame)
	}
}

// revoke ends the loan at once. The application may have received the message a moment ago, and only the goroutine of C
// knows. The caller holds the lock.
func (s *Subscription) revoke() {
	if s.channel.lent.frame == nil {
		return
	}
	s.channel.revoked <- struct{}{}
	s.endLoan()
	select {
	case <-s.channel.revoked:
	default:
	}
}

// putBack keeps the message that was read ahead for Next, unless it has been left to the server.
func (s *Subscription) putBack(d *Delivery, lent bool) {
	c := s.client
	c.mu.Lock()
	defer c.unlock()
	revoked := lent && s.channel.lent.frame == nil
	s.channel.lent = arrival{}
	if c.rules == Standard && !s.ack.explicit() && !revoked {
		s.left = slices.Insert(s.left, 0, d.frame)
		s.strand(1)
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
