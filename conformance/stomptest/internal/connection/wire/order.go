package wire

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// That nothing has come for a while proves nothing if the target, or the way to it, stood still. So a wait that has run out asks each
// connection for a later answer, which cannot overtake what was on its way. No case sees these frames or their answers.

// asidePrefix begins the receipts and bodies of such frames.
const asidePrefix = "assayaside"

// MaxWindows is how often a window is watched again because something stood still meanwhile.
const MaxWindows = 3

// sessionlessWait is the longest wait on a connection without a session, in reply deadlines of the profile.
const sessionlessWait = 3

// isAside reports whether a frame answers one that no case has sent.
func isAside(f *Frame) bool {
	return f.Command == "RECEIPT" && strings.Contains(f.Get("receipt-id"), asidePrefix) || f.Command == "MESSAGE" && bytes.Contains(f.Body, []byte(asidePrefix))
}

// wait calls look, which takes in frames until a deadline and reports whether the wait is over, for as long as it takes to show that
// nothing has come within that time.
func (p *Conn) wait(within time.Duration, look func(deadline time.Time) bool) {
	s := p.Client
	if p.traffic == nil || within < s.Timing().Quiet/3 {
		look(time.Now().Add(within)) // a glance, or the suite plays the broker
		return
	}
	end := time.Now().Add(within)
	// A wait that has utmost patience ends as soon as order has proved the loss.
	early := casecontext.PaceOf(s.Context()).Patient() && within >= s.Timing().Reply
	if early {
		within = s.WithoutUtmost(within)
	}
	// A server closes a connection without a session by itself, often after ten seconds. That is no answer, so no wait goes that far.
	sessionless, windows := !p.traffic.connected && !p.traffic.awaitsSession(), MaxWindows
	if sessionless {
		within, windows = min(within, sessionlessWait*s.Profile().Timing().Reply), 1
	}
	for range windows {
		if look(time.Now().Add(within)) {
			return
		}
		s.CheckForPause()
		if s.CatchUp(p) {
			break
		}
	}
	if !early || sessionless || p.overtaken(end, look) {
		end = time.Now()
	}
	look(end)
}

// WithoutUtmost returns a time that an attempt with utmost patience has lengthened as it would be with doubled deadlines. Only an
// answer that may be lost is worth the longer wait.
func (s *Client) WithoutUtmost(d time.Duration) time.Duration {
	if casecontext.PaceOf(s.Context()).Patient() {
		return 2 * d / liveness.Patience
	}
	return d
}

// awaitsSession reports whether all that the client has sent is an ordinary CONNECT.
func (t *traffic) awaitsSession() bool { return t.refusals.Opened && !t.refusals.Done }

// askable reports whether one more valid frame changes nothing about what a connection is to show, and gets a RECEIPT.
func (p *Conn) askable() bool { return p.takesFrames() && !p.traffic.refusals.Done }

// takesFrames is like askable, but also accepts a connection that may have sent an invalid frame.
func (p *Conn) takesFrames() bool {
	t := p.traffic
	how, _ := p.Socket.Ending()
	return how == conformance.Open && t.refusals.Connected && !t.refusals.Leaving && !t.written.Partial() &&
		!t.heavy && p.Erred.IsZero() && p.Client.Receipts("SEND") && !p.Client.Known.Probing
}

// dropped reports whether the target has closed the connection, and so is done with all that it will ever read of it.
func (p *Conn) dropped() bool {
	how, _ := p.Socket.Ending()
	return how == conformance.EOF && !p.traffic.refusals.Leaving
}

// writeAside writes a frame that only the monitor is told of.
func (p *Conn) writeAside(f *Frame) {
	if p.Client.Known.Paced {
		p.awaitRead(p.Client.WithoutUtmost(p.Client.Timing().Reply), sleepAMoment)
	}
	octets := p.Client.Settings.Outgoing(p.Socket, p.Version, p.Encode(f))
	p.traffic.tell(record.Event{Kind: record.Written, Data: octets, At: time.Now()})
	p.traffic.undrawn[f.Get("destination")]++
	p.traffic.producer.wrote(p.Client, f)
	p.write(octets) // the wait for its answer shows a failure
}

// answered waits for the answer to a frame that was written aside. An ERROR or the end of the connection shows as well that all
// before them has come.
func (p *Conn) answered(id string, deadline time.Time) bool {
	for {
		more := p.Pull(deadline)
		if how, _ := p.Socket.Ending(); slices.Contains(p.traffic.asides, id) || !p.Erred.IsZero() || how != conformance.Open {
			return true
		}
		if !more {
			return false
		}
	}
}

// roundTrips asks connections for a receipt, all at once. It reports whether each has answered.
func (s *Client) roundTrips(conns []*Conn) bool {
	if conns == nil {
		return true
	}
	id, sink := s.Unique(asidePrefix), s.SyncSink()
	for _, p := range conns {
		p.writeAside(NewFrame("SEND", "destination", sink, "receipt", id).Carrying(id))
		p.traffic.caughtUp = p.traffic.volume
	}
	within := s.Patience()
	deadline := time.Now().Add(within)
	for _, p := range conns {
		if !p.answered(id, deadline) {
			p.noteOverdue(Is("RECEIPT", "receipt-id", id), within)
			return false
		}
	}
	return true
}

