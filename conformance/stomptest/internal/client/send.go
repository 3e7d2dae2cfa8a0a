package client

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// The laws of what a client's frames carry.
const (
	sendCarries        = "STOMP-SEND-007"        // destination
	headersPass        = "STOMP-SEND-008"        // headers of the user
	subscribeCarries   = "STOMP-SUBSCRIBE-017"   // destination, and id since 1.1
	unsubscribeCarries = "STOMP-UNSUBSCRIBE-010" // destination or id in 1.0
	transactionCarries = "STOMP-TX-009"          // transaction on BEGIN, COMMIT and ABORT
	joinsTransaction   = "STOMP-TX-010"          // transaction on what belongs to one
)

func clientSendCases() []conformance.Case {
	return slices.Concat(clientBodyCases(), []conformance.Case{
		{
			ID:       "stomp/client/send/destination",
			Title:    "a SEND carries the destination that the user gave",
			Laws:     []string{sendCarries},
			Versions: wire.AllVersions,
			Run: runClient(func(c *clientT) {
				f := c.Sends(c.Connect(), sendCarries, fields{"destination": "/queue/a.b-c_d"})
				c.carries(f, sendCarries, "SEND names where the message goes", "destination", "/queue/a.b-c_d")
			}),
		},
		{
			ID:       "stomp/client/send/headers-pass",
			Title:    "headers of the user's own stand in the SEND",
			Laws:     []string{headersPass},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{OwnHeaders}},
			Run: runClient(func(c *clientT) {
				own := map[string]string{"x-one": "1", "priority": "9", "x.two": "a b"}
				f := c.Sends(c.Connect(), headersPass, fields{"headers": own})
				for name, value := range own {
					c.carries(f, headersPass, "SEND allows headers of any name, which go to the receiver", name, value)
				}
			}),
		},
		{
			ID:       "stomp/client/send/spaces-in-headers-kept",
			Title:    "spaces around a header value are sent, and none are added",
			Laws:     []string{"STOMP-HDR-007"},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{OwnHeaders}},
			Run: runClient(func(c *clientT) {
				f := c.Sends(c.Connect(), "STOMP-HDR-007", fields{"headers": map[string]string{"x-padded": "  v ", "x-plain": "v"}})
				for name, want := range map[string]string{"x-padded": "  v ", "x-plain": "v"} {
					c.carries(f, "STOMP-HDR-007", "a client must never trim or pad headers", name, want)
				}
			}),
		},
		{
			ID:       "stomp/client/send/header-names-keep-their-case",
			Title:    "the letters of a header name are sent as they are",
			Laws:     []string{"STOMP-HDR-006"},
			Versions: wire.Since11,
			Needs:    conformance.Needs{Options: []string{OwnHeaders}},
			Run: runClient(func(c *clientT) {
				f := c.Sends(c.Connect(), "STOMP-HDR-006", fields{"headers": map[string]string{"X-Mixed-Case": "v"}})
				c.carries(f, "STOMP-HDR-006", "header names are case sensitive, so that another case is another header", "X-Mixed-Case", "v")
			}),
		},
		{
			ID:       "stomp/client/ambiguity/empty-header-value",
			Title:    "a header with an empty value",
			Laws:     []string{"STOMP-HDR-002", "STOMP-HDR-003"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{OwnHeaders}},
			Run: runClient(func(c *clientT) {
				f := c.Sends(c.Connect(), "", fields{"headers": map[string]string{"x-empty": ""}})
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
			Laws:     []string{sendCarries},
			Versions: wire.AllVersions,
			Run: runClient(func(c *clientT) {
				p := c.Connect()
				c.Do("send", fields{"destination": "/queue/a", "body": octets("first"), "text": true})
				c.Do("send", fields{"destination": "/queue/b", "body": octets("second"), "text": true})
				for _, want := range []string{"/queue/a first", "/queue/b second"} {
					f := c.takes(p, sendCarries, "each SEND of the user is one frame", "SEND")
					place, body, _ := strings.Cut(want, " ")
					s := c.sentHeader(f, "destination", place)
					if got := string(f.Body); got != body {
						s = c.sentBody(f, body)
						if got == "first" || got == "second" {
							s = reorders.After(sendsTwice("SEND"))
						}
					}
					c.equal(s, sendCarries, "frames leave in the user's order", want, f.Get("destination")+" "+string(f.Body))
				}
			}),
		},
		{
			ID:       "stomp/client/send/many-in-a-row",
			Title:    "200 messages in a row all leave, each once and in order",
			Laws:     []string{sendCarries},
			Versions: wire.AllVersions,
			Run: runClient(func(c *clientT) {
				c.condition = "for one of many messages in a row"
				p := c.Connect()
				want := wire.NumberedBodies("n", 200)
				for _, body := range want {
					c.ordersSend(sendCarries, fields{"destination": "/queue/a", "body": octets(body), "text": true})
				}
				var got []string
				for range want {
					got = append(got, string(c.takes(p, sendCarries, "each SEND of the user is one frame", "SEND").Body))
				}
				c.equal(c.sentBodies(want, got), sendCarries, "nothing is lost, doubled or changed in order", strings.Join(want, " "), strings.Join(got, " "))
				c.holds(len(p.Drain(wire.Is("SEND"))) == 0, sendsTwice("SEND"), sendCarries, "each message leaves once", "no further SEND", "more than 200")
			}),
		},
		{
			ID:       "stomp/client/send/whole-session",
			Title:    "every frame of a session is well-formed and of the version",
			Laws:     append([]string{"STOMP-FRAME-001", "STOMP-FRAME-002", "STOMP-FRAME-003", "STOMP-BODY-001"}, wireLaws...),
			Versions: wire.AllVersions,
			Run: runClient(func(c *clientT) {
				p := c.Connect()
				c.wholeSession(p)
				findings := c.monitorFindings()
				for i, f := range findings {
					findings[i].Reason = wholeSessionReason(f)
				}
				c.reportMonitored(findings)
				c.holds(!p.Reader.Partial(), c.unsent(p, ""), "STOMP-FRAME-001", "a frame ends with NUL", "nothing behind the last NUL but EOLs", "an unfinished frame")
			}),
		},
	})
}

