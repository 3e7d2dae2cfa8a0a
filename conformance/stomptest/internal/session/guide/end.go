package guide

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// end reads what is left in the queues and waits for what is owed. Then it drops all connections and looks again: nothing that was
// settled may be there, nor anything of a transaction that was not committed. Markers take the place of windows, since what was wrongly
// delivered comes before them.
func (g *Guide) end() {
	g.demandUnsubscribed()
	g.empty("left")
	g.demandReturns()
	hidden := g.Judge.MayHideMessages()
	if defaulted := g.disconnectDefaulted(); g.Going() && (hidden || defaulted) {
		for c := range g.peers {
			g.drain()
			g.leave(c)
		}
		g.Judge.BeginAfresh()
		g.empty("rest")
		g.linger() // a broker may learn later of a consumer's end than of the next one's SUBSCRIBE
	}
	g.Ended = g.Going()
}

// demandReturns waits for the messages that a cumulative NACK has covered, if only some of them have come again.
func (g *Guide) demandReturns() {
	for _, c := range g.Judge.DemandReturns() {
		for g.Going() && g.acknowledge(g.own(session.Frame(c, "ACK"))) {
		}
	}
	if owed := g.Judge.Unmet(); g.Going() && owed != nil && owed.Law == "STOMP-NACK-002" {
		g.flush()
	}
}

// disconnectDefaulted ends the connections that have taken messages of a queue in the default ack mode, and reports whether there are
// any. After a connection is lost those messages may come back, but not after a DISCONNECT.
func (g *Guide) disconnectDefaulted() bool {
	if g.Version == "1.0" || g.Mute["DISCONNECT"] {
		return false
	}
	conns := g.Judge.TakeDefaulted()
	if conns != nil {
		g.linger() // a broker may settle a message only after it has written it
	}
	for _, c := range conns {
		g.perform(session.Frame(c, "DISCONNECT"))
	}
	return conns != nil
}

// empty gives each queue that has had a message, be it only a marker, a subscriber that takes whatever it holds, and flushes.
func (g *Guide) empty(name string) {
	reader := g.LeastPeers() - 1
	queues := slices.DeleteFunc(slices.Clone(g.places.all), func(dest string) bool { return !g.Judge.SentTo(dest) || g.Judge.IsTopic(dest) })
	for i, q := range queues {
		if !g.Going() || g.Judge.TakesAll(q) {
			continue
		}
		g.connect(reader)
		// In 1.0 a connection has one subscription to a destination.
		if g.open(reader) && (g.Version != "1.0" || g.Judge.SubscriptionTo(reader, q) == "") {
			id := g.ids.unused(handle{conn: reader, header: "id"}, fmt.Sprint(name, "-", i), name)
			g.write(g.own(session.Frame(reader, "SUBSCRIBE")), nil, wire.NewFrame("SUBSCRIBE", "id", id, "destination", q, "ack", "auto"))
			if g.Mute["SUBSCRIBE"] {
				g.linger()
			}
		}
	}
	g.flush()
}

// flush sends a marker to each destination that has a subscriber, and waits for all that is owed.
func (g *Guide) flush() {
	var markers []string
	for _, dest := range g.places.all {
		if g.Judge.Subscribers(dest) > 0 {
			markers = append(markers, g.mark(dest))
		}
	}
	g.demand(markers)
	for _, dest := range g.places.all {
		if !g.Judge.IsTopic(dest) {
			g.demandService(dest, markers)
		}
	}
}

// mark returns the key of a plain message that it has sent; empty if it could not.
func (g *Guide) mark(dest string) string {
	return g.markFrom(slices.IndexFunc(g.peers, func(c peer) bool { return c.Conn != nil }), dest)
}

func (g *Guide) markFrom(sender int, dest string) string {
	if g.Going() && (g.NoLoopback || sender < 0) {
		sender = 0
		g.connect(sender)
	}
	if !g.Going() || !g.open(sender) {
		return ""
	}
	st := g.own(session.Send(sender, g.places.nameOf(dest)))
	f, key := g.message(st)
	g.write(st, nil, f)
	return key
}

// demandService judges a queue of which the model demands nothing, since a consumer has left it and may have taken messages along.
// Once the broker has had the time to notice that, an idle subscriber has to get some.
func (g *Guide) demandService(queue string, markers []string) {
	j := g.Judge
	served := func() bool {
		return slices.ContainsFunc(markers, func(key string) bool { return j.Arrived(key) && j.DestinationOf(key) == queue })
	}
	if !j.HasIdleSubscriber(queue) || g.Mute["SUBSCRIBE"] || j.MayHaveLost(queue) && g.Paused() {
		return
	}
	within := g.patience()
	if !g.s.Hasty {
		within += g.s.Timing().Close
	}
	for began, pause := time.Now(), g.s.Timing().Quiet/4; !g.until(served, time.Now().Add(pause)) && g.Going(); pause = min(2*pause, within/4) {
		if !j.HasIdleSubscriber(queue) {
			return // it has got an earlier message, and has no room for a marker
		}
		if time.Since(began) > within {
			if g.acknowledgeHeld(queue) {
				began = time.Now()
				continue
			}
			if !g.Going() || g.holding(queue) != nil {
				return
			}
			g.s.Watched(within)
			j.Found = &oracle.Departure{Break: conformance.Break{
				Law: "STOMP-SEND-004", Reason: "an idle subscriber of a queue gets its messages", Expected: fmt.Sprint("one of ", len(markers), " messages"),
				Seen: "nothing arrives", Timed: true, Symptom: monitor.Lost.After(monitor.KeepsDeparted),
			}}
			return
		}
		markers = append(markers, g.mark(queue))
	}
}

// demand waits until the target may owe nothing any more. What is still owed after the reply deadline is a departure.
func (g *Guide) demand(markers []string) {
	var owed *oracle.Departure
	settled := func() bool {
		owed = g.Judge.Unmet()
		return owed == nil
	}
	for began, within := time.Now(), g.patience(); !g.until(settled, time.Now().Add(g.s.Timing().Quiet/3)) && g.Going(); {
		limit := within
		if g.overtaken(owed, markers) {
			limit = g.s.WithoutUtmost(within)
		} else if g.Judge.ServedSinceOneDelivery(owed.Key, markers) {
			// The broker does not stand still, and has been seen to redeliver promptly. The written cases wait as long for a first redelivery.
			limit = min(within, g.s.WithoutUtmost(2*within))
		}
		if time.Now().Before(g.extended(began, limit)) {
			continue
		}
		// A silence proves nothing while a connection stands still.
		if !g.s.CatchUp(g.conns()...) && time.Since(began) < 2*within {
			began = time.Now()
			within /= 2
			continue
		}
		if g.drain(); settled() || !g.Going() {
			return
		}
		if dest := g.Judge.DestinationOf(owed.Key); dest != "" && !g.overtaken(owed, markers) {
			if g.acknowledgeHeld(dest) {
				began = time.Now()
				continue
			}
			if owed = g.owedDespitePrefetch(); owed == nil || !g.Going() {
				return
			}
		}
		g.s.Watched(limit)
		g.Judge.Found = owed
		return
	}
	if g.Mute["SEND"] {
		g.linger()
	}
}

// overtaken reports whether markers have passed a missing message on a broker that keeps their order.
func (g *Guide) overtaken(owed *oracle.Departure, markers []string) bool {
	_, prioritised := session.FindHeader(g.Played, session.IsReserved) // a broker may order by priority, or store persistent messages apart
	return !prioritised && !g.Reorders && g.Judge.Overtaken(owed.Key, markers)
}
