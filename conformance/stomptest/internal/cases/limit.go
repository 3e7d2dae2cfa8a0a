package cases

import (
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func limitCases() []conformance.Case {
	return []conformance.Case{
		oversizeCase("stomp/server/limit/16-mib-header-line", "a header line of 16 MiB is taken, or refused with ERROR and close", oversize{
			what: "a header line of 16 MiB", head: func(s *check.T, _ int) string { return sendTo(s, s.Topic()) + "x:" },
			piece: strings.Repeat("a", 64<<10), pieces: 256, tail: "\n\nx\x00", headers: true,
		}),
		oversizeCase("stomp/server/limit/16-mib-command-line", "a command line of 16 MiB without an end is refused with ERROR and close", oversize{
			what: "a command line of 16 MiB", head: func(*check.T, int) string { return "" },
			piece: strings.Repeat("SEND", 16<<10), pieces: 256, tail: "\n\n\x00", nonsense: true,
		}, "STOMP-FRAME-026"),
		oversizeCase("stomp/server/limit/100000-headers", "100000 headers are taken, or refused with ERROR and close", oversize{
			what: "100000 headers", head: func(s *check.T, _ int) string { return sendTo(s, s.Topic()) },
			piece: strings.Repeat("x:abcdefgh\n", 1000), pieces: 100, tail: "\nx\x00", headers: true,
		}),
		oversizeCase("stomp/server/limit/20-mib-body", "a body of 20 MiB is taken, or refused with ERROR and close", oversize{
			what: "an uncounted body of 20 MiB", head: func(s *check.T, _ int) string { return sendTo(s, s.Topic()) + "\n" },
			piece: strings.Repeat("b", 64<<10), pieces: 320, tail: "\x00",
		}),
		oversizeCase("stomp/server/limit/20-mib-counted-body", "a counted body of 20 MiB is taken, or refused with ERROR and close", oversize{
			what: "a counted body of 20 MiB", head: func(s *check.T, n int) string { return countedSend(s.Topic())(s, n) },
			piece: strings.Repeat("b", 64<<10), pieces: 320, tail: "\x00",
		}),
		{
			ID:       "stomp/server/limit/1-mib-body",
			Title:    "a body of 1 MiB arrives as it was sent, or is refused with ERROR and close",
			Laws:     []string{"STOMP-SEND-004", "STOMP-LIMIT-019"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Alone:    true,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				p := s.Connect("sender")
				piece := strings.Repeat("0123456789abcdef", 4<<10)
				body := strings.Repeat(piece, 16)
				o := behind(p, string(p.Encode(wire.NewFrame("SEND", "destination", r.place).Carrying(body))))
				if o.Frame == nil {
					v := oversize{what: "a body of 1 MiB", head: countedSend(r.place), piece: piece, tail: "\x00"}
					v.refused(p, 16, o, func() *check.Conn { return s.Connect("slow-sender") })
					s.Untested("STOMP-SEND-004")
					return
				}
				m := r.witness.Await(wire.Is("MESSAGE"), s.Timing().Reply)
				if m.Frame == nil {
					s.Means(r.witness.WhyMissed())
				}
				s.CheckFrame(m.Frame, "", m.Frame != nil && string(m.Frame.Body) == body, "STOMP-SEND-004", "a body that was taken is conveyed octet for octet", "MESSAGE with the body of 1 MiB", m.String())
			}),
		},
	}
}

// largePatience is how many times longer than for the end of a connection we wait for what a frame of many megabytes comes to: a
// parser at its work on a busy machine is slow and not silent.
const largePatience = 4

func oversizeCase(id, title string, v oversize, more ...string) conformance.Case {
	return conformance.Case{
		ID: id, Title: title, Versions: traits.Since11, Laws: append([]string{"STOMP-LIMIT-019", "STOMP-DISCONNECT-004"}, more...),
		Needs: conformance.Needs{Options: []string{traits.ByteStream}}, Alone: true, Run: check.Run(v.judge),
	}
}

// An oversize is a frame that grows until the target refuses it.
type oversize struct {
	what     string
	head     func(s *check.T, octets int) string // what comes before so many octets of pieces
	piece    string
	pieces   int // at most
	tail     string
	headers  bool // it grows in headers that the target does not know
	nonsense bool // the frame is to be refused whatever its size
}

// sendTo returns the first lines of a SEND.
func sendTo(s *check.T, destination string) string {
	return "SEND\n" + s.Lines("SEND", destination)
}

// countedSend returns the head of a SEND with a content-length.
func countedSend(destination string) func(*check.T, int) string {
	return func(s *check.T, octets int) string {
		return fmt.Sprintf("%scontent-length:%d\n\n", sendTo(s, destination), octets)
	}
}

// send writes the frame with so many pieces. With a pause behind each piece, it stops where the target refuses.
func (v oversize) send(p *check.Conn, pieces int, pause time.Duration) wire.Reply {
	p.RawString(v.head(p.T, pieces*len(v.piece)))
	for range pieces {
		if _, err := p.Unmonitored().Write([]byte(v.piece)); err != nil {
			break
		}
		if pause > 0 {
			if o := p.Await(wire.Is("RECEIPT"), pause); !o.Timed {
				return o
			}
		}
	}
	return p.Behind(v.tail)
}

