package peer

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// asked commands the target to send a req on the object, and returns that req. It skips reqs returned earlier, because an unacked req is
// resent on a new connection.
func asked(o *wire.Object, text string) *wire.Frame {
	o.Ask("", "the target is told to ask", []byte("assay:req "+o.Addr+" "+text), "res")
	f := o.Party.Link.Expect("", "the target asks", "a req", func(f *wire.Frame) bool {
		return f.Kind() == "req" && f.Obj() == o.Addr && !slices.Contains(o.Asked, f.ID())
	})
	o.Asked = append(o.Asked, f.ID())
	return f
}

func isSendOn(addr string) func(*wire.Frame) bool {
	return func(f *wire.Frame) bool { return f.Kind() == "send" && f.Obj() == addr }
}

// outcomes waits until the target's log shows exactly these outcomes of its own ops on an object, in any order.
func outcomes(p *wire.Party, law, reason, addr string, want ...string) {
	slices.Sort(want)
	p.Eventually(law, reason+": "+strings.Join(want, ", "), addr, func(lines []string) bool {
		var got []string
		for _, l := range lines {
			if rest, ok := strings.CutPrefix(l, "outcome "); ok {
				got = append(got, rest)
			}
		}
		slices.Sort(got)
		return slices.Equal(got, want)
	})
}

