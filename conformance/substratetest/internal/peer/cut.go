package peer

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// strides returns the distance in bytes between cut points: 1, or more if connections are slow or the case is short of time.
func strides(s *wire.T) int {
	spent := time.Since(s.Began)
	switch {
	case spent > s.Deadline()/2:
		return 50
	case spent > s.Deadline()/4 || s.Timing().RTT > 5*time.Millisecond:
		return 7
	}
	return 1
}

// endConnection ends a connection: with a reset if n is even, with an orderly close if it is odd.
func endConnection(l *wire.Link, n int) {
	if n%2 == 0 {
		l.Cut()
		return
	}
	l.Close()
}

// cutAtEachOffset cuts the party's connection at successive byte offsets of a frame, with a new frame from make each time, and reconnects. It then
// calls resume with the frame and whether all of it was written.
func cutAtEachOffset(p *wire.Party, make func() *wire.Frame, resume func(f *wire.Frame, whole bool)) {
	p.Link.AwaitLive() // nothing can be asked behind a part of a frame
	for n := 0; ; n += strides(p.T) {
		f := make()
		octets := wire.WebSocketFrame(wire.OpBinary, true, f.Octets())
		n = min(n, len(octets))
		p.T.Event(p.Link.Name, fmt.Sprintf("> %d of %d octets of %s", n, len(octets), f))
		p.Link.Socket.Write(octets[:n])
		endConnection(p.Link, n)
		p.Connect()
		resume(f, n == len(octets))
		if n == len(octets) {
			return
		}
	}
}

const brokenOff = "an op whose frame was cut off by a disconnect is committed once when it is resent"

