package judge

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/validity"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A Ledger is a record in which each frame of the target is matched with the frame that it answers.
type Ledger struct {
	Record   *record.Record
	Steps    []*Sent
	Peers    map[record.ConnID]*Peer
	Arrivals []*Arrival
	Sends    map[string][]*Sent // by destination

	broker    *traits.Broker
	generated bool
}

// A Peer is one connection of a ledger.
type Peer struct {
	validity.Session
	Conn      *record.Conn
	Index     int
	splitter  record.Splitter
	Sent      []*Sent
	got       []*Arrival
	Listeners []*validity.Subscription // also those that have ended
	erred     *codec.Frame
	Connected bool
	Invalid   bool // it wrote something that the target may refuse
	rejects   bool // it sent NACK or ABORT, after which a message may come again
}

// A Sent is a step with what came of it.
type Sent struct {
	validity.Sent
	Peer     *Peer
	Entry    int  // the index in the journal of the write that ends it
	Valid    bool // and so was everything before it on its connection
	arrivals []*Arrival
}

// An Arrival is a frame of the target.
type Arrival struct {
	validity.Delivery
	Peer    *Peer
	Of      *Sent    // the SEND of a MESSAGE, or the frame that a RECEIPT answers
	repeats *Arrival // the first copy
	late    bool     // it was read after the UNSUBSCRIBE
}

// Read returns the ledger of a record. generated says that a generator has played it.
func Read(r *record.Record, broker *traits.Broker, generated bool) *Ledger {
	l := &Ledger{Record: r, Peers: map[record.ConnID]*Peer{}, Sends: map[string][]*Sent{}, broker: broker, generated: generated}
	var writer record.ConnID
	for i, e := range r.Entries {
		p := l.Peers[e.Conn]
		if p == nil {
			c := r.Conn(e.Conn)
			p = &Peer{Session: validity.NewSession(broker, c.Version), Conn: c, Index: len(l.Peers), Invalid: c.Unseen}
			l.Peers[e.Conn] = p
		}
		switch {
		case e.Got != nil:
			l.received(p, e.Got)
		case e.Leaves:
			l.wrote(p, record.Step{Leaves: true, Reset: e.Reset, HangsUp: e.HangsUp}, i)
		default:
			for _, st := range p.splitter.Split(e, writer == e.Conn && !p.Conn.WebSocket) {
				l.wrote(p, st, i)
			}
		}
		writer = e.Conn
		if e.Got != nil {
			writer = 0
		}
	}
	return l
}

func (l *Ledger) wrote(p *Peer, st record.Step, entry int) {
	st.ID = len(l.Steps) + 1
	s := &Sent{Sent: validity.Sent{Step: st}, Peer: p, Entry: entry}
	if st.Leaves {
		p.Leave()
	} else {
		legal := l.legal(s)
		_, allowed := p.Follow(&s.Sent)
		p.Invalid = p.Invalid || !legal || !allowed
	}
	s.Valid = !p.Invalid
	l.Steps, p.Sent = append(l.Steps, s), append(p.Sent, s)
	p.rejects = p.rejects || st.Command == "NACK" || st.Command == "ABORT"
	switch {
	case s.Opens != nil:
		p.Listeners = append(p.Listeners, s.Opens)
	case st.Command == "SEND":
		l.Sends[st.Get("destination")] = append(l.Sends[st.Get("destination")], s)
	case st.Command == "ACK" || st.Command == "NACK":
		for _, a := range slices.Backward(p.got) {
			if a.Of != nil && a.NamedBy(&s.Frame) {
				s.Settles = a.Of.ID
				break
			}
		}
	}
}

// legal reports whether a frame is valid by itself, and in its place in the session.
func (l *Ledger) legal(s *Sent) bool {
	if len(s.Peer.Sent) == 0 {
		s.Version = cmp.Or(s.Get("accept-version"), "1.0")
		plain := l.broker.ConnectFrame(s.Version).Without("accept-version")
		return s.Command == "CONNECT" && s.Invalid == nil && s.EOLs == "" && s.LineEnds == nil && slices.Contains(l.broker.Known.Versions, s.Version) &&
			!slices.ContainsFunc(plain.Headers, func(h codec.Header) bool { return s.Get(h.Name) != h.Value })
	}
	_, known := validity.CommandHeaders[s.Command]
	return known && !s.Peer.Leaving && s.Invalid == nil && (s.Version == "1.2" || !strings.Contains(s.EOLs, "\r")) &&
		(len(s.Body) == 0 || s.Command == "SEND" || s.Version == "1.0") && strings.Trim(s.Get("content-length"), "0123456789") == ""
}

func (l *Ledger) received(p *Peer, f *codec.Frame) {
	a := &Arrival{Delivery: validity.Delivery{Frame: f}, Peer: p}
	switch f.Command {
	case "CONNECTED":
		p.Connected = true
	case "ERROR":
		if p.erred == nil {
			p.erred = f
		}
	case "RECEIPT":
		asked := slices.DeleteFunc(slices.Clone(p.Sent), func(s *Sent) bool { return s.Get("receipt") == "" || s.Get("receipt") != f.Get("receipt-id") })
		if i := slices.IndexFunc(asked, func(s *Sent) bool { return s.receipt() == nil }); i >= 0 {
			a.Of = asked[i]
		} else if len(asked) > 0 {
			a.Of, a.repeats = asked[0], asked[0].receipt()
		}
	case "MESSAGE":
		l.match(a)
	}
	if a.Of != nil {
		a.Of.arrivals = append(a.Of.arrivals, a)
	}
	l.Arrivals, p.got = append(l.Arrivals, a), append(p.got, a)
}

