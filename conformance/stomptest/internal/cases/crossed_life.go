package cases

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// signsSent is how many signs of life a client sends, one each half interval.
const signsSent = 8

// A livingClient sends one kind of frame, and no heart-beat. Its twin sends both, and so shows whether the frames themselves are taken.
type livingClient struct {
	command      string
	conn, twin   *check.Conn
	own, doubled []*wire.Frame
}

func crossSignsOfLife(s *check.T) {
	silent, interval := beating(s, "1", 0)
	// Preparing takes many round trips, in which those that are connected already have to keep their promise.
	var connected []*check.Conn
	keepAlive := func() {
		for _, p := range connected {
			if p.Silence() > interval/8 {
				p.RawString("\n")
			}
		}
	}
	connect := func(name string) *check.Conn {
		// The server beats too, so that the monitor sees what it sends in their place.
		p := s.Connect(name, "heart-beat", offer(s, 1, 1))
		p.Promise, connected = interval, append(connected, p)
		keepAlive()
		return p
	}
	var clients []*livingClient
	for _, kind := range available(s) {
		prepare := func(p *check.Conn) (frames []*wire.Frame) {
			if kind.Command == "ACK" || kind.Command == "NACK" {
				return settlements(p, kind.Command, keepAlive)
			}
			for range signsSent {
				frames = append(frames, kind.Valid(p))
				keepAlive()
			}
			return frames
		}
		c := &livingClient{command: kind.Command, conn: connect(kind.Command), twin: connect(kind.Command + " and beats")}
		c.own, c.doubled = prepare(c.conn), prepare(c.twin)
		clients = append(clients, c)
	}
	began := time.Now()
	for i := range signsSent {
		from := time.Now()
		for _, c := range clients {
			c.conn.Raw(signOfLife(c.conn, c.own, i))
			c.twin.Raw(append(signOfLife(c.twin, c.doubled, i), '\n'))
		}
		clients[0].twin.Ends(interval / 2)
		time.Sleep(time.Until(from.Add(interval / 2)))
		wire.RequirePunctual(s.T, from, interval)
	}
	for _, c := range clients {
		s.Step()
		if !c.conn.Ends(0) {
			continue
		}
		c.conn.RequireKept(interval)
		if !c.twin.Ends(0) {
			_, at := c.conn.Socket.Ending()
			s.Broken(conformance.Break{
				Law: "STOMP-HEARTBEAT-007", Reason: "any frame is a sign of life", Expected: "the connection stays open", Timed: true,
				Seen:    fmt.Sprintf("closed after %v, while a %s came every %v of an interval of %v", at.Sub(began).Round(time.Millisecond), c.command, interval/2, interval),
				Symptom: c.conn.Showing(dropsActive.For("that sends only " + c.command)),
			})
		}
	}
	if !silent.Ends(0) {
		s.Unsupported("a silent client is not timed out in that time either")
	}
}

// signOfLife returns the i-th frame, or a heart-beat if there are too few.
func signOfLife(p *check.Conn, frames []*wire.Frame, i int) []byte {
	if i >= len(frames) {
		return []byte("\n")
	}
	return p.Encode(frames[i])
}

// settlements has messages delivered to p, as many as the target lets be in flight, and returns the ACK or NACK of each.
func settlements(p *check.Conn, command string, keepAlive func()) (frames []*wire.Frame) {
	s, place := p.T, p.T.Place()
	mode := "client"
	if s.Has(traits.ClientIndividual) {
		mode = "client-individual"
	}
	p.Subscribe("s", place, mode)
	keepAlive()
	producer := s.Connect("producer")
	defer producer.Close()
	keepAlive()
	for _, body := range wire.NumberedBodies("m", signsSent) {
		producer.Deliver(place, body)
		keepAlive()
		m := p.Await(wire.HasBody(body), s.Timing().HeartBeat/4).Frame
		keepAlive()
		if m == nil {
			break
		}
		frames = append(frames, p.AckFrame(command, m))
	}
	return frames
}
