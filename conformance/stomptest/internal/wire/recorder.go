package wire

import (
	"cmp"
	"hash/crc32"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// A recorder follows all connections of a case to a broker. It feeds the monitor and the journal, and counts the messages that are left.
type recorder struct {
	s        *T
	conns    []*Conn
	monitor  *monitor.Monitor
	findings []monitor.Finding
	undrawn  map[string]int // by destination: SENDs less deliveries that need no ACK
	arrived  map[messageKey]bool
	senders  map[string]*Conn // the latest, by destination
	heavy    bool             // a connection sent more than heavyTraffic, or past the recorder
	journal  journal
}

type messageKey struct {
	destination string
	body        uint32
}

func keyOf(f *Frame) messageKey { return messageKey{f.Get("destination"), crc32.ChecksumIEEE(f.Body)} }

// traffic is what the recorder knows of one connection.
type traffic struct {
	*recorder
	conn      *Conn
	monitored *monitor.Conn
	written   Reader
	garbled   bool // what was written is malformed, so that the target may cut it into other frames than we do
	acking    bool // a subscription needs ACKs
	volume    int  // bytes written
	refusals  refusalWatch
	producer  producer
	ending    conformance.Ending // by the target, once all before it has been read
	unseen    bool               // it wrote past the recorder
	forgotten bool               // by the journal, for its volume
	sync      []byte             // the latest SEND that only synchronises
	scripted  bool               // it is part of a script that is played again
	connected bool               // CONNECTED has come
	served    bool               // a MESSAGE has come
	caughtUp  int                // the volume when it was last asked for a receipt aside
	asides    []string           // the receipts and bodies that have come of frames written aside
	settled   int                // the volume that the target is known to have dealt with
}

func newRecorder(s *T) *recorder {
	r := &recorder{s: s, undrawn: map[string]int{}, arrived: map[messageKey]bool{}, senders: map[string]*Conn{}}
	// A destination that the profile lists may hold other messages.
	cfg := monitor.Config{Timing: s.Timing(), Complete: s.Section().Destinations == nil && !s.shared, Cases: !s.shared, Found: r.found}
	for _, h := range s.Section().Headers.of("SEND") {
		cfg.Extensions = append(cfg.Extensions, h.Name)
	}
	r.monitor = monitor.New(cfg)
	return r
}

func (r *recorder) watch(p *Conn) *traffic {
	r.conns = append(r.conns, p)
	t := &traffic{recorder: r, conn: p, monitored: r.monitor.Open(p.Name)}
	t.refusals.client = newClientState(p)
	return t
}

func (t *traffic) sent(octets []byte) {
	if t == nil {
		return
	}
	now := time.Now()
	_ = t.monitored.Wrote(conformance.ClientSide, octets, now) // cases write what cannot be judged on purpose
	t.journal.add(entry{conn: t.conn, wrote: octets})
	if t.garbled {
		return
	}
	t.written.Version = t.conn.Version
	frames := t.written.Feed(octets, now)
	t.volume += len(octets)
	t.heavy = t.heavy || t.volume > heavyTraffic
	t.refusals.wrote(frames, &t.written)
	// A server that takes each WebSocket message for one frame reads other frames than the monitor does.
	if (len(frames) > 1 || t.written.Partial()) && !t.s.Has(ByteStream) {
		t.monitored.Unseen()
	}
	for _, f := range frames {
		t.garbled = t.garbled || len(f.Faults) > 0
		t.producer.wrote(t.s, f)
		t.s.Known.age.count(f.Command)
		t.s.busyUntil = now.Add(max(0, t.s.busyUntil.Sub(now)) + t.s.Known.perFrame)
		switch destination, named := f.Lookup("destination"); {
		case f.Command == "SUBSCRIBE":
			t.acking = t.acking || strings.HasPrefix(f.Get("ack"), "client")
		case f.Command == "SEND" && named && !t.garbled:
			if !t.s.shared || t.s.madeUp(destination) {
				t.undrawn[destination]++
			}
			t.senders[destination] = t.conn
			t.s.lease.saw(f, false)
		}
	}
}

// read takes bytes of the target, before received takes their frames.
func (t *traffic) read(chunk conformance.Chunk) {
	if t != nil {
		_ = t.monitored.Wrote(conformance.ServerSide, chunk.Data, chunk.At) // it has reported why, if that is the target's fault
	}
}

func (t *traffic) received(f *Frame) {
	if t == nil {
		return
	}
	t.journal.add(entry{conn: t.conn, got: f})
	t.watchReceived(f)
	switch f.Command {
	case "CONNECTED":
		t.connected = true
	case "ERROR":
		t.s.Known.errs.Store(true)
	case "MESSAGE":
		t.arrived[keyOf(f)], t.served = true, true
		if !t.acking {
			t.undrawn[f.Get("destination")]--
		}
		t.s.lease.saw(f, t.acking)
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
	t.monitored.Ended(conformance.ServerSide, how, at)
}

// takeIn reads what has arrived on every connection, and returns a number that grows with each thing that happens.
func (r *recorder) takeIn() (events int) {
	for _, p := range r.conns {
		p.TakeIn()
		e, _ := p.Socket.Ending()
		events += int(e) + len(p.Arrivals)
	}
	return events
}
