package server

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

func bodyForbiddenCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/body/forbidden",
			Title:    "commands other than SEND have no body",
			Laws:     []string{"STOMP-BODY-001"},
			Versions: wire.Since11,
			Run: wire.Run(func(s *wire.T) {
				topic := wire.Escape(s.Topic(), s.Version())
				subscribe, begin := "SUBSCRIBE\nid:1\ndestination:"+topic, "BEGIN\ntransaction:{tx}"
				for _, c := range []struct{ before, head string }{
					{"", subscribe},
					{subscribe + "\n\n\x00", "UNSUBSCRIBE\nid:1"},
					{"", begin},
					{begin + "\n\n\x00", "COMMIT\ntransaction:{tx}"},
					{begin + "\n\n\x00", "ABORT\ntransaction:{tx}"},
					{"", "DISCONNECT\nreceipt:bye"},
				} {
					if !mayUse(s, c.head) {
						continue
					}
					for _, body := range []string{"\n\nxyz", "\ncontent-length:3\n\nxyz"} {
						tx := strings.NewReplacer("{tx}", s.Unique("tx"))
						bodyForbidden(s, s.Connect("a"), tx.Replace(c.before), tx.Replace(c.head)+body)
					}
					if c.head == subscribe {
						takes(s, "stomp/server/send/is-delivered", c.head+"\n\n\x00")
					}
				}
			}),
		},
		{
			ID:       "stomp/server/body/forbidden-on-ack",
			Title:    "ACK has no body",
			Laws:     []string{"STOMP-BODY-001"},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{wire.Delivery, wire.Acks}},
			Run: wire.Run(func(s *wire.T) {
				q := s.Place()
				p := s.Connect("a")
				p.Subscribe("s", q, "client")
				s.Connect("sender").Deliver(q, "m1")
				ack := s.Encode(p.AckFrame("ACK", p.Message("", "a message arrives")))
				bodyForbidden(s, p, "", strings.TrimSuffix(string(ack), "\n\x00")+"\nxyz")
				s.Control("ACK", func(s *wire.T) {
					place, c := s.Place(), s.Connect("control")
					c.Subscribe("s", place, "client")
					s.Connect("sender").Deliver(place, "m2")
					c.Confirmed(c.AckFrame("ACK", c.Message("", "a message arrives")))
				})
			}),
		},
		{
			ID:       "stomp/server/body/of-subscribe-is-ignored-in-1.0",
			Title:    "the body of a 1.0 SUBSCRIBE is ignored",
			Laws:     []string{"STOMP-BODY-002"},
			Versions: wire.Only10,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				const reason = "a SUBSCRIBE with a body subscribes like one without"
				for _, lines := range []string{"", "content-length:3\n"} {
					place := s.Place()
					p := s.Connect("a")
					p.RawString("SUBSCRIBE\nid:1\n" + s.Lines("SUBSCRIBE", place) + lines + "\nxyz\x00")
					p.SyncUnder("STOMP-BODY-002", reason)
					s.Connect("sender").Deliver(place, "to the subscription")
					p.MessageOf("STOMP-BODY-002", reason, "to the subscription")
				}
			}),
		},
		{
			ID:       "stomp/server/body/zero-length-on-any-frame",
			Title:    "a content-length of 0 may stand on every 1.2 frame",
			Laws:     []string{"STOMP-BODY-003", "STOMP-BODY-009"},
			Versions: wire.Only12,
			Run: wire.Run(func(s *wire.T) {
				p := s.Connect("a")
				const reason = "content-length may stand on every frame, and 0 declares a body of no octets"
				tx := s.Unique("tx")
				for _, f := range []*wire.Frame{
					wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Topic()), wire.NewFrame("UNSUBSCRIBE", "id", "1"),
					wire.NewFrame("BEGIN", "transaction", tx), wire.NewFrame("ABORT", "transaction", tx),
				} {
					if f.Get("transaction") != "" && !s.Has(wire.Transactions) {
						continue
					}
					if o := behind(p, string(s.Encode(f.With("content-length", "0")))); o.Frame == nil {
						p.Miss("STOMP-BODY-003", f.Command+": "+reason, "RECEIPT of the frame behind", o)
					}
				}
				if !s.Receipts("DISCONNECT") {
					return
				}
				p.Send(wire.NewFrame("DISCONNECT", "content-length", "0", "receipt", "bye"))
				p.Receipt("STOMP-BODY-003", "DISCONNECT: "+reason, "bye")
			}),
		},
		{
			ID:       "stomp/server/ambiguity/zero-length-on-any-frame-in-1.1",
			Title:    "a content-length of 0 on a 1.1 frame that has no body",
			Laws:     []string{"STOMP-BODY-009"},
			Versions: wire.Only11,
			Run: wire.Run(func(s *wire.T) {
				p := s.Connect("a")
				s.Chose("STOMP-BODY-009", "1.1 names content-length for SEND, MESSAGE and ERROR only", p.Ask(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Topic(), "content-length", "0")).String())
			}),
		},
		{
			ID:       "stomp/server/ambiguity/body-on-connect",
			Title:    "CONNECT with a body",
			Laws:     []string{"STOMP-BODY-001"},
			Versions: wire.AllVersions,
			Run: wire.Run(func(s *wire.T) {
				choice(s, s.Open("a"), s.ConnectFrame(s.Version()).Carrying("body"), "STOMP-BODY-001",
					"CONNECT has no body from 1.1 on; the version is not agreed yet")
			}),
		},
	}
}

