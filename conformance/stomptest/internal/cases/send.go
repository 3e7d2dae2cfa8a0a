package cases

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func sendCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/send/bodies-of-every-size",
			Title:    "bodies of 0, 1, 4095 to 4097 and 65536 octets arrive unchanged",
			Laws:     []string{"STOMP-SEND-004"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				place := s.Place()
				c := s.Connect("consumer")
				c.Subscribe("1", place, "auto")
				p := s.Connect("producer")
				for _, n := range []int{0, 1, 4095, 4096, 4097, 65536} {
					if limit := s.Known.MaxBody; limit > 0 && n > limit {
						s.Note("left out", "bodies over %d bytes, which is within the target's limit", limit)
						break
					}
					body := strings.Repeat("0123456789abcdef", n/16+1)[:n]
					p.Send(wire.NewFrame("SEND", "destination", place).Carrying(body))
					m := c.Message("STOMP-SEND-004", fmt.Sprintf("a body of %d octets is delivered", n))
					s.CheckFrame(m, "", string(m.Body) == body, "STOMP-SEND-004", "a body arrives octet for octet",
						fmt.Sprintf("%d octets as sent", n), fmt.Sprintf("%d octets: %s", len(m.Body), conformance.EscapeMax(m.Body, 60)))
				}
			}),
		},
		{
			ID:       "stomp/server/send/body-of-all-octets",
			Title:    "a counted body of all 256 octet values arrives unchanged",
			Laws:     []string{"STOMP-SEND-004", "STOMP-BODY-014"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.BinaryBodies}},
			Run: check.Run(func(s *check.T) {
				if limit := s.Known.MaxBody; limit > 0 && limit < 512 {
					s.Unsupported("the target refuses a body of 512 bytes")
				}
				var octets [512]byte
				for i := range octets {
					octets[i] = octetOf(s, i)
				}
				place := s.Place()
				c := s.Connect("consumer")
				c.Subscribe("1", place, "auto")
				s.Connect("producer").Send(wire.NewFrame("SEND", "destination", place).Carrying(string(octets[:])))
				m := c.Message("STOMP-SEND-004", "a binary body is delivered")
				s.CheckFrame(m, "", string(m.Body) == string(octets[:]), "STOMP-BODY-014", "body octets are opaque: nothing is converted, cut or escaped",
					"512 octets as sent", fmt.Sprintf("%d octets: %s", len(m.Body), conformance.EscapeMax(m.Body, 300)))
			}),
		},
		{
			ID:       "stomp/server/send/user-headers-pass-through",
			Title:    "headers that the user invents are in the MESSAGE unchanged",
			Laws:     []string{"STOMP-SEND-003"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				headers := []string{"x-a", "1", "x-empty", "", "x-unicode", "ünïcødé-中-😀", "x-escaped", "a:b\nc\\d", "X-Case", "kept", "x-long", strings.Repeat("v", cmp.Or(s.Known.MaxHeader, 1000))}
				m := relayedMessage(s, wire.NewFrame("SEND", headers...).Carrying("headers"))
				for i := 0; i < len(headers); i += 2 {
					v, ok := m.Lookup(headers[i])
					if !ok {
						v = "(absent)"
					}
					s.CheckFrame(m, headers[i], v == headers[i+1], "STOMP-SEND-003", "user header "+headers[i]+" passes through unchanged", wire.Quoted(headers[i+1], 200), wire.Quoted(v, 200))
				}
			}),
		},
		{
			ID:       "stomp/server/send/destinations-are-opaque",
			Title:    "destinations with unusual characters work unchanged or are refused",
			Laws:     []string{"STOMP-SEND-002"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				if !s.MakesUpNames() {
					s.NotSetUp("the case makes up destinations, and the profile lists existing ones")
				}
				worked := false
				for _, odd := range []string{"with space", "ünï-中", "colon:inside", "UPPER.dots-_~"} {
					place := s.Place() + odd
					c := s.Connect("consumer " + odd)
					c.Send(withReceipt(s, wire.NewFrame("SUBSCRIBE", "id", "1", "destination", place), "s"))
					if o := c.Await(wire.Is("RECEIPT"), s.Timing().Quiet); o.Error != nil || o.Ended != conformance.Open {
						s.Note("destination "+odd, "refused: %s", o)
						continue
					}
					p := s.Connect("producer " + odd)
					p.Deliver(place, "odd")
					o := c.Await(wire.Is("MESSAGE"), s.Timing().Reply)
					if o.Error != nil { // the refusal of the SUBSCRIBE took longer than the quiet window
						s.Note("destination "+odd, "refused: %s", o)
						continue
					}
					if o.Frame == nil {
						if refused := p.Await(wire.Is("ERROR"), s.Timing().Quiet); refused.Frame != nil || refused.Ended != conformance.Open {
							s.Note("destination "+odd, "refused at SEND: %s", refused)
							continue
						}
						s.Means(harms(conformance.SymptomMissing, "", "Loses messages sent to a destination with unusual characters, without an ERROR"))
						c.Miss("STOMP-SEND-002", "a destination is an opaque string: it works or is refused with ERROR", "MESSAGE, or ERROR to one side", o)
					}
					if got := o.Frame.Get("destination"); got != place {
						renames(s, place, got)
					}
					worked = true
				}
				if !worked {
					s.Chose("STOMP-SEND-002", "a server may refuse any destination", "all four unusual names are refused")
				}
			}),
		},
		{
			ID:       "stomp/server/send/cannot-forge-the-subscription",
			Title:    "a subscription header in a SEND does not mislead the consumer",
			Laws:     []string{"STOMP-SUBSCRIBE-010"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				forgeSubscription(s, "STOMP-SUBSCRIBE-010", "subscription names the subscription that the MESSAGE is for")
			}),
		},
		{
			ID:       "stomp/server/send/cannot-forge-the-subscription-in-1.0",
			Title:    "a subscription header in a SEND does not mislead a 1.0 consumer",
			Laws:     []string{"STOMP-SUBSCRIBE-002"},
			Versions: traits.Only10,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				forgeSubscription(s, "STOMP-SUBSCRIBE-002", "a MESSAGE for a subscription with an id should carry it")
			}),
		},
		{
			ID:       "stomp/server/ambiguity/headers-of-message",
			Title:    "which headers a server adds to a MESSAGE",
			Laws:     []string{"STOMP-HDR-012"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				m := relayedMessage(s, withReceipt(s, wire.NewFrame("SEND", "x-user", "1"), "r").Carrying("x"))
				s.Chose("STOMP-HDR-012", "a server may add headers to a MESSAGE", names(m))
			}),
		},
	}
}

