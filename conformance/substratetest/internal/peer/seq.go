package peer

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// window is how far ahead of the next expected seq a frame is buffered (SUBSTRATE-SEQ-004).
const window = 64

func seqCases() []conformance.Case {
	return slices.Concat(seqGapCases(), seqWindowCases(), seqPrevCases(), seqResyncCases(), seqEpochCases())
}

const inOrder = "ops are handed over in the order of their seqs, each once"

func seqGapCases() []conformance.Case {
	return []conformance.Case{
		peerCase("seq/in-sequence", "a hundred ops in sequence are acked in their order", suitedef.Laws("SUBSTRATE-SEQ-002", "SUBSTRATE-SEQ-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			var all []*wire.Frame
			var want []string
			for range 100 {
				f := o.Make("send", s.Octets(4))
				all, want = append(all, f), append(want, wire.LogLine(f))
			}
			o.Party.Link.Posts(all...)
			for _, f := range all {
				got := o.Party.Link.Expect("SUBSTRATE-SEQ-002", "what is in sequence is committed at once", "an ack", func(f *wire.Frame) bool { return true })
				s.Equal("SUBSTRATE-SEQ-002", "acks come as ops are committed, in sequence", "ack "+f.ID(), got.Kind()+" "+got.ID())
			}
			s.Equal("SUBSTRATE-SEQ-003", inOrder, want, o.Handed("send"))
		}),
		peerCase("seq/backwards", "three ops that come backwards are taken in their order", suitedef.Laws("SUBSTRATE-SEQ-002", "SUBSTRATE-SEQ-003", "SUBSTRATE-SEQ-013"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			a, b, c := o.Make("send", []byte("a")), o.Make("send", []byte("b")), o.Make("send", []byte("c"))
			l.Posts(c, b)
			l.Never("SUBSTRATE-SEQ-013", "what is ahead is buffered: neither acked nor refused", func(f *wire.Frame) bool { return f.ID() == b.ID() || f.ID() == c.ID() })
			l.Post(a)
			for _, f := range []*wire.Frame{a, b, c} {
				got := l.Expect("SUBSTRATE-SEQ-002", "what was buffered is released in order when the gap fills", "an ack", func(f *wire.Frame) bool { return f.Kind() == "ack" })
				s.Equal("SUBSTRATE-SEQ-002", "what was buffered is released in order when the gap fills", f.ID(), got.ID())
			}
			s.Equal("SUBSTRATE-SEQ-003", inOrder, []string{wire.LogLine(a), wire.LogLine(b), wire.LogLine(c)}, o.Handed("send"))
		}),
		peerCase("seq/any-order", "ops that come in any order within the window are taken in their order", suitedef.Laws("SUBSTRATE-SEQ-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			for range 5 {
				var all []*wire.Frame
				var want []string
				for range 20 {
					f := o.Make("send", s.Octets(4))
					all, want = append(all, f), append(want, wire.LogLine(f))
				}
				s.Rand().Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
				o.Party.Link.Posts(all...)
				for _, f := range all {
					o.Party.Link.Acked("SUBSTRATE-SEQ-003", "each op within the window is acked in the end", f)
				}
				got := o.Handed("send")
				s.Equal("SUBSTRATE-SEQ-003", inOrder, want, got[len(got)-min(len(got), len(want)):])
			}
		}),
		peerCase("seq/copies-in-the-buffer", "copies of what is buffered are dropped", suitedef.Laws("SUBSTRATE-SEQ-013"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			a, b := o.Make("send", []byte("a")), o.Make("send", []byte("b"))
			l.Posts(b, b, b, a)
			l.Acked("SUBSTRATE-SEQ-013", "the gap fills", a)
			l.Acked("SUBSTRATE-SEQ-013", "what was buffered is acked once", b)
			l.Never("SUBSTRATE-SEQ-013", "a duplicate of what is buffered is dropped", wire.IsAck(b.ID()))
			s.Equal("SUBSTRATE-SEQ-013", inOrder, []string{wire.LogLine(a), wire.LogLine(b)}, o.Handed("send"))
		}),
		peerCase("seq/buffer-ends-with-the-connection", "what is buffered is forgotten with the connection", suitedef.Laws("SUBSTRATE-SEQ-013", "SUBSTRATE-RECONNECT-002"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			a, b := o.Make("send", []byte("a")), o.Make("send", []byte("b"))
			o.Party.Link.Post(b)
			o.Party.Link.Fence()
			o.Party.Link.Cut()
			l := o.Party.Connect()
			o.Takes("SUBSTRATE-RECONNECT-002", "the frontier outlives the connection", a)
			l.Never("SUBSTRATE-SEQ-013", "what was buffered on an earlier connection was not taken", wire.HasID(b.ID()))
			o.Takes("SUBSTRATE-SEQ-013", "what is sent again is taken", b)
			s.Equal("SUBSTRATE-SEQ-013", inOrder, []string{wire.LogLine(a), wire.LogLine(b)}, o.Handed("send"))
		}),
		peerCase("seq/below-the-frontier", "an op below the frontier is acked and not handed over, whatever its id", suitedef.Laws("SUBSTRATE-SEQ-005"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			want := []string{wire.LogLine(o.Send("a")), wire.LogLine(o.Send("b"))}
			for seq := o.Seq; seq >= 1; seq-- {
				o.Takes("SUBSTRATE-SEQ-005", "below the frontier is a duplicate: it is acked with its own receipt", o.At("send", seq, []byte("never")))
			}
			want = append(want, wire.LogLine(o.Takes("SUBSTRATE-SEQ-005", "below the frontier is a duplicate: it moves nothing, and the next op is in sequence", o.Make("send", []byte("c")))))
			s.Equal("SUBSTRATE-SEQ-005", "below the frontier is a duplicate: it is not handed over", want, o.Handed("send"))
		}),
		peerCase("seq/objects-do-not-block-each-other", "a gap in one object delays no other", suitedef.Laws("SUBSTRATE-SEQ-014"), nil, func(s *wire.T) {
			p := s.Peer()
			a, b := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
			missing := a.Make("send", nil)
			p.Link.Post(a.Make("send", nil))
			for range 20 {
				b.Ask("SUBSTRATE-SEQ-014", "a gap in another object delays nothing", nil, "res")
			}
			a.Takes("SUBSTRATE-SEQ-014", "and the object itself goes on when the gap fills", missing)
		}),
		peerCase("seq/a-slow-handler-blocks-no-other-object", "an object whose handler waits delays no other", suitedef.Laws("SUBSTRATE-SEQ-014"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			a, b := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
			word := s.Unique("word")
			held := a.Takes("", "a req is acked", a.Make("req", []byte("assay:hold "+word)))
			for range 20 {
				b.Ask("SUBSTRATE-SEQ-014", "a slow handler of another object delays nothing", nil, "res")
			}
			b.Ask("", "the command that unblocks the handler is accepted", []byte("assay:free "+word), "res")
			p.Link.Answered("SUBSTRATE-SEQ-014", "the slow handler's answer comes", held, "res")
		}),
		peerCase("seq/of-the-target", "the target's ops on an object have the seqs 1, 2, 3 and so on", suitedef.Laws("SUBSTRATE-SEQ-001"), nil, func(s *wire.T) {
			o := s.Session()
			for range 10 {
				o.Ask("SUBSTRATE-SEQ-001", "a req is answered", nil, "res")
			}
			var seqs, want []uint64
			for _, f := range o.Party.Link.All {
				if f.Durable() {
					seqs, want = append(seqs, f.Seq()), append(want, uint64(len(want)+1))
				}
			}
			s.Equal("SUBSTRATE-SEQ-001", "seqs count the ops of one object and direction, without gap", want, seqs)
		}),
		peerCase("seq/of-two-objects", "objects have seqs of their own, in either direction", suitedef.Laws("SUBSTRATE-SEQ-001"), nil, func(s *wire.T) {
			p := s.Peer()
			for range 3 {
				o := p.Live("session", s.Accepted())
				for n := range 3 {
					got := o.Ask("SUBSTRATE-SEQ-001", "a req is answered", nil, "res")
					s.Equal("SUBSTRATE-SEQ-001", "seqs are not shared with another object", n+2, got.Seq())
				}
			}
		}),
	}
}

