package oracle

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// These are the questions by which a guide decides what to send next, and what to wait for.

// Frame returns the MESSAGE.
func (h *Delivery) Frame() *codec.Frame { return h.frame }

// Key returns that of its message.
func (h *Delivery) Key() string { return h.body }

// Conn returns the number of its connection.
func (h *Delivery) Conn() int { return h.session.conn }

// Subscription returns the id and the ack mode of the one that it is for.
func (h *Delivery) Subscription() (id, mode string) { return h.sub.id, h.sub.mode }

// Deliveries returns all so far.
func (b *book) Deliveries() []*Delivery { return b.hands }

// Posted returns how many messages were sent.
func (b *book) Posted() int { return len(b.posts) }

// NumberOf returns the place of a message among those, from 0; -1 if no message has the key.
func (b *book) NumberOf(key string) int {
	if p := b.posts[key]; p != nil {
		return p.number
	}
	return -1
}

// DestinationOf returns that of a message; empty if no message has the key.
func (b *book) DestinationOf(key string) string {
	if p := b.posts[key]; p != nil {
		return p.dest
	}
	return ""
}

// Arrived reports whether a message has come.
func (b *book) Arrived(key string) bool { return b.deliveries(key) > 0 }

// Greeted reports whether a connection has got CONNECTED.
func (b *book) Greeted(conn int) bool { return b.session(conn).greeted }

// Disconnected reports whether a connection has sent DISCONNECT.
func (b *book) Disconnected(conn int) bool { return b.session(conn).ended }

// MayBeRefused reports whether a connection has sent a doubtful frame.
func (b *book) MayBeRefused(conn int) bool { return b.session(conn).doubted }

// HasTwins reports whether a connection has made a subscription with the id of an open one.
func (b *book) HasTwins(conn int, id string) bool { return b.session(conn).twins[id] != nil }

// Doubted reports whether any has.
func (b *book) Doubted() bool {
	return slices.ContainsFunc(b.sessions, func(s *connection) bool { return s.doubted })
}

// HasAsked reports whether a connection has ever asked for a receipt.
func (b *book) HasAsked(conn int, receipt string) bool {
	return b.session(conn).receipts[receipt] != neverAsked
}

// HasAnswered reports whether that receipt has come.
func (b *book) HasAnswered(conn int, receipt string) bool {
	return b.session(conn).receipts[receipt] == receiptAnswered
}

// LastReceipt returns the one that a connection got last.
func (b *book) LastReceipt(conn int) string { return b.session(conn).lastReceipt }

// Subscribers returns how many open subscriptions a destination has.
func (b *book) Subscribers(dest string) int { return len(b.subscribers(dest)) }

// HasIdleSubscriber reports whether one of them can take a further message, whatever its prefetch.
func (b *book) HasIdleSubscriber(dest string) bool {
	return slices.ContainsFunc(b.subscribers(dest), b.idle)
}

// TakesAll reports whether one of them needs no ACKs.
func (b *book) TakesAll(dest string) bool {
	return slices.ContainsFunc(b.subscribers(dest), func(sub *subscription) bool { return sub.mode == "auto" && !sub.twinned })
}

// SubscriptionTo returns the id of a connection's latest subscription to a destination; empty if that has ended, or there is none.
func (b *book) SubscriptionTo(conn int, dest string) string {
	if sub := b.session(conn).to(dest); sub != nil && !sub.closing {
		return sub.id
	}
	return ""
}

// Holds returns how many deliveries a connection may settle, or has staged.
func (b *book) Holds(conn int) int {
	return len(slices.DeleteFunc(b.unsettled(b.session(conn)), func(h *Delivery) bool { return h.sub.closing || h.repeated }))
}

// Doubtful returns the latest delivery of a connection that is [scenario.SettlesAgain] or [scenario.SettlesLate]; nil if it has none. A
// message that has come twice is left out, since a broker may know both deliveries by one name.
func (b *book) Doubtful(conn int, which string) *Delivery {
	for _, h := range slices.Backward(b.hands) {
		again := which == scenario.SettlesAgain && h.state == handAcked && h.confirmed && !h.sub.closing && h.sub == h.session.sub(h.sub.id)
		late := which == scenario.SettlesLate && h.state == handWaiting && h.sub.removed && h.sub == h.session.sub(h.sub.id)
		if h.session == b.session(conn) && h.sub.mode != "auto" && !h.sub.twinned && b.deliveries(h.body) == 1 && (again || late) {
			return h
		}
	}
	return nil
}

// Holding returns the connections on which a prefetch limit for the whole connection could explain that an idle subscriber of dest gets
// nothing. STOMP leaves such limits to the broker, and the model knows only those for one subscription.
func (b *book) Holding(dest string, smallestLimit int) (conns []int) {
	for _, s := range b.sessions {
		held := b.unsettled(s)
		waits := func(sub *subscription) bool {
			return sub.dest == dest && !sub.closing && !slices.ContainsFunc(held, func(h *Delivery) bool { return h.sub == sub })
		}
		if !s.gone && len(held) >= smallestLimit && slices.ContainsFunc(s.subs, waits) {
			conns = append(conns, s.conn)
		}
	}
	return conns
}