func answerCases() []conformance.Case {
	return []conformance.Case{
		peerCase("answer/after-reconnects", "an answer comes on whichever connection there is", suitedef.Laws("SUBSTRATE-ANSWER-001", "SUBSTRATE-RECONNECT-002"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			for n := range 4 {
				a, b := p.Live("session", s.Accepted()), p.Live("session", s.Accepted())
				word := s.Unique("word")
				f := a.Takes("", "a req is acked", a.Make("req", []byte("assay:hold "+word)))
				for range n {
					p.Link.Cut()
					p.Connect()
				}
				b.Ask("SUBSTRATE-RECONNECT-002", "objects outlive the connection", []byte("assay:free "+word), "res")
				p.Link.Answered("SUBSTRATE-ANSWER-001", "an answer is keyed to its id and comes on whichever connection there is", f, "res")
			}
		}),
		peerCase("answer/accept-after-a-reconnect", "an open that was acked on a lost connection is answered on the next", suitedef.Laws("SUBSTRATE-ANSWER-001", "SUBSTRATE-VERB-001"), nil, func(s *wire.T) {
			o := s.Peer().Name("session", s.Accepted())
			f := o.Make("open", nil)
			o.Party.Link.AutoAck = false
			o.Party.Link.Post(f)
			o.Party.Link.Fence()
			o.Party.Link.Cut()
			o.Party.Connect()
			o.Party.Link.Answered("SUBSTRATE-ANSWER-001", "the answer comes on whichever connection there is", f, "accept")
			o.Takes("SUBSTRATE-VERB-001", "and the object is live", o.Make("send", nil))
		}),
		peerCase("answer/restart", "an answer that was queued before a restart of the target comes after it", suitedef.Laws("SUBSTRATE-ANSWER-002"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := manual(s)
			a, b := o.Make("req", []byte("a")), o.Make("req", []byte("b"))
			o.Party.Link.Posts(a, b)
			o.Party.Link.Acked("", "a req is acked", b)
			o.Party.Link.Fence()
			o.Restart()
			o.Party.Link.Answered("SUBSTRATE-ANSWER-002", "answers are durable", a, "res")
			o.Party.Link.Answered("SUBSTRATE-ANSWER-002", "answers are durable", b, "res")
		}),
		peerCase("answer/same-id-as-an-op", "an answer and an op of one id are two things", suitedef.Laws("SUBSTRATE-ANSWER-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			asked := asked(o, "why")
			own := o.Takes("SUBSTRATE-ANSWER-003", "an op has the id of an op of the other side", o.Make("send", []byte("mine")).With("id", asked.ID()))
			o.Takes("SUBSTRATE-ANSWER-003", "and an answer has that id too", o.Answer("res", asked, nil))
			outcomes(o.Party, "SUBSTRATE-ANSWER-003", "an op and an answer with the same id are not treated as duplicates", o.Addr, "req ok")
			s.Equal("SUBSTRATE-ANSWER-003", "an op and an answer with the same id are not treated as duplicates", []string{wire.LogLine(own)}, o.Handed("send"))
		}),
		peerCase("answer/frees-the-op", "an answer without an ack frees the op, and the next one goes out", suitedef.Laws("SUBSTRATE-ANSWER-004"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			l.Fence()
			l.AutoAck = false
			// Ack the answer to the command, but leave the target's req unacked.
			told := o.Make("req", []byte("assay:req "+o.Addr+" why"))
			l.Post(told)
			first := l.Expect("", "the target asks or answers", "a req", isOp)
			asked := first
			if first.Kind() == "res" {
				l.Acks(first)
				asked = l.Expect("", "the target asks", "a req", isOp)
			}
			l.Post(o.Answer("res", asked, []byte("because")))
			more := o.Make("req", []byte("more"))
			l.Post(more)
			for range 2 {
				got := l.Expect("SUBSTRATE-ANSWER-004", "an answer proves that the op was committed: its row is freed, and the next one goes out", "the next op", isOp)
				if got.ID() == more.ID() {
					s.Check(!got.Has("prev"), "SUBSTRATE-ANSWER-004", "what an answer has freed is a predecessor", "no prev", got.String())
					break
				}
				l.Acks(got)
			}
			l.Post(wire.AckOf(asked))
			reconnectManual(o.Party).Never("SUBSTRATE-ANSWER-004", "there is no resend of it", wire.HasID(asked.ID()))
		}),
		peerCase("answer/first-decides", "of two answers the first decides, and both are acked", suitedef.Laws("SUBSTRATE-ANSWER-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			asked := asked(o, "why")
			o.Takes("SUBSTRATE-ANSWER-001", "an answer is acked", o.Answer("res", asked, []byte("yes")))
			o.Takes("SUBSTRATE-ANSWER-001", "a later answer is acked and ignored", o.Answer("err", asked, nil).With("code", "app_error"))
			o.Takes("SUBSTRATE-ANSWER-001", "a later answer is acked and ignored", o.Answer("res", asked, []byte("no")))
			outcomes(o.Party, "SUBSTRATE-ANSWER-001", "one settlement", o.Addr, "req ok")
		}),
		peerCase("answer/replayed", "an answer that comes again settles nothing again", suitedef.Laws("SUBSTRATE-ANSWER-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			answer := o.Answer("end", asked(o, "why"), nil)
			for range 4 {
				o.Takes("SUBSTRATE-ANSWER-001", "an answer that comes again is acked", answer)
			}
			o.Party.Link.Cut()
			o.Party.Connect()
			o.Takes("SUBSTRATE-ANSWER-001", "on another connection too", answer)
			outcomes(o.Party, "SUBSTRATE-ANSWER-001", "one settlement", o.Addr, "req ok")
		}),
		peerCase("answer/orphans", "answers to nothing are acked, refuse nothing and open nothing", suitedef.Laws("SUBSTRATE-ANSWER-005"), nil, func(s *wire.T) {
			o := s.Session()
			for _, kind := range []string{"accept", "res", "end", "reject", "err"} {
				f := o.Make(kind, nil)
				if kind == "reject" || kind == "err" {
					f = f.With("code", "app_error")
				}
				o.Takes("SUBSTRATE-ANSWER-005", "an answer whose id matches nothing is committed and acked", f)
			}
			o.Ask("SUBSTRATE-ANSWER-005", "it changes no object", nil, "res")
		}),
		peerCase("answer/accept-opens-nothing", "an accept that nobody waits for opens no object", suitedef.Laws("SUBSTRATE-ANSWER-005"), nil, func(s *wire.T) {
			p := s.Peer()
			o := p.Name("session", s.Accepted())
			p.Link.Post(o.Make("accept", nil))
			f := o.At("send", 1, nil)
			p.Link.Post(f)
			p.Link.Bounced("SUBSTRATE-ANSWER-005", "no live object appears", f, "no_such_object")
		}),
		peerCase("answer/close-fails-what-waits", "a close rejects what the target still waits for", suitedef.Laws("SUBSTRATE-ANSWER-006"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Session()
			asked := asked(o, "why")
			o.Takes("", "a close is acked", o.Make("close", nil))
			outcomes(o.Party, "SUBSTRATE-ANSWER-006", "each pending call is rejected once with the terminal code", o.Addr, "req closed")
			late := o.Answer("res", asked, nil)
			o.Party.Link.Post(late)
			got := o.Party.Link.Expect("SUBSTRATE-ANSWER-006", "a later answer is an orphan or bounced closed", "ack or err closed", wire.HasID(late.ID()))
			s.Check(got.Kind() == "ack" || got.Bounce() && got.Code() == "closed", "SUBSTRATE-ANSWER-006", "a later answer is an orphan or bounced closed", "ack or err closed", got.String())
		}),
		peerCase("answer/own-open-accepted", "the target opens, and the suite accepts", suitedef.Laws("SUBSTRATE-VERB-001", "SUBSTRATE-OBJ-002"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			o := opening(p, "session")
			o.Takes("SUBSTRATE-VERB-001", "an accept is acked", o.Answer("accept", o.Open, nil))
			outcomes(p, "SUBSTRATE-VERB-001", "accept settles the opener's promise", o.Addr, "open ok")
			o.Ask("SUBSTRATE-OBJ-002", "the object exists on both sides", nil, "res")
			o.Takes("SUBSTRATE-OBJ-002", "who has accepted it takes part in it, and may close it", o.Make("close", nil))
		}),
		peerCase("answer/own-open-rejected", "the target opens, and the suite rejects", suitedef.Laws("SUBSTRATE-VERB-001", "SUBSTRATE-OBJ-001"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			o := opening(p, "queue")
			o.Takes("SUBSTRATE-VERB-001", "a reject is acked", o.Answer("reject", o.Open, nil).With("code", "app_error"))
			outcomes(p, "SUBSTRATE-VERB-001", "reject settles the opener's promise", o.Addr, "open app_error")
			f := o.At("send", o.Seq+1, nil)
			p.Link.Post(f)
			p.Link.Bounced("SUBSTRATE-OBJ-001", "what is rejected is no object", f, "no_such_object")
		}),
	}
}

// opening commands the target to open an object with a fresh name, and returns the object with Open set.
func opening(p *wire.Party, kind string) *wire.Object {
	p.Handed("nothing")
	o := p.Name(kind, p.T.Accepted())
	p.Book.Ask("", "the target is told to open", []byte("assay:open "+kind+" "+o.Addr), "res")
	o.Open = p.Link.Expect("", "the target opens", "an open", func(f *wire.Frame) bool { return f.Kind() == "open" && f.Obj() == o.Addr })
	return o
}
