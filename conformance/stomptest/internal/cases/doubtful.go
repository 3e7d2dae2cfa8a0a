package cases

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A doubt is a few frames of a consumer that holds the messages m1, m2 and m3. STOMP lets a broker refuse or ignore one of the frames.
// Whichever it does, it must not take a RECEIPT back, settle m3, or deliver again what has been settled.
type doubt struct {
	id, when string
	mode     string
	frames   []consumerFrame
	settled  []string // by the other frames, once those are confirmed
}

type consumerFrame struct {
	command  string
	message  int // from 1, for ACK and NACK; 0: one that was never delivered
	inTx     bool
	doubtful bool
}

func doubts() []doubt {
	const cumulative, individual = "client", "client-individual"
	ack := func(n int) consumerFrame { return consumerFrame{command: "ACK", message: n} }
	nack := func(n int) consumerFrame { return consumerFrame{command: "NACK", message: n} }
	inTx := func(f consumerFrame) consumerFrame { f.inTx = true; return f }
	doubtful := func(f consumerFrame) consumerFrame { f.doubtful = true; return f }
	transaction := func(frames ...consumerFrame) []consumerFrame {
		return slices.Concat([]consumerFrame{{command: "BEGIN", inTx: true}}, frames, []consumerFrame{{command: "COMMIT", inTx: true}})
	}
	unsubscribe, first, firstTwo := consumerFrame{command: "UNSUBSCRIBE"}, []string{"m1"}, []string{"m1", "m2"}
	return []doubt{
		{"covered-ack", "an ACK names a message that a cumulative ACK has covered", cumulative, []consumerFrame{ack(2), doubtful(ack(1))}, firstTwo},
		{
			"covered-ack-in-a-transaction", "a transaction acknowledges a later message and then an earlier one", cumulative,
			transaction(inTx(ack(2)), doubtful(inTx(ack(1)))), firstTwo,
		},
		{"second-ack", "a message is acknowledged twice", individual, []consumerFrame{ack(1), doubtful(ack(1))}, first},
		{
			"second-ack-in-a-transaction", "a transaction acknowledges a message twice", individual,
			transaction(inTx(ack(1)), doubtful(inTx(ack(1)))), first,
		},
		{
			"ack-beside-a-transaction", "a message is acknowledged in a transaction and outside it", individual,
			transaction(inTx(ack(1)), doubtful(ack(1))), first,
		},
		{"nack-after-ack", "a NACK follows the ACK of a message", individual, []consumerFrame{ack(1), doubtful(nack(1))}, first},
		{"ack-after-nack", "an ACK follows the NACK of a message", individual, []consumerFrame{nack(1), doubtful(ack(1))}, nil},
		{"unknown-ack", "an ACK names no delivery", individual, []consumerFrame{ack(1), doubtful(ack(0))}, first},
		{
			"unknown-ack-in-a-transaction", "an ACK in a transaction names no delivery", individual,
			transaction(inTx(ack(1)), doubtful(inTx(ack(0)))), first,
		},
		{"ack-after-unsubscribe", "a message is acknowledged after its UNSUBSCRIBE", individual, []consumerFrame{unsubscribe, doubtful(ack(1))}, nil},
		{"second-unsubscribe", "a subscription is ended twice", individual, []consumerFrame{ack(1), unsubscribe, doubtful(unsubscribe)}, first},
		{
			"second-begin", "a BEGIN names an open transaction", individual,
			transaction(inTx(ack(1)), doubtful(consumerFrame{command: "BEGIN", inTx: true})), nil,
		},
		{
			"second-commit", "a transaction is committed twice", individual,
			append(transaction(inTx(ack(1))), doubtful(consumerFrame{command: "COMMIT", inTx: true})), first,
		},
	}
}

const (
	lawReceipt = "STOMP-RECEIPT-001"
	lawSettles = "STOMP-SUBSCRIBE-007"
	lawCovers  = "STOMP-SUBSCRIBE-006"
)

