package client

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

var (
	swallowsError = driver.Misbehaves(conformance.SymptomMissing, "ERROR", "Does not tell the user of an ERROR")
	confirmsError = driver.LosesData(conformance.SymptomAccepted, "ERROR", "Reports a frame as confirmed although it was answered with ERROR").After(driver.ConfirmsEarly)
)

// errorHeader is the symptom of a client that showed e for an ERROR with that message header.
func errorHeader(c *driver.T, want string, e driver.Event) driver.Symptom {
	if _, ok := e.Headers["message"]; !ok {
		return driver.Misbehaves(conformance.SymptomMissing, "message", "Does not pass the message header of an ERROR to the user").After(c.Basics("")...)
	}
	return c.ShownHeader("message", want, e)
}

func clientErrorCases() []conformance.Case {
	return slices.Concat(clientErrorShownCases(), clientErrorOverCases())
}

// erred sends an ERROR on a session with a subscription and closes it, as a broker does, and returns what the
// library shows.
func erred(c *driver.T, f *wire.Frame) driver.Event {
	s := c.Listening()
	s.Conn.Send(f)
	s.Conn.Close()
	return c.Await("error")
}

// told waits for an ERROR to be shown. A library that shows the end of the session instead has told too, and so
// has one that fails when it is used next; one that shows nothing at all breaks law.
func told(c *driver.T, s driver.Symptom, law, reason string) driver.Event {
	c.Step()
	e := c.Await("error")
	if e.Kind == "error" || e.Over() {
		return e
	}
	if e.Kind == "none" {
		r, err := c.Order("send", driver.Fields{"destination": "/queue/a", "body": driver.Octets("x"), "text": true}).Try()
		if !driver.Hangs(err) && (err != nil || r.Error != "") {
			return driver.Event{Kind: "closed", Reason: fmt.Sprintf("the next call fails: %s %v", r.Error, err)}
		}
	}
	c.Broken(conformance.Break{
		Law: law, Reason: reason, Expected: "the ERROR, the end of the session, or a failure of the next call", Seen: e.String(), Timed: true,
		Symptom: s,
	})
	return e
}

// showsError is erred for what needs the ERROR itself to be shown.
func showsError(c *driver.T, f *wire.Frame) driver.Event {
	e := erred(c, f)
	if e.Kind != "error" {
		c.Unsupported("the library shows no ERROR frame: %s", e)
	}
	return e
}

var shownErrors = conformance.Needs{Options: []string{driver.ErrorEvents}}

func clientErrorShownCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/client/error/is-shown",
			Title:    "an ERROR on a live session is shown with its message and body",
			Laws:     []string{"STOMP-ERROR-012"},
			Versions: traits.AllVersions,
			Needs:    shownErrors,
			Run: driver.Run(func(c *driver.T) {
				const reason = "the user learns of an ERROR, with its headers and its body"
				s := c.Listening()
				s.Conn.Send(wire.NewFrame("ERROR", "message", "malformed frame received", "content-type", "text/plain").Carrying("The message:\n-----\nSEND"))
				s.Conn.Close()
				e := told(c, swallowsError, "STOMP-ERROR-012", reason)
				if e.Kind != "error" {
					c.Unsupported("the library shows no ERROR frame: %s", e)
				}
				c.Matches(errorHeader(c, "malformed frame received", e), "STOMP-ERROR-012", reason, "malformed frame received", e.Headers["message"])
				symptom := c.ShownBody("The message:\n-----\nSEND", e)
				if e.Body == "" {
					symptom = driver.Misbehaves(conformance.SymptomMissing, "ERROR", "Does not pass the body of an ERROR to the user")
				}
				c.Matches(symptom, "STOMP-ERROR-012", reason, "The message:\n-----\nSEND", e.Body)
			}),
		},
		{
			ID:       "stomp/client/error/uncounted",
			Title:    "an ERROR without content-length, and one without anything",
			Laws:     []string{"STOMP-BODY-005"},
			Versions: traits.AllVersions,
			Needs:    shownErrors,
			Run: driver.Run(func(c *driver.T) {
				f := wire.NewFrame("ERROR", "message", "over", "content-type", "text/plain").Carrying("why it is over\n")
				f.Uncounted = true
				if e := showsError(c, f); e.Body != "" {
					c.Matches(c.ShownBody("why it is over\n", e), "STOMP-BODY-005", "a body without content-length ends at the first NUL", "why it is over\n", e.Body)
				}
				erred(c, wire.NewFrame("ERROR"))
			}),
		},
		{
			ID:       "stomp/client/error/is-not-swallowed",
			Title:    "an ERROR on a session without a subscription is told, at the latest by the next call",
			Laws:     []string{"STOMP-ERROR-012"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p := c.Connect()
				p.Send(wire.NewFrame("ERROR", "message", "over"))
				p.Close()
				c.Note("what the client shows", "%s", told(c, swallowsError, "STOMP-ERROR-012", "an ERROR is not swallowed: the user learns of it, or at least of the end"))
			}),
		},
		{
			ID:       "stomp/client/error/counted-nul",
			Title:    "a NUL in the counted body of an ERROR is data",
			Laws:     []string{"STOMP-BODY-003"},
			Versions: traits.Since11,
			Needs:    shownErrors,
			Run: driver.Run(func(c *driver.T) {
				e := showsError(c, wire.NewFrame("ERROR", "message", "over", "content-type", "text/plain").Carrying("a\x00b\x00"))
				if e.Body == "" {
					c.Unsupported("the library does not show the body of an ERROR")
				}
				c.Matches(c.ShownBody("a\x00b\x00", e), "STOMP-BODY-003", "exactly the counted octets are the body, NULs included", "a\x00b\x00", e.Body)
			}),
		},
		{
			ID:       "stomp/client/error/escapes",
			Title:    "escapes in the headers of an ERROR are decoded",
			Laws:     []string{"STOMP-ESC-001"},
			Versions: traits.Only12,
			Needs:    shownErrors,
			Run: driver.Run(func(c *driver.T) {
				errorDecoded(c, "STOMP-ESC-001", "an escape of the version's table stands for its octet", `a\cb\\d\ne\rf`, "a:b\\d\ne\rf")
			}),
		},
		{
			ID:       "stomp/client/error/escapes-of-1.1",
			Title:    "escapes in the headers of a 1.1 ERROR are decoded",
			Laws:     []string{"STOMP-ESC-002"},
			Versions: traits.Only11,
			Needs:    shownErrors,
			Run: driver.Run(func(c *driver.T) {
				errorDecoded(c, "STOMP-ESC-002", "an escape of the version's table stands for its octet", `a\cb\\d\ne`, "a:b\\d\ne")
			}),
		},
		{
			ID:       "stomp/client/error/no-escapes-in-1.0",
			Title:    "the headers of a 1.0 ERROR hold no escapes",
			Laws:     []string{"STOMP-ESC-010"},
			Versions: traits.Only10,
			Needs:    shownErrors,
			Run: driver.Run(func(c *driver.T) {
				errorDecoded(c, "STOMP-ESC-010", "a backslash is an ordinary octet of a 1.0 header", `a\cb\\c:d`, `a\cb\\c:d`)
			}),
		},
		{
			ID:       "stomp/client/error/unknown-headers",
			Title:    "an ERROR with headers that no text defines is an ERROR",
			Laws:     []string{"STOMP-HDR-012"},
			Versions: traits.Since11,
			Needs:    shownErrors,
			Run: driver.Run(func(c *driver.T) {
				e := erred(c, wire.NewFrame("ERROR", "x-before", "1", "version", "1.2", "message", "over", "x-server", "1", "receipt-id", "unknown").Carrying("over"))
				c.Holds(e.Kind == "error", c.Unread(e).After(swallowsError), "STOMP-HDR-012", "a server may add headers of its own to an ERROR", "the ERROR is shown", e.String())
			}),
		},
		{
			ID:       "stomp/client/error/is-no-receipt",
			Title:    "an ERROR that names a receipt is no receipt",
			Laws:     []string{"STOMP-RECEIPT-007", driver.EndLaw},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run: driver.Run(func(c *driver.T) {
				const reason = "an ERROR that names a frame's receipt says that the frame failed"
				p := c.Connect()
				w := sendsForReceipt(c, p, nil)
				p.Send(wire.NewFrame("ERROR", "message", "no such queue", "receipt-id", w.id))
				p.Close()
				if w.waits {
					fails(c, w.o, confirmsError, "STOMP-RECEIPT-007", reason)
				}
				for deadline := time.Now().Add(c.Timing().Reply); ; {
					e := c.Next(c.Timing().Quiet)
					c.Holds(e.Kind != "receipt", confirmsError, "STOMP-RECEIPT-007", reason, "no receipt", e.String())
					if e.Kind == "none" || e.Kind == "lost" || e.Kind == "closed" || time.Now().After(deadline) {
						return
					}
				}
			}),
		},
	}
}

