package server

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// deliveryCases provoke what the monitor looks for, and record what STOMP leaves open about delivery.
func deliveryCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/error/nothing-behind-a-fatal-error",
			Title:    "a SEND pipelined behind a frame that ends the session is not delivered",
			Laws:     []string{"STOMP-SEND-001"},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.ByteStream}},
			Run: wire.Run(func(s *wire.T) {
				r, p := newRelay(s), s.Connect("sender")
				p.RawString("SEND\n\nx\x00" + r.raw("SEND", "", "after"))
				if o := p.Await(wire.Is("ERROR"), s.Patience()); o.Timed {
					s.Blocked("stomp/server/send/destination-is-required", "a SEND without destination is no fatal error here")
				}
				r.witness.Watch(wire.HasBody("after"), s.Timing().Quiet)
			}),
		},
		{
			ID:       "stomp/server/send/cannot-forge-the-message-id",
			Title:    "message ids stay unique when a sender sets one of its own twice",
			Laws:     []string{"STOMP-SUBSCRIBE-010"},
			Versions: wire.AllVersions,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				s.Control("user headers", relaysHeaders)
				r := newRelay(s)
				r.try(r.lines("an id of the sender's", "message-id:mine\n"), r.lines("the same id again", "message-id:mine\n"))
			}),
		},
		{
			ID:    "stomp/server/ambiguity/order-in-a-burst",
			Title: "whether 500 messages of one sender arrive in order",
			Laws:  []string{"STOMP-SEND-009"},
			Needs: relayed,
			Run: wire.Run(func(s *wire.T) {
				r := newRelay(s)
				seen, overtaken, _ := wire.Burst(s.Connect("sender"), r.witness, r.place)
				s.Chose("STOMP-SEND-009", "STOMP does not promise the order of messages", seen)
				s.Note("inversions", "%d", overtaken)
			}),
		},
		{
			ID:    "stomp/server/ambiguity/after-the-consumer-left",
			Title: "what becomes of a message that is sent after the only consumer has left",
			Laws:  []string{"STOMP-SEND-009"},
			Needs: relayed,
			Run: wire.Run(func(s *wire.T) {
				r, p := newRelay(s), s.Connect("sender")
				r.witness.Close()
				p.Ends(s.Timing().Quiet)
				p.Deliver(r.place, "m")
				p.Sync()
				seen := "dropped"
				if comeBack(s, r.place)["m"] {
					seen = "kept for the next consumer"
				}
				s.Chose("STOMP-SEND-009", "STOMP does not promise that a message waits for a consumer", seen)
			}),
		},
	}
}

// lateConsumer returns a destination and a way to its consumer. Where the target retains messages it subscribes only when asked
// for, since a waiting consumer hides what is buffered and then dropped.
func lateConsumer(s *wire.T) (string, func() *wire.Conn) {
	place := s.Place()
	subscribe := func() *wire.Conn {
		c := s.Connect("consumer")
		c.Subscribe("1", place, "auto")
		return c
	}
	if s.Has(wire.Queues) {
		return place, subscribe
	}
	c := subscribe()
	return place, func() *wire.Conn { return c }
}
