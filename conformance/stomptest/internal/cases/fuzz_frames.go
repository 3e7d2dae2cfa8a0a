package cases

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// requests are valid frames that are sent without waiting, and then DISCONNECT or an invalid frame.
type requests struct {
	Valid  []request `json:"valid,omitempty"`
	Packed bool      `json:"packed,omitempty"` // in one write
	Last   request   `json:"last,omitzero"`
	// Oversize replaces the last frame by a SEND with a header value of that many bytes.
	Oversize uint16 `json:"oversize,omitempty"`
}

// A request is a frame together with the frames that it depends on, so that any may be removed.
type request struct {
	Kind    string `json:"kind,omitempty"`
	Receipt pieces `json:"receipt,omitempty"`
}

// An invalidFrame lacks a header or has a wrong one. law is broken if it is accepted; empty: the reaction is free.
type invalidFrame struct {
	command  string
	headers  []string
	placed   bool // has a destination
	law      string
	required bool // the specification demands ERROR, and not only a valid frame of the client
	option   string
}

var invalidFrames = map[string]invalidFrame{
	"a SEND without destination":      {command: "SEND", law: "STOMP-SEND-001", required: true},
	"a SUBSCRIBE without destination": {command: "SUBSCRIBE", headers: []string{"id", "x"}, law: "STOMP-SUBSCRIBE-001", required: true},
	"a SUBSCRIBE without id":          {command: "SUBSCRIBE", placed: true, law: "STOMP-SUBSCRIBE-001"},
	"an unknown ack mode":             {command: "SUBSCRIBE", headers: []string{"id", "x", "ack", "bogus"}, placed: true, law: "STOMP-SUBSCRIBE-004", option: traits.Acks},
	"a BEGIN without transaction":     {command: "BEGIN", law: "STOMP-TX-001", option: traits.Transactions},
	"a COMMIT of no open transaction": {command: "COMMIT", headers: []string{"transaction", "x"}, law: "STOMP-TX-001", option: traits.Transactions},
	"an ABORT of no open transaction": {command: "ABORT", headers: []string{"transaction", "x"}, law: "STOMP-TX-001", option: traits.Transactions},
	"an UNSUBSCRIBE of an unknown id": {command: "UNSUBSCRIBE", headers: []string{"id", "x"}},
	"an ACK that names no message":    {command: "ACK", option: traits.Acks},
}

func drawRequests(s *check.T, r *rand.Rand) (in requests) {
	draw := func(kinds ...string) request {
		q := request{Kind: generate.OneOf(r, kinds...)}
		if s.Has(traits.Receipts) {
			q.Receipt = drawHeaderValue(s, r)
		}
		return q
	}
	kinds := []string{"SEND", "SUBSCRIBE", "UNSUBSCRIBE"}
	if s.Has(traits.Transactions) {
		kinds = append(kinds, "BEGIN", "COMMIT", "ABORT", "SEND in a transaction")
	}
	for range r.IntN(4) {
		in.Valid = append(in.Valid, draw(kinds...))
	}
	in.Packed, in.Last = r.IntN(2) == 0, draw(append(slices.Sorted(maps.Keys(invalidFrames)), "DISCONNECT", "DISCONNECT")...)
	if r.IntN(10) == 0 {
		in.Oversize = uint16(r.Uint32())
	}
	return in
}

// receipt returns the id that the n-th request asks for, empty for none.
func (q request) receipt(n int) string {
	if len(q.Receipt) == 0 {
		return ""
	}
	return fmt.Sprint(n, "r", q.Receipt)
}

// frames returns those of the n-th request. None leads to a MESSAGE.
func (q request) frames(s *check.T, n int) []*wire.Frame {
	id := s.Unique("n")
	asking := func(f *wire.Frame) *wire.Frame {
		if len(q.Receipt) > 0 {
			f.With("receipt", q.receipt(n))
		}
		return f
	}
	send, subscribe := wire.NewFrame("SEND", "destination", s.Topic()).Carrying("x"), wire.NewFrame("SUBSCRIBE", "id", id, "destination", s.Topic())
	tx := func(command string) *wire.Frame { return wire.NewFrame(command, "transaction", id) }
	switch q.Kind {
	case "SUBSCRIBE":
		return []*wire.Frame{asking(subscribe)}
	case "UNSUBSCRIBE":
		return []*wire.Frame{subscribe, asking(wire.NewFrame(q.Kind, "id", id))}
	case "BEGIN":
		return []*wire.Frame{asking(tx(q.Kind))}
	case "COMMIT", "ABORT":
		return []*wire.Frame{tx("BEGIN"), asking(tx(q.Kind))}
	case "SEND in a transaction":
		return []*wire.Frame{tx("BEGIN"), asking(send.With("transaction", id)), tx("COMMIT")}
	}
	return []*wire.Frame{asking(send)}
}