// Overtaken reports whether a message that has never come was passed by one of some later ones on each way that it could take.
func (b *book) Overtaken(key string, later []string) bool {
	missing := b.posts[key]
	return missing != nil && !b.Arrived(key) && slices.ContainsFunc(later, func(key string) bool {
		p := b.posts[key]
		return p != nil && p.dest == missing.dest && p.session == missing.session && b.deliveries(key) >= b.Subscribers(missing.dest)
	})
}

// ServedSinceOneDelivery reports whether a message has come exactly once, and one of some later ones has come from its queue.
func (b *book) ServedSinceOneDelivery(key string, later []string) bool {
	dest := b.DestinationOf(key)
	return b.deliveries(key) == 1 && !b.IsTopic(dest) &&
		slices.ContainsFunc(later, func(key string) bool { return b.DestinationOf(key) == dest && b.Arrived(key) })
}

// SentTo reports whether a destination has had a SEND.
func (b *book) SentTo(dest string) bool {
	return b.anyPost(func(_ string, p *post) bool { return p.dest == dest })
}

func (b *book) anyPost(match func(key string, p *post) bool) bool {
	for key, p := range b.posts {
		if match(key, p) {
			return true
		}
	}
	return false
}

func (p *post) published() bool { return p.fate == postPlain || p.fate == postCommitted }

// MayHold reports whether a message of a queue has not come.
func (b *book) MayHold(queue string) bool {
	return b.anyPost(func(key string, p *post) bool { return p.dest == queue && p.published() && !b.Arrived(key) })
}

// MayHideMessages reports whether a queue may have messages that show only once all connections have ended.
func (b *book) MayHideMessages() bool {
	return slices.ContainsFunc(b.hands, func(h *Delivery) bool { return h.sub.mayHold() && !b.IsTopic(h.sub.dest) }) ||
		b.anyPost(func(_ string, p *post) bool { return p.fate == postStaged && !b.IsTopic(p.dest) })
}

// TakeDefaulted returns the connections that have taken messages of a queue in the default ack mode. The caller has to end them with
// DISCONNECT, after which those messages must not come back.
func (b *book) TakeDefaulted() (conns []int) {
	for _, h := range b.hands {
		if h.sub.defaulted && !h.sub.closing && !h.session.gone && !b.IsTopic(h.sub.dest) && b.deliveries(h.body) == 1 {
			conns, h.final = append(conns, h.session.conn), true
		}
	}
	return conns
}

// MayExpire returns the keys of the messages that a broker may hold, and so may give up during a pause.
func (b *book) MayExpire() (keys []string) {
	unsettled := func(h *Delivery) bool { return h.sub.mode != "auto" && (h.state != handAcked || !h.confirmed) }
	for key, p := range b.posts {
		if p.published() && (!b.Arrived(key) || b.IsTopic(p.dest) || slices.ContainsFunc(b.byBody[key], unsettled)) {
			keys = append(keys, key)
		}
	}
	return keys
}

func (sub *subscription) endedUnconfirmed() bool { return sub.closing && sub.receipt == "" }

// HasUnconfirmed reports whether a connection has ended a subscription to a destination without a receipt.
func (b *book) HasUnconfirmed(conn int, dest string) bool {
	return slices.ContainsFunc(b.session(conn).subs, func(sub *subscription) bool { return sub.endedUnconfirmed() && sub.dest == dest })
}

// ForUnconfirmed returns a delivery of one of some messages to such a subscription; nil if there is none.
func (b *book) ForUnconfirmed(conn int, keys []string) *Delivery {
	for _, key := range keys {
		for _, h := range b.byBody[key] {
			if h.session == b.session(conn) && h.sub.endedUnconfirmed() && h.named == h.sub.id {
				return h
			}
		}
	}
	return nil
}

// A View counts what the book says of a connection, and of its session.
type View struct {
	Subscriptions, Unsettled, StagedSends, StagedAcks, Transactions int
	Rivals, Backlog, Departed, Redelivered, Messages                int
}

// View returns that of a connection.
func (b *book) View(conn int) View {
	own := b.session(conn)
	v := View{Transactions: len(own.begun), Messages: len(b.posts)}
	count := func(n *int, holds bool) {
		if holds {
			*n++
		}
	}
	subscribed := map[string]*connection{}
	for _, s := range b.sessions {
		for _, sub := range s.subs {
			if s.gone || sub.closing {
				v.Departed++
				continue
			}
			count(&v.Subscriptions, s == own)
			count(&v.Rivals, subscribed[sub.dest] != nil && subscribed[sub.dest] != s)
			subscribed[sub.dest] = s
		}
	}
	for key, p := range b.posts {
		count(&v.StagedSends, p.session == own && p.fate == postStaged)
		count(&v.Backlog, p.published() && !b.Arrived(key))
		count(&v.Redelivered, b.deliveries(key) > 1 && !b.IsTopic(p.dest))
	}
	for _, h := range b.hands {
		count(&v.Unsettled, h.session == own && h.sub.mode != "auto" && h.state == handWaiting)
		count(&v.StagedAcks, h.session == own && h.state == handStaged)
	}
	return v
}
