package cases

import (
	"iter"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// offence is one frame or octet sequence that no version allows.
type offence struct {
	name   string
	octets func(s *check.T) []byte
}

var offences = []offence{
	{"an undefined escape", func(s *check.T) []byte {
		return []byte("SEND\ndestination:" + wire.Escape(s.Topic(), s.Version()) + "\nx:a\\tb\n\n\x00")
	}},
	{"a SEND without destination", func(s *check.T) []byte { return s.Encode(wire.NewFrame("SEND").Carrying("x")) }},
	{"an unknown command", func(s *check.T) []byte { return s.Encode(wire.NewFrame("BOGUS", "destination", s.Topic())) }},
	{"a SUBSCRIBE without id and destination", func(s *check.T) []byte { return s.Encode(wire.NewFrame("SUBSCRIBE")) }},
	{"a COMMIT of an unknown transaction", func(s *check.T) []byte {
		return s.Encode(wire.NewFrame("COMMIT", "transaction", s.Unique("tx")))
	}},
}

// offend commits each offence on a connection of its own, all at once, so that their deadlines run together.
func offend(s *check.T) iter.Seq2[offence, *check.Conn] {
	conns := make([]*check.Conn, len(offences))
	for i, o := range offences {
		if octets := o.octets(s); mayUse(s, string(octets)) {
			conns[i] = s.Connect(o.name)
			conns[i].Raw(octets)
			conns[i].Opened = time.Now()
		}
	}
	return func(yield func(offence, *check.Conn) bool) {
		for i, p := range conns {
			if p != nil && !yield(offences[i], p) {
				return
			}
		}
	}
}

func awaitError(p *check.Conn) wire.Reply {
	return p.Await(wire.Is("ERROR"), max(0, p.T.Timing().Reply-time.Since(p.Opened)))
}

func errorCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/error/closes-the-connection",
			Title:    "after an ERROR no frame follows and the connection ends",
			Laws:     []string{"STOMP-ERROR-001"},
			Versions: traits.Only12,
			Run: check.Run(func(s *check.T) {
				answered := 0
				for o, p := range offend(s) {
					if out := awaitError(p); out.Frame == nil {
						s.Note(o.name, "no ERROR: %s", out)
						continue
					}
					answered++
					p.End("STOMP-ERROR-001", "the connection is closed after the ERROR that answers "+o.name)
					if late := p.Drain(wire.AnyFrame); len(late) > 0 {
						s.Means(p.Showing(monitor.At(late[0].Command, monitor.FramesAfterError)))
						s.Check(false, "STOMP-ERROR-001", "no frame follows the ERROR that answers "+o.name, "nothing", late[0].String())
					}
				}
				if answered == 0 {
					s.Blocked("stomp/server/send/destination-is-required", "none of %d offences was answered with ERROR", len(offences))
				}
			}),
		},
		{
			ID:       "stomp/server/error/describes-the-problem",
			Title:    "ERROR has a message header with a short description",
			Laws:     []string{"STOMP-ERROR-003"},
			Versions: traits.AllVersions,
			Run: check.Run(func(s *check.T) {
				answered := 0
				for o, p := range offend(s) {
					out := awaitError(p)
					if out.Frame == nil {
						s.Note(o.name, "no ERROR: %s", out)
						continue
					}
					answered++
					s.Note(o.name, "message:%q", out.Frame.Get("message"))
					s.Means(p.Showing(monitor.ErrorLacksMessage)).Check(out.Frame.Get("message") != "", "STOMP-ERROR-003", "the ERROR that answers "+o.name+" describes the problem in a message header",
						"a non-empty message header", out.Frame.String())
				}
				if answered == 0 {
					s.Unsupported("none of %d offences was answered with ERROR", len(offences))
				}
			}),
		},
	}
}
