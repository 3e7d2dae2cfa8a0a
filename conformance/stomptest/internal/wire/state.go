package wire

import (
	"cmp"
	"slices"
)

// A clientState is what the frames of one session have opened and not yet ended. The watch for refusals and the ledger both go by it.
type clientState struct {
	conn          *Conn
	subscriptions []*subscription
	transactions  map[string][]*sent // with their SENDs
	unsettled     []*arrival         // in the order of arrival
	sends         int
	leaving       bool // it has sent DISCONNECT, or left
}

func newClientState(p *Conn) clientState {
	return clientState{conn: p, transactions: map[string][]*sent{}}
}

type subscription struct {
	id, destination, mode string
	since                 int // the id of its SUBSCRIBE in a ledger
}

// follow takes in a frame. It returns how far a server may refuse it, and whether the state of the session allows it.
func (c *clientState) follow(s *sent) (leeway, bool) {
	tx, inTx := s.Lookup("transaction")
	sends, open := c.transactions[tx]
	if inTx && open == (s.Command == "BEGIN") {
		return 0, false
	}
	switch s.Command {
	case "SEND":
		c.sends++
		if inTx {
			s.withheld, c.transactions[tx] = staged, append(sends, s)
		}
		return byError, s.Get("destination") != ""
	case "SUBSCRIBE":
		return byError, c.subscribe(s)
	case "UNSUBSCRIBE":
		return c.unsubscribe(&s.Frame)
	case "ACK", "NACK":
		return c.settle(&s.Frame)
	case "BEGIN":
		c.transactions[tx] = nil
		return none, inTx
	case "COMMIT":
		c.finish(tx, committed)
		if len(sends) > 0 {
			return byError, inTx // its SENDs may be processed only now
		}
		return none, inTx
	case "ABORT":
		c.finish(tx, aborted)
		return none, inTx
	case "DISCONNECT":
		c.leave()
	}
	return unstated, true
}

// named returns the subscription with an id, or without one that to a destination; nil if there is none.
func (c *clientState) named(id, destination string) *subscription {
	for _, sub := range c.subscriptions {
		if id != "" && sub.id == id || id == "" && sub.destination == destination {
			return sub
		}
	}
	return nil
}

func (c *clientState) subscribe(s *sent) bool {
	sub := &subscription{s.Get("id"), s.Get("destination"), cmp.Or(s.Get("ack"), "auto"), s.id}
	fresh := c.named(sub.id, sub.destination) == nil
	c.subscriptions, s.opens = append(c.subscriptions, sub), sub
	knownMode := slices.Contains([]string{"auto", "client", "client-individual"}, sub.mode)
	return fresh && knownMode && sub.destination != "" && (sub.id != "" || s.Version == "1.0")
}

func (c *clientState) unsubscribe(f *Frame) (leeway, bool) {
	sub := c.named(f.Get("id"), f.Get("destination"))
	if sub == nil {
		return 0, false
	}
	c.unsettled = slices.DeleteFunc(c.unsettled, func(a *arrival) bool { return a.subscription == sub })
	c.subscriptions = slices.DeleteFunc(c.subscriptions, func(o *subscription) bool { return o == sub })
	if f.Get("id") != sub.id {
		return unstated, true // 1.0 can be read as asking for the id
	}
	return none, true
}

// subscriptionOf returns the one that a MESSAGE is for; nil if there is none.
func (c *clientState) subscriptionOf(m *Frame) *subscription {
	for _, sub := range c.subscriptions {
		if id, named := m.Lookup("subscription"); named && id == sub.id || !named && m.Get("destination") == sub.destination {
			return sub
		}
	}
	return nil
}

// delivered takes in a MESSAGE whose subscription is known.
func (c *clientState) delivered(a *arrival) {
	a.ack = c.conn.AckFrame("ACK", a.Frame)
	if a.subscription.mode != "auto" {
		// A redelivery replaces the delivery before it.
		c.unsettled = slices.DeleteFunc(c.unsettled, func(o *arrival) bool { return o.namedBy(a.ack) })
		c.unsettled = append(c.unsettled, a)
	}
}

func (a *arrival) namedBy(f *Frame) bool {
	return a.ack != nil && !slices.ContainsFunc(a.ack.Headers, func(h Header) bool { return h.Value == "" || f.Get(h.Name) != h.Value })
}

func (c *clientState) settle(f *Frame) (leeway, bool) {
	s, tx := c.conn.T, f.Get("transaction")
	at := slices.IndexFunc(c.unsettled, func(d *arrival) bool { return d.namedBy(f) })
	if at < 0 {
		return 0, false
	}
	named, freedom := c.unsettled[at], none
	var kept []*arrival
	for i, d := range c.unsettled {
		same := d.subscription == named.subscription
		// STOMP limits a cumulative ACK to its subscription, and does not say so of NACK.
		covered := i == at || named.subscription.mode == "client" && (i < at && (same || f.Command == "NACK") || same && s.Known.Reorders)
		switch {
		case !covered:
			kept = append(kept, d)
		case d.transaction != "":
			return 0, false
		case tx != "":
			d.transaction, kept = tx, append(kept, d)
		}
		if covered && d.rolledBack {
			freedom = unstated // that ABORT takes an ACK back is a SHOULD
		}
	}
	c.unsettled = kept
	return freedom, true
}

func (c *clientState) finish(tx, outcome string) {
	for _, s := range c.transactions[tx] {
		s.withheld = outcome
	}
	delete(c.transactions, tx)
	c.unsettled = slices.DeleteFunc(c.unsettled, func(a *arrival) bool { return outcome == committed && a.transaction == tx })
	for _, a := range c.unsettled {
		if a.transaction == tx {
			a.transaction, a.rolledBack = "", true
		}
	}
}

func (c *clientState) leave() {
	c.leaving = true
	for tx := range c.transactions {
		c.finish(tx, abandoned)
	}
}
