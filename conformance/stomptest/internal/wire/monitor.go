package wire

import (
	"cmp"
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
	frames map[string]*Frame            // that they are about
	// doomed are the SENDs written behind a frame that ends the session, by destination and body.
	doomed  map[[2]string]*traffic
	undrawn map[string]int // by destination: SENDs less deliveries that need no ACK
	arrived map[messageKey]bool
	heavy   bool // a connection sent more than heavyTraffic, or past the monitor
	journal journal
}

type messageKey struct {
	destination string
	body        uint32
}

func keyOf(f *Frame) messageKey { return messageKey{f.Get("destination"), crc32.ChecksumIEEE(f.Body)} }

// traffic is what the monitor knows of one connection.
type traffic struct {
	*monitor
	conn      *Conn
	written   Reader
	garbled   bool           // what was written is malformed, so that the target may cut it into other frames than we do
	fatal     bool           // a SEND without any header was written
	acking    bool           // a subscription needs ACKs
	survivor  *Frame         // the delivery of one of its doomed SENDs
	receipts  map[string]int // requests less answers
	bodies    map[[3]string]uint32
	volume    int // bytes written
	refusals  refusalWatch
	unseen    bool   // it wrote past the monitor
	forgotten bool   // by the journal, for its volume
	sync      []byte // the latest SEND that only synchronises
	scripted  bool   // it is part of a script that is played again
	settled   int    // the volume that the target is known to have dealt with
}

func newMonitor(s *T) *monitor {
	return &monitor{s: s, breaks: map[string]conformance.Break{}, frames: map[string]*Frame{}, doomed: map[[2]string]*traffic{}, undrawn: map[string]int{}, arrived: map[messageKey]bool{}}
}

func (m *monitor) watch(p *Conn) *traffic {
	m.conns = append(m.conns, p)
	t := &traffic{monitor: m, conn: p, receipts: map[string]int{}, bodies: map[[3]string]uint32{}}
	t.refusals.client = clientState{conn: p, transactions: map[string]bool{}}
	return t
}

func (t *traffic) sent(octets []byte) {
	if t == nil {
		return
	}
	if t.journal.add(entry{conn: t.conn, wrote: octets}); t.garbled {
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
			t.s.lease.saw(f, false)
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
	t.journal.add(entry{conn: t.conn, got: f})
	t.watchReceived(f)
	switch f.Command {
	case "ERROR":
		t.s.Known.errs.Store(true)
	case "RECEIPT":
		id := f.Get("receipt-id")
		if open, asked := t.receipts[id]; asked && open == 0 && !t.garbled {
			t.found("STOMP-RECEIPT-001", "a receipt is answered once", "one RECEIPT", "a second "+f.String(), f, SecondReceipt)
		} else if asked {
			t.receipts[id]--
		}
	case "MESSAGE":
		destination, sum := f.Get("destination"), crc32.ChecksumIEEE(f.Body)
		if t.arrived[messageKey{destination, sum}] = true; !t.acking {
			t.undrawn[destination]--
		}
		t.s.lease.saw(f, t.acking)
		// A redelivery, and a copy for another subscription, may keep the id.
		key := [3]string{f.Get("message-id"), f.Get("subscription"), destination}
		if other, seen := t.bodies[key]; seen && other != sum && key[0] != "" {
			t.found("STOMP-SUBSCRIBE-010", "message-id identifies a message uniquely", "a fresh message-id", "the id of another message in "+f.String(), f, SameMessageID)
		}
		t.bodies[key] = sum
		if sender := t.doomed[[2]string{destination, string(f.Body)}]; sender != nil {
			sender.survivor = f
		}
	}
}

func (m *monitor) found(law, reason, expected, seen string, f *Frame, symptom conformance.Symptom) {
	if _, ok := m.breaks[law]; !ok {
		m.breaks[law], m.frames[law] = conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen, Symptom: symptom}, f
	}
}

// takeIn reads what has arrived on every connection, and returns a number that grows with each thing that happens.
func (m *monitor) takeIn() (events int) {
	for _, p := range m.conns {
		for now := time.Now(); len(p.Inbox) < maxInbox && p.Pull(now); {
		}
		e, _ := p.Socket.Ending()
		events += int(e) + len(p.Arrivals)
	}
	return events
}

// report adds what the case has not said itself. Only a refusal is waited for: what else arrives after a
// case's last wait is a matter of timing.
func (m *monitor) report() {
	defer m.reportRefusals()
	m.s.Known.leave(m.undrawn)
	for _, p := range m.conns {
		if text := p.Socket.InvalidText(); text != nil {
			m.found("STOMP-WS-002", "a WebSocket text message is valid UTF-8", "a binary message",
				"a text message with invalid UTF-8: "+Quoted(string(text[max(0, len(text)-60):]), 60), nil,
				Fault(conformance.SymptomMalformed, "WebSocket", conformance.LosesData, "Sends a binary body in a WebSocket text message, which clients reject"))
		}
		if f := p.traffic.survivor; f != nil && !p.erred.IsZero() {
			m.found("STOMP-SEND-001", "frames behind a fatal error are not processed", "no MESSAGE", f.String(), nil, afterError)
		}
	}
	for _, law := range Invariants {
		switch b, ok := m.breaks[law]; {
		case !ok || m.s.Found(law):
		case law == "STOMP-SEND-001":
			// The text demands the end of the connection, and is silent on frames that were already read.
			m.s.Tolerated(b)
		default:
			if f := m.frames[law]; f != nil {
				b.Symptom = m.symptomOf(f, b.Symptom)
			}
			m.s.Broken(b)
		}
	}
}

var afterError = conformance.Symptom{
	Kind: conformance.SymptomUnexpected, Subject: "ERROR", Consequence: conformance.ToleratesInvalid, InvalidInput: true, Evidence: "MESSAGE",
	Headline: "Processes frames that follow a fatal ERROR",
}.After(StaysOpen)

// symptomOf tells a second RECEIPT by the ledger, and a message-id that a sender chose from one of the target's own.
func (m *monitor) symptomOf(f *Frame, plain conformance.Symptom) conformance.Symptom {
	if f.Command == "RECEIPT" {
		return cmp.Or(m.s.WhatIsWrong(f, ""), plain)
	}
	if a := m.s.ledger().arrival(f); a != nil && a.of != nil && a.of.Get("message-id") != "" {
		plain = Fault(conformance.SymptomChanged, "message-id", conformance.Misbehaves, "Lets a sender set the message-id, so that ids repeat").After(plain)
	}
	plain.Evidence = "message-id:"
	return plain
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
