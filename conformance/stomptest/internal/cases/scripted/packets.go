package scripted

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// PacketGap keeps two writes in two packets.
const PacketGap = 5 * time.Millisecond

// write puts a frame on the wire in the framing of the present step.
func (x *player) write(p *conn, f *wire.Frame) {
	how, octets := x.step().Packing, p.Encode(f)
	at := max(1, len(octets)*int(how.Position)/256)
	switch how.Framing {
	case "split":
		p.Apart(octets[:at])
		time.Sleep(time.Millisecond) // where the kernel does not tell, only a gap keeps the packets apart
		octets = octets[at:]
	case "eols":
		p.RawString("\n")
	case "crlf":
		end := bytes.Index(octets, []byte("\n\n")) + 2
		octets = append(bytes.ReplaceAll(octets[:end], []byte("\n"), []byte("\r\n")), octets[end:]...)
	case "fragments", "ping":
		if codec.IsText(string(octets[:len(octets)-1])) {
			defer func() { p.Out = nil }()
			p.Out = fragments{x.Context(), p.Socket, how.Framing == "ping", [][]byte{octets[:at], octets[at:]}}
		}
	}
	x.endFrame(p, octets)
	x.guided.wrote(p, f)
}

// fragments write one frame as a WebSocket message in several parts, perhaps with a ping between them.
type fragments struct {
	ctx    context.Context
	socket *conformance.Conn
	ping   bool
	parts  [][]byte
}

func (f fragments) Write(frame []byte) (int, error) {
	return len(frame), f.socket.WriteFragments(f.ctx, f.ping, f.parts...)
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
	x.endFrame(p, packets[last])
}

// endFrame writes the last packet of a frame, unless the next frame is to share it.
func (x *player) endFrame(p *conn, packet []byte) {
	if p.held = append(p.held, packet...); !x.nextIsPacked() {
		p.Raw(p.held)
		p.held = nil
	}
}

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
