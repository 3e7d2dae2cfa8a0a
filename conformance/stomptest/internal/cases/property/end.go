package property

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// end reads what is left in the queues and waits for what is owed. Then it drops all connections and looks again: nothing that was
// settled may be there, nor anything of a transaction that was not committed. Markers take the place of windows, since what was wrongly
// delivered comes before them.
func (d *dialogue) end() {
	d.demandUnsubscribed()
	b := d.judge.book
	queues := slices.DeleteFunc(slices.Clone(d.dests[:]), func(dest string) bool { return !d.sentTo(dest) || b.isTopic(dest) })
	d.empty(queues, "left")
	acked := slices.ContainsFunc(b.hands, func(h *handed) bool { return h.sub.mode != "auto" && !b.isTopic(h.sub.dest) })
	staged := slices.ContainsFunc(slices.Collect(maps.Values(b.posts)), func(p *post) bool { return p.fate == postStaged && !b.isTopic(p.dest) })
	taken := d.disconnectDefaulted()
	if d.going() && (acked || staged || taken != nil) {
		for c := range d.peers {
			d.drain()
			d.leave(c)
		}
		d.judge.fresh = true
		d.empty(queues, "rest")
		d.linger() // a broker may learn later of a consumer's end than of the next one's SUBSCRIBE
	}
	d.ended = d.going()
}

// disconnectDefaulted ends the connections that have taken messages of a queue in the default ack mode, and returns those messages. After
// a connection is lost they may come back, but not after a DISCONNECT.
func (d *dialogue) disconnectDefaulted() (taken []*handed) {
	b := d.judge.book
	for _, h := range b.hands {
		if h.sub.defaulted && !h.sub.closing && !h.session.gone && !b.isTopic(h.sub.dest) && b.deliveries(h.body) == 1 && d.version != "1.0" && !d.mute["DISCONNECT"] {
			taken, h.final = append(taken, h), true
		}
	}
	if taken != nil {
		d.linger() // a broker may settle a message only after it has written it
	}
	for _, h := range taken {
		if d.open(h.session.conn) {
			d.perform(move{Op: opDisconnect, Conn: h.session.conn})
		}
	}
	return taken
}

// empty gives each of the queues a subscriber that takes whatever it holds, and flushes.
func (d *dialogue) empty(queues []string, name string) {
	b, reader := d.judge.book, d.leastPeers()-1
	for i, q := range queues {
		if !d.going() || slices.ContainsFunc(b.subscribers(q), func(sub *pageSub) bool { return sub.mode == "auto" }) {
			continue
		}
		d.connect(reader)
		// In 1.0 a connection has one subscription to a destination.
		if own := b.session(reader).to(q); d.open(reader) && (d.version != "1.0" || own == nil || own.closing) {
			id := d.unusedName(slot{op: opSubscribe, conn: reader}, name, fmt.Sprint(name, "-", i))
			d.write(move{Conn: reader, Bare: d.mute["SUBSCRIBE"]}, nil, wire.NewFrame("SUBSCRIBE", "id", id, "destination", q, "ack", "auto"))
			if d.mute["SUBSCRIBE"] {
				d.linger()
			}
		}
	}
	d.flush()
}

// flush sends a marker to each destination that has a subscriber, and waits for all that is owed.
func (d *dialogue) flush() {
	var markers []string
	for dest, name := range d.dests {
		if name != "" && d.judge.book.subscribers(name) != nil {
			markers = append(markers, d.mark(dest))
		}
	}
	d.demand(markers)
	for dest, name := range d.dests[:topicDest] {
		if name != "" && !d.judge.book.isTopic(name) {
			d.demandService(dest, markers)
		}
	}
}

// mark returns the key of a plain message that it has sent; empty if it could not.
func (d *dialogue) mark(dest int) string {
	return d.markFrom(slices.IndexFunc(d.peers, func(p *check.Conn) bool { return p != nil }), dest)
}

func (d *dialogue) markFrom(sender, dest int) string {
	if d.going() && (d.noLoopback || sender < 0) {
		sender = 0
		d.connect(sender)
	}
	if !d.going() || !d.open(sender) {
		return ""
	}
	m := move{Op: opSend, Conn: sender, Dest: dest, Bare: d.mute["SEND"]}
	f := d.sendFrame(m)
	d.write(m, nil, f)
	return string(f.Body)
}

