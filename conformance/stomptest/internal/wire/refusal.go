package wire

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// RefusalLaw is broken by an ERROR, or an end of the connection, that answers nothing but valid frames.
const RefusalLaw = "STOMP-ERROR-014"

// A leeway is how far the specification lets a server refuse a valid frame.
type leeway int

const (
	none     leeway = iota
	byError         // SEND and SUBSCRIBE may fail for any reason, and must then be answered with ERROR
	unstated        // no MUST rules the refusal out
)

// A server may close a session that is sent more than it can take.
const heavyTraffic = 512 << 10

// A Refusal is a finding under [RefusalLaw].
type Refusal struct {
	conformance.Break
	Loose bool // lax, and not fail
	conn  *Conn
}

// A refusalWatch finds out whether a connection was refused although all that it sent was valid.
type refusalWatch struct {
	client            clientState
	opened, connected bool // CONNECT was sent, and answered
	done              bool // the client gave the target a reason, or the refusal has been found
	pending           []request
	last              request
	active            time.Time // of the latest frame, either way
	found             *Refusal
}

// A request is a valid frame that the target may still refuse.
type request struct {
	*Frame
	leeway
}

// wrote takes in the frames that one write completed.
func (w *refusalWatch) wrote(frames []*Frame, written *Reader) {
	p := w.client.conn
	w.active = time.Now()
	w.done = w.done || written.EOLs+written.CR > 0 || (len(frames) != 1 || written.Partial()) && !p.T.Has(ByteStream)
	for _, f := range frames {
		switch {
		case w.done:
		case !w.opened:
			w.opened, w.done = true, !p.T.plainConnect(f)
		default:
			freedom, valid := w.client.accept(f)
			w.last, w.done = request{f, freedom}, !valid || !w.connected || p.Reader.Version != p.Version
			w.pending = append(w.pending, w.last)
		}
	}
}

// plainConnect reports whether f is the profile's CONNECT. A client that promises heart-beats may have missed one.
func (s *T) plainConnect(f *Frame) bool {
	headers := slices.DeleteFunc(slices.Clone(s.settings.ownHeaders(f)), func(h Header) bool { return h.Name == "heart-beat" && h.Value == "0,0" })
	return f.Command == "CONNECT" && len(f.Body) == 0 && slices.Equal(headers, s.ConnectFrame(f.Get("accept-version")).Headers)
}

func (t *traffic) watchReceived(f *Frame) {
	w := &t.refusals
	switch {
	case w.done:
	case f.Command == "CONNECTED":
		w.connected = true
	case f.Command == "ERROR":
		t.refused(Reply{Error: f}, f.At)
	case f.Command == "RECEIPT":
		w.confirm(f.Get("receipt-id"))
	case f.Command == "MESSAGE":
		if sub := w.client.subscriptionOf(f); sub != nil {
			w.pending = slices.DeleteFunc(w.pending, func(r request) bool { return r.Command == "SUBSCRIBE" && r.Get("destination") == sub.destination })
			w.client.delivered(&arrival{Frame: f, subscription: sub})
		}
	}
	w.active = f.At
}

// confirm drops the request with that receipt and those before it. An earlier SEND may still fail, unless its transaction is over.
func (w *refusalWatch) confirm(receipt string) {
	at := slices.IndexFunc(w.pending, func(r request) bool { return r.Get("receipt") == receipt })
	if at < 0 || receipt == "" {
		return
	}
	done := w.pending[at]
	before := slices.DeleteFunc(slices.Clone(w.pending[:at]), func(r request) bool {
		return r.Command != "SEND" || (done.Command == "COMMIT" || done.Command == "ABORT") && r.Get("transaction") == done.Get("transaction")
	})
	w.pending = append(before, w.pending[at+1:]...)
}

