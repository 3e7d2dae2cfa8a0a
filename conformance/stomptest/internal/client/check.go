package client

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// The checks of package wire word their symptoms for brokers. These are the same checks with the symptom of a client.

type symptom = conformance.Symptom

// Broken and Expect count the checks that fail, so that a case can leave a session that has gone wrong.
func (c *clientT) Broken(b conformance.Break) {
	c.breaks++
	c.T.Broken(b)
}

func (c *clientT) Expect(ok bool, b conformance.Break) bool {
	if !ok {
		c.breaks++
	}
	return c.T.Expect(ok, b)
}

// holds is Check with a symptom.
func (c *clientT) holds(ok bool, s symptom, law, reason, expected, seen string) bool {
	return c.Expect(ok, conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen, Symptom: s.After(c.suspects...)})
}

// equal is CheckEqual with a symptom.
func (c *clientT) equal(s symptom, law, reason, expected, seen string) bool {
	return c.holds(expected == seen, s, law, reason, wire.Quoted(expected, 200), wire.Quoted(seen, 200))
}

// carries checks the value of a header that the client sent.
func (c *clientT) carries(f *wire.Frame, law, reason, name, want string) bool {
	return c.equal(c.sentHeader(f, name, want), law, reason, want, f.Get(name))
}

// takes waits for a frame of the client. When it does not come law is broken and the case ends; an empty law blocks.
func (c *clientT) takes(p *wire.Conn, law, reason, command string) *wire.Frame {
	return c.takesSuch(p, law, reason, command, wire.Is(command))
}

func (c *clientT) takesSuch(p *wire.Conn, law, reason, what string, match wire.Match) *wire.Frame {
	c.Step()
	o := p.Await(match, c.Patience())
	if o.TooBig() {
		c.Unsupported("%s", o)
	}
	if o.Frame == nil {
		c.Missed(conformance.Break{Law: law, Reason: reason, Expected: what, Seen: o.String(), Timed: o.Timed, Symptom: c.unsent(p, what)}, o.Ended)
	}
	c.inspect(o.Frame)
	return o.Frame
}

// quiet watches for the quiet window and breaks law if a frame arrives that matches.
func (c *clientT) quiet(p *wire.Conn, s symptom, law, reason string, match wire.Match) {
	f := p.Watch(match, c.Timing().Quiet)
	if f != nil {
		c.inspect(f)
		s.Evidence = conformance.Escape([]byte(f.Command))
	}
	c.holds(f == nil, s, law, reason, "no such frame", f.String())
}

// closes waits for the client to end the connection.
func (c *clientT) closes(p *wire.Conn, s symptom, law, reason string) {
	c.Expect(p.Ends(c.Timing().Close), conformance.Break{
		Law: law, Reason: reason, Expected: fmt.Sprintf("end of the connection within %v", c.Timing().Close), Seen: "connection still open",
		Timed: true, Symptom: s,
	})
}

func misbehaves(kind conformance.SymptomKind, subject, headline string) symptom {
	return symptom{Kind: kind, Subject: subject, Consequence: conformance.Misbehaves, Headline: headline}
}

func losesData(kind conformance.SymptomKind, subject, headline string) symptom {
	return symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}

// accepts is the symptom of a client that takes what no correct broker sends.
func accepts(headline string) symptom {
	return symptom{Kind: conformance.SymptomAccepted, Consequence: conformance.ToleratesInvalid, Headline: headline, InvalidInput: true}
}

// always marks the symptom of the plainest exchange. It takes in those of its kind and subject in the same version only, which suits
// escaping: libraries switch that by version.
func always(s symptom) symptom {
	s.Always = true
	return s
}

// because returns s with a cause that other symptoms share.
func because(cause string, s symptom) symptom {
	s.Cause = cause
	return s
}
