package play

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
func (p *Player) end() {
	p.demandUnsubscribed()
	p.empty("left")
	p.demandReturns()
	hidden := p.Judge.MayHideMessages()
	if defaulted := p.disconnectDefaulted(); p.Going() && (hidden || defaulted) {
		for c := range p.peers {
			p.drain()
			p.leave(c)
		}
		p.Judge.BeginAfresh()
		p.empty("rest")
		p.linger() // a broker may learn later of a consumer's end than of the next one's SUBSCRIBE
	}
	p.Ended = p.Going()
}

// demandReturns waits for the messages that a cumulative NACK has covered, if only some of them have come again.
func (p *Player) demandReturns() {
	for _, c := range p.Judge.DemandReturns() {
		for p.Going() && p.acknowledge(p.own(session.Frame(c, "ACK"))) {
		}
	}
	if owed := p.Judge.Unmet(); p.Going() && owed != nil && owed.Law == "STOMP-NACK-002" {
		p.flush()
	}
}

// disconnectDefaulted ends the connections that have taken messages of a queue in the default ack mode, and reports whether there are
// any. After a connection is lost those messages may come back, but not after a DISCONNECT.
func (p *Player) disconnectDefaulted() bool {
	if p.Version == "1.0" || p.Mute["DISCONNECT"] {
		return false
	}
	conns := p.Judge.TakeDefaulted()
	if conns != nil {
		p.linger() // a broker may settle a message only after it has written it
	}
	for _, c := range conns {
		p.perform(session.Frame(c, "DISCONNECT"))
	}
	return conns != nil
}

// empty gives each queue that has had a message, be it only a marker, a subscriber that takes whatever it holds, and flushes.
func (p *Player) empty(name string) {
	reader := p.LeastPeers() - 1
	queues := slices.DeleteFunc(slices.Clone(p.places.all), func(dest string) bool { return !p.Judge.SentTo(dest) || p.Judge.IsTopic(dest) })
	for i, q := range queues {
		if !p.Going() || p.Judge.TakesAll(q) {
			continue
		}
		p.connect(reader)
		// In 1.0 a connection has one subscription to a destination.
		if p.open(reader) && (p.Version != "1.0" || p.Judge.SubscriptionTo(reader, q) == "") {
			id := p.ids.unused(handle{conn: reader, header: "id"}, fmt.Sprint(name, "-", i), name)
			p.write(p.own(session.Frame(reader, "SUBSCRIBE")), nil, wire.NewFrame("SUBSCRIBE", "id", id, "destination", q, "ack", "auto"))
			if p.Mute["SUBSCRIBE"] {
				p.linger()
			}
		}
	}
	p.flush()
}

// flush sends a marker to each destination that has a subscriber, and waits for all that is owed.
func (p *Player) flush() {
	var markers []string
	for _, dest := range p.places.all {
		if p.Judge.Subscribers(dest) > 0 {
			markers = append(markers, p.mark(dest))
		}
	}
	p.demand(markers)
	for _, dest := range p.places.all {
		if !p.Judge.IsTopic(dest) {
			p.demandService(dest, markers)
		}
	}
}

// mark returns the key of a plain message that it has sent; empty if it could not.
func (p *Player) mark(dest string) string {
	return p.markFrom(slices.IndexFunc(p.peers, func(c peer) bool { return c.Conn != nil }), dest)
}

func (p *Player) markFrom(sender int, dest string) string {
	if p.Going() && (p.NoLoopback || sender < 0) {
		sender = 0
		p.connect(sender)
	}
	if !p.Going() || !p.open(sender) {
		return ""
	}
	st := p.own(session.Send(sender, p.places.nameOf(dest)))
	f, key := p.message(st)
	p.write(st, nil, f)
	return key
}

// demandService judges a queue of which the model demands nothing, since a consumer has left it and may have taken messages along.
// Once the broker has had the time to notice that, an idle subscriber has to get some.
func (p *Player) demandService(queue string, markers []string) {
	j := p.Judge
	served := func() bool {
		return slices.ContainsFunc(markers, func(key string) bool { return j.Arrived(key) && j.DestinationOf(key) == queue })
	}
	if !j.HasIdleSubscriber(queue) || p.Mute["SUBSCRIBE"] || j.MayHaveLost(queue) && p.Paused() {
		return
	}
	within := p.patience()
	if !p.s.Hasty {
		within += p.s.Timing().Close
	}
	for began, pause := time.Now(), p.s.Timing().Quiet/4; !p.until(served, time.Now().Add(pause)) && p.Going(); pause = min(2*pause, within/4) {
		if !j.HasIdleSubscriber(queue) {
			return // it has got an earlier message, and has no room for a marker
		}
		if time.Since(began) > within {
			if p.acknowledgeHeld(queue) {
				began = time.Now()
				continue
			}
			if !p.Going() || p.holding(queue) != nil {
				return
			}
			p.s.Watched(within)
			j.Found = &oracle.Departure{Break: conformance.Break{
				Law: "STOMP-SEND-004", Reason: "an idle subscriber of a queue gets its messages", Expected: fmt.Sprint("one of ", len(markers), " messages"),
				Seen: "nothing arrives", Timed: true, Symptom: monitor.Lost.After(monitor.KeepsDeparted),
			}}
			return
		}
		markers = append(markers, p.mark(queue))
	}
}

// demand waits until the target may owe nothing any more. What is still owed after the reply deadline is a departure.
func (p *Player) demand(markers []string) {
	var owed *oracle.Departure
	settled := func() bool {
		owed = p.Judge.Unmet()
		return owed == nil
	}
	for began, within := time.Now(), p.patience(); !p.until(settled, time.Now().Add(p.s.Timing().Quiet/3)) && p.Going(); {
		limit := within
		if p.overtaken(owed, markers) {
			limit = p.s.WithoutUtmost(within)
		} else if p.Judge.ServedSinceOneDelivery(owed.Key, markers) {
			// The broker does not stand still, and has been seen to redeliver promptly. The written cases wait as long for a first redelivery.
			limit = min(within, p.s.WithoutUtmost(2*within))
		}
		if time.Now().Before(p.extended(began, limit)) {
			continue
		}
		// A silence proves nothing while a connection stands still.
		if !p.s.CatchUp(p.conns()...) && time.Since(began) < 2*within {
			began = time.Now()
			within /= 2
			continue
		}
		if p.drain(); settled() || !p.Going() {
			return
		}
		if dest := p.Judge.DestinationOf(owed.Key); dest != "" && !p.overtaken(owed, markers) {
			if p.acknowledgeHeld(dest) {
				began = time.Now()
				continue
			}
			if owed = p.owedDespitePrefetch(); owed == nil || !p.Going() {
				return
			}
		}
		p.s.Watched(limit)
		p.Judge.Found = owed
		return
	}
	if p.Mute["SEND"] {
		p.linger()
	}
}

// overtaken reports whether markers have passed a missing message on a broker that keeps their order.
func (p *Player) overtaken(owed *oracle.Departure, markers []string) bool {
	_, prioritised := session.FindHeader(p.Played, session.IsReserved) // a broker may order by priority, or store persistent messages apart
	return !prioritised && !p.Reorders && p.Judge.Overtaken(owed.Key, markers)
}
