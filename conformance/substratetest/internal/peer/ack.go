package peer

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func ackCases() []conformance.Case {
	stale := func(name, title string, change func(s *wire.T, ack *wire.Frame) *wire.Frame) conformance.Case {
		return peerCase("ack/stale-"+name, "an ack with another "+title+" frees nothing and is harmless", suitedef.Laws("SUBSTRATE-ACK-004"), nil, func(s *wire.T) {
			o := manual(s)
			l := o.Party.Link
			a, b := o.Make("req", []byte("a")), o.Make("req", []byte("b"))
			l.Posts(a, b)
			head := l.Expect("", "the answer comes", "a res", wire.IsAnswer(a.ID()))
			l.Post(change(s, wire.AckOf(head)))
			l.Never("SUBSTRATE-ACK-004", "an ack frees the row in flight only if obj, id and receipt are those of that row", func(f *wire.Frame) bool { return f.Durable() || f.Kind() == "err" })
			l.Acks(head)
			l.Expect("SUBSTRATE-ACK-004", "the right ack frees it, and the next row goes out", "the answer to "+b.ID(), wire.IsAnswer(b.ID()))
		})
	}
	return []conformance.Case{
		peerCase("ack/echo", "receipts of 1 to 64 octets come back as they are, with obj, objKind and id", suitedef.Laws("SUBSTRATE-ACK-003"), nil, func(s *wire.T) {
			p := s.Peer()
			on := []*wire.Object{p.Live("session", s.Accepted()), p.Live("queue", s.Accepted())}
			const reason = "an ack carries the obj, objKind, id and receipt of what it acks"
			for n := 1; n <= 64; n++ {
				f := on[n%2].Make("send", nil).With("receipt", s.Octets(n))
				p.Link.Post(f)
				got := p.Link.Expect("SUBSTRATE-ACK-003", reason, "an ack", wire.IsAck(f.ID()))
				want := wire.AckOf(f)
				s.Equal("SUBSTRATE-ACK-003", reason, fmt.Sprint(want.Obj(), want.ObjKind(), want.ID(), want.Receipt()), fmt.Sprint(got.Obj(), got.ObjKind(), got.ID(), got.Receipt()))
			}
		}),
		peerCase("ack/receipt-of-the-copy", "a copy with another receipt is acked with that one", suitedef.Laws("SUBSTRATE-ACK-003", "SUBSTRATE-ACK-005"), nil, func(s *wire.T) {
			o := s.Session()
			f := o.Send("x")
			for range 5 {
				o.Takes("SUBSTRATE-ACK-003", "the receipt is that of the frame being acked, whatever the first delivery carried", f.With("receipt", s.Octets(1+s.Rand().IntN(64))))
			}
			o.Takes("SUBSTRATE-ACK-005", "a receipt is opaque", o.Make("send", nil).With("receipt", f.Receipt()))
		}),
		peerCase("ack/before-the-handler-is-done", "an op is acked while its handler still works", suitedef.Laws("SUBSTRATE-ACK-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			a, b := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
			word := s.Unique("word")
			a.Takes("SUBSTRATE-ACK-001", "the ack does not wait for the handler", a.Make("send", []byte("assay:hold "+word)))
			for range 3 {
				a.Takes("SUBSTRATE-ACK-001", "acks of later ops do not wait for the handler either", a.Make("send", nil))
			}
			b.Ask("", "the command that unblocks the handler is accepted", []byte("assay:free "+word), "res")
		}),
		peerCase("ack/before-the-answer", "a req is acked while its answer is not known", suitedef.Laws("SUBSTRATE-ACK-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			a, b := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
			word := s.Unique("word")
			f := a.Takes("SUBSTRATE-ACK-001", "the ack does not wait for any answer", a.Make("req", []byte("assay:hold "+word)))
			p.Link.Never("", "the answer is not known yet", wire.IsAnswer(f.ID()))
			b.Ask("", "the command that unblocks the handler is accepted", []byte("assay:free "+word), "res")
			p.Link.Answered("SUBSTRATE-ACK-001", "the answer comes when it is known", f, "res")
		}),
		peerCase("ack/before-an-accept", "an open is acked although nobody answers it", suitedef.Laws("SUBSTRATE-ACK-001"), suitedef.Needs(wire.Silences), func(s *wire.T) {
			o := s.Peer().Name("session", s.PeerProfile().Silent)
			o.Takes("SUBSTRATE-ACK-001", "the ack does not wait for accept or reject", o.Make("open", nil))
		}),
		peerCase("ack/never-of-what-is-refused", "what is refused or waits is not acked", suitedef.Laws("SUBSTRATE-ACK-002"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			for _, f := range []*wire.Frame{
				o.At("send", o.Seq+2, nil), o.At("send", o.Seq+1000, nil), o.At("send", o.Seq+1, nil).With("objKind", "queue"),
				o.At("chunk", o.Seq+1, nil), o.At("send", 1, nil).With("obj", s.Unique("nobody")), o.At("send", 0, nil),
			} {
				l.Post(f)
			}
			l.Never("SUBSTRATE-ACK-002", "no ack without a commit", func(f *wire.Frame) bool { return f.Kind() == "ack" })
		}),
		stale("receipt", "receipt", func(s *wire.T, f *wire.Frame) *wire.Frame { return f.With("receipt", s.Octets(16)) }),
		stale("longer-receipt", "receipt that begins as the right one does", func(_ *wire.T, f *wire.Frame) *wire.Frame {
			return f.With("receipt", append(bytes.Clone(f.Receipt()), 0))
		}),
		stale("id", "id", func(s *wire.T, f *wire.Frame) *wire.Frame { return f.With("id", s.Unique("i")) }),
		stale("object", "object", func(s *wire.T, f *wire.Frame) *wire.Frame { return f.With("obj", s.Unique("nobody")) }),
		peerCase("ack/of-what-was-not-sent", "an ack of a row that waits does not free it", suitedef.Laws("SUBSTRATE-ACK-004"), nil, func(s *wire.T) {
			o := manual(s)
			l := o.Party.Link
			a, b := o.Make("req", []byte("a")), o.Make("req", []byte("b"))
			l.Posts(a, b)
			head := l.Expect("", "the answer comes", "a res", wire.IsAnswer(a.ID()))
			l.Fence()
			l.Posts(wire.AckOf(head).With("id", b.ID()), wire.AckOf(head).With("id", b.ID()).With("receipt", s.Octets(16)), wire.AckOf(head))
			l.Expect("SUBSTRATE-ACK-004", "a row that was never sent is not freed by an ack", "the answer to "+b.ID(), wire.IsAnswer(b.ID()))
		}),
		peerCase("ack/repeated", "acks that come again are harmless", suitedef.Laws("SUBSTRATE-ACK-004"), nil, func(s *wire.T) {
			o := manual(s)
			l := o.Party.Link
			var before *wire.Frame
			for range 5 {
				f := o.Make("req", nil)
				l.Post(f)
				got := l.Expect("SUBSTRATE-ACK-004", "stale acks change nothing", "the answer to "+f.ID(), isOp)
				s.Equal("SUBSTRATE-ACK-004", "answers come in their order", f.ID(), got.ID())
				if before != nil {
					l.Posts(wire.AckOf(before), wire.AckOf(before))
				}
				l.Posts(wire.AckOf(got), wire.AckOf(got), wire.AckOf(got))
				before = got
			}
			l.Never("SUBSTRATE-ACK-004", "nothing is sent for an ack", func(f *wire.Frame) bool { return f.Kind() == "err" || f.Durable() })
		}),
		peerCase("ack/of-nothing", "acks that nobody waits for are neither acked nor refused", suitedef.Laws("SUBSTRATE-ACK-007", "SUBSTRATE-BOUNCE-003"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			f := wire.NewFrame("kind", "ack", "obj", o.Addr, "objKind", o.Kind, "id", s.Unique("i"), "receipt", s.Octets(16))
			l.Posts(f, f.With("obj", s.Unique("nobody")), f.With("obj", "No"), f.With("objKind", "queue"), f.With("objKind", "state"))
			l.Never("SUBSTRATE-ACK-007", "an ack is not acked or bounced", func(f *wire.Frame) bool { return f.Kind() == "ack" || f.Kind() == "err" })
		}),
		peerCase("ack/has-no-seq", "acks have no seq and take none", suitedef.Laws("SUBSTRATE-ACK-007"), nil, func(s *wire.T) {
			o := s.Session()
			for n := range 5 {
				o.Send("x")
				got := o.Ask("SUBSTRATE-ACK-007", "a req is answered", nil, "res")
				s.Equal("SUBSTRATE-ACK-007", "acks are unsequenced", n+2, got.Seq())
			}
			for _, f := range o.Party.Link.All {
				s.Check(f.Kind() != "ack" || !f.Has("seq"), "SUBSTRATE-ACK-007", "acks are unsequenced", "no seq", f.String())
			}
		}),
		peerCase("ack/lost", "an op whose ack was lost is acked again on the next connection and handed over once", suitedef.Laws("SUBSTRATE-ACK-006", "SUBSTRATE-RECONNECT-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			f := o.Make("send", []byte("once"))
			for range 5 {
				o.Party.Link.Post(f)
				o.Party.Link.Fence()
				o.Party.Link.Cut()
				o.Party.Connect()
			}
			o.Takes("SUBSTRATE-ACK-006", "the receiver dedupes the redelivery and acks it again", f)
			s.Equal("SUBSTRATE-RECONNECT-001", "delivered exactly once", []string{wire.LogLine(f)}, o.Handed("send"))
		}),
		peerCase("ack/this-connection-only", "an ack does not come on another connection than its op", suitedef.Laws("SUBSTRATE-ACK-007"), nil, func(s *wire.T) {
			o := s.Session()
			f := o.Make("send", nil)
			o.Party.Link.Post(f)
			o.Party.Link.Cut()
			l := o.Party.Connect()
			l.Never("SUBSTRATE-ACK-007", "an ack is sent only on the connection on which its op came", wire.IsAck(f.ID()))
			o.Takes("SUBSTRATE-ACK-007", "what is sent again is acked here", f)
		}),
		peerCase("ack/receipts-of-the-target", "receipts of the target have 16 octets and differ", suitedef.Laws("SUBSTRATE-ACK-005"), nil, func(s *wire.T) {
			o := s.Session()
			var seen []string
			for range 30 {
				got := string(o.Ask("SUBSTRATE-ACK-005", "a req is answered", nil, "res").Receipt())
				s.Check(len(got) == 16 && !slices.Contains(seen, got), "SUBSTRATE-ACK-005", "a receipt is 16 random octets", "16 octets not seen before", wire.ShortHex([]byte(got)))
				seen = append(seen, got)
			}
		}),
	}
}
