package guide

import (
	"fmt"

	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// Redelivers finds out, by an experiment of its own, whether the target makes an unsettled message available again both when its
// consumer's connection is lost and at UNSUBSCRIBE. Only then can a message that does not come back be missed: the laws leave redelivery
// to the server (STOMP-SUBSCRIBE-008).
func Redelivers(s *check.T, a session.Abilities) bool {
	if !s.Receipts("SEND") || !s.Has(traits.Acks) || !s.Has(traits.Redelivery) || a.NoLoopback {
		return false
	}
	g := Begin(s, []Step{session.Send(1, session.Queue)}, Options{Abilities: a})
	defer g.Close()
	if g.Cause != "" {
		return false
	}
	first, second, queue := g.peers[0].Conn, g.peers[1].Conn, g.places.all[0]
	gets := func(c *check.Conn) bool { return c.Await(wire.Is("MESSAGE"), s.Timing().Reply/2).Frame != nil }
	send := func(c *check.Conn, f *wire.Frame) bool {
		g.serial++
		id := fmt.Sprint("r", g.serial)
		c.Send(f.With("receipt", id))
		return c.Await(wire.Is("RECEIPT", "receipt-id", id), s.Timing().Reply).Frame != nil
	}
	subscribe := func(c *check.Conn, id string) bool {
		return send(c, wire.NewFrame("SUBSCRIBE", "id", id, "destination", queue, "ack", "client"))
	}
	if !subscribe(first, "a") || !send(second, wire.NewFrame("SEND", "destination", queue).Carrying("m")) || !gets(first) {
		return false
	}
	first.Reset()
	g.peers[0].Conn = nil
	return subscribe(second, "b") && gets(second) && send(second, wire.NewFrame("UNSUBSCRIBE", "id", "b")) && subscribe(second, "c") && gets(second)
}
