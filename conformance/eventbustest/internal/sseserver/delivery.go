package sseserver

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/wire"
)

const inOrder = "a subscriber gets every event once, in order"

func deliveryCases() []conformance.Case {
	return []conformance.Case{
		newCase("delivery/in-order", "one subscriber gets 50 events in order", lawDelivery, func(h *history) {
			s := h.subscribe("stream")
			h.publish(50)
			s.verify(lawDelivery, inOrder)
		}, hasPublish),
		newCase("delivery/every-subscriber", "two subscribers get the same events", lawDelivery, func(h *history) {
			a, b := h.subscribe("a"), h.subscribe("b")
			h.publish(20)
			a.verify(lawDelivery, inOrder)
			b.verify(lawDelivery, inOrder)
		}, hasPublish, hasFanOut),
		newCase("delivery/after-another-leaves", "a subscriber that vanishes costs another no event", lawDelivery, func(h *history) {
			gone, s := h.subscribe("leaves"), h.subscribe("stays")
			gone.Conn.Reset()
			for range 10 {
				h.offer("", "")
			}
			s.verify(lawDelivery, inOrder)
		}, hasPublish, hasFanOut),
		newCase("delivery/burst", "a burst arrives whole", lawDelivery, burst, hasPublish, wire.WebBurst),
	}
}

func burst(h *history) {
	const count = 100
	s := h.subscribe("stream")
	word := h.session.Burst(count)
	came := func() int { return strings.Count(strings.Join(s.lines(), "\n"), word) }
	for n := came(); n < count; n = came() {
		if s.until(h.patience(), func() bool { return came() > n }) {
			continue
		}
		if n == 0 || !s.sync() && !s.ended() || came() > n {
			h.Inconclusive("%d events of a burst of %d arrived in time", n, count)
		}
		if s.ended() {
			h.Chose(lawDelivery, "a server may end a stream that falls behind", "the stream ended during the burst")
			return
		}
		h.Stopped(conformance.Break{Law: lawDelivery, Reason: inOrder, Expected: fmt.Sprint(count, " events"), Seen: fmt.Sprint(n, ", then a later event"), Timed: true})
	}
}
