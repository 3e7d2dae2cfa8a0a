package check

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// Expect waits for a frame. When it does not come law is broken and the case ends; with an empty
// law the frame is a prerequisite, and the case is blocked.
func (p *Conn) Expect(law, reason, what string, match wire.Match) *wire.Frame {
	p.T.Step()
	o := p.Await(match, p.T.Patience())
	if o.Frame == nil {
		p.Miss(law, reason, what, o)
	}
	return o.Frame
}

func (p *Conn) Miss(law, reason, what string, o wire.Reply) {
	if o.TooBig() {
		p.T.Unsupported("%s", o)
	}
	// No heart-beat goes out during a wait, so a target that was slow to answer may have given the client up.
	wire.RequireWithin(p.T.T, p.LongestSilence(), p.Promise)
	b := conformance.Break{Law: law, Reason: reason, Expected: what, Seen: o.String(), Timed: o.Timed}
	if law != "" {
		b.Symptom = p.WhyMissed()
	}
	p.T.Missed(b, o.Ended)
}

// NoError returns the symptom of a target that answers an invalid frame otherwise than with ERROR. what is a noun: "an unknown command".
func NoError(what string, o wire.Reply) conformance.Symptom {
	return monitor.NoError(what, o.Ended != conformance.Open)
}

// Receipt waits for the RECEIPT of an id.
func (p *Conn) Receipt(law, reason, id string) *wire.Frame {
	return p.Expect(law, reason, "RECEIPT receipt-id:"+id, wire.Is("RECEIPT", "receipt-id", id))
}

// Message waits for the next MESSAGE.
func (p *Conn) Message(law, reason string) *wire.Frame {
	return p.Expect(law, reason, "MESSAGE", wire.Is("MESSAGE"))
}

// MessageOf waits for the MESSAGE with that body.
func (p *Conn) MessageOf(law, reason, body string) *wire.Frame {
	return p.Expect(law, reason, fmt.Sprintf("MESSAGE with body %q", conformance.EscapeMax([]byte(body), 80)), wire.HasBody(body))
}

// Error waits for the ERROR that answers what. An end of the connection without it breaks law.
func (p *Conn) Error(law, reason, what string) *wire.Frame {
	p.T.Step()
	o := p.Await(wire.Is("ERROR"), p.T.Patience())
	if o.Frame == nil {
		p.T.Means(p.Showing(NoError(what, o)))
		p.Miss(law, reason, "ERROR", o)
	}
	return o.Frame
}

// End waits for the target to end the connection, counting from its ERROR; frames that arrive meanwhile stay in the inbox.
func (p *Conn) End(law, reason string) {
	p.T.Step()
	within := p.T.Timing().Close
	if !p.Erred.IsZero() {
		within -= time.Since(p.Erred)
	}
	if p.Ends(max(p.T.Profile().Timing().Quiet, within)) {
		return
	}
	if p.ID != 0 {
		p.T.CatchUp(p)
	}
	// A late close may come from a target that was paused, or from its idle timeout. The two look the same, so neither pass nor fail is safe.
	if p.Ends(p.T.Profile().Timing().Quiet) {
		p.T.OutOfTime("the connection ended later than %v; if that is intended, raise deadlines.close in the profile", p.T.Timing().Close)
	}
	symptom := monitor.StaysOpen
	symptom.InvalidInput, symptom.Evidence = true, "ERROR"
	p.T.Broken(conformance.Break{
		Law: law, Reason: reason, Timed: true, Symptom: p.Showing(symptom),
		Expected: fmt.Sprintf("end of the connection within %v", p.T.Timing().Close), Seen: "connection still open",
	})
}

// Quiet watches for the quiet window and breaks law if a frame arrives that matches.
func (p *Conn) Quiet(law, reason string, match wire.Match) bool {
	p.T.Step()
	f := p.Watch(match, p.T.Timing().Quiet)
	if f == nil {
		return true
	}
	p.T.Broken(conformance.Break{Law: law, Reason: reason, Expected: "no such frame", Seen: f.String(), Symptom: p.T.Unexpected(f)})
	return false
}
