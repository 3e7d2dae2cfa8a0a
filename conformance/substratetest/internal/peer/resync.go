package peer

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func seqResyncCases() []conformance.Case {
	return []conformance.Case{
		peerCase("seq/resync-answered-by-the-head", "a resync has the target send its one op in flight again, unchanged", suitedef.Laws("SUBSTRATE-SEQ-008"), nil, func(s *wire.T) {
			o := s.Session()
			o.Party.Link.AutoAck = false
			f := o.Make("req", []byte("q"))
			o.Party.Link.Post(f)
			head := o.Party.Link.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID()))
			o.Party.Link.Post(wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind, "fromSeq", int(head.Seq())))
			again := o.Party.Link.Expect("SUBSTRATE-SEQ-008", "a resync is answered by the op in flight", "the same res", wire.IsAnswer(f.ID()))
			s.Check(wire.SameBytes(head, again), "SUBSTRATE-SEQ-008", "it is sent unchanged: same id, seq and receipt", head.String(), again.String())
		}),
		peerCase("seq/resync-storm", "of a hundred resyncs one is answered", suitedef.Laws("SUBSTRATE-SEQ-008"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			l.AutoAck = false
			f, behind := o.Make("req", []byte("q")), o.Make("req", []byte("behind"))
			l.Posts(f, behind)
			head := l.Expect("", "the answer comes", "a res", wire.IsAnswer(f.ID()))
			ask := wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind, "fromSeq", int(head.Seq()))
			l.Posts(slices.Repeat([]*wire.Frame{ask}, 100)...)
			l.Expect("SUBSTRATE-SEQ-008", "a resync is answered by the op in flight", "the same res", wire.IsAnswer(f.ID()))
			l.Never("SUBSTRATE-SEQ-008", "at most one request per 10 s is answered, and by the one op in flight", func(f *wire.Frame) bool { return f.Kind() == "res" })
		}),
		peerCase("seq/resync-out-of-range", "a resync for what was never assigned is ignored", suitedef.Laws("SUBSTRATE-SEQ-008"), nil, func(s *wire.T) {
			o := manual(s)
			l := o.Party.Link
			f := o.Make("req", nil)
			l.Post(f)
			l.Expect("", "the answer comes", "a res with seq 2", wire.IsAnswer(f.ID()))
			for _, from := range []int{4, 1000, wire.MaxSeq} {
				l.Post(wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind, "fromSeq", from))
			}
			l.Never("SUBSTRATE-SEQ-008", "a request out of range is ignored", func(f *wire.Frame) bool { return f.Kind() == "resync" || f.Durable() })
		}),
		peerCase("seq/resync-of-what-is-gone", "a resync for what was acked is answered by where the target stands", suitedef.Laws("SUBSTRATE-SEQ-008"), nil, func(s *wire.T) {
			o := s.Session()
			last := o.Ask("", "a req is answered", nil, "res")
			o.Party.Link.Fence()
			o.Party.Link.Post(wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind, "fromSeq", 1))
			got := o.Party.Link.Expect("SUBSTRATE-SEQ-008", "a resync from a seq that was already freed is answered with a resync that has base", "resync with base", func(f *wire.Frame) bool { return f.Kind() == "resync" })
			s.Equal("SUBSTRATE-SEQ-008", "the base of an empty outbox is one above the last seq", last.Seq()+1, got.Number("base"))
		}),
		peerCase("seq/base-moves-up", "a base moves the frontier up, never down", suitedef.Laws("SUBSTRATE-SEQ-008"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			base := wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind)
			o.Seq += 9
			l.Post(base.With("base", int(o.Seq+1)))
			o.Takes("SUBSTRATE-SEQ-008", "the receiver moves its frontier up to base", o.Make("send", nil))
			l.Post(base.With("base", 1))
			o.Takes("SUBSTRATE-SEQ-008", "a base below the frontier does not move it", o.Make("send", nil))
			o.Takes("SUBSTRATE-SEQ-008", "what is below the frontier stays a duplicate", o.At("send", o.Seq-1, nil))
		}),
	}
}

func seqEpochCases() []conformance.Case {
	kept := func(name, title, law string) conformance.Case {
		return peerCase("seq/"+name, title, suitedef.Laws(law), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			want := []string{wire.LogLine(o.Send("a"))}
			o.Party.Link.Cut()
			o.Party.Connect()
			o.Takes(law, "below the frontier is a duplicate", o.At("send", 1, []byte("never")))
			want = append(want, wire.LogLine(o.Takes(law, "the frontier outlives the connection", o.Make("send", []byte("b")))))
			s.Equal(law, inOrder, want, o.Handed("send"))
		})
	}
	return []conformance.Case{
		peerCase("seq/another-epoch", "a sender whose outbox is new begins again at 1 and is heard", suitedef.Laws("SUBSTRATE-SEQ-011"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			old := []*wire.Frame{o.Send("a"), o.Send("b")}
			o.Party.Link.Cut()
			o.Party.Epoch = s.Octets(8)
			o.Party.Connect()
			o.Party.Book = nil
			o.Seq = 0
			fresh := o.Takes("SUBSTRATE-SEQ-011", "with another epoch the first fresh op is in sequence, whatever its seq", o.Make("send", []byte("c")))
			o.Takes("SUBSTRATE-SEQ-011", "ledger rows stay: what was taken before is a duplicate", old[0])
			o.Ask("SUBSTRATE-SEQ-011", "the new epoch goes on from its own frontier", nil, "res")
			s.Equal("SUBSTRATE-SEQ-011", "ops of a new epoch are handed over, old ones are not again", []string{wire.LogLine(old[0]), wire.LogLine(old[1]), wire.LogLine(fresh)}, o.Handed("send"))
		}),
		kept("same-epoch", "a reconnect in the same epoch keeps the frontier", "SUBSTRATE-SEQ-011"),
		kept("reconnect-keeps-the-frontier", "the frontier outlives the connection", "SUBSTRATE-RECONNECT-002"),
		peerCase("seq/first-op-is-adopted", "the first op that an object ever gets is in sequence, whatever its seq", suitedef.Laws("SUBSTRATE-SEQ-010"), nil, func(s *wire.T) {
			p := s.Peer()
			for _, seq := range []uint64{1, 2, 41, 1 << 40} {
				o := p.Name("session", s.Accepted())
				o.Seq = seq - 1
				o.Opened("SUBSTRATE-SEQ-010", "the first fresh op is in sequence by definition")
				o.Takes("SUBSTRATE-SEQ-010", "and sets the frontier", o.Make("send", nil))
			}
		}),
		peerCase("seq/restart-adopts-the-frontier", "after a restart the target acks what it has and takes what is next", suitedef.Laws("SUBSTRATE-SEQ-010", "SUBSTRATE-DEDUPE-002"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			old := o.Send("a")
			o.Restart()
			o.Takes("SUBSTRATE-DEDUPE-002", "the ledger outlives a restart", old)
			fresh := o.Takes("SUBSTRATE-SEQ-010", "a duplicate leaves it unsynced, and the first fresh op is in sequence", o.Make("send", []byte("b")))
			later := o.Takes("SUBSTRATE-SEQ-010", "the one after that is in sequence", o.Make("send", []byte("c")))
			got := o.Handed("send")
			s.Equal("SUBSTRATE-SEQ-010", "across the restart each op is delivered exactly once", []string{wire.LogLine(old), wire.LogLine(fresh), wire.LogLine(later)}, slices.DeleteFunc(got, wire.IsRelease))
		}),
	}
}
