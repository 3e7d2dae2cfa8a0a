package wire

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// A ledger is a journal in which each frame of the target is matched with the frame that it answers.
type ledger struct {
	s        *T
	steps    []*sent
	peers    map[*Conn]*peer
	arrivals []*arrival
	sends    map[string][]*sent // by destination
}

// A peer is one connection of a ledger.
type peer struct {
	clientState
	index     int
	splitter  splitter
	sent      []*sent
	got       []*arrival
	listeners []*subscription // also those that have ended
	erred     *Frame
	ending    conformance.Ending // when the journal was read: the socket may be further on
	connected bool
	invalid   bool // it wrote something that the target may refuse
	rejects   bool // it sent NACK or ABORT, after which a message may come again
}

// What has become of a SEND in a transaction.
const (
	committed = ""
	staged    = "staged"
	aborted   = "aborted"
	abandoned = "abandoned"
)

// A sent is a step with what came of it.
type sent struct {
	step
	peer     *peer
	entry    int    // the index in the journal of the write that ends it
	valid    bool   // and so was everything before it on its connection
	withheld string // staged, aborted or abandoned; empty: visible
	opens    *subscription
	arrivals []*arrival
}

// An arrival is a frame of the target.
type arrival struct {
	*Frame
	peer         *peer
	subscription *subscription
	of           *sent    // the SEND of a MESSAGE, or the frame that a RECEIPT answers
	repeats      *arrival // the first copy
	late         bool     // it was read after the UNSUBSCRIBE

	ack         *Frame // that settles it
	transaction string // in which it is being settled
	rolledBack  bool   // it was settled in a transaction that was aborted
}

// ledger parses the journal, after taking in what has arrived. It is empty if the case is not monitored.
func (s *T) ledger() *ledger {
	if s.recorder != nil {
		s.recorder.takeIn()
	}
	return s.ledgerSoFar()
}

// ledgerSoFar changes nothing, so that several cases may call it for one experiment.
func (s *T) ledgerSoFar() *ledger {
	l := &ledger{s: s, peers: map[*Conn]*peer{}, sends: map[string][]*sent{}}
	if s.recorder == nil {
		return l
	}
	var writer *Conn
	for i, e := range s.recorder.journal.entries {
		p := l.peers[e.conn]
		if p == nil {
			p = &peer{clientState: newClientState(e.conn), index: len(l.peers), invalid: e.conn.traffic.unseen, ending: e.conn.traffic.ending}
			l.peers[e.conn] = p
		}
		switch {
		case e.got != nil:
			l.received(p, e.got)
		case e.leaves:
			l.wrote(p, step{leaves: true, reset: e.reset}, i)
		default:
			for _, st := range p.splitter.split(e, writer == e.conn) {
				l.wrote(p, st, i)
			}
		}
		writer = e.conn
		if e.got != nil {
			writer = nil
		}
	}
	return l
}

func (l *ledger) wrote(p *peer, st step, entry int) {
	st.id = len(l.steps) + 1
	s := &sent{step: st, peer: p, entry: entry}
	if st.leaves {
		p.leave()
	} else {
		legal := l.legal(s)
		_, allowed := p.follow(s)
		p.invalid = p.invalid || !legal || !allowed
	}
	s.valid = !p.invalid
	l.steps, p.sent = append(l.steps, s), append(p.sent, s)
	p.rejects = p.rejects || st.Command == "NACK" || st.Command == "ABORT"
	switch {
	case s.opens != nil:
		p.listeners = append(p.listeners, s.opens)
	case st.Command == "SEND":
		l.sends[st.Get("destination")] = append(l.sends[st.Get("destination")], s)
	case st.Command == "ACK" || st.Command == "NACK":
		for _, a := range slices.Backward(p.got) {
			if a.of != nil && a.namedBy(&s.Frame) {
				s.settles = a.of.id
				break
			}
		}
	}
}

// legal reports whether a frame is valid by itself, and in its place in the session.
func (l *ledger) legal(s *sent) bool {
	if len(s.peer.sent) == 0 {
		s.Version = cmp.Or(s.Get("accept-version"), "1.0")
		plain := l.s.ConnectFrame(s.Version).Without("accept-version")
		return s.Command == "CONNECT" && s.Invalid == nil && s.EOLs == "" && s.LineEnds == nil && slices.Contains(l.s.Known.Versions, s.Version) &&
			!slices.ContainsFunc(plain.Headers, func(h Header) bool { return s.Get(h.Name) != h.Value })
	}
	_, known := commandHeaders[s.Command]
	return known && !s.peer.leaving && s.Invalid == nil && (s.Version == "1.2" || !strings.Contains(s.EOLs, "\r")) &&
		(len(s.Body) == 0 || s.Command == "SEND" || s.Version == "1.0") && strings.Trim(s.Get("content-length"), "0123456789") == ""
}

func (l *ledger) received(p *peer, f *Frame) {
	a := &arrival{Frame: f, peer: p}
	switch f.Command {
	case "CONNECTED":
		p.connected = true
	case "ERROR":
		if p.erred == nil {
			p.erred = f
		}
	case "RECEIPT":
		asked := slices.DeleteFunc(slices.Clone(p.sent), func(s *sent) bool { return s.Get("receipt") == "" || s.Get("receipt") != f.Get("receipt-id") })
		if i := slices.IndexFunc(asked, func(s *sent) bool { return s.receipt() == nil }); i >= 0 {
			a.of = asked[i]
		} else if len(asked) > 0 {
			a.of, a.repeats = asked[0], asked[0].receipt()
		}
	case "MESSAGE":
		l.match(a)
	}
	if a.of != nil {
		a.of.arrivals = append(a.of.arrivals, a)
	}
	l.arrivals, p.got = append(l.arrivals, a), append(p.got, a)
}

