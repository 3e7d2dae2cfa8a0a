package sseserver

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

const inOrder = monitor.ReasonOrder

func deliveryCases() []conformance.Case {
	return []conformance.Case{
		newCase("delivery/in-order", "one subscriber gets 50 events in order", lawDelivery, func(h *history) {
			s := h.subscribe("stream")
			h.publish(50)
			s.verify(lawDelivery, inOrder)
		}, hasPublish),
		newCase("delivery/every-subscriber", "two subscribers get the same events", lawDelivery, twoSubscribers, hasPublish, hasFanOut),
		newCase("delivery/after-another-leaves", "a subscriber that vanishes costs another no event", lawDelivery, func(h *history) {
			h.when = "after another subscriber has disconnected"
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

// oneSubscriber is the plainest exchange, with as many events as there is time for.
func oneSubscriber(h *history, count int) {
	s := h.subscribe("stream")
	h.fill(count, h.Timing().Case/5)
	s.verify(lawDelivery, inOrder)
}

func twoSubscribers(h *history) {
	h.when = "when two streams are open"
	a, b := h.subscribe("a"), h.subscribe("b")
	h.publish(20)
	a.verify(lawDelivery, inOrder)
	b.verify(lawDelivery, inOrder)
}

func burst(h *history) {
	const count = 100
	h.when = "that are published in a burst"
	s := h.subscribe("stream")
	word := h.Unique(marker + "b")
	h.session.BurstText(count, h.encode(word))
	came := func() int {
		if h.HTTP().SendsBase64() {
			n := 0
			for _, e := range s.Events {
				n += strings.Count(e.Data(), word)
			}
			return n
		}
		return strings.Count(strings.Join(s.lines(), "\n"), word)
	}
	for n := came(); n < count; n = came() {
		if s.until(h.patience(), func() bool { return came() > n }) {
			continue
		}
		if n == 0 || !s.sync() && !s.ended() || came() > n {
			h.OutOfTime("%d events of a burst of %d arrived in time", n, count)
		}
		if s.ended() {
			h.Chose(lawDelivery, "a server may end a stream that falls behind", "the stream ended during the burst")
			return
		}
		h.undelivered(conformance.Break{
			Law: lawDelivery, Reason: inOrder, Expected: fmt.Sprint(count, " events"), Seen: fmt.Sprint(n, ", then a later event"), Timed: true,
			Symptom: eventdiff.Lost(),
		})
	}
}
