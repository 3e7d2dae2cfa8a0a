package peer

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func tombstoneCases() []conformance.Case {
	return []conformance.Case{
		peerCase("tombstone/per-id", "after a hundred bounces on a name each fresh op is judged afresh, and the name can be opened",
			suitedef.Laws("SUBSTRATE-TOMBSTONE-001", "SUBSTRATE-TOMBSTONE-002"), nil, func(s *wire.T) {
				o := s.Peer().Name("session", s.Accepted())
				for range 100 {
					f := o.At("send", 1, nil)
					o.Party.Link.Post(f)
					o.Party.Link.Bounced("SUBSTRATE-TOMBSTONE-001", "nothing is recorded against a name: a fresh id is judged afresh", f, "no_such_object")
				}
				o.Opened("SUBSTRATE-TOMBSTONE-002", "an open proceeds after any number of bounces")
				o.Takes("SUBSTRATE-TOMBSTONE-002", "and the object takes ops", o.Make("send", nil))
			}),
		peerCase("tombstone/once-on-each-connection", "a bounced op gets its err once on each connection", suitedef.Laws("SUBSTRATE-TOMBSTONE-003"), nil, func(s *wire.T) {
			o := s.Peer().Name("session", s.Accepted())
			f := o.At("send", 1, nil)
			var first *wire.Frame
			for range 4 {
				l := o.Party.Link
				l.Posts(f, f, f)
				got := l.Bounced("SUBSTRATE-TOMBSTONE-003", "on a later connection the identical err is sent once more", f, "no_such_object")
				if first == nil {
					first = got
				}
				s.Check(wire.SameBytes(first, got), "SUBSTRATE-TOMBSTONE-003", "the err is identical", first.String(), got.String())
				l.Never("SUBSTRATE-TOMBSTONE-003", "a copy on the connection that carried the err is swallowed", wire.HasID(f.ID()))
				l.Cut()
				o.Party.Connect()
			}
		}),
		peerCase("tombstone/never-delivered", "a bounced op is not taken when its object has come to life since", suitedef.Laws("SUBSTRATE-TOMBSTONE-003"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			o := s.Peer().Name("session", s.Accepted())
			f := o.At("send", 2, []byte("too early"))
			o.Party.Link.Post(f)
			o.Party.Link.Bounced("", "a send to an unknown object is bounced", f, "no_such_object")
			o.Opened("", "the object is opened")
			o.Party.Link.Post(f)
			o.Party.Link.Never("SUBSTRATE-TOMBSTONE-003", "a tombstoned op is never committed", wire.HasID(f.ID()))
			o.Party.Link.Cut()
			o.Party.Connect()
			o.Party.Link.Post(f)
			o.Party.Link.Bounced("SUBSTRATE-TOMBSTONE-003", "on a later connection the identical err is sent once more", f, "no_such_object")
			s.Equal("SUBSTRATE-TOMBSTONE-003", "a tombstoned op is never delivered", []string(nil), o.Handed("send"))
		}),
		peerCase("tombstone/other-codes", "ops that were refused for other reasons have tombstones too", suitedef.Laws("SUBSTRATE-TOMBSTONE-003"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			for code, f := range map[string]*wire.Frame{
				"kind_mismatch": o.At("send", o.Seq+1, nil).With("objKind", "queue"), "out_of_seq": o.At("send", o.Seq+100, nil),
				"unsupported": o.At("chunk", o.Seq+1, nil),
			} {
				l.Posts(f, f, f)
				l.Bounced("SUBSTRATE-TOMBSTONE-003", "a refused op gets one err per connection", f, code)
				l.Never("SUBSTRATE-TOMBSTONE-003", "a copy on the connection that carried the err is swallowed", wire.HasID(f.ID()))
			}
		}),
		peerCase("tombstone/restart", "a restart of the target forgets tombstones: the op is judged afresh", suitedef.Laws("SUBSTRATE-TOMBSTONE-004"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			told, o := p.Live("session", s.Accepted()), p.Name("session", s.Accepted())
			f := o.At("send", 2, []byte("again"))
			p.Link.Post(f)
			p.Link.Bounced("", "a send to an unknown object is bounced", f, "no_such_object")
			o.Opened("", "the object is opened")
			told.Restart()
			p.Book = nil
			o.Seq = 2
			o.Takes("SUBSTRATE-TOMBSTONE-004", "tombstones are volatile: the op is judged afresh", f)
			s.Equal("SUBSTRATE-TOMBSTONE-004", "and is handed over", []string{wire.LogLine(f)}, o.Handed("send"))
		}),
		peerCase("tombstone/capacity", "of 4097 bounced ops the oldest is forgotten, and the others are not", suitedef.Laws("SUBSTRATE-TOMBSTONE-004"), nil, func(s *wire.T) {
			o := s.Peer().Name("session", s.Accepted())
			l := o.Party.Link
			var all []*wire.Frame
			for range 4097 {
				all = append(all, o.At("send", 1, nil))
			}
			for part := range slices.Chunk(all, 512) {
				l.Posts(part...)
				for _, f := range part {
					l.Bounced("SUBSTRATE-TOMBSTONE-004", "each op is bounced", f, "no_such_object")
				}
			}
			// Never sends a fence frame, whose bounce would evict another tombstone, so send both frames before calling Never.
			l.Posts(all[1], all[0])
			l.Bounced("SUBSTRATE-TOMBSTONE-004", "the oldest is evicted first", all[0], "no_such_object")
			l.Never("SUBSTRATE-TOMBSTONE-004", "4096 tombstones are kept", wire.HasID(all[1].ID()))
		}),
	}
}

