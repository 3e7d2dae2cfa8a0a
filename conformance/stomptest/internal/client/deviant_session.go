package client

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

var takesIncomplete = driver.Accepts("Delivers a MESSAGE that lacks a required header")

// without is a MESSAGE that lacks headers.
func without(names ...string) deviant {
	return deviant{fmt.Sprintf("without %s", names[0]), "", func(s *driver.Subscription) string {
		f := s.MessageFrame("bad")
		f.Headers = slices.DeleteFunc(f.Headers, func(h wire.Header) bool { return slices.Contains(names, h.Name) })
		return string(f.Encode(s.Conn.Version))
	}}
}

// framed is a frame of its own.
func framed(name string, f func(s *driver.Subscription) *wire.Frame) deviant {
	return deviant{name, "", func(s *driver.Subscription) string { return string(f(s).Encode(s.Conn.Version)) }}
}

func clientDeviantSessionCases() []conformance.Case {
	return []conformance.Case{
		deviantCase("stomp/client/deviant/unknown-subscription", "a MESSAGE for a subscription that nobody has",
			traits.Since11, driver.Accepts("Delivers a MESSAGE for an unknown subscription"),
			"STOMP-SUBSCRIBE-014", (*driver.T).Broken, "a MESSAGE names an open subscription",
			framed("another id", func(s *driver.Subscription) *wire.Frame {
				f := s.MessageFrame("bad")
				for i, h := range f.Headers {
					if h.Name == "subscription" {
						f.Headers[i].Value = "nobody"
					}
				}
				return f
			})),
		deviantCase("stomp/client/deviant/missing-headers", "a MESSAGE without subscription, message-id or destination",
			traits.Since11, takesIncomplete,
			"STOMP-SUBSCRIBE-014", (*driver.T).Broken, "a MESSAGE has destination, message-id and subscription",
			without("subscription"), without("message-id"), without("destination")),
		deviantCase("stomp/client/deviant/missing-headers-in-1.0", "a 1.0 MESSAGE without message-id or destination",
			traits.Only10, takesIncomplete,
			"STOMP-SUBSCRIBE-014", (*driver.T).Broken, "a MESSAGE has destination and message-id",
			without("message-id"), without("destination")),
		{
			ID:       "stomp/client/deviant/missing-ack",
			Title:    "a 1.2 MESSAGE without ack on a subscription in client mode",
			Laws:     []string{"STOMP-SUBSCRIBE-015"},
			Versions: traits.Only12,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfAck}},
			Run: driver.Run(func(c *driver.T) {
				for _, mode := range []string{"client", "client-individual"} {
					s := c.Subscribe(c.Connect(), mode)
					f := s.MessageFrame("bad")
					f.Headers = slices.DeleteFunc(f.Headers, func(h wire.Header) bool { return h.Name == "ack" })
					s.Conn.Send(f)
					r := watch(s)
					if len(r.wrong) == 0 {
						c.Note(mode, "%s", r)
						if r.stuck {
							return
						}
						continue
					}
					c.Broken(conformance.Break{
						Law: "STOMP-SUBSCRIBE-015", Reason: "without an ack header a MESSAGE cannot be acknowledged", Expected: mode + ": no message", Seen: r.wrong[0].String(),
						Symptom: driver.Accepts("Delivers a MESSAGE that needs acknowledging but has no ack header"),
					})
					report, err := c.Order("ack", driver.Fields{"message": r.wrong[0].Message}).Try()
					if err != nil {
						c.Note(mode, "acknowledging it: %v", err)
						return
					}
					c.Note(mode, "acknowledging it sends %s; error %q", s.Conn.Await(wire.Is("ACK"), c.Timing().Quiet), report.Error)
				}
			}),
		},
		{
			ID:       "stomp/client/deviant/receipt-unasked",
			Title:    "a RECEIPT that nobody asked for, or without receipt-id",
			Laws:     []string{"STOMP-RECEIPT-005"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				refuses(c, driver.Accepts("Accepts a RECEIPT that it did not ask for"), "STOMP-RECEIPT-005", "a RECEIPT answers a frame that asked for it",
					framed("unknown id", func(*driver.Subscription) *wire.Frame { return wire.NewFrame("RECEIPT", "receipt-id", "nobody-asked") }),
					framed("no id", func(*driver.Subscription) *wire.Frame { return wire.NewFrame("RECEIPT") }))
			}),
		},
		{
			ID:       "stomp/client/deviant/body-on-receipt",
			Title:    "a RECEIPT with a body",
			Laws:     []string{"STOMP-BODY-001"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run: driver.Run(func(c *driver.T) {
				w := sendsForReceipt(c, c.Connect(), nil)
				c.Subjects[0].Send(w.receipt().Carrying("body"))
				if told, seen := w.isTold(); told {
					c.Tolerated(conformance.Break{
						Law: "STOMP-BODY-001", Reason: "only SEND, MESSAGE and ERROR may have a body", Expected: "an error, or the end of the session", Seen: "it is taken as the receipt",
						Symptom: driver.Accepts("Accepts a RECEIPT that has a body").After(driver.ConfirmsEarly),
					})
				} else {
					c.Note("receipt with a body", "%s", seen)
				}
			}),
		},
		{
			ID:       "stomp/client/deviant/second-connected",
			Title:    "a second CONNECTED in a session",
			Laws:     []string{"STOMP-CONNECT-017"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				refuses(c, driver.Accepts("Accepts a second CONNECTED"), "STOMP-CONNECT-017", "CONNECTED is answered to CONNECT, once", framed("second CONNECTED", func(s *driver.Subscription) *wire.Frame {
					return wire.NewFrame("CONNECTED", "version", s.Conn.Version, "session", "session-2")
				}))
			}),
		},
		{
			ID:       "stomp/client/deviant/frames-after-error",
			Title:    "frames that follow an ERROR in its packet",
			Laws:     []string{"STOMP-ERROR-007"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				s := c.Listening()
				s.Conn.SendAll(wire.NewFrame("ERROR", "message", "over"), s.MessageFrame("bad"))
				var seen []string
				for range 4 {
					e := c.Next(c.Timing().Quiet)
					if e.Kind == "message" {
						c.Broken(conformance.Break{
							Law: "STOMP-ERROR-007", Reason: "an ERROR is the last frame of its connection", Expected: "no message behind it", Seen: e.String(),
							Symptom: driver.Accepts("Delivers a MESSAGE that follows an ERROR"),
						})
					}
					seen = append(seen, e.Kind)
					if e.Kind == "none" || e.Over() || e.Kind == "lost" {
						break
					}
				}
				c.Note("shown", "%v", seen)
			}),
		},
	}
}

// refuses sends each deviant, which is no MESSAGE, in a session of its own. The reference ends the session; what
// others do is recorded.
func refuses(c *driver.T, symptom driver.Symptom, law, reason string, deviants ...deviant) {
	for _, d := range deviants {
		s := c.Listening()
		r := reacts(s, d.octets(s))
		s.Conn.Close()
		c.Note(d.name, "%s", r)
		if r.told == "" && !r.closed {
			c.Broken(conformance.Break{Law: law, Reason: reason, Expected: d.name + ": the session ends", Seen: d.name + ": " + r.String(), Symptom: symptom})
		}
		if r.stuck {
			return
		}
	}
}
