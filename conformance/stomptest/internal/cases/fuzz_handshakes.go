package cases

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A handshake is an offer of versions and at most one variation, so that a refusal has one possible cause.
type handshake struct {
	Offer     []string `json:"offer,omitempty"` // empty: no accept-version
	Variation string   `json:"variation,omitempty"`
	Value     pieces   `json:"value,omitempty"` // of an unknown header
}

func drawHandshake(s *check.T, r *rand.Rand) handshake {
	h := handshake{
		Offer:     generate.UpTo(r, 3, "1.0", "1.1", "1.2", "1.1", "1.2", "1.3", "2.0"),
		Value:     generate.UpTo(r, 3, "a", ":", `\`, `\t`, `\c`, "é"),
		Variation: generate.OneOf(r, "", "", "stomp", "header", "early"),
	}
	// Repeated failures can lock an account, so the login is made up too.
	if s.Section().Login != "" && r.IntN(12) == 0 {
		h.Variation = "login"
	}
	slices.Sort(h.Offer)
	h.Offer = slices.Compact(h.Offer)
	return h
}

func (h handshake) frame(s *check.T) *wire.Frame {
	if len(h.Offer) == 0 {
		return s.ConnectFrame("").Without("accept-version")
	}
	return s.ConnectFrame(strings.Join(h.Offer, ","))
}

func checkHandshake(s *check.T, h handshake) {
	p := s.Open("a")
	p.Send(h.frame(s))
	o := p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
	h.checkVersion(p, o)
	if o.Frame == nil {
		return
	}
	p.Version = cmp.Or(o.Frame.Get("version"), "1.0")
	if v, ok := o.Frame.Lookup("server"); ok && p.Version != "1.0" {
		s.Means(monitor.BadServerHeader)
		s.Check(monitor.ServerSyntax.MatchString(v), "STOMP-CONNECT-012", "a server header begins with a name token", "name[/version] *(SP comment)", wire.Quoted(v, 80))
	}
	if h.Variation != "" {
		h.checkVariation(s, p.Version, o.Frame)
	} else if f := p.Watch(wire.Is("CONNECTED"), s.Timing().Quiet/6); f != nil {
		s.Means(monitor.SecondConnected)
		s.Check(false, "STOMP-CONNECT-007", "a session has one CONNECTED", "no such frame", f.String())
	}
}

// checkVersion judges the answer to the plain offer.
func (h handshake) checkVersion(p *check.Conn, o wire.Reply) {
	s, want := p.T, ""
	for _, v := range h.Offer {
		if slices.Contains(s.Known.Versions, v) {
			want = max(want, v)
		}
	}
	switch {
	case len(h.Offer) == 0 && o.Frame != nil:
		s.Means(monitor.NotVersion10)
		s.CheckEqual("STOMP-NEGOTIATE-002", "a client that names no version supports 1.0 only", "1.0", cmp.Or(o.Frame.Get("version"), "1.0"))
	case len(h.Offer) == 0, s.Best() == "1.0": // a refusal is allowed, and 1.0 has no negotiation
	case want != "" && o.Frame == nil:
		s.Means(refusesOffer)
		p.Miss("STOMP-NEGOTIATE-003", "an offer with a common version is accepted", "CONNECTED version:"+want, o)
	case want != "":
		s.Means(versionSymptom(o.Frame, monitor.WrongVersion))
		s.CheckEqual("STOMP-NEGOTIATE-003", "the highest common version is chosen", want, cmp.Or(o.Frame.Get("version"), "1.0"))
	case o.Frame != nil:
		s.Means(versionSymptom(o.Frame, monitor.UnofferedVersion))
		s.Check(slices.Contains(h.Offer, cmp.Or(o.Frame.Get("version"), "1.0")), "STOMP-NEGOTIATE-003", "the version chosen is one that the client listed", "ERROR", o.String())
		s.Stop()
	case o.Error != nil:
		s.Means(versionsUnlisted)
		s.Check(listsVersions(o.Error.Get("version"), s.Capabilities().Versions), "STOMP-NEGOTIATE-005",
			"the ERROR carries a version header with a comma list of supported versions", "version:"+strings.Join(s.Capabilities().Versions, ","), o.String())
		if s.Best() == "1.2" {
			p.End("STOMP-NEGOTIATE-004", "the connection is closed after the ERROR that finds no common version")
		}
	case s.Best() == "1.2":
		s.Means(check.NoError("a CONNECT without a common version", o))
		p.Miss("STOMP-NEGOTIATE-004", "a connection without a common version is refused with ERROR", "ERROR", o)
	}
}

// checkVariation varies an offer that was accepted with that version.
func (h handshake) checkVariation(s *check.T, version string, connected *wire.Frame) {
	p, f := s.Open("b"), h.frame(s)
	answer := func() wire.Reply {
		p.Send(f)
		return p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
	}
	switch {
	case h.Variation == "early":
		checkEarlySend(p)
	case h.Variation == "header":
		s.Means(decodesConnect)
		f.With("x-verbatim", "v"+h.Value.String())
		if o := answer(); o.Frame == nil {
			s.Tolerated(conformance.Break{Law: "STOMP-ESC-007", Reason: "CONNECT headers are read verbatim", Expected: "CONNECTED", Seen: o.String(), Timed: o.Timed})
		}
	case version == "1.0":
	case h.Variation == "stomp":
		s.Means(refusesSTOMP)
		law := "STOMP-CONNECT-005"
		f.Command = "STOMP"
		if version == "1.2" {
			law = "STOMP-CONNECT-004"
		}
		if o := answer(); o.Frame == nil || o.Frame.Get("version") != version {
			p.Miss(law, "a STOMP frame opens a session as a CONNECT frame does", "CONNECTED version:"+version, o)
		} else {
			s.CheckEqual(law, "both answers carry the same set of headers", names(connected), names(o.Frame))
		}
	case h.Variation == "login":
		withWrongLogin(s, f)
		if o := answer(); o.Error != nil {
			p.End("STOMP-CONNECT-008", "a rejected connection is closed after its ERROR")
		} else if o.Frame == nil {
			s.Means(check.NoError("a wrong passcode", o))
			p.Miss("STOMP-CONNECT-008", "a rejected connection is told why by an ERROR", "ERROR", o)
		} else {
			checkAcceptsAnybody(s, version, o)
		}
	}
}

// checkEarlySend sends a message before CONNECT. A broker may process it without an answer, which only a subscriber sees.
func checkEarlySend(p *check.Conn) {
	s, place := p.T, p.T.Topic()
	var witness *check.Conn
	if s.Has(traits.Delivery) {
		place, witness = s.Place(), s.Connect("witness")
		witness.Subscribe("w", place, "auto")
	}
	p.Send(withReceipt(s, wire.NewFrame("SEND", "destination", place).Carrying("early"), "early"))
	s.Means(beforeConnect)
	if !p.Quiet("STOMP-CONNECT-007", "CONNECTED comes before any RECEIPT", wire.Is("RECEIPT")) || witness == nil {
		return
	}
	// No text says what a server may not do with such a frame.
	if m := witness.Watch(wire.HasBody("early"), s.Timing().Quiet/3); m != nil {
		s.Means(beforeConnect)
		s.Tolerated(conformance.Break{Law: "STOMP-CONNECT-007", Reason: "what is sent before CONNECT is not processed", Expected: "no such frame", Seen: m.String()})
	}
}

func withWrongLogin(s *check.T, connect *wire.Frame) *wire.Frame {
	return connect.Without("login").Without("passcode").With("login", s.Unique("nobody")).With("passcode", "wrong")
}

// checkAcceptsAnybody judges a broker that has accepted a wrong login in one version. It may accept anybody, but then does so in
// every version.
func checkAcceptsAnybody(s *check.T, version string, accepted wire.Reply) {
	answer := func(connect *wire.Frame) wire.Reply {
		p := s.Open("other version")
		defer p.Close()
		p.Send(connect)
		return p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
	}
	for _, other := range s.Known.Versions {
		refuses := func() bool { return answer(withWrongLogin(s, s.ConnectFrame(other))).Error != nil }
		// The right login between two refusals shows that neither the version nor a passing limit on connections is their cause.
		if other != version && refuses() && answer(s.ConnectFrame(other)).Frame != nil && refuses() {
			s.Means(accepts("a wrong passcode"))
			s.Tolerated(conformance.Break{
				Law: "STOMP-CONNECT-008", Reason: "a login that is refused in one version is refused in all", Expected: "ERROR, as in " + other, Seen: accepted.String(),
			})
			return
		}
	}
}