// judge sends the frame, each time four times larger, and judges by STOMP-LIMIT-019 what comes of it;
// then the target must serve others. It stops where the target refuses, and before a step that would
// keep it busy for longer than the deadline of an answer: slowness is no break.
func (v oversize) judge(s *check.T) {
	if v.headers {
		s.Control("unknown headers", func(s *check.T) {
			delivers(s)
			takesUnknownHeaders(s)
		})
	}
	for share := 64; share > 0; share /= 4 {
		pieces := max(1, v.pieces/share)
		p := s.Connect("sender")
		start := time.Now()
		s.Step()
		o := v.send(p, pieces, 0)
		if o.Timed {
			o = p.Await(wire.Is("RECEIPT"), largePatience*max(s.Timing().Close, s.Timing().Reply))
		}
		took := time.Since(start)
		s.Note(fmt.Sprintf("%d octets", pieces*len(v.piece)), "%s after %d ms", o, took.Milliseconds())
		if o.Error != nil && v.nonsense {
			break
		}
		// An unknown command may be refused without a word whatever its size, so that no limit need have been met. The
		// reference has one, and tells of it.
		if o.Ended == conformance.EOF && v.nonsense && !s.Target().Reference() {
			s.Chose("STOMP-FRAME-026", "a server may answer an unknown command with ERROR, or not at all", v.what+": "+o.String())
			break
		}
		if o.Frame == nil {
			v.refused(p, pieces, o, func() *check.Conn { return stillConnects(s, "slow-sender", v.what) })
			break
		}
		p.Close()
		if share > 1 && took > s.Timing().Reply/4 {
			s.Note("left out", "what is larger, since %d octets took %d ms", pieces*len(v.piece), took.Milliseconds())
			s.Untested("STOMP-LIMIT-019")
			break
		}
	}
	serves(s, v.what)
}

// withReset corrects an orderly end that was a reset. A reset is reported once, and a write may have got that report.
func withReset(p *check.Conn, o wire.Reply) wire.Reply {
	if o.Ended == conformance.EOF && !o.TooBig() {
		if _, err := p.Socket.Write([]byte("\n")); err != nil {
			o.Ended = conformance.Reset
		}
	}
	return o
}

// refused judges how the frame with so many pieces was refused.
func (v oversize) refused(p *check.Conn, pieces int, o wire.Reply, reconnect func() *check.Conn) {
	s := p.T
	o = withReset(p, o)
	if o.Error == nil && !o.Timed && !v.nonsense && !p.Socket.OverWebSocket() {
		needsSplitFrames(reconnect())
	}
	// A target that closes with unread input resets the connection, and whether it has any is chance. Sent slowly, the frame leaves none.
	// Over WebSocket the pieces would be messages, which is another input.
	for try := 0; try < 2 && o.Ended == conformance.Reset && !p.Socket.OverWebSocket(); try++ {
		slow := reconnect()
		again := withReset(slow, v.send(slow, pieces, min(30*time.Millisecond, s.Timing().Case/5/time.Duration(pieces))))
		s.Note("sent slowly", "%s", again)
		if again.Error != nil || again.Ended == conformance.EOF {
			p, o = slow, again
		} else if again.Ended != conformance.Reset {
			break
		}
	}
	refusedForSize(s, p, v.what, o)
}

// needsSplitFrames ends the case if the target also drops a small frame in two reads, since then its size was not the cause.
func needsSplitFrames(p *check.Conn) {
	defer p.Close()
	p.Unmonitored() // the cases about splits report it
	p.Apart([]byte(sendTo(p.T, p.T.Sink())))
	if o := p.Behind("\nx\x00"); o.Ended != conformance.Open {
		p.T.Blocked("stomp/server/frame/every-two-way-split", "a small frame in two reads also ends the connection")
	}
}

func refusedForSize(s *check.T, p *check.Conn, what string, o wire.Reply) {
	const law = "STOMP-LIMIT-019"
	switch {
	case o.Error != nil:
		p.End(law, "the ERROR for a limit is followed by the end of the connection")
	case o.TooBig():
		s.Chose(law, "the WebSocket has a size limit of its own", what+": "+o.String())
	case o.Ended == conformance.EOF || o.Timed:
		s.Broken(conformance.Break{
			Law: law, Reason: "a server that limits the size of frames says so by ERROR and closes", Expected: what + ": RECEIPT, or ERROR", Seen: what + ": " + o.String(), Timed: o.Timed,
			Symptom: overLimit(what, o),
		})
	default:
		s.Chose(law, "a reset may have swallowed the ERROR", what+": "+o.String())
	}
}

func overLimit(what string, o wire.Reply) conformance.Symptom {
	if o.Timed {
		return wrong(conformance.SymptomMissing, judge.SizeLimit, "Neither processes nor refuses a very large frame").For("("+what+")").After(monitor.PackedFrames, monitor.SplitFrames)
	}
	return wrong(conformance.SymptomCloses, judge.SizeLimit, "Drops the connection at a size limit without an ERROR").For("("+what+")").After(monitor.NoErrorAtAll, monitor.SplitFrames)
}
