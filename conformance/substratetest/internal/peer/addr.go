package peer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

const goodAddress = "abcdefghijklmnopqrstuvwxyz0123456789._/-"

func addrCases() []conformance.Case {
	out := []conformance.Case{
		peerCase("addr/octets", "of the octets below 128 each is valid or not in an address, as the charset says",
			suitedef.Laws("SUBSTRATE-ADDR-001", "SUBSTRATE-ADDR-002"), nil, func(s *wire.T) {
				l := s.Peer().Link
				for c := range 128 {
					code, law := "bad_address", "SUBSTRATE-ADDR-001"
					switch {
					case strings.ContainsRune(goodAddress, rune(c)):
						code = "no_such_object"
					case c == '@':
						code, law = "routing_not_supported", "SUBSTRATE-ADDR-002"
					}
					f := sendTo(s, string(rune(c)))
					l.Post(f)
					l.Bounced(law, fmt.Sprintf("the octet %#x in an address", c), f, code)
				}
			}),
		peerCase("addr/lengths", "an address has 1 to 128 octets", suitedef.Laws("SUBSTRATE-ADDR-001"), nil, func(s *wire.T) {
			l := s.Peer().Link
			for n, code := range map[int]string{0: "bad_address", 1: "no_such_object", 127: "no_such_object", 128: "no_such_object", 129: "bad_address", 4000: "bad_address"} {
				f := sendTo(s, strings.Repeat("a", n))
				l.Post(f)
				l.Bounced("SUBSTRATE-ADDR-001", fmt.Sprintf("an address of %d octets", n), f, code)
			}
		}),
		peerCase("addr/whole-token", "the whole address has to be valid", suitedef.Laws("SUBSTRATE-ADDR-001"), nil, func(s *wire.T) {
			l := s.Peer().Link
			for _, addr := range []string{"a\n", "\na", "a b", "a\x00", "Abc", "abC", "ä", "aä", "日本", "a\u0301", "a:b", "a*", "a#", "a+"} {
				f := sendTo(s, addr)
				l.Post(f)
				l.Bounced("SUBSTRATE-ADDR-001", fmt.Sprintf("the address %q", addr), f, "bad_address")
			}
		}),
		peerCase("addr/longest", "an object whose address has 128 octets can be opened", suitedef.Laws("SUBSTRATE-ADDR-001"), nil, func(s *wire.T) {
			p := s.Peer()
			o := p.Name("session", s.Accepted())
			o.Addr += strings.Repeat("/._-", 32)[:128-len(o.Addr)]
			o.Opened("SUBSTRATE-ADDR-001", "an address of 128 octets is valid")
			o.Takes("SUBSTRATE-ADDR-001", "an address of 128 octets is valid", o.Make("send", nil))
		}),
		peerCase("addr/near-misses", "addresses that nearly match are different objects", suitedef.Laws("SUBSTRATE-ADDR-004"), suitedef.Needs(wire.Commands), func(s *wire.T) {
			p := s.Peer()
			base := p.Name("session", s.Accepted())
			const reason = "addresses are matched octet by octet and never parsed"
			var all []*wire.Object
			for _, suffix := range []string{"", "/", "/b", "//b", "/b/", "/.", "/../b", ".", "-"} {
				o := &wire.Object{Party: p, Addr: base.Addr + suffix, Kind: "session"}
				all = append(all, o)
				o.Opened("SUBSTRATE-ADDR-004", reason)
			}
			var want, got [][]string
			for _, o := range all {
				want = append(want, []string{wire.LogLine(o.Send(o.Addr[len(base.Addr):] + " only"))})
			}
			for _, o := range all {
				got = append(got, o.Handed("send"))
			}
			s.Equal("SUBSTRATE-ADDR-004", reason, want, got)
		}),
		peerCase("addr/close-of-a-near-miss", "closing an object leaves those with longer names alone", suitedef.Laws("SUBSTRATE-ADDR-004"), nil, func(s *wire.T) {
			p := s.Peer()
			a := p.Live("session", s.Accepted())
			b := &wire.Object{Party: p, Addr: a.Addr + "/b", Kind: "session"}
			b.Opened("SUBSTRATE-ADDR-004", "a longer name is another object")
			a.Takes("", "a close is acked", a.Make("close", nil))
			b.Takes("SUBSTRATE-ADDR-004", "there is no parent", b.Make("send", nil))
		}),
		peerCase("addr/kind-is-not-in-the-name", "the kind of an object is that of the envelope, whatever it is called", suitedef.Laws("SUBSTRATE-ADDR-005"), nil, func(s *wire.T) {
			p := s.Peer()
			a, b := p.Name("session", s.Accepted()), p.Name("queue", s.Accepted())
			a.Addr, b.Addr = a.Addr+"/queue", b.Addr+"/session"
			const reason = "objKind comes from the envelope, never from the name"
			a.Opened("SUBSTRATE-ADDR-005", reason)
			b.Opened("SUBSTRATE-ADDR-005", reason)
			a.Ask("SUBSTRATE-ADDR-005", reason, []byte("q"), "res")
			f := b.At("req", b.Seq+1, nil)
			p.Link.Post(f)
			p.Link.Bounced("SUBSTRATE-ADDR-005", reason, f, "unsupported")
		}),
		peerCase("addr/opens-nothing", "an open of a bad address opens nothing and moves nothing", suitedef.Laws("SUBSTRATE-ADDR-002", "SUBSTRATE-ADDR-003"), nil, func(s *wire.T) {
			o := s.Session()
			l := o.Party.Link
			for code, addr := range map[string]string{"routing_not_supported": o.Addr + "@host", "bad_address": o.Addr + "!"} {
				law := map[string]string{"routing_not_supported": "SUBSTRATE-ADDR-002", "bad_address": "SUBSTRATE-ADDR-003"}[code]
				f := o.At("open", 1, nil).With("obj", addr)
				l.Posts(f, f)
				l.Bounced(law, "an open of a bad address is refused once", f, code)
				l.Never(law, "an open of a bad address is refused once", wire.HasID(f.ID()))
			}
			o.Takes("SUBSTRATE-ADDR-003", "the frontier has not moved", o.Make("send", nil))
		}),
	}
	for _, addr := range []struct{ name, text string }{
		{"between", "a@b"},
		{"alone", "@"},
		{"too-long", strings.Repeat("a", 150) + "@" + strings.Repeat("b", 49)},
		{"upper-case", "A@b"},
		{"twice", "a@@b"},
		{"with-spaces", " @ "},
		{"not-ascii", "ä@b"},
	} {
		out = append(out, peerCase("addr/at-"+addr.name, "an @ in an address is routing_not_supported: "+addr.name, suitedef.Laws("SUBSTRATE-ADDR-002", "SUBSTRATE-ADDR-003"), nil, func(s *wire.T) {
			l := s.Peer().Link
			f := sendTo(s, addr.text)
			l.Post(f)
			got := l.Bounced("SUBSTRATE-ADDR-002", "an @ in an address decides, whatever else is wrong with it", f, "routing_not_supported")
			s.Check(!got.Has("obj") && !got.Has("objKind"), "SUBSTRATE-ADDR-003", "the err does not echo an invalid address", "no obj and no objKind", got.String())
		}))
	}
	for _, kind := range []string{"open", "close", "send", "req", "accept", "reject", "res", "end"} {
		out = append(out, peerCase("addr/bad-in-"+kind, "a bad address in "+kind+" is refused and not echoed", suitedef.Laws("SUBSTRATE-ADDR-003", "SUBSTRATE-BOUNCE-001"), nil, func(s *wire.T) {
			l := s.Peer().Link
			f := sendTo(s, "Bad Address").With("kind", kind)
			if kind == "reject" {
				f = f.With("code", "refused")
			}
			l.Posts(slices.Repeat([]*wire.Frame{f}, 3)...)
			got := l.Bounced("SUBSTRATE-ADDR-003", "a bad address is refused", f, "bad_address")
			s.Check(!got.Has("obj") && !got.Has("objKind"), "SUBSTRATE-ADDR-003", "the err does not echo an invalid address", "no obj and no objKind", got.String())
			l.Never("SUBSTRATE-BOUNCE-001", "an op with a bad address yields one err on a connection", wire.HasID(f.ID()))
		}))
	}
	return out
}

// sendTo returns a send to an address.
func sendTo(s *wire.T, addr string) *wire.Frame {
	return (&wire.Object{Party: &wire.Party{T: s}, Addr: addr, Kind: "session"}).At("send", 1, nil)
}
