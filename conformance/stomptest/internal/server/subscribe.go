package server

import (
	"fmt"
	"strconv"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

func subscribeCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/subscribe/destination-is-required",
			Title:    "SUBSCRIBE without destination is refused",
			Laws:     []string{"STOMP-SUBSCRIBE-001"},
			Versions: wire.Since11,
			Run:      wire.Run(func(s *wire.T) { refusedSubscribe(s, wire.NewFrame("SUBSCRIBE", "id", "1")) }),
		},
		{
			ID:       "stomp/server/subscribe/id-is-required",
			Title:    "SUBSCRIBE without id is refused, or tolerated",
			Laws:     []string{"STOMP-SUBSCRIBE-001", "STOMP-SUBSCRIBE-010"},
			Versions: wire.Since11,
			Run:      wire.Run(anonymous),
		},
		{
			ID:       "stomp/server/subscribe/id-is-optional-in-1.0",
			Title:    "1.0 subscribes without id",
			Laws:     []string{"STOMP-SEND-004"},
			Versions: wire.Only10,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				place := s.Place()
				c := s.Connect("consumer")
				c.Send(wire.NewFrame("SUBSCRIBE", "destination", place))
				c.SyncUnder("STOMP-SEND-004", "a subscription without id is legal in 1.0 and gets what is sent")
				s.Connect("producer").Deliver(place, "x")
				c.MessageOf("STOMP-SEND-004", "a subscription without id is legal in 1.0 and gets what is sent", "x")
			}),
		},
		{
			ID:       "stomp/server/subscribe/message-names-the-subscription-in-1.0",
			Title:    "1.0 MESSAGE names the subscription that had an id",
			Laws:     []string{"STOMP-SUBSCRIBE-002"},
			Versions: wire.Only10,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				place := s.Place()
				c := s.Connect("consumer")
				c.Subscribe("s1", place, "auto")
				s.Connect("producer").Deliver(place, "x")
				m := c.Message("", "the message arrives")
				s.Means(monitor.At("subscription:", monitor.WrongSubscription)).CheckHeader(m, "STOMP-SUBSCRIBE-002", "a MESSAGE for a subscription with an id should carry it", "subscription", "s1")
			}),
		},
		{
			ID:       "stomp/server/subscribe/every-ack-mode-is-accepted",
			Title:    "auto, client and client-individual are accepted",
			Laws:     []string{"STOMP-SUBSCRIBE-004"},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.Acks, wire.ClientIndividual}},
			Run:      wire.Run(func(s *wire.T) { modesAccepted(s, "STOMP-SUBSCRIBE-004", "", "auto", "client", "client-individual") }),
		},
		{
			ID:       "stomp/server/subscribe/ack-modes-of-1.0",
			Title:    "1.0 accepts auto and client",
			Laws:     []string{"STOMP-SUBSCRIBE-005"},
			Versions: wire.Only10,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.Acks}},
			Run:      wire.Run(func(s *wire.T) { modesAccepted(s, "STOMP-SUBSCRIBE-005", "", "auto", "client") }),
		},
		{
			ID:       "stomp/server/subscribe/ack-defaults-to-auto",
			Title:    "without ack a message needs no ACK and does not come back",
			Laws:     []string{"STOMP-SUBSCRIBE-004"},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				s.AsWritten()
				q := s.Place()
				c := s.Connect("consumer")
				c.Subscribe("1", q, "")
				p := s.Connect("producer")
				bodies := wire.NumberedBodies("m", 5)
				p.Deliver(q, bodies...)
				for _, b := range bodies {
					c.MessageOf("STOMP-SUBSCRIBE-004", "in the default mode messages flow without ACK", b)
				}
				c.Send(wire.NewFrame("DISCONNECT"))
				c.Close()
				s.Control("redelivery", redelivers("client"))
				again := s.Connect("again")
				again.Subscribe("1", q, "")
				s.Means(monitor.AutoUnsettled)
				again.Quiet("STOMP-SUBSCRIBE-004", "a missing ack means auto: what was delivered counts as received", wire.Is("MESSAGE"))
			}),
		},
		{
			ID:       "stomp/server/subscribe/unknown-ack-mode",
			Title:    "an ack value outside the three is refused, or tolerated",
			Laws:     []string{"STOMP-SUBSCRIBE-004"},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{wire.Acks}},
			Run: wire.Run(func(s *wire.T) {
				p := s.Connect("a")
				o := p.Ask(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Place(), "ack", "bogus"))
				takes(s, "stomp/server/subscribe/every-ack-mode-is-accepted", string(s.Encode(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Place(), "ack", "client"))))
				if o.Frame != nil {
					s.Loose(conformance.Break{
						Law: "STOMP-SUBSCRIBE-004", Reason: "valid ack values are auto, client and client-individual",
						Expected: "ERROR", Seen: "ack:bogus accepted: " + o.String(), Symptom: monitor.At("ack:", accepts("a SUBSCRIBE with an unknown ack mode")),
					})
				}
			}),
		},
		{
			ID:       "stomp/server/subscribe/message-headers",
			Title:    "every MESSAGE has destination, message-id and its subscription",
			Laws:     []string{"STOMP-SUBSCRIBE-010"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				first, second := s.Place(), s.Place()
				c := s.Connect("consumer")
				c.Subscribe("one", first, "auto")
				c.Subscribe("two", second, "auto")
				p := s.Connect("producer")
				for i := range 100 {
					p.Deliver([]string{first, second}[i%2], fmt.Sprint(i))
				}
				seen := map[string]bool{}
				for range 100 {
					m := c.Message("", "all messages arrive")
					// By the body: a server may rename a destination.
					n, _ := strconv.ParseUint(string(m.Body), 10, 8)
					want := []string{"one", "two"}[n%2]
					if !s.Means(lacksAddress(m)).Check(m.Get("destination") != "" && m.Get("message-id") != "", "STOMP-SUBSCRIBE-010",
						"a MESSAGE carries destination and message-id", "both headers", m.String()) {
						return
					}
					if s.Version() != "1.0" {
						if !s.Means(monitor.At("subscription:", monitor.WrongSubscription)).CheckFrame(m, "subscription", m.Get("subscription") == want, "STOMP-SUBSCRIBE-010",
							"subscription is the id of the subscription that the MESSAGE is for", want, m.String()) {
							return
						}
					}
					key := m.Get("subscription") + "\x00" + m.Get("message-id")
					if !s.Means(monitor.At("message-id:", monitor.SameMessageID)).CheckFrame(m, "", !seen[key], "STOMP-SUBSCRIBE-010", "message-id identifies a message uniquely", "a fresh message-id", m.String()) {
						return
					}
					seen[key] = true
				}
			}),
		},
		{
			ID:       "stomp/server/subscribe/ack-header-in-client-modes",
			Title:    "1.2 MESSAGE for a client mode has an ack header of its own",
			Laws:     []string{"STOMP-SUBSCRIBE-011"},
			Versions: wire.Only12,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.Acks, wire.ClientIndividual}},
			Run: wire.Run(func(s *wire.T) {
				one, two := s.Place(), s.Place()
				c := s.Connect("consumer")
				c.Subscribe("1", one, "client")
				c.Subscribe("2", two, "client-individual")
				p := s.Connect("producer")
				unsettled := map[string]bool{}
				take := func(destination, body string) *wire.Frame {
					p.Deliver(destination, body)
					m := c.MessageOf("", "the message arrives", body)
					s.Means(monitor.Lacks("MESSAGE", "ack")).Check(m.Get("ack") != "", "STOMP-SUBSCRIBE-011", "a MESSAGE that needs an ACK carries an ack header", "a non-empty ack header", m.String())
					s.Means(monitor.At("ack:", monitor.SameAck).After(monitor.Lacks("MESSAGE", "ack"))).Check(!unsettled[m.Get("ack")], "STOMP-SUBSCRIBE-011", "ack values differ among the unsettled messages of a connection", "another value", m.String())
					unsettled[m.Get("ack")] = true
					return m
				}
				a := take(one, "a")
				b := take(two, "b")
				c.Send(c.AckFrame("ACK", a))
				c.Sync()
				delete(unsettled, a.Get("ack"))
				last := take(one, "c")
				c.Send(c.AckFrame("ACK", b))
				c.Send(c.AckFrame("ACK", last))
				c.Sync()
			}),
		},
		{
			ID:       "stomp/server/subscribe/unknown-headers-are-no-obstacle",
			Title:    "SUBSCRIBE with a header that nobody knows",
			Laws:     []string{"STOMP-SUBSCRIBE-009"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				place := s.Place()
				c := s.Connect("consumer")
				c.Send(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", place, "x-unknown", "1"))
				if o := behind(c, ""); o.Error != nil {
					s.RecordAnswer("STOMP-SUBSCRIBE-009", "a server may refuse a SUBSCRIBE with a header that it does not know", o)
					return
				} else if o.Frame == nil {
					c.Miss("", "the target deals with the frames sent so far", "the session goes on", o)
				}
				s.Connect("producer").Deliver(place, "x")
				c.MessageOf("STOMP-SUBSCRIBE-009", "an unknown header leaves a subscription working or is refused with ERROR", "x")
			}),
		},
		{
			ID:       "stomp/server/ambiguity/redelivery",
			Title:    "what was delivered and not acknowledged when the connection failed",
			Laws:     []string{"STOMP-SUBSCRIBE-008"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.Acks}},
			Run: wire.Run(func(s *wire.T) {
				q := s.Place()
				a := s.Connect("a")
				a.Subscribe("1", q, "client")
				s.Connect("producer").Deliver(q, "m")
				a.MessageOf("", "the message arrives", "m")
				a.Abandon()
				b := s.Connect("b")
				b.Subscribe("1", q, "auto")
				s.Chose("STOMP-SUBSCRIBE-008", "a message without ACK is not consumed and may be delivered again", redelivery(b.Watch(wire.HasBody("m"), s.Timing().Reply)))
			}),
		},
		{
			ID:       "stomp/server/ambiguity/subscription-id-in-use",
			Title:    "SUBSCRIBE with the id of an open subscription",
			Laws:     []string{"STOMP-SUBSCRIBE-003"},
			Versions: wire.Since11,
			Run: wire.Run(func(s *wire.T) {
				p := s.Connect("a")
				p.Subscribe("1", s.Place(), "auto")
				s.RecordAnswer("STOMP-SUBSCRIBE-003", "ids of open subscriptions must differ; the reaction is not defined", p.Ask(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Place())))
			}),
		},
		{
			ID:       "stomp/server/ambiguity/ack-header-in-auto-mode",
			Title:    "ack header on a MESSAGE that needs none",
			Laws:     []string{"STOMP-SUBSCRIBE-011"},
			Versions: wire.Only12,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				v, ok := relayedMessage(s, wire.NewFrame("SEND").Carrying("x")).Lookup("ack")
				s.Chose("STOMP-SUBSCRIBE-011", "an ack header is required in client modes only", fmt.Sprintf("present: %v, value %q", ok, v))
			}),
		},
		{
			ID:       "stomp/server/ambiguity/client-individual-in-1.0",
			Title:    "ack:client-individual in a 1.0 session",
			Laws:     []string{"STOMP-SUBSCRIBE-005"},
			Versions: wire.Only10,
			Needs:    conformance.Needs{Options: []string{wire.Acks, wire.ClientIndividual}},
			Run: wire.Run(func(s *wire.T) {
				p := s.Connect("a")
				s.RecordAnswer("STOMP-SUBSCRIBE-005", "client-individual is not defined in 1.0", p.Ask(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Place(), "ack", "client-individual")))
			}),
		},
	}
}

