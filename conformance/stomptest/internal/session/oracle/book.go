package oracle

import (
	"cmp"
	"maps"
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A book keeps what a session did, from the client's side: enough to choose what to acknowledge and
// to name the law when the machine rejects an observation. It gives no verdict.
type book struct {
	version  string
	topics   []string // the destinations that fan out
	sessions []*connection
	posts    map[string]*post
	hands    []*Delivery
	byBody   map[string][]*Delivery
	nacked   *Delivery // what the latest frame of all refused, nil if it was no NACK
	nacks    []cumulativeNack
}

// A connection is one session on the wire. The latest with a number is the current one.
type connection struct {
	conn        int
	greeted     bool
	subs        []*subscription
	receipts    map[string]receiptState
	staged      map[string]string // the transaction of each receipt, until the end of that is confirmed
	ending      map[string]string // the transaction that the frame with each receipt ends
	lastReceipt string            // that has come
	ended       bool              // by DISCONNECT
	gone        bool              // in any way
	begun       map[string]bool   // the open transactions; false: one of them was begun twice
	twins       map[string]*twins // by id
	doubted     bool              // it has sent a doubtful frame, for which the broker may end it at any time
}

type receiptState int

const (
	neverAsked receiptState = iota
	receiptPending
	receiptAnswered
	receiptRefused
)

type subscription struct {
	id, dest, mode string
	defaulted      bool   // its SUBSCRIBE had no ack header
	closing        bool   // UNSUBSCRIBE was sent
	receipt        string // of the UNSUBSCRIBE
	removed        bool   // it was answered
	twinned        bool   // another has its id, so that the broker may have only one of the two
}

// mayHold reports whether what comes under its id may need an ACK.
func (sub *subscription) mayHold() bool { return sub.mode != "auto" || sub.twinned }

type postFate int

const (
	postPlain postFate = iota
	postStaged
	postCommitted
	postAborted
	postAbandoned // its session ended before COMMIT
)

// A post is one SEND.
type post struct {
	number  int // among those of the book, from 0
	dest    string
	session *connection
	tx      string
	fate    postFate
}

type handState int

const (
	handWaiting handState = iota
	handAcked
	handNacked
	handStaged  // named by an ACK or NACK of an open transaction
	handCovered // 1.0 only: an ACK of a later message may have covered it
)

// A Delivery is one MESSAGE that arrived.
type Delivery struct {
	final   bool // it came in the default ack mode, well before a DISCONNECT
	body    string
	session *connection
	sub     *subscription
	named   string // its subscription header
	frame   *codec.Frame
	state   handState

	tx        string // transaction of a staged one
	command   string // what settled or will settle it
	viaTx     bool
	receipt   string // of the frame that settled it, "" if it had none
	confirmed bool   // that receipt came
	repeated  bool   // its subscription has had the message again since
	undone    bool   // it was named in a transaction that was not committed
}

func newBook(version string, topics []string, conns int) *book {
	b := &book{version: version, topics: topics, posts: map[string]*post{}, byBody: map[string][]*Delivery{}}
	for c := range conns {
		b.open(c).greeted = true
	}
	return b
}

// IsTopic reports whether a destination gives each message to every subscription.
func (b *book) IsTopic(dest string) bool { return slices.Contains(b.topics, dest) }

func (b *book) open(conn int) *connection {
	s := &connection{
		conn: conn, receipts: map[string]receiptState{}, staged: map[string]string{}, ending: map[string]string{},
		begun: map[string]bool{}, twins: map[string]*twins{},
	}
	b.sessions = append(b.sessions, s)
	return s
}

func (b *book) session(conn int) *connection {
	for _, s := range slices.Backward(b.sessions) {
		if s.conn == conn {
			return s
		}
	}
	return nil
}

// isProvisional reports whether a receipt has confirmed only that its frame is staged. An ERROR for the transaction may name that frame.
func (s *connection) isProvisional(receipt string) bool {
	return s.staged[receipt] != "" && s.receipts[receipt] == receiptAnswered
}

// sub returns the latest subscription of that id, nil if there never was one.
func (s *connection) sub(id string) *subscription {
	for _, sub := range slices.Backward(s.subs) {
		if sub.id == id {
			return sub
		}
	}
	return nil
}

// to returns the latest subscription to dest, nil if there never was one.
func (s *connection) to(dest string) *subscription {
	for _, sub := range slices.Backward(s.subs) {
		if sub.dest == dest {
			return sub
		}
	}
	return nil
}

// named returns the latest subscription with an id, and if two have had it at once, the one to dest.
func (s *connection) named(id, dest string) *subscription {
	if t := s.twins[id]; t != nil && t.first.dest == dest {
		return t.first
	}
	return s.sub(id)
}

func (s *connection) asked(f *codec.Frame) {
	if receipt := f.Get("receipt"); receipt != "" {
		s.receipts[receipt] = receiptPending
		if tx := f.Get("transaction"); tx != "" {
			s.staged[receipt] = tx
		}
	}
}

func (s *connection) subscribe(f *codec.Frame) *subscription {
	sub := &subscription{id: f.Get("id"), dest: f.Get("destination"), mode: cmp.Or(f.Get("ack"), "auto"), defaulted: f.Get("ack") == ""}
	s.subs = append(s.subs, sub)
	return sub
}

func (b *book) post(s *connection, f *codec.Frame) *post {
	p := &post{number: len(b.posts), dest: f.Get("destination"), session: s}
	b.posts[string(f.Body)] = p
	return p
}

// wrote takes in a valid frame that the client sent. hand is the delivery that an ACK or NACK names.
func (b *book) wrote(s *connection, f *codec.Frame, hand *Delivery) {
	receipt, tx := f.Get("receipt"), f.Get("transaction")
	switch f.Command {
	case "CONNECT":
		b.open(s.conn)
	case "SEND":
		if p := b.post(s, f); tx != "" {
			p.tx, p.fate = tx, postStaged
		}
	case "SUBSCRIBE":
		s.subscribe(f)
	case "BEGIN":
		s.begun[tx] = true
	case "UNSUBSCRIBE":
		sub := s.sub(f.Get("id"))
		if _, named := f.Lookup("id"); !named {
			sub = s.to(f.Get("destination"))
		}
		sub.closing, sub.receipt = true, receipt
	case "ACK", "NACK":
		if f.Command == "NACK" && tx == "" {
			b.nacked = hand
			b.noteNack(hand)
		}
		for _, h := range b.covered(hand) {
			h.command, h.receipt = f.Command, receipt
			if tx != "" {
				h.state, h.tx = handStaged, tx
			} else {
				b.settle(h)
			}
		}
	case "COMMIT", "ABORT":
		if s.ending[receipt] = tx; !s.begun[tx] {
			receipt = "" // the second BEGIN may have discarded its ACKs, so nothing confirms them
		}
		delete(s.begun, tx)
		b.finish(s, tx, f.Command == "COMMIT", receipt)
	case "DISCONNECT":
		s.ended = true
		b.abandon(s)
	}
}

// covered returns the deliveries that an ACK or NACK of h is about.
func (b *book) covered(h *Delivery) []*Delivery {
	out := []*Delivery{h}
	if h.sub.mode != "client" || b.version == "1.0" {
		return out
	}
	for _, other := range b.hands {
		if other == h {
			break
		}
		if other.sub == h.sub && other.state == handWaiting {
			out = append(out, other)
		}
	}
	return out
}

func (b *book) settle(h *Delivery) {
	h.state = handAcked
	if h.command == "NACK" {
		h.state = handNacked
	}
	if b.version != "1.0" {
		return
	}
	// No text of 1.0 says whether client mode is cumulative, so earlier ones are left alone from here on.
	for _, other := range b.hands {
		if other == h {
			return
		}
		if other.sub == h.sub && other.state == handWaiting {
			other.state = handCovered
		}
	}
}

func (b *book) finish(s *connection, tx string, commit bool, receipt string) {
	for _, p := range b.posts {
		if p.session == s && p.tx == tx && p.fate == postStaged {
			p.fate = postAborted
			if commit {
				p.fate = postCommitted
			}
		}
	}
	for _, h := range b.hands {
		if h.session != s || h.tx != tx || h.state != handStaged {
			continue
		}
		h.state, h.tx, h.undone = handWaiting, "", !commit
		if commit {
			h.viaTx, h.receipt = true, receipt
			b.settle(h)
		}
	}
}

// abandon ends the open transactions of s (STOMP-TX-005).
func (b *book) abandon(s *connection) {
	s.gone = true
	for _, p := range b.posts {
		if p.session == s && p.fate == postStaged {
			p.fate = postAbandoned
		}
	}
	for _, h := range b.hands {
		if h.session == s && h.state == handStaged {
			h.state, h.tx, h.undone = handWaiting, "", true
		}
	}
}

// dropped takes in the end of a connection.
func (b *book) dropped(conn int) { b.abandon(b.session(conn)) }

// read takes in a frame that the machine allowed.
func (b *book) read(conn int, f *codec.Frame) {
	s := b.session(conn)
	switch f.Command {
	case "CONNECTED":
		s.greeted = true
	case "MESSAGE":
		h := &Delivery{body: string(f.Body), session: s, named: f.Get("subscription"), frame: f}
		p := b.posts[h.body]
		if h.sub = s.sub(h.named); p != nil {
			h.sub = cmp.Or(s.named(h.named, p.dest), s.to(p.dest))
		}
		if h.sub == nil {
			return
		}
		s.twins[h.named].delivered(p, f)
		for _, earlier := range b.byBody[h.body] {
			earlier.repeated = earlier.repeated || earlier.sub == h.sub
		}
		b.hands, b.byBody[h.body] = append(b.hands, h), append(b.byBody[h.body], h)
	case "RECEIPT":
		id := f.Get("receipt-id")
		s.receipts[id], s.lastReceipt = receiptAnswered, id
		maps.DeleteFunc(s.staged, func(_, tx string) bool { return tx == s.ending[id] })
		for _, t := range s.twins {
			t.answered(id, len(b.posts))
		}
		for _, sub := range s.subs {
			sub.removed = sub.removed || sub.closing && sub.receipt == id
		}
		for _, h := range b.hands {
			h.confirmed = h.confirmed || h.session == s && h.receipt == id && (h.state == handAcked || h.state == handNacked)
		}
	case "ERROR":
		if id, ok := f.Lookup("receipt-id"); ok && s.receipts[id] == receiptPending {
			s.receipts[id] = receiptRefused
		}
	}
}

// Waiting returns the deliveries of conn that a client may acknowledge without any target having a reason to
// refuse: of an open subscription that acknowledges, neither settled nor staged, nor together with one that is staged.
func (b *book) Waiting(conn int) (out []*Delivery) {
	s := b.session(conn)
	// A cumulative ACK may meet an earlier delivery that an open transaction settles. In 1.0, where some targets are cumulative and some
	// are not, it may meet any.
	staged := map[*subscription]bool{}
	for _, h := range b.hands {
		switch {
		case h.session != s || h.sub.closing || h.sub.mode == "auto":
		case h.sub.twinned: // nobody knows which of the two an ACK would be for
		case h.state == handStaged && h.sub.mode == "client":
			staged[h.sub] = true
		case h.state == handWaiting && !h.repeated && !staged[h.sub]:
			out = append(out, h)
		}
	}
	return slices.DeleteFunc(out, func(h *Delivery) bool { return b.version == "1.0" && staged[h.sub] })
}

// NackIsAmbiguous reports whether a cumulative NACK of h could cover a delivery to another subscription. STOMP limits a cumulative
// ACK to its subscription, and does not say so of NACK.
func (b *book) NackIsAmbiguous(h *Delivery) bool {
	return h.sub.mode == "client" && slices.ContainsFunc(b.hands[:slices.Index(b.hands, h)], func(o *Delivery) bool {
		return o.session == h.session && o.sub != h.sub && o.sub.mayHold() && (o.state == handWaiting || o.state == handStaged)
	})
}

// deliveries returns how often the message of that body arrived.
func (b *book) deliveries(body string) int { return len(b.byBody[body]) }

// subscribers returns the open subscriptions to a destination.
func (b *book) subscribers(dest string) (subs []*subscription) {
	for _, s := range b.sessions {
		for _, sub := range s.subs {
			if sub.dest == dest && !sub.closing && !s.gone {
				subs = append(subs, sub)
			}
		}
	}
	return subs
}

// idle reports whether a subscription can take one more message, whatever its prefetch.
func (b *book) idle(sub *subscription) bool {
	holds := func(h *Delivery) bool { return h.sub == sub && (h.state != handAcked || !h.confirmed) }
	return !sub.twinned && (sub.mode == "auto" || !slices.ContainsFunc(b.hands, holds))
}

// unsettled returns the deliveries of a session that may still need an ACK, also those of subscriptions that have ended.
func (b *book) unsettled(s *connection) (held []*Delivery) {
	for _, h := range b.hands {
		if h.session == s && h.sub.mayHold() && h.state != handAcked && h.state != handNacked {
			held = append(held, h)
		}
	}
	return held
}
