package peer

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func verbCases() []conformance.Case {
	return slices.Concat(verbAnswerCases(), verbRefusedCases())
}

func verbAnswerCases() []conformance.Case {
	const once = "exactly one answer settles an op"
	answer := func(name, command, kind string) conformance.Case {
		return peerCase("verb/req-"+name, "a req is answered by one "+kind, suitedef.Laws("SUBSTRATE-VERB-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			got := o.Ask("SUBSTRATE-VERB-003", once, []byte(command), kind)
			s.Check(kind != "end" || len(got.Body) == 0, "SUBSTRATE-VERB-003", "an end is an empty answer", "no body", got.String())
			s.Check(kind != "err" || got.Code() == "app_error", "SUBSTRATE-VERB-003", "an err says the code of the callee", "app_error", got.String())
			o.Party.Link.Never("SUBSTRATE-VERB-003", once, wire.HasID(got.ID()))
		})
	}
	return []conformance.Case{
		peerCase("verb/open-accepted", "an open is answered by one accept", suitedef.Laws("SUBSTRATE-VERB-001"), nil, func(s *wire.T) {
			o := s.Peer().Name("session", s.Accepted())
			o.Opened("SUBSTRATE-VERB-001", "an open is answered by accept or reject")
			o.Party.Link.Never("SUBSTRATE-VERB-001", once, wire.HasID(o.Open.ID()))
		}),
		peerCase("verb/open-of-a-queue", "the open of a queue is answered by one accept", suitedef.Laws("SUBSTRATE-VERB-001", "SUBSTRATE-OBJ-003"), nil, func(s *wire.T) {
			o := s.Peer().Name("queue", s.Accepted())
			o.Opened("SUBSTRATE-VERB-001", "an open is answered by accept or reject")
			o.Takes("SUBSTRATE-OBJ-003", "a queue takes sends", o.Make("send", []byte("x")))
		}),
		peerCase("verb/open-rejected", "an open is answered by one reject, and there is no object then", suitedef.Laws("SUBSTRATE-VERB-001", "SUBSTRATE-OBJ-001"), suitedef.Needs(wire.Rejects), func(s *wire.T) {
			o := s.Peer().Name("session", s.PeerProfile().Reject)
			f := o.Takes("SUBSTRATE-VERB-001", "an open is acked once it is committed", o.Make("open", nil))
			o.Party.Link.Answered("SUBSTRATE-VERB-001", "an open is answered by accept or reject", f, "reject")
			o.Party.Link.Never("SUBSTRATE-VERB-001", once, wire.HasID(f.ID()))
			late := o.At("send", o.Seq+1, nil)
			o.Party.Link.Post(late)
			o.Party.Link.Bounced("SUBSTRATE-OBJ-001", "what is rejected is no object", late, "no_such_object")
		}),
		peerCase("verb/send", "a send gets its ack and nothing else", suitedef.Laws("SUBSTRATE-VERB-002"), nil, func(s *wire.T) {
			o := s.Session()
			f := o.Takes("SUBSTRATE-VERB-002", "a send is acked", o.Make("send", []byte("one way")))
			o.Party.Link.Never("SUBSTRATE-VERB-002", "a send has no end-to-end answer", wire.HasID(f.ID()))
		}),
		peerCase("verb/own-send", "a send of the target ends well with its ack, and not before", suitedef.Laws("SUBSTRATE-VERB-002"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, head := head(s, "1")
			o.Party.Link.AutoAck = true
			s.Equal("SUBSTRATE-VERB-002", "without an ack the promise of a send is open", []string(nil), wire.LogLinesOf(o.Party.Handed(o.Addr), "outcome"))
			o.Party.Link.Acks(head)
			outcomes(o.Party, "SUBSTRATE-VERB-002", "the promise of a send is settled by its ack", o.Addr, "send ok")
		}),
		peerCase("verb/req-res", "a req is answered by one res", suitedef.Laws("SUBSTRATE-VERB-003"), nil, func(s *wire.T) {
			o := s.Session()
			got := o.Ask("SUBSTRATE-VERB-003", once, []byte("what"), "res")
			o.Party.Link.Never("SUBSTRATE-VERB-003", once, wire.HasID(got.ID()))
		}),
		answer("end", "assay:end", "end"),
		answer("err", "assay:err app_error", "err"),
		peerCase("verb/reqs-in-a-row", "fifty reqs get fifty answers in their order", suitedef.Laws("SUBSTRATE-VERB-003", "SUBSTRATE-SEQ-003"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			var asked []*wire.Frame
			for range 50 {
				asked = append(asked, o.Make("req", s.Octets(8)))
			}
			l.Posts(asked...)
			for _, f := range asked {
				got := l.Expect("SUBSTRATE-VERB-003", once, "a res", func(f *wire.Frame) bool { return f.Kind() != "ack" })
				s.Check(got.Kind() == "res" && got.ID() == f.ID(), "SUBSTRATE-SEQ-003", "answers come in the order of what they answer", "res for "+f.ID(), got.String())
				s.Check(string(got.Body) == string(f.Body), "SUBSTRATE-VERB-003", "an answer is that of its req", wire.ShortHex(f.Body), wire.ShortHex(got.Body))
			}
		}),
		peerCase("verb/close", "a close is committed, and what comes later is bounced closed", suitedef.Laws("SUBSTRATE-VERB-001", "SUBSTRATE-OBJ-001"), nil, func(s *wire.T) {
			o := s.Session()
			o.Takes("SUBSTRATE-VERB-001", "a close is acked once it is committed", o.Make("close", nil))
			for _, kind := range []string{"send", "req"} {
				f := o.At(kind, o.Seq+1, nil)
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-OBJ-001", "a closed object takes nothing", f, "closed")
			}
		}),
		peerCase("verb/close-by-the-target", "a close of the target ends the object for the suite's ops too", suitedef.Laws("SUBSTRATE-VERB-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			o.Ask("", "the target is told to close", []byte("assay:close "+o.Addr), "res")
			l.Expect("SUBSTRATE-VERB-001", "either participant may close", "a close", func(f *wire.Frame) bool { return f.Kind() == "close" && f.Obj() == o.Addr })
			f := o.At("send", o.Seq+1, nil)
			l.Post(f)
			l.Bounced("SUBSTRATE-VERB-001", "close moves the object to closed on both sides", f, "closed")
		}),
		peerCase("verb/resync-is-silent", "a resync is neither acked nor answered with an err, valid or not", suitedef.Laws("SUBSTRATE-VERB-005"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			base := wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", "session")
			for _, f := range []*wire.Frame{
				base.With("fromSeq", 1), base.With("fromSeq", 1000), base.With("fromSeq", wire.MaxSeq), base.With("base", 1), base, base.With("fromSeq", "x"),
				base.With("fromSeq", 1).With("obj", s.Unique("nobody")), base.With("fromSeq", 1).With("obj", "A@"), base.With("fromSeq", 1).With("id", "a"),
			} {
				l.Post(f)
			}
			l.Never("SUBSTRATE-VERB-005", "a resync is never acked or bounced", func(f *wire.Frame) bool { return f.Kind() == "ack" || f.Kind() == "err" })
			o.Takes("SUBSTRATE-VERB-005", "a resync is no op", o.Make("send", nil))
		}),
	}
}

