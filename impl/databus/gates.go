package databus

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/assay/assay/impl/databus/signal"
)

// message handles a publication from the transport. If this worker owns the topic now, the publication is broadcast once and dispatched
// locally; otherwise it is dropped (DATABUS-GATE-001, DATABUS-GATE-002).
func (b *Bus) message(topic string, data json.RawMessage) {
	if !b.cluster.IsAssigned(topic) {
		return
	}
	payload, err := signal.EncodePublication(signal.Publication{Topic: topic, Data: data})
	if err != nil {
		b.fail("broadcast", topic, err)
		return
	}
	b.trace.received()
	if err := b.cluster.Broadcast(signal.PublicationType, payload); err != nil {
		b.fail("broadcast", topic, err)
	}
	b.dispatch(topic, data)
}

// event handles an EVENT frame, in which a topic's owner forwards a publication (DATABUS-EVENT-001).
func (b *Bus) event(e signal.Event) {
	if e.EventType != signal.PublicationType {
		return
	}
	p, ok := signal.DecodePublication(e.Payload)
	if !ok {
		return
	}
	if b.cluster.HasSubscriber(p.Topic) {
		b.trace.received()
	}
	b.dispatch(p.Topic, p.Data)
}

// dispatch queues calls to a topic's handlers if the tab subscribes to it (DATABUS-GATE-003). A handler that is removed before its turn
// is skipped (DATABUS-INV-002). A panic is reported and does not affect the other handlers (DATABUS-GATE-007).
func (b *Bus) dispatch(topic string, data json.RawMessage) {
	if !b.cluster.HasSubscriber(topic) {
		return
	}
	since := b.env.Clock.Now()
	for _, s := range b.handlers[topic] {
		b.call(func() {
			b.mu.Lock()
			live := s.live()
			b.mu.Unlock()
			if !live {
				return
			}
			err := handle(s.handler, topic, slices.Clone(data))
			b.mu.Lock()
			defer b.mu.Unlock()
			b.trace.dispatched(b.env.Clock.Now() - since)
			if err != nil {
				b.fail("handle", topic, err)
			}
		})
	}
}

// handle calls a handler and converts a panic into an error.
func handle(h Handler, topic string, data json.RawMessage) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = fmt.Errorf("a handler panicked: %v", v)
		}
	}()
	h(topic, data)
	return nil
}
