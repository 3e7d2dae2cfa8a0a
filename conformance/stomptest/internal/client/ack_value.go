package client

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// clientAckValueCases are about the value by which an acknowledgement names its message: it comes back as it went.
func clientAckValueCases() []conformance.Case {
	modes := conformance.Needs{Options: []string{driver.ChoiceOfAck}}
	escaped := slices.Concat(driver.EncodingLaws, driver.AckLaws, []string{"STOMP-ESC-012"})
	return []conformance.Case{
		{
			ID:       "stomp/client/ack/value-with-colon-and-backslash",
			Title:    "a name with colons and backslashes comes back as the version writes it",
			Laws:     escaped,
			Versions: traits.AllVersions,
			Needs:    modes,
			Run:      acksValue(`ID:host-1:2\q\`),
		},
		{
			ID:       "stomp/client/ack/value-like-an-escape",
			Title:    "a name that reads like an escape is decoded once and encoded once",
			Laws:     escaped,
			Versions: traits.AllVersions,
			Needs:    modes,
			Run:      acksValue(`a\cb\\n\n`),
		},
		{
			ID:       "stomp/client/ack/value-with-line-end",
			Title:    "a name with an LF comes back escaped",
			Laws:     escaped,
			Versions: traits.Since11,
			Needs:    modes,
			Run:      acksValue("a\nb"),
		},
		{
			ID:       "stomp/client/ack/value-in-utf8",
			Title:    "a name of letters beyond ASCII comes back octet for octet",
			Laws:     escaped,
			Versions: traits.Since11,
			Needs:    modes,
			Run:      acksValue("nachricht-größe-漢-😀"),
		},
		{
			ID:       "stomp/client/ack/value-with-spaces",
			Title:    "spaces around a name are part of it",
			Laws:     append([]string{"STOMP-HDR-007"}, escaped...),
			Versions: traits.Since11,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				m := sub.Named(" a b ")
				f := acks(c, sub, hands(c, sub, m))
				header := driver.AckHeader(c.Version())
				if !driver.HeaderNamed(f, header) || c.Names(f, m, "STOMP-HDR-007", "headers are never trimmed", header, " a b ") {
					c.AckNames(f, m)
				}
			}),
		},
		{
			ID:       "stomp/client/ack/value-of-digits",
			Title:    "a name of digits is no number",
			Laws:     escaped,
			Versions: traits.AllVersions,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				for _, value := range []string{"007", "1e3", "0", "-0.50", "90071992547409931234"} {
					m := sub.Named(value)
					c.AckNames(acks(c, sub, hands(c, sub, m)), m)
				}
			}),
		},
		{
			ID:       "stomp/client/ack/long-value",
			Title:    "a name of a thousand letters comes back whole",
			Laws:     escaped,
			Versions: traits.AllVersions,
			Needs:    modes,
			Run:      acksValue(strings.Repeat("0123456789", 100)),
		},
		{
			ID:       "stomp/client/ack/first-of-repeated-headers",
			Title:    "of a repeated header the first names the message",
			Laws:     append([]string{"STOMP-HDR-009"}, driver.AckLaws...),
			Versions: traits.Since11,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				name := map[string]string{"1.1": "message-id", "1.2": "ack"}[c.Version()]
				m := sub.MessageFrame("one", name, "an older one")
				sub.Conn.Send(m)
				e := c.Await("message")
				if e.Kind != "message" {
					c.Stopped(conformance.Break{Law: "STOMP-HDR-009", Reason: "headers may be repeated", Expected: "the message is shown", Seen: e.String(), Symptom: c.Unread(e)})
				}
				f := acks(c, sub, e)
				got, named := f.Lookup(driver.AckHeader(c.Version()))
				s := c.Misnamed(f, m, driver.AckHeader(c.Version()), m.Get(name))
				if got == "an older one" {
					s = c.Unread(driver.Event{Kind: "message"})
				}
				if !named || c.Matches(s, "STOMP-HDR-009", "of repeated headers the first holds", m.Get(name), got) {
					c.AckNames(f, m)
				}
			}),
		},
		{
			ID:       "stomp/client/ack/takes-nothing-from-the-message",
			Title:    "what a MESSAGE says of its own body does not stand in its ACK",
			Laws:     append([]string{"STOMP-BODY-001", "STOMP-BODY-008"}, driver.AckLaws...),
			Versions: traits.AllVersions,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				m := sub.MessageFrame("twelve octet", "content-length", "12", "content-type", "text/plain", "x-own", "1", "priority", "4")
				e := hands(c, sub, m)
				c.Condition = "when it acknowledges a MESSAGE that has more headers"
				c.Do("ack", driver.Fields{"message": e.Message})
				o := sub.Conn.Await(wire.Is("ACK"), c.Timing().Reply)
				if o.Frame == nil {
					c.Stopped(conformance.Break{
						Law: "STOMP-BODY-008", Reason: "an ACK says no length but that of its own body", Expected: "an ACK that ends",
						Seen: o.String() + ", a frame begun: " + conformance.EscapeMax(sub.Conn.Reader.Buf, 200), Timed: o.Timed, Symptom: c.Unsent(sub.Conn, "ACK"),
					})
				}
				c.AckNames(o.Frame, m)
				bodiless(c, o.Frame)
			}),
		},
		{
			ID:       "stomp/client/ambiguity/ack-takes-headers-of-the-message",
			Title:    "whether headers of a MESSAGE find their way into its ACK",
			Laws:     []string{"STOMP-ACK-005"},
			Versions: traits.AllVersions,
			Needs:    modes,
			Run: driver.Run(func(c *driver.T) {
				sub := c.SubscribeAs(c.Connect(), "s-1", "client")
				c.Unmonitored(sub.Conn) // no broker sends a transaction header
				e := hands(c, sub, sub.MessageFrame("x", "x-own", "1", "transaction", "of-the-sender"))
				c.Do("ack", driver.Fields{"message": e.Message})
				f := c.Takes(sub.Conn, "", "the client acknowledges", "ACK")
				seen := ""
				for _, name := range []string{"x-own", "transaction", "destination"} {
					if driver.HeaderNamed(f, name) {
						seen += " " + name
					}
				}
				c.Chose("STOMP-ACK-005", "headers beyond those of the version are the library's choice", "taken over:"+seen)
			}),
		},
	}
}

// acksValue is a case that has a message with that name acknowledged.
func acksValue(value string) driver.CaseFunc {
	return driver.Run(func(c *driver.T) {
		sub := c.SubscribeAs(c.Connect(), "s-1", "client")
		m := sub.Named(value)
		repeatsID(c, acks(c, sub, hands(c, sub, m)), m, value)
	})
}

// repeatsID checks that an ACK or NACK has the value by which m was named, written as the version writes it.
func repeatsID(c *driver.T, f, m *wire.Frame, value string) {
	got, named := f.Lookup(driver.AckHeader(c.Version()))
	if !named || c.Names(f, m, driver.RoundTripLaw(c.Version()), "a name is decoded once, encoded once and otherwise left as it is", driver.AckHeader(c.Version()), value) {
		c.AckNames(f, m)
	}
	if named && got == value {
		c.Writes(f, driver.EncodingLaw(c.Version()), driver.AckHeader(c.Version()), value)
	}
}

// bodiless checks that a frame without a body has none and says so if it says anything.
func bodiless(c *driver.T, f *wire.Frame) {
	law := "STOMP-BODY-001"
	if c.Version() == "1.0" {
		law = "STOMP-BODY-008"
	}
	c.Matches(monitor.SendsBodyWith(f.Command), law, f.Command+" has no body", "", string(f.Body))
	for _, fault := range f.Faults {
		if fault.Law == "STOMP-BODY-008" {
			c.Broken(conformance.Break{
				Law: fault.Law, Reason: "content-length is the number of octets of the body", Expected: "content-length:0 or none", Seen: fault.Text,
				Symptom: monitor.Miscount(f.Get("content-length"), string(f.Body)),
			})
		}
	}
}
