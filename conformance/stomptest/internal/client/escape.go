package client

import (
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func clientEscapeCases() []conformance.Case {
	own := conformance.Needs{Options: []string{driver.OwnHeaders}}
	return []conformance.Case{
		{
			ID:       "stomp/client/escape/colon-in-value",
			Title:    "a colon in a header value is written as the version writes it",
			Laws:     []string{"STOMP-HDR-004", "STOMP-ESC-005", "STOMP-ESC-006", "STOMP-ESC-010"},
			Versions: traits.AllVersions,
			Needs:    own,
			Run: driver.Run(func(c *driver.T) {
				c.Condition = "when a header has special characters"
				const value = ":a:b::"
				law := driver.EncodingLaw(c.Version())
				f := c.Sends(c.Connect(), law, driver.Fields{"headers": map[string]string{"x-colon": value}})
				if got, _ := driver.HeaderAsWritten(f, "x-colon", c.Version()); c.Version() == "1.0" && got != wire.Escape(value, "1.1") {
					law = "STOMP-HDR-004"
				}
				c.Writes(f, law, "x-colon", value)
			}),
		},
		{
			ID:       "stomp/client/escape/backslash-in-value",
			Title:    "a backslash in a header value is written as the version writes it",
			Laws:     driver.EncodingLaws,
			Versions: traits.AllVersions,
			Needs:    own,
			Run:      writesHeader("x-backslash", `\a\\b\`),
		},
		{
			ID:       "stomp/client/escape/text-of-an-escape",
			Title:    "a value that reads like an escape is data",
			Laws:     driver.EncodingLaws,
			Versions: traits.AllVersions,
			Needs:    own,
			Run:      writesHeader("x-escape", `\n\c\\\r\t`),
		},
		{
			ID:       "stomp/client/escape/line-end-in-value",
			Title:    "an LF in a header value is escaped",
			Laws:     driver.EncodingLaws,
			Versions: traits.Since11,
			Needs:    own,
			Run:      writesHeader("x-line", "a\nb\n"),
		},
		{
			ID:       "stomp/client/escape/carriage-return-in-value",
			Title:    "a CR in a header value is escaped in 1.2",
			Laws:     driver.EncodingLaws,
			Versions: traits.Only12,
			Needs:    own,
			Run:      writesHeader("x-cr", "a\rb\r\nc"),
		},
		{
			ID:       "stomp/client/escape/carriage-return-has-no-escape",
			Title:    "a CR in a header value is not written as backslash r in 1.1",
			Laws:     []string{"STOMP-ESC-006"},
			Versions: traits.Only11,
			Needs:    own,
			Run: driver.Run(func(c *driver.T) {
				f := c.Sends(c.Connect(), "STOMP-ESC-006", driver.Fields{"headers": map[string]string{"x-cr": "a\rb"}})
				got, _ := driver.HeaderAsWritten(f, "x-cr", "1.1")
				if c.Holds(!strings.Contains(got, `\r`), monitor.EscapesCRIn11, "STOMP-ESC-006", "1.1 has no escape for CR, and takes backslash r for an error",
					"x-cr:a<CR>b", conformance.EscapeMax([]byte(got), 80)) && got != "a\rb" {
					c.Chose("STOMP-ESC-006", "a CR is neither written as it is nor refused", conformance.EscapeMax([]byte(got), 80))
				}
			}),
		},
		{
			ID:       "stomp/client/escape/nothing-else",
			Title:    "no other character of a value is changed",
			Laws:     driver.EncodingLaws,
			Versions: traits.AllVersions,
			Needs:    own,
			Run:      writesHeader("x-plain", "a\tb;c=\"d\" %0A &amp; + 'e' /f, {g} ~"),
		},
		{
			ID:       "stomp/client/escape/utf8",
			Title:    "header names and values are written in UTF-8",
			Laws:     []string{"STOMP-FRAME-014"},
			Versions: traits.Since11,
			Needs:    own,
			Run: driver.Run(func(c *driver.T) {
				f := checkWrittenHeader(c, "STOMP-FRAME-014", "x-größe", "naïve 漢字 😀")
				c.Holds(utf8.Valid(f.Raw), monitor.SendsNoUTF8, "STOMP-FRAME-014", "header lines are UTF-8", "UTF-8", conformance.EscapeMax(f.Raw, 160))
			}),
		},
		{
			ID:       "stomp/client/ambiguity/letters-beyond-ascii-in-1.0",
			Title:    "a header value that is not US-ASCII, in 1.0",
			Laws:     []string{"STOMP-HDR-003"},
			Versions: traits.Only10,
			Needs:    own,
			Run: driver.Run(func(c *driver.T) {
				f := c.Sends(c.Connect(), "", driver.Fields{"headers": map[string]string{"x-letter": "é"}})
				got, _ := driver.HeaderAsWritten(f, "x-letter", "1.0")
				c.Chose("STOMP-HDR-003", "1.0 has no way to write it: a client may refuse", "sent as "+conformance.EscapeMax([]byte(got), 40))
			}),
		},
		{
			ID:       "stomp/client/escape/name",
			Title:    "colon, backslash and LF in a header name are escaped like those of a value",
			Laws:     driver.EncodingLaws,
			Versions: traits.Since11,
			Needs:    own,
			Run:      writesHeader("x:na\\me\nof", "v"),
		},
		{
			ID:       "stomp/client/escape/destination",
			Title:    "a destination with a colon and a backslash is written as the version writes it",
			Laws:     driver.EncodingLaws,
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				const place = `/queue/a:b\c`
				f := c.Sends(c.Connect(), driver.EncodingLaw(c.Version()), driver.Fields{"destination": place})
				c.Writes(f, driver.EncodingLaw(c.Version()), "destination", place)
			}),
		},
		{
			ID:       "stomp/client/escape/destination-of-subscribe",
			Title:    "SUBSCRIBE writes a destination as SEND does",
			Laws:     driver.EncodingLaws,
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				const place = `/topic/a:b\c.>`
				p, law := c.Connect(), driver.EncodingLaw(c.Version())
				if r := c.Order("subscribe", driver.Fields{"id": "s-1", "destination": place, "ack": "auto"}).Survived(law); r.Error != "" {
					c.Unsupported("the library refuses to subscribe to that: %s", r.Error)
				}
				c.Writes(c.Takes(p, law, "the client subscribes", "SUBSCRIBE"), law, "destination", place)
			}),
		},
		{
			ID:       "stomp/client/escape/subscription-id",
			Title:    "a subscription id with a colon and a backslash goes to and fro",
			Laws:     append([]string{"STOMP-SUBSCRIBE-016", "STOMP-UNSUBSCRIBE-001"}, driver.EncodingLaws...),
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfID}},
			Run: driver.Run(func(c *driver.T) {
				const id = `s:1\n`
				p, law := c.Connect(), driver.EncodingLaw(c.Version())
				sub := c.SubscribeAs(p, id, "auto")
				c.Writes(sub.Frame, law, "id", id)
				// The broker names the subscription as the client meant it, whatever it wrote.
				sub.ID = id
				sub.Deliver("there")
				c.DeliveredAs("STOMP-SUBSCRIBE-016", "the subscription header of MESSAGE is decoded before it is compared", "there")
				c.Do("unsubscribe", driver.Fields{"id": id})
				f := c.Takes(p, "STOMP-UNSUBSCRIBE-001", "the client unsubscribes", "UNSUBSCRIBE")
				c.Writes(f, law, "id", id)
			}),
		},
		{
			ID:       "stomp/client/escape/no-header-made-of-a-value",
			Title:    "a line end in a value makes no second header",
			Laws:     injectionLaws,
			Versions: traits.AllVersions,
			Needs:    own,
			Run: driver.Run(func(c *driver.T) {
				f := sendsHostile(c, c.Connect(), "/queue/a", map[string]string{"x-a": "v\ninjected:yes"})
				injects(c, monitor.RawValues.For("(LF)"), driver.HeaderNamed(f, "injected"), f)
			}),
		},
		{
			ID:       "stomp/client/escape/no-header-made-of-a-name",
			Title:    "a line end in a header name makes no second header",
			Laws:     injectionLaws,
			Versions: traits.AllVersions,
			Needs:    own,
			Run: driver.Run(func(c *driver.T) {
				f := sendsHostile(c, c.Connect(), "/queue/a", map[string]string{"x-a:v\ninjected": "yes"})
				injects(c, monitor.RawNames, driver.HeaderNamed(f, "injected"), f)
			}),
		},
		{
			ID:       "stomp/client/escape/no-header-made-of-a-destination",
			Title:    "a line end in a destination makes no second header",
			Laws:     injectionLaws,
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				f := sendsHostile(c, c.Connect(), "/queue/a\ninjected:yes", nil)
				injects(c, monitor.RawDefined.For("(destination)"), driver.HeaderNamed(f, "injected"), f)
			}),
		},
		{
			ID:       "stomp/client/escape/no-body-made-of-a-value",
			Title:    "a blank line in a value does not begin the body",
			Laws:     injectionLaws,
			Versions: traits.AllVersions,
			Needs:    own,
			Run: driver.Run(func(c *driver.T) {
				f := sendsHostile(c, c.Connect(), "/queue/a", map[string]string{"x-a": "v\n\ninjected"})
				injects(c, monitor.RawValues.For("(LF)"), strings.HasPrefix(string(f.Body), "injected"), f)
			}),
		},
		{
			ID:       "stomp/client/escape/no-frame-made-of-a-value",
			Title:    "a value that holds the end of a frame and another one makes no second frame",
			Laws:     injectionLaws,
			Versions: traits.AllVersions,
			Needs:    own,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				sendsHostile(c, p, "/queue/a", map[string]string{"x-a": "v\n\n\x00SEND\ndestination:/queue/injected\n\nboo"})
				second := p.Watch(wire.AnyFrame, c.Timing().Quiet)
				// A client that sends each frame twice injects nothing by that.
				injects(c, monitor.RawValues.For("(LF)").After(driver.SendsTwice("SEND")), second != nil, second)
			}),
		},
		{
			ID:       "stomp/client/escape/no-header-made-of-a-login",
			Title:    "a line end in a passcode makes no header of CONNECT",
			Laws:     []string{"STOMP-ESC-008"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				// The headers of CONNECT are not escaped, so that it cannot carry this passcode.
				f := connectsHostile(c, driver.Fields{"login": "user", "passcode": "secret\ninjected:yes"})
				s := driver.Misbehaves(conformance.SymptomNotEscaped, "CONNECT", "Lets a line end in a passcode add a header to CONNECT")
				c.Holds(f == nil || !driver.HeaderNamed(f, "injected"), s, "STOMP-ESC-008",
					"what CONNECT cannot carry is refused: the texts leave it open, and a second header is the worst of the choices",
					"no header injected", f.String())
			}),
		},
		{
			ID:       "stomp/client/ambiguity/nul-in-header",
			Title:    "a header value that holds NUL",
			Laws:     []string{"STOMP-HDR-013"},
			Versions: traits.AllVersions,
			Needs:    own,
			Run: driver.Run(func(c *driver.T) {
				f := sendsHostile(c, c.Connect(), "/queue/a", map[string]string{"x-nul": "a\x00b"})
				got, _ := driver.HeaderAsWritten(f, "x-nul", c.Version())
				c.Chose("STOMP-HDR-013", "the grammar does not exclude NUL from headers, and hardly a broker takes it", conformance.EscapeMax([]byte(got), 40))
			}),
		},
	}
}

// injectionLaws are what a line end is judged by that makes more than it should: since 1.1 it must be escaped; 1.0
// cannot carry it, and says nothing of a client that is given it all the same.
var injectionLaws = []string{"STOMP-ESC-005", "STOMP-ESC-006", "STOMP-ESC-011"}

// injects judges whether something came of a header that the user did not mean.
func injects(c *driver.T, s driver.Symptom, made bool, f *wire.Frame) {
	law := driver.EncodingLaw(c.Version())
	if c.Version() == "1.0" {
		law = "STOMP-ESC-011"
	}
	c.Holds(!made, s, law, "what a user puts into one header stays in it", "one header, or a refusal", f.String())
}

// sendsHostile sends a message with headers that a library may well refuse: then the case has passed.
func sendsHostile(c *driver.T, p *check.Conn, destination string, headers map[string]string) *wire.Frame {
	// The control: nothing can be injected through a client that sends no header of the user's.
	if headers != nil && !driver.HeaderNamed(c.Sends(p, "", driver.Fields{"headers": map[string]string{"x-control": "v"}}), "x-control") {
		c.Blocked("stomp/client/send/headers-pass", "a plain header is not sent")
	}
	c.Unmonitored(p)
	r := c.Order("send", driver.Fields{"destination": destination, "headers": headers, "body": driver.Octets("x"), "text": true}).Survived("")
	if r.Error != "" {
		c.Note("refused", "%s", r.Error)
		if f := p.Watch(wire.Is("SEND"), c.Timing().Quiet); f != nil {
			return f
		}
		c.Stop()
	}
	return c.Takes(p, "", "what the user sends leaves", "SEND")
}

// connectsHostile orders a session with credentials that a library may well refuse: then there is no CONNECT.
func connectsHostile(c *driver.T, f driver.Fields) *wire.Frame {
	f["version"], f["beats"] = c.Version(), []int{0, 0}
	o := c.Order("connect", f)
	if o.Reports(c.Timing().Quiet) {
		r, err := o.Try()
		c.Note("refused", "%s %v", r.Error, err)
		return nil
	}
	conn, err := c.Process.Accept("subject-1")
	if err != nil {
		c.Blocked("prerequisite", "the client neither connects nor refuses to: %v", err)
	}
	c.Spent = true // the session is not among the subjects, which are ended before a process is kept
	p := c.Wrap(conn.Name, conn)
	got := p.Expect("", "the client connects", "CONNECT", func(f *wire.Frame) bool { return f.Command == "CONNECT" || f.Command == "STOMP" })
	c.NeedsOffer(got)
	return got
}

// writesHeader is a case that sends a header of the user's own and reads how it is written.
func writesHeader(name, value string) driver.CaseFunc {
	return driver.Run(func(c *driver.T) { checkWrittenHeader(c, driver.EncodingLaw(c.Version()), name, value) })
}

func checkWrittenHeader(c *driver.T, law, name, value string) *wire.Frame {
	c.Condition = "when a header has special characters"
	f := c.Sends(c.Connect(), law, driver.Fields{"headers": map[string]string{name: value}})
	c.Writes(f, law, name, value)
	return f
}
