package scripted

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func (r *replay) send(st *scenario.Step) {
	if st.Frame.Settles != "" {
		r.settle(r.captures[st.Frame.Settles], st, false)
		return
	}
	p := r.conn(st.Of)
	if p != nil && (p.left || p.closed) {
		r.end(p, scenario.Close)
	}
	if p == nil || p.closed {
		if p = r.open(st.Of); opensSession(st.Frame.Command) {
			r.connect(p, st, st.Frame)
			return
		}
		r.connect(p, st, scenario.Frame{Command: "CONNECT"})
	}
	s, f := r.session(p), r.frame(p, st.Frame)
	switch f.Command {
	case "SUBSCRIBE":
		s.subscriptions[cmp.Or(f.Get("id"), f.Get("destination"))] = &subscribed{step: st}
		r.left.subscribes(p, f)
	case "SEND":
		r.sent = append(r.sent, &sentMessage{st, string(f.Body), time.Now()})
		r.left.sends(f, st)
	case "UNSUBSCRIBE", "DISCONNECT":
		r.settleHeld(p)
	case "COMMIT", "ABORT":
		for _, joined := range s.transactions[f.Get("transaction")] {
			r.write(joined, st, wire.NewFrame(f.Command, "transaction", sharedTransaction(p, f.Get("transaction"))))
		}
		delete(s.transactions, f.Get("transaction"))
	}
	r.write(p, st, f)
	if sub := s.subscriptions[cmp.Or(f.Get("id"), f.Get("destination"))]; f.Command == "UNSUBSCRIBE" && sub != nil {
		sub.ended = true
	}
}

func (r *replay) connect(p *conn, st *scenario.Step, written scenario.Frame) {
	s, f := r.session(p), r.frame(p, written)
	s.last = st
	p.Send(f)
	answered := func() bool { return s.refused || slices.ContainsFunc(p.Inbox, wire.Is("CONNECTED")) }
	if !r.await(max(r.longest(), r.Patience()), answered) {
		r.OutOfTime("%s gets no answer", f.Command)
	}
	session := ""
	for _, connected := range p.Drain(wire.Is("CONNECTED")) {
		session = connected.Get("session")
		r.took(p, connected)
		promised, _, _ := strings.Cut(f.Get("heart-beat"), ",")
		_, wanted, _ := strings.Cut(connected.Get("heart-beat"), ",")
		if milliseconds(promised) > 0 && milliseconds(wanted) > 0 {
			s.beat = max(milliseconds(promised), milliseconds(wanted))
		}
	}
	r.left.connects(p, f, session)
}

// write sends a frame once the broker has dealt with those of the other connections, so that all keep their order. It waits for a
// receipt where it can ask for one. That wait may run out, since a broker may give none for a frame that it drops on purpose.
func (r *replay) write(p *conn, st *scenario.Step, f *wire.Frame) {
	s := r.session(p)
	r.syncOthers(p)
	if s.refused {
		return
	}
	id, asks := f.Lookup("receipt")
	// Some brokers keep the receipt of a frame in a transaction back until COMMIT.
	staged := f.Get("transaction") != "" && slices.Contains([]string{"SEND", "ACK", "NACK"}, f.Command)
	// A receipt changes what a SEND does: RabbitMQ then closes the connection where a queue turns the message down.
	confirms := r.Receipts(f.Command) && !staged && (asks || f.Command != "SEND")
	if confirms && !asks {
		id = r.Unique("sync")
		f.With("receipt", id)
	}
	if s.last, p.left = st, p.left || f.Command == "DISCONNECT"; !p.left && f.Command != "UNSUBSCRIBE" {
		r.lastWrite = time.Now()
	}
	p.Raw(r.encode(p, f))
	if p.unsynced = f; confirms || p.left {
		within := r.Timing().Quiet / 3
		if confirms && !s.skipsReceipts {
			within = max(r.longest(), r.Timing().Reply/2)
		}
		s.skipsReceipts, p.unsynced = !r.awaitConfirmation(p, id, within, !asks), nil
	}
	r.requireOpen(p)
}

