package cases

import (
	"fmt"
	"strconv"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func subscribeCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/subscribe/id-is-required",
			Title:    "SUBSCRIBE without id is refused, or tolerated",
			Laws:     []string{"STOMP-SUBSCRIBE-001", "STOMP-SUBSCRIBE-010"},
			Versions: traits.Since11,
			Run:      check.Run(anonymous),
		},
		{
			ID:       "stomp/server/subscribe/message-headers",
			Title:    "every MESSAGE has destination, message-id and its subscription",
			Laws:     []string{"STOMP-SUBSCRIBE-010"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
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
			Versions: traits.Only12,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Acks, traits.ClientIndividual}},
			Run: check.Run(func(s *check.T) {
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
func anonymous(s *check.T) {
	const law, reason = "STOMP-SUBSCRIBE-001", "a subscription that cannot be created is answered with ERROR"
	withoutID := monitor.At("SUBSCRIBE", accepts("a SUBSCRIBE without id"))
	s.Control("delivery", delivers)
	place := s.Place()
	p := s.Connect("a")
	p.Send(withReceipt(s, wire.NewFrame("SUBSCRIBE", "destination", place), "s"))
	o := p.Await(wire.Is("RECEIPT"), s.Timing().Quiet)
	if s.Has(traits.Delivery) && o.Error == nil && o.Ended == conformance.Open {
		s.Connect("producer").Deliver(place, "to no id")
		o = p.Await(wire.HasBody("to no id"), s.Timing().Reply)
	}
	s.Step()
	switch {
	case o.Error != nil:
		p.End(law, "the connection is closed after a SUBSCRIBE that cannot be processed")
	case o.Frame == nil:
		s.Means(p.Showing(check.NoError("a SUBSCRIBE without id", o)))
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