func checkRequests(s *check.T, in requests) {
	p := s.Connect("a")
	var frames []*wire.Frame
	var owed []string
	for n, q := range in.Valid {
		frames = append(frames, q.frames(s, n)...)
		if len(q.Receipt) > 0 {
			owed = append(owed, q.receipt(n))
		}
	}
	if in.Packed && len(frames) > 0 && s.Has(traits.ByteStream) {
		p.SendAll(frames...)
	} else {
		for _, f := range frames {
			p.Send(f)
		}
	}
	awaitReceipts(p, "STOMP-RECEIPT-001", owed)
	if len(frames) > 0 && in.Last.Kind != "" {
		p.Sync() // an ERROR from here on is about the last frame
	}
	if f := p.Watch(wire.Is("RECEIPT"), s.Timing().Quiet/10); f != nil {
		s.Stopped(conformance.Break{Law: "STOMP-RECEIPT-001", Reason: "no RECEIPT comes beyond those that were asked for", Expected: "no such frame", Seen: f.String(), Symptom: s.Unexpected(f)})
	}
	receipt := in.Last.receipt(len(in.Valid))
	if in.Oversize > 0 {
		if o := p.Ask(wire.NewFrame("SEND", "destination", s.Topic(), "x-long", strings.Repeat("v", int(in.Oversize)))); o.Frame == nil {
			refusedForSize(s, p, "a long header", o)
		}
	} else if invalid, ok := invalidFrames[in.Last.Kind]; ok && s.Has(invalid.option) {
		invalid.check(p, in.Last.Kind, receipt)
	} else if in.Last.Kind == "DISCONNECT" && receipt != "" {
		p.Send(wire.NewFrame("DISCONNECT", "receipt", receipt))
		awaitReceipts(p, "STOMP-DISCONNECT-003", []string{receipt})
	}
}

// awaitReceipts takes them in any order. A refusal ends the trial, and the monitor judges it.
func awaitReceipts(p *check.Conn, law string, owed []string) {
	for len(owed) > 0 {
		o := p.Await(wire.Is("RECEIPT"), p.T.Patience())
		if o.Error != nil {
			p.T.Unsupported("a valid frame is refused: %s", o)
		} else if o.Frame == nil {
			p.Miss(law, "a frame with a receipt header is answered", "RECEIPT", o)
		}
		i := slices.Index(owed, o.Frame.Get("receipt-id"))
		if i < 0 {
			p.T.Means(p.T.WhatIsWrong(o.Frame, ""))
			p.Miss("STOMP-RECEIPT-001", "a RECEIPT carries the id of an unanswered request, unchanged", "receipt-id "+wire.Quoted(owed[0], 80), o)
		}
		owed = slices.Delete(owed, i, i+1)
	}
}

func (v invalidFrame) check(p *check.Conn, name, receipt string) {
	s, f := p.T, wire.NewFrame(v.command, v.headers...)
	if v.placed {
		f.With("destination", s.Topic())
	}
	if receipt != "" {
		f.With("receipt", "invalid") // plain, so that a fault in escaping is not charged to the ERROR
	}
	p.Send(f)
	var o wire.Reply
	if v.law != "" && (s.Version() != "1.0" || !v.required && v.command != "SUBSCRIBE") {
		o = p.AwaitRefusal()
	} else {
		o = p.Await(wire.Is("ERROR"), s.Timing().Quiet)
	}
	s.Means(check.NoError(name, o))
	switch reason := name + " is answered with ERROR"; {
	case o.Frame != nil:
		v.checkError(p, o.Frame, f.Get("receipt"))
	case v.required && s.Version() == "1.0": // ERROR is a may there
	case v.required:
		p.Miss(v.law, reason, "ERROR", o)
	case v.law != "" && o.Timed:
		s.Loose(conformance.Break{Law: v.law, Reason: reason, Expected: "ERROR", Seen: "no ERROR", Timed: true})
	}
}

func (v invalidFrame) checkError(p *check.Conn, e *wire.Frame, receipt string) {
	s := p.T
	s.Means(monitor.ErrorLacksMessage).Check(e.Get("message") != "", "STOMP-ERROR-003", "an ERROR describes the problem in a message header", "a non-empty message header", e.String())
	if v, ok := e.Lookup("content-type"); ok {
		s.Means(monitor.BadContentType).Check(monitor.IsMediaType(v), "STOMP-HDR-014", "a content-type is a MIME type", "type/subtype", wire.Quoted(v, 80))
	}
	if receipt != "" {
		s.Means(monitor.ErrorLacksReceipt).CheckEqual("STOMP-ERROR-004", "an ERROR identifies the frame that it is about by receipt-id", receipt, e.Get("receipt-id"))
	}
	if f := p.Watch(wire.Is("RECEIPT"), s.Timing().Quiet); f != nil {
		s.Means(monitor.ReceiptAndError).Check(false, "STOMP-RECEIPT-001", "a frame that is answered with ERROR was not processed and has no RECEIPT", "ERROR alone", "ERROR and "+f.String())
	}
	if s.Version() == "1.2" {
		p.End("STOMP-ERROR-001", "the connection is closed after an ERROR")
	} else if s.Version() == "1.1" && v.required {
		p.End("STOMP-ERROR-002", "the client is disconnected after a SEND or SUBSCRIBE that cannot be processed")
	}
}