// lacksAddress is the symptom of a MESSAGE without destination or message-id.
func lacksAddress(m *wire.Frame) conformance.Symptom {
	if m.Get("destination") == "" {
		return monitor.Lacks("MESSAGE", "destination")
	}
	return monitor.Lacks("MESSAGE", "message-id")
}

// anonymous subscribes without the id that 1.1 and 1.2 require of clients. A server must say so by ERROR and close
// only if it cannot create the subscription: one that creates it tolerates the frame.
func anonymous(s *wire.T) {
	const law, reason = "STOMP-SUBSCRIBE-001", "a subscription that cannot be created is answered with ERROR"
	withoutID := monitor.At("SUBSCRIBE", accepts("a SUBSCRIBE without id"))
	s.Control("delivery", delivers)
	place := s.Place()
	p := s.Connect("a")
	p.Send(withReceipt(s, wire.NewFrame("SUBSCRIBE", "destination", place), "s"))
	o := p.Await(wire.Is("RECEIPT"), s.Timing().Quiet)
	if s.Has(wire.Delivery) && o.Error == nil && o.Ended == conformance.Open {
		s.Connect("producer").Deliver(place, "to no id")
		o = p.Await(wire.HasBody("to no id"), s.Timing().Reply)
	}
	s.Step()
	switch {
	case o.Error != nil:
		p.End(law, "the connection is closed after a SUBSCRIBE that cannot be processed")
	case o.Frame == nil:
		s.Means(p.Showing(wire.NoError("a SUBSCRIBE without id", o)))
		p.Miss(law, reason, "ERROR, or a subscription that delivers", o)
	default:
		s.Tolerated(conformance.Break{Law: law, Reason: "a SUBSCRIBE has an id", Expected: "ERROR", Seen: "a subscription without id: " + o.String(), Symptom: withoutID})
	}
	if o.Frame == nil || o.Frame.Command != "MESSAGE" {
		return
	}
	if _, ok := o.Frame.Lookup("subscription"); !ok {
		b := conformance.Break{
			Law: "STOMP-SUBSCRIBE-010", Reason: "a MESSAGE has a subscription header, whatever subscriptions a server lets be made",
			Expected: "a subscription header", Seen: o.Frame.String(),
			Symptom: monitor.Provoked(wrong(conformance.SymptomMissing, "subscription", "Accepts a SUBSCRIBE without id, and sends it a MESSAGE without a subscription header"), "MESSAGE"),
		}
		b.Symptom.Cause = withoutID.Headline
		// 1.1 says that the header is set to the id, which is not there.
		if s.Version() == "1.1" {
			optional(s, b)
			return
		}
		s.Broken(b)
	}
}

