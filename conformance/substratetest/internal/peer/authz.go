package peer

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func authzCases() []conformance.Case { return slices.Concat(authzVerbCases(), authzLiveCases()) }

func authzVerbCases() []conformance.Case {
	const noTrace = "a denied op leaves no trace and says nothing of the object"
	var out []conformance.Case
	for _, kind := range []string{"open", "close", "send", "req", "chunk", "accept", "reject", "res", "end"} {
		out = append(out, peerCase("authz/"+kind, "a denied "+kind+" gets one err unauthorized, once on each connection",
			suitedef.Laws("SUBSTRATE-AUTHZ-002", "SUBSTRATE-AUTHZ-003", "SUBSTRATE-AUTHZ-004", "SUBSTRATE-AUTHZ-008"), suitedef.Needs(wire.Denials), func(s *wire.T) {
				o := s.Peer().Name("session", s.PeerProfile().Denied)
				f := o.At(kind, 1, nil)
				if kind == "reject" {
					f = f.With("code", "refused")
				}
				for range 2 {
					l := o.Party.Link
					l.Posts(f, f, f)
					l.Bounced("SUBSTRATE-AUTHZ-008", kind+" is offered to the gate, whose denial is told", f, "unauthorized")
					l.Never("SUBSTRATE-AUTHZ-004", "one err for each op id and connection", wire.HasID(f.ID()))
					l.Cut()
					o.Party.Connect()
				}
				for _, g := range []*wire.Frame{o.At(kind, 500, nil), o.At(kind, 1, nil).With("objKind", "queue")} {
					if kind == "reject" {
						g = g.With("code", "refused")
					}
					o.Party.Link.Post(g)
					o.Party.Link.Bounced("SUBSTRATE-AUTHZ-002", "the gate comes before the object and the sequencer: the same reply whatever the seq", g, "unauthorized")
				}
				other := o.Party.Live("session", s.Accepted())
				other.Takes("SUBSTRATE-AUTHZ-003", noTrace, other.Make("send", nil))
			}))
	}
	return append(out,
		peerCase("authz/opens-nothing", "a denied open opens nothing", suitedef.Laws("SUBSTRATE-AUTHZ-003"), suitedef.Needs(wire.Denials, wire.Commands), func(s *wire.T) {
			o := s.Peer().Name("session", s.PeerProfile().Denied)
			for range 3 {
				f := o.Make("open", nil).With("cap", s.Octets(10))
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-AUTHZ-003", noTrace, f, "unauthorized")
			}
			s.Equal("SUBSTRATE-AUTHZ-003", "the application hears of nothing", []string(nil), o.Party.Handed(o.Addr))
		}),
		peerCase("authz/establish", "a denied establish fails with unauthorized, a hundred times", suitedef.Laws("SUBSTRATE-AUTHZ-009"), suitedef.Needs(wire.Denials), func(s *wire.T) {
			o := s.Peer().Name("stream", s.PeerProfile().Denied)
			for range 100 {
				f := wire.NewFrame("kind", "establish", "obj", o.Addr, "objKind", "stream", "id", s.Unique("i"))
				o.Party.Link.Post(f)
				got := o.Party.Link.Expect("SUBSTRATE-AUTHZ-009", "a stream is no way around the gate", "establish_fail unauthorized", wire.HasID(f.ID()))
				s.Check(got.Kind() == "establish_fail" && got.Code() == "unauthorized" && !got.Has("label"), "SUBSTRATE-AUTHZ-009", "a stream is no way around the gate", "establish_fail unauthorized", got.String())
			}
		}),
		peerCase("authz/stream-is-no-way-around", "objKind stream on an op does not pass the gate", suitedef.Laws("SUBSTRATE-AUTHZ-009", "SUBSTRATE-VERB-006"), suitedef.Needs(wire.Denials), func(s *wire.T) {
			o := s.Peer().Name("stream", s.PeerProfile().Denied)
			for _, kind := range []string{"open", "send"} {
				f := o.At(kind, 1, nil)
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-VERB-006", "an objKind that is none of a kind is refused before the gate", f, "unsupported")
			}
			s.Check(o.Party.Link.Open(), "SUBSTRATE-AUTHZ-009", "the connection is served", "open", o.Party.Link.Heard())
		}),
		peerCase("authz/not-offered", "ack, err and gap-repair resync are not offered to the gate", suitedef.Laws("SUBSTRATE-AUTHZ-008"), suitedef.Needs(wire.Denials), func(s *wire.T) {
			o := s.Peer().Name("session", s.PeerProfile().Denied)
			l := o.Party.Link
			l.Posts(wire.AckOf(o.At("send", 1, nil)), wire.BounceOf(o.At("send", 1, nil), "closed"), wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind, "fromSeq", 1))
			l.Never("SUBSTRATE-AUTHZ-008", "ack, err and gap-repair resync are not offered to the gate", func(f *wire.Frame) bool { return f.Kind() == "err" })
			o.Takes("SUBSTRATE-AUTHZ-008", "a durable err is not offered either: it is acked", o.At("err", 1, nil).With("code", "app_error"))
		}),
		peerCase("authz/after-validation", "what is malformed is told so although the gate would deny it", suitedef.Laws("SUBSTRATE-AUTHZ-002", "SUBSTRATE-VERB-006"), suitedef.Needs(wire.Denials), func(s *wire.T) {
			o := s.Peer().Name("session", s.PeerProfile().Denied)
			for code, f := range map[string]*wire.Frame{
				"bad_verb": o.At("propose", 1, nil), "routing_not_supported": o.At("send", 1, nil).With("obj", o.Addr+"@x"),
				"bad_address": o.At("send", 1, nil).With("obj", o.Addr+" "), "bad_frame": o.At("send", 1, nil).Without("seq"),
			} {
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-AUTHZ-002", "the gate comes after address and verb validation", f, code)
			}
		}),
		peerCase("authz/connection-lives", "denials leave the connection and other ops alone", suitedef.Laws("SUBSTRATE-AUTHZ-003"), suitedef.Needs(wire.Denials), func(s *wire.T) {
			o := s.Session()
			denied := o.Party.Name("session", s.PeerProfile().Denied)
			for range 20 {
				f := denied.At("send", 1, nil)
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-AUTHZ-003", "a denial is told", f, "unauthorized")
				o.Takes("SUBSTRATE-AUTHZ-003", "and other ops go on", o.Make("send", nil))
			}
		}),
	)
}