// wireLaws are those of the grammar that the monitor decides in any frame.
var wireLaws = []string{"STOMP-FRAME-007", "STOMP-HDR-001", "STOMP-FRAME-014", "STOMP-BODY-008"}

// wholeSessionReason returns the words by which stored baselines know a finding of that case.
func wholeSessionReason(f monitor.Finding) string {
	switch {
	case slices.Contains(wireLaws, f.Law):
		return "what a client sends keeps the grammar of the version"
	case f.Law == "STOMP-FRAME-002" || f.Law == "STOMP-FRAME-003":
		return "a client sends the commands of the version only"
	case f.Law == "STOMP-BODY-001":
		return f.Frame.Command + " must not have a body"
	}
	return f.Reason
}

// wholeSession orders one of everything that the library can do.
func (c *clientT) wholeSession(p *wire.Conn) {
	ack := "auto"
	if c.Has(ChoiceOfAck) {
		ack = "client"
	}
	destination := "/queue/" + c.Unique("q")
	c.Do("subscribe", fields{"id": "s-1", "destination": destination, "ack": ack})
	o := c.takes(p, "", "the client subscribes", "SUBSCRIBE")
	sub := &subscription{c: c, p: p, ID: o.Get("id"), Destination: destination, Ack: ack, Frame: o}
	sub.Deliver("a message")
	e := c.Await("message")
	if e.Kind != "message" {
		c.Blocked("prerequisite", "the message is not delivered: %s", e)
	}
	tx := fields{"transaction": "tx-1"}
	if c.Has(wire.Transactions) {
		c.Do("begin", tx)
		c.Do("send", fields{"destination": destination, "body": octets("in it"), "text": true, "transaction": "tx-1"})
		c.Do("commit", tx)
		c.Do("begin", tx)
		c.Do("abort", tx)
	}
	if ack == "client" {
		c.Do("ack", fields{"message": e.Message})
	}
	c.Do("send", fields{"destination": destination, "body": octets("é"), "text": true})
	c.Do("unsubscribe", fields{"id": "s-1"})
	left := c.Order("disconnect", nil)
	partsWithClient(p)
	if r, err := left.Try(); err != nil || r.Error != "" {
		c.Note("disconnect", "%s %v", r.Error, err)
	}
}

// Sends orders a SEND, of a text to /queue/a unless f says otherwise, and returns its frame. One that does not
// come breaks law, or blocks when law is empty; a library that refuses it does not have what the case asks for.
func (c *clientT) Sends(p *wire.Conn, law string, f fields) *wire.Frame {
	all := fields{"destination": "/queue/a", "body": octets("x"), "text": true}
	maps.Copy(all, f)
	c.ordersSend(law, all)
	return c.takes(p, law, "what the user sends leaves as one SEND", "SEND")
}

// ordersSend orders a SEND and waits for the report. A client that ends or hangs breaks law.
func (c *clientT) ordersSend(law string, f fields) {
	if r := c.Order("send", f).survived(law); r.Error != "" {
		c.Unsupported("the library refuses to send that: %s", r.Error)
	}
}

var mimeSyntax = regexp.MustCompile("^[!#$%&'*+.^_`|~0-9A-Za-z-]+/[!#$%&'*+.^_`|~0-9A-Za-z-]+ *(;.*)?$")

// A caseFunc is what a case runs.
type caseFunc = func(context.Context, *conformance.T)

// peek returns the order's report if it has come, and leaves it to be taken by Try.
func (o *order) peek() (r report, reported bool) {
	for o.c.control.Pull(time.Now()) {
	}
	for _, f := range o.c.control.Inbox {
		if wire.Is("SEND", "destination", reportsPlace)(f) {
			_ = json.Unmarshal(f.Body, &r) // what is malformed, Try says
			return r, true
		}
	}
	return report{}, false
}

// reports waits for the order's report for at most d and leaves it to be taken by Try.
func (o *order) reports(d time.Duration) bool {
	for deadline := time.Now().Add(d); ; {
		if _, ok := o.peek(); ok {
			return true
		}
		if !time.Now().Before(deadline) {
			return false
		}
		for _, p := range o.c.subjects {
			for p.Pull(time.Now()) {
			}
		}
		o.c.control.Pull(time.Now().Add(4 * time.Millisecond))
	}
}

// leadsTo waits for the frame that an order leads to, before or after its report. A library that reports an error
// instead does not have what the case asks for.
func (o *order) leadsTo(p *wire.Conn, command string) *wire.Frame {
	for deadline := time.Now().Add(o.c.Timing().Reply); ; {
		if f := p.Await(wire.Is(command), 0).Frame; f != nil {
			o.c.inspect(f)
			return f
		}
		if r, ok := o.peek(); ok && (r.Error != "" || r.Unsupported != "") {
			o.c.Unsupported("the library refuses to %s like that: %s%s", o.text, r.Error, r.Unsupported)
		}
		if !time.Now().Before(deadline) {
			o.c.Blocked("prerequisite", "the order to %s leads to no %s", o.text, command)
		}
		o.c.control.Pull(time.Now().Add(time.Millisecond))
	}
}