// refusedSubscribe sends a SUBSCRIBE that lacks a required header.
func refusedSubscribe(s *wire.T, f *wire.Frame) {
	s.Control("delivery", delivers)
	p := s.Connect("a")
	p.Send(f)
	p.Error("STOMP-SUBSCRIBE-001", "a subscription that cannot be created is answered with ERROR", "a SUBSCRIBE without destination")
	p.End("STOMP-SUBSCRIBE-001", "the connection is closed after a SUBSCRIBE that cannot be processed")
}

// modesAccepted subscribes once with each ack mode and expects a message to arrive in each.
func modesAccepted(s *wire.T, law string, modes ...string) {
	s.AsWritten()
	p := s.Connect("producer")
	for _, mode := range modes {
		place := s.Place()
		c := s.Connect("consumer " + mode)
		f := wire.NewFrame("SUBSCRIBE", "id", "1", "destination", place)
		if mode != "" {
			f.With("ack", mode)
		}
		c.Send(f)
		c.SyncUnder(law, fmt.Sprintf("ack %q is valid: the subscription is created", mode))
		p.Deliver(place, "mode "+mode)
		m := c.MessageOf(law, fmt.Sprintf("a subscription with ack %q is created and delivers", mode), "mode "+mode)
		if mode == "client" || mode == "client-individual" {
			c.Send(c.AckFrame("ACK", m))
			c.Behind("") // so that a refusal is seen in every run
		}
	}
}