// forgeSubscription sends that header and no other, so that a refusal has no second cause.
func forgeSubscription(s *check.T, law, reason string) {
	s.Control("user headers", relaysHeaders)
	r := NewRelay(s)
	p := s.Connect("producer")
	o := behind(p, r.raw("SEND", "subscription:forged\n", "x"))
	waiting := p
	if o.Frame != nil {
		o, waiting = r.witness.Await(wire.Is("MESSAGE"), s.Patience()), r.witness
	} else if !o.Timed {
		s.Note("forged header", "refused: %s", o)
		return
	}
	if o.Frame == nil {
		if told := p.Await(wire.Is("ERROR"), 0); !told.Timed {
			s.Note("forged header", "refused: %s", told)
			return
		}
		waiting.Miss(law, "a SEND with protocol headers is delivered or refused", "MESSAGE or ERROR", o)
	}
	s.Means(monitor.At("subscription:", wrong(conformance.SymptomChanged, "subscription", "Lets a sender set the subscription header of a MESSAGE")).After(monitor.WrongSubscription))
	s.CheckHeader(o.Frame, law, reason, "subscription", "w")
}

// renames judges a MESSAGE whose destination is not the one that its SEND named. 1.2 alone says that it should be.
func renames(s *check.T, sent, got string) {
	b := conformance.Break{Law: "STOMP-SEND-002", Reason: "a MESSAGE should carry the destination that its SEND named", Expected: sent, Seen: got, Symptom: monitor.RenamesDestination.For("(a name with unusual characters)").After(monitor.CompareText(monitor.HeaderValues, sent, got))}
	switch {
	case s.Version() != "1.2":
		optional(s, b)
	case s.Target().Reference():
		s.Broken(b)
	default:
		s.Loose(b)
	}
}

// octetOf returns the i-th octet of a binary body. In 1.0 it is never NUL: reading past one is only a should there, with a case of its own.
func octetOf(s *check.T, i int) byte {
	if s.Version() == "1.0" {
		return max(byte(i), 1)
	}
	return byte(i)
}

// relayedMessage sends f to a fresh destination and returns the MESSAGE that a subscriber gets.
func relayedMessage(s *check.T, f *wire.Frame) *wire.Frame {
	place := s.Place()
	c := s.Connect("consumer")
	c.Subscribe("1", place, "auto")
	s.Connect("producer").Send(f.With("destination", place))
	return c.Message("", "the message arrives")
}
