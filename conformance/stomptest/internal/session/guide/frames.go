package guide

import (
	"bytes"
	"context"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// emit writes the frames of a step, the last of them in its framing.
func (g *Guide) emit(c int, how scenario.Packing, frames []*wire.Frame) {
	conn := g.peers[c].Conn
	if how.Framing != "" {
		g.peers[c].framing = how.Framing
	}
	if how.Framing == "packed" {
		conn.SendAll(frames...)
		return
	}
	last := len(frames) - 1
	for _, f := range frames[:last] {
		conn.Send(f)
	}
	octets := conn.Encode(frames[last])
	at := max(1, len(octets)*int(how.Position)/256)
	switch how.Framing {
	case "split":
		conn.Apart(octets[:at])
		time.Sleep(time.Millisecond) // where the kernel does not tell, only a gap keeps the packets apart
		octets = octets[at:]
	case "eols":
		conn.RawString("\n")
	case "crlf":
		end := bytes.Index(octets, []byte("\n\n")) + 2
		octets = append(bytes.ReplaceAll(octets[:end], []byte("\n"), []byte("\r\n")), octets[end:]...)
	case "fragments", "ping":
		if codec.IsText(string(octets[:len(octets)-1])) {
			defer func() { conn.Out = nil }()
			conn.Out = fragments{g.s.Context(), conn.Socket, how.Framing == "ping", [][]byte{octets[:at], octets[at:]}}
		}
	}
	conn.Raw(octets)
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
