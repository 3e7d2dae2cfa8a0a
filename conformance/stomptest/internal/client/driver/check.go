package driver

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// The checks of package wire word their symptoms for brokers. These are the same checks with the symptom of a client.

type Symptom = conformance.Symptom

// Broken and Expect count the checks that fail, so that a case can leave a session that has gone wrong.
func (c *T) Broken(b conformance.Break) {
	c.needsPendingOrder()
	c.Breaks++
	c.T.Broken(b)
}

// Stopped is that of the runner, under the law that binds in the session's version.
func (c *T) Stopped(b conformance.Break) {
	c.needsPendingOrder()
	b.Law = c.binding(b.Law)
	c.T.Stopped(b)
}

func (c *T) Expect(ok bool, b conformance.Break) bool {
	if !ok {
		c.needsPendingOrder()
		c.Breaks++
	}
	return c.T.Expect(ok, b)
}

// Holds is Check with a symptom.
func (c *T) Holds(ok bool, s Symptom, law, reason, expected, seen string) bool {
	return c.Expect(ok, conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen, Symptom: s.After(c.Suspects...)})
}

// Matches is CheckEqual with a symptom.
func (c *T) Matches(s Symptom, law, reason, expected, seen string) bool {
	return c.Holds(expected == seen, s, law, reason, wire.Quoted(expected, 200), wire.Quoted(seen, 200))
}

// Carries checks the value of a header that the client sent.
func (c *T) Carries(f *wire.Frame, law, reason, name, want string) bool {
	return c.Matches(c.SentHeader(f, name, want), law, reason, want, f.Get(name))
}

// Takes waits for a frame of the client. When it does not come law is broken and the case ends; an empty law blocks.
func (c *T) Takes(p *check.Conn, law, reason, command string) *wire.Frame {
	return c.TakesSuch(p, law, reason, command, wire.Is(command))
}

func (c *T) TakesSuch(p *check.Conn, law, reason, what string, match wire.Match) *wire.Frame {
	c.Step()
	o := p.Await(match, c.Patience())
	if o.TooBig() {
		c.Unsupported("%s", o)
	}
	if o.Frame == nil {
		c.needsPendingOrder()
		c.Missed(conformance.Break{Law: law, Reason: reason, Expected: what, Seen: o.String(), Timed: o.Timed, Symptom: c.Unsent(p, what)}, o.Ended)
	}
	c.Inspect(o.Frame)
	return o.Frame
}

// Quiet watches for the quiet window and breaks law if a frame arrives that matches.
func (c *T) Quiet(p *check.Conn, s Symptom, law, reason string, match wire.Match) {
	f := p.Watch(match, c.Timing().Quiet)
	if f != nil {
		c.Inspect(f)
		s.Evidence = conformance.Escape([]byte(f.Command))
	}
	c.Holds(f == nil, s, law, reason, "no such frame", f.String())
}

// Closes waits for the client to end the connection.
func (c *T) Closes(p *check.Conn, s Symptom, law, reason string) {
	c.Expect(p.Ends(c.Timing().Close), conformance.Break{
		Law: law, Reason: reason, Expected: fmt.Sprintf("end of the connection within %v", c.Timing().Close), Seen: "connection still open",
		Timed: true, Symptom: s,
	})
}

func Misbehaves(kind conformance.SymptomKind, subject, headline string) Symptom {
	return Symptom{Kind: kind, Subject: subject, Consequence: conformance.Misbehaves, Headline: headline}
}

func LosesData(kind conformance.SymptomKind, subject, headline string) Symptom {
	return Symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}

// Accepts is the symptom of a client that takes what no correct broker sends.
func Accepts(headline string) Symptom {
	return Symptom{Kind: conformance.SymptomAccepted, Consequence: conformance.ToleratesInvalid, Headline: headline, InvalidInput: true}
}

// always marks the symptom of the plainest exchange. It takes in those of its kind and subject in the same version only, which suits
// escaping: libraries switch that by version.
func always(s Symptom) Symptom {
	s.Always = true
	return s
}

// Because returns s with a cause that other symptoms share.
func Because(cause string, s Symptom) Symptom {
	s.Cause = cause
	return s
}
