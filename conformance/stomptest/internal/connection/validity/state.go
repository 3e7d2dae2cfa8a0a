package validity

import (
	"cmp"
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// What has become of a SEND in a transaction.
const (
	committed = ""
	Staged    = "staged"
	Aborted   = "aborted"
	Abandoned = "abandoned"
)

// A Session is what the frames of one connection have opened and not yet ended.
type Session struct {
	Version       string
	Subscriptions []*Subscription
	Leaving       bool // it has sent DISCONNECT, or left

	broker       *traits.Broker
	transactions map[string][]*Sent // with their SENDs
	unsettled    []*Delivery        // in the order of arrival
	sends        int
}

// A Sent is a frame of the client, and what has become of it in its session.
type Sent struct {
	record.Step
	Withheld string        // Staged, Aborted or Abandoned; empty: visible
	Opens    *Subscription // by a SUBSCRIBE
}

// A Delivery is a frame of the target, and if that is a MESSAGE, how far it has been settled.
type Delivery struct {
	*codec.Frame
	Subscription *Subscription

	ack         *codec.Frame // that settles it
	transaction string       // in which it is being settled
	rolledBack  bool         // it was settled in a transaction that was aborted
}

// NewSession returns one in which nothing has been sent.
func NewSession(broker *traits.Broker, version string) Session {
	return Session{Version: version, broker: broker, transactions: map[string][]*Sent{}}
}

type Subscription struct {
	ID, Destination, Mode string
	Since                 int // the id of its SUBSCRIBE in a ledger
}

// Follow takes in a frame. It returns how far a server may refuse it, and whether the state of the session allows it.
func (c *Session) Follow(s *Sent) (Leeway, bool) {
	tx, inTx := s.Lookup("transaction")
	sends, open := c.transactions[tx]
	if inTx && open == (s.Command == "BEGIN") {
		return 0, false
	}
	switch s.Command {
	case "SEND":
		c.sends++
		if inTx {
			s.Withheld, c.transactions[tx] = Staged, append(sends, s)
		}
		return ByError, s.Get("destination") != ""
	case "SUBSCRIBE":
		return ByError, c.subscribe(s)
	case "UNSUBSCRIBE":
		return c.unsubscribe(&s.Frame)
	case "ACK", "NACK":
		return c.settle(&s.Frame)
	case "BEGIN":
		c.transactions[tx] = nil
		return None, inTx
	case "COMMIT":
		c.finish(tx, committed)
		if len(sends) > 0 {
			return ByError, inTx // its SENDs may be processed only now
		}
		return None, inTx
	case "ABORT":
		c.finish(tx, Aborted)
		return None, inTx
	case "DISCONNECT":
		c.Leave()
	}
	return Unstated, true
}

// named returns the subscription with an id, or without one that to a destination; nil if there is none.
func (c *Session) named(id, destination string) *Subscription {
	for _, sub := range c.Subscriptions {
		if id != "" && sub.ID == id || id == "" && sub.Destination == destination {
			return sub
		}
	}
	return nil
}

func (c *Session) subscribe(s *Sent) bool {
	sub := &Subscription{s.Get("id"), s.Get("destination"), cmp.Or(s.Get("ack"), "auto"), s.ID}
	fresh := c.named(sub.ID, sub.Destination) == nil
	c.Subscriptions, s.Opens = append(c.Subscriptions, sub), sub
	knownMode := slices.Contains([]string{"auto", "client", "client-individual"}, sub.Mode)
	return fresh && knownMode && sub.Destination != "" && (sub.ID != "" || s.Version == "1.0")
}

func (c *Session) unsubscribe(f *codec.Frame) (Leeway, bool) {
	sub := c.named(f.Get("id"), f.Get("destination"))
	if sub == nil {
		return 0, false
	}
	c.unsettled = slices.DeleteFunc(c.unsettled, func(a *Delivery) bool { return a.Subscription == sub })
	c.Subscriptions = slices.DeleteFunc(c.Subscriptions, func(o *Subscription) bool { return o == sub })
	if f.Get("id") != sub.ID {
		return Unstated, true // 1.0 can be read as asking for the id
	}
	return None, true
}

// subscriptionOf returns the one that a MESSAGE is for; nil if there is none.
func (c *Session) subscriptionOf(m *codec.Frame) *Subscription {
	for _, sub := range c.Subscriptions {
		if id, named := m.Lookup("subscription"); named && id == sub.ID || !named && m.Get("destination") == sub.Destination {
			return sub
		}
	}
	return nil
}

// Delivered takes in a MESSAGE whose subscription is known.
func (c *Session) Delivered(a *Delivery) {
	a.ack = traits.AckFrame("ACK", a.Frame, c.Version, c.broker.Known.AcksBySubscription)
	if a.Subscription.Mode != "auto" {
		// A redelivery replaces the delivery before it. A copy for another subscription needs an ACK of its own, whatever its name.
		c.unsettled = slices.DeleteFunc(c.unsettled, func(o *Delivery) bool { return o.Subscription == a.Subscription && o.NamedBy(a.ack) })
		c.unsettled = append(c.unsettled, a)
	}
}

// NamedBy reports whether an ACK or a NACK is that of the message.
func (a *Delivery) NamedBy(f *codec.Frame) bool {
	return a.ack != nil && !slices.ContainsFunc(a.ack.Headers, func(h codec.Header) bool { return h.Value == "" || f.Get(h.Name) != h.Value })
}

func (c *Session) settle(f *codec.Frame) (Leeway, bool) {
	s, tx := c.broker, f.Get("transaction")
	at := slices.IndexFunc(c.unsettled, func(d *Delivery) bool { return d.NamedBy(f) })
	if at < 0 {
		return 0, false
	}
	named, freedom := c.unsettled[at], None
	var kept []*Delivery
	for i, d := range c.unsettled {
		same := d.Subscription == named.Subscription
		// STOMP limits a cumulative ACK to its subscription, and does not say so of NACK.
		covered := i == at || named.Subscription.Mode == "client" && (i < at && (same || f.Command == "NACK") || same && s.Known.Reorders)
		switch {
		case !covered:
			kept = append(kept, d)
		case d.transaction != "":
			return 0, false
		case tx != "":
			d.transaction, kept = tx, append(kept, d)
		}
		if covered && d.rolledBack {
			freedom = Unstated // that ABORT takes an ACK back is a SHOULD
		}
	}
	c.unsettled = kept
	return freedom, true
}

func (c *Session) finish(tx, outcome string) {
	for _, s := range c.transactions[tx] {
		s.Withheld = outcome
	}
	delete(c.transactions, tx)
	c.unsettled = slices.DeleteFunc(c.unsettled, func(a *Delivery) bool { return outcome == committed && a.transaction == tx })
	for _, a := range c.unsettled {
		if a.transaction == tx {
			a.transaction, a.rolledBack = "", true
		}
	}
}

func (c *Session) Leave() {
	c.Leaving = true
	for tx := range c.transactions {
		c.finish(tx, Abandoned)
	}
}
