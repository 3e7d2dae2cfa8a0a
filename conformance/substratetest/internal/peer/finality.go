package peer

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func finalityCases() []conformance.Case {
	out := []conformance.Case{
		peerCase("finality/third-peer", "a peer that is not in an object cannot end it", suitedef.Laws("SUBSTRATE-FINALITY-003", "SUBSTRATE-FINALITY-004", "SUBSTRATE-FINALITY-005"), nil, func(s *wire.T) {
			a, b := s.Session(), s.Peer()
			for _, seq := range []uint64{1, a.Seq + 1, a.Seq + 30, 1000} {
				f := a.At("close", seq, nil)
				b.Link.Posts(f, f)
				b.Link.Bounced("SUBSTRATE-FINALITY-005", "a name in the scope of another peer is an unknown object", f, "no_such_object")
				b.Link.Never("SUBSTRATE-FINALITY-005", "the second copy on a connection gets nothing", wire.HasID(f.ID()))
				b.Link.Post(wire.NewFrame("kind", "err", "obj", a.Addr, "objKind", a.Kind, "id", a.Open.ID(), "code", "object_failed"))
				b.Link.Post(a.At("err", seq, nil).With("code", "object_failed"))
			}
			b.Link.Never("SUBSTRATE-FINALITY-005", "an err is not answered with an err", func(f *wire.Frame) bool { return f.Kind() == "err" })
			a.Ask("SUBSTRATE-FINALITY-003", "the object stays alive and usable", nil, "res")
			a.Takes("SUBSTRATE-FINALITY-004", "its next op is in sequence", a.Make("send", nil))
		}),
		peerCase("finality/third-peer-moves-nothing", "a close of a peer that is not in an object moves nothing of it", suitedef.Laws("SUBSTRATE-FINALITY-004"), nil, func(s *wire.T) {
			a, b := s.Session(), s.Peer()
			var id string
			for _, seq := range []uint64{1, a.Seq + 1, a.Seq + 30, 1000} {
				f := a.At("close", seq, nil)
				b.Link.Posts(f, a.At("err", seq, nil).With("code", "closed"))
				id = f.ID()
			}
			b.Link.Fence()
			// Reuse an id from the other peer's frames, which must not be in the ledger.
			f := a.Takes("SUBSTRATE-FINALITY-004", "the next legitimate op is in sequence", a.Make("req", nil).With("id", id))
			a.Party.Link.Answered("SUBSTRATE-FINALITY-004", "frames of a non-participant leave no ledger entry, so an op with the same id is answered", f, "res")
		}),
		peerCase("finality/close-of-what-is-closed", "a close of a closed object is committed and acked", suitedef.Laws("SUBSTRATE-FINALITY-009"), nil, func(s *wire.T) {
			o := s.Session()
			for range 3 {
				o.Takes("SUBSTRATE-FINALITY-009", "a close from a participant for a closed object is acked, never bounced", o.Make("close", nil))
			}
		}),
		peerCase("finality/closes-that-cross", "two closes that cross converge without an err", suitedef.Laws("SUBSTRATE-FINALITY-009"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			l.Fence()
			l.AutoAck = false
			l.Post(o.Make("req", []byte("assay:close "+o.Addr)))
			theirs := l.Expect("", "the target closes", "a close or the answer", isOp)
			if theirs.Kind() != "close" {
				l.Acks(theirs)
				theirs = l.Expect("", "the target closes", "a close", isOp)
			}
			o.Takes("SUBSTRATE-FINALITY-009", "a close that crosses one of the other side is acked", o.Make("close", nil))
			l.Acks(theirs)
			l.AutoAck = true
			l.Never("SUBSTRATE-FINALITY-009", "there is no err", func(f *wire.Frame) bool {
				return f.Kind() == "err" && !wire.IsBounce(theirs.ID())(f) && f.Code() == "closed"
			})
			o.Party.Eventually("SUBSTRATE-FINALITY-009", "the application is told of one close", o.Addr, func(lines []string) bool {
				n := 0
				for _, l := range lines {
					if l[:5] == "close" {
						n++
					}
				}
				return n == 1
			})
		}),
		peerCase("finality/purged-op-is-skipped", "an op of the target that is refused is gone, and the next one names its predecessor",
			suitedef.Laws("SUBSTRATE-FINALITY-006", "SUBSTRATE-SEQ-009", "SUBSTRATE-OUTBOX-006"), suitedef.Needs(wire.Commands), func(s *wire.T) {
				o, a := head(s, "3")
				l := o.Party.Link
				l.Acks(a)
				b := l.Expect("", "the target sends its second message", "a send", isSendOn(o.Addr))
				l.Post(wire.BounceOf(b, "unauthorized"))
				c := l.Expect("SUBSTRATE-FINALITY-006", "what is refused is purged, and the next row becomes head at once", "the third send", isSendOn(o.Addr))
				s.Equal("SUBSTRATE-FINALITY-006", "the next row becomes head at once", "3", string(c.Body))
				s.Equal("SUBSTRATE-SEQ-009", "prev is the nearest earlier row that was freed by an ack", fmt.Sprint(a.Seq(), true), fmt.Sprint(c.Number("prev"), c.Has("prev")))
				l.Acks(c)
				l.AutoAck = true
				outcomes(o.Party, "SUBSTRATE-OUTBOX-006", "two sends succeed and the bounced one fails with unauthorized", o.Addr, "send ok", "send ok", "send unauthorized")
			}),
		peerCase("finality/purge-is-told", "an op of the target that is refused is rejected with the code of the refusal", suitedef.Laws("SUBSTRATE-FINALITY-006"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, head := head(s, "2")
			l := o.Party.Link
			l.AutoAck = true
			l.Post(wire.BounceOf(head, "kind_mismatch"))
			outcomes(o.Party, "SUBSTRATE-FINALITY-006", "its promise is rejected with the code, and that of no other", o.Addr, "send kind_mismatch", "send ok")
		}),
		peerCase("finality/death-spares-the-next-open", "a bounce of object scope purges nothing from the next open of the name on", suitedef.Laws("SUBSTRATE-FINALITY-008"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			const spared = "what is queued is purged up to but not including the next open of the name"
			p := s.Peer()
			told, o := p.Live("session", s.Accepted()), p.Name("session", s.Accepted())
			l := p.Link
			l.Fence()
			l.AutoAck = false
			order := func(body string) {
				f := told.Takes("", "an order is acked", told.Make("req", []byte(body)))
				l.Acks(l.Expect("", "an order is answered", "a res", wire.IsAnswer(f.ID())))
			}
			order("assay:send " + o.Addr + " 2")
			head := l.Expect("", "the target sends", "a send", isSendOn(o.Addr))
			order("assay:open session " + o.Addr)
			l.Post(wire.BounceOf(head, "no_such_object"))
			next := l.Expect("SUBSTRATE-FINALITY-008", spared, "an open", isOp)
			s.Equal("SUBSTRATE-FINALITY-008", spared, "open "+o.Addr, next.Kind()+" "+next.Obj())
			l.Acks(next)
			l.AutoAck = true
			o.Takes("", "an answer is acked", o.Answer("accept", next, nil))
			outcomes(p, "SUBSTRATE-FINALITY-008", spared, o.Addr, "send no_such_object", "send no_such_object", "open ok")
		}),
		peerCase("finality/retryable", "a retryable bounce has the op sent again after a second, unchanged", suitedef.Laws("SUBSTRATE-FINALITY-007"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, head := head(s, "2")
			l := o.Party.Link
			told := time.Now()
			l.Post(wire.BounceOf(head, "queue_full"))
			again := l.Await(isOp, 1100*time.Millisecond+s.Timing().Reply)
			if again == nil {
				l.Missed("SUBSTRATE-FINALITY-007", "on a retryable bounce the op is sent again after 1 s", "the same send")
			}
			s.Check(wire.SameBytes(head, again), "SUBSTRATE-FINALITY-007", "the row stays head with the same id, seq and receipt", head.String(), again.String())
			s.Check(again.At.Sub(told) >= time.Second, "SUBSTRATE-FINALITY-007", "not before a second is over", "1 s", again.At.Sub(told).String())
			l.Acks(again)
			next := l.Expect("SUBSTRATE-FINALITY-007", "FIFO holds", "the next send", isOp)
			s.Equal("SUBSTRATE-FINALITY-007", "FIFO holds", "2 false", fmt.Sprint(string(next.Body), " ", next.Has("prev")))
		}),
		peerCase("finality/retryable-and-reconnect", "after a retryable bounce a new connection gets the op at once", suitedef.Laws("SUBSTRATE-FINALITY-007"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, head := head(s, "2")
			for _, code := range []string{"busy", "rate_limited", "store_unavailable"} {
				o.Party.Link.Post(wire.BounceOf(head, code))
				o.Party.Link.Fence()
				again := reconnectManual(o.Party).Expect("SUBSTRATE-FINALITY-007", "a reconnect resends at once", "the same send", isOp)
				s.Check(wire.SameBytes(head, again), "SUBSTRATE-FINALITY-007", "the row stays head", head.String(), again.String())
			}
		}),
		peerCase("finality/flags-decide-nothing", "what a code means is not changed by other keys", suitedef.Laws("SUBSTRATE-FINALITY-001", "SUBSTRATE-WIRE-005"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, head := head(s, "2")
			l := o.Party.Link
			l.Post(wire.BounceOf(head, "unauthorized").With("retryable", true).With("final", false).With("msg", "try again"))
			next := l.Expect("SUBSTRATE-FINALITY-001", "a terminal code purges, whatever else is said", "the next send", isOp)
			s.Equal("SUBSTRATE-FINALITY-001", "a terminal code purges, whatever else is said", "2", string(next.Body))
			l.Post(wire.BounceOf(next, "busy").With("terminal", true).With("final", true))
			l.Fence()
			again := reconnectManual(o.Party).Expect("SUBSTRATE-WIRE-005", "a retryable code keeps the op, whatever else is said", "the same send", isOp)
			s.Check(wire.SameBytes(next, again), "SUBSTRATE-WIRE-005", "a retryable code keeps the op, whatever else is said", next.String(), again.String())
		}),
		peerCase("finality/bounce-of-nothing", "a bounce for what is not in flight has no effect", suitedef.Laws("SUBSTRATE-FINALITY-008"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, head := head(s, "2")
			l := o.Party.Link
			for _, code := range []string{"closed", "no_such_object", "unauthorized"} {
				l.Post(wire.BounceOf(head.With("id", s.Unique("i")), code))
				l.Post(wire.BounceOf(head.With("obj", s.Unique("nobody")), code))
				l.Post(wire.BounceOf(o.Open, code))
			}
			l.Never("SUBSTRATE-FINALITY-008", "a bounce acts only on the row that its id names", isOp)
			l.Acks(head)
			next := l.Expect("SUBSTRATE-FINALITY-008", "the object is alive and its outbox goes on", "the next send", isOp)
			l.Post(wire.BounceOf(head, "closed"))
			l.Acks(next)
			o.Takes("SUBSTRATE-FINALITY-008", "a bounce for what was freed has no effect", o.Make("send", nil))
		}),
		peerCase("finality/death-purges-the-queue", "a bounce of object scope purges all that is queued for the incarnation", suitedef.Laws("SUBSTRATE-FINALITY-008", "SUBSTRATE-FINALITY-002"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, head := head(s, "3")
			l := o.Party.Link
			l.Post(wire.BounceOf(head, "no_such_object"))
			l.Never("SUBSTRATE-FINALITY-008", "what is queued of that incarnation is purged", isSendOn(o.Addr))
			f := o.At("send", o.Seq+1, nil)
			l.Post(f)
			l.Bounced("SUBSTRATE-FINALITY-002", "a code of object scope ends the object", f, "closed")
			l.AutoAck = true
			outcomes(o.Party, "SUBSTRATE-FINALITY-008", "each is rejected with the death code", o.Addr, "send no_such_object", "send no_such_object", "send no_such_object")
		}),
		peerCase("finality/retryable-answer", "a retryable code as an answer only rejects", suitedef.Laws("SUBSTRATE-FINALITY-007"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			asked := asked(o, "why")
			o.Takes("", "an answer is acked", o.Answer("err", asked, nil).With("code", "busy"))
			outcomes(o.Party, "SUBSTRATE-FINALITY-007", "as an answer the code only rejects the promise", o.Addr, "req busy")
			reconnectManual(o.Party).Never("SUBSTRATE-FINALITY-007", "nothing is sent again", wire.HasID(asked.ID()))
		}),
	}
	for _, c := range []struct {
		code   string
		object bool // the code ends the whole object
	}{
		{"no_such_object", true},
		{"closed", true},
		{"object_failed", true},
		{"app_error", false},
		{"unauthorized", false},
		{"bad_frame", false},
		{"out_of_seq", false},
		{"not_participant", false},
		{"busy", false},
		{"queue_full", false},
		{"never_heard_of_it", false},
	} {
		out = append(out, peerCase("finality/answer-"+c.code, "an err answer with "+c.code+" ends the op, and the object if the table says so",
			suitedef.Laws("SUBSTRATE-FINALITY-002", "SUBSTRATE-VERB-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
				o := s.Session()
				asked := asked(o, "why")
				o.Takes("SUBSTRATE-VERB-003", "an answer is acked", o.Answer("err", asked, nil).With("code", c.code))
				outcomes(o.Party, "SUBSTRATE-VERB-003", "an err rejects with its code", o.Addr, "req "+c.code)
				if !c.object {
					o.Ask("SUBSTRATE-FINALITY-002", "a code of op scope leaves the object alive", nil, "res")
					return
				}
				f := o.At("send", o.Seq+1, nil)
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-FINALITY-002", "a code of object scope ends the object", f, "closed")
			}))
	}
	return out
}

// head commands the target to queue n sends, and returns the object and the first send, which is left unacked.
func head(s *wire.T, n string) (*wire.Object, *wire.Frame) {
	p := s.Peer()
	told, o := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
	p.Link.Fence()
	p.Link.AutoAck = false
	told.Takes("", "the order to send is acked", told.Make("req", []byte("assay:send "+o.Addr+" "+n)))
	head := p.Link.Expect("", "the target sends", "a send", isSendOn(o.Addr))
	p.Link.Acks(p.Link.Expect("", "the order to send is answered", "a res", func(f *wire.Frame) bool { return f.Kind() == "res" }))
	return o, head
}
