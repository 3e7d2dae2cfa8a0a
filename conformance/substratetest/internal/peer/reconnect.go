package peer

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func reconnectCases() []conformance.Case { return slices.Concat(takeoverCases(), limitCases()) }

func takeoverCases() []conformance.Case {
	return []conformance.Case{
		peerCase("reconnect/ten-drops", "objects, frontiers and calls outlive ten connections", suitedef.Laws("SUBSTRATE-RECONNECT-002", "SUBSTRATE-RECONNECT-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			var want []string
			for n := range 10 {
				want = append(want, wire.LogLine(o.Takes("SUBSTRATE-RECONNECT-002", "the frontier outlives the connection", o.Make("send", []byte{byte(n)}))))
				if n%2 == 0 {
					o.Party.Link.Cut()
				} else {
					o.Party.Link.Close()
				}
				o.Party.Connect()
			}
			o.Party.Eventually("SUBSTRATE-RECONNECT-001", "each op is delivered exactly once: "+strings.Join(want, ", "), o.Addr, func(lines []string) bool {
				return slices.Equal(wire.LogLinesOf(lines, "send"), want)
			})
		}),
		peerCase("reconnect/superseded", "a second connection of a peer ends the first with 4005", suitedef.Laws("SUBSTRATE-RECONNECT-004", "SUBSTRATE-RECONNECT-002"), nil, func(s *wire.T) {
			o := s.Session()
			old := o.Party.Link
			o.Party.Connect()
			old.Ends("SUBSTRATE-RECONNECT-004", "the first connection is closed", 4005)
			o.Takes("SUBSTRATE-RECONNECT-002", "the second goes on with what the first had", o.Make("send", nil))
		}),
		peerCase("reconnect/late-frames", "what comes late on a superseded connection has no effect", suitedef.Laws("SUBSTRATE-RECONNECT-004"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			old := o.Party.Link
			want := []string{wire.LogLine(o.Send("a"))}
			o.Party.Connect()
			o.Party.Link.Up("", "the second connection is served")
			old.Posts(o.At("send", o.Seq+1, []byte("late")), o.At("close", o.Seq+1, nil))
			o.Party.Link.Fence()
			want = append(want, wire.LogLine(o.Takes("SUBSTRATE-RECONNECT-004", "frames of the first connection are dropped: they move nothing", o.Make("send", []byte("b")))))
			s.Equal("SUBSTRATE-RECONNECT-004", "frames of the first connection are dropped", want, o.Handed("send"))
		}),
		peerCase("reconnect/late-acks", "an ack that comes late on a superseded connection frees nothing", suitedef.Laws("SUBSTRATE-RECONNECT-004", "SUBSTRATE-ACK-007"), nil, func(s *wire.T) {
			o := manual(s)
			old := o.Party.Link
			f, behind := o.Make("req", nil), o.Make("req", nil)
			old.Posts(f, behind)
			head := old.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID()))
			l := o.Party.Dial()
			l.AutoAck = false
			l.Greet("", "a second connection becomes ready")
			l.Expect("SUBSTRATE-RECONNECT-004", "the second connection gets what is in flight", "the same res", wire.IsAnswer(f.ID()))
			old.Post(wire.AckOf(head))
			l.Never("SUBSTRATE-ACK-007", "an ack from a superseded connection is ignored", isOp)
			l.Acks(head)
			l.Expect("SUBSTRATE-RECONNECT-004", "on the second it frees the row", "the next answer", wire.IsAnswer(behind.ID()))
		}),
		peerCase("reconnect/abandoned-handshakes", "second connections that never become ready disturb nobody", suitedef.Laws("SUBSTRATE-RECONNECT-004"), nil, func(s *wire.T) {
			o := s.Session()
			live := o.Party.Link
			for n := range 3 {
				l := o.Party.Dial()
				if n > 0 {
					l.Hello(l.Offer())
				}
				if n > 1 {
					l.Chosen("", "a hello is answered")
				}
				l.Cut()
				o.Party.Link = live
				o.Ask("SUBSTRATE-RECONNECT-004", "the live connection keeps working", nil, "res")
			}
		}),
		peerCase("reconnect/another-peer", "another peer gets nothing of what waits for the first", suitedef.Laws("SUBSTRATE-RECONNECT-006", "SUBSTRATE-STORE-005"), nil, func(s *wire.T) {
			o := manual(s)
			f := o.Make("req", []byte("for me alone"))
			o.Party.Link.Post(f)
			o.Party.Link.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID()))
			o.Party.Link.Cut()
			// The first of these peers may connect before the target has noticed the cut.
			for range 3 {
				other := s.Peer()
				other.Link.Never("SUBSTRATE-RECONNECT-006", "no row of the first peer is sent to another", func(*wire.Frame) bool { return true })
			}
			reconnectManual(o.Party).Expect("SUBSTRATE-STORE-005", "the first peer gets it when it comes back", "the same res", wire.IsAnswer(f.ID()))
		}),
		peerCase("reconnect/nothing-before-ready", "the target sends no op before both sides are ready", suitedef.Laws("SUBSTRATE-HANDSHAKE-001"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			o := manual(s)
			o.Party.Link.Post(o.Make("req", nil))
			o.Party.Link.Expect("", "the answer comes", "a res", isOp)
			o.Party.Link.Cut()
			l := o.Party.Dial()
			l.AutoAck = false
			l.Hello(l.Offer())
			l.Chosen("", "a hello is answered")
			l.Challenges("", "a challenge is answered")
			l.Say(wire.Fields{"t": "proof", "proof": l.Handshake.Proof(l.Party.Key, "dialer")})
			l.Hears("SUBSTRATE-HANDSHAKE-001", "after the proof comes ready and nothing else", "ready")
			l.BecomeReady()
			got := l.Await(isOp, s.Timing().Quiet)
			s.Watched(s.Timing().Quiet)
			s.Check(got == nil, "SUBSTRATE-HANDSHAKE-001", "no op is transmitted before both sides are ready", "nothing", got.String())
			l.Say(wire.Fields{"t": "ready"})
			l.Expect("SUBSTRATE-HANDSHAKE-001", "and then what is in flight is", "the res", isOp)
		}),
		peerCase("reconnect/release-leaves-rows", "a target that forgets a peer goes on from its rows when it comes back", suitedef.Laws("SUBSTRATE-STORE-006", "SUBSTRATE-STORE-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			told, o := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
			first := o.Send("before")
			behind := o.Served()
			for range 3 {
				order := told.Forgotten()
				told.Takes("SUBSTRATE-STORE-006", "the peer goes on from its rows", order)
				told.Ask("SUBSTRATE-STORE-006", "the object is live as before", nil, "res")
				// After a restart the target expects no particular seq, so only the ledger can detect the duplicate.
				o.Takes("SUBSTRATE-STORE-001", "the ledger is as before", first)
				o.Takes("SUBSTRATE-STORE-001", "the ledger is as before", behind)
			}
			s.Equal("SUBSTRATE-STORE-001", "ledger and inbox are as before: nothing is handed over again", []string{wire.LogLine(first)}, o.Handed("send"))
		}),
	}
}