func cutCases() []conformance.Case {
	return []conformance.Case{
		peerCase("cut/send", "a send whose connection ends at any octet", suitedef.Laws("SUBSTRATE-RECONNECT-001", "SUBSTRATE-WIRE-006"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			var want []string
			cutAtEachOffset(o.Party, func() *wire.Frame { return o.Make("send", s.Octets(3)) }, func(f *wire.Frame, _ bool) {
				want = append(want, wire.LogLine(o.Takes("SUBSTRATE-WIRE-006", brokenOff, f)))
			})
			s.Equal("SUBSTRATE-RECONNECT-001", "each op is delivered exactly once, in order", want, o.Handed("send"))
		}),
		peerCase("cut/req", "a req whose connection ends at any octet", suitedef.Laws("SUBSTRATE-RECONNECT-001", "SUBSTRATE-VERB-003"), nil, func(s *wire.T) {
			o := s.Session()
			cutAtEachOffset(o.Party, func() *wire.Frame { return o.Make("req", s.Octets(3)) }, func(f *wire.Frame, _ bool) {
				o.Takes("SUBSTRATE-RECONNECT-001", brokenOff, f)
				res := o.Party.Link.Answered("SUBSTRATE-VERB-003", "a req is answered", f, "res")
				s.Equal("SUBSTRATE-VERB-003", "each req is answered with its own body", wire.ShortHex(f.Body), wire.ShortHex(res.Body))
			})
		}),
		peerCase("cut/open", "an open whose connection ends at any octet", suitedef.Laws("SUBSTRATE-RECONNECT-001", "SUBSTRATE-VERB-001"), nil, func(s *wire.T) {
			p := s.Peer()
			var o *wire.Object
			cutAtEachOffset(p, func() *wire.Frame {
				o = p.Name("session", s.Accepted())
				return o.Make("open", nil)
			}, func(f *wire.Frame, _ bool) {
				o.Takes("SUBSTRATE-RECONNECT-001", brokenOff, f)
				p.Link.Answered("SUBSTRATE-VERB-001", "an open is answered", f, "accept")
				o.Takes("SUBSTRATE-VERB-001", "and the object is closed again", o.Make("close", nil))
			})
		}),
		peerCase("cut/close", "a close whose connection ends at any octet", suitedef.Laws("SUBSTRATE-RECONNECT-001", "SUBSTRATE-VERB-001"), nil, func(s *wire.T) {
			p := s.Peer()
			var o *wire.Object
			cutAtEachOffset(p, func() *wire.Frame {
				o = p.Live("session", s.Accepted())
				return o.Make("close", nil)
			}, func(f *wire.Frame, whole bool) {
				if !whole {
					o.Party.Link.Post(f.With("kind", "send").With("id", s.Unique("i")))
					o.Party.Link.Expect("SUBSTRATE-VERB-001", "a partially received close does not close the object", "an ack of a send", func(f *wire.Frame) bool { return f.Kind() == "ack" })
					f = o.Make("close", nil)
				}
				o.Takes("SUBSTRATE-RECONNECT-001", brokenOff, f)
				late := o.At("send", o.Seq+1, nil)
				p.Link.Post(late)
				p.Link.Bounced("SUBSTRATE-VERB-001", "the object is closed", late, "closed")
			})
		}),
		peerCase("cut/ack", "an ack whose connection ends at any octet frees nothing until it is whole", suitedef.Laws("SUBSTRATE-ACK-004", "SUBSTRATE-OUTBOX-004"), nil, func(s *wire.T) {
			o := manual(s)
			for n, whole := 0, false; !whole; n += strides(s) {
				l := o.Party.Link
				f := o.Make("req", s.Octets(3))
				l.Post(f)
				head := l.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID()))
				octets := wire.WebSocketFrame(wire.OpBinary, true, wire.AckOf(head).Octets())
				whole = n >= len(octets)
				l.Socket.Write(octets[:min(n, len(octets))])
				endConnection(l, n)
				l = o.Party.Dial()
				l.AutoAck = false
				l.Greet("", "the connection becomes ready again")
				if whole {
					break
				}
				again := l.Expect("SUBSTRATE-ACK-004", "a partially received ack does not free the outbox row", "the same res", isOp)
				s.Check(wire.SameBytes(head, again), "SUBSTRATE-OUTBOX-004", "a resend is the same frame", head.String(), again.String())
				l.Acks(again)
			}
		}),
		peerCase("cut/answer", "an answer whose connection ends at any octet", suitedef.Laws("SUBSTRATE-ANSWER-001", "SUBSTRATE-RECONNECT-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			var want []string
			cutAtEachOffset(o.Party, func() *wire.Frame {
				want = append(want, "req ok")
				return o.Answer("res", asked(o, "why"), s.Octets(3))
			}, func(f *wire.Frame, _ bool) { o.Takes("SUBSTRATE-RECONNECT-001", brokenOff, f) })
			outcomes(o.Party, "SUBSTRATE-ANSWER-001", "each is settled once", o.Addr, want...)
		}),
		peerCase("cut/two-sends", "two sends in one packet whose connection ends at any octet", suitedef.Laws("SUBSTRATE-RECONNECT-001", "SUBSTRATE-SEQ-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			var want []string
			for n, whole := 0, false; !whole; n += strides(s) {
				a, b := o.Make("send", s.Octets(2)), o.Make("send", s.Octets(2))
				octets := append(wire.WebSocketFrame(wire.OpBinary, true, a.Octets()), wire.WebSocketFrame(wire.OpBinary, true, b.Octets())...)
				whole = n >= len(octets)
				o.Party.Link.Socket.Write(octets[:min(n, len(octets))])
				endConnection(o.Party.Link, n)
				o.Party.Connect()
				for _, f := range []*wire.Frame{a, b} {
					want = append(want, wire.LogLine(o.Takes("SUBSTRATE-RECONNECT-001", brokenOff, f)))
				}
			}
			s.Equal("SUBSTRATE-SEQ-003", "each op is delivered exactly once, in order", want, o.Handed("send"))
		}),
		peerCase("cut/hello", "second connections that end at any octet of their hello disturb nobody", suitedef.Laws("SUBSTRATE-RECONNECT-004", "SUBSTRATE-HANDSHAKE-001"), nil, func(s *wire.T) {
			o := s.Session()
			live := o.Party.Link
			for n, whole := 0, false; !whole; n += strides(s) {
				l := o.Party.Dial()
				octets := wire.WebSocketFrame(wire.OpBinary, true, wire.Encode(map[string]any(l.Offer())))
				whole = n >= len(octets)
				l.Socket.Write(octets[:min(n, len(octets))])
				endConnection(l, n)
			}
			o.Party.Link = live
			o.Takes("SUBSTRATE-RECONNECT-004", "a failed handshake never disturbs the live connection", o.Make("send", nil))
			o.Party.Dial().Greet("SUBSTRATE-HANDSHAKE-001", "and a whole handshake succeeds")
		}),
		peerCase("cut/proof", "second connections that end at any octet of their proof disturb nobody", suitedef.Laws("SUBSTRATE-RECONNECT-004", "SUBSTRATE-AUTH-004"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			o := s.Session()
			live := o.Party.Link
			for n, whole := 0, false; !whole; n += strides(s) {
				l := o.Party.Dial()
				l.Hello(l.Offer())
				l.Chosen("", "a hello is answered")
				l.Challenges("", "a challenge is answered")
				octets := wire.WebSocketFrame(wire.OpBinary, true, wire.Encode(map[string]any{"t": "proof", "proof": l.Handshake.Proof(l.Party.Key, "dialer")}))
				whole = n >= len(octets)-1
				l.Socket.Write(octets[:min(n, len(octets)-1)])
				endConnection(l, n)
			}
			o.Party.Link = live
			o.Takes("SUBSTRATE-RECONNECT-004", "a failed handshake never disturbs the live connection", o.Make("send", nil))
			o.Party.Dial().Greet("SUBSTRATE-AUTH-004", "and a whole proof is taken")
		}),
	}
}

