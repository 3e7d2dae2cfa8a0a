package client

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func clientDecodeLineCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/client/decode/crlf-lines",
			Title:    "1.2 lines may end with CR LF",
			Laws:     []string{"STOMP-FRAME-006"},
			Versions: traits.Only12,
			Run: driver.Run(func(c *driver.T) {
				linesEnd(c, "a frame with CR LF ends its lines as one with LF", func(int) string { return "\r\n" })
			}),
		},
		{
			ID:       "stomp/client/decode/mixed-line-ends",
			Title:    "1.2 lines may end with LF and CR LF inside one frame",
			Laws:     []string{"STOMP-FRAME-006"},
			Versions: traits.Only12,
			Run: driver.Run(func(c *driver.T) {
				linesEnd(c, "LF and CR LF may alternate",
					func(i int) string { return []string{"\n", "\r\n"}[i%2] }, func(i int) string { return []string{"\r\n", "\n"}[i%2] })
			}),
		},
		{
			ID:       "stomp/client/decode/crlf-between-frames",
			Title:    "1.2 EOLs between frames may be CR LF",
			Laws:     []string{"STOMP-FRAME-006"},
			Versions: traits.Only12,
			Run: driver.Run(func(c *driver.T) {
				const reason = "an EOL between frames may be CR LF"
				s := c.Listening()
				s.Conn.RawString("\r\n" + raw(s, "", "first") + "\r\n\n\r\n" + raw(s, "", "second") + "\r\n")
				c.DeliveredAs("STOMP-FRAME-006", reason, "first")
				c.DeliveredAs("STOMP-FRAME-006", reason, "second")
				write(s, "", "third")
				c.DeliveredAs("STOMP-FRAME-006", reason, "third")
			}),
		},
		{
			ID:       "stomp/client/decode/cr-is-data-before-1.2",
			Title:    "before 1.2 a CR belongs to the value that it stands in",
			Laws:     []string{"STOMP-FRAME-007"},
			Versions: []string{"1.0", "1.1"},
			Run: driver.Run(func(c *driver.T) {
				const reason = "a line ends at LF alone; a CR is an octet of the value"
				s := c.Listening()
				write(s, driver.Plain+":1\nx-inside:a\rb\nx-end:a\r\nx-after:1\n", "CR")
				e := c.DeliveredAs("STOMP-FRAME-007", reason, "CR")
				showsHeaders(c, e)
				for _, h := range []wire.Header{{Name: "x-inside", Value: "a\rb"}, {Name: "x-end", Value: "a\r"}, {Name: "x-after", Value: "1"}} {
					if got := e.Headers[h.Name]; got != strings.ReplaceAll(h.Value, "\r", "") || got == h.Value {
						showsOne(c, e, "STOMP-FRAME-007", reason, h.Name, h.Value)
						continue
					}
					// It took the CR away; that is known of peers that are meant for 1.2 as well.
					strips := driver.Because(driver.TakesCRLF.Cause, driver.LosesData(conformance.SymptomTrimmed, "headers", "Strips CR from received header values in a session before STOMP 1.2"))
					c.Tolerated(conformance.Break{
						Law: "STOMP-FRAME-007", Reason: reason, Expected: fmt.Sprintf("%q", h.Value), Seen: h.Name + ":" + e.Headers[h.Name],
						Symptom: strips.After(driver.TrimsValues),
					})
				}
			}),
		},
		{
			ID:       "stomp/client/decode/eols-between-frames",
			Title:    "any number of EOLs may follow a frame",
			Laws:     []string{"STOMP-FRAME-010"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				s := c.Listening()
				for _, n := range []int{0, 1, 2, 1000} {
					first, second := fmt.Sprintf("before %d", n), fmt.Sprintf("behind %d", n)
					reason := fmt.Sprintf("%d EOLs between two frames change neither", n)
					s.Conn.RawString(raw(s, "", first) + strings.Repeat("\n", n) + raw(s, "", second))
					c.DeliveredAs("STOMP-FRAME-010", reason, first)
					c.DeliveredAs("STOMP-FRAME-010", reason, second)
				}
			}),
		},
		{
			ID:       "stomp/client/decode/no-eol-needed",
			Title:    "a frame is whole at its NUL and needs no EOL behind it",
			Laws:     []string{"STOMP-FRAME-001"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				s := c.Listening()
				write(s, "", "no EOL behind")
				c.DeliveredAs("STOMP-FRAME-001", "a frame ends with its NUL", "no EOL behind")
			}),
		},
	}
}

// linesEnd delivers a MESSAGE for each pattern, whose i-th line ends with eol(i), and expects it as if all had been LF.
func linesEnd(c *driver.T, reason string, eols ...func(i int) string) {
	s := c.Listening()
	for n, eol := range eols {
		body := fmt.Sprintf("b\r\n %d", n)
		head := strings.TrimSuffix(raw(s, driver.Plain+":1\nx:one\nz:\n", ""), "\x00")
		var b strings.Builder
		for i, line := range strings.Split(strings.TrimSuffix(head, "\n"), "\n") {
			b.WriteString(line + eol(i))
		}
		s.Conn.RawString(b.String() + body + "\x00")
		e := c.DeliveredAs("STOMP-FRAME-006", reason, body)
		shows(c, e, "STOMP-FRAME-006", "an EOL leaves no CR in a name or value", "x", "one", "z", "", "destination", s.Destination)
	}
}

func clientDecodeOrderCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/client/decode/message-right-behind-subscribe",
			Title:    "a MESSAGE may come as soon as the broker has read SUBSCRIBE",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				c.Meets("a MESSAGE that arrives right after SUBSCRIBE")
				p := c.Connect()
				dest := "/queue/" + c.Unique("q")
				o := c.Order("subscribe", driver.Fields{"id": "early", "destination": dest, "ack": "auto"})
				f := o.LeadsTo(p, "SUBSCRIBE")
				p.Send(wire.NewFrame("MESSAGE", "subscription", f.Get("id"), "message-id", "m-1", "destination", dest).Carrying("early"))
				o.Survived("STOMP-SUBSCRIBE-016")
				c.DeliveredAs("STOMP-SUBSCRIBE-016", "a subscription exists once its SUBSCRIBE was read", "early")
			}),
		},
		{
			ID:       "stomp/client/decode/message-id-of-another-subscription",
			Title:    "two subscriptions may get messages with the same message-id",
			Laws:     []string{"STOMP-SUBSCRIBE-016"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				c.Meets("a MESSAGE whose message-id another subscription has had")
				const reason = "a message-id identifies a message within its subscription"
				p := c.Connect()
				a, b := c.Subscribe(p, "auto"), c.Subscribe(p, "auto")
				for i, s := range []*driver.Subscription{a, b, a} {
					id := "shared-1"
					if i == 2 {
						id = "shared-2"
					}
					body := fmt.Sprintf("message %d", i)
					p.Send(wire.NewFrame("MESSAGE", "subscription", s.ID, "message-id", id, "destination", s.Destination).Carrying(body))
					c.DeliveredAs("STOMP-SUBSCRIBE-016", reason, body)
				}
			}),
		},
	}
}
