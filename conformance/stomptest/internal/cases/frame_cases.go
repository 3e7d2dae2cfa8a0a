package cases

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// relayed are the options on which an experiment stands that sends a SEND and looks at its MESSAGE.
var relayed = conformance.Needs{Options: []string{traits.Delivery}}

// bytewise is relayed for experiments on how octets are cut into packets.
var bytewise = conformance.Needs{Options: []string{traits.Delivery}, Transports: []string{"tcp", "tls"}}

var (
	unknownCommand = accepts("an unknown command as a SEND")
	paddedCommand  = accepts("a command with whitespace or other bytes around it").After(unknownCommand)
	crlfBefore12   = monitor.Fault(conformance.SymptomAccepted, "CR LF", conformance.ToleratesInvalid, "Takes CR LF as a line end")
	noBlankLine    = monitor.At("SEND", accepts("a frame without the blank line after its headers"))
)

func frameCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/frame/client-commands",
			Title:    "every client command of 1.1 and 1.2 is known",
			Laws:     []string{"STOMP-FRAME-003"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Acks, traits.Nack, traits.Transactions}},
			Run:      check.Run(func(s *check.T) { commands(s, "STOMP-FRAME-003", "ACK", "NACK") }),
		},
		{
			ID:       "stomp/server/frame/client-commands-of-1.0",
			Title:    "every client command of 1.0 is known",
			Laws:     []string{"STOMP-FRAME-002"},
			Versions: traits.Only10,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Acks, traits.Transactions}},
			Run:      check.Run(func(s *check.T) { commands(s, "STOMP-FRAME-002", "ACK") }),
		},
		{
			ID:       "stomp/server/frame/no-headers",
			Title:    "a frame may have no headers at all",
			Laws:     []string{"STOMP-FRAME-015"},
			Versions: traits.AllVersions,
			Run: check.Run(func(s *check.T) {
				control := s.Connect("control")
				control.Send(wire.NewFrame("DISCONNECT", "x", "1"))
				usual := control.Watch(wire.Is("ERROR"), s.Timing().Quiet)
				p := s.Connect("a")
				p.RawString("DISCONNECT\n\n\x00")
				s.Means(refuses("DISCONNECT", "Answers a DISCONNECT without headers with ERROR"))
				p.Quiet("STOMP-FRAME-015", "a DISCONNECT without headers is whole and legal", func(f *wire.Frame) bool {
					return f.Command == "ERROR" && (usual == nil || usual.Get("message") != f.Get("message"))
				})
			}),
		},
		{
			ID:       "stomp/server/frame/crlf-lines",
			Title:    "1.2 lines may end with CR LF",
			Laws:     []string{"STOMP-FRAME-006"},
			Versions: traits.Only12,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				eols(s, "a frame with CR LF ends its lines as one with LF", func(int) string { return "\r\n" })
			}),
		},
		{
			ID:       "stomp/server/frame/mixed-eols",
			Title:    "1.2 lines may end with LF and CR LF inside one frame",
			Laws:     []string{"STOMP-FRAME-006"},
			Versions: traits.Only12,
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				eols(s, "LF and CR LF may alternate", func(i int) string { return []string{"\n", "\r\n"}[i%2] })
				eols(s, "LF and CR LF may alternate", func(i int) string { return []string{"\r\n", "\n"}[i%2] })
			}),
		},
		{
			ID:       "stomp/server/frame/cr-is-data-before-1.2",
			Title:    "before 1.2 a CR at the end of a line belongs to it",
			Laws:     []string{"STOMP-FRAME-007"},
			Versions: []string{"1.0", "1.1"},
			Needs:    relayed,
			Run: check.Run(func(s *check.T) {
				const reason = "a line ends at LF alone; the CR before it is the last octet of the value"
				r := NewRelay(s)
				r.requireHeaders()
				t := r.tryValid(r.Lines("CR before LF", "x:a\r\n"))
				if !always(s, t, "STOMP-FRAME-007", reason) {
					return
				}
				wire := string(t.Message.Raw)
				switch got, ok := t.Message.Lookup("x"); {
				case !ok && s.Version() == "1.0":
					s.Unsupported("a 1.0 header with a CR is not relayed, so that the CR cannot be looked for")
				case strings.Contains(wire, "\nx:a\r\n") && !strings.HasPrefix(wire, "MESSAGE\r"):
					// Kept: the CR stands on the line of this header alone.
				case s.Version() == "1.1" && got == `a\r`:
					// Kept as well: what it writes in place of a CR is judged by STOMP-ESC-006.
					s.Note("CR", `read as part of the value, and written as \r`)
				case got == "a":
					s.Tolerated(conformance.Break{Law: "STOMP-FRAME-007", Reason: reason, Expected: `"a\r"`, Seen: `"a"`, Symptom: t.showing(crlfBefore12.For("in STOMP " + s.Version()).After(trims))})
				default:
					s.CheckHeader(t.Message, "STOMP-FRAME-007", reason, "x", "a\r")
				}
			}),
		},
		{
			ID:       "stomp/server/ambiguity/crlf-in-connect",
			Title:    "CONNECT with CR LF, before a version is agreed",
			Laws:     []string{"STOMP-FRAME-006"},
			Versions: traits.AllVersions,
			Run: check.Run(func(s *check.T) {
				p := s.Open("a")
				lines := strings.ReplaceAll(string(s.Encode(s.ConnectFrame(s.Version()))), "\n", "\r\n")
				p.RawString(lines)
				s.Chose("STOMP-FRAME-006", "no text says how lines end before the version is known", p.Await(wire.Is("CONNECTED"), s.Timing().Reply).String())
			}),
		},
	}
}

