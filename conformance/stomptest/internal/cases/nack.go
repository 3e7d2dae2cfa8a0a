package cases

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func nackCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/nack/cumulative-in-client-mode",
			Title:    "NACK in client mode covers earlier messages and no later one",
			Laws:     []string{"STOMP-NACK-002"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Queues, traits.Acks, traits.Nack, traits.Prefetch}},
			Run: check.Run(func(s *check.T) {
				s.Control("NACK", nackActs("client"))
				q, p, got := unacked(s, "client", 3)
				p.Confirmed(p.AckFrame("NACK", got[1]))
				s.Means(monitor.NackCoversMore.For(inMode("client")))
				p.Quiet("STOMP-NACK-002", "a NACK has no effect on a message delivered later than the one it names", wire.HasBody(string(got[2].Body)))
				// What becomes of the named message must become of the earlier one, too.
				first, named := string(got[0].Body), string(got[1].Body)
				again := map[string]bool{}
				for m := p.Watch(wire.Is("MESSAGE"), s.Timing().Quiet); m != nil; m = p.Watch(wire.Is("MESSAGE"), s.Timing().Quiet) {
					again[string(m.Body)] = true
					p.Send(p.AckFrame("ACK", m))
				}
				s.Means(monitor.NackCoversLess).Check(!again[named] || again[first], "STOMP-NACK-002", "a NACK in client mode covers the messages before the one it names: what was redelivered is redelivered with them",
					first+" and "+named+" redelivered", named+" alone redelivered")
				if !again[named] {
					p.Accepted("STOMP-NACK-002", "a message delivered later than the one named in NACK can still be acknowledged", p.AckFrame("ACK", got[2]))
				}
				p.Abandon()
				back := comeBack(s, q)
				s.Means(monitor.NackCoversLess).Check(again[named] || back[named] || !back[first], "STOMP-NACK-002", "a NACK in client mode covers the messages before the one it names: they are gone when it is gone",
					first+" gone like "+named, first+" still in the queue")
			}),
		},
		{
			// cumulative-in-client-mode cannot see this on a broker that discards: its last ACK settles the earlier message.
			ID:       "stomp/server/nack/discards-earlier-messages-too",
			Title:    "a broker that discards on NACK does so for the earlier messages in client mode",
			Laws:     []string{"STOMP-NACK-002"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Queues, traits.Acks, traits.Nack, traits.Prefetch, traits.Redelivery}},
			Run: check.Run(func(s *check.T) {
				s.Control("NACK", nackActs("client"))
				q, p, got := unacked(s, "client", 2)
				p.Confirmed(p.AckFrame("NACK", got[1]))
				if p.Watch(wire.Is("MESSAGE"), s.Timing().Quiet) != nil {
					return // it redelivers, which that case judges
				}
				other := s.Connect("other")
				other.Subscribe("other", q, "auto")
				if other.Watch(wire.Is("MESSAGE"), s.Timing().Quiet) != nil {
					return // the NACK gave it to another client, which is the broker's choice for each message
				}
				p.Abandon()
				message, wait := wire.Is("MESSAGE"), 2*s.Timing().Reply
				if m := other.Watch(message, wait); m != nil && string(m.Body) == "m1" && other.WatchRedelivery(message, wait) == nil {
					s.Broken(conformance.Break{
						Law: "STOMP-NACK-002", Reason: "a NACK in client mode covers the messages before the one it names: they are gone when it is gone",
						Expected: "m1 gone like m2", Seen: "m1 still in the queue", Timed: true, Symptom: monitor.NackCoversLess,
					})
				}
			}),
		},
		{
			ID:       "stomp/server/ambiguity/nack-effect",
			Title:    "what becomes of a NACKed message",
			Laws:     []string{"STOMP-NACK-003", "STOMP-INTEROP-005", "STOMP-INTEROP-008"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Acks, traits.Nack}},
			Run: check.Run(func(s *check.T) {
				seen, _ := nackEffect(s, "client")
				s.Chose("STOMP-NACK-003", "redelivery, discard and dead-lettering are all legal", seen)
				s.Chose("STOMP-INTEROP-005", "Artemis 2.57.0 is recorded to discard on NACK; elsewhere a redelivery is informational", seen)
				s.Chose("STOMP-INTEROP-008", "NACK redelivery on ActiveMQ Classic 6.3.2 has no recorded result", seen)
			}),
		},
	}
}

// nackEffect says what becomes of a NACKed message, and whether that differs from what becomes of one that is never answered.
func nackEffect(s *check.T, mode string) (effect string, seen bool) {
	q, p := s.Place(), s.Connect("nacking")
	p.Subscribe("s", q, mode)
	s.Connect("producer").Deliver(q, "m")
	p.Confirmed(p.AckFrame("NACK", p.MessageOf("", "the message arrives", "m")))
	if p.Watch(wire.HasBody("m"), s.Timing().Quiet) != nil {
		return "redelivered to the same session at once", true
	}
	other := s.Connect("other")
	other.Subscribe("other", q, "auto")
	if other.Watch(wire.HasBody("m"), s.Timing().Quiet) != nil {
		return "kept in the queue for another session", true
	}
	// That the message stays away says something of NACK only if the connection still gets others. Its own subscription may be full.
	elsewhere := s.Place()
	p.Subscribe("elsewhere", elsewhere, "auto")
	requireStillServed(s, p, elsewhere)
	if !s.Has(traits.Redelivery) || !s.Has(traits.Queues) {
		return "it is not redelivered, but neither is a message that gets no answer", false
	}
	p.Abandon()
	redelivers(mode)(s)
	if comeBack(s, q)["m"] || other.Watch(wire.HasBody("m"), 0) != nil {
		return "it comes back only when its consumer has left, like a message that gets no answer", false
	}
	return "neither redelivered to the same session nor kept in the queue: discarded or dead-lettered", true
}
