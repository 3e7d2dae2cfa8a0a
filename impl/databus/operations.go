package databus

import (
	"encoding/json"
	"errors"
)

// receiver passes the events of one transport session to the bus. Events of an outdated session are ignored.
type receiver struct {
	b       *Bus
	session int
}

// Status implements [Receiver].
func (r receiver) Status(s Status) {
	r.b.do(func() {
		if r.session == r.b.life.session && r.b.life.started && !r.b.life.suspended && !r.b.life.stopping {
			r.b.setStatus(s)
		}
	})
}

// Message implements [Receiver].
func (r receiver) Message(topic string, data json.RawMessage) {
	r.b.do(func() {
		if r.session == r.b.life.session {
			r.b.message(topic, data)
		}
	})
}

// setStatus applies a transport status. It leaves handlers, subscriptions and assignments unchanged (DATABUS-RECONNECT-001).
func (b *Bus) setStatus(s Status) {
	l := &b.life
	before := l.status
	l.status = s
	if s != before {
		b.cluster.Status(s)
		for _, listener := range b.listeners {
			if listener.onStatus != nil {
				b.call(func() { ignorePanic(func() { listener.onStatus(s) }) })
			}
		}
		b.trace.note("status " + string(s))
	}
	switch s {
	case Connected:
		if !l.ready && l.started && !l.suspended && !l.stopping {
			b.replay()
		}
		return
	case Disconnected, Failed:
		clear(l.flagged)
	}
	l.ready = false
	if s == Failed {
		b.recoverLater()
	}
}

// replay subscribes a newly connected transport to exactly the topics that this worker owns (DATABUS-RECONNECT-002), then sends the
// queued publications.
func (b *Bus) replay() {
	l := &b.life
	l.ready = true
	clear(l.flagged)
	for _, topic := range b.cluster.Assigned() {
		b.assigned(topic)
	}
	waiting := l.waiting
	l.waiting = nil
	for _, p := range waiting {
		b.published(p.topic, p.data)
	}
}

// recoverLater schedules one reconnect after an error (DATABUS-RECONNECT-003). No other status triggers one (DATABUS-RECONNECT-004).
func (b *Bus) recoverLater() {
	l := &b.life
	now := b.env.Clock.Now()
	if !l.started || l.stopping || now-l.recovered < RecoveryCooldown {
		return
	}
	l.recovered = now
	l.recovery = busClock{b}.After(RecoveryCooldown, func() {
		l.recovery = nil
		if l.started && !l.stopping && !l.suspended && l.status == Failed {
			b.reopen()
		}
	})
}

// ensure opens the transport for an operation that needs it, unless a reconnect is already scheduled.
func (b *Bus) ensure() {
	if l := &b.life; l.started && !l.stopping && !l.suspended && l.recovery == nil {
		b.reopen()
	}
}

// assigned subscribes the transport to a topic, at most once per connection (DATABUS-SUBSCRIBE-005). If the transport is not open yet,
// replay subscribes later (DATABUS-SUBSCRIBE-004).
func (b *Bus) assigned(topic string) {
	l := &b.life
	switch {
	case !l.ready:
		b.ensure()
	case !l.flagged[topic]:
		l.flagged[topic] = true
		b.transport.Subscribe(topic)
	}
}

// released unsubscribes the transport from a topic, if it was subscribed.
func (b *Bus) released(topic string) {
	if b.life.flagged[topic] {
		delete(b.life.flagged, topic)
		b.transport.Unsubscribe(topic)
	}
}

// errBacklog reports that MaxWaiting publications are already queued.
var errBacklog = errors.New("too many publications are queued for the transport")

// published sends a publication on the transport, or queues it until the transport is open. A suspended tab drops it
// (DATABUS-PUBLISH-005).
func (b *Bus) published(topic string, data json.RawMessage) {
	l := &b.life
	switch {
	case l.suspended || l.stopping || !l.started:
	case l.ready:
		if err := b.transport.Publish(topic, data); err != nil {
			b.fail("publish", topic, err)
		}
	case len(l.waiting) >= MaxWaiting:
		b.fail("publish", topic, errBacklog)
	default:
		l.waiting = append(l.waiting, publication{topic, data})
		b.ensure()
	}
}

// dropWaiting drops the queued publications after a failed open, and reports an error for each.
func (b *Bus) dropWaiting(err error) {
	for _, p := range b.life.waiting {
		b.fail("publish", p.topic, err)
	}
	b.life.waiting = nil
}
