package driver

import (
	"slices"
	"strings"
	"time"
)

const (
	WebSocketGroup = "stomp/client/websocket/"
	BinaryCase     = WebSocketGroup + "binary-message"
	SpanningCase   = WebSocketGroup + "frame-over-several-messages"
	SharingCase    = WebSocketGroup + "frames-in-one-message"
)

func (s *Subscription) InOneMessage() Event {
	_, _ = s.Client.Unmonitored(s.Conn).Write(s.encoded("whole"))
	return s.Shows("whole")
}

func (s *Subscription) InBinary() Event {
	_ = s.Client.Unmonitored(s.Conn).WriteBinary(s.encoded("binary"))
	return s.Shows("binary")
}

func (s *Subscription) Spanning() Event {
	f := s.encoded("in pieces")
	for _, piece := range [][]byte{f[:12], f[12 : len(f)-4]} {
		_, _ = s.Client.Unmonitored(s.Conn).Write(piece)
		s.Conn.Pull(time.Now().Add(glance))
		if e := s.Client.Next(time.Millisecond); e.Kind != "none" {
			s.Client.Spent, e.Kind = true, strings.Replace(e.Kind, "message", "wrong message", 1)
			return e
		}
	}
	_, _ = s.Client.Unmonitored(s.Conn).Write(f[len(f)-4:])
	return s.Shows("in pieces")
}

func (s *Subscription) Sharing() Event {
	_, _ = s.Client.Unmonitored(s.Conn).Write(slices.Concat(s.encoded("first"), s.encoded("second")))
	return s.Shows("first", "second")
}

// subprotocolOf answers a handshake as brokers do: with the subprotocol of the version if that is offered, or else with another of STOMP.
func subprotocolOf(version string) func(offered []string) string {
	return func(offered []string) string {
		for _, name := range []string{"v" + strings.Replace(version, ".", "", 1) + ".stomp", "v12.stomp", "v11.stomp", "v10.stomp", "stomp"} {
			if slices.Contains(offered, name) {
				return name
			}
		}
		return ""
	}
}

// Shows returns the last event if the next ones are messages with these bodies, and otherwise the first that is not. A message with
// another body has the kind "wrong message".
func (s *Subscription) Shows(bodies ...string) (e Event) {
	for _, body := range bodies {
		e = s.Client.Next(s.Client.Timing().Reply)
		if e.Kind == "message" && e.Body != body {
			e.Kind = "wrong message"
		}
		if e.Kind != "message" {
			s.Client.Spent = true
			break
		}
	}
	return e
}

func (s *Subscription) encoded(body string) []byte {
	return s.MessageFrame(body).Encode(s.Conn.Version)
}