func bounceCases() []conformance.Case {
	out := []conformance.Case{
		peerCase("bounce/closed", "the code tells a closed object from one that never was", suitedef.Laws("SUBSTRATE-BOUNCE-005"), nil, func(s *wire.T) {
			o := s.Session()
			o.Takes("", "a close is acked", o.Make("close", nil))
			f, g := o.At("send", o.Seq+1, nil), o.At("send", 1, nil).With("obj", s.Unique("nobody"))
			o.Party.Link.Posts(f, g)
			o.Party.Link.Bounced("SUBSTRATE-BOUNCE-005", "the code is closed while there is a closed record", f, "closed")
			o.Party.Link.Bounced("SUBSTRATE-BOUNCE-005", "and no_such_object otherwise", g, "no_such_object")
		}),
		peerCase("bounce/moves-nothing", "bounces move no frontier and take no seq, in either direction", suitedef.Laws("SUBSTRATE-BOUNCE-003"), nil, func(s *wire.T) {
			o := s.Session()
			for n := range 5 {
				f := o.At("send", o.Seq+1, nil).With("objKind", "queue")
				o.Party.Link.Post(f)
				o.Party.Link.Bounced("SUBSTRATE-BOUNCE-003", "a bounce has no seq and no receipt", f, "kind_mismatch")
				got := o.Ask("SUBSTRATE-BOUNCE-003", "the next op has the seq of what was bounced", nil, "res")
				s.Equal("SUBSTRATE-BOUNCE-003", "a bounce takes no seq of the target's", n+2, got.Seq())
			}
		}),
		peerCase("bounce/is-not-repeated", "a bounce that is not acked is not sent again", suitedef.Laws("SUBSTRATE-BOUNCE-003"), nil, func(s *wire.T) {
			o := s.Peer().Name("session", s.Accepted())
			f := o.At("send", 1, nil)
			o.Party.Link.Post(f)
			o.Party.Link.Bounced("", "a send to an unknown object is bounced", f, "no_such_object")
			o.Party.Link.Cut()
			o.Party.Connect().Never("SUBSTRATE-BOUNCE-003", "a bounce is not stored and not retried", wire.HasID(f.ID()))
		}),
		peerCase("bounce/control-frames", "control frames that lead nowhere are dropped", suitedef.Laws("SUBSTRATE-BOUNCE-003"), nil, func(s *wire.T) {
			p := s.Peer()
			id := s.Unique("i")
			for _, f := range []*wire.Frame{
				wire.NewFrame("kind", "ack", "obj", "nobody", "objKind", "session", "id", id, "receipt", s.Octets(4)), wire.NewFrame("kind", "ack", "id", id),
				wire.NewFrame("kind", "resync", "obj", "nobody", "objKind", "session", "fromSeq", 1),
				wire.NewFrame("kind", "establish_ok", "obj", "nobody", "objKind", "stream", "id", id, "label", 1), wire.NewFrame("kind", "establish_ok", "id", id),
				wire.NewFrame("kind", "establish_fail", "obj", "nobody", "objKind", "stream", "id", id, "code", "closed"),
				wire.NewFrame("kind", "establish_fail", "obj", "nobody", "objKind", "stream", "id", id),
			} {
				p.Link.Posts(f, f)
			}
			p.Link.Never("SUBSTRATE-BOUNCE-003", "ack, resync, establish_ok and establish_fail are never bounced", func(*wire.Frame) bool { return true })
		}),
		peerCase("bounce/control-frames-make-no-tombstone", "a control frame makes no tombstone of the id in it", suitedef.Laws("SUBSTRATE-BOUNCE-003", "SUBSTRATE-TOMBSTONE-004"), nil, func(s *wire.T) {
			o := s.Session()
			f := o.Make("send", nil)
			for _, kind := range []string{"ack", "establish_fail", "err"} {
				o.Party.Link.Post(wire.NewFrame("kind", kind, "obj", "nobody", "objKind", "session", "id", f.ID(), "receipt", []byte{1}, "code", "closed"))
			}
			o.Party.Link.Fence()
			o.Takes("SUBSTRATE-TOMBSTONE-004", "acks and errs create no tombstone", f)
		}),
		peerCase("bounce/durable-err-for-nobody", "an err answer for an object that is not there is acked, and nothing else", suitedef.Laws("SUBSTRATE-BOUNCE-004"), nil, func(s *wire.T) {
			p := s.Peer()
			o := p.Name("session", s.Accepted())
			f := o.Make("err", nil).With("code", "app_error")
			for range 3 {
				o.Takes("SUBSTRATE-BOUNCE-004", "an unroutable durable err is acked, so that the answerer's row is freed", f)
			}
			p.Link.Never("SUBSTRATE-BOUNCE-004", "and not answered", wire.HasID(f.ID()))
		}),
		peerCase("bounce/durable-err-for-a-dead-object", "an err answer for an object that is closed is acked", suitedef.Laws("SUBSTRATE-BOUNCE-004"), nil, func(s *wire.T) {
			o := s.Session()
			o.Takes("", "a close is acked", o.Make("close", nil))
			for _, code := range []string{"app_error", "closed", "object_failed", "busy"} {
				o.Takes("SUBSTRATE-BOUNCE-004", "an unroutable durable err is acked", o.Make("err", nil).With("code", code))
			}
			o.Opened("SUBSTRATE-BOUNCE-004", "and the name can be opened again")
		}),
		peerCase("bounce/err-begets-no-err", "no err that the suite sends is answered with an err", suitedef.Laws("SUBSTRATE-BOUNCE-002"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			for _, code := range []string{"closed", "app_error", "busy", "never_heard_of_it", "Not A Code", ""} {
				for _, obj := range []string{s.Unique("nobody"), "Bad", "a@b", "", o.Addr} {
					bounce := wire.NewFrame("kind", "err", "obj", obj, "objKind", "session", "id", s.Unique("i"), "code", code)
					l.Posts(bounce, bounce, bounce.Without("obj"), bounce.Without("objKind"), bounce.With("objKind", "state"), bounce.With("seq", 7), bounce.With("receipt", []byte{1}),
						bounce.Without("id"), bounce.With("id", "no id"))
				}
				if code != "" && code != "closed" {
					l.Post(o.At("err", 1, nil).With("obj", s.Unique("nobody")).With("code", code))
				}
			}
			l.Never("SUBSTRATE-BOUNCE-002", "a received err is never answered with an err", func(f *wire.Frame) bool { return f.Kind() == "err" })
			o.Takes("SUBSTRATE-BOUNCE-002", "and the object lives on", o.Make("send", nil))
		}),
		peerCase("bounce/by-a-second-id", "each op of a name that is not there is bounced once", suitedef.Laws("SUBSTRATE-BOUNCE-001"), nil, func(s *wire.T) {
			o := s.Peer().Name("session", s.Accepted())
			for range 5 {
				f := o.At("send", 1, nil)
				o.Party.Link.Posts(slices.Repeat([]*wire.Frame{f}, 5)...)
				o.Party.Link.Bounced("SUBSTRATE-BOUNCE-001", "one err for each op id", f, "no_such_object")
				o.Party.Link.Never("SUBSTRATE-BOUNCE-001", "exactly one", wire.HasID(f.ID()))
			}
		}),
	}
	for _, kind := range []string{"send", "req", "close"} {
		out = append(out, peerCase("bounce/unknown-object-"+kind, "a "+kind+" for what is not there yields one err no_such_object", suitedef.Laws("SUBSTRATE-BOUNCE-001", "SUBSTRATE-BOUNCE-005"), nil, func(s *wire.T) {
			for _, objKind := range []string{"session", "queue"} {
				o := s.Peer().Name(objKind, s.Accepted())
				f := o.At(kind, 1, nil)
				o.Party.Link.Posts(slices.Repeat([]*wire.Frame{f}, 5)...)
				got := o.Party.Link.Bounced("SUBSTRATE-BOUNCE-005", "the receiver does not have the object", f, "no_such_object")
				s.Check(!got.Has("obj") || got.Obj() == o.Addr, "SUBSTRATE-BOUNCE-001", "the err names the object, if any", o.Addr, got.String())
				o.Party.Link.Never("SUBSTRATE-BOUNCE-001", "exactly one err, without an ack", wire.HasID(f.ID()))
			}
		}))
	}
	return out
}
