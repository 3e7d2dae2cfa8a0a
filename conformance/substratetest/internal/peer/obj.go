package peer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func objCases() []conformance.Case {
	return slices.Concat(objLifeCases(), objKindCases(), objGlareCases())
}

func objLifeCases() []conformance.Case {
	return []conformance.Case{
		peerCase("obj/open-twice", "an open of a live name is answered already_exists, and the object lives on", suitedef.Laws("SUBSTRATE-OBJ-006"), nil, func(s *wire.T) {
			o := s.Session()
			f := o.Takes("SUBSTRATE-OBJ-006", "an open of a live name is committed and acked", o.Make("open", nil))
			got := o.Party.Link.Answered("SUBSTRATE-OBJ-006", "an open of a live name is answered reject", f, "reject")
			s.Equal("SUBSTRATE-OBJ-006", "the reject says why", "already_exists", got.Code())
			o.Ask("SUBSTRATE-OBJ-006", "the object lives on", nil, "res")
		}),
		peerCase("obj/open-while-opening", "an open of a name that is opening is answered already_exists", suitedef.Laws("SUBSTRATE-OBJ-006"), suitedef.Needs(wire.Silences), func(s *wire.T) {
			o := s.Peer().Name("session", s.PeerProfile().Silent)
			o.Takes("", "an open is acked", o.Make("open", nil))
			f := o.Takes("SUBSTRATE-OBJ-006", "a second open is committed and acked", o.Make("open", nil))
			got := o.Party.Link.Answered("SUBSTRATE-OBJ-006", "the second open is answered reject", f, "reject")
			s.Equal("SUBSTRATE-OBJ-006", "the reject says why", "already_exists", got.Code())
		}),
		peerCase("obj/open-again", "a closed name is opened three times more, and its seqs go on", suitedef.Laws("SUBSTRATE-OBJ-007", "SUBSTRATE-TOMBSTONE-002"), nil, func(s *wire.T) {
			o := s.Session()
			var last uint64
			for n := range 3 {
				o.Ask("SUBSTRATE-OBJ-007", "an incarnation carries ops", []byte{byte(n)}, "res")
				o.Takes("SUBSTRATE-OBJ-007", "a close is acked", o.Make("close", nil))
				o.Opened("SUBSTRATE-OBJ-007", "a closed name can be opened again")
			}
			for _, f := range o.Party.Link.All {
				if f.Durable() {
					s.Check(f.Seq() > last, "SUBSTRATE-OBJ-007", "a seq of the target is never used for two ops", fmt.Sprint("more than ", last), fmt.Sprint(f.Seq()))
					last = f.Seq()
				}
			}
		}),
		peerCase("obj/open-after-reject", "a rejected name can be opened again", suitedef.Laws("SUBSTRATE-OBJ-007"), suitedef.Needs(wire.Rejects), func(s *wire.T) {
			o := s.Peer().Name("session", s.PeerProfile().Reject)
			for range 3 {
				f := o.Takes("SUBSTRATE-OBJ-007", "a rejected name can be opened again", o.Make("open", nil))
				got := o.Party.Link.Answered("SUBSTRATE-OBJ-007", "each open gets an answer of its own", f, "reject")
				s.Check(got.Code() != "already_exists", "SUBSTRATE-OBJ-007", "a rejected name does not exist", "the code of the application", got.Code())
			}
		}),
		peerCase("obj/late-duplicates", "late copies of an incarnation are acked and not handed to the next one", suitedef.Laws("SUBSTRATE-OBJ-007"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			old := []*wire.Frame{o.Open, o.Send("old")}
			o.Takes("", "a close is acked", o.Make("close", nil))
			o.Opened("SUBSTRATE-OBJ-007", "a closed name can be opened again")
			fresh := o.Send("new")
			for _, f := range old {
				o.Takes("SUBSTRATE-OBJ-007", "a late copy is acked as a duplicate", f)
			}
			s.Equal("SUBSTRATE-OBJ-007", "no op is handed over twice", []string{wire.LogLine(old[1]), wire.LogLine(fresh)}, o.Handed("send"))
		}),
		peerCase("obj/not-accepted", "before its accept an object takes close alone", suitedef.Laws("SUBSTRATE-OBJ-005", "SUBSTRATE-OBJ-001"), suitedef.Needs(wire.Silences), func(s *wire.T) {
			o := s.Peer().Name("session", s.PeerProfile().Silent)
			l := o.Party.Link
			open := o.Takes("", "an open is acked", o.Make("open", nil))
			for _, kind := range []string{"send", "req"} {
				f := o.At(kind, o.Seq+1, nil)
				l.Post(f)
				l.Bounced("SUBSTRATE-OBJ-005", "send and req are bounced with not_accepted while the object is opening", f, "not_accepted")
			}
			l.Never("SUBSTRATE-OBJ-001", "an open that the application does not answer has no answer", wire.IsAnswer(open.ID()))
			o.Takes("SUBSTRATE-OBJ-005", "the opener may close what is not accepted", o.Make("close", nil))
			f := o.At("send", o.Seq+1, nil)
			l.Post(f)
			l.Bounced("SUBSTRATE-OBJ-001", "close moves opening to closed", f, "closed")
		}),
		peerCase("obj/open-handed-over", "an open and a close reach the application once each", suitedef.Laws("SUBSTRATE-OBJ-001", "SUBSTRATE-DEDUPE-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			o.Takes("", "an open that comes again is acked", o.Open)
			closing := o.Takes("", "a close is acked", o.Make("close", nil))
			o.Takes("", "a close that comes again is acked", closing)
			o.Party.Eventually("SUBSTRATE-OBJ-001", "an object is opened and closed once", o.Addr, func(lines []string) bool {
				return len(lines) == 2 && strings.HasPrefix(lines[0], "open ") && strings.HasPrefix(lines[1], "close ")
			})
		}),
	}
}

