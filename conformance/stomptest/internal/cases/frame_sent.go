package cases

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A capture is everything that a target sent in a session of each kind of exchange.
type capture struct {
	frames []*wire.Frame
	peers  []*check.Conn
}

// captureSession holds a session: subscribe, get messages of several shapes, acknowledge, unsubscribe,
// disconnect; and on another connection a BEGIN that cannot be processed. It returns what the target sent.
func captureSession(s *check.T) *capture {
	c := &capture{}
	place := s.Place()
	p, sender := s.Open("a"), s.Connect("sender")
	p.Send(s.ConnectFrame(s.Version()))
	c.take(p, wire.Is("CONNECTED"), 1)
	p.Version = s.Version()
	p.Send(withReceipt(s, wire.NewFrame("SUBSCRIBE", "id", "s", "destination", place), "subscribed"))
	p.Sync()
	text := []string{"content-type", "text/plain"}
	binary := []string{"content-type", "application/octet-stream"}
	for _, f := range []*wire.Frame{
		wire.NewFrame("SEND", append(text, "destination", place)...).Carrying("plain"),
		wire.NewFrame("SEND", append(text, "destination", place)...).Carrying("two lines\r\nand 日本\n"),
		wire.NewFrame("SEND", append(binary, "destination", place)...).Carrying("with\x00NUL"),
		wire.NewFrame("SEND", "destination", place, "x:y", "a\\b:c\nd", "x-ü", "日本").With("x-last", `\n\c\\`),
	} {
		if s.Version() == "1.0" {
			f.Headers = slices.DeleteFunc(f.Headers, func(h wire.Header) bool { return strings.HasPrefix(h.Name, "x") })
		}
		sender.Send(f)
	}
	c.take(p, wire.Is("MESSAGE"), 4)
	p.Send(withReceipt(s, wire.NewFrame("UNSUBSCRIBE", "id", "s", "destination", place), `colon : backslash \`))
	p.Send(withReceipt(s, wire.NewFrame("DISCONNECT"), "bye"))
	if s.Receipts("DISCONNECT") {
		c.take(p, wire.Is("RECEIPT", "receipt-id", "bye"), 1)
	}
	q := s.Connect("b")
	refused := "BEGIN"
	if !s.Has(traits.Transactions) {
		refused = "BOGUS"
	}
	if o := q.Behind(string(q.Encode(withReceipt(s, wire.NewFrame(refused), "refused")))); o.Error != nil {
		c.frames = append(c.frames, o.Error)
	}
	c.peers = []*check.Conn{p, q}
	for _, peer := range c.peers {
		for f := range untilQuiet(peer) {
			c.frames = append(c.frames, f)
		}
	}
	return c
}

// take waits for n frames that match and keeps them with all that came before. What does not come is
// judged elsewhere.
func (c *capture) take(p *check.Conn, match wire.Match, n int) {
	for range n {
		o := p.Await(match, p.T.Timing().Reply)
		if o.Error != nil {
			c.frames = append(c.frames, o.Error)
		}
		if o.Frame == nil {
			return
		}
		c.frames = append(c.frames, o.Frame)
	}
}

// untilQuiet yields what waits in the inbox and what arrives until the quiet window passes.
func untilQuiet(p *check.Conn) func(yield func(*wire.Frame) bool) {
	return func(yield func(*wire.Frame) bool) {
		for f := p.Watch(wire.AnyFrame, p.T.Timing().Quiet); f != nil && yield(f); f = p.Watch(wire.AnyFrame, p.T.Timing().Quiet) {
		}
	}
}

// needs keeps the case from passing on a capture without a frame that it is about.
func (c *capture) needs(s *check.T, what string, match wire.Match) *capture {
	s.Control(what, func(s *check.T) {
		if !slices.ContainsFunc(c.frames, match) {
			s.Unsupported("the target sent no %s", what)
		}
	})
	return c
}

func hasHeader(name string) wire.Match {
	return func(f *wire.Frame) bool { return f.Get(name) != "" }
}

// inFrame is the When of a symptom that each completes with the frame's command.
const inFrame = "in a frame"

// each applies check to every captured frame; what it returns is a break of law. A zero symptom is taken from the frame's faults.
func (c *capture) each(s *check.T, law, reason, expected string, symptom conformance.Symptom, check func(*wire.Frame) string) {
	for _, f := range c.frames {
		s.Step()
		if seen := check(f); seen != "" {
			shown := monitor.At(cmp.Or(symptom.Evidence, conformance.Escape([]byte(f.Command))), symptom)
			if symptom.When == inFrame {
				shown = shown.For("in " + f.Command)
			}
			if symptom.Subject == "content-type" {
				shown = shown.After(s.WhatIsWrong(f, "")) // the body may be the target's own
			}
			s.Broken(conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: f.Command + ": " + seen, Symptom: cmp.Or(s.Showing(shown, f), s.Malformed(f))})
		}
	}
}

func frameServerCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/frame/server-ends-with-a-whole-frame",
			Title:    "a server that closes has finished its last frame",
			Laws:     []string{"STOMP-FRAME-001"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				for _, p := range captureSession(s).peers {
					s.Means(p.Unreadable()).Check(!p.Reader.Partial(), "STOMP-FRAME-001", "every frame that a server sends ends with a NUL", "nothing behind the last frame but EOLs",
						"connection "+p.Name+": "+wire.Quoted(string(p.Reader.Buf), 120))
				}
			}),
		},
	}
}