// bodyForbidden sends a frame with a body, its NUL left out, that must have none.
func bodyForbidden(s *wire.T, p *wire.Conn, before, frame string) {
	if before != "" {
		p.RawString(before)
	}
	o := behind(p, frame+"\x00")
	p.Close()
	if command, _, _ := strings.Cut(frame, "\n"); o.Frame != nil {
		s.Tolerated(conformance.Break{
			Law: "STOMP-BODY-001", Reason: "only SEND, MESSAGE and ERROR may have a body",
			Expected: command + ": ERROR or the end of the connection", Seen: command + ": " + o.String(),
			Symptom: p.Showing(monitor.At("xyz", accepts("a body").For("on "+command).After(monitor.NotCarriedOut(command)...))),
		})
	}
}

func bodyLengthCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/body/counted-then-not-nul",
			Title:    "a NUL stands behind the counted octets of a body",
			Laws:     []string{"STOMP-BODY-004"},
			Versions: wire.AllVersions,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				const reason = "the octet behind a counted body is NUL; with any other the frame is not whole"
				r := newRelay(s)
				// To end the body where its count says and to go on to the next NUL are both to take what is no frame.
				s.Means(ignoresLength)
				judge := func(f *wire.Frame) {
					s.Tolerated(conformance.Break{Law: "STOMP-BODY-004", Reason: reason, Expected: "no MESSAGE", Seen: f.String()})
				}
				trials := r.try(r.lines("content-length:2 on a body of 4", "content-length:2\n"), r.lines("content-length:0 on a body of 4", "content-length:0\n"),
					variant{"content-length:4 on a body of 5", func(token string) string { return r.raw("SEND", "content-length:4\n", token+"x") }})
				for _, t := range trials {
					if t.message != nil {
						judge(t.message)
					}
				}
				p := s.Connect("sender")
				p.RawString(strings.TrimSuffix(r.raw("SEND", "content-length:4\n", "abcd\n"), "\x00"))
				if m := r.witness.Watch(wire.Is("MESSAGE"), s.Timing().Quiet); m != nil {
					judge(m)
				}
				for _, f := range r.strays {
					judge(f)
				}
			}),
		},
		{
			ID:       "stomp/server/body/frame-inside-a-body",
			Title:    "a counted body may look like frames",
			Laws:     []string{"STOMP-BODY-003"},
			Versions: wire.Since11,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				r := newRelay(s)
				p := s.Connect("sender")
				body := "outer\x00\n" + r.raw("SEND", "", "inner") + "\n"
				p.Send(wire.NewFrame("SEND", "destination", r.place).Carrying(body))
				p.Sync()
				m := r.witness.Message("STOMP-BODY-003", "exactly the counted octets are the body, whatever they look like")
				s.CheckBody(m, "STOMP-BODY-003", "exactly the counted octets are the body, whatever they look like", body)
				s.Means(cutsAtNUL)
				r.witness.Quiet("STOMP-BODY-003", "octets of a counted body are no frame", wire.HasBody("inner"))
			}),
		},
		{
			ID:       "stomp/server/body/length-too-long",
			Title:    "a frame is not whole before its counted octets have come",
			Laws:     []string{"STOMP-BODY-003"},
			Versions: wire.Since11,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				const reason = "a body has exactly the counted octets; before they have come there is nothing to deliver"
				r := newRelay(s)
				p := s.Connect("sender")
				s.Means(ignoresLength)
				p.RawString(r.raw("SEND", "content-length:1000\n", "short"))
				r.witness.Quiet("STOMP-BODY-003", reason, wire.Is("MESSAGE"))
				p.Close()
				r.witness.Quiet("STOMP-BODY-003", reason, wire.Is("MESSAGE"))
			}),
		},
		{
			ID:       "stomp/server/body/length-that-counts-the-nul",
			Title:    "the NUL behind a body is not counted",
			Laws:     []string{"STOMP-BODY-008"},
			Versions: wire.AllVersions,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				r := newRelay(s)
				p := s.Connect("sender")
				s.Means(ignoresLength)
				p.RawString(r.raw("SEND", "content-length:4\n", "abc"))
				m := r.witness.Watch(wire.Is("MESSAGE"), s.Timing().Quiet)
				if m == nil {
					return
				}
				b := conformance.Break{
					Law: "STOMP-BODY-008", Reason: "content-length counts the octets of the body without the NUL behind it", Expected: "no MESSAGE before a NUL follows the fourth octet", Seen: m.String(),
				}
				// Old 1.0 peers counted it; a 1.0 server may know them.
				if s.Version() == "1.0" {
					s.Tolerated(b)
					return
				}
				s.Broken(b)
			}),
		},
	}
}