func objKindCases() []conformance.Case {
	return []conformance.Case{
		peerCase("obj/req-on-a-queue", "a req on a queue is unsupported", suitedef.Laws("SUBSTRATE-OBJ-004"), nil, func(s *wire.T) {
			o := s.Peer().Live("queue", s.Accepted())
			f := o.At("req", o.Seq+1, nil)
			o.Party.Link.Post(f)
			o.Party.Link.Bounced("SUBSTRATE-OBJ-004", "a queue has no req", f, "unsupported")
			o.Takes("SUBSTRATE-OBJ-004", "nothing was committed: the next op has the seq", o.Make("send", nil))
		}),
		peerCase("obj/kind-mismatch", "an op whose objKind is not that of its object is refused", suitedef.Laws("SUBSTRATE-OBJ-004"), nil, func(s *wire.T) {
			p := s.Peer()
			for _, kind := range []string{"session", "queue"} {
				o := p.Live(kind, s.Accepted())
				other := map[string]string{"session": "queue", "queue": "session"}[kind]
				for _, verb := range []string{"send", "close"} {
					f := o.At(verb, o.Seq+1, nil).With("objKind", other)
					p.Link.Post(f)
					p.Link.Bounced("SUBSTRATE-OBJ-004", verb+" with another objKind is refused", f, "kind_mismatch")
				}
				o.Takes("SUBSTRATE-OBJ-004", "nothing was committed: the next op has the seq", o.Make("send", nil))
			}
		}),
		peerCase("obj/queue-like-session", "sends, gaps, duplicates and close of a queue are as those of a session", suitedef.Laws("SUBSTRATE-OBJ-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			var traces [2][]string
			for i, kind := range []string{"session", "queue"} {
				o := p.Live(kind, s.Accepted())
				a, b, c := o.Make("send", []byte("a")), o.Make("send", []byte("b")), o.Make("send", []byte("c"))
				p.Link.Posts(a, c, c, b, a)
				for range 4 {
					f := p.Link.Expect("SUBSTRATE-OBJ-003", "each op is acked", "an ack", func(f *wire.Frame) bool { return f.Kind() == "ack" })
					traces[i] = append(traces[i], map[string]string{a.ID(): "a", b.ID(): "b", c.ID(): "c"}[f.ID()])
				}
				o.Takes("SUBSTRATE-OBJ-003", "a close is acked", o.Make("close", nil))
				p.Eventually("SUBSTRATE-OBJ-003", "what was acked is handed over", o.Addr, func(got []string) bool { return len(wire.LogLinesOf(got, "send")) == 3 })
				for _, l := range p.Handed(o.Addr, "send") {
					traces[i] = append(traces[i], l[strings.LastIndex(l, " "):])
				}
			}
			s.Equal("SUBSTRATE-OBJ-003", "a queue uses the same machinery", traces[0], traces[1])
		}),
		peerCase("obj/both-directions", "on a session both sides send and ask, each in its own order", suitedef.Laws("SUBSTRATE-OBJ-003", "SUBSTRATE-SEQ-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			o.Ask("", "the target is told to send", []byte("assay:send "+o.Addr+" 5"), "res")
			var bodies []string
			for range 5 {
				bodies = append(bodies, string(l.Expect("SUBSTRATE-OBJ-003", "either participant may send", "a send", func(f *wire.Frame) bool { return f.Kind() == "send" }).Body))
				o.Send("between")
			}
			s.Equal("SUBSTRATE-SEQ-001", "ops go out in the order in which they were queued", []string{"1", "2", "3", "4", "5"}, bodies)
			o.Ask("", "the target is told to ask", []byte("assay:req "+o.Addr+" why"), "res")
			asked := l.Expect("SUBSTRATE-OBJ-003", "either participant may ask", "a req", func(f *wire.Frame) bool { return f.Kind() == "req" })
			s.Equal("SUBSTRATE-OBJ-003", "a req carries its body", "why", string(asked.Body))
			o.Takes("SUBSTRATE-OBJ-003", "an answer is acked", o.Answer("res", asked, []byte("because")))
		}),
		peerCase("obj/participants", "who is in an object is who is at the connection, whatever a frame says", suitedef.Laws("SUBSTRATE-OBJ-002"), nil, func(s *wire.T) {
			a, b := s.Session(), s.Peer()
			f := a.At("close", 1, nil).With("peer", a.Party.ID).With("from", a.Party.ID)
			b.Link.Post(f)
			b.Link.Bounced("SUBSTRATE-OBJ-002", "peer ids are the authenticated ones, never what a frame says", f, "no_such_object")
			a.Ask("SUBSTRATE-OBJ-002", "the object of another peer lives on", nil, "res")
		}),
		peerCase("obj/durable-queue", "a queue that is accepted with acceptQueue takes sends and is closed", suitedef.Laws("SUBSTRATE-OBJ-008"), suitedef.Needs(wire.Queues), func(s *wire.T) {
			o := s.Peer().Live("queue", s.PeerProfile().Queue)
			for range 10 {
				o.Takes("SUBSTRATE-OBJ-008", "a send to a durable inbox is acked", o.Make("send", []byte("row")))
			}
			o.Takes("SUBSTRATE-OBJ-008", "a durable queue can be closed", o.Make("close", nil))
		}),
	}
}