func seqWindowCases() []conformance.Case {
	return []conformance.Case{
		peerCase("seq/window-edge", "an op 64 ahead is buffered, one 65 ahead is out_of_seq", suitedef.Laws("SUBSTRATE-SEQ-002", "SUBSTRATE-SEQ-004"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			next := o.Seq + 1
			edge, beyond := o.At("send", next+window, nil), o.At("send", next+window+1, nil)
			l.Posts(edge, beyond)
			l.Bounced("SUBSTRATE-SEQ-004", "an op beyond the window of 64 is bounced with out_of_seq", beyond, "out_of_seq")
			l.Never("SUBSTRATE-SEQ-002", "an op exactly 64 ahead of nextExpected is buffered", wire.HasID(edge.ID()))
			for seq := next; seq < next+window; seq++ {
				l.Post(o.At("send", seq, nil))
			}
			l.Acked("SUBSTRATE-SEQ-002", "what was buffered at the edge is released when the gap fills", edge)
		}),
		peerCase("seq/far-future", "ops far ahead are out_of_seq, once each", suitedef.Laws("SUBSTRATE-SEQ-004"), nil, func(s *wire.T) {
			o := s.Session()
			for _, seq := range []uint64{o.Seq + 1 + window + 1, 1000, 1 << 32, wire.MaxSeq - 1, wire.MaxSeq} {
				f := o.At("send", seq, nil)
				o.Party.Link.Posts(f, f)
				o.Party.Link.Bounced("SUBSTRATE-SEQ-004", "an op far beyond the window is bounced with out_of_seq", f, "out_of_seq")
				o.Party.Link.Never("SUBSTRATE-SEQ-004", "an op far beyond the window is bounced only once per connection", wire.HasID(f.ID()))
			}
			o.Takes("SUBSTRATE-SEQ-004", "the frontier has not moved", o.Make("send", nil))
		}),
		peerCase("seq/full-window", "a whole window that comes backwards is taken", suitedef.Laws("SUBSTRATE-SEQ-004"), nil, func(s *wire.T) {
			o := s.Session()
			var all []*wire.Frame
			for range window + 1 {
				all = append(all, o.Make("send", nil))
			}
			slices.Reverse(all)
			o.Party.Link.Posts(all...)
			for _, f := range all {
				o.Party.Link.Acked("SUBSTRATE-SEQ-004", "64 frames are buffered", f)
			}
		}),
		peerCase("seq/gap-bytes", "past 1 MiB of buffered bodies of an object a frame is dropped without reply", suitedef.Laws("SUBSTRATE-SEQ-004"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			first := o.Make("send", nil)
			a, b, c := o.Make("send", make([]byte, 600_000)), o.Make("send", make([]byte, 600_000)), o.Make("send", []byte("small"))
			l.Posts(a, b, c)
			l.Never("SUBSTRATE-SEQ-004", "past the cap a frame is dropped without reply", func(f *wire.Frame) bool { return f.ID() == b.ID() })
			l.Post(first)
			l.Acked("SUBSTRATE-SEQ-004", "the gap fills", first)
			l.Acked("SUBSTRATE-SEQ-004", "what was within the cap is taken", a)
			l.Never("SUBSTRATE-SEQ-004", "the frame past the byte cap was dropped, so later frames stay buffered", func(f *wire.Frame) bool { return f.Kind() == "ack" })
			o.Takes("SUBSTRATE-SEQ-004", "what is sent again is taken", b)
			l.Acked("SUBSTRATE-SEQ-004", "the frames buffered after the dropped one are committed too", c)
		}),
		peerCase("seq/largest", "the largest seq is a seq, and what would be above is bad_frame", suitedef.Laws("SUBSTRATE-SEQ-012", "SUBSTRATE-SEQ-010"), nil, func(s *wire.T) {
			o := s.Peer().Name("session", s.Accepted())
			o.Seq = wire.MaxSeq - 2
			o.Opened("SUBSTRATE-SEQ-010", "the first op of an object is in sequence by definition")
			o.Takes("SUBSTRATE-SEQ-012", "2^53-1 is a seq", o.Make("send", nil))
			f := o.At("send", wire.MaxSeq+1, nil)
			o.Party.Link.Post(f)
			o.Party.Link.Bounced("SUBSTRATE-SEQ-012", "above 2^53-1 there is no seq", f, "bad_frame")
		}),
		peerCase("seq/zero", "seq 0 is bad_frame", suitedef.Laws("SUBSTRATE-SEQ-012"), nil, func(s *wire.T) {
			o := s.Session()
			f := o.At("send", 0, nil)
			o.Party.Link.Post(f)
			o.Party.Link.Bounced("SUBSTRATE-SEQ-012", "a frame with seq 0 is bounced with bad_frame", f, "bad_frame")
		}),
	}
}

