package client

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func clientSendCases() []conformance.Case {
	return slices.Concat(clientBodyCases(), []conformance.Case{
		{
			ID:       "stomp/client/send/destination",
			Title:    "a SEND carries the destination that the user gave",
			Laws:     []string{driver.SendCarries},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				f := c.Sends(c.Connect(), driver.SendCarries, driver.Fields{"destination": "/queue/a.b-c_d"})
				c.Carries(f, driver.SendCarries, "SEND names where the message goes", "destination", "/queue/a.b-c_d")
			}),
		},
		{
			ID:       "stomp/client/send/headers-pass",
			Title:    "headers of the user's own stand in the SEND",
			Laws:     []string{driver.HeadersPass},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.OwnHeaders}},
			Run: driver.Run(func(c *driver.T) {
				own := map[string]string{"x-one": "1", "priority": "9", "x.two": "a b"}
				f := c.Sends(c.Connect(), driver.HeadersPass, driver.Fields{"headers": own})
				for name, value := range own {
					c.Carries(f, driver.HeadersPass, "SEND allows headers of any name, which go to the receiver", name, value)
				}
			}),
		},
		{
			ID:       "stomp/client/send/spaces-in-headers-kept",
			Title:    "spaces around a header value are sent, and none are added",
			Laws:     []string{"STOMP-HDR-007"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.OwnHeaders}},
			Run: driver.Run(func(c *driver.T) {
				f := c.Sends(c.Connect(), "STOMP-HDR-007", driver.Fields{"headers": map[string]string{"x-padded": "  v ", "x-plain": "v"}})
				for name, want := range map[string]string{"x-padded": "  v ", "x-plain": "v"} {
					c.Carries(f, "STOMP-HDR-007", "a client must never trim or pad headers", name, want)
				}
			}),
		},
		{
			ID:       "stomp/client/send/header-names-keep-their-case",
			Title:    "the letters of a header name are sent as they are",
			Laws:     []string{"STOMP-HDR-006"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.OwnHeaders}},
			Run: driver.Run(func(c *driver.T) {
				f := c.Sends(c.Connect(), "STOMP-HDR-006", driver.Fields{"headers": map[string]string{"X-Mixed-Case": "v"}})
				c.Carries(f, "STOMP-HDR-006", "header names are case sensitive, so that another case is another header", "X-Mixed-Case", "v")
			}),
		},
		{
			ID:       "stomp/client/ambiguity/empty-header-value",
			Title:    "a header with an empty value",
			Laws:     []string{"STOMP-HDR-002", "STOMP-HDR-003"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{driver.OwnHeaders}},
			Run: driver.Run(func(c *driver.T) {
				f := c.Sends(c.Connect(), "", driver.Fields{"headers": map[string]string{"x-empty": ""}})
				law, seen := "STOMP-HDR-002", "not sent"
				if c.Version() == "1.0" {
					law = "STOMP-HDR-003"
				}
				if v, ok := f.Lookup("x-empty"); ok {
					seen = fmt.Sprintf("sent with the value %q", v)
				}
				c.Chose(law, "whether a user can send an empty value is the library's choice", seen)
			}),
		},
		{
			ID:       "stomp/client/send/in-order",
			Title:    "two messages leave in the order in which they were sent",
			Laws:     []string{driver.SendCarries},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				c.Do("send", driver.Fields{"destination": "/queue/a", "body": driver.Octets("first"), "text": true})
				c.Do("send", driver.Fields{"destination": "/queue/b", "body": driver.Octets("second"), "text": true})
				for _, want := range []string{"/queue/a first", "/queue/b second"} {
					f := c.Takes(p, driver.SendCarries, "each SEND of the user is one frame", "SEND")
					place, body, _ := strings.Cut(want, " ")
					s := c.SentHeader(f, "destination", place)
					if got := string(f.Body); got != body {
						s = c.SentBody(f, body)
						if got == "first" || got == "second" {
							s = driver.Reorders.After(driver.SendsTwice("SEND"))
						}
					}
					c.Matches(s, driver.SendCarries, "frames leave in the user's order", want, f.Get("destination")+" "+string(f.Body))
				}
			}),
		},
		{
			ID:       "stomp/client/send/many-in-a-row",
			Title:    "200 messages in a row all leave, each once and in order",
			Laws:     []string{driver.SendCarries},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				c.Condition = "for one of many messages in a row"
				p := c.Connect()
				want := wire.NumberedBodies("n", 200)
				for _, body := range want {
					c.OrdersSend(driver.SendCarries, driver.Fields{"destination": "/queue/a", "body": driver.Octets(body), "text": true})
				}
				var got []string
				for range want {
					got = append(got, string(c.Takes(p, driver.SendCarries, "each SEND of the user is one frame", "SEND").Body))
				}
				c.Matches(c.SentBodies(want, got), driver.SendCarries, "nothing is lost, doubled or changed in order", strings.Join(want, " "), strings.Join(got, " "))
				c.Holds(len(p.Drain(wire.Is("SEND"))) == 0, driver.SendsTwice("SEND"), driver.SendCarries, "each message leaves once", "no further SEND", "more than 200")
			}),
		},
		{
			ID:       "stomp/client/send/whole-session",
			Title:    "every frame of a session is well-formed and of the version",
			Laws:     append([]string{"STOMP-FRAME-001", "STOMP-FRAME-002", "STOMP-FRAME-003", "STOMP-BODY-001"}, driver.WireLaws...),
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				wholeSession(c, p)
				findings := c.MonitorFindings()
				for i, f := range findings {
					findings[i].Reason = wholeSessionReason(f)
				}
				c.ReportMonitored(findings)
				c.Holds(!p.Reader.Partial(), c.Unsent(p, ""), "STOMP-FRAME-001", "a frame ends with NUL", "nothing behind the last NUL but EOLs", "an unfinished frame")
			}),
		},
	})
}