// awaitConfirmation waits for a receipt, or for what takes its place. takes says that no step expects it.
func (r *replay) awaitConfirmation(p *conn, id string, within time.Duration, takes bool) bool {
	confirms := wire.Is("RECEIPT", "receipt-id", id)
	confirmed := r.await(within, func() bool {
		ending, _ := p.Socket.Ending()
		return r.session(p).refused || slices.ContainsFunc(p.Inbox, confirms) || p.left && ending != conformance.Open
	})
	if takes {
		p.Inbox = slices.DeleteFunc(p.Inbox, confirms)
	}
	return confirmed
}

// roundTrip waits until the broker has dealt with all that a connection has sent, and reports whether it has answered. It subscribes
// and unsubscribes for that, which changes nothing about the application's frames.
func (r *replay) roundTrip(p *conn) (answered bool) {
	if p.unsynced = nil; p.closed || p.left || r.session(p).refused {
		return true
	}
	if !r.Receipts("SUBSCRIBE") || !r.Receipts("UNSUBSCRIBE") {
		answered = !p.Barrier().Timed
		r.requireOpen(p)
		return answered
	}
	id := r.Unique("sync")
	r.sink = cmp.Or(r.sink, r.Sink())
	p.Send(wire.NewFrame("SUBSCRIBE", "id", id, "destination", r.sink))
	p.Send(wire.NewFrame("UNSUBSCRIBE", "id", id, "receipt", id))
	return r.awaitConfirmation(p, id, max(r.longest(), r.Patience()), true)
}

func (r *replay) syncOthers(own *conn) {
	for _, p := range r.conns {
		if p != own && p.unsynced != nil {
			r.catchUp(p)
		}
	}
}

// catchUp is roundTrip for connections that have to answer. It reports whether they did so at once, so that nothing can have stood still.
func (r *replay) catchUp(conns ...*conn) (prompt bool) {
	prompt = true
	for _, p := range conns {
		began := time.Now()
		if !r.roundTrip(p) {
			r.OutOfTime("the connection %s stands still after %s", p.Name, r.plain(r.describe(r.session(p).last)))
		}
		prompt = prompt && time.Since(began) < r.Timing().Quiet+4*r.Timing().RTT
	}
	return prompt
}

// encode adds the profile's headers, apart from those that the frame has. With real names it also leaves out those that would declare
// the application's queues otherwise than the application does.
func (x *player) encode(p *conn, f *wire.Frame) []byte {
	with := x.WithProfile(f)
	added := slices.DeleteFunc(slices.Clone(with.Headers[len(f.Headers):]), func(h wire.Header) bool {
		_, present := f.Lookup(h.Name)
		return present || x.Section().RealNames && strings.HasPrefix(h.Name, "x-")
	})
	with.Headers = slices.Concat(f.Headers, added)
	return with.Encode(p.Version)
}

func (r *replay) end(p *conn, how scenario.Action) {
	if p.closed {
		return
	}
	if !p.left {
		r.settleHeld(p)
		r.syncOthers(nil)
		if len(r.session(p).subscriptions) > 0 {
			r.roundTrip(p) // a message that is on its way, and needs no ACK, would be lost with the connection
		}
	}
	r.await(0, func() bool { return false })
	switch p.closed = true; how {
	case scenario.Close:
		p.Close()
	case scenario.HangUp:
		p.HangUp()
	default:
		p.Reset()
	}
}

func sharedTransaction(owner *conn, id string) string { return id + "-of-" + owner.Name }

