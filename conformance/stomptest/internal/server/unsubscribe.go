package server

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

func unsubscribeCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/unsubscribe/no-message-after-the-receipt",
			Title:    "once UNSUBSCRIBE is receipted no MESSAGE comes for the subscription",
			Laws:     []string{"STOMP-UNSUBSCRIBE-003"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				place := s.Place()
				c := s.Connect("consumer")
				c.Subscribe("1", place, "auto")
				p := s.Connect("producer")
				p.Deliver(place, "before")
				c.MessageOf("", "the subscription works", "before")
				c.Confirmed(wire.NewFrame("UNSUBSCRIBE", "id", "1"))
				c.Drain(wire.Is("MESSAGE"))
				p.Deliver(place, wire.NumberedBodies("after", 100)...)
				p.Sync()
				c.Quiet("STOMP-UNSUBSCRIBE-003", "a subscription that has been removed gets no further MESSAGE", wire.Is("MESSAGE"))
			}),
		},
		{
			ID:       "stomp/server/unsubscribe/leaves-other-subscriptions",
			Title:    "UNSUBSCRIBE removes the subscription that it names and no other",
			Laws:     []string{"STOMP-UNSUBSCRIBE-003", "STOMP-SEND-004", wire.RefusalLaw},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				gone, kept := s.Place(), s.Place()
				c := s.Connect("consumer")
				c.Subscribe("1", gone, "auto")
				c.Subscribe("2", kept, "auto")
				c.Confirmed(wire.NewFrame("UNSUBSCRIBE", "id", "1"))
				p := s.Connect("producer")
				p.Deliver(gone, "gone")
				p.Deliver(kept, "kept")
				c.Quiet("STOMP-UNSUBSCRIBE-003", "a subscription that has been removed gets no further MESSAGE", wire.HasBody("gone"))
				s.Means(harms(conformance.SymptomMissing, "", "UNSUBSCRIBE also ends the connection's other subscriptions"))
				c.MessageOf("STOMP-SEND-004", "the subscription that was not named goes on", "kept")
			}),
		},
		{
			ID:       "stomp/server/unsubscribe/by-id-or-destination-in-1.0",
			Title:    "1.0 unsubscribes by destination or by id",
			Laws:     []string{"STOMP-UNSUBSCRIBE-002"},
			Versions: wire.Only10,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				byPlace, byID := s.Place(), s.Place()
				c := s.Connect("consumer")
				c.Send(wire.NewFrame("SUBSCRIBE", "destination", byPlace))
				c.Send(wire.NewFrame("SUBSCRIBE", "destination", byID, "id", "s"))
				c.Sync()
				s.Control("delivery", func(s *wire.T) {
					c.Send(wire.NewFrame("SUBSCRIBE", "destination", byPlace))
					c.Sync()
					s.Connect("control").Deliver(byPlace, "control")
					if c.Await(wire.Is("MESSAGE"), s.Patience()).Frame == nil {
						s.Blocked("stomp/server/subscribe/id-is-optional-in-1.0", "a subscription without id gets no messages anyway")
					}
				})
				for _, f := range []*wire.Frame{wire.NewFrame("UNSUBSCRIBE", "destination", byPlace), wire.NewFrame("UNSUBSCRIBE", "id", "s")} {
					c.Accepted("STOMP-UNSUBSCRIBE-002", "destination and id both name the subscription to remove: neither is refused", f)
				}
				p := s.Connect("producer")
				p.Deliver(byPlace, "by destination")
				p.Deliver(byID, "by id")
				c.Quiet("STOMP-UNSUBSCRIBE-002", "destination and id both name the subscription to remove", wire.Is("MESSAGE"))
			}),
		},
		{
			ID:       "stomp/server/unsubscribe/topic-with-another-subscriber",
			Title:    "UNSUBSCRIBE from a topic that others go on listening to",
			Laws:     []string{"STOMP-UNSUBSCRIBE-003"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Topics, wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				topic := s.Topic()
				other, c := s.Connect("other"), s.Connect("consumer")
				other.Subscribe("o", topic, "auto")
				c.Subscribe("1", topic, "auto")
				c.Confirmed(wire.NewFrame("UNSUBSCRIBE", "id", "1"))
				s.Connect("producer").Deliver(topic, "after")
				other.MessageOf("", "the other subscriber gets the message", "after")
				c.Quiet("STOMP-UNSUBSCRIBE-003", "a subscription that has been removed gets no further MESSAGE", wire.HasBody("after"))
			}),
		},
		{
			ID:       "stomp/server/unsubscribe/with-messages-in-flight",
			Title:    "messages in flight do not follow the RECEIPT of UNSUBSCRIBE",
			Laws:     []string{"STOMP-UNSUBSCRIBE-003", wire.RefusalLaw},
			Versions: wire.Only12,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.Queues, wire.Receipts, wire.Loopback}},
			Explores: true, // how often a broker loses this race depends on its load
			Run:      wire.Run(unsubscribeInFlight),
		},
		{
			ID:       "stomp/server/unsubscribe/subscribe-again",
			Title:    "an id is free again after its UNSUBSCRIBE is receipted",
			Laws:     []string{"STOMP-UNSUBSCRIBE-003", "STOMP-SEND-004"},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				c := s.Connect("consumer")
				p := s.Connect("producer")
				for i := range 3 {
					place := s.Place()
					c.Subscribe("same", place, "auto")
					body := fmt.Sprint("round ", i)
					p.Deliver(place, body)
					s.Means(harms(conformance.SymptomMissing, "", "Does not deliver to a subscription that reuses the id of one that has ended"))
					c.MessageOf("STOMP-SEND-004", "an id that no subscription uses can be used", body)
					c.Confirmed(wire.NewFrame("UNSUBSCRIBE", "id", "same"))
				}
				c.Quiet("STOMP-UNSUBSCRIBE-003", "a subscription that has been removed gets no further MESSAGE", wire.Is("MESSAGE"))
			}),
		},
		{
			ID:       "stomp/server/ambiguity/unsubscribe-unknown-id",
			Title:    "UNSUBSCRIBE with an id that no subscription has",
			Laws:     []string{"STOMP-UNSUBSCRIBE-001"},
			Versions: wire.AllVersions,
			Run: wire.Run(func(s *wire.T) {
				p := s.Connect("a")
				s.RecordAnswer("STOMP-UNSUBSCRIBE-001", "UNSUBSCRIBE must name an existing subscription; the reaction is not defined", p.Ask(wire.NewFrame("UNSUBSCRIBE", "id", "nobody")))
			}),
		},
		{
			ID:       "stomp/server/ambiguity/unsettled-after-unsubscribe",
			Title:    "ACK of a message whose subscription is gone",
			Laws:     []string{"STOMP-UNSUBSCRIBE-008"},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.Acks}},
			Run: wire.Run(func(s *wire.T) {
				q := s.Place()
				c := s.Connect("consumer")
				c.Subscribe("1", q, "client")
				s.Connect("producer").Deliver(q, "m")
				m := c.Message("", "the message arrives")
				c.Confirmed(wire.NewFrame("UNSUBSCRIBE", "id", "1"))
				s.RecordAnswer("STOMP-UNSUBSCRIBE-008", "no text says whether a delivered message can be acknowledged after UNSUBSCRIBE", c.Ask(c.AckFrame("ACK", m)))
			}),
		},
	}
}