func doubtfulCases() (cases []conformance.Case) {
	for _, d := range doubts() {
		needs := []string{traits.Delivery, traits.Queues, traits.Acks, traits.Prefetch, traits.Receipts}
		if d.mode != "client" {
			needs = append(needs, traits.ClientIndividual)
		}
		for _, f := range d.frames {
			needs = append(needs, map[string][]string{"BEGIN": {traits.Transactions}, "NACK": {traits.Nack}}[f.command]...)
		}
		cases = append(cases, conformance.Case{
			ID: casePrefix + "doubtful/" + d.id, Title: "the session stays sound when " + d.when, Laws: []string{lawReceipt, d.law()},
			Needs: conformance.Needs{Options: needs}, Run: withControl(d.when, d.play),
		})
	}
	return append(cases, idInUseCase())
}

func (d doubt) law() string {
	if d.mode == "client" {
		return lawCovers
	}
	return lawSettles
}

// A doubtPlay ends its attempt if the broker cannot play it, and returns what has not held. Without withDoubt it leaves out the doubtful frame.
type doubtPlay func(s *check.T, withDoubt bool) *conformance.Break

// withControl reports a finding only if the same frames hold without the doubtful one. Other cases report the rest, in better words.
func withControl(when string, play doubtPlay) func(context.Context, *conformance.T) {
	return check.Run(func(s *check.T) {
		if s.Best() == "1.0" {
			s.Unsupported("1.0 does not say what an ACK covers, or that a subscription has an id")
		}
		found := play(s, true)
		if s.Step(); found == nil {
			return
		}
		var without *conformance.Break
		trial := s.Try(check.Run(func(c *check.T) { without = play(c, false) }))
		if without != nil || triage.Of(trial) != triage.Passes {
			s.Unsupported("the frames do not hold without the doubtful one either")
		}
		found.Symptom = triage.Under(found.Symptom, triage.Compare(triage.Fails, triage.Passes, triage.When(when)))
		if found.Law == lawReceipt || found.Law == lawSettles || found.Law == lawCovers {
			s.Broken(*found)
		} else {
			s.Tolerated(*found)
		}
	})
}

func (d doubt) play(s *check.T, withDoubt bool) *conformance.Break {
	q, p, got := unacked(s, d.mode, 3)
	frames := slices.DeleteFunc(slices.Clone(d.frames), func(f consumerFrame) bool { return f.doubtful && !withDoubt })
	a := answerTo(p, consumerFrames(p, frames, got), slices.IndexFunc(frames, func(f consumerFrame) bool { return f.doubtful }))
	if a.takenBack != nil {
		return a.takenBack
	}
	if a.refusal == nil && slices.Contains(a.confirmed, false) {
		s.Untested(lawReceipt)
	}
	if p.Abandon(); !s.Has(traits.Redelivery) {
		s.Untested(d.law())
		return nil
	}
	back := comeBack(s, q, "m3")
	if !back["m3"] {
		requirePromptRedelivery(s)
		return &conformance.Break{
			Law: d.law(), Reason: "a message that no ACK has covered is not settled", Expected: "m3 redelivered", Seen: "m3 is gone", Timed: true,
			Symptom: harms(conformance.SymptomMissing, "other message", "Loses a message that no ACK has named"),
		}
	}
	// A refusal may undo a transaction. Without one, it leaves what was confirmed before.
	isFinal := true
	for i, f := range frames {
		isFinal = isFinal && (f.doubtful || a.confirmed[i]) && (!f.inTx || a.refusal == nil)
	}
	if i := slices.IndexFunc(d.settled, func(body string) bool { return back[body] }); i >= 0 && isFinal {
		return &conformance.Break{
			Law: d.law(), Reason: settled, Expected: "not redelivered", Seen: d.settled[i] + " redelivered",
			Symptom: monitor.Fault(conformance.SymptomDuplicate, "settled message", conformance.Misbehaves, "Redelivers a message whose ACK it has confirmed"),
		}
	}
	return nil
}

func consumerFrames(p *check.Conn, frames []consumerFrame, got []*wire.Frame) (written []*wire.Frame) {
	tx := p.T.Unique("tx")
	never := wire.NewFrame("MESSAGE", "message-id", "never", "ack", "never", "subscription", "s")
	for _, f := range frames {
		w := wire.NewFrame(f.command)
		switch f.command {
		case "ACK", "NACK":
			w = p.AckFrame(f.command, slices.Concat([]*wire.Frame{never}, got)[f.message])
		case "UNSUBSCRIBE":
			w.With("id", "s")
		}
		if f.inTx {
			w.With("transaction", tx)
		}
		written = append(written, w)
	}
	return written
}