func bodyLengthSyntaxCases() []conformance.Case {
	notANumber := accepts("a content-length that is not a decimal number").After(cutsAtNUL, ignoresLength, trims)
	// A body of exactly four octets, the token, so that a receiver that reads a 4 out of the value finds
	// a NUL behind it.
	syntax := func(values ...string) func(r *relay) []variant {
		return func(r *relay) []variant {
			var out []variant
			for _, v := range values {
				out = append(out, r.lines(fmt.Sprintf("content-length:%q", v), "content-length:"+v+"\n"))
			}
			return out
		}
	}
	return []conformance.Case{
		{
			ID:       "stomp/server/body/length-is-a-number",
			Title:    "a content-length that is no number is refused by the reference",
			Laws:     []string{"STOMP-BODY-010"},
			Versions: wire.AllVersions,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				r := newRelay(s)
				const reason = "content-length is a number in decimal digits"
				variants := syntax("", "0x4", "4.0", "4,4", "four", "4;", "\uff14", "4\t", "1e1", "4a")(r)
				variants = append(variants, variant{"no value and no body", func(string) string { return r.raw("SEND", "content-length:\n", "") }})
				s.Means(notANumber)
				never(r.try(variants...), s.Broken, "STOMP-BODY-010", reason, notANumber)
				for _, m := range r.strays {
					s.Broken(conformance.Break{Law: "STOMP-BODY-010", Reason: reason, Expected: "no MESSAGE", Seen: m.String()})
				}
			}),
		},
		{
			ID:       "stomp/server/body/length-has-no-sign",
			Title:    "a content-length has digits only",
			Laws:     []string{"STOMP-HDR-007", "STOMP-BODY-010"},
			Versions: wire.Since11,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				r := newRelay(s)
				trials := r.try(syntax(" 4", "4 ", "+4")(r)...)
				never(trials, s.Broken, "STOMP-BODY-010", "content-length is digits, without sign or spaces", notANumber)
				// No text forbids the sign, as long as the number is read.
				never(trials[:min(2, len(trials))], s.Tolerated, "STOMP-HDR-007", "a value is not trimmed: with a space beside it, a content-length is no number",
					accepts("a content-length with spaces around the number").After(trims, ignoresLength, cutsAtNUL))
			}),
		},
		{
			ID:       "stomp/server/body/length-is-not-negative",
			Title:    "a negative content-length is no length of a body",
			Laws:     []string{"STOMP-BODY-003"},
			Versions: wire.Since11,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				r := newRelay(s)
				for i, t := range r.try(syntax("-1", "-4", "-2147483649")(r)...) {
					judge := s.Broken
					if t.message != nil && string(t.message.Body) == token(i) {
						judge = s.Tolerated
					}
					never([]trial{t}, judge, "STOMP-BODY-003", "no body has a negative number of octets", accepts("a negative content-length").After(cutsAtNUL, ignoresLength))
				}
			}),
		},
		{
			ID:       "stomp/server/body/length-wraps-around",
			Title:    "a content-length too large for a machine word is not read as a small one",
			Laws:     []string{"STOMP-BODY-003"},
			Versions: wire.Since11,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				r := newRelay(s)
				// 2^32+4, 2^64+4: each the length of the body modulo a machine word.
				for _, v := range syntax("4294967300", "18446744073709551620")(r) {
					p := s.Connect("sender")
					p.RawString(v.octets("v00."))
					if m := r.witness.Watch(wire.Is("MESSAGE"), s.Timing().Quiet); m != nil {
						s.Broken(conformance.Break{
							Law: "STOMP-BODY-003", Reason: "a body has exactly the counted octets, however large the number", Expected: v.name + ": no MESSAGE", Seen: m.String(),
							Symptom: p.Showing(monitor.At("content-length:", accepts("a content-length that overflows an integer")).After(cutsAtNUL, ignoresLength), m),
						})
					}
					p.Close()
				}
			}),
		},
		{
			ID:       "stomp/server/body/length-with-leading-zeros",
			Title:    "leading zeros of a content-length do not matter to the reference",
			Laws:     []string{"STOMP-BODY-010"},
			Versions: wire.AllVersions,
			Needs:    relayed,
			Run: wire.Run(func(s *wire.T) {
				r := newRelay(s)
				for _, t := range r.try(syntax("04", "0004", strings.Repeat("0", 29)+"4")(r)...) {
					if always(s, t, "STOMP-BODY-010", "only the number matters, not how many zeros stand before it") {
						s.Means(s.WhatIsWrong(t.message, "")).CheckEqual("STOMP-BODY-010", "a number with leading zeros is decimal", "4", fmt.Sprint(len(t.message.Body)))
					}
				}
			}),
		},
	}
}
