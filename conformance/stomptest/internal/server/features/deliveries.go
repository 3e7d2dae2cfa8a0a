package features

import (
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func (b *meter) hasNack() int {
	if b.Best() == "1.0" {
		b.Unsupported("needs STOMP 1.1 or 1.2")
	}
	return 1
}

func (b *meter) deliveriesAfterNack(n int) limit.Outcome {
	return b.deliveries(n, b.nack)
}

func (b *meter) deliveriesAfterLeaving(n int) limit.Outcome {
	return b.deliveries(n, b.leave)
}

func (b *meter) nack(r *route, m *wire.Frame) { b.write(r.consumer, r.consumer.AckFrame("NACK", m)) }

// leave replaces the consumer, which has acknowledged nothing, with a new one.
func (b *meter) leave(r *route, _ *wire.Frame) {
	r.consumer.Disconnect()
	b.conns = []*check.Conn{r.producer}
	b.join(r)
}

// join gives a route a consumer that has to acknowledge its messages.
func (b *meter) join(r *route) {
	r.consumer = b.connect("a")
	b.write(r.consumer, wire.NewFrame("SUBSCRIBE", "id", "1", "destination", r.destination, "ack", "client"))
}

// deliveries sends one message, and turns it down until it has come n times.
func (b *meter) deliveries(n int, turnDown func(*route, *wire.Frame)) limit.Outcome {
	r := b.newRoute("client")
	b.MayHold(r.destination)
	b.write(r.producer, send(r.destination, "x"))
	return b.redeliveries(r, n, turnDown)
}

// redeliveries turns down the message that was sent on a route until it has come n times.
func (b *meter) redeliveries(r *route, n int, turnDown func(*route, *wire.Frame)) limit.Outcome {
	for i := 0; ; i++ {
		// Nothing overtakes a redelivery that is delayed on purpose, so only time tells that there is none.
		within := b.patience()/2 + 2*b.Known.RedeliveryDelay
		reply := b.await(r.consumer, wire.HasBody("x"), within)
		if reply.Frame == nil {
			o := b.failure(reply)
			if i == 1 && o.Beyond != result.BeyondWaiting {
				b.Unsupported("the broker refuses the first step of the test: %s", o.Answer)
			}
			if o.Reached = i; o.Beyond == result.BeyondWaiting && i > 0 {
				o.Beyond = result.BeyondRemoval
			}
			return o
		}
		if i == n-1 {
			b.confirm(r.consumer, r.consumer.AckFrame("ACK", reply.Frame))
			return limit.Outcome{}
		}
		turnDown(r, reply.Frame)
	}
}
