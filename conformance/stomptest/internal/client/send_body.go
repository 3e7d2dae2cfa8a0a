package client

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// clientBodyCases are about the body of a SEND, and about what is said of it.
func clientBodyCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/client/send/text",
			Title:    "a text of ASCII letters is sent as it is",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Run:      sendsBody("hello, world", true),
		},
		{
			ID:       "stomp/client/send/text-in-utf8",
			Title:    "a text of many scripts is sent in UTF-8",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Run:      sendsBody("naïve 漢字 ✓ 😀 \u200b", true),
		},
		{
			ID:       "stomp/client/send/empty",
			Title:    "a message without a body has none",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Run:      sendsBody("", true),
		},
		{
			ID:       "stomp/client/send/zero",
			Title:    "the digit 0 is a body like another",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Run:      sendsBody("0", true),
		},
		{
			ID:       "stomp/client/send/lines-and-escapes-in-body",
			Title:    "line ends, blank lines, colons and backslashes in a body are left alone",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Run:      sendsBody("a\r\n\r\nb:c\\n\\c\\\\d\n\n\r\\", true),
		},
		{
			ID:       "stomp/client/send/spaces-around-body",
			Title:    "spaces and line ends around a body are part of it",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Run:      sendsBody("\n\n  a frame\tof air \n\r\n", true),
		},
		{
			ID:       "stomp/client/send/body-like-a-frame",
			Title:    "a body that reads like a frame is a body",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Run:      sendsBody("SEND\ndestination:/queue/b\ncontent-length:1\n\nb\n", true),
		},
		{
			ID:       "stomp/client/send/long-body",
			Title:    "a body of 1 MiB is sent whole",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				c.Condition = "when the body has 1 MiB"
				c.BodyIs(c.SendsSized(c.Connect(), "STOMP-BODY-014", driver.Fields{}, 1<<20))
			}),
		},
		{
			ID:       "stomp/client/send/binary",
			Title:    "a body of all 256 octets, NUL among them, is sent as it is and counted",
			Laws:     append([]string{"STOMP-BODY-006"}, driver.BodyLaws...),
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{driver.Binary}},
			Run: driver.Run(func(c *driver.T) {
				f := sendsExactly(c, everyOctet()+"\x00\x00\n", false)
				_, counted := f.Lookup("content-length")
				c.Holds(counted, monitor.UncountedSend, "STOMP-BODY-006", "a body that holds NUL must be counted", "content-length", f.String())
			}),
		},
		{
			ID:       "stomp/client/send/not-utf8",
			Title:    "a body that is no UTF-8 is sent as it is",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{driver.Binary}},
			Run:      sendsBody("\xff\xfe\xc0\xaf\xed\xa0\x80\xe4\xb8", false),
		},
		{
			ID:       "stomp/client/send/nul-in-text",
			Title:    "a text that holds NUL is counted",
			Laws:     append([]string{"STOMP-BODY-006"}, driver.BodyLaws...),
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				if plain := c.Sends(p, "STOMP-BODY-014", driver.Fields{"body": driver.Octets("plain"), "text": true}); !driver.HeaderNamed(plain, "content-length") {
					// The library leaves the count of every text to its user, who has given none.
					f := c.Sends(p, "STOMP-BODY-014", driver.Fields{"body": driver.Octets("a\x00b"), "text": true})
					if !driver.HeaderNamed(f, "content-length") {
						c.Loose(conformance.Break{
							Law: "STOMP-BODY-006", Reason: "a body that holds NUL must be counted, by the library or by its user",
							Expected: "content-length, or a refusal", Seen: f.String(), Symptom: monitor.UncountedSend,
						})
					}
					return
				}
				f := sendsExactly(c, "a\x00b", true)
				_, counted := f.Lookup("content-length")
				c.Holds(counted, monitor.UncountedSend, "STOMP-BODY-006", "a body that holds NUL must be counted", "content-length", f.String())
			}),
		},
		{
			ID:       "stomp/client/send/one-after-the-other",
			Title:    "the length of one body does not stick to the next",
			Laws:     driver.BodyLaws,
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				for _, body := range []string{"a long body to begin with", "", "short", "é"} {
					c.Condition = bodyKind(body)
					c.BodyIs(c.Sends(p, "STOMP-BODY-014", driver.Fields{"body": driver.Octets(body)}), body)
				}
			}),
		},
		{
			ID:       "stomp/client/send/counts-octets",
			Title:    "content-length is there and counts octets, not characters",
			Laws:     append([]string{"STOMP-BODY-007"}, driver.BodyLaws...),
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				const body = "漢字 😀"
				c.Condition = bodyKind(body)
				f := c.Sends(c.Connect(), "STOMP-BODY-008", driver.Fields{"body": driver.Octets(body)})
				v, ok := f.Lookup("content-length")
				if c.Holds(ok, monitor.Uncounted, "STOMP-BODY-007", "a frame with a body should carry content-length", "content-length", f.String()) {
					c.Matches(monitor.Miscount(v, body), "STOMP-BODY-008", "content-length is the number of octets", strconv.Itoa(len(body)), strings.TrimLeft(v, "0"))
				}
				c.BodyIs(f, body)
			}),
		},
		{
			ID:       "stomp/client/send/content-type",
			Title:    "a message of text says of what type it is",
			Laws:     []string{"STOMP-BODY-007", "STOMP-HDR-014"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				f := c.Sends(c.Connect(), "", nil)
				v, ok := f.Lookup("content-type")
				untyped := driver.Misbehaves(conformance.SymptomMissing, "content-type", "Sends a body without content-type")
				if c.Holds(ok, untyped, "STOMP-BODY-007", "a frame with a body should carry content-type", "content-type", f.String()) {
					c.Holds(mimeSyntax.MatchString(v), monitor.SendsBadType,
						"STOMP-HDR-014", "content-type is a MIME type", "type/subtype", fmt.Sprintf("%q", v))
				}
			}),
		},
		{
			ID:       "stomp/client/send/content-type-of-the-user",
			Title:    "the content-type that the user gives is the one sent",
			Laws:     []string{driver.HeadersPass},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.OwnHeaders}},
			Run: driver.Run(func(c *driver.T) {
				const kind = "application/json;charset=utf-8"
				f := c.Sends(c.Connect(), driver.HeadersPass, driver.Fields{"headers": map[string]string{"content-type": kind}, "body": driver.Octets("{}")})
				c.Carries(f, driver.HeadersPass, "the user knows what the body is", "content-type", kind)
			}),
		},
	}
}

