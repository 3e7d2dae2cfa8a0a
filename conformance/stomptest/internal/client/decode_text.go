package client

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
)

const textOnlyLaw = "STOMP-BODY-016"

// goesOnAfterBinary needs no capability, since an application cannot choose what others send to its queue.
func goesOnAfterBinary(c *driver.T) {
	const compressed, later = "\x1f\x8b\x08\xff\xfe", "a later text"
	s := c.Listening()
	receive(s, "a text")
	s.Deliver(compressed)
	c.Meets(driver.FeatureNames[driver.BinaryBody])
	shown := c.Next(c.Timing().Quiet)
	s.Deliver(later)
	got := await(c, later)
	if c.Step(); len(got.missing) == 0 {
		if shown.Kind == "message" && shown.Body != compressed && !c.Has(driver.Binary) {
			c.Chose(textOnlyLaw, "a library may show a body as text", "changes the bytes that are not UTF-8, without an error")
		}
		return
	}
	last := got.last
	if shown.Over() {
		last = shown
	}
	symptom, seen, isOpen := c.Unread(last), last.String(), !driver.Over(s.Conn)
	if last.Kind == "none" {
		symptom.Headline = "Delivers nothing more after " + driver.FeatureNames[driver.BinaryBody]
	}
	if last.Kind == "none" && !isOpen {
		seen = "the client ends the connection, and the application learns nothing"
	}
	c.Broken(conformance.Break{
		Law: textOnlyLaw, Reason: "one message that the library cannot show does not cost the later ones", Expected: "the next message is delivered",
		Seen: seen, Timed: last.Kind == "none" && isOpen || last.Hangs, Symptom: symptom,
	})
}
