package server

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// A workload combines features that are drawn independently, since some faults need several at once.
type workload struct {
	Topic       bool         `json:"topic,omitempty"`
	Subscribers []subscriber `json:"subscribers,omitempty"`
	Messages    uint8        `json:"messages,omitempty"` // beyond the first
	// Size is that of each body, as the number of times that 16 bytes are multiplied by four, so that shrinking can lower it.
	Size        []struct{} `json:"size,omitempty"`
	Binary      bool       `json:"binary,omitempty"`
	Uncounted   bool       `json:"uncounted,omitempty"`
	Transaction bool       `json:"transaction,omitempty"` // around each SEND
}

type subscriber struct {
	Ack         string `json:"ack,omitempty"`
	Transaction bool   `json:"transaction,omitempty"` // around each ACK
}

const (
	largestSize    = 9 // 4 MiB
	maxSubscribers = 5
)

func drawWorkload(s *wire.T, r *rand.Rand) workload {
	txs := s.Has(wire.Transactions)
	in := workload{
		Topic: r.IntN(3) > 0, Messages: uint8(r.IntN(6)), Binary: r.IntN(3) == 0 && takesNULs(s),
		Uncounted: r.IntN(3) == 0, Transaction: r.IntN(3) == 0 && txs,
		Size: make([]struct{}, generate.OneOf(r, 0, 2, 4, 5, 6, 7, 8, largestSize, largestSize)),
	}
	if s.Input() != nil {
		in.Size = in.Size[:min(len(in.Size), 7)] // a coverage-guided fuzzer needs many sessions a second
	}
	for range 1 + r.IntN(maxSubscribers) {
		// Without prefetch, a transactional ACK that does not work, which is a SHOULD, would show as a missing message.
		in.Subscribers = append(in.Subscribers, subscriber{drawAckMode(s, r), r.IntN(4) == 0 && txs && s.Has(wire.Prefetch)})
	}
	return in
}

func (in workload) body(s *wire.T, n int) []byte {
	size := 16 << (2 * min(len(in.Size), largestSize))
	if limit := s.Known.MaxBody; limit > 0 {
		size = max(16, min(size, limit))
	}
	line := fmt.Appendf(nil, "message %04d.", n)
	if in.Binary {
		line = append(line, 0, 0xff)
	}
	return bytes.Repeat(line, size/len(line)+1)[:size]
}

func checkWorkload(s *wire.T, in workload) {
	// A race needs several tries. Each is judged by itself, so that more of them accuse nobody wrongly.
	tries := 1
	if s.Replaying() != nil {
		tries = 40
	}
	for start := time.Now(); tries > 0 && time.Since(start) < s.Timing().Case/4; tries-- {
		s.Recycle()
		s.Rewind()
		in.play(s)
	}
}

// play sends one message at a time, so that no subscriber falls behind and gives a broker a reason to drop one.
func (in workload) play(s *wire.T) {
	fresh, copies := s.Queue, 1
	if in.Topic && s.Has(wire.Topics) || !s.Has(wire.Queues) {
		fresh, copies = s.Topic, len(in.Subscribers)
	}
	place := fresh()
	if len(in.Subscribers) == 0 || len(in.Subscribers) > maxSubscribers || !s.Has(wire.Queues) && !s.Has(wire.Topics) {
		s.Unsupported("the number of copies that are due is not known")
	}
	var conns []*wire.Conn
	for i, sub := range in.Subscribers {
		c := s.Connect(fmt.Sprint("subscriber-", i+1))
		defer c.Close()
		c.Subscribe("1", place, sub.Ack)
		conns = append(conns, c)
	}
	sender := s.Connect("sender")
	defer sender.Close()
	for n := range 1 + int(in.Messages)%8 {
		f := wire.NewFrame("SEND", "destination", place)
		f.Body, f.Uncounted = in.body(s, n), in.Uncounted && !in.Binary
		if in.Binary {
			f.With("content-type", "application/octet-stream")
		}
		sendInTransaction(sender, f, in.Transaction)
		if o := sender.Behind(""); o.Frame == nil {
			s.Unsupported("a body of %d bytes is not taken: %s", len(f.Body), o)
		}
		in.collect(conns, f.Body, copies)
	}
}

