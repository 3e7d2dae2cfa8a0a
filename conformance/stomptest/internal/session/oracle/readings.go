package oracle

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/model/stompmodel"
)

// A reading is one thing that a broker may make of a doubtful frame, said in valid frames. A broker may also refuse the frame, then or
// later, which the model allows of any frame.
type reading = []stompmodel.ClientFrame

// ignored is a frame that does nothing but get its receipt.
func ignored(receipt string) stompmodel.ClientFrame {
	return stompmodel.ClientFrame{Command: "IGNORED", Receipt: receipt}
}

// readingsOf returns nil for a frame that is not doubtful. Of any other, it keeps in the book what holds in all its readings.
func (j *Judge) readingsOf(s *connection, f *codec.Frame, hand *Delivery) []reading {
	receipt, tx := f.Get("receipt"), f.Get("transaction")
	nothing := reading{ignored(receipt)}
	_, begun := s.begun[tx]
	switch f.Command {
	case "SEND":
		if tx != "" && !begun {
			j.post(s, f)
			return []reading{{clientFrame(f, nil)}} // the model lets such a message come, and does not demand it
		}
	case "SUBSCRIBE":
		if first := s.sub(f.Get("id")); first != nil && !first.closing {
			return s.subscribeAgain(first, f)
		}
	case "UNSUBSCRIBE":
		id, named := f.Lookup("id")
		if t := s.twins[id]; t != nil {
			return t.unsubscribe(receipt)
		}
		if sub := s.sub(id); named && (sub == nil || sub.closing) {
			return []reading{nothing}
		}
	case "ACK", "NACK":
		if hand != nil && hand.sub.closing {
			// It may settle the message wherever that has gone since.
			j.MayLose(hand.sub.dest)
		}
		if hand == nil || hand.sub.closing || hand.state != handWaiting {
			return []reading{nothing}
		}
	case "BEGIN":
		if begun {
			s.begun[tx] = false
			return []reading{nothing, {{Command: "ABORT", Transaction: tx}, clientFrame(f, nil)}}
		}
	case "COMMIT", "ABORT":
		if !begun {
			return []reading{nothing}
		}
	}
	return nil
}

// twins are two subscriptions that one connection has made with one id. A broker may ignore the second, let it replace the first, or
// keep both. It may then end one of them with each UNSUBSCRIBE, or both with the first.
//
// The model knows the second by the id with twinMark. Each frame about the id becomes two, of which the first asks for the receipt with
// twinMark, so that one RECEIPT can confirm the end of both.
type twins struct {
	first, second *subscription
	unsubscribes  int
	pending       string // the receipt of the latest frame about the id, until it comes
	// endedAt is how many messages had been sent when the first UNSUBSCRIBE was confirmed; -1 until then.
	endedAt int
	// outlived is a MESSAGE that was sent after that, and shows that a subscription is left.
	outlived *codec.Frame
}

// twinMark is in no id that a frame can carry.
const twinMark = "\x00twin"

func withoutTwinMarks(text string) string { return strings.ReplaceAll(text, twinMark, "") }

func unsubscribing(id, receipt string) stompmodel.ClientFrame {
	return stompmodel.ClientFrame{Command: "UNSUBSCRIBE", ID: id, Receipt: receipt}
}

func (s *connection) subscribeAgain(first *subscription, f *codec.Frame) []reading {
	receipt := f.Get("receipt")
	t := &twins{first: first, second: s.subscribe(f), pending: receipt, endedAt: -1}
	s.twins[first.id], t.first.twinned, t.second.twinned = t, true, true
	second := clientFrame(f, nil)
	second.ID += twinMark
	return []reading{
		{ignored(receipt + twinMark), ignored(receipt)},
		{unsubscribing(first.id, receipt+twinMark), second},
		{ignored(receipt + twinMark), second},
	}
}

func (t *twins) unsubscribe(receipt string) []reading {
	endsSecond, endsFirst := unsubscribing(t.first.id+twinMark, receipt+twinMark), unsubscribing(t.first.id, receipt)
	t.unsubscribes, t.pending = t.unsubscribes+1, receipt
	for _, sub := range []*subscription{t.first, t.second} {
		sub.closing, sub.receipt = true, receipt
	}
	if t.unsubscribes > 1 {
		return []reading{{endsSecond, endsFirst}}
	}
	return []reading{{endsSecond, endsFirst}, {ignored(receipt + twinMark), endsFirst}, {endsSecond, ignored(receipt)}}
}

// readingsOfAnswer returns what a frame of the target may be to the model, on a connection that has twins.
func (s *connection) readingsOfAnswer(out stompmodel.Output) [][]stompmodel.TraceStep {
	plain, marked := stompmodel.Received(s.conn, out), out
	if out.Command == "MESSAGE" && s.twins[out.Subscription] != nil {
		marked.Subscription += twinMark
		return [][]stompmodel.TraceStep{{plain}, {stompmodel.Received(s.conn, marked)}}
	}
	for _, t := range s.twins {
		if out.Command == "RECEIPT" && t.pending != "" && t.pending == out.ReceiptID {
			marked.ReceiptID += twinMark
			return [][]stompmodel.TraceStep{{stompmodel.Received(s.conn, marked), plain}}
		}
	}
	return [][]stompmodel.TraceStep{{plain}}
}

func (t *twins) answered(receipt string, posts int) {
	if t.pending != receipt {
		return
	}
	if t.pending = ""; t.unsubscribes == 1 {
		t.endedAt = posts
	}
}

func (t *twins) delivered(p *post, f *codec.Frame) {
	if t != nil && p != nil && t.endedAt >= 0 && p.number >= t.endedAt {
		t.outlived = f
	}
}

// mislabelled returns the departure of a MESSAGE that was sent to the destination of one twin, and has that of the other.
func (t *twins) mislabelled(sent, got string) *Departure {
	if got == sent || got != t.first.dest && got != t.second.dest {
		return nil
	}
	return renamed(sent, got)
}

// keptTwin returns the departure of an ERROR that refuses to end a subscription which has outlived an UNSUBSCRIBE; nil for another ERROR.
func (s *connection) keptTwin() *Departure {
	for _, t := range s.twins {
		if t.outlived != nil && t.unsubscribes == 2 && t.pending != "" {
			return &Departure{Loose: true, Break: conformance.Break{
				Law: "STOMP-UNSUBSCRIBE-003", Reason: "a subscription that still gets messages can be ended",
				Expected: "no MESSAGE after the first UNSUBSCRIBE, or a RECEIPT for the second",
				Seen:     t.outlived.String() + ", and ERROR for the second UNSUBSCRIBE", Symptom: monitor.Unsubscribed,
			}}
		}
	}
	return nil
}
