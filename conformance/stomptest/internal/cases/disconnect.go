package cases

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
)

func disconnectCases() []conformance.Case {
	lostAtDisconnect := harms(conformance.SymptomMissing, "", "Loses messages that were sent just before a DISCONNECT that it confirmed")
	return []conformance.Case{
		{
			ID:       "stomp/server/disconnect/receipt-after-earlier-frames",
			Title:    "the RECEIPT of DISCONNECT means that everything before it has arrived",
			Laws:     []string{"STOMP-DISCONNECT-003"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Receipts}},
			Run: check.Run(func(s *check.T) {
				q, consumer := lateConsumer(s)
				s.Means(lostAtDisconnect)
				bodies := wire.NumberedBodies("m", 50)
				p := s.Connect("a")
				p.Deliver(q, bodies...)
				p.Send(wire.NewFrame("DISCONNECT", "receipt", "bye"))
				p.Receipt("STOMP-DISCONNECT-003", "a DISCONNECT with receipt is answered after all earlier frames have been received", "bye")
				p.Close()
				c := consumer()
				for _, b := range bodies {
					c.MessageOf("STOMP-DISCONNECT-003", "what was sent before DISCONNECT reaches a consumer", b)
				}
			}),
		},
		{
			ID:       "stomp/server/disconnect/in-the-same-packet",
			Title:    "frames in the packet of DISCONNECT are not lost",
			Laws:     []string{"STOMP-DISCONNECT-003"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Receipts, traits.ByteStream}},
			Run: check.Run(func(s *check.T) {
				q, consumer := lateConsumer(s)
				p := s.Connect("a")
				s.Means(lostAtDisconnect)
				p.SendAll(wire.NewFrame("SEND", "destination", q).Carrying("one"), wire.NewFrame("SEND", "destination", q).Carrying("two"), wire.NewFrame("DISCONNECT", "receipt", "bye"))
				p.Receipt("STOMP-DISCONNECT-003", "a DISCONNECT with receipt is answered after all earlier frames have been received", "bye")
				c := consumer()
				for _, b := range []string{"one", "two"} {
					c.MessageOf("STOMP-DISCONNECT-003", "what was sent before DISCONNECT reaches a consumer", b)
				}
			}),
		},
		{
			ID:       "stomp/server/disconnect/abrupt-close-leaves-others-alone",
			Title:    "connections that are closed or reset at any point do not disturb others",
			Laws:     []string{"STOMP-DISCONNECT-004"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.ByteStream}},
			Run: check.Run(func(s *check.T) {
				s.Means(stopsServing("a client closes or resets its connection"))
				place := s.Place()
				other := s.Connect("other")
				other.Subscribe("1", place, "auto")
				sender := s.Connect("sender")
				send, tx := "SEND\n"+s.Lines("SEND", place), s.ShortID()
				for i, octets := range []string{
					"", "SE", "SEND\ndest", send + "\nhalf a bo", send + "content-length:100\n\nshort",
					"BEGIN\ntransaction:" + tx + "\n\n\x00" + send + "transaction:" + tx + "\n\nin tx\x00", "SUBSCRIBE\nid:9\n" + s.Lines("SUBSCRIBE", place) + "ack:client\n\n\x00",
				} {
					if !mayUse(s, octets) || strings.HasPrefix(octets, "BEGIN") && !holdsBack(s) {
						continue
					}
					p := s.Connect(fmt.Sprintf("abrupt-%d", i))
					p.RawString(octets)
					if i%2 == 0 {
						p.Reset()
					} else {
						p.HangUp()
					}
					body := fmt.Sprintf("after-%d", i)
					sender.Deliver(place, body)
					if i < 6 {
						other.MessageOf("STOMP-DISCONNECT-004", "a client that vanishes does not disturb the sessions of others", body)
					}
				}
				s.Means(incompleteFrame)
				other.Quiet("STOMP-DISCONNECT-004", "nothing half-done of a vanished client is delivered", func(f *wire.Frame) bool {
					return f.Command == "MESSAGE" && (string(f.Body) == "in tx" || string(f.Body) == "short" || string(f.Body) == "half a bo")
				})
			}),
		},
		{
			ID: "stomp/server/disconnect/reset-ends-subscriptions", Title: "a consumer whose connection was reset gets no more of a queue's messages",
			Laws: []string{"STOMP-DISCONNECT-004"}, Needs: conformance.Needs{Options: []string{traits.Delivery, traits.Queues}},
			Run: check.Run(resetEndsSubscriptions),
		},
	}
}

func resetEndsSubscriptions(s *check.T) {
	endsSubscriptions(s, (*wire.Conn).Reset, "reset", monitor.KeepsDeparted)
	// A WebSocket has a second abnormal end, which a server may handle in another place.
	if strings.HasPrefix(s.Target().Scheme, "ws") {
		symptom := monitor.KeepsDeparted
		symptom.Headline = "Gives messages to a consumer whose WebSocket has ended without a Close frame"
		endsSubscriptions(s, (*wire.Conn).HangUp, "hang-up", symptom)
	}
}

func endsSubscriptions(s *check.T, leave func(*wire.Conn), how string, symptom conformance.Symptom) {
	const prerequisite = "stomp/server/send/is-delivered"
	s.Step()
	taken, ok := probe.TakenByDeparted(s.Client, leave)
	if !ok {
		s.Blocked(prerequisite, "a valid frame was refused")
	}
	if taken == 0 {
		return
	}
	if control, ok := probe.TakenByDeparted(s.Client, (*wire.Conn).Disconnect); !ok || control > 0 {
		requirePromptRedelivery(s)
		s.Unsupported("messages also miss the next consumer after a DISCONNECT, so what a %s does cannot be seen", how)
	}
	s.Stopped(conformance.Break{
		Law: "STOMP-DISCONNECT-004", Reason: "the messages of a queue go to the consumers that are left", Timed: true, Symptom: symptom,
		Expected: "every message at the only consumer, as after a DISCONNECT", Seen: fmt.Sprintf("%d did not arrive, %v after the %s", taken, s.Timing().Close, how),
	})
}
