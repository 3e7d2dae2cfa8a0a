package guide

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// An ending brings out what the steps of a session have left unseen, and demands what the broker still owes.
type ending struct{ *Guide }

// examine reads what is left in the queues and waits for what is owed. Then it drops all connections and looks again: nothing that was
// settled may be there, nor anything of a transaction that was not committed. Markers take the place of windows, since what was wrongly
// delivered comes before them.
func (e ending) examine() {
	e.demandUnsubscribed()
	e.empty("left")
	e.demandReturns()
	hidden := e.Judge.MayHideMessages()
	if defaulted := e.disconnectDefaulted(); e.Going() && (hidden || defaulted) {
		for c := range e.peers {
			e.drain()
			e.leave(c)
		}
		e.Judge.BeginAfresh()
		e.empty("rest")
		e.linger() // a broker may learn later of a consumer's end than of the next one's SUBSCRIBE
	}
	e.Ended = e.Going()
}

// demandReturns waits for the messages that a cumulative NACK has covered, if only some of them have come again.
func (e ending) demandReturns() {
	for _, c := range e.Judge.DemandReturns() {
		for e.Going() && e.acknowledge(e.own(session.Frame(c, "ACK"))) {
		}
	}
	if owed := e.Judge.Unmet(); e.Going() && owed != nil && owed.Law == "STOMP-NACK-002" {
		e.flush()
	}
}

// disconnectDefaulted ends the connections that have taken messages of a queue in the default ack mode, and reports whether there are
// any. After a connection is lost those messages may come back, but not after a DISCONNECT.
func (e ending) disconnectDefaulted() bool {
	if e.Version == "1.0" || e.Mute["DISCONNECT"] {
		return false
	}
	conns := e.Judge.TakeDefaulted()
	if conns != nil {
		e.linger() // a broker may settle a message only after it has written it
	}
	for _, c := range conns {
		e.perform(session.Frame(c, "DISCONNECT"))
	}
	return conns != nil
}

// empty gives each queue that has had a message, be it only a marker, a subscriber that takes whatever it holds, and flushes.
func (e ending) empty(name string) {
	reader := e.LeastPeers() - 1
	queues := slices.DeleteFunc(slices.Clone(e.places.all), func(dest string) bool { return !e.Judge.SentTo(dest) || e.Judge.IsTopic(dest) })
	for i, q := range queues {
		if !e.Going() || e.Judge.TakesAll(q) {
			continue
		}
		e.connect(reader)
		// In 1.0 a connection has one subscription to a destination.
		if e.open(reader) && (e.Version != "1.0" || e.Judge.SubscriptionTo(reader, q) == "") {
			id := e.compose.ids.unused(handle{conn: reader, header: "id"}, fmt.Sprint(name, "-", i), name)
			subscribe := session.Subscribe(reader, id, e.places.nameOf(q), "auto")
			e.write(e.own(subscribe), subscribe.Frame)
			if e.Mute["SUBSCRIBE"] {
				e.linger()
			}
		}
	}
	e.flush()
}

// flush sends a marker to each destination that has a subscriber, and waits for all that is owed.
func (e ending) flush() {
	var markers []string
	for _, dest := range e.places.all {
		if e.Judge.Subscribers(dest) > 0 {
			markers = append(markers, e.mark(dest))
		}
	}
	e.demand(markers)
	for _, dest := range e.places.all {
		if !e.Judge.IsTopic(dest) {
			e.demandService(dest, markers)
		}
	}
}

// mark returns the key of a plain message that it has sent; empty if it could not.
func (e ending) mark(dest string) string {
	return e.markFrom(slices.IndexFunc(e.peers, func(p peer) bool { return p.state == connected }), dest)
}

func (e ending) markFrom(sender int, dest string) string {
	if e.Going() && (e.NoLoopback || sender < 0) {
		sender = 0
		e.connect(sender)
	}
	if !e.Going() || !e.open(sender) {
		return ""
	}
	st := e.own(session.Send(sender, e.places.nameOf(dest)))
	f, key := e.compose.message(st)
	e.write(st, f)
	return key
}

// demandService judges a queue of which the model demands nothing, since a consumer has left it and may have taken messages along.
// Once the broker has had the time to notice that, an idle subscriber has to get some.
func (e ending) demandService(queue string, markers []string) {
	j := e.Judge
	served := func() bool {
		return slices.ContainsFunc(markers, func(key string) bool { return j.Arrived(key) && j.DestinationOf(key) == queue })
	}
	if !j.HasIdleSubscriber(queue) || e.Mute["SUBSCRIBE"] || j.MayHaveLost(queue) && e.Paused() {
		return
	}
	within := e.patience()
	if !e.s.Hasty {
		within += e.s.Timing().Close
	}
	for began, pause := time.Now(), e.s.Timing().Quiet/4; !e.waitFor(pause, served) && e.Going(); pause = min(2*pause, within/4) {
		if !j.HasIdleSubscriber(queue) {
			return // it has got an earlier message, and has no room for a marker
		}
		if time.Since(began) > within {
			if e.acknowledgeHeld(queue) {
				began = time.Now()
				continue
			}
			if !e.Going() || e.holding(queue) != nil {
				return
			}
			e.s.Watched(within)
			j.Found = &oracle.Departure{Break: conformance.Break{
				Law: "STOMP-SEND-004", Reason: "an idle subscriber of a queue gets its messages", Expected: fmt.Sprint("one of ", len(markers), " messages"),
				Seen: "nothing arrives", Timed: true, Symptom: monitor.Lost.After(monitor.KeepsDeparted),
			}}
			return
		}
		markers = append(markers, e.mark(queue))
	}
}

// demand waits until the target may owe nothing any more. What is still owed after the reply deadline is a departure.
func (e ending) demand(markers []string) {
	var owed *oracle.Departure
	settled := func() bool {
		owed = e.Judge.Unmet()
		return owed == nil
	}
	for began, within := time.Now(), e.patience(); !e.waitFor(e.s.Timing().Quiet/3, settled) && e.Going(); {
		limit := within
		if e.overtaken(owed, markers) {
			limit = e.s.WithoutUtmost(within)
		} else if e.Judge.ServedSinceOneDelivery(owed.Key, markers) {
			// The broker does not stand still, and has been seen to redeliver promptly. The written cases wait as long for a first redelivery.
			limit = min(within, e.s.WithoutUtmost(2*within))
		}
		if time.Now().Before(e.extended(began, limit)) {
			continue
		}
		// A silence proves nothing while a connection stands still.
		if !e.player.CatchUp() && time.Since(began) < 2*within {
			began = time.Now()
			within /= 2
			continue
		}
		if e.drain(); settled() || !e.Going() {
			return
		}
		if dest := e.Judge.DestinationOf(owed.Key); dest != "" && !e.overtaken(owed, markers) {
			if e.acknowledgeHeld(dest) {
				began = time.Now()
				continue
			}
			if owed = e.owedDespitePrefetch(); owed == nil || !e.Going() {
				return
			}
		}
		e.s.Watched(limit)
		e.Judge.Found = owed
		return
	}
	if e.Mute["SEND"] {
		e.linger()
	}
}

// overtaken reports whether markers have passed a missing message on a broker that keeps their order.
func (e ending) overtaken(owed *oracle.Departure, markers []string) bool {
	_, prioritised := session.FindHeader(e.Played, session.IsReserved) // a broker may order by priority, or store persistent messages apart
	return !prioritised && !e.Reorders && e.Judge.Overtaken(owed.Key, markers)
}
