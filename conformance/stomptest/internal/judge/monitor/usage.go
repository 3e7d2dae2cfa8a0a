package monitor

import "github.com/assay/assay/conformance/stomptest/internal/judge/usage"

// noteUsage takes a frame after the session has followed it.
func (c *Conn) noteUsage(f frame) {
	record := c.m.cfg.Usage
	switch {
	case record == nil:
		return
	case f.side == server:
		if f.Command == "MESSAGE" {
			record.Reached(usage.Body, f.size) // its producer may bypass the watch
		}
		return
	case !f.parsed():
		return // its header lines may be a part of a body
	}
	record.Client(f.Frame)
	record.Reached(usage.Subscriptions, len(c.subscriptions))
	record.Reached(usage.Transactions, len(c.transactions))
	if len(c.transactions) > 0 && f.Command == "SEND" {
		if tx := c.transactions[f.Get("transaction")]; tx != nil {
			tx.sent++
			record.Reached(usage.InTransaction, tx.sent)
		}
	}
}

// An ordinal is the place of a MESSAGE among those of a subscription in client mode. It is zero for any other.
type ordinal struct {
	sub *subscription
	n   int
}

func (c *Conn) ordinalOf(f frame) ordinal {
	if c.m.cfg.Usage == nil {
		return ordinal{}
	}
	sub := c.subscriptions[f.Get("subscription")]
	if sub == nil || !sub.acked || sub.Get("ack") != "client" {
		return ordinal{}
	}
	sub.delivered++
	return ordinal{sub, sub.delivered}
}

// noteCovered records how many messages one ACK covers. How many are outstanding says more about the broker than about the client.
func (c *Conn) noteCovered(key uint64) {
	if nth, _ := c.ackable.get(key); nth.sub != nil && nth.n > nth.sub.covered {
		c.m.cfg.Usage.Reached(usage.Unacknowledged, nth.n-nth.sub.covered)
		nth.sub.covered = nth.n
	}
}
