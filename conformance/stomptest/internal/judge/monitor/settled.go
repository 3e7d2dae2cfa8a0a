package monitor

import (
	"slices"
	"strings"
)

// Where all producers are known, a body that was sent once names one message. So it shows when that message returns after its ACK.

var staysSettled = map[string]*rule{
	"client":            newRule(server, "SUBSCRIBE-006", "a message does not return after the RECEIPT of an ACK that covers it", noSuchFrame),
	"client-individual": newRule(server, "SUBSCRIBE-007", "a message does not return after the RECEIPT of its ACK", noSuchFrame),
}

// A settlement follows one delivery to the RECEIPT of its ACK.
type settlement struct {
	msg                 *message
	sub                 *subscription
	first, ack, receipt frame
}

// awaitAck notes a delivery that has to be acknowledged. 1.0 does not say what an ACK covers.
func (c *Conn) awaitAck(d delivery) {
	if !c.m.cfg.AllProducers || staysSettled[d.sub.Get("ack")] == nil || d.sub.reused || c.version == "1.0" {
		return
	}
	key := c.m.hash(0, d.Get("ack"))
	if c.version == "1.1" {
		key = c.m.hash(0, d.Get("message-id"), d.Get("subscription"))
	}
	s := &settlement{msg: d.msg, sub: d.sub, first: d.kept()}
	c.unsettled.put(key, s, 1)
	if d.sub.Get("ack") == "client" {
		d.sub.unsettled = append(d.sub.unsettled[max(0, len(d.sub.unsettled)+1-remembered):], s)
	}
}

// settle follows an ACK or NACK. A second one for a delivery may be ignored, so only the first counts.
func (c *Conn) settle(f frame, key uint64, tx *transaction, asked *request) {
	named, known := c.unsettled.get(key)
	if !known || named.ack.Frame != nil {
		return
	}
	covered := []*settlement{named}
	if i := slices.Index(named.sub.unsettled, named); i >= 0 {
		covered, named.sub.unsettled = named.sub.unsettled[:i+1:i+1], named.sub.unsettled[i+1:]
	}
	ack := f.kept()
	for _, s := range covered {
		s.ack = ack
	}
	switch {
	case f.Command == "NACK" || !c.trusts(client) || c.subscriptions[named.sub.key()] != named.sub:
	case tx != nil && len(tx.acks) < remembered:
		tx.acks = append(tx.acks, covered...)
	case tx == nil:
		asked.confirms(covered)
	}
}

// confirms says that the RECEIPT of a request settles some deliveries. One that several frames share does not say which it is for.
func (r *request) confirms(acks []*settlement) {
	if r != nil && r.open == 1 {
		r.acks = acks
	}
}

func (s *settlement) confirm(receipt frame) {
	s.receipt, s.msg.settled = receipt.kept(), s
	if c := s.sub.on; s.msg.count == 1 && c.m.vouches(delivery{sub: s.sub, msg: s.msg}) {
		c.breaks(staysSettled[s.sub.Get("ack")], false)
	}
}

// judgeReturn reports whether a delivery is that of a message which was settled.
func (m *Monitor) judgeReturn(d delivery) bool {
	s := d.msg.settled
	if s == nil || d.msg.count > 1 || !m.vouches(d) {
		return false
	}
	// A subscription that was there beside the first gets a copy, and so may a durable or retroactive one, or a browser.
	successor := d.sub.At.After(s.receipt.At) && d.sub.destination == s.sub.destination && d.sub.plain() && s.sub.plain()
	r := staysSettled[s.sub.Get("ack")]
	if d.sub != s.sub && !successor || !d.on.breaks(r, true) {
		return false
	}
	f := d.on.finding(r, AckIgnored, m.describe(d.frame), s.first, s.ack, s.receipt, d.frame)
	if d.sub != s.sub && d.Get("redelivered") != "true" && !strings.HasPrefix(d.sub.destination, "/queue/") {
		f.Loose, f.Reason = true, f.Reason+", unless its destination keeps messages for later subscribers"
	}
	m.cfg.Found(f)
	return true
}

// plain reports whether a subscription asks for nothing but what STOMP defines, and a limit on unacknowledged messages.
func (s *subscription) plain() bool {
	return !slices.ContainsFunc(s.Headers, func(h Header) bool {
		return !slices.Contains(protocolHeaders, h.Name) && h.Name != "prefetch-count" && h.Name != "activemq.prefetchSize"
	})
}