// sendsBody is a case that sends a body, as text or as octets.
func sendsBody(body string, text bool) driver.CaseFunc {
	return driver.Run(func(c *driver.T) { sendsExactly(c, body, text) })
}

// bodyKind ends a headline about a body that is not plain text.
func bodyKind(body string) string {
	switch {
	case body == "":
		return "when the body is empty"
	case body == "0":
		return "when the body is the digit 0"
	case strings.Contains(body, "\x00"):
		return "when the body contains NUL"
	case !driver.IsASCII(body):
		return "when the body is not ASCII"
	case strings.Contains(body, "\n"):
		return "when the body contains line ends"
	}
	return ""
}

func sendsExactly(c *driver.T, body string, text bool) *wire.Frame {
	c.Condition = bodyKind(body)
	p := c.Connect()
	o := c.Order("send", driver.Fields{"destination": "/queue/a", "body": driver.Octets(body), "text": text})
	if r := o.Survived("STOMP-BODY-014"); r.Error != "" {
		c.Unsupported("the library does not send that: %s", r.Error)
	}
	out := p.Await(wire.Is("SEND"), c.Timing().Reply)
	if out.Frame == nil {
		c.Stopped(conformance.Break{
			Law: "STOMP-BODY-014", Reason: "the octets of a body are sent as they are", Timed: out.Timed,
			Expected: driver.DescribeBody(body), Seen: out.String() + ", and a frame begun: " + conformance.EscapeMax(p.Reader.Buf, 200),
			Symptom: c.Unsent(p, "SEND"),
		})
	}
	c.Inspect(out.Frame)
	c.BodyIs(out.Frame, body)
	return out.Frame
}

// everyOctet returns all 256 octets in order.
func everyOctet() string {
	all := make([]byte, 256)
	for i := range all {
		all[i] = byte(i)
	}
	return string(all)
}