// match finds the subscription and the SEND of a MESSAGE, any part of which may be wrong.
func (l *ledger) match(a *arrival) {
	for _, fits := range []func(*subscription) bool{
		func(*subscription) bool { return len(a.peer.listeners) == 1 },
		func(o *subscription) bool { return o.destination == a.Get("destination") },
		func(o *subscription) bool { return o.id == a.Get("subscription") && o.id != "" },
	} {
		for _, o := range a.peer.listeners {
			if fits(o) {
				a.subscription = o
			}
		}
	}
	if a.subscription == nil {
		return
	}
	a.late = !slices.Contains(a.peer.subscriptions, a.subscription)
	a.peer.delivered(a)
	best := 0
	for _, s := range l.sends[a.subscription.destination] {
		first := s.arrivalAt(func(o *arrival) bool { return o.subscription == a.subscription })
		score := 0
		switch same := string(s.Body) == string(a.Body); {
		case same && first == nil:
			score = 5
		case first != nil && string(first.Body) == string(a.Body) && (same || first.sameID(a)):
			score = 3
		case first == nil && s.valid && best < 4:
			score = 1
			if monitor.CompareBody(string(s.Body), string(a.Body)).Headline != "Changes "+monitor.Bodies {
				score = 2
			}
			// A body that was changed may look like an earlier one. It is no second copy unless more came than was sent.
			mayBeFirst := s.withheld == "" && a.Get("redelivered") != "true"
			if score == 2 && mayBeFirst && l.s.recorder.undrawn[a.subscription.destination] >= 0 && !plainBody.Match(s.Body[:min(len(s.Body), 31)]) && (a.repeats == nil || !a.repeats.sameID(a)) {
				score = 4
			}
		}
		if score > best {
			best, a.of, a.repeats = score, s, first
		}
	}
	// It may be the message of a SEND that the journal does not have.
	const fewBytes = 4
	nearly := (best == 2 || best == 4) && a.of != nil && len(a.Body)-len(a.of.Body) <= fewBytes && len(a.of.Body)-len(a.Body) <= fewBytes
	if a.of != nil && l.incomplete() && best != 5 && !nearly && (a.repeats == nil || !a.repeats.sameID(a)) {
		a.of, a.repeats = nil, nil
		return
	}
	// The body of a frame that was never finished is no changed body of another.
	if a.of != nil && a.repeats == nil && len(a.Body) > 0 && !bytes.Equal(a.of.Body, a.Body) {
		for _, p := range l.peers {
			if bytes.Contains(p.splitter.held, a.Body) {
				a.of = nil
			}
		}
	}
}

// incomplete reports whether a connection has written something that the journal lacks.
func (l *ledger) incomplete() bool {
	return slices.ContainsFunc(l.s.recorder.conns, func(p *Conn) bool { return p.traffic.unseen || p.traffic.forgotten })
}

func (a *arrival) sameID(other *arrival) bool {
	return a.Get("message-id") != "" && a.Get("message-id") == other.Get("message-id")
}

func (s *sent) receipt() *arrival {
	i := slices.IndexFunc(s.arrivals, func(a *arrival) bool { return a.Command == "RECEIPT" })
	if i < 0 {
		return nil
	}
	return s.arrivals[i]
}

// arrivalAt returns the first MESSAGE of a SEND that match accepts.
func (s *sent) arrivalAt(match func(*arrival) bool) *arrival {
	for _, a := range s.arrivals {
		if a.Command == "MESSAGE" && match(a) {
			return a
		}
	}
	return nil
}

// owed reports whether p was due a MESSAGE for a SEND, as far as a journal can tell.
func (l *ledger) owed(s *sent, p *peer) bool {
	destination := s.Get("destination")
	queue := l.s.isQueue(destination)
	if s.Command != "SEND" || !s.valid || s.withheld != "" || p.leaving || p.invalid || queue && s.arrivalAt(func(a *arrival) bool { return a.peer != p && !a.peer.leaving }) != nil {
		return false
	}
	return slices.ContainsFunc(p.subscriptions, func(o *subscription) bool {
		return o.destination == destination && (o.since < s.id || queue && l.s.Has(Queues))
	})
}

// refuses reports whether the target ended a session, or sent ERROR, although all that it got was valid.
func (p *peer) refuses() bool {
	closed := p.ending == conformance.EOF || p.ending == conformance.Reset
	disconnected := slices.ContainsFunc(p.sent, func(s *sent) bool { return s.Command == "DISCONNECT" })
	return !p.invalid && len(p.sent) > 0 && (p.erred != nil || !disconnected && closed)
}

func (l *ledger) arrival(f *Frame) *arrival {
	f = l.s.varying.onWire(f)
	if i := slices.IndexFunc(l.arrivals, func(a *arrival) bool { return a.Frame == f }); i >= 0 {
		return l.arrivals[i]
	}
	return nil
}
