package server

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// rapidConnections is how often the rapid case connects: more than servers of good size hold at a time,
// so that one which forgets to give a place back is found.
const rapidConnections = 1200

func connectCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/connect/connected",
			Title:    "CONNECT is answered with one CONNECTED, before anything else",
			Laws:     []string{"STOMP-CONNECT-007"},
			Versions: wire.AllVersions,
			Run: wire.Run(func(s *wire.T) {
				p := s.Open("a")
				p.Send(s.ConnectFrame(s.Version()))
				s.Means(wrong(conformance.SymptomMissing, "CONNECTED", "Does not answer CONNECT with CONNECTED"))
				f := p.Expect("STOMP-CONNECT-007", "a server that accepts a connection answers CONNECT", "a frame", wire.AnyFrame)
				s.CheckEqual("STOMP-CONNECT-007", "the first frame of a session is CONNECTED", "CONNECTED", f.Command)
				s.Means(monitor.SecondConnected)
				p.Quiet("STOMP-CONNECT-007", "a session has one CONNECTED", wire.Is("CONNECTED"))
			}),
		},
		{
			ID:    "stomp/server/connect/version-header",
			Title: "CONNECTED names the version of the session",
			Laws:  []string{"STOMP-CONNECT-010"},
			// It picks its own versions: one that CONNECTED does not name is not found by the probe.
			Run: wire.Run(func(s *wire.T) {
				judged := 0
				for _, v := range wire.Since11 {
					// A 1.0 server knows nothing of accept-version. The reference is known not to be one.
					if !s.Target().Reference() && (s.Best() == "1.0" || !slices.Contains(s.Profile().Versions, v)) && !slices.Contains(s.Capabilities().Versions, v) {
						continue
					}
					judged++
					p := s.Open("offer " + v)
					p.Send(s.ConnectFrame(v))
					if o := p.Await(wire.Is("CONNECTED"), s.Timing().Reply); o.Frame != nil {
						s.Means(versionSymptom(o.Frame, monitor.WrongVersion))
						s.CheckEqual("STOMP-CONNECT-010", "CONNECTED carries the version in use, the only one offered", v, o.Frame.Get("version"))
					}
				}
				if judged == 0 {
					s.Unsupported("the target speaks 1.0 only, which has no version header")
				}
			}),
		},
		{
			ID:       "stomp/server/connect/stomp-command",
			Title:    "STOMP is handled like CONNECT",
			Laws:     []string{"STOMP-CONNECT-004"},
			Versions: wire.Only12,
			Run:      wire.Run(func(s *wire.T) { stompCommand(s, "STOMP-CONNECT-004") }),
		},
		{
			ID:       "stomp/server/connect/stomp-command-in-1.1",
			Title:    "STOMP is handled like CONNECT in 1.1",
			Laws:     []string{"STOMP-CONNECT-005"},
			Versions: wire.Only11,
			Run:      wire.Run(func(s *wire.T) { stompCommand(s, "STOMP-CONNECT-005") }),
		},
		{
			ID:       "stomp/server/connect/nothing-before-connect",
			Title:    "no MESSAGE and no RECEIPT before CONNECT has been answered",
			Laws:     []string{"STOMP-CONNECT-007"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Delivery}},
			Run: wire.Run(func(s *wire.T) {
				place := s.Place()
				witness := s.Connect("witness")
				witness.Subscribe("w", place, "auto")
				p := s.Open("a")
				p.Send(withReceipt(s, wire.NewFrame("SUBSCRIBE", "id", "1", "destination", place), "early-1"))
				p.Send(withReceipt(s, wire.NewFrame("SEND", "destination", place), "early-2").Carrying("early"))
				s.Means(beforeConnect)
				p.Quiet("STOMP-CONNECT-007", "CONNECTED comes before any RECEIPT", wire.Is("RECEIPT"))
				p.Quiet("STOMP-CONNECT-007", "CONNECTED comes before any MESSAGE", wire.Is("MESSAGE"))
				// The order of CONNECTED is that of its own connection; what else a server may not do with such frames is in no text.
				if m := witness.Watch(wire.HasBody("early"), s.Timing().Quiet); m != nil {
					s.Tolerated(conformance.Break{Law: "STOMP-CONNECT-007", Reason: "what is sent before CONNECT is not processed", Expected: "no such frame", Seen: m.String()})
				}
			}),
		},
		{
			ID:    "stomp/server/connect/wrong-passcode",
			Title: "a refused connection gets an ERROR and is closed",
			Laws:  []string{"STOMP-CONNECT-008"},
			// A server that accepts anybody has nothing to refuse.
			Versions: wire.Since11,
			Run: wire.Run(func(s *wire.T) {
				if s.Section().Login == "" {
					s.NotSetUp("the profile names no login: the target may accept anybody")
				}
				p := s.Open("a")
				p.Send(s.ConnectFrame(s.Version()).Without("passcode").With("passcode", s.Unique("wrong")))
				const reason = "a rejected connection is told why by an ERROR"
				o := p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
				if o.Frame != nil {
					s.Means(accepts("a wrong passcode"))
					optional(s, conformance.Break{Law: "STOMP-CONNECT-008", Reason: "a wrong passcode is refused", Expected: "ERROR", Seen: o.String()})
					return
				}
				if o.Error == nil {
					s.Means(wire.NoError("a wrong passcode", o))
					p.Miss("STOMP-CONNECT-008", reason, "ERROR", o)
				}
				p.End("STOMP-CONNECT-008", "a rejected connection is closed after its ERROR")
			}),
		},
		{
			ID:       "stomp/server/connect/session-is-unique",
			Title:    "session, if sent, differs between connections",
			Laws:     []string{"STOMP-CONNECT-011"},
			Versions: wire.AllVersions,
			Run: wire.Run(func(s *wire.T) {
				session := func(name string) string {
					p := s.Open(name)
					p.Send(s.ConnectFrame(s.Version()))
					return p.Expect("", "the connection is accepted", "CONNECTED", wire.Is("CONNECTED")).Get("session")
				}
				a, b := session("a"), session("b")
				s.Note("session header", "%q and %q", a, b)
				if a == "" && b == "" {
					s.Unsupported("the target sends no session header, which is optional")
				}
				s.Means(monitor.At("session:", wrong(conformance.SymptomDuplicate, "session", "Gives different connections the same session header")))
				s.Check(a == "" || a != b, "STOMP-CONNECT-011", "a session id is unique to its session", "two values", fmt.Sprintf("%q twice", a))
			}),
		},
		{
			ID:       "stomp/server/connect/server-header-grammar",
			Title:    "server, if sent, is a name, an optional version and comments",
			Laws:     []string{"STOMP-CONNECT-012"},
			Versions: wire.Since11,
			Run: wire.Run(func(s *wire.T) {
				p := s.Open("a")
				p.Send(s.ConnectFrame(s.Version()))
				f := p.Expect("", "the connection is accepted", "CONNECTED", wire.Is("CONNECTED"))
				v, ok := f.Lookup("server")
				s.Note("server header", "%q", v)
				if !ok {
					s.Unsupported("the target sends no server header, which is optional")
				}
				s.Means(monitor.BadServerHeader)
				s.Check(monitor.ServerSyntax.MatchString(v), "STOMP-CONNECT-012",
					"a server header begins with a name token, then an optional /version, then comments behind spaces",
					"name[/version] *(SP comment)", fmt.Sprintf("%q", v))
			}),
		},
		{
			ID:       "stomp/server/connect/rapid-connections",
			Title:    "clients may connect and disconnect rapidly",
			Laws:     []string{"STOMP-CONNECT-013", "STOMP-DISCONNECT-004"},
			Versions: wire.Since11,
			Alone:    true,
			Run: wire.Run(func(s *wire.T) {
				s.Means(stopsServing("many connections in quick succession"))
				enough := time.Now().Add(s.Deadline() / 2)
				for i := 0; i < rapidConnections && time.Now().Before(enough); i++ {
					p, err := s.TryDial("rapid")
					if err != nil {
						s.Stopped(conformance.Break{
							Law: "STOMP-CONNECT-013", Reason: "clients that connect and disconnect rapidly are served",
							Expected: fmt.Sprint(rapidConnections, " connections one after the other"), Seen: fmt.Sprintf("connection %d: %v", i+1, err), Timed: true,
						})
					}
					peer := s.Wrap("rapid", p)
					if i%10 != 0 {
						peer.Send(s.ConnectFrame(s.Version()))
						peer.Expect("STOMP-CONNECT-013", "clients that connect and disconnect rapidly are served", "CONNECTED", wire.Is("CONNECTED"))
					}
					peer.Close()
				}
				p := s.Open("after")
				p.Send(s.ConnectFrame(s.Version()))
				p.Expect("STOMP-DISCONNECT-004", "the server goes on serving after abrupt closes", "CONNECTED", wire.Is("CONNECTED"))
			}),
		},
		{
			ID:       "stomp/server/connect/verbatim-headers",
			Title:    "CONNECT headers are read verbatim: a backslash in an unknown header is no escape",
			Laws:     []string{"STOMP-ESC-007"},
			Versions: wire.Since11,
			Run: wire.Run(func(s *wire.T) {
				// The texts keep who writes CONNECT from escaping; that who reads it must not decode is read into them.
				verbatim(s, "STOMP-ESC-007", s.Tolerated, "octets of a CONNECT header are ordinary, never an escape error", s.ConnectFrame(s.Version()))
			}),
		},
		{
			ID:       "stomp/server/connect/verbatim-headers-in-1.0",
			Title:    "a backslash in a header of a 1.0 CONNECT is no escape",
			Laws:     []string{"STOMP-ESC-010"},
			Versions: wire.Only10,
			Run: wire.Run(func(s *wire.T) {
				const reason = "a backslash is an ordinary octet of a 1.0 header, in CONNECT too"
				verbatim(s, "STOMP-ESC-010", s.Broken, reason, s.ConnectFrame("1.0"))
				old := s.ConnectFrame("1.0")
				old.Headers = slices.DeleteFunc(old.Headers, func(h wire.Header) bool { return h.Name == "accept-version" })
				p := s.Open("plain")
				p.Send(old)
				if o := p.Await(wire.Is("CONNECTED"), s.Timing().Reply); o.Frame == nil {
					s.Note("without accept-version", "no session whatever its headers: %s", o)
					return
				}
				verbatim(s, "STOMP-ESC-010", s.Broken, reason, old)
			}),
		},
		{
			ID:       "stomp/server/ambiguity/connect-host-unknown",
			Title:    "CONNECT with a host that nobody serves",
			Laws:     []string{"STOMP-CONNECT-009"},
			Versions: wire.Since11,
			Run: wire.Run(func(s *wire.T) {
				p := s.Open("a")
				f := s.ConnectFrame(s.Version()).Without("host").With("host", "no-such-host.invalid")
				choice(s, p, f, "STOMP-CONNECT-009", "an unknown virtual host may be refused or served by a default")
			}),
		},
		{
			ID:       "stomp/server/ambiguity/connect-without-host",
			Title:    "CONNECT without the host that 1.1 and 1.2 require of clients",
			Laws:     []string{"STOMP-CONNECT-001"},
			Versions: wire.Since11,
			Run: wire.Run(func(s *wire.T) {
				choice(s, s.Open("a"), s.ConnectFrame(s.Version()).Without("host"), "STOMP-CONNECT-001",
					"host is required of the client; no text says what a server does without it")
			}),
		},
		{
			ID:       "stomp/server/ambiguity/connect-with-receipt",
			Title:    "CONNECT that asks for a receipt",
			Laws:     []string{"STOMP-CONNECT-003"},
			Versions: wire.AllVersions,
			Needs:    conformance.Needs{Options: []string{wire.Receipts}},
			Run: wire.Run(func(s *wire.T) {
				p := s.Open("a")
				p.Send(s.ConnectFrame(s.Version(), "receipt", "c1"))
				o := p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
				seen := o.Kind()
				if o.Frame != nil && o.Frame.Get("receipt-id") != "" {
					seen += " with receipt-id"
				}
				if p.Watch(wire.Is("RECEIPT"), s.Timing().Quiet) != nil {
					seen += ", then RECEIPT"
				}
				s.Chose("STOMP-CONNECT-003", "only frames other than CONNECT may ask for a receipt; the reaction is not defined", seen)
			}),
		},
		{
			ID:       "stomp/server/ambiguity/second-connect",
			Title:    "CONNECT inside a session",
			Laws:     []string{"STOMP-CONNECT-007"},
			Versions: wire.AllVersions,
			Run: wire.Run(func(s *wire.T) {
				p := s.Connect("a")
				p.Send(s.ConnectFrame(s.Version()))
				o := p.Await(wire.AnyFrame, s.Timing().Reply)
				s.RecordAnswer("STOMP-CONNECT-007", "no text says what a second CONNECT does", o)
			}),
		},
		{
			ID:       "stomp/server/ambiguity/eol-before-connect",
			Title:    "EOLs before the first frame",
			Laws:     []string{"STOMP-FRAME-011"},
			Versions: wire.AllVersions,
			Run: wire.Run(func(s *wire.T) {
				p := s.Open("a")
				p.RawString("\n\n")
				choice(s, p, s.ConnectFrame(s.Version()), "STOMP-FRAME-011", "the grammar has EOLs only behind a frame")
			}),
		},
	}
}

