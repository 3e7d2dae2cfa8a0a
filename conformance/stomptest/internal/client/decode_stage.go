package client

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// raw returns the octets of the next MESSAGE of the subscription, with more header lines as they are, each
// with its line end, and a body that is not counted.
func raw(s *driver.Subscription, lines, body string) string {
	head := string(s.MessageFrame("").Encode(s.Conn.Version))
	return strings.TrimSuffix(head, "\n\x00") + lines + "\n" + body + "\x00"
}

// write sends what raw returns.
func write(s *driver.Subscription, lines, body string) { s.Conn.RawString(raw(s, lines, body)) }

// conveys delivers bodies, each counted, and checks that the library shows each as it was sent.
func conveys(c *driver.T, law, reason, contentType string, bodies ...string) {
	s := c.Listening()
	for _, body := range bodies {
		s.Deliver(body, "content-type", contentType)
		c.DeliveredAs(law, reason, body)
	}
}

// decodes delivers a MESSAGE with header lines as they are on the wire and checks how the library shows them.
func decodes(c *driver.T, law, reason, lines string, kv ...string) {
	s := c.Listening()
	write(s, driver.Plain+":1\n"+lines, "decodes")
	shows(c, c.DeliveredAs(law, reason, "decodes"), law, reason, kv...)
}

// shows checks headers of a message that the library shows.
func shows(c *driver.T, e driver.Event, law, reason string, kv ...string) {
	showsHeaders(c, e)
	for i := 0; i+1 < len(kv); i += 2 {
		showsOne(c, e, law, reason, kv[i], kv[i+1])
	}
}

// showsHeaders ends the case as unsupported when the library does not show the headers of a message.
func showsHeaders(c *driver.T, e driver.Event) {
	if e.Headers[driver.Plain] != "1" {
		c.Unsupported("the library does not show the headers of a message: %s", e)
	}
}

func showsOne(c *driver.T, e driver.Event, law, reason, name, want string) bool {
	got, ok := e.Headers[name]
	s := c.ShownHeader(name, want, e)
	if !ok {
		return c.Holds(false, s, law, reason, "header "+wire.Quoted(name, 80)+" with value "+wire.Quoted(want, 80), "no such header: "+e.String())
	}
	return c.Matches(s, law, reason, want, got)
}

// choosesHeader records how the library shows a header of which the texts do not say how.
func choosesHeader(c *driver.T, law, reason, lines, name string) {
	s := c.Listening()
	write(s, driver.Plain+":1\n"+lines, "chooses")
	e := c.Await("message")
	if e.Kind != "message" {
		c.Chose(law, reason, "not delivered; the client shows "+e.Kind)
		return
	}
	showsHeaders(c, e)
	got, ok := e.Headers[name]
	if !ok {
		c.Chose(law, reason, "delivered without the header")
		return
	}
	c.Chose(law, reason, wire.Quoted(got, 80))
}

// bears delivers a frame that is legal and large. A client may have bounds and say so; what it delivers is whole.
func bears(c *driver.T, law, what string, f *wire.Frame, s *driver.Subscription) (e driver.Event, delivered bool) {
	c.Step()
	c.Oversized = true
	s.Conn.Send(f)
	e = c.Await("message")
	// An interpreter that parses byte by byte needs seconds for a mebibyte on a busy machine.
	for n := 0; n < 2 && e.Kind == "none" && len(f.Body) > driver.LongestShown && !driver.Over(s.Conn); n++ {
		e = c.Await("message")
	}
	switch {
	case e.Kind == "message":
		return e, true
	case e.Kind == "error" || e.Over() || c.SubjectEnded():
		c.Chose(law, "no text says how much a client takes: "+what, "refused")
		c.Note("refused", "%s", e)
		c.Spent = true
	default:
		c.Broken(conformance.Break{
			Law: law, Reason: what + " is a message like any other", Expected: "delivered, or refused in the open", Seen: e.String(), Timed: true,
			Symptom: c.Unread(e),
		})
	}
	return e, false
}