func sendInTransaction(p *wire.Conn, f *wire.Frame, transact bool) {
	if !transact {
		p.Send(f)
		return
	}
	tx := p.T.Unique("tx")
	p.Send(wire.NewFrame("BEGIN", "transaction", tx))
	if !p.T.Receipts("SEND") {
		p.Sync() // such a target may work on several frames at once
	}
	p.Send(f.With("transaction", tx))
	p.Send(wire.NewFrame("COMMIT", "transaction", tx))
}

// collect waits for the copies of one message, and acknowledges them.
func (in workload) collect(conns []*wire.Conn, body []byte, copies int) {
	s := conns[0].T
	got, arrived := make([]bool, len(conns)), 0
	wait := s.Patience()
	for deadline := time.Now().Add(wait); arrived < copies && time.Now().Before(deadline) && s.Context().Err() == nil; {
		for i, c := range conns {
			held := len(c.Reader.Buf)
			o := c.Await(wire.Is("MESSAGE"), time.Millisecond/10)
			if len(c.Reader.Buf) > held {
				deadline = time.Now().Add(wait) // a large body is on its way
			}
			if o.Timed {
				continue
			}
			if o.Frame == nil {
				// A broker may limit what it buffers for a session. Within the probed sizes the monitor judges it.
				s.Unsupported("a subscriber to bodies of %d bytes got %s", len(body), o)
			}
			checkCopy(s, body, o.Frame, got[i])
			got[i], arrived = true, arrived+1
			if sub := in.Subscribers[i]; strings.HasPrefix(sub.Ack, "client") {
				sendInTransaction(c, c.AckFrame("ACK", o.Frame), sub.Transaction)
			}
		}
	}
	s.Step()
	if arrived < copies {
		s.Watched(wait)
		seen := fmt.Sprintf("delivers a body of %d bytes to only %d of %d subscribers", len(body), arrived, copies)
		if arrived == 0 {
			seen = fmt.Sprintf("accepts a body of %d bytes and never delivers it", len(body))
		}
		s.Stopped(conformance.Break{
			Law: "STOMP-SEND-004", Reason: "a message reaches every subscriber of a topic, and one of a queue, whatever its size and their ack modes",
			Expected: "every copy to arrive", Seen: seen, Timed: true,
			Symptom: harms(conformance.SymptomMissing, "", "Loses messages").For("(" + seen + ")"),
		})
	}
}

func checkCopy(s *wire.T, sent []byte, m *wire.Frame, repeated bool) {
	const numbered = len("message 0000.")
	s.Step()
	switch {
	case bytes.Equal(sent, m.Body) && !repeated:
	case bytes.Equal(sent, m.Body), len(m.Body) == len(sent) && bytes.HasPrefix(m.Body, sent[:numbered-5]) && !bytes.HasPrefix(m.Body, sent[:numbered]):
		s.Stopped(conformance.Break{Law: "STOMP-SEND-004", Reason: "a SEND is one message to a subscriber", Expected: "one copy", Seen: "delivers a message twice", Symptom: monitor.Twice})
	default:
		at := 0
		for at < min(len(sent), len(m.Body)) && sent[at] == m.Body[at] {
			at++
		}
		s.Stopped(conformance.Break{
			Law: "STOMP-BODY-014", Reason: "a body arrives unchanged", Expected: fmt.Sprintf("%d bytes as sent", len(sent)),
			Seen: fmt.Sprintf("changes a body from byte %d on, delivering %d bytes", at, len(m.Body)), Symptom: monitor.CompareBody(string(sent), string(m.Body)),
		})
	}
}
