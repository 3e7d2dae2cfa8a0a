package peer

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

const handedOnce = "an op is handed over at most once for each peer and id"

func dedupeCases() []conformance.Case {
	return []conformance.Case{
		peerCase("dedupe/copies", "each copy of an op is acked, and the op is handed over once", suitedef.Laws("SUBSTRATE-DEDUPE-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			f := o.Make("send", []byte("once"))
			l.Posts(slices.Repeat([]*wire.Frame{f}, 20)...)
			for range 20 {
				l.Acked("SUBSTRATE-DEDUPE-001", "each copy is acked once", f)
			}
			l.Never("SUBSTRATE-DEDUPE-001", "each copy is acked once", wire.HasID(f.ID()))
			s.Equal("SUBSTRATE-DEDUPE-001", handedOnce, []string{wire.LogLine(f)}, o.Handed("send"))
			o.Takes("SUBSTRATE-DEDUPE-001", "a duplicate moves no frontier", o.Make("send", nil))
		}),
		peerCase("dedupe/copies-of-a-req", "a req that comes again is not answered again", suitedef.Laws("SUBSTRATE-DEDUPE-001", "SUBSTRATE-VERB-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			f := o.Make("req", []byte("once"))
			o.Party.Link.Posts(f, f, f)
			o.Party.Link.Answered("SUBSTRATE-VERB-003", "a req is answered", f, "res")
			o.Party.Link.Never("SUBSTRATE-VERB-003", "exactly one answer", wire.IsAnswer(f.ID()))
			s.Equal("SUBSTRATE-DEDUPE-001", handedOnce, []string{wire.LogLine(f)}, o.Handed("req"))
		}),
		peerCase("dedupe/after-close", "an op that comes again after the close of its object is acked, not bounced", suitedef.Laws("SUBSTRATE-DEDUPE-004", "SUBSTRATE-DEDUPE-002"), nil, func(s *wire.T) {
			o := s.Session()
			f := o.Send("x")
			closing := o.Takes("", "a close is acked", o.Make("close", nil))
			for _, f := range []*wire.Frame{f, o.Open, closing} {
				o.Takes("SUBSTRATE-DEDUPE-004", "the ledger is asked before the object: what it knows is acked and never bounced", f)
			}
			o.Party.Link.Cut()
			o.Party.Connect()
			o.Takes("SUBSTRATE-DEDUPE-002", "the ledger outlives object and connection", f)
		}),
		peerCase("dedupe/after-a-restart", "an op that comes again after a restart of the target is acked and not handed over", suitedef.Laws("SUBSTRATE-DEDUPE-002", "SUBSTRATE-DEDUPE-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			told, o := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
			f := o.Send("once")
			behind := o.Served()
			told.Restart()
			// After a restart the target expects no particular seq, so only the ledger can detect the duplicate.
			o.Takes("SUBSTRATE-DEDUPE-002", "the ledger outlives a restart", f)
			o.Takes("SUBSTRATE-DEDUPE-002", "the ledger outlives a restart", behind)
			got := o.Handed("send")
			s.Equal("SUBSTRATE-DEDUPE-001", handedOnce, []string{wire.LogLine(f)}, got)
			s.Equal("SUBSTRATE-DEDUPE-002", "the ledger outlives a restart", []string{wire.LogLine(f)}, got)
		}),
		peerCase("dedupe/other-object", "an id that was used on another object is a duplicate", suitedef.Laws("SUBSTRATE-DEDUPE-005"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			a, b := p.Live("session", s.Accepted()), p.Live("queue", s.Accepted())
			f := a.Send("first")
			b.Takes("SUBSTRATE-DEDUPE-005", "the object is no part of the key", b.At("send", b.Seq+1, []byte("second")).With("id", f.ID()))
			s.Equal("SUBSTRATE-DEDUPE-005", "a duplicate is not handed over", []string(nil), p.Handed(b.Addr, "send"))
			next := b.Takes("SUBSTRATE-DEDUPE-005", "a duplicate moves no frontier", b.Make("send", nil))
			p.Eventually("SUBSTRATE-DEDUPE-005", "a duplicate moves no frontier: "+wire.LogLine(next), b.Addr, func(lines []string) bool {
				return slices.Equal(wire.LogLinesOf(lines, "send"), []string{wire.LogLine(next)})
			})
			p.Link.Cut()
			p.Connect()
			b.Takes("SUBSTRATE-DEDUPE-005", "the connection is no part of the key", b.At("send", b.Seq+1, []byte("third")).With("id", f.ID()))
			s.Equal("SUBSTRATE-DEDUPE-005", "a duplicate on a later connection is not handed over", []string{wire.LogLine(next)}, p.Handed(b.Addr, "send"))
		}),
		peerCase("dedupe/other-peer", "an id that another peer has used is fresh", suitedef.Laws("SUBSTRATE-DEDUPE-005", "SUBSTRATE-STORE-005"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			a, b := s.Session(), s.Session()
			f := a.Send("of a")
			g := b.Takes("SUBSTRATE-DEDUPE-005", "the peer is part of the key", b.Make("send", []byte("of b")).With("id", f.ID()))
			b.Party.Eventually("SUBSTRATE-DEDUPE-005", "what another peer has sent is no duplicate: "+wire.LogLine(g), b.Addr, func(lines []string) bool {
				return slices.Equal(wire.LogLinesOf(lines, "send"), []string{wire.LogLine(g)})
			})
			s.Equal("SUBSTRATE-STORE-005", "peers never see each other's rows", []string{wire.LogLine(f)}, a.Handed("send"))
		}),
		peerCase("dedupe/same-names", "two peers use one name and the same ids, and nothing of one shows at the other", suitedef.Laws("SUBSTRATE-STORE-005"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			a, b := s.Session(), s.Peer().Name("session", s.Accepted())
			b.Addr = a.Addr
			b.Opened("SUBSTRATE-STORE-005", "a name in the scope of another peer is free in one's own")
			x, y := a.Send("a"), b.Send("b")
			a.Takes("", "a close is acked", a.Make("close", nil))
			z := b.Takes("SUBSTRATE-STORE-005", "a close of one peer closes nothing of another", b.Make("send", nil))
			s.Equal("SUBSTRATE-STORE-005", "each peer's object receives only that peer's ops", []string{wire.LogLine(y), wire.LogLine(z)}, b.Handed("send"))
			a.Party.Eventually("SUBSTRATE-STORE-005", "each has its own: "+wire.LogLine(x), a.Addr, func(got []string) bool {
				return slices.Equal(wire.LogLinesOf(got, "send"), []string{wire.LogLine(x)})
			})
		}),
		peerCase("dedupe/other-body", "an id that comes with another body is still a duplicate", suitedef.Laws("SUBSTRATE-DEDUPE-006"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			f := o.Send("first")
			o.Takes("SUBSTRATE-DEDUPE-006", "an op with a known id is a duplicate even if its body differs", f.Carrying([]byte("second")))
			o.Takes("SUBSTRATE-DEDUPE-006", "an op with a known id is a duplicate even if it has the next seq", o.At("send", o.Seq+1, []byte("third")).With("id", f.ID()))
			o.Takes("SUBSTRATE-DEDUPE-006", "an op with a known id is a duplicate even if its kind differs", o.At("req", o.Seq+1, nil).With("id", f.ID()))
			s.Equal("SUBSTRATE-DEDUPE-006", "the first is handed over, once", []string{wire.LogLine(f)}, o.Handed("send", "req"))
		}),
		peerCase("dedupe/case-of-ids", "ids that differ in case are two", suitedef.Laws("SUBSTRATE-DEDUPE-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			id := s.Unique("i")
			a := o.Takes("", "a send is acked", o.Make("send", nil).With("id", id))
			b := o.Takes("", "a send is acked", o.Make("send", nil).With("id", strings.ToUpper(id)))
			o.Party.Eventually("SUBSTRATE-DEDUPE-001", "ids are compared octet by octet: "+wire.LogLine(a)+", "+wire.LogLine(b), o.Addr, func(lines []string) bool {
				return slices.Equal(wire.LogLinesOf(lines, "send"), []string{wire.LogLine(a), wire.LogLine(b)})
			})
		}),
		peerCase("dedupe/handed-over-again", "an op whose handler a restart has broken off is handed over again", suitedef.Laws("SUBSTRATE-DEDUPE-008", "SUBSTRATE-DEDUPE-007"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			a, b := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
			word := s.Unique("word")
			held := a.Takes("", "a send is acked", a.Make("send", []byte("assay:hold "+word)))
			next := a.Send("behind it")
			p.Eventually("", "the handler has begun", a.Addr, func(lines []string) bool { return slices.Contains(lines, wire.LogLine(held)) })
			b.Restart()
			p.Book = nil
			b.Ask("", "the command that unblocks the handler is accepted", []byte("assay:free "+word), "res")
			p.Eventually("SUBSTRATE-DEDUPE-008", "what was committed and not done is handed over again, in commit order", a.Addr, func(lines []string) bool {
				return len(lines) == 4 && slices.Equal(lines[1:], []string{wire.LogLine(held), wire.LogLine(held), wire.LogLine(next)})
			})
			a.Takes("SUBSTRATE-DEDUPE-007", "an op that was acked is not lost, nor taken twice", held)
		}),
		peerCase("dedupe/commit-is-one", "what a restart finds of an op that was acked is all of it: its place in the ledger, its row in the inbox, its object",
			suitedef.Laws("SUBSTRATE-DEDUPE-007"), suitedef.Needs(wire.Commands), func(s *wire.T) {
				const whole = "ledger, inbox and object are written together"
				p := s.Peer()
				a, b := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
				word := s.Unique("word")
				held := a.Takes("", "a send is acked", a.Make("send", []byte("assay:hold "+word)))
				behind := a.Send("behind it")
				p.Eventually("", "the handler has begun", a.Addr, func(lines []string) bool { return slices.Contains(lines, wire.LogLine(held)) })
				b.Restart()
				p.Book = nil
				// After a restart the target expects no particular seq, so only the ledger can detect the duplicate.
				a.Takes("SUBSTRATE-DEDUPE-007", whole, behind)
				b.Ask("SUBSTRATE-DEDUPE-007", whole, []byte("assay:free "+word), "res")
				p.Eventually("SUBSTRATE-DEDUPE-007", whole+", and each once: "+wire.LogLine(behind), a.Addr, func(lines []string) bool {
					return slices.Contains(lines, wire.LogLine(behind))
				})
				s.Equal("SUBSTRATE-DEDUPE-007", whole+", and each once", []string{wire.LogLine(held), wire.LogLine(held), wire.LogLine(behind)}, a.Handed("send"))
			}),
	}
}