// CatchUp returns when the target has dealt with what the other connections have sent, and all that it has sent to the waiting ones has
// come. It reports whether that was so at once, so that nothing can have stood still.
func (s *Client) CatchUp(waiting ...*Conn) (prompt bool) {
	began := time.Now()
	var senders, askable []*Conn
	for _, p := range s.recorder.conns {
		switch {
		case !p.askable():
		case slices.Contains(waiting, p):
			askable = append(askable, p)
		case p.traffic.caughtUp != p.traffic.volume:
			senders = append(senders, p)
		}
	}
	answered := s.roundTrips(senders) && s.roundTrips(askable)
	if len(senders)+len(askable) == 0 && !s.Known.Probing {
		answered = s.greets() // at least the target as a whole has not stood still
	}
	if !answered {
		s.unanswered = true
	}
	return !answered || time.Since(began) < s.Timing().Quiet/2+4*s.Known.PerFrame
}

// greets reports whether the target answers a CONNECT in time, if only with a refusal.
func (s *Client) greets() bool {
	silent := false
	s.Try(func(_ context.Context, t *conformance.T) {
		began := time.Now()
		silent = NewClient(t).TrySession("control") == nil && time.Since(began) >= t.Timing().Reply
	})
	return !silent
}

// AwaitGreeting waits until the target opens a session, for as long as an answer is only late.
func AwaitGreeting(t *conformance.T) {
	for n, opened := 0, false; n < liveness.Patience && !opened; n++ {
		t.Try(func(_ context.Context, t *conformance.T) { opened = NewClient(t).TrySession("control") != nil })
	}
}

// overtaken reports whether later frames on every way to p have come, so that what it waits for is lost. It also does if the wait is over.
func (p *Conn) overtaken(deadline time.Time, look func(time.Time) bool) bool {
	s := p.Client
	subscriptions := p.traffic.refusals.Subscriptions
	if s.unanswered || !p.askable() {
		return false
	}
	if len(subscriptions) == 0 {
		return true // its receipt has come
	}
	// What a client has done that cannot be asked, or has left, may still be on its way.
	underWay := func(o *Conn) bool { return !o.askable() && !o.dropped() && o.traffic.caughtUp != o.traffic.volume }
	if s.Known.Reorders || slices.ContainsFunc(s.recorder.conns, underWay) {
		return false
	}
	var markers []string
	for _, sub := range subscriptions {
		id := s.Unique(asidePrefix)
		sender := cmp.Or(s.recorder.senders[sub.Destination], p)
		if sender.dropped() && s.Has(traits.Loopback) {
			sender = p
		}
		if !sender.askable() {
			return false
		}
		sender.writeAside(NewFrame("SEND", "destination", sub.Destination).Carrying(id))
		markers = append(markers, id)
	}
	for time.Now().Before(deadline) && s.Context().Err() == nil {
		if look(time.Now().Add(s.Timing().Quiet)) || !slices.ContainsFunc(markers, func(id string) bool { return !slices.Contains(p.traffic.asides, id) }) {
			return true
		}
	}
	return false
}

// ReceiptOvertaken reports whether a later frame has got its RECEIPT at once, while that of f is still missing. A broker may confirm each
// destination at its own pace, so the later frame goes where a SEND went, and may be delivered there.
func (p *Conn) ReceiptOvertaken(f *Frame) bool {
	if f.Command == "SEND" {
		return p.askable() && p.confirmsAtOnce(f.Get("destination"))
	}
	return p.askable() && p.confirmsAtOnce(p.Client.SyncSink())
}

// AwaitRefusal waits for the ERROR that answers a frame whose syntax is right, and whose headers are not. Utmost patience is needed only
// while no later RECEIPT has overtaken it.
func (p *Conn) AwaitRefusal() Reply {
	within := p.Client.Patience()
	waited := p.Client.WithoutUtmost(within)
	o := p.Await(Is("ERROR"), waited)
	if !o.Timed || waited == within {
		return o
	}
	if p.takesFrames() && p.confirmsAtOnce(p.Client.SyncSink()) {
		return p.Await(Is("ERROR"), p.Client.Timing().Quiet)
	}
	return p.Await(Is("ERROR"), within-waited)
}

// confirmsAtOnce reports whether a SEND gets its RECEIPT within the quiet window, from a broker that keeps order.
func (p *Conn) confirmsAtOnce(destination string) bool {
	s := p.Client
	if s.Known.Reorders {
		return false
	}
	id := s.Unique(asidePrefix)
	p.writeAside(NewFrame("SEND", "destination", destination, "receipt", id).Carrying(id))
	return p.answered(id, time.Now().Add(s.Timing().Quiet)) && slices.Contains(p.traffic.asides, id)
}

// ListenOn leaves the connections of a case that has its answer open for a while, so that the monitor sees what comes late.
func (s *Client) ListenOn() {
	pace := casecontext.PaceOf(s.Context())
	var open []*Conn
	for _, p := range s.recorder.conns {
		if p.askable() && p.traffic.served {
			open = append(open, p)
		}
	}
	// Listed destinations are few, and the monitor does not know all that they hold.
	if !pace.Stays() || open == nil || s.Lease != nil || s.Verdict().Deviation() {
		return
	}
	pace.Rest()
	select {
	case <-time.After(min(s.Timing().Reply/2, time.Second)):
		s.CatchUp(open...)
	case <-s.Context().Done():
	}
}

// StoodStill reports whether a connection has given no receipt while the case waited for something else.
func (s *Client) StoodStill() bool { return s.unanswered }
