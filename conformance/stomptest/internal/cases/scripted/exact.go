package scripted

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// PacketGap keeps two writes in two packets.
const PacketGap = 5 * time.Millisecond

// Perform plays steps that are no case, for a caller that reads the record of s afterwards. It returns how long each step has taken, up
// to the one that has ended the play.
func Perform(s *check.T, steps []scenario.Step) []time.Duration {
	x := &player{T: s, scenario: &scenario.Scenario{Steps: steps}, names: map[string]string{}, captures: map[string]*capture{}}
	x.play()
	return x.durations
}

// sendExact writes a frame with just the headers of its step, and in the packets of its step.
func (x *player) sendExact(p *conn, st *scenario.Step) {
	p.Version = st.Packing.Version
	f := record.FrameOf(st.Frame, x.text)
	if st.Frame.Settles != "" {
		takeIDs(f, p.AckFrame(f.Command, x.captures[st.Frame.Settles].Frame))
	}
	packets := record.Packets(f, st.Packing)
	last := len(packets) - 1
	for _, packet := range packets[:last] {
		p.Apart(append(p.held, packet...))
		p.held = nil
		x.Pause(max(PacketGap, x.duration(st.Time)/time.Duration(len(packets)))) // a server may join what it has read before it parses
	}
	if p.held = append(p.held, packets[last]...); !x.nextIsPacked() {
		p.Raw(p.held)
		p.held = nil
	}
}

// nextIsPacked reports whether the next frame shares a packet with the present one.
func (x *player) nextIsPacked() bool {
	rest := x.scenario.Steps[x.at+1:]
	next := slices.IndexFunc(rest, func(st scenario.Step) bool { return st.Do != scenario.Expect })
	return next >= 0 && rest[next].Packing.Packed
}

// takeIDs gives an ACK or a NACK the ids of another, and leaves its headers in their order.
func takeIDs(f, from *wire.Frame) {
	for i, h := range f.Headers {
		if id := from.Get(h.Name); id != "" && h.Name != "destination" && h.Name != "transaction" {
			f.Headers[i].Value = id
		}
	}
}