// suspects returns the requests that a refusal may be about.
func (t *traffic) suspects(o Reply) []request {
	w := &t.refusals
	if o.Error != nil && o.Error.Get("receipt-id") != "" {
		if i := slices.IndexFunc(w.pending, func(r request) bool { return r.Get("receipt") == o.Error.Get("receipt-id") }); i >= 0 {
			return w.pending[i : i+1]
		}
	}
	list := slices.DeleteFunc(slices.Clone(w.pending), func(r request) bool { return r.Command == "SEND" && t.arrived[keyOf(r.Frame)] })
	// The probe has seen the target take the SENDs that only synchronise.
	if others := slices.DeleteFunc(slices.Clone(list), func(r request) bool { return synchronises(r.Frame) }); len(others) > 0 {
		return others
	}
	return list
}

// refused judges an ERROR or the end of the connection.
func (t *traffic) refused(o Reply, at time.Time) {
	w, p := &t.refusals, t.conn
	excused := w.done || !w.connected || t.written.Partial() || t.heavy || o.TooBig() ||
		w.client.leaving && o.Error == nil || at.Sub(w.active) > 2*t.s.Timing().Reply // idle timeouts have cases of their own
	w.done = true
	if excused {
		return
	}
	suspects := t.suspects(o)
	named := o.Error != nil && o.Error.Get("receipt-id") != "" && len(suspects) == 1
	if w.last.Frame != nil && w.last.leeway == none && !named && !slices.Contains(suspects, w.last) {
		suspects = append(suspects, w.last) // a target may send the RECEIPT first
	}
	// A reset may have swallowed the ERROR, and 1.0 demands none.
	silent := o.Error == nil && o.Ended == conformance.EOF && p.Version != "1.0"
	loose := len(suspects) == 0
	var commands []string
	for _, r := range suspects {
		loose = loose || r.leeway == unstated || r.leeway == byError && !silent
		if !slices.Contains(commands, r.Command) {
			commands = append(commands, r.Command)
		}
	}
	what := "a session of valid frames goes on"
	if len(commands) == 1 {
		what = "a valid " + commands[0] + " is accepted"
	}
	if loose {
		what += ", unless the server has a reason of its own"
	}
	expected := "the session goes on"
	if commands != nil {
		expected += " after " + strings.Join(commands, ", ")
	}
	// Timed has the runner ask whether a target that closes is still alive.
	w.found = &Refusal{conformance.Break{Law: RefusalLaw, Reason: what, Expected: expected, Seen: o.String(), Timed: o.Error == nil}, loose, p}
}

// TakeRefusal returns the refusal of a connection that has sent only valid frames, nil if none was read. The caller reports it.
func (p *Conn) TakeRefusal() (found *Refusal) {
	if p.traffic != nil {
		found, p.traffic.refusals.found = p.traffic.refusals.found, nil
	}
	return found
}

// awaitRefusal reads what a case has left unread, as on a connection that only sends. The latest frames get a moment to be refused.
func (p *Conn) awaitRefusal() {
	w := &p.traffic.refusals
	deadline := time.Now()
	if len(p.traffic.suspects(Reply{})) > 0 && w.active.Add(p.T.Timing().Quiet/6).After(deadline) {
		deadline = w.active.Add(p.T.Timing().Quiet / 6)
	}
	for !w.done && len(p.Inbox) < maxInbox && p.Pull(deadline) {
	}
}

// leaving ends the watch before we close. Whether a refusal of the very last frames has arrived by then is chance.
func (p *Conn) leaving(reset bool) {
	if p.traffic == nil || p.ignored {
		return
	}
	defer p.traffic.journal.add(entry{conn: p, leaves: true, reset: reset})
	defer p.traffic.monitored.Ended(conformance.ClientSide, conformance.Ours, time.Now())
	if time.Since(p.traffic.refusals.active) > p.T.Timing().Quiet {
		p.awaitRefusal()
	}
	p.traffic.refusals.done = true
}

// Why returns the symptom of the refusal.
func (r *Refusal) Why() conformance.Symptom {
	return cmp.Or(r.conn.WhyRefused(), monitor.EndsSession)
}

// Report records the refusal.
func (r *Refusal) Report(s *T) {
	r.Symptom = r.Why()
	if r.Loose {
		s.Tolerated(r.Break)
		return
	}
	s.Broken(r.Break)
}