// verbatim opens sessions by f, each with a header more that would hold an escape if it were no CONNECT; judge is
// Broken or tolerated.
func verbatim(s *wire.T, law string, judge func(conformance.Break), reason string, f *wire.Frame) {
	connect := func(value string) (*wire.Conn, wire.Reply) {
		p, with := s.Open("verbatim"), *f
		with.Headers = append(slices.Clone(f.Headers), wire.Header{Name: "x-verbatim", Value: value})
		p.Send(&with)
		return p, p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
	}
	if _, o := connect("ab"); o.Frame == nil {
		s.Unsupported("a CONNECT with an unknown header is refused whatever its value: %s", o)
	}
	// Each value has one kind of character that an escaped header could not have, so that a refusal names its cause.
	for _, value := range []string{`a\tb`, `v\`, `a\\b`, "b:c"} {
		symptom := decodesConnect
		if strings.Contains(value, ":") {
			symptom = refusesColonInConnect
		}
		s.Step()
		p, o := connect(value)
		switch {
		case o.Frame != nil:
		case o.Ended == conformance.Reset || o.Ended == conformance.Broken:
			s.Inconclusive("%s: the connection was reset, which may have swallowed the CONNECTED", reason)
		default:
			judge(conformance.Break{Law: law, Reason: reason, Expected: value + ": CONNECTED", Seen: value + ": " + o.String(), Timed: o.Timed, Symptom: p.Showing(symptom)})
		}
		p.Close()
	}
}

// stompCommand opens one session with CONNECT and one with STOMP and compares the answers.
func stompCommand(s *wire.T, law string) {
	answer := func(name, command string) wire.Reply {
		p := s.Open(name)
		f := s.ConnectFrame(s.Version())
		f.Command = command
		p.Send(f)
		return p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
	}
	connect, stomp := answer("a", "CONNECT"), answer("b", "STOMP")
	if connect.Frame == nil {
		s.Blocked("stomp/server/connect/connected", "CONNECT is answered with %s", connect)
	}
	s.Means(refusesSTOMP)
	const reason = "a STOMP frame opens a session as a CONNECT frame does"
	if stomp.Frame == nil {
		s.Stopped(conformance.Break{Law: law, Reason: reason, Expected: connect.String(), Seen: stomp.String(), Timed: stomp.Timed})
	}
	s.CheckEqual(law, reason, connect.Frame.Get("version"), stomp.Frame.Get("version"))
	s.CheckEqual(law, "both answers carry the same set of headers", names(connect.Frame), names(stomp.Frame))
}

// choice sends a frame that opens a session or not, as the target chooses, and records which.
func choice(s *wire.T, p *wire.Conn, f *wire.Frame, law, reason string) {
	p.Send(f)
	o := p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
	s.RecordAnswer(law, reason, o)
}