func seqPrevCases() []conformance.Case {
	return []conformance.Case{
		peerCase("seq/prev-skips-a-refused-op", "an op that names its predecessor is taken over one that was refused", suitedef.Laws("SUBSTRATE-SEQ-009"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			a := o.Send("a")
			b := o.Make("send", []byte("b")).With("objKind", "queue")
			o.Party.Link.Post(b)
			o.Party.Link.Bounced("", "an op of another kind is refused", b, "kind_mismatch")
			c := o.Make("send", []byte("c")).With("prev", int(a.Seq()))
			o.Takes("SUBSTRATE-SEQ-009", "a frame is in sequence iff prev < nextExpected <= seq", c)
			s.Equal("SUBSTRATE-SEQ-009", inOrder, []string{wire.LogLine(a), wire.LogLine(c)}, o.Handed("send"))
		}),
		peerCase("seq/a-refused-op-is-no-predecessor", "without prev, an op behind one that was refused waits", suitedef.Laws("SUBSTRATE-SEQ-009"), nil, func(s *wire.T) {
			o := s.Session()
			b := o.Make("send", nil).With("objKind", "queue")
			o.Party.Link.Post(b)
			o.Party.Link.Bounced("", "an op of another kind is refused", b, "kind_mismatch")
			c := o.Make("send", nil)
			o.Party.Link.Post(c)
			o.Party.Link.Never("SUBSTRATE-SEQ-009", "a bounce makes no predecessor: absent prev means seq-1", wire.HasID(c.ID()))
		}),
		peerCase("seq/prev-far-back", "prev may be far below", suitedef.Laws("SUBSTRATE-SEQ-009"), nil, func(s *wire.T) {
			o := s.Session()
			for _, skip := range []uint64{1, 5, window, 1000, 1 << 40} {
				prev := o.Seq
				o.Seq += skip
				o.Takes("SUBSTRATE-SEQ-009", fmt.Sprintf("a frame that skips %d seqs and says so is in sequence", skip), o.Make("send", nil).With("prev", int(prev)))
			}
		}),
		peerCase("seq/prev-ahead", "a frame whose predecessor is not there waits for it", suitedef.Laws("SUBSTRATE-SEQ-009"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			first := o.Seq
			a := o.At("send", first+3, nil).With("prev", int(first))
			b := o.At("send", first+5, nil).With("prev", int(first+3))
			l.Post(b)
			l.Never("SUBSTRATE-SEQ-009", "a frame whose predecessor has not come waits", wire.HasID(b.ID()))
			l.Post(a)
			l.Acked("SUBSTRATE-SEQ-009", "the predecessor is in sequence", a)
			l.Acked("SUBSTRATE-SEQ-009", "the buffered frame is committed after its predecessor", b)
		}),
	}
}