// errorDecoded sends an ERROR with a header as it is on the wire and checks how the library shows it.
func errorDecoded(c *driver.T, law, reason, wire, want string) {
	s := c.Listening()
	s.Conn.RawString("ERROR\nmessage:" + wire + "\n\n\x00")
	s.Conn.Close()
	e := c.Await("error")
	if e.Kind != "error" {
		c.Unsupported("the library shows no ERROR frame: %s", e)
	}
	if got, ok := e.Headers["message"]; ok {
		c.Matches(errorHeader(c, want, e), law, reason, want, got)
		return
	}
	c.Holds(strings.Contains(e.Body, want), errorHeader(c, want, e), law, reason, "message "+want, e.String())
}

func clientErrorOverCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/client/error/session-is-over",
			Title:    "after an ERROR and the end of the connection the session is over",
			Laws:     []string{"STOMP-ERROR-012"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				if e := erred(c, wire.NewFrame("ERROR", "message", "over")); e.Over() {
					return
				}
				s := driver.Misbehaves(conformance.SymptomStaysOpen, "ERROR", "Treats the session as open after an ERROR and the end of the connection")
				e := told(c, s.After(swallowsError), "STOMP-ERROR-012", "the session is over when the server closes the connection after its ERROR")
				c.Note("what the client shows", "%s", e)
			}),
		},
		{
			ID:       "stomp/client/error/not-used-any-more",
			Title:    "what a client makes of its session after an ERROR",
			Laws:     []string{"STOMP-ERROR-012"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				const reason = "no text says what a client does with a session after an ERROR that is not followed by the end of the connection"
				s := c.Listening()
				p := s.Conn
				p.Send(wire.NewFrame("ERROR", "message", "over"))
				var e driver.Event
				if c.Has(driver.ErrorEvents) || c.Has(driver.ClosedEvents) {
					e = c.Await("error")
				} else {
					e = c.Next(c.Timing().Quiet) // for it to read the ERROR, which it has no way to show
				}
				if p.Ends(c.Timing().Quiet) {
					c.Note("after an ERROR", "the client closes the connection; it shows %s", e.Kind)
					return
				}
				r, err := c.Order("send", driver.Fields{"destination": "/queue/a", "body": driver.Octets("x"), "text": true}).Try()
				switch sent := p.Watch(wire.Is("SEND"), c.Timing().Quiet); {
				case sent != nil:
					c.Chose("STOMP-ERROR-012", reason, "it keeps the connection and goes on to send")
				case driver.Hangs(err):
					c.Chose("STOMP-ERROR-012", reason, "it keeps the connection, and a send does not return")
				case err != nil || r.Error != "":
					c.Note("after an ERROR", "the library refuses to send: %q %v", r.Error, err)
				default:
					c.Chose("STOMP-ERROR-012", reason, "it keeps the connection, takes a message to send, and does not send it")
				}
			}),
		},
		{
			ID:       "stomp/client/error/no-new-connection",
			Title:    "a client that was not told to reconnect does not",
			Laws:     []string{"STOMP-ERROR-012"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				erred(c, wire.NewFrame("ERROR", "message", "over"))
				if _, err := c.Process.Accept("uninvited"); err == nil {
					c.Chose("STOMP-ERROR-012", "no text says whether a client connects again by itself", "it opens a new connection")
				}
			}),
		},
	}
}
