package oracle

import (
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/model/stompmodel"
)

// explain names the law that f, which the machine rejected on conn, breaks, and the rule in words. The
// fallback is a MAY: where no other law fits, nobody is blamed.
func (b *book) explain(conn int, f *codec.Frame) (law, rule string) {
	s := b.session(conn)
	if !s.greeted && f.Command != "ERROR" {
		return "STOMP-CONNECT-007", "CONNECTED comes before anything else"
	}
	switch f.Command {
	case "CONNECTED":
		return "STOMP-CONNECT-007", "CONNECT is answered with exactly one CONNECTED"
	case "MESSAGE":
		if law, rule := b.explainMessage(s, f); law != "" {
			return law, rule
		}
	case "RECEIPT":
		switch s.receipts[f.Get("receipt-id")] {
		case neverAsked:
			return "STOMP-RECEIPT-001", "a RECEIPT carries an id that was requested on its connection"
		case receiptAnswered:
			return "STOMP-RECEIPT-001", "each request is answered by one RECEIPT"
		case receiptRefused:
			return "STOMP-RECEIPT-001", "a frame that was answered by ERROR gets no RECEIPT"
		}
	case "ERROR":
		if id, ok := f.Lookup("receipt-id"); ok && s.receipts[id] != receiptPending {
			return "STOMP-ERROR-004", "an ERROR names no receipt but that of the frame to blame"
		}
	}
	return "STOMP-SUBSCRIBE-008", "a message that waits for its ACK is not delivered again while its consumer lives and has not refused it"
}

func (b *book) explainMessage(s *connection, f *codec.Frame) (law, rule string) {
	body := string(f.Body)
	p := b.posts[body]
	if p == nil {
		return "STOMP-SEND-004", "a MESSAGE carries the body of a SEND, unchanged"
	}
	switch p.fate {
	case postStaged:
		return "STOMP-TX-003", "a message sent in a transaction is not visible before its COMMIT"
	case postAborted:
		return "STOMP-TX-003", "a message sent in a transaction is never visible after its ABORT"
	case postAbandoned:
		return "STOMP-TX-005", "a transaction that was not committed is aborted when its connection ends"
	}
	sub, law, rule := b.addressee(s, f, p)
	if law != "" {
		return law, rule
	}
	var last *Delivery
	for _, h := range b.hands {
		if h.body != body || b.IsTopic(p.dest) && h.sub != sub {
			continue
		}
		if h.state == handAcked && h.confirmed {
			return b.settledLaw(h)
		}
		last = h
	}
	if last != nil && last.final {
		return "STOMP-SUBSCRIBE-004", "a missing ack means auto: what was delivered counts as received"
	}
	if last != nil && last.sub == sub && !sub.mayHold() && f.Get("subscription") != "" {
		return "STOMP-SEND-004", monitor.OneCopy
	}
	if n := b.nacked; n != nil && last != nil && last != n && last.sub == n.sub && last.state == handWaiting {
		return "STOMP-NACK-002", "a NACK is about the named message, in client mode also about those before it, and never about a later one"
	}
	return "", ""
}

// addressee returns the subscription that a MESSAGE is for, or the law that it breaks to be there.
func (b *book) addressee(s *connection, f *codec.Frame, p *post) (sub *subscription, law, rule string) {
	id, named := f.Lookup("subscription")
	sub = s.named(id, p.dest)
	if b.version == "1.0" && sub == nil {
		sub = s.to(p.dest)
		if named && sub != nil {
			return nil, "STOMP-SUBSCRIBE-002", "in 1.0 a subscription header carries the id of the subscription"
		}
	}
	if sub == nil {
		return nil, "STOMP-SUBSCRIBE-010", "a MESSAGE names a subscription of its connection"
	}
	former := func(o *subscription) bool { return o.id == sub.id && o.dest == p.dest && o.removed }
	switch {
	case sub.removed && b.version == "1.0":
		return nil, "STOMP-UNSUBSCRIBE-002", "an UNSUBSCRIBE by id or by destination removes the subscription, and after its RECEIPT no MESSAGE follows"
	case sub.removed, sub.dest != p.dest && slices.ContainsFunc(s.subs, former):
		return nil, "STOMP-UNSUBSCRIBE-003", "after the RECEIPT of its UNSUBSCRIBE a subscription gets no MESSAGE"
	case sub.dest != p.dest:
		return nil, "STOMP-SUBSCRIBE-010", "a MESSAGE names a subscription to its destination"
	}
	return sub, "", ""
}

// settledLaw names the law that says that h is settled.
func (b *book) settledLaw(h *Delivery) (law, rule string) {
	switch {
	case h.viaTx:
		return "STOMP-TX-004", "an ACK in a transaction takes effect at its COMMIT, and what it settles does not come back"
	case h.sub.mode == "client-individual":
		return "STOMP-SUBSCRIBE-007", "a message that was acknowledged individually is settled and must not come back"
	case b.version == "1.0":
		return "STOMP-SUBSCRIBE-005", "a message that was acknowledged in client mode is settled and must not come back"
	default:
		return "STOMP-SUBSCRIBE-006", "a message covered by a cumulative ACK is settled and must not come back"
	}
}

// missing names the law that the lack of o breaks. A message that had been delivered before is another matter than
// one that never was: the laws leave redelivery to the target, so only what took the message away can be wrong.
func (b *book) missing(o stompmodel.Obligation) (law, rule string) {
	var last *Delivery
	for _, h := range b.hands {
		if h.body == o.Body && !b.IsTopic(b.posts[o.Body].dest) {
			last = h
		}
	}
	const stays = ": the target redelivers what is not acknowledged, and this does not come back"
	switch {
	case last == nil && o.Law == "STOMP-SUBSCRIBE-001" && b.version == "1.0":
		return "STOMP-SEND-004", OwedRule(o.Law)
	case last == nil:
		return o.Law, OwedRule(o.Law)
	case last.undone:
		return "STOMP-TX-004", "an ACK in a transaction that was not committed has no effect" + stays
	case last.sub.mode == "client-individual" && b.ackedBeside(last, func(*Delivery) bool { return true }):
		return "STOMP-SUBSCRIBE-007", "an individual ACK settles the named message alone" + stays
	case last.sub.mode == "client" && b.version != "1.0" && b.ackedBeside(last, func(h *Delivery) bool {
		return h.sub != last.sub || slices.Index(b.hands, h) < slices.Index(b.hands, last)
	}):
		return "STOMP-SUBSCRIBE-006", "a cumulative ACK covers the named message and those before it on its subscription, and no other" + stays
	}
	return "STOMP-SUBSCRIBE-008", "a message that was not acknowledged becomes available again" + stays
}

// ackedBeside reports whether the session of h acknowledged another message that matches.
func (b *book) ackedBeside(h *Delivery, match func(*Delivery) bool) bool {
	return slices.ContainsFunc(b.hands, func(o *Delivery) bool { return o != h && o.session == h.session && o.state == handAcked && match(o) })
}

// OwedRule words the rule by which something is owed under a law.
func OwedRule(law string) string {
	switch law {
	case "STOMP-RECEIPT-001":
		return "a frame with a receipt header is answered by one RECEIPT once it is processed"
	case "STOMP-TX-003":
		return "all messages of a transaction are visible after its COMMIT"
	case "STOMP-SUBSCRIBE-001":
		return "a subscription that was made gets the messages of its destination"
	default:
		return "what the target owes arrives"
	}
}
