package cases

import (
	"context"
	"errors"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func webSocketCases() []conformance.Case {
	over := func(name, title, law string, run func(*check.T), options ...string) conformance.Case {
		return conformance.Case{
			ID: "stomp/server/websocket/" + name, Title: title, Laws: []string{law}, Run: check.Run(run),
			Needs: conformance.Needs{Options: append(options, traits.Delivery), Transports: []string{"ws", "wss"}},
		}
	}
	return []conformance.Case{
		over("fragmented-message", "a frame in a fragmented WebSocket message is processed", "STOMP-WS-001", func(s *check.T) {
			fragmented(s, "STOMP-WS-001", "the fragments of a WebSocket message are joined", false)
		}),
		over("ping-between-fragments", "a ping inside a fragmented message is answered and harms nothing", "STOMP-WS-003", func(s *check.T) {
			fragmented(s, "", "a fragmented message without a ping is processed", false)
			fragmented(s, "STOMP-WS-003", "a ping between two fragments gets its pong, and the message is processed", true)
		}),
		over("heart-beat-message", "a WebSocket message of one EOL is a heart-beat", "STOMP-WS-004", func(s *check.T) {
			needsNegotiation(s)
			p := s.Connect("a", "heart-beat", "60000,0")
			p.Sync()
			p.RawString("\n")
			p.SyncUnder("STOMP-WS-004", "a session goes on after a heart-beat in a message of its own")
		}, traits.HeartBeats),
	}
}

// fragmented sends a SEND whole, as a control, and then cut inside its command and inside a character.
func fragmented(s *check.T, law, reason string, ping bool) {
	r := NewRelay(s)
	s.Means(refuses("WebSocket", "Does not process a frame in a fragmented WebSocket message"))
	if ping {
		s.Means(refuses("WebSocket ping", "Does not handle a ping between the fragments of a WebSocket message"))
	}
	f := r.controlled(sample{octets: r.raw("SEND", "", "日本"), body: "日本"})
	p, octets := s.Connect("sender"), []byte(f.octets)
	err := p.Unmonitored().WriteFragments(s.Context(), ping, octets[:2], octets[2:len(octets)-2], octets[len(octets)-2:])
	s.Step()
	if errors.Is(err, context.DeadlineExceeded) {
		p.Miss(law, reason, "a pong", wire.Reply{Timed: true})
	}
	if r.witness.Await(wire.HasBody(f.body), s.Patience()).Frame == nil {
		told := p.Await(wire.Is("ERROR"), 0)
		s.Missed(conformance.Break{Law: law, Reason: reason, Expected: "MESSAGE", Seen: "no MESSAGE; the sender got " + told.String(), Timed: told.Timed}, conformance.Open)
	}
}