// commandOpen commands the target to open a name, and returns the object and the target's unanswered open.
func commandOpen(p *wire.Party) (o *wire.Object, theirs *wire.Frame) {
	told := p.Live("session", p.T.Accepted())
	o = p.Name("session", p.T.Accepted())
	told.Ask("", "the target is told to open", []byte("assay:open session "+o.Addr), "res")
	return o, p.Link.Expect("", "the target opens", "an open", func(f *wire.Frame) bool { return f.Kind() == "open" && f.Obj() == o.Addr })
}

// objGlareCases have both sides open the same name at once, or one side close a name while the other opens it.
func objGlareCases() []conformance.Case {
	glare := func(prefix string) func(*wire.T) (*wire.Object, *wire.Frame, *wire.Frame) {
		return func(s *wire.T) (*wire.Object, *wire.Frame, *wire.Frame) {
			p := s.Party()
			p.ID = wire.FillName(s.PeerProfile().Peer, s.Unique(prefix))
			p.Connect()
			o, theirs := commandOpen(p)
			return o, o.Takes("SUBSTRATE-OBJ-006", "an open is committed although this side has one of its own", o.Make("open", nil)), theirs
		}
	}
	target := func(p *wire.Party) string { id, _ := p.Link.Handshake.OK["peer"].(string); return id }
	return []conformance.Case{
		peerCase("obj/close-crosses-an-open", "a close that crosses an open of the target is acked and changes nothing", suitedef.Laws("SUBSTRATE-OBJ-010"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, theirs := commandOpen(s.Peer())
			o.Takes("SUBSTRATE-OBJ-010", "a close that crosses an open is committed and acked", o.Make("close", nil))
			o.Takes("SUBSTRATE-OBJ-010", "the open is still answered", o.Answer("accept", theirs, nil))
			outcomes(o.Party, "SUBSTRATE-OBJ-010", "the call that opens is settled by its answer", o.Addr, "open ok")
			o.Ask("SUBSTRATE-OBJ-010", "the object is live", nil, "res")
		}),
		peerCase("obj/glare-of-a-smaller-peer", "of two opens that cross that of the smaller peer id survives: the suite's", suitedef.Laws("SUBSTRATE-OBJ-006"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, ours, theirs := glare("0")(s)
			if o.Party.ID >= target(o.Party) {
				s.Unsupported("the profile allows no peer id below that of the target")
			}
			o.Party.Link.Answered("SUBSTRATE-OBJ-006", "the open of the smaller peer id survives", ours, "accept")
			o.Takes("SUBSTRATE-OBJ-006", "the other open is answered open_conflict", o.Answer("reject", theirs, nil).With("code", "open_conflict"))
			o.Ask("SUBSTRATE-OBJ-006", "there is one live object", nil, "res")
		}),
		peerCase("obj/glare-of-a-larger-peer", "of two opens that cross that of the smaller peer id survives: the target's", suitedef.Laws("SUBSTRATE-OBJ-006"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, ours, theirs := glare("zz")(s)
			if o.Party.ID <= target(o.Party) {
				s.Unsupported("the profile allows no peer id above that of the target")
			}
			got := o.Party.Link.Answered("SUBSTRATE-OBJ-006", "the open of the larger peer id does not survive", ours, "reject")
			s.Equal("SUBSTRATE-OBJ-006", "the reject says why", "open_conflict", got.Code())
			o.Takes("SUBSTRATE-OBJ-006", "the other open is answered accept", o.Answer("accept", theirs, nil))
			o.Ask("SUBSTRATE-OBJ-006", "there is one live object", nil, "res")
		}),
	}
}
