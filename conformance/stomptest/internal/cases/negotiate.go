package cases

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// names returns the header names of a frame in a fixed order.
func names(f *wire.Frame) string {
	var out []string
	for _, h := range f.Headers {
		out = append(out, h.Name)
	}
	slices.Sort(out)
	return strings.Join(slices.Compact(out), " ")
}

func negotiateCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:    "stomp/server/negotiate/single-version",
			Title: "a version that is offered alone is used, or the connection refused",
			Laws:  []string{"STOMP-NEGOTIATE-003"},
			Run: check.Run(func(s *check.T) {
				for _, v := range traits.AllVersions {
					negotiated(s, v)
				}
			}),
		},
		{
			ID:    "stomp/server/negotiate/highest-common-version",
			Title: "the highest version that both sides have is chosen",
			Laws:  []string{"STOMP-NEGOTIATE-003"},
			Run: check.Run(func(s *check.T) {
				for _, offer := range []string{"1.0,1.1,1.2", "1.0,1.1", "1.1,1.2", "1.0,1.2"} {
					negotiated(s, offer)
				}
			}),
		},
		{
			ID:    "stomp/server/negotiate/unknown-versions-are-passed-over",
			Title: "versions that the server does not have do not disturb those it has",
			Laws:  []string{"STOMP-NEGOTIATE-003"},
			Run: check.Run(func(s *check.T) {
				for _, offer := range []string{"1.0,1.1,2.0", "1.2,9.9", "1.0,1.1,1.2,1.3,2.0"} {
					negotiated(s, offer)
				}
			}),
		},
		{
			ID:    "stomp/server/negotiate/missing-accept-version-is-1.0",
			Title: "without accept-version the session is 1.0, or refused",
			Laws:  []string{"STOMP-NEGOTIATE-002"},
			Run: check.Run(func(s *check.T) {
				p := s.Open("a")
				p.Send(s.ConnectFrame("").Without("accept-version"))
				const reason = "a client that names no version supports 1.0 only"
				o := p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
				switch {
				case o.Frame != nil:
					v, ok := o.Frame.Lookup("version")
					s.Means(monitor.NotVersion10).Check(!ok || v == "1.0", "STOMP-NEGOTIATE-002", reason, "CONNECTED without version or with version:1.0", o.String())
					if s.Has(traits.Delivery) {
						speaks10(p)
					}
				case o.Timed:
					s.Means(refuses("CONNECT", "Does not answer a CONNECT without accept-version"))
					p.Miss("STOMP-NEGOTIATE-002", reason, "CONNECTED or ERROR", o)
				}
			}),
		},
		{
			ID:    "stomp/server/negotiate/no-common-version",
			Title: "without a common version a 1.2 server sends ERROR and closes",
			Laws:  []string{"STOMP-NEGOTIATE-004"},
			Run: check.Run(func(s *check.T) {
				if s.Best() != "1.2" {
					s.Unsupported("the target does not speak 1.2, the version that this law is about")
				}
				p := s.Open("a")
				p.Send(s.ConnectFrame("9.9"))
				refusedVersion(p, "STOMP-NEGOTIATE-004")
				p.End("STOMP-NEGOTIATE-004", "the connection is closed after the ERROR that finds no common version")
			}),
		},
		{
			ID:    "stomp/server/negotiate/no-common-version-lists-versions",
			Title: "the ERROR without a common version lists the versions that the server has",
			Laws:  []string{"STOMP-NEGOTIATE-005"},
			Run: check.Run(func(s *check.T) {
				needsNegotiation(s)
				p := s.Open("a")
				p.Send(s.ConnectFrame("9.9"))
				f := refusedVersion(p, "STOMP-NEGOTIATE-005")
				v := f.Get("version")
				s.Means(versionsUnlisted).Check(listsVersions(v, s.Capabilities().Versions), "STOMP-NEGOTIATE-005",
					"the ERROR carries a version header with a comma list of supported versions",
					"version:"+strings.Join(s.Capabilities().Versions, ","), fmt.Sprintf("version:%q", v))
				if len(f.Body) > 0 {
					ct := f.Get("content-type")
					s.Means(monitor.At("ERROR", wrong(conformance.SymptomMissing, "content-type", "The ERROR for an unsupported version has a body that is not text/plain")).After(untyped, monitor.BadContentType))
					s.Check(strings.HasPrefix(ct, "text/plain"), "STOMP-NEGOTIATE-005", "the explanation is text/plain", "content-type:text/plain", fmt.Sprintf("content-type:%q", ct))
				}
			}),
		},
		{
			ID:       "stomp/server/negotiate/rules-switch-inside-one-packet",
			Title:    "frames in the packet of CONNECT are read by the negotiated version",
			Laws:     []string{"STOMP-NEGOTIATE-006"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}, Transports: []string{"tcp", "tls"}},
			Run: check.Run(func(s *check.T) {
				place := s.Place()
				witness := s.Connect("witness")
				witness.Subscribe("w", place, "auto")
				p := s.Open("a")
				send := "SEND\n" + s.Lines("SEND", place) + "x:a\\\\b\n\nswitched\x00"
				p.Raw(append(s.Encode(s.ConnectFrame(s.Version())), send...))
				m := witness.MessageOf("STOMP-NEGOTIATE-006", "a frame behind CONNECT in the same packet is processed", "switched")
				want := `a\b`
				if s.Version() == "1.0" {
					want = `a\\b`
				}
				if m.Get("x") != want && !NewRelay(s).passes("x", want) {
					s.Note("control", "the header is not relayed as sent in a packet of its own either")
					return
				}
				s.CheckHeader(m, "STOMP-NEGOTIATE-006", "octets behind the handshake are read by the rules of the session's version", "x", want)
			}),
		},
	}
}

