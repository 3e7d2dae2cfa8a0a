package wire

import (
	"bytes"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// Patience returns how long an answer may take: the reply deadline, after the time that a slow target needs for what was sent.
func (s *Client) Patience() time.Duration { return s.Timing().Reply + max(0, time.Until(s.busyUntil)) }

// Behind sends bytes and then a SEND that shows that the target took them and went on: by its receipt, or by arriving as a marker
// message. The reply has a Frame if so, and otherwise the refusal.
func (p *Conn) Behind(octets string) Reply {
	s := p.Client
	id := s.Unique("sync")
	last := NewFrame("SEND", "destination", s.SyncSink(), "receipt", id).Carrying("sync")
	if !s.Receipts("SEND") {
		if !s.openMarkers() {
			return Reply{Timed: true}
		}
		last = NewFrame("SEND", "destination", s.markers.destination).Carrying(id)
	}
	if p.traffic != nil {
		p.traffic.sync = p.Encode(last)
	}
	// No text says that a WebSocket message may hold two frames.
	if p.Socket.OverWebSocket() && octets != "" {
		p.RawString(octets)
		p.Send(last)
	} else {
		p.RawString(octets + string(p.Encode(last)))
	}
	if t := p.traffic; t != nil && t.unseen && t.written.Partial() {
		t.wroteBehindUnseen(last)
	}
	// A DISCONNECT among the bytes has its own receipt, and none follows.
	answers := func(f *Frame) bool {
		return f.Command == "RECEIPT" && (strings.Contains(octets, "\nreceipt:") || f.Get("receipt-id") == id)
	}
	if s.Receipts("SEND") {
		before := len(s.overdue)
		o := p.Await(answers, s.Patience())
		if len(s.overdue) > before {
			s.overdue[before].decides = true
		}
		return o
	}
	for deadline := time.Now().Add(s.Patience()); time.Now().Before(deadline) && s.Context().Err() == nil; {
		marker := s.markers.conn.Await(isMarker(id), time.Millisecond).Frame
		if o := p.Await(answers, time.Millisecond); !o.Timed {
			return o
		}
		if marker != nil {
			return Reply{Frame: NewFrame("no ERROR")}
		}
	}
	return Reply{Timed: true}
}

// isMarker matches a marker message also if the target has added to its body, which is for a case to judge.
func isMarker(id string) Match {
	return func(f *Frame) bool { return f.Command == "MESSAGE" && string(bytes.TrimSpace(f.Body)) == id }
}

// markers is a subscription on a connection of its own, at which marker messages arrive.
type markers struct {
	conn        *Conn
	destination string
}

// openMarkers subscribes, and sends until something arrives: nothing else shows that the subscription exists.
func (s *Client) openMarkers() bool {
	if s.markers != nil {
		return true
	}
	m := &markers{s.TrySession("markers"), s.forMarkers}
	if m.destination == "" {
		m.destination = s.Topic()
	}
	sender := s.TrySession("markers-sender")
	if m.conn == nil || sender == nil {
		return false
	}
	defer sender.Close()
	m.conn.Send(NewFrame("SUBSCRIBE", "id", "markers", "destination", m.destination))
	for wait := 5 * time.Millisecond; wait < s.Timing().Reply && s.markers == nil; wait *= 2 {
		sender.Deliver(m.destination, "subscribed?")
		if m.conn.Await(Is("MESSAGE"), wait).Frame != nil {
			s.markers = m
		}
	}
	return s.markers != nil
}

// Barrier waits until the target has dealt with what p sent. A marker may overtake earlier frames in a target that works on several
// at once, so those get a moment more, and then a second marker.
func (p *Conn) Barrier() Reply {
	o := p.Behind("")
	if o.Frame == nil || p.Client.Receipts("SEND") {
		return o
	}
	p.Ends(p.Client.Timing().Quiet / 6)
	return p.Behind("")
}

// LeftUnconfirmed reports whether the target has answered bytes of [Conn.Behind] with neither a RECEIPT, nor an ERROR, nor a close, not
// even late.
func (s *Client) LeftUnconfirmed() bool {
	return slices.ContainsFunc(s.overdue, func(o overdueAnswer) bool {
		how, _ := o.conn.Socket.Ending()
		return o.decides && !o.came && (how == conformance.Open || how == conformance.Ours)
	})
}

// TakeSilenceAsAnswer is for a case whose verdict does not rest on how the target answers the bytes of [Conn.Behind] on p.
func (p *Conn) TakeSilenceAsAnswer() {
	for i := range p.Client.overdue {
		if o := &p.Client.overdue[i]; o.conn == p {
			o.decides = false
		}
	}
}

// Ask sends f and returns whether the target took it: by its receipt where it gives one, otherwise by going on.
func (p *Conn) Ask(f *Frame) Reply {
	if !p.Client.Receipts(f.Command) {
		p.Send(f)
		return p.Barrier()
	}
	id := p.Client.Unique("r")
	p.Send(f.With("receipt", id))
	return p.Await(Is("RECEIPT", "receipt-id", id), p.Client.Patience())
}

// ForgetMarkers drops the subscription for markers, which a restart of the target has ended.
func (s *Client) ForgetMarkers() { s.markers = nil }

// Settle waits until the target has dealt with what p sent, so that the steps of an experiment on different connections keep their
// order. pause keeps the frame that asks for that out of their packets, and the record leaves it out.
func (p *Conn) Settle(pause time.Duration) {
	s, t := p.Client, p.traffic
	if e, _ := p.Socket.Ending(); e != conformance.Open || !p.Erred.IsZero() || t.refusals.Leaving || t.settled == t.volume || !t.refusals.HasSent() {
		return
	}
	s.Pause(pause)
	t.journal.aside = true
	s.unanswered = p.Behind("").Timed && s.Receipts("SEND") || s.unanswered
	t.journal.aside, t.settled = false, t.volume
}

// Pause lets time pass, unless the attempt is called off.
func (s *Client) Pause(d time.Duration) {
	select {
	case <-time.After(d):
	case <-s.Context().Done():
	}
}