// match finds the subscription and the SEND of a MESSAGE, any part of which may be wrong.
func (l *Ledger) match(a *Arrival) {
	for _, fits := range []func(*validity.Subscription) bool{
		func(*validity.Subscription) bool { return len(a.Peer.Listeners) == 1 },
		func(o *validity.Subscription) bool { return o.Destination == a.Get("destination") },
		func(o *validity.Subscription) bool { return o.ID == a.Get("subscription") && o.ID != "" },
	} {
		for _, o := range a.Peer.Listeners {
			if fits(o) {
				a.Subscription = o
			}
		}
	}
	if a.Subscription == nil {
		return
	}
	a.late = !slices.Contains(a.Peer.Subscriptions, a.Subscription)
	a.Peer.Delivered(&a.Delivery)
	best := 0
	for _, s := range l.Sends[a.Subscription.Destination] {
		first := s.ArrivalAt(func(o *Arrival) bool { return o.Subscription == a.Subscription })
		score := 0
		switch same := string(s.Body) == string(a.Body); {
		case same && first == nil:
			score = 5
		case first != nil && string(first.Body) == string(a.Body) && (same || first.sameID(a)):
			score = 3
		case first == nil && s.Valid && best < 4:
			score = 1
			if monitor.CompareBody(string(s.Body), string(a.Body)).Headline != "Changes "+monitor.Bodies {
				score = 2
			}
			// A body that was changed may look like an earlier one. It is no second copy unless more came than was sent.
			mayBeFirst := s.Withheld == "" && a.Get("redelivered") != "true"
			if score == 2 && mayBeFirst && l.Record.Undrawn[a.Subscription.Destination] >= 0 && !plainBody.Match(s.Body[:min(len(s.Body), 31)]) && (a.repeats == nil || !a.repeats.sameID(a)) {
				score = 4
			}
		}
		if score > best {
			best, a.Of, a.repeats = score, s, first
		}
	}
	// It may be the message of a SEND that the journal does not have.
	const fewBytes = 4
	nearly := (best == 2 || best == 4) && a.Of != nil && len(a.Body)-len(a.Of.Body) <= fewBytes && len(a.Of.Body)-len(a.Body) <= fewBytes
	if a.Of != nil && l.Record.Incomplete() && best != 5 && !nearly && (a.repeats == nil || !a.repeats.sameID(a)) {
		a.Of, a.repeats = nil, nil
		return
	}
	// The body of a frame that was never finished is no changed body of another.
	if a.Of != nil && a.repeats == nil && len(a.Body) > 0 && !bytes.Equal(a.Of.Body, a.Body) {
		for _, p := range l.Peers {
			if bytes.Contains(p.splitter.Held, a.Body) {
				a.Of = nil
			}
		}
	}
}

func (a *Arrival) sameID(other *Arrival) bool {
	return a.Get("message-id") != "" && a.Get("message-id") == other.Get("message-id")
}

func (s *Sent) receipt() *Arrival {
	i := slices.IndexFunc(s.arrivals, func(a *Arrival) bool { return a.Command == "RECEIPT" })
	if i < 0 {
		return nil
	}
	return s.arrivals[i]
}

// ArrivalAt returns the first MESSAGE of a SEND that match accepts.
func (s *Sent) ArrivalAt(match func(*Arrival) bool) *Arrival {
	for _, a := range s.arrivals {
		if a.Command == "MESSAGE" && match(a) {
			return a
		}
	}
	return nil
}

// owed reports whether p was due a MESSAGE for a SEND, as far as a journal can tell.
func (l *Ledger) owed(s *Sent, p *Peer) bool {
	destination := s.Get("destination")
	queue := l.broker.IsQueue(destination)
	if s.Command != "SEND" || !s.Valid || s.Withheld != "" || p.Leaving || p.Invalid || queue && s.ArrivalAt(func(a *Arrival) bool { return a.Peer != p && !a.Peer.Leaving }) != nil {
		return false
	}
	return slices.ContainsFunc(p.Subscriptions, func(o *validity.Subscription) bool {
		return o.Destination == destination && (o.Since < s.ID || queue && l.broker.Has(traits.Queues))
	})
}

// refuses reports whether the target ended a session, or sent ERROR, although all that it got was valid.
func (p *Peer) refuses() bool {
	closed := p.Conn.ReadEnding == conformance.EOF || p.Conn.ReadEnding == conformance.Reset
	disconnected := slices.ContainsFunc(p.Sent, func(s *Sent) bool { return s.Command == "DISCONNECT" })
	return !p.Invalid && len(p.Sent) > 0 && (p.erred != nil || !disconnected && closed)
}

func (l *Ledger) Arrival(f *codec.Frame) *Arrival {
	if i := slices.IndexFunc(l.Arrivals, func(a *Arrival) bool { return a.Frame == f }); i >= 0 {
		return l.Arrivals[i]
	}
	return nil
}

// IsOverdue reports whether a message is owed to a connection, and has not arrived there.
func (l *Ledger) IsOverdue(s *Sent) bool {
	if s.Command != "SEND" || traits.Synchronises(&s.Frame) {
		return false
	}
	for _, p := range l.Peers {
		if l.owed(s, p) && s.ArrivalAt(func(a *Arrival) bool { return a.Peer == p }) == nil {
			return true
		}
	}
	return false
}