// demandService judges a queue of which the model demands nothing, since a consumer has left it and may have taken messages along.
// Once the broker has had the time to notice that, an idle subscriber has to get some.
func (d *dialogue) demandService(dest int, markers []string) {
	b, queue := d.judge.book, d.dests[dest]
	served := func() bool {
		return slices.ContainsFunc(markers, func(key string) bool { return b.deliveries(key) > 0 && b.posts[key].dest == queue })
	}
	if !slices.ContainsFunc(b.subscribers(queue), b.idle) || d.mute["SUBSCRIBE"] || d.judge.mayLose[queue] && !d.resumed.IsZero() {
		return
	}
	within := d.patience()
	if !d.s.Hasty {
		within += d.s.Timing().Close
	}
	for began, pause := time.Now(), d.s.Timing().Quiet/4; !d.until(served, time.Now().Add(pause)) && d.going(); pause = min(2*pause, within/4) {
		if !slices.ContainsFunc(b.subscribers(queue), b.idle) {
			return // it has got an earlier message, and has no room for a marker
		}
		if time.Since(began) > within {
			if d.acknowledgeHeld(queue) {
				began = time.Now()
				continue
			}
			if !d.going() || d.holding(queue) != nil {
				return
			}
			d.s.Watched(within)
			d.judge.found = &departure{
				law: "STOMP-SEND-004", reason: "an idle subscriber of a queue gets its messages", expected: "one of " + fmt.Sprint(len(markers), " messages"),
				seen: "nothing arrives", timed: true, symptom: monitor.Lost.After(monitor.KeepsDeparted),
			}
			return
		}
		markers = append(markers, d.mark(dest))
	}
}

func (d *dialogue) sentTo(dest string) bool {
	for _, p := range d.judge.book.posts {
		if p.dest == dest {
			return true
		}
	}
	return false
}

// demand waits until the target may owe nothing any more. What is still owed after the reply deadline is a departure.
func (d *dialogue) demand(markers []string) {
	var owed *departure
	settled := func() bool {
		owed = d.judge.unmet()
		return owed == nil
	}
	for began, within := time.Now(), d.patience(); !d.until(settled, time.Now().Add(d.s.Timing().Quiet/3)) && d.going(); {
		limit := within
		if d.overtaken(owed, markers) {
			limit = d.s.WithoutUtmost(within)
		}
		if time.Now().Before(d.extended(began, limit)) {
			continue
		}
		// A silence proves nothing while a connection stands still.
		if !d.catchUp() && time.Since(began) < 2*within {
			began = time.Now()
			within /= 2
			continue
		}
		if d.drain(); settled() || !d.going() {
			return
		}
		if p := d.judge.book.posts[owed.body]; p != nil && !d.overtaken(owed, markers) {
			if d.acknowledgeHeld(p.dest) {
				began = time.Now()
				continue
			}
			if owed = d.owedDespitePrefetch(); owed == nil || !d.going() {
				return
			}
		}
		d.s.Watched(limit)
		d.judge.found = owed
		return
	}
	if d.mute["SEND"] {
		d.linger()
	}
}

// catchUp is [wire.T.CatchUp] for all open connections.
func (d *dialogue) catchUp() (prompt bool) {
	return d.s.CatchUp(slices.DeleteFunc(slices.Clone(d.peers), func(p *check.Conn) bool { return p == nil })...)
}

// overtaken reports whether a message that has never come was passed by a later one on each way that it could take.
func (d *dialogue) overtaken(owed *departure, markers []string) bool {
	b := d.judge.book
	missing := b.posts[owed.body]
	_, prioritised := headerIn(d.played, header.isReserved) // a broker may order by priority, or store persistent messages apart
	return missing != nil && !prioritised && !d.reorders && b.deliveries(owed.body) == 0 && slices.ContainsFunc(markers, func(key string) bool {
		return key != "" && b.posts[key].dest == missing.dest && b.posts[key].session == missing.session && b.deliveries(key) >= len(b.subscribers(missing.dest))
	})
}

// redelivers finds out, by an experiment of its own, whether the target makes an unsettled message available
// again both when its consumer's connection is lost and at UNSUBSCRIBE. Only then can a message that does not
// come back be missed: the laws leave redelivery to the server (STOMP-SUBSCRIBE-008).
func redelivers(s *check.T, a abilities) bool {
	if !s.Receipts("SEND") || !s.Has(traits.Acks) || !s.Has(traits.Redelivery) || a.noLoopback {
		return false
	}
	d := newDialogue(s, a, []move{{Op: opSend, Conn: 1}}, false, false)
	defer d.close()
	await := func(c int) bool {
		return d.over == "" && d.peers[c] != nil && d.peers[c].Await(wire.Is("MESSAGE"), s.Timing().Reply/2).Frame != nil
	}
	send := func(c int, f *wire.Frame) bool {
		if d.peers[c] == nil {
			return false
		}
		d.serial++
		id := fmt.Sprintf("r%d", d.serial)
		d.peers[c].Send(f.With("receipt", id))
		return d.peers[c].Await(wire.Is("RECEIPT", "receipt-id", id), s.Timing().Reply).Frame != nil
	}
	subscribe := func(c int, id string) bool {
		return send(c, wire.NewFrame("SUBSCRIBE", "id", id, "destination", d.dests[0], "ack", "client"))
	}
	if !subscribe(0, "a") || !send(1, wire.NewFrame("SEND", "destination", d.dests[0]).Carrying("m")) || !await(0) {
		return false
	}
	d.peers[0].Reset()
	d.peers[0] = nil
	if !subscribe(1, "b") || !await(1) || !send(1, wire.NewFrame("UNSUBSCRIBE", "id", "b")) || !subscribe(1, "c") {
		return false
	}
	return await(1)
}
