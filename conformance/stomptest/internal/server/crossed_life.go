package server

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// signsSent is how many signs of life a client sends, one each half interval.
const signsSent = 8

// A livingClient sends one kind of frame, and no heart-beat. Its twin sends both, and so shows whether the frames themselves are taken.
type livingClient struct {
	command      string
	conn, twin   *wire.Conn
	own, doubled []*wire.Frame
}

func crossSignsOfLife(s *wire.T) {
	// The server beats too, so that the monitor sees what it sends in their place.
	connect := func(name string) *wire.Conn {
		return s.Connect(name, "heart-beat", offer(s, 1, 1))
	}
	silent, interval := beating(s, "1", 0)
	var clients []*livingClient
	keepAlive := func() {
		for _, c := range clients {
			c.conn.RawString("\n")
			c.twin.RawString("\n")
		}
	}
	for _, kind := range available(s) {
		c := &livingClient{command: kind.command, conn: connect(kind.command), twin: connect(kind.command + " and beats")}
		clients = append(clients, c)
		if kind.command == "ACK" || kind.command == "NACK" {
			c.own, c.doubled = settlements(c.conn, kind.command), settlements(c.twin, kind.command)
		}
		for len(c.own) < signsSent && kind.command != "ACK" && kind.command != "NACK" {
			c.own, c.doubled = append(c.own, kind.valid(c.conn)), append(c.doubled, kind.valid(c.twin))
		}
		keepAlive()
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
		if c.conn.Ends(0) && !c.twin.Ends(0) {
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
func signOfLife(p *wire.Conn, frames []*wire.Frame, i int) []byte {
	if i >= len(frames) {
		return []byte("\n")
	}
	return p.Encode(frames[i])
}

// settlements has messages delivered to p, as many as the target lets be in flight, and returns the ACK or NACK of each.
func settlements(p *wire.Conn, command string) (frames []*wire.Frame) {
	s, place := p.T, p.T.Place()
	mode := "client"
	if s.Has(wire.ClientIndividual) {
		mode = "client-individual"
	}
	p.Subscribe("s", place, mode)
	producer := s.Connect("producer")
	defer producer.Close()
	for _, body := range wire.NumberedBodies("m", signsSent) {
		producer.Deliver(place, body)
		m := p.Await(wire.HasBody(body), s.Timing().HeartBeat/4).Frame
		if m == nil {
			break
		}
		frames = append(frames, p.AckFrame(command, m))
	}
	return frames
}