// commands goes once through the commands of a session, each with a frame behind it that asks for a
// receipt. A command that is refused is unknown if it is refused as one that is certainly unknown; if
// not, the target has another reason, which is judged elsewhere.
func commands(s *check.T, law string, settle ...string) {
	q := s.Place()
	bodies := wire.NumberedBodies("m", len(settle))
	unknown := refusalOf("BOGUS", behind(s.Connect("unknown"), "BOGUS\n\n\x00"))
	p := s.Connect("a")
	step := func(f *wire.Frame) bool {
		o := behind(p, string(s.Encode(f)))
		if o.Frame != nil {
			return true
		}
		if refusalOf(f.Command, o) == unknown {
			s.Means(refuses(f.Command, "Does not know the command "+f.Command))
			p.Miss(law, f.Command+" is a command of "+s.Version(), "another answer than to an unknown command", o)
		}
		s.Note(f.Command, "known, and refused for a reason of its own: %s", o)
		p = s.Connect("another")
		return false
	}
	ack := "client"
	if s.Version() != "1.0" && s.Has(traits.ClientIndividual) {
		ack = "client-individual"
	}
	if step(wire.NewFrame("SUBSCRIBE", "id", "s", "destination", q, "ack", ack)) {
		p.Sync()
		sender := s.Connect("sender")
		for i, command := range settle {
			sender.Deliver(q, bodies[i])
			m := p.Await(wire.Is("MESSAGE"), s.Timing().Reply)
			if m.Frame == nil || !step(p.AckFrame(command, m.Frame)) {
				break
			}
		}
		step(wire.NewFrame("UNSUBSCRIBE", "id", "s", "destination", q))
	}
	for _, end := range []string{"COMMIT", "ABORT"} {
		tx := s.Unique("tx")
		step(wire.NewFrame("BEGIN", "transaction", tx))
		step(wire.NewFrame(end, "transaction", tx))
	}
	step(wire.NewFrame("SEND", "destination", s.Topic()).Carrying("x"))
	p.Send(wire.NewFrame("DISCONNECT"))
	s.Means(refuses("DISCONNECT", "Does not know the command DISCONNECT"))
	p.Quiet(law, "DISCONNECT is a command of "+s.Version(), func(f *wire.Frame) bool {
		return f.Command == "ERROR" && refusalOf("DISCONNECT", wire.Reply{Error: f}) == unknown
	})
}

// refusalOf names how a command was refused, without the command's own name.
func refusalOf(command string, o wire.Reply) string {
	if o.Error != nil {
		return "ERROR " + strings.ReplaceAll(o.Error.Get("message"), command, "")
	}
	return o.String()
}

// eols sends a frame whose i-th line ends with eol(i), and expects it as if all had been LF.
func eols(s *check.T, reason string, eol func(i int) string) {
	r := NewRelay(s)
	f := r.controlled(sample{
		octets: r.raw("SEND", "x:one\ny\\c:\\r\nz:\n", "b\r\n"), body: "b\r\n",
		headers: []wire.Header{{Name: "x", Value: "one"}, {Name: "y:", Value: "\r"}, {Name: "z", Value: ""}},
	})
	head, body, _ := strings.Cut(f.octets, "\n\n")
	var b strings.Builder
	for i, line := range strings.Split(head+"\n", "\n") {
		b.WriteString(line + eol(i))
	}
	p := s.Connect("sender")
	p.RawString(b.String() + body)
	m := r.gets("STOMP-FRAME-006", reason, p, f.body)
	for _, h := range f.headers {
		header(s, m, "STOMP-FRAME-006", "an EOL leaves no CR in a name or value", h.Name, h.Value)
	}
}
