package client

import (
	"fmt"
	"time"
)

// Servers close a connection on which one write blocks for long: RabbitMQ after 30 s, Assay's broker after 60 s. Reading
// at the pace of a slow consumer does not prevent that, since a blocked write goes on only when a third of the socket's
// buffer is free. So a client that is behind still reads a ration in each period, while its backlog has room.
const (
	ration = 4 << 20
	period = 10 * time.Second
)

// backlog is what the client needs to know to decide whether it reads on while its queue is full.
type backlog struct {
	senders int       // calls that wait for room to send
	credit  int       // what is left of the ration
	review  time.Time // when the next ration is due; zero if the client has not paused since the last
	moved   time.Time // when the client last paused, or saw that an event had been consumed
	size    int       // of the queue at that time
}

// full reports whether reading is to pause. All that the server sends shares one stream, so what a call waits for may
// lie behind any number of messages that nobody wants yet. The caller holds the lock.
func (c *Client) full() bool {
	q, b := &c.queue, &c.backlog
	switch {
	case q.n < c.limits.Events && q.size < c.limits.EventBytes, c.rules == MoonSTOMP, c.err != nil:
		return false
	case c.waiters.n > 0 && len(c.waiters.receipts) > 0, b.senders > 0, c.broken != nil:
		// A server may read nothing while it cannot write, and one that has gone may have said why.
		return q.size >= c.limits.Backlog
	case c.waiters.n > 0, b.credit > 0, c.vendor.deafWhileBlocked():
		// These may last for ever, so they leave room for the others.
		return q.size >= c.limits.Backlog-c.limits.Backlog/4
	}
	return true
}

// pause stops reading until resume. The caller has the turn, and holds the lock.
func (c *Client) pause() {
	b, now := &c.backlog, time.Now()
	c.turns = paused
	b.moved, b.size = now, c.queue.size
	if b.review.IsZero() {
		b.review = now.Add(period)
		c.ringBy(b.review)
	}
}

// resume ends a pause that has lost its reason. The caller holds the lock.
func (c *Client) resume() {
	if c.turns == paused && !c.full() {
		c.session.Excuse(c.now())
		c.turns = readers
		c.turn <- struct{}{}
	}
}

// reviewPause does what is due by now in a pause, and sets the alarm for the next time. The caller holds the lock.
func (c *Client) reviewPause(now time.Time) {
	b := &c.backlog
	if c.turns == paused {
		// The server's heart-beats are among what is not read.
		c.session.Excuse(c.now())
	}
	switch {
	case now.Before(b.review):
	case c.turns != paused:
		b.review = time.Time{}
		return
	default:
		b.credit, b.review = ration, now.Add(period)
		if b.size != c.queue.size {
			b.moved, b.size = now, c.queue.size
		}
		c.breakDeadlock(now.Sub(b.moved))
	}
	c.ringBy(b.review)
}

// breakDeadlock fails the calls of Next that wait behind a backlog from which nothing was consumed for too long. Every
// other wait has a timeout of its own. The caller holds the lock.
func (c *Client) breakDeadlock(stuck time.Duration) {
	if stuck < c.timing.Receipt || c.waiters.n == 0 {
		return
	}
	err := &TimeoutError{Op: "next", After: stuck, Cause: c.obstacle()}
	for _, s := range c.subs {
		s.reject(err)
	}
}

// atRisk returns the subscriptions whose messages the server counts as delivered, and may not have written yet: after a
// recent pause, or at any time on some brokers.
func (c *Client) atRisk() (subs []*Subscription) {
	c.mu.Lock()
	defer c.unlock()
	behind := !c.backlog.review.IsZero()
	for _, s := range c.subs {
		if s.ack == AckAuto && (behind || s.kept && c.vendor.dropsAtDisconnect()) {
			subs = append(subs, s)
		}
	}
	return subs
}

// obstacle returns why a call that waits gets no answer, if the backlog is why. The caller holds the lock.
func (c *Client) obstacle() error {
	if c.turns != paused || c.queue.first == nil {
		return nil
	}
	oldest := "for Client.Wait"
	if s := c.queue.first.sub; s != nil {
		oldest = fmt.Sprintf("from %.100q", s.destination)
	}
	return fmt.Errorf("%w: %d events of %d bytes, the oldest %s; consume them, subscribe on another connection, or raise Limits.Backlog",
		ErrBacklog, c.queue.n, c.queue.size, oldest)
}