// An answer is what a broker has made of some frames.
type answer struct {
	confirmed []bool
	refusal   *wire.Reply // nil: the session goes on
	takenBack *conformance.Break
}

// answerTo sends frames, each with a receipt. It waits a moment for a late refusal behind the last, and behind the one at the index
// doubtful: once a COMMIT is on its way, an ERROR may be the answer to that.
func answerTo(p *check.Conn, frames []*wire.Frame, doubtful int) answer {
	s, stem := p.T, p.T.Unique("r")+"-"
	a := answer{confirmed: make([]bool, len(frames))}
	indexOf := func(f *wire.Frame) int {
		return slices.IndexFunc(frames, func(sent *wire.Frame) bool {
			return sent.Get("receipt") == f.Get("receipt-id") && sent.Get("receipt") != ""
		})
	}
	// await takes receipts until done holds, the time is up, or the broker refuses.
	await := func(within time.Duration, done func() bool) {
		for a.refusal == nil && !done() {
			switch o := p.Await(func(f *wire.Frame) bool { return f.Command == "RECEIPT" && indexOf(f) >= 0 }, within); {
			case o.Frame != nil:
				a.confirmed[indexOf(o.Frame)] = true
			case o.Timed:
				return
			default:
				a.refusal = &o
			}
		}
	}
	sent := 0
	for ; sent < len(frames) && a.refusal == nil; sent++ {
		f, within := frames[sent], s.Patience()
		if !s.Receipts(f.Command) {
			s.Unsupported("%s gets no RECEIPT, so nothing shows whether the frame was taken", f.Command)
		}
		if strings.HasSuffix(f.Command, "ACK") && f.Get("transaction") != "" {
			within = s.Timing().Quiet // some brokers confirm it at COMMIT
		}
		p.Send(f.With("receipt", fmt.Sprint(stem, sent+1)))
		await(within, func() bool { return a.confirmed[sent] })
		if sent == len(frames)-1 || sent == doubtful && a.confirmed[sent] {
			await(s.Timing().Quiet, func() bool { return false })
		}
	}
	if a.refusal == nil {
		s.Note("answer", "the session goes on")
		return a
	}
	s.Note("answer", "%s", a.refusal)
	if e := a.refusal.Error; e != nil && contradictsReceipt(frames[:sent], a.confirmed[:sent], indexOf(e)) {
		symptom := takesReceiptBack
		symptom.Effect = fmt.Sprintf("the ERROR follows the RECEIPT of %s", frames[cmp.Or(indexOf(e)+1, sent)-1].Command)
		a.takenBack = &conformance.Break{
			Law: lawReceipt, Reason: "a RECEIPT says that its frame has been processed, and no ERROR takes that back",
			Expected: "ERROR in place of a RECEIPT, or no ERROR", Seen: "RECEIPT, then " + e.String(), Symptom: p.Showing(symptom),
		}
	}
	return a
}

// contradictsReceipt reports whether an ERROR refuses a frame that has been confirmed. named is the index of the frame whose receipt it
// carries, or -1.
func contradictsReceipt(sent []*wire.Frame, confirmed []bool, named int) bool {
	if !slices.Contains(confirmed, false) {
		return true
	}
	if named < 0 || !confirmed[named] {
		return false
	}
	// The ERROR answers an unconfirmed frame, and names the frame that it "is related to" (STOMP 1.2, ERROR). Until a transaction has been
	// committed, that may be any frame since its BEGIN.
	first := func(command string) int {
		return slices.IndexFunc(sent, func(f *wire.Frame) bool { return f.Command == command })
	}
	begin, commit := first("BEGIN"), first("COMMIT")
	return begin < 0 || named < begin || commit >= 0 && confirmed[commit]
}

var takesReceiptBack = monitor.At("ERROR", monitor.Fault(conformance.SymptomUnexpected, "ERROR after RECEIPT", conformance.Misbehaves,
	"Confirms a frame with RECEIPT, and then sends ERROR")).After(monitor.ReceiptAndError)