// speaks10 checks that a session works by a rule that 1.0 alone has: SUBSCRIBE needs no id.
func speaks10(p *check.Conn) {
	place := p.T.Place()
	p.Version = "1.0"
	p.T.Means(monitor.NotVersion10)
	p.Send(wire.NewFrame("SUBSCRIBE", "destination", place))
	p.SyncUnder("STOMP-NEGOTIATE-002", "the session is a 1.0 session, in which SUBSCRIBE needs no id")
	other := p.T.ConnectAs("producer", p.T.Best())
	other.Send(wire.NewFrame("SEND", "destination", place).Carrying("by the rules of 1.0"))
	p.MessageOf("STOMP-NEGOTIATE-002", "the session is a 1.0 session, in which a subscription without id works", "by the rules of 1.0")
}

// needsNegotiation ends the case where the target speaks 1.0 only: accept-version is nothing to it, and it
// acknowledges every CONNECT.
func needsNegotiation(s *check.T) {
	if s.Best() == "1.0" {
		s.Unsupported("the target speaks 1.0 only, which has no negotiation")
	}
}

// negotiated offers versions and checks the choice against what the target was found to speak.
func negotiated(s *check.T, offer string) {
	needsNegotiation(s)
	var want string
	listed := strings.Split(offer, ",")
	for _, v := range listed {
		if slices.Contains(s.Known.Versions, v) {
			want = max(want, v)
		}
	}
	p := s.Open("offer-" + offer)
	p.Send(s.ConnectFrame(offer))
	s.Step()
	o := p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
	if o.Frame == nil {
		if o.Timed || want != "" {
			s.Means(refusesOffer)
			p.Miss("STOMP-NEGOTIATE-003", "an offer of "+offer+" is answered", "CONNECTED version:"+want, o)
		}
		return
	}
	got := o.Frame.Get("version")
	if got == "" {
		got = "1.0"
	}
	if want == "" {
		s.Means(versionSymptom(o.Frame, monitor.UnofferedVersion)).Check(slices.Contains(listed, got), "STOMP-NEGOTIATE-003", "the version chosen is one that the client listed", "ERROR, or a version out of "+offer, "version "+got)
		return
	}
	s.Means(versionSymptom(o.Frame, monitor.WrongVersion)).CheckEqual("STOMP-NEGOTIATE-003", "the highest common version of "+offer+" is chosen", want, got)
}

// versionSymptom returns s, unless CONNECTED names no version at all.
func versionSymptom(connected *wire.Frame, s conformance.Symptom) conformance.Symptom {
	if connected.Get("version") == "" {
		return monitor.Lacks("CONNECTED", "version")
	}
	return s
}

var refusesOffer = monitor.At("accept-version:", refuses("accept-version", "Refuses a CONNECT whose accept-version lists a version that it supports among others"))

// refusedVersion waits for the ERROR that says there is no common version.
func refusedVersion(p *check.Conn, law string) *wire.Frame {
	const reason = "a connection without a common version is refused with ERROR"
	o := p.Await(wire.Is("CONNECTED"), p.T.Timing().Reply)
	if o.Frame != nil {
		p.T.Stopped(conformance.Break{Law: law, Reason: reason, Expected: "ERROR", Seen: o.String(), Symptom: versionSymptom(o.Frame, monitor.UnofferedVersion)})
	}
	if o.Error == nil {
		p.T.Means(p.Showing(check.NoError("a CONNECT without a common version", o)))
		p.Miss(law, reason, "ERROR", o)
	}
	return o.Error
}

// listsVersions reports whether v is a comma list that holds every version of have.
func listsVersions(v string, have []string) bool {
	list := strings.Split(v, ",")
	for i := range list {
		list[i] = strings.TrimSpace(list[i])
	}
	for _, h := range have {
		if !slices.Contains(list, h) {
			return false
		}
	}
	return true
}