func verbRefusedCases() []conformance.Case {
	refused := func(name, title, law, code string, make func(s *wire.T, o *wire.Object) *wire.Frame) conformance.Case {
		return peerCase("verb/"+name, title+" is refused once with "+code, suitedef.Laws(law), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			f := make(s, o)
			l.Posts(f, f, f)
			l.Bounced(law, title+" is refused", f, code)
			l.Never(law, title+" is refused once", wire.HasID(f.ID()))
			o.Takes(law, "the frontier has not moved", o.Make("send", nil))
		})
	}
	out := []conformance.Case{
		refused("chunk-on-a-live-object", "a chunk", "SUBSTRATE-VERB-004", "unsupported", func(_ *wire.T, o *wire.Object) *wire.Frame {
			return o.At("chunk", o.Seq+1, []byte("part"))
		}),
		refused("chunk-on-an-unknown-object", "a chunk for what is not there", "SUBSTRATE-VERB-004", "unsupported", func(s *wire.T, o *wire.Object) *wire.Frame {
			return o.At("chunk", 1, nil).With("obj", s.Unique("nobody"))
		}),
	}
	for _, kind := range []struct{ name, kind string }{
		{"propose", "propose"},
		{"state", "state"},
		{"empty", ""},
		{"upper-case", "SEND"},
		{"with-a-space", "send "},
		{"prefix", "sen"},
		{"long", strings.Repeat("k", 64<<10)},
	} {
		out = append(out, refused("unknown-kind-"+kind.name, "a kind that nobody knows", "SUBSTRATE-VERB-006", "bad_verb", func(_ *wire.T, o *wire.Object) *wire.Frame {
			return o.At(kind.kind, o.Seq+1, nil)
		}))
	}
	for _, kind := range []string{"state", "stream", "Session", ""} {
		name := strings.ToLower(kind)
		if kind == "Session" {
			name = "of-another-case"
		} else if kind == "" {
			name = "empty"
		}
		out = append(out, refused("unknown-objkind-"+name, "an objKind that nobody knows", "SUBSTRATE-VERB-006", "unsupported", func(_ *wire.T, o *wire.Object) *wire.Frame {
			return o.At("send", o.Seq+1, nil).With("objKind", kind)
		}))
	}
	return append(out,
		peerCase("verb/unknown-kind-without-id", "a kind that nobody knows is dropped if there is no id", suitedef.Laws("SUBSTRATE-VERB-006"), nil, func(s *wire.T) {
			l := s.Peer().Link
			l.Post(wire.NewFrame("kind", "propose", "obj", "a", "objKind", "session"))
			l.Post(wire.NewFrame("kind", "propose", "obj", "a", "objKind", "session", "id", "no id"))
			l.Never("SUBSTRATE-VERB-006", "a frame of an unknown kind without an id is dropped", func(*wire.Frame) bool { return true })
		}),
		peerCase("verb/establish", "an establish on a target without streams fails with unsupported", suitedef.Laws("SUBSTRATE-VERB-006"), nil, func(s *wire.T) {
			l := s.Peer().Link
			f := wire.NewFrame("kind", "establish", "obj", s.Unique("stream"), "objKind", "stream", "id", s.Unique("i"))
			l.Post(f)
			got := l.Expect("SUBSTRATE-VERB-006", "an establish is answered", "establish_fail", wire.HasID(f.ID()))
			if got.Kind() == "establish_ok" {
				s.Unsupported("the target has streams")
			}
			s.Check(got.Kind() == "establish_fail" && got.Code() == "unsupported", "SUBSTRATE-VERB-006", "there are no streams", "establish_fail unsupported", got.String())
		}),
	)
}
