package server

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// The interop group repeats recorded profiles of real brokers, scenario by scenario. Their laws are of
// level REFERENCE: a difference on other software is information, never red.
func interopCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/interop/classic-scenarios",
			Title:    "the scenarios recorded for ActiveMQ Classic 6.3.2",
			Laws:     []string{"STOMP-INTEROP-007"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.Queues, wire.Acks, wire.Transactions, wire.Loopback, wire.BinaryBodies}},
			Run: wire.Run(func(s *wire.T) {
				const law = "STOMP-INTEROP-007"
				q := s.Queue()
				p := s.Connect("a")
				p.Subscribe("s", q, "client")
				p.Send(wire.NewFrame("SEND", "destination", q).Carrying("bin\x00\xff"))
				m := p.Message(law, "a binary message is delivered")
				s.CheckBody(m, law, "a binary body arrives unchanged", "bin\x00\xff")
				p.Accepted(law, "the ACK of the version is receipted", p.AckFrame("ACK", m))
				for _, end := range []string{"ABORT", "COMMIT"} {
					tx := s.Unique("tx")
					p.Send(wire.NewFrame("BEGIN", "transaction", tx))
					p.Send(wire.NewFrame("SEND", "destination", q, "transaction", tx).Carrying(end))
					p.Confirmed(wire.NewFrame(end, "transaction", tx))
				}
				m = p.Message(law, "the committed message is delivered")
				s.CheckBody(m, law, "of two transactions the committed one is delivered", "COMMIT")
				p.Confirmed(p.AckFrame("ACK", m))
				if s.Section().Login == "" {
					return
				}
				stranger := s.Open("b")
				stranger.Send(wire.NewFrame("CONNECT", "accept-version", s.Version(), "host", s.Host(), "login", s.Section().Login, "passcode", s.Unique("wrong")))
				s.Means(accepts("a wrong passcode"))
				stranger.Refusal(law, "a wrong passcode ends in ERROR or close")
			}),
		},
		{
			ID:       "stomp/server/interop/transactional-ack-after-abort",
			Title:    "whether ABORT takes a transactional ACK back",
			Laws:     []string{"STOMP-INTEROP-006", "STOMP-INTEROP-008"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.Queues, wire.Acks, wire.Transactions}},
			Run: wire.Run(func(s *wire.T) {
				redelivers("client")(s)
				q := ackedIn(s, "ABORT")
				seen := "the message does not come back: a known limitation of the recorded Artemis profile"
				if comeBack(s, q)["m"] {
					seen = "the message comes back"
				}
				s.Chose("STOMP-INTEROP-006", "Artemis 2.57.0 is recorded not to roll a transactional ACK back", seen)
				s.Chose("STOMP-INTEROP-008", "a transactional ACK on ActiveMQ Classic 6.3.2 has no recorded result", seen)
			}),
		},
	}
}