// wholeSessionReason returns the words by which stored baselines know a finding of that case.
func wholeSessionReason(f monitor.Finding) string {
	switch {
	case slices.Contains(driver.WireLaws, f.Law):
		return "what a client sends keeps the grammar of the version"
	case f.Law == "STOMP-FRAME-002" || f.Law == "STOMP-FRAME-003":
		return "a client sends the commands of the version only"
	case f.Law == "STOMP-BODY-001":
		return f.Frame.Command + " must not have a body"
	}
	return f.Reason
}

// wholeSession orders one of everything that the library can do.
func wholeSession(c *driver.T, p *check.Conn) {
	ack := "auto"
	if c.Has(driver.ChoiceOfAck) {
		ack = "client"
	}
	destination := "/queue/" + c.Unique("q")
	c.Do("subscribe", driver.Fields{"id": "s-1", "destination": destination, "ack": ack})
	o := c.Takes(p, "", "the client subscribes", "SUBSCRIBE")
	sub := &driver.Subscription{Client: c, Conn: p, ID: o.Get("id"), Destination: destination, Ack: ack, Frame: o}
	sub.Deliver("a message")
	e := c.Await("message")
	if e.Kind != "message" {
		c.Blocked("prerequisite", "the message is not delivered: %s", e)
	}
	tx := driver.Fields{"transaction": "tx-1"}
	if c.Has(traits.Transactions) {
		c.Do("begin", tx)
		c.Do("send", driver.Fields{"destination": destination, "body": driver.Octets("in it"), "text": true, "transaction": "tx-1"})
		c.Do("commit", tx)
		c.Do("begin", tx)
		c.Do("abort", tx)
	}
	if ack == "client" {
		c.Do("ack", driver.Fields{"message": e.Message})
	}
	c.Do("send", driver.Fields{"destination": destination, "body": driver.Octets("é"), "text": true})
	c.Do("unsubscribe", driver.Fields{"id": "s-1"})
	left := c.Order("disconnect", nil)
	partsWithClient(p)
	if r, err := left.Try(); err != nil || r.Error != "" {
		c.Note("disconnect", "%s %v", r.Error, err)
	}
}

var mimeSyntax = regexp.MustCompile("^[!#$%&'*+.^_`|~0-9A-Za-z-]+/[!#$%&'*+.^_`|~0-9A-Za-z-]+ *(;.*)?$")