// settle sends an ACK or a NACK on the connection that has got the message. One that is sent ahead of its transaction is sent without.
func (r *replay) settle(c *capture, st *scenario.Step, ahead bool) {
	switch mode := r.subscriptionOf(c.on, c.Frame).mode(); {
	case mode == "" && st.Or != nil:
		return // the consumer that has got it needs no ACK
	case mode == "client" && c.unordered && c.Number < r.subscriptionOf(c.on, c.Frame).covered:
		return
	case mode == "client":
		r.settleCovered(c)
		r.subscriptionOf(c.on, c.Frame).covered = c.Number
	}
	f := c.on.AckFrame("ACK", c.Frame)
	if st.Frame.Settles != "" {
		f = r.frame(c.on, st.Frame)
	}
	switch id, owner := f.Get("transaction"), r.conn(st.Of); {
	case id == "":
	case ahead:
		f.Without("transaction")
	case owner != c.on:
		joined := r.session(owner).transactions
		if !slices.Contains(joined[id], c.on) {
			joined[id] = append(joined[id], c.on)
			r.write(c.on, st, wire.NewFrame("BEGIN", "transaction", sharedTransaction(owner, id)))
		}
		f.Without("transaction").With("transaction", sharedTransaction(owner, id))
	}
	if f.Command == "ACK" {
		r.left.balance[c.Get("destination")]--
	}
	r.write(c.on, st, f)
}

// settleHeld has a competing consumer that leaves settle the messages which it has got in place of another.
func (r *replay) settleHeld(p *conn) {
	r.settleAhead(func(st *scenario.Step, c *capture) bool { return st.Or != nil && c.on == p })
}

// settleCovered settles what has come before a message by chance, since its ACK would cover that too.
func (r *replay) settleCovered(last *capture) {
	isBefore := func(f *wire.Frame) bool {
		return f.Number < last.Number && f.Get("subscription") == last.Get("subscription")
	}
	r.claimAhead([]*conn{last.on}, isBefore)
	// The rest came behind last in the recording, and went to a later consumer. Now that consumer will not get them.
	for i := r.at + 1; last.unordered && i < len(r.scenario.Steps); i++ {
		if st := r.scenario.Steps[i]; st.AwaitsMessage() && st.Quantity == scenario.Some {
			r.claimOn(i, last.on, isBefore)
		}
	}
	r.settleAhead(func(_ *scenario.Step, c *capture) bool {
		return c.on == last.on && isBefore(c.Frame) && (c.unordered || last.unordered)
	})
}

// settleUnasked acknowledges a message that a consumer has got in place of one that needs no ACK.
func (r *replay) settleUnasked(c *capture, st *scenario.Step) {
	needsNone := false
	for _, s := range r.session(r.conn(st.Of)).subscriptions {
		needsNone = needsNone || s.mode() == "" && destinationOf(s.step) == destinationOf(r.subscriptionOf(c.on, c.Frame).step)
	}
	if needsNone {
		r.settle(c, &scenario.Step{Line: st.Line, Do: scenario.Send, Of: st.Of, Or: st.Or, Frame: scenario.Frame{Command: "ACK"}}, false)
	}
}

// settleAhead takes the later ACKs and NACKs of messages that have come, and reports whether there were any.
func (r *replay) settleAhead(chosen func(*scenario.Step, *capture) bool) (some bool) {
	for i := r.at + 1; i < len(r.scenario.Steps); i++ {
		st := &r.scenario.Steps[i]
		if c := r.captures[st.Frame.Settles]; st.Frame.Settles != "" && c != nil && !r.done[i] && chosen(st, c) && r.takesEffect(i) {
			r.done[i], some = true, true
			r.settle(c, st, true)
		}
	}
	return some
}

// takesEffect reports whether the ACK or NACK of a step is in no transaction, or in one that is committed.
func (r *replay) takesEffect(at int) bool {
	settles := r.scenario.Steps[at]
	id := settles.Frame.Get("transaction")
	for _, st := range r.scenario.Steps[at:] {
		if id != "" && st.Of == settles.Of && st.Sends("COMMIT", "ABORT") && st.Frame.Get("transaction") == id {
			return st.Sends("COMMIT")
		}
	}
	return id == ""
}
