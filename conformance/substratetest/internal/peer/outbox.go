package peer

import (
	"bytes"
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// manual connects a new party, opens a session, and turns automatic acks off.
func manual(s *wire.T) *wire.Object {
	o := s.Session()
	o.Party.Link.Fence()
	o.Party.Link.AutoAck = false
	return o
}

// reconnectManual cuts the party's connection and reconnects with automatic acks off.
func reconnectManual(p *wire.Party) *wire.Link {
	p.Link.Cut()
	l := p.Dial()
	l.AutoAck = false
	l.Greet("", "the connection becomes ready again")
	return l
}

// isOp matches an op or an answer: a frame that needs an ack.
func isOp(f *wire.Frame) bool { return f.Env != nil && f.Durable() }

const oneInFlight = "at most one op of an object and direction is in flight"

func outboxCases() []conformance.Case {
	return []conformance.Case{
		peerCase("outbox/one-in-flight", "of three answers one is in flight until its ack", suitedef.Laws("SUBSTRATE-OUTBOX-002", "SUBSTRATE-ANSWER-002"), nil, func(s *wire.T) {
			o := manual(s)
			l := o.Party.Link
			asked := []*wire.Frame{o.Make("req", []byte("a")), o.Make("req", []byte("b")), o.Make("req", []byte("c"))}
			l.Posts(asked...)
			for _, f := range asked {
				got := l.Expect("SUBSTRATE-ANSWER-002", "an answer is an op with a seq and a receipt of its own", "a durable res", isOp)
				s.Equal("SUBSTRATE-ANSWER-002", "answers of an object go out in their order", f.ID(), got.ID())
				l.Never("SUBSTRATE-OUTBOX-002", oneInFlight, isOp)
				l.Acks(got)
			}
		}),
		peerCase("outbox/objects-in-flight-side-by-side", "an answer that is not acked holds up no other object", suitedef.Laws("SUBSTRATE-SEQ-014", "SUBSTRATE-OUTBOX-002"), nil, func(s *wire.T) {
			a := s.Session()
			b := a.Party.Live("session", s.Accepted())
			l := a.Party.Link
			l.Fence()
			l.AutoAck = false
			f := a.Make("req", nil)
			l.Post(f)
			l.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID()))
			l.AutoAck = true
			for range 5 {
				b.Ask("SUBSTRATE-SEQ-014", "an unacked head of another object delays nothing", nil, "res")
			}
		}),
		peerCase("outbox/resent-on-each-connection", "what is not acked is sent again on each of five connections, octet by octet the same",
			suitedef.Laws("SUBSTRATE-OUTBOX-003", "SUBSTRATE-OUTBOX-004", "SUBSTRATE-OUTBOX-006", "SUBSTRATE-RECONNECT-003"), nil, func(s *wire.T) {
				o := manual(s)
				f := o.Make("req", []byte("q"))
				o.Party.Link.Post(f)
				first := o.Party.Link.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID()))
				for range 5 {
					again := reconnectManual(o.Party).Expect("SUBSTRATE-RECONNECT-003", "when ready, what is in flight is sent again at once", "the same res", isOp)
					s.Equal("SUBSTRATE-OUTBOX-003", "an id is minted once and kept on every resend", first.ID(), again.ID())
					s.Check(wire.SameBytes(first, again), "SUBSTRATE-OUTBOX-004", "a resend is the same frame", first.String(), again.String())
				}
				o.Party.Link.Acks(first)
				reconnectManual(o.Party).Never("SUBSTRATE-OUTBOX-006", "what was acked is gone", isOp)
			}),
		peerCase("outbox/resends-in-order", "twenty ops in flight are sent again oldest first, and before others", suitedef.Laws("SUBSTRATE-RECONNECT-003"), nil, func(s *wire.T) {
			p := s.Peer()
			var all []*wire.Object
			for range 20 {
				all = append(all, p.Live("session", s.Accepted()))
			}
			p.Link.Fence()
			p.Link.AutoAck = false
			var order, again []string
			for _, o := range all {
				f, behind := o.Make("req", []byte("head")), o.Make("req", []byte("behind"))
				p.Link.Post(f)
				order = append(order, p.Link.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID())).ID())
				p.Link.Post(behind)
			}
			p.Link.Fence()
			l := reconnectManual(p)
			for range all {
				again = append(again, l.Expect("SUBSTRATE-RECONNECT-003", "what is in flight is sent again at once", "a res", isOp).ID())
			}
			s.Equal("SUBSTRATE-RECONNECT-003", "the oldest first transmission goes first", order, again)
			l.Never("SUBSTRATE-RECONNECT-003", "ops queued after an in-flight op are not sent until it is acked", isOp)
		}),
		peerCase("outbox/survives-the-connection", "answers that were never sent go out on the next connection, in their order", suitedef.Laws("SUBSTRATE-OUTBOX-006", "SUBSTRATE-RECONNECT-005"), nil, func(s *wire.T) {
			o := manual(s)
			var asked []string
			for range 10 {
				f := o.Make("req", s.Octets(3))
				asked = append(asked, f.ID())
				o.Party.Link.Post(f)
			}
			o.Party.Link.Fence()
			l := reconnectManual(o.Party)
			l.AutoAck = true
			var got []string
			for range asked {
				got = append(got, l.Expect("SUBSTRATE-OUTBOX-006", "nothing leaves an outbox with the connection", "a res", isOp).ID())
			}
			s.Equal("SUBSTRATE-RECONNECT-005", "what was queued keeps its order", asked, got)
		}),
		peerCase("outbox/own-sends", "sends of the target go out one by one, in their order, with seqs without gap and no prev",
			suitedef.Laws("SUBSTRATE-OUTBOX-002", "SUBSTRATE-SEQ-001", "SUBSTRATE-SEQ-009"), suitedef.Needs(wire.Commands), func(s *wire.T) {
				o, f := head(s, "30")
				l := o.Party.Link
				var seqs []uint64
				for n := range 30 {
					if n > 0 {
						f = l.Expect("SUBSTRATE-OUTBOX-002", "the next op goes out when the one before is acked", "a send", isSendOn(o.Addr))
					}
					s.Equal("SUBSTRATE-SEQ-001", "ops go out in the order in which they were queued", n+1, string(f.Body))
					s.Check(!f.Has("prev"), "SUBSTRATE-SEQ-009", "prev is set exactly when it differs from seq-1", "no prev", f.String())
					seqs = append(seqs, f.Seq())
					if n%10 == 0 {
						l.Never("SUBSTRATE-OUTBOX-002", oneInFlight, isSendOn(o.Addr))
					}
					l.Acks(f)
				}
				for i := range seqs[1:] {
					s.Equal("SUBSTRATE-SEQ-001", "seqs have no gap", seqs[i]+1, seqs[i+1])
				}
			}),
		peerCase("outbox/restart", "after a restart of the target the head comes with its id, seq and body and another receipt",
			suitedef.Laws("SUBSTRATE-OUTBOX-001", "SUBSTRATE-OUTBOX-003", "SUBSTRATE-OUTBOX-007", "SUBSTRATE-ACK-005"), suitedef.Needs(wire.Commands), func(s *wire.T) {
				o := manual(s)
				l := o.Party.Link
				f, behind := o.Make("req", []byte("head")), o.Make("req", []byte("behind"))
				l.Posts(f, behind)
				head := l.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID()))
				l.Fence()
				l.Post(o.Make("send", []byte("assay:release")))
				for deadline := time.Now().Add(s.Timing().Close); l.Open() && l.Pull(deadline); {
				}
				l = reconnectManual(o.Party)
				again := l.Expect("SUBSTRATE-OUTBOX-001", "what was sent was durable before", "the res", isOp)
				s.Equal("SUBSTRATE-OUTBOX-003", "an id is stored with its row and kept over a restart", head.ID(), again.ID())
				s.Equal("SUBSTRATE-OUTBOX-007", "a restart keeps id, seq and body", fmt.Sprint(head.ID(), head.Seq(), head.Body), fmt.Sprint(again.ID(), again.Seq(), again.Body))
				s.Check(!bytes.Equal(head.Receipt(), again.Receipt()), "SUBSTRATE-OUTBOX-007", "a restart mints new receipts", "another receipt", wire.ShortHex(again.Receipt()))
				l.Acks(head)
				l.Never("SUBSTRATE-ACK-005", "an ack with the receipt of an earlier process frees nothing", isOp)
				l.Acks(again)
				next := l.Expect("SUBSTRATE-OUTBOX-007", "then the next row goes out", "the res of "+behind.ID(), isOp)
				s.Equal("SUBSTRATE-OUTBOX-007", "rows are restored in the order of their seqs", fmt.Sprint(behind.ID(), head.Seq()+1), fmt.Sprint(next.ID(), next.Seq()))
			}),
		peerCase("outbox/counters-outlive-a-restart", "after a restart of the target seqs go on, though nothing is left in its outbox", suitedef.Laws("SUBSTRATE-OUTBOX-007"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			last := o.Ask("", "a req is answered", nil, "res")
			o.Restart()
			next := o.Ask("SUBSTRATE-OUTBOX-007", "a req is answered after a restart", nil, "res")
			s.Equal("SUBSTRATE-OUTBOX-007", "lastAssigned is restored from durable counters", last.Seq()+1, next.Seq())
		}),
		{
			ID: "substrate/peer/outbox/resent-after-10s", Title: "what is not acked is sent again after 10 s", Laws: suitedef.Laws("SUBSTRATE-OUTBOX-005"), Explores: true,
			Run: wire.Run(func(s *wire.T) {
				o := manual(s)
				f, asked := o.Make("req", nil), time.Now()
				o.Party.Link.Post(f)
				first := o.Party.Link.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID()))
				again := o.Party.Link.Await(wire.IsAnswer(f.ID()), 11*time.Second+s.Timing().Reply)
				if again == nil {
					o.Party.Link.Missed("SUBSTRATE-OUTBOX-005", "a head that is not freed is sent again 10 s later", "the same res")
				}
				s.Check(wire.SameBytes(first, again), "SUBSTRATE-OUTBOX-005", "a resend is the same frame", first.String(), again.String())
				s.Check(again.At.Sub(asked) >= wire.ResendAfter, "SUBSTRATE-OUTBOX-005", "not before 10 s are over", "10 s", again.At.Sub(asked).String())
			}),
		},
	}
}
