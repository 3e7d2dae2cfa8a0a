package wire

import (
	"hash/crc32"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// Invariants are the laws that the monitor and the probe check in whatever a target sends.
var Invariants = []string{"STOMP-RECEIPT-001", "STOMP-SUBSCRIBE-010", "STOMP-SEND-001", "STOMP-WS-002", "STOMP-NEGOTIATE-003", RefusalLaw}

// A monitor checks the rules that hold in every dialogue, over all connections of a case.
type monitor struct {
	s      *T
	conns  []*Conn
	breaks map[string]conformance.Break // the first of each law
	// doomed are the SENDs written behind a frame that ends the session, by destination and body.
	doomed  map[[2]string]*traffic
	undrawn map[string]int // by destination: SENDs less deliveries that need no ACK
	arrived map[messageKey]bool
	heavy   bool // a connection sent more than heavyTraffic, or past the monitor
}

type messageKey struct {
	destination string
	body        uint32
}

func keyOf(f *Frame) messageKey { return messageKey{f.Get("destination"), crc32.ChecksumIEEE(f.Body)} }

// traffic is what the monitor knows of one connection.
type traffic struct {
	*monitor
	conn     *Conn
	written  Reader
	garbled  bool           // what was written is malformed, so that the target may cut it into other frames than we do
	fatal    bool           // a SEND without any header was written
	acking   bool           // a subscription needs ACKs
	survivor *Frame         // the delivery of one of its doomed SENDs
	receipts map[string]int // requests less answers
	bodies   map[[3]string]uint32
	volume   int // bytes written
	refusals refusalWatch
}

func newMonitor(s *T) *monitor {
	return &monitor{s: s, breaks: map[string]conformance.Break{}, doomed: map[[2]string]*traffic{}, undrawn: map[string]int{}, arrived: map[messageKey]bool{}}
}

func (m *monitor) watch(p *Conn) *traffic {
	m.conns = append(m.conns, p)
	t := &traffic{monitor: m, conn: p, receipts: map[string]int{}, bodies: map[[3]string]uint32{}}
	t.refusals.client = clientState{conn: p, transactions: map[string]bool{}}
	return t
}

func (t *traffic) sent(octets []byte) {
	if t == nil || t.garbled {
		return
	}
	t.written.Version = t.conn.Version
	now := time.Now()
	frames := t.written.Feed(octets, now)
	t.volume += len(octets)
	t.heavy = t.heavy || t.volume > heavyTraffic
	t.refusals.wrote(frames, &t.written)
	for _, f := range frames {
		t.garbled = t.garbled || len(f.Faults) > 0
		t.s.busyUntil = now.Add(max(0, t.s.busyUntil.Sub(now)) + t.s.Known.perFrame)
		if id, ok := f.Lookup("receipt"); ok {
			t.receipts[id]++
		}
		switch destination, named := f.Lookup("destination"); {
		case f.Command == "SUBSCRIBE":
			t.acking = t.acking || strings.HasPrefix(f.Get("ack"), "client")
		case f.Command != "SEND" || t.garbled:
		case !named:
			t.fatal = len(f.Headers) == 0 && t.conn.Version != "1.0"
		default:
			t.undrawn[destination]++
			if t.fatal {
				t.doomed[[2]string{destination, string(f.Body)}] = t
			}
		}
	}
}

func (t *traffic) received(f *Frame) {
	if t == nil {
		return
	}
	t.watchReceived(f)
	switch f.Command {
	case "RECEIPT":
		id := f.Get("receipt-id")
		if open, asked := t.receipts[id]; asked && open == 0 && !t.garbled {
			t.found("STOMP-RECEIPT-001", "a receipt is answered once", "one RECEIPT", "a second "+f.String())
		} else if asked {
			t.receipts[id]--
		}
	case "MESSAGE":
		destination, sum := f.Get("destination"), crc32.ChecksumIEEE(f.Body)
		if t.arrived[messageKey{destination, sum}] = true; !t.acking {
			t.undrawn[destination]--
		}
		// A redelivery, and a copy for another subscription, may keep the id.
		key := [3]string{f.Get("message-id"), f.Get("subscription"), destination}
		if other, seen := t.bodies[key]; seen && other != sum && key[0] != "" {
			t.found("STOMP-SUBSCRIBE-010", "message-id identifies a message uniquely", "a fresh message-id", "the id of another message in "+f.String())
		}
		t.bodies[key] = sum
		if sender := t.doomed[[2]string{destination, string(f.Body)}]; sender != nil {
			sender.survivor = f
		}
	}
}

func (m *monitor) found(law, reason, expected, seen string) {
	if _, ok := m.breaks[law]; !ok {
		m.breaks[law] = conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen}
	}
}

// report adds what the case has not said itself. Only a refusal is waited for: what else arrives after a
// case's last wait is a matter of timing.
func (m *monitor) report() {
	defer m.reportRefusals()
	m.s.Known.leave(m.undrawn)
	for _, p := range m.conns {
		if text := p.Socket.InvalidText(); text != nil {
			m.found("STOMP-WS-002", "a WebSocket text message is valid UTF-8", "a binary message",
				"a text message with invalid UTF-8: "+Quoted(string(text[max(0, len(text)-60):]), 60))
		}
		if f := p.traffic.survivor; f != nil && !p.erred.IsZero() {
			m.found("STOMP-SEND-001", "frames behind a fatal error are not processed", "no MESSAGE", f.String())
		}
	}
	for _, law := range Invariants {
		switch b, ok := m.breaks[law]; {
		case !ok || m.s.Found(law):
		case law == "STOMP-SEND-001":
			// The text demands the end of the connection, and is silent on frames that were already read.
			m.s.Tolerated(b)
		default:
			m.s.Broken(b)
		}
	}
}

// reportRefusals reports the worst refusal, unless the case is as bad already: it has then probably found the same.
func (m *monitor) reportRefusals() {
	var worst *Refusal
	for _, p := range m.conns {
		p.awaitRefusal()
		if r := p.TakeRefusal(); r != nil && (worst == nil || worst.Loose && !r.Loose) {
			worst = r
		}
	}
	if v := m.s.Verdict(); worst != nil && v != conformance.Fail && (v != conformance.Lax || !worst.Loose) {
		worst.Report(m.s)
	}
}
