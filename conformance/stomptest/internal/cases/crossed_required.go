package cases

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A ClientFrame is a command with the way to a valid frame of it.
type ClientFrame struct {
	Command string
	needs   []string
	// Valid prepares the session, and returns a frame that has only its required headers.
	Valid func(p *check.Conn) *wire.Frame
}

func endingTransaction(command string) func(*check.Conn) *wire.Frame {
	return func(p *check.Conn) *wire.Frame {
		tx := p.T.Unique("tx")
		p.Send(wire.NewFrame("BEGIN", "transaction", tx))
		return wire.NewFrame(command, "transaction", tx)
	}
}

func settling(command string) func(*check.Conn) *wire.Frame {
	return func(p *check.Conn) *wire.Frame {
		s, place := p.T, p.T.Place()
		p.Subscribe(s.Unique("s"), place, "client")
		producer := s.Connect("producer")
		defer producer.Close()
		producer.Deliver(place, "m")
		return p.AckFrame(command, p.Expect("", "the message arrives", "MESSAGE", wire.Is("MESSAGE")))
	}
}

var clientFrames = []ClientFrame{
	{"SEND", nil, func(p *check.Conn) *wire.Frame { return wire.NewFrame("SEND", "destination", p.T.Sink()).Carrying("m") }},
	{"SUBSCRIBE", nil, func(p *check.Conn) *wire.Frame {
		return wire.NewFrame("SUBSCRIBE", "id", p.T.Unique("s"), "destination", p.T.Sink())
	}},
	{"UNSUBSCRIBE", nil, func(p *check.Conn) *wire.Frame {
		id := p.T.Unique("s")
		p.Send(wire.NewFrame("SUBSCRIBE", "id", id, "destination", p.T.Sink()))
		return wire.NewFrame("UNSUBSCRIBE", "id", id)
	}},
	{"BEGIN", []string{traits.Transactions}, func(p *check.Conn) *wire.Frame { return wire.NewFrame("BEGIN", "transaction", p.T.Unique("tx")) }},
	{"COMMIT", []string{traits.Transactions}, endingTransaction("COMMIT")},
	{"ABORT", []string{traits.Transactions}, endingTransaction("ABORT")},
	{"ACK", []string{traits.Acks}, settling("ACK")},
	{"NACK", []string{traits.Acks, traits.Nack}, settling("NACK")},
}

// available returns the commands that the target has. Those that need a destination of their own are left out where the profile
// lists only a few.
func available(s *check.T) []ClientFrame {
	return slices.DeleteFunc(slices.Clone(clientFrames), func(c ClientFrame) bool {
		lacking := slices.ContainsFunc(c.needs, func(option string) bool { return !s.Has(option) })
		return lacking || !s.MakesUpNames() && c.Command != "SEND" && !slices.Contains(c.needs, traits.Transactions)
	})
}

// A headerChange makes a required header absent or empty.
type headerChange func(f *wire.Frame, name string)

var headerChanges = []headerChange{
	func(f *wire.Frame, name string) { f.Without(name) },
	func(f *wire.Frame, name string) { f.Without(name).With(name, "") },
}

// crossRequiredHeaders sends each change on a connection of its own, a few at a time, and gives the target a moment to answer or close.
func crossRequiredHeaders(s *check.T) {
	for _, c := range available(s) {
		// An ERROR often repeats the frame, and then has to escape and count this too. It must not be why the frame is refused.
		extra := []wire.Header{{Name: "value", Value: "é世:\\"}}
		required := acceptedHeaders(s, c, extra)
		if required == nil {
			extra, required = nil, acceptedHeaders(s, c, nil)
		}
		var sent []*check.Conn
		for _, h := range required {
			for _, change := range headerChanges {
				p := s.Connect(c.Command + " " + h.Name)
				f := c.Valid(p)
				change(f, h.Name)
				f.Headers = append(f.Headers, extra...)
				p.Send(withReceipt(s, f, "changed"))
				sent = append(sent, p)
			}
			RepeatHeader(s, c, h.Name)
		}
		deadline := time.Now().Add(s.Timing().Quiet)
		for _, p := range sent {
			s.Step()
			if p.Await(wire.Is("RECEIPT", "receipt-id", "changed"), max(time.Millisecond, time.Until(deadline))).Frame != nil {
				p.Ends(time.Until(deadline)) // an ERROR may follow
			}
			p.Close()
		}
	}
}

// acceptedHeaders returns the required headers of a command if the target accepts a valid frame with these others. Other cases judge
// a refusal.
func acceptedHeaders(s *check.T, c ClientFrame, others []wire.Header) []wire.Header {
	control := s.Connect("control")
	defer control.Close()
	f := c.Valid(control)
	required := slices.Clone(f.Headers)
	f.Headers = append(f.Headers, others...)
	if control.Ask(f).Frame == nil {
		return nil
	}
	return required
}

// RepeatHeader adds a second, empty value. A server that refuses the frame for it has not taken the first.
func RepeatHeader(s *check.T, c ClientFrame, name string) {
	p := s.Connect(c.Command + " " + name + " twice")
	defer p.Close()
	o := p.Ask(c.Valid(p).With(name, ""))
	if o.Error != nil || o.Ended == conformance.EOF {
		symptom := p.Showing(monitor.At(name+":", monitor.LastHeaderWins))
		repeated(s, "a frame is processed by the first value of a repeated header", "the frame is accepted", o.String(), symptom)
	}
}
