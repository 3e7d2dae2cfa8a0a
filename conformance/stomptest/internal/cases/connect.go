package cases

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// rapidConnections is how often the rapid case connects: more than servers of good size hold at a time,
// so that one which forgets to give a place back is found.
const rapidConnections = 1200

func connectCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:    "stomp/server/connect/version-header",
			Title: "CONNECTED names the version of the session",
			Laws:  []string{"STOMP-CONNECT-010"},
			// It picks its own versions: one that CONNECTED does not name is not found by the probe.
			Run: check.Run(func(s *check.T) {
				judged := 0
				for _, v := range traits.Since11 {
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
			Versions: traits.Only12,
			Run:      check.Run(func(s *check.T) { stompCommand(s, "STOMP-CONNECT-004") }),
		},
		{
			ID:       "stomp/server/connect/stomp-command-in-1.1",
			Title:    "STOMP is handled like CONNECT in 1.1",
			Laws:     []string{"STOMP-CONNECT-005"},
			Versions: traits.Only11,
			Run:      check.Run(func(s *check.T) { stompCommand(s, "STOMP-CONNECT-005") }),
		},
		{
			ID:    "stomp/server/connect/wrong-passcode",
			Title: "a refused connection gets an ERROR and is closed",
			Laws:  []string{"STOMP-CONNECT-008"},
			// A server that accepts anybody has nothing to refuse.
			Versions: traits.Since11,
			Run: check.Run(func(s *check.T) {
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
					s.Means(check.NoError("a wrong passcode", o))
					p.Miss("STOMP-CONNECT-008", reason, "ERROR", o)
				}
				p.End("STOMP-CONNECT-008", "a rejected connection is closed after its ERROR")
			}),
		},
		{
			ID:       "stomp/server/connect/server-header-grammar",
			Title:    "server, if sent, is a name, an optional version and comments",
			Laws:     []string{"STOMP-CONNECT-012"},
			Versions: traits.Since11,
			Run: check.Run(func(s *check.T) {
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
			Versions: traits.Since11,
			Alone:    true,
			Run: check.Run(func(s *check.T) {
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
	}
}

// stompCommand opens one session with CONNECT and one with STOMP and compares the answers.
func stompCommand(s *check.T, law string) {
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