func unsubscribeInFlight(s *wire.T) {
	if !s.Receipts("UNSUBSCRIBE") {
		s.Unsupported("without a RECEIPT of UNSUBSCRIBE nothing marks the end of the subscription")
	}
	q := s.Queue()
	var loose *wire.Refusal
	for try, start := 0, time.Now(); try < s.Sessions(30) && time.Since(start) < 2*s.Timing().Reply; try++ {
		s.Rewind()
		p := s.Connect("a")
		// Only on a connection without a SEND is an ERROR certain to be about the UNSUBSCRIBE.
		producer := p
		if try%2 == 0 {
			producer = s.Connect("producer")
		}
		producer.Deliver(q, wire.NumberedBodies("m", 10)...)
		producer.Sync()
		p.Send(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", q))
		p.Message("", "delivery begins")
		producer.Deliver(q, wire.NumberedBodies("n", 1+s.Rand().IntN(20))...)
		p.Send(wire.NewFrame("UNSUBSCRIBE", "id", "1", "receipt", "gone"))
		o := p.Await(wire.AnyFrame, s.Patience())
		for o.Frame != nil && o.Frame.Command == "MESSAGE" {
			o = p.Await(wire.AnyFrame, s.Patience())
		}
		confirmed := o.Frame != nil && o.Frame.Command == "RECEIPT"
		late := p.Watch(wire.Is("MESSAGE"), s.Timing().Quiet/10)
		const after = "after the RECEIPT of its UNSUBSCRIBE a subscription gets no MESSAGE"
		r := p.TakeRefusal()
		if r != nil && r.Loose {
			loose = r
		}
		switch {
		case r != nil && !r.Loose:
			r.Report(s)
			return
		case r == nil && !confirmed:
			p.Miss("", "UNSUBSCRIBE is processed", "RECEIPT", o)
		case confirmed && late != nil:
			s.Step()
			s.Stopped(conformance.Break{
				Law: "STOMP-UNSUBSCRIBE-003", Reason: after, Expected: "no such frame", Seen: late.String(),
				Symptom: monitor.InFlight,
			})
		}
		p.Close()
		producer.Close()
	}
	if loose != nil {
		loose.Report(s)
	}
}