// faultCases drop, duplicate or reorder whole frames, at each position of a dialogue.
func faultCases() []conformance.Case {
	const count = 6
	everywhere := func(name, title string, laws []string, spoil func(frames []*wire.Frame, at int) []*wire.Frame) conformance.Case {
		return peerCase("fault/"+name, title, laws, suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			var want []string
			for at := range count {
				var all []*wire.Frame
				for n := range count {
					f := o.Make([]string{"send", "req"}[n%2], s.Octets(3))
					all, want = append(all, f), append(want, wire.LogLine(f))
				}
				o.Party.Link.Posts(spoil(slices.Clone(all), at)...)
				o.Party.Link.Fence()
				endConnection(o.Party.Link, at)
				o.Party.Connect()
				for _, f := range all {
					o.Takes("SUBSTRATE-RECONNECT-001", "what was not acked is sent again and taken", f)
				}
			}
			s.Equal("SUBSTRATE-SEQ-003", "each op is delivered exactly once, in order", want, o.Handed("send", "req"))
		})
	}
	cited := suitedef.Laws("SUBSTRATE-RECONNECT-001", "SUBSTRATE-SEQ-003")
	return []conformance.Case{
		everywhere("drop", "one of six frames is lost, each in its turn", cited, func(f []*wire.Frame, at int) []*wire.Frame { return slices.Delete(f, at, at+1) }),
		everywhere("double", "one of six frames comes twice, each in its turn", cited, func(f []*wire.Frame, at int) []*wire.Frame { return slices.Insert(f, at, f[at]) }),
		everywhere("repeat-later", "one of six frames comes again at the end, each in its turn", cited, func(f []*wire.Frame, at int) []*wire.Frame { return append(f, f[at]) }),
		everywhere("swap", "two of six frames that follow each other change places, each pair in its turn", cited, func(f []*wire.Frame, at int) []*wire.Frame {
			to := (at + 1) % len(f)
			f[at], f[to] = f[to], f[at]
			return f
		}),
		everywhere("delay", "one of six frames comes last, each in its turn", cited, func(f []*wire.Frame, at int) []*wire.Frame {
			late := f[at]
			return append(slices.Delete(f, at, at+1), late)
		}),
		everywhere("end-after", "the connection ends after each number of six frames", cited, func(f []*wire.Frame, at int) []*wire.Frame { return f[:at] }),
		peerCase("fault/random", "losses, copies, reorderings and cuts at random", cited, suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			var want []string
			for range 40 {
				var all, sent []*wire.Frame
				for range 1 + s.Rand().IntN(10) {
					f := o.Make("send", s.Octets(4))
					all, want = append(all, f), append(want, wire.LogLine(f))
				}
				for _, f := range all {
					sent = append(sent, slices.Repeat([]*wire.Frame{f}, s.Rand().IntN(3))...)
				}
				s.Rand().Shuffle(len(sent), func(i, j int) { sent[i], sent[j] = sent[j], sent[i] })
				o.Party.Link.Posts(sent...)
				if s.Rand().IntN(2) == 0 {
					endConnection(o.Party.Link, s.Rand().IntN(2))
					o.Party.Connect()
				}
				for _, f := range all {
					o.Takes("SUBSTRATE-RECONNECT-001", "what was not acked is sent again and taken", f)
				}
			}
			s.Equal("SUBSTRATE-SEQ-003", "each op is delivered exactly once, in order", want, o.Handed("send"))
		}),
		peerCase("fault/random-acks", "answers come once and in order although connections end at random before their acks", suitedef.Laws("SUBSTRATE-OUTBOX-004", "SUBSTRATE-SEQ-003"), nil, func(s *wire.T) {
			o := manual(s)
			var asked, got []string
			seen := map[string]*wire.Frame{}
			for len(got) < 40 {
				if len(asked) < 40 {
					f := o.Make("req", s.Octets(2))
					asked = append(asked, f.ID())
					o.Takes("", "a req is acked", f)
				}
				head := o.Party.Link.Expect("SUBSTRATE-SEQ-003", "answers come", "a res", isOp)
				if before := seen[head.ID()]; before != nil {
					s.Check(wire.SameBytes(before, head), "SUBSTRATE-OUTBOX-004", "a resend is the same frame", before.String(), head.String())
				}
				seen[head.ID()] = head
				if s.Rand().IntN(3) == 0 {
					reconnectManual(o.Party)
					continue
				}
				got = append(got, head.ID())
				o.Party.Link.Acks(head)
			}
			s.Equal("SUBSTRATE-SEQ-003", "answers come in the order of their reqs, each until it is acked", asked, got)
		}),
	}
}