func limitCases() []conformance.Case {
	return []conformance.Case{
		peerCase("limit/largest-body", "a body of 983040 octets is taken, and comes back", suitedef.Laws("SUBSTRATE-LIMIT-001"), nil, func(s *wire.T) {
			o := s.Session()
			body := bytes.Repeat([]byte("0123456789abcdef"), 983040/16)
			res := o.Ask("SUBSTRATE-LIMIT-001", "a body of 983040 octets is within the limit", body, "res")
			s.Check(bytes.Equal(res.Body, body), "SUBSTRATE-LIMIT-001", "it comes back as it went", showBody(body), showBody(res.Body))
		}),
		peerCase("limit/larger-body", "a body of 983041 octets is payload_too_large", suitedef.Laws("SUBSTRATE-LIMIT-001"), nil, func(s *wire.T) {
			o := s.Session()
			for _, n := range []int{983041, 1<<20 - 400} {
				f := o.At("send", o.Seq+1, make([]byte, n))
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-LIMIT-001", "a decodable op with a larger body is refused", f, "payload_too_large")
			}
			o.Takes("SUBSTRATE-LIMIT-001", "and moves nothing", o.Make("send", nil))
		}),
		peerCase("limit/message-edge", "a message of 1048576 octets is read, one of 1048577 ends the connection with 4009", suitedef.Laws("SUBSTRATE-LIMIT-001", "SUBSTRATE-CODEC-004"), nil, func(s *wire.T) {
			o := s.Session()
			sized := func(n int) *wire.Frame {
				f := o.At("send", o.Seq+1, make([]byte, 1<<20-1000))
				return f.Carrying(make([]byte, len(f.Body)+n-len(f.Octets())))
			}
			f := sized(1 << 20)
			o.Party.Link.Post(f)
			o.Party.Link.Bounced("SUBSTRATE-LIMIT-001", "a message of 1048576 octets is read", f, "payload_too_large")
			o.Party.Link.Post(sized(1<<20 + 1))
			o.Party.Link.Ends("SUBSTRATE-CODEC-004", "a message of 1048577 octets is refused before it is parsed", 4009)
			o.Party.Connect()
			o.Takes("SUBSTRATE-LIMIT-001", "nothing of either was taken", o.Make("send", nil))
		}),
		peerCase("limit/inbox", "of 1025 ops that the application does not take the last is queue_full, and is taken later", suitedef.Laws("SUBSTRATE-LIMIT-002"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			a, b := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
			word := s.Unique("word")
			held := a.Takes("", "a send is acked", a.Make("send", []byte("assay:hold "+word)))
			want := []string{wire.LogLine(held)}
			p.Eventually("", "the handler has begun", a.Addr, func(lines []string) bool { return slices.Contains(lines, wire.LogLine(held)) })
			var all []*wire.Frame
			for range 1023 {
				f := a.Make("send", nil)
				all, want = append(all, f), append(want, wire.LogLine(f))
			}
			for part := range slices.Chunk(all, 256) {
				p.Link.Posts(part...)
				for _, f := range part {
					p.Link.Acked("SUBSTRATE-LIMIT-002", "1024 undelivered ops are taken", f)
				}
			}
			full := a.Make("send", []byte("one more"))
			for range 2 {
				p.Link.Post(full)
				p.Link.Bounced("SUBSTRATE-LIMIT-002", "a further one gets a retryable err, each time: it makes no tombstone", full, "queue_full")
			}
			b.Ask("", "the command that unblocks the handler is accepted", []byte("assay:free "+word), "res")
			p.Eventually("", "the application takes what waits", a.Addr, func(lines []string) bool { return len(lines) >= 1025 })
			a.Takes("SUBSTRATE-LIMIT-002", "after some are consumed the refused one passes", full)
			s.Equal("SUBSTRATE-LIMIT-002", "in order", append(want, wire.LogLine(full)), a.Handed("send"))
		}),
		peerCase("limit/close-is-always-admitted", "a close is taken although the inbox is full", suitedef.Laws("SUBSTRATE-LIMIT-002"), suitedef.Needs(wire.Queues), func(s *wire.T) {
			o := s.Peer().Live("queue", s.PeerProfile().Queue)
			var all []*wire.Frame
			for range 1024 {
				all = append(all, o.Make("send", nil))
			}
			for part := range slices.Chunk(all, 256) {
				o.Party.Link.Posts(part...)
				for _, f := range part {
					o.Party.Link.Acked("SUBSTRATE-LIMIT-002", "1024 undelivered ops are taken", f)
				}
			}
			full := o.At("send", o.Seq+1, nil)
			o.Party.Link.Post(full)
			o.Party.Link.Bounced("SUBSTRATE-LIMIT-002", "a further one gets a retryable err", full, "queue_full")
			o.Takes("SUBSTRATE-LIMIT-002", "close is always admitted", o.Make("close", nil))
		}),
		peerCase("limit/objects", "of 257 opens the last is rejected rate_limited; closing one lets one in", suitedef.Laws("SUBSTRATE-LIMIT-003"), nil, func(s *wire.T) {
			p := s.Peer()
			var all []*wire.Object
			for range 256 {
				all = append(all, p.Live("session", s.Accepted()))
			}
			o := p.Name("session", s.Accepted())
			f := o.Takes("SUBSTRATE-LIMIT-003", "a further open is committed", o.Make("open", nil))
			got := p.Link.Answered("SUBSTRATE-LIMIT-003", "and answered with reject", f, "reject")
			s.Equal("SUBSTRATE-LIMIT-003", "the reject says why", "rate_limited", got.Code())
			all[0].Takes("", "a close is acked", all[0].Make("close", nil))
			o.Opened("SUBSTRATE-LIMIT-003", "closed records do not count")
			s.Peer().Live("session", s.Accepted())
		}),
		peerCase("limit/refused-opens", "of 1025 opens that are rejected the last is bounced busy while no reject is acked", suitedef.Laws("SUBSTRATE-LIMIT-007"), nil, func(s *wire.T) {
			o := manual(s)
			l := o.Party.Link
			var all []*wire.Frame
			for range 1024 {
				all = append(all, o.Make("open", nil))
			}
			for part := range slices.Chunk(all, 256) {
				l.Posts(part...)
				for _, f := range part {
					l.Acked("SUBSTRATE-LIMIT-007", "1024 opens that are rejected are taken", f)
				}
			}
			reject := l.Expect("SUBSTRATE-LIMIT-007", "and answered", "a reject", wire.IsAnswer(all[0].ID()))
			further := o.Make("open", nil)
			for range 2 {
				l.Post(further)
				l.Bounced("SUBSTRATE-LIMIT-007", "a further one gets a retryable err, each time", further, "busy")
			}
			l.Acks(reject)
			o.Takes("SUBSTRATE-LIMIT-007", "when a reject has been acked the next open is taken", further)
		}),
		peerCase("limit/gaps-of-all-objects", "what waits for missing ops is at most 16 MiB in all", suitedef.Laws("SUBSTRATE-LIMIT-005", "SUBSTRATE-SEQ-004"), nil, func(s *wire.T) {
			const size, most = 1 << 19, 16 << 20
			p := s.Peer()
			l := p.Link
			var all []*wire.Object
			for range most/(2*size) + 4 {
				all = append(all, p.Live("session", s.Accepted()))
			}
			var early []*wire.Frame
			for _, o := range all {
				for _, ahead := range []uint64{2, 3} {
					f := o.At("send", o.Seq+ahead, make([]byte, size))
					early = append(early, f)
					l.Post(f)
				}
				l.Fence()
			}
			for _, o := range all {
				o.Takes("SUBSTRATE-LIMIT-005", "the op that was missing is taken", o.Make("send", nil))
			}
			l.Fence()
			held := 0
			for _, f := range early {
				if l.Await(wire.IsAck(f.ID()), 0) != nil {
					held += size
				}
			}
			s.Check(held <= most, "SUBSTRATE-LIMIT-005", "at most 16 MiB of bodies wait for missing ops", "at most 16777216 octets", fmt.Sprint(held, " octets"))
		}),
		{
			ID: "substrate/peer/limit/flood", Title: "a peer that sends arbitrary valid frames as fast as it can leaves others alone",
			Laws: suitedef.Laws("SUBSTRATE-LIMIT-005"), Alone: true, Run: wire.Run(func(s *wire.T) {
				o := s.Session()
				for range 40 {
					var all []*wire.Frame
					for range 250 {
						switch s.Rand().IntN(5) {
						case 0:
							all = append(all, o.At("send", 1+s.Rand().Uint64N(200), s.Octets(100)))
						case 1:
							all = append(all, o.At("send", 1, nil).With("obj", s.Unique("nobody")))
						case 2:
							all = append(all, o.At("err", 1, nil).With("obj", s.Unique("nobody")).With("code", "app_error"))
						case 3:
							all = append(all, wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind, "fromSeq", 1))
						default:
							all = append(all, wire.AckOf(o.At("send", 1, nil)))
						}
					}
					o.Party.Link.Posts(all...)
					o.Party.Link.Fence()
				}
				other := s.Session()
				other.Ask("SUBSTRATE-LIMIT-005", "another peer is served meanwhile", nil, "res")
				o.Party.Link.Up("SUBSTRATE-LIMIT-005", "and the peer itself is still served")
			}),
		},
	}
}