// authzLiveCases change the authorization policy for a live object.
func authzLiveCases() []conformance.Case {
	// switched returns a live object, and a function that commands the target to deny or allow it.
	switched := func(s *wire.T) (*wire.Object, func(verb string)) {
		o := s.Session()
		told := o.Party.Live("session", s.Accepted())
		return o, func(verb string) {
			told.Ask("", "the target accepts the command that changes its authorization policy", []byte("assay:"+verb+" "+o.Addr), "res")
		}
	}
	return []conformance.Case{
		peerCase("authz/live-object", "denied ops on a live object change nothing, wherever their seqs are", suitedef.Laws("SUBSTRATE-AUTHZ-003", "SUBSTRATE-AUTHZ-002"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, tell := switched(s)
			first := o.Send("before")
			tell("deny")
			var denied []*wire.Frame
			for _, seq := range []uint64{o.Seq + 1, 1, o.Seq + 5, o.Seq + 500} {
				f := o.At("send", seq, []byte("denied"))
				denied = append(denied, f)
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-AUTHZ-002", "the gate comes before the sequencer: the same reply in, above and below the frontier", f, "unauthorized")
			}
			tell("allow")
			next := o.Takes("SUBSTRATE-AUTHZ-003", "the frontier has not moved", o.Make("send", []byte("after")))
			s.Equal("SUBSTRATE-AUTHZ-003", "denied ops are not handed over", []string{wire.LogLine(first), wire.LogLine(next)}, o.Handed("send"))
			for _, f := range denied {
				o.Party.Link.Post(f)
				o.Party.Link.Never("SUBSTRATE-AUTHZ-003", "a denied op has no row in the ledger that would have it acked", wire.HasID(f.ID()))
			}
		}),
		peerCase("authz/denied-close", "a denied close closes nothing", suitedef.Laws("SUBSTRATE-AUTHZ-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, tell := switched(s)
			tell("deny")
			f := o.At("close", o.Seq+1, nil)
			o.Party.Link.Post(f)
			o.Party.Link.Bounced("SUBSTRATE-AUTHZ-003", "a denied close is told so", f, "unauthorized")
			tell("allow")
			o.Ask("SUBSTRATE-AUTHZ-003", "the object lives on", nil, "res")
		}),
		peerCase("authz/denial-beats-dedupe", "an op that was taken is denied when it comes again and the gate has changed its mind", suitedef.Laws("SUBSTRATE-AUTHZ-012", "SUBSTRATE-DEDUPE-004"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o, tell := switched(s)
			f := o.Send("once")
			tell("deny")
			o.Party.Link.Post(f)
			o.Party.Link.Bounced("SUBSTRATE-AUTHZ-012", "the redelivery is denied, not acked again", f, "unauthorized")
			tell("allow")
			o.Takes("SUBSTRATE-DEDUPE-004", "the ledger is asked before the tombstone of the denial: what was taken is acked once it is allowed again", f)
			s.Equal("SUBSTRATE-AUTHZ-012", "the op is delivered exactly once although a copy was denied", []string{wire.LogLine(f)}, o.Handed("send"))
		}),
		peerCase("authz/cap", "the token of an open reaches the target as it is", suitedef.Laws("SUBSTRATE-AUTHZ-010"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			for _, token := range [][]byte{nil, {}, {0}, s.Octets(32), s.Octets(4096), []byte(`{"scope":"*"}`)} {
				o := p.Name("session", s.Accepted())
				f := o.Make("open", nil)
				if token != nil {
					f = f.With("cap", token)
				}
				o.Takes("", "an open is acked", f)
				p.Link.Answered("", "an open is accepted", f, "accept")
				s.Equal("SUBSTRATE-AUTHZ-010", "the token is ferried and never parsed", []string{wire.LogLine(f.Carrying(token))}, o.Handed("open"))
			}
		}),
	}
}
