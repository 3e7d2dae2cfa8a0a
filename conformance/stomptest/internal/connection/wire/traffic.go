package wire

import (
	"cmp"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/validity"
)

// traffic is what the recorder knows of one connection.
type traffic struct {
	*recorder
	conn      *Conn
	written   Reader
	garbled   bool // what was written is malformed, so that the target may cut it into other frames than we do
	acking    bool // a subscription needs ACKs
	volume    int  // bytes written
	refusals  *validity.Watch
	producer  producer
	ending    conformance.Ending // by the target, once all before it has been read
	unseen    bool               // it wrote past the recorder
	forgotten bool               // by the journal, for its volume
	sync      []byte             // the latest SEND that only synchronises
	connected bool               // CONNECTED has come
	served    bool               // a MESSAGE has come
	caughtUp  int                // the volume when it was last asked for a receipt aside
	asides    []string           // the receipts and bodies that have come of frames written aside
	settled   int                // the volume that the target is known to have dealt with
}

func (t *traffic) tell(e record.Event) {
	if t.sink != nil {
		e.Conn = t.conn.ID
		t.sink.Take(e)
	}
}

func (t *traffic) sent(octets []byte) {
	if t == nil {
		return
	}
	now := time.Now()
	t.tell(record.Event{Kind: record.Written, Data: octets, At: now})
	t.journal.add(t.conn, record.Entry{Wrote: octets})
	if t.garbled {
		return
	}
	t.written.Version = t.conn.Version
	frames := t.written.Feed(octets, now)
	t.volume += len(octets)
	t.heavy = t.heavy || t.volume > traits.HeavyTraffic
	t.refusals.Wrote(frames, &t.written, t.conn.Reader.Version)
	// A server that takes each WebSocket message for one frame reads other frames than the monitor does.
	if (len(frames) > 1 || t.written.Partial()) && !t.s.Has(traits.ByteStream) {
		t.tell(record.Event{Kind: record.LostTrack})
	}
	for _, f := range frames {
		t.garbled = t.garbled || len(f.Faults) > 0
		t.producer.wrote(t.s, f)
		t.tally.count(f.Command)
		t.s.busyUntil = now.Add(max(0, t.s.busyUntil.Sub(now)) + t.s.Known.PerFrame)
		switch destination, named := f.Lookup("destination"); {
		case f.Command == "SUBSCRIBE":
			t.acking = t.acking || strings.HasPrefix(f.Get("ack"), "client")
		case f.Command == "SEND" && named && !t.garbled:
			if !t.shared || t.s.MadeUp(destination) {
				t.undrawn[destination]++
			}
			t.senders[destination] = t.conn
			t.s.Lease.Saw(f, false)
		}
	}
}

// read takes bytes of the target, before received takes their frames.
func (t *traffic) read(chunk conformance.Chunk) {
	if t != nil {
		t.tell(record.Event{Kind: record.Read, Data: chunk.Data, At: chunk.At})
	}
}

func (t *traffic) received(f *Frame) {
	if t == nil {
		return
	}
	t.journal.add(t.conn, record.Entry{Got: f})
	if f.Command == "ERROR" {
		t.refused(Reply{Error: f}, f.At)
	}
	t.refusals.Received(f)
	switch f.Command {
	case "CONNECTED":
		t.connected = true
	case "ERROR":
		t.tally.errs.Store(true)
	case "MESSAGE":
		t.arrived[record.KeyOf(f)], t.served = true, true
		if !t.acking {
			t.undrawn[f.Get("destination")]--
		}
		t.s.Lease.Saw(f, t.acking)
	}
}

// receivedAside takes the answer to a frame that no case has sent.
func (t *traffic) receivedAside(f *Frame) {
	t.asides = append(t.asides, strings.TrimSpace(cmp.Or(f.Get("receipt-id"), string(f.Body))))
	if f.Command == "MESSAGE" && !t.acking {
		t.undrawn[f.Get("destination")]--
	}
}

// ended takes the end of the connection by the target, once all its bytes have been read.
func (t *traffic) ended(how conformance.Ending, at time.Time) {
	t.ending = how
	o := Reply{Ended: how, Code: t.conn.Socket.CloseCode()}
	t.refused(o, at)
	if o.Code != 0 && o.Code != 1000 {
		how = conformance.Broken // the WebSocket was closed for a reason of its own
	}
	t.tell(record.Event{Kind: record.Ended, Ending: how, At: at})
}

func (t *traffic) refused(o Reply, at time.Time) {
	idle := at.Sub(t.refusals.Active) > 2*t.s.Timing().Reply // idle timeouts have cases of their own
	t.refusals.Refused(o, t.written.Partial() || t.heavy || idle)
}

// TakeRefusal returns the refusal of a connection that has sent only valid frames, once; nil if none was read.
func (p *Conn) TakeRefusal() (found *validity.Refusal) {
	if p.traffic != nil {
		found, p.traffic.refusals.Found = p.traffic.refusals.Found, nil
	}
	return found
}

// ReadOn reads what a case has left unread, as on a connection that only sends. The latest frames get a moment to be refused.
func (p *Conn) ReadOn() {
	w := p.traffic.refusals
	deadline := time.Now()
	if last := w.Active.Add(p.Client.Timing().Quiet / 6); len(w.Unconfirmed("")) > 0 && last.After(deadline) {
		deadline = last
	}
	for !w.Done && !p.InboxIsFull() && p.Pull(deadline) {
	}
}

// InboxIsFull reports whether the connection takes in no more frames.
func (p *Conn) InboxIsFull() bool { return len(p.Inbox) >= maxInbox }

// leaving ends the watch before we close. Whether a refusal of the very last frames has arrived by then is chance.
func (p *Conn) leaving(how record.Entry) {
	if p.traffic == nil || p.ignored {
		return
	}
	how.Leaves = true
	defer p.traffic.journal.add(p, how)
	defer p.traffic.tell(record.Event{Kind: record.Left, At: time.Now()})
	if time.Since(p.traffic.refusals.Active) > p.Client.Timing().Quiet {
		p.ReadOn()
	}
	p.traffic.refusals.Done = true
}
