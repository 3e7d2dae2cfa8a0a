package scripted

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// Experiment plays a scenario that is made of a case's own frames. It adds no header, keeps the packets as they were, and judges nothing.
func Experiment(e *wire.Experiment) {
	x := &player{T: e.T, scenario: e.Scenario, names: map[string]string{}}
	var last *wire.Conn
	var held []byte
	for x.at = range x.scenario.Steps {
		st, rest := x.step(), x.scenario.Steps[x.at+1:]
		p := e.Conn(st)
		if last != nil && (last != p || st.Ends()) {
			e.Settle(last)
		}
		last = p
		if st.Ends() {
			map[scenario.Action]func(){scenario.Close: p.Close, scenario.Reset: p.Reset}[st.Do]()
			continue
		}
		f := wire.FrameOf(st.Frame, x.text)
		if st.Frame.Settles != "" && !x.nameMessage(p, f, st.Frame.Settles, e.Wait) {
			return
		}
		packets := wire.Packets(f, st.Packing)
		for _, packet := range packets[:len(packets)-1] {
			p.Apart(append(held, packet...))
			held = nil
			e.Pause(max(wire.Gap, e.Wait/time.Duration(5*len(packets)))) // a server may join what it has read before it parses
		}
		held = append(held, packets[len(packets)-1]...)
		if len(rest) > 0 && rest[0].Packing.Packed {
			continue
		}
		p.Raw(held)
		held = nil
		if len(rest) > 0 {
			awaitAnswer(e, p, f)
		}
	}
	e.Written = true
}

// nameMessage gives an ACK or a NACK the ids that its message has in this play, and reports whether that has come.
func (x *player) nameMessage(p *wire.Conn, f *wire.Frame, capture string, within time.Duration) bool {
	i := slices.IndexFunc(x.scenario.Steps, func(st scenario.Step) bool { return st.Capture == capture })
	if i < 0 {
		return false
	}
	m := p.Await(wire.HasBody(x.text(x.scenario.Steps[i].Frame.Body)), within).Frame
	if m == nil {
		return false
	}
	ack := p.AckFrame(f.Command, m)
	for i, h := range f.Headers {
		if id := ack.Get(h.Name); id != "" && h.Name != "destination" && h.Name != "transaction" {
			f.Headers[i].Value = id
		}
	}
	return true
}

// awaitAnswer waits for the answer that a frame asks for, as a client would.
func awaitAnswer(e *wire.Experiment, p *wire.Conn, f *wire.Frame) {
	_, asks := f.Lookup("receipt")
	switch {
	case f.Command == "CONNECT":
		// A target that comes out of a pause may end the connection for its own timeout, which is no refusal of the scenario.
		deadline := time.Now().Add(e.Timing().Reply)
		if p.Await(wire.Is("CONNECTED"), e.Timing().Reply).Timed || time.Now().After(deadline) {
			e.NoSession = true
		}
	case asks && e.Receipts(f.Command):
		p.Await(wire.Is("RECEIPT"), e.Wait)
	default:
		e.Pause(wire.Gap)
	}
}
