package peer

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// proving runs the handshake of a new simulated peer up to the point where that peer must send its proof.
func proving(s *wire.T) *wire.Link {
	l := offering(s, func(wire.Fields) {})
	l.Chosen("", "a hello is answered")
	l.Challenges("", "a challenge is answered")
	return l
}

// refusedWith sends a proof and expects the target to close with 4003. A proof of the wrong size is also malformed, and no law says which
// check comes first, so 4002 is accepted for it too.
func refusedWith(l *wire.Link, law, reason string, proof []byte) {
	l.Say(wire.Fields{"t": "proof", "proof": proof})
	codes := []int{4003}
	if len(proof) != sha256.Size {
		codes = append(codes, 4002)
	}
	l.Ends(law, reason, codes...)
	l.T.Check(len(l.Socket.In) == 0, law, "the target is not ready", "a close and nothing else", fmt.Sprintf("%d messages", len(l.Socket.In)))
}

func authCases() []conformance.Case {
	wrong := func(name, title string, laws []string, proof func(s *wire.T, l *wire.Link) []byte) conformance.Case {
		return peerCase("auth/"+name, title+" is refused", laws, suitedef.Needs(wire.Keys), func(s *wire.T) {
			l := proving(s)
			refusedWith(l, laws[0], title+" is refused", proof(s, l))
		})
	}
	out := []conformance.Case{
		peerCase("auth/mutual", "both sides prove that they have the key, and the connection is served", suitedef.Laws("SUBSTRATE-AUTH-004", "SUBSTRATE-AUTH-006", "SUBSTRATE-AUTH-007"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			l := s.Party().Dial()
			l.Hello(l.Offer())
			l.Chosen("SUBSTRATE-AUTH-007", "hello, hello_ok, challenge, response, proof, ready, ready")
			l.Challenges("SUBSTRATE-AUTH-006", "the listener's proof is the HMAC over role, transcript and both challenges")
			l.Say(wire.Fields{"t": "proof", "proof": l.Handshake.Proof(l.Party.Key, "dialer")})
			l.Hears("SUBSTRATE-AUTH-004", "a right proof is taken", "ready")
			l.Say(wire.Fields{"t": "ready"})
			l.BecomeReady()
			l.Up("SUBSTRATE-AUTH-004", "and the connection is served")
		}),
		wrong("wrong-key", "a proof with another key", suitedef.Laws("SUBSTRATE-AUTH-004"), func(s *wire.T, l *wire.Link) []byte { return l.Handshake.Proof(s.Octets(32), "dialer") }),
		wrong("key-of-zeros", "a proof with a key of zeros", suitedef.Laws("SUBSTRATE-AUTH-004"), func(_ *wire.T, l *wire.Link) []byte { return l.Handshake.Proof(make([]byte, 32), "dialer") }),
		wrong("empty-proof", "an empty proof", suitedef.Laws("SUBSTRATE-AUTH-004"), func(*wire.T, *wire.Link) []byte { return []byte{} }),
		wrong("short-proof", "the beginning of the right proof", suitedef.Laws("SUBSTRATE-AUTH-004"), func(_ *wire.T, l *wire.Link) []byte { return l.Handshake.Proof(l.Party.Key, "dialer")[:31] }),
		wrong("long-proof", "the right proof and an octet more", suitedef.Laws("SUBSTRATE-AUTH-004"), func(_ *wire.T, l *wire.Link) []byte {
			return append(l.Handshake.Proof(l.Party.Key, "dialer"), 0)
		}),
		wrong("reflected-proof", "the listener's own proof", suitedef.Laws("SUBSTRATE-AUTH-005"), func(_ *wire.T, l *wire.Link) []byte { return l.Handshake.Proof(l.Party.Key, "listener") }),
		wrong("proof-of-no-role", "a proof that names me", suitedef.Laws("SUBSTRATE-AUTH-005"), func(_ *wire.T, l *wire.Link) []byte { return l.Handshake.Proof(l.Party.Key, "me") }),
		wrong("swapped-challenges", "a proof over the challenges in the other order", suitedef.Laws("SUBSTRATE-AUTH-006"), func(_ *wire.T, l *wire.Link) []byte {
			g := l.Handshake
			g.Mine, g.Theirs = g.Theirs, g.Mine
			return g.Proof(l.Party.Key, "dialer")
		}),
		wrong("plain-hash", "a proof without the key", suitedef.Laws("SUBSTRATE-AUTH-006"), func(_ *wire.T, l *wire.Link) []byte { return l.Handshake.TranscriptHash }),
		peerCase("auth/any-bit", "a proof with any one bit changed is refused", suitedef.Laws("SUBSTRATE-AUTH-006"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			for _, bit := range []int{0, 7, 100, 128, 255} {
				l := proving(s)
				proof := l.Handshake.Proof(l.Party.Key, "dialer")
				proof[bit/8] ^= 1 << (bit % 8)
				refusedWith(l, "SUBSTRATE-AUTH-006", fmt.Sprintf("a proof whose bit %d is changed is refused", bit), proof)
			}
		}),
		peerCase("auth/replayed-proof", "a proof of an earlier connection is refused", suitedef.Laws("SUBSTRATE-AUTH-007", "SUBSTRATE-AUTH-005"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			p := s.Party()
			first := p.Dial()
			first.Greet("", "the connection becomes ready")
			old := first.Handshake.Proof(p.Key, "dialer")
			l := p.Dial()
			l.Hello(first.Handshake.Offered)
			l.Chosen("", "a hello is answered")
			l.Handshake.Mine = first.Handshake.Mine
			l.Say(wire.Fields{"t": "challenge", "c": l.Handshake.Mine})
			response := l.Hears("", "a challenge is answered", "response", "c", "proof")
			theirs, _ := response["c"].([]byte)
			s.Check(!bytes.Equal(theirs, first.Handshake.Theirs), "SUBSTRATE-AUTH-007", "challenges are fresh for each attempt", "a new challenge", wire.ShortHex(theirs))
			refusedWith(l, "SUBSTRATE-AUTH-005", "a proof is accepted on the connection whose transcript it covers alone", old)
		}),
		peerCase("auth/challenge-sizes", "a challenge that has not 32 octets ends the handshake", suitedef.Laws("SUBSTRATE-AUTH-007"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			for _, n := range []int{0, 31, 33, 64} {
				l := offering(s, func(wire.Fields) {})
				l.Chosen("", "a hello is answered")
				l.Say(wire.Fields{"t": "challenge", "c": make([]byte, n)})
				l.Ends("SUBSTRATE-AUTH-007", fmt.Sprintf("a challenge of %d octets", n), 4002, 4003)
			}
		}),
		peerCase("auth/proof-first", "a proof without a challenge ends the handshake", suitedef.Laws("SUBSTRATE-AUTH-007"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			l := offering(s, func(wire.Fields) {})
			l.Chosen("", "a hello is answered")
			l.Handshake.Mine, l.Handshake.Theirs = make([]byte, 32), make([]byte, 32)
			l.Say(wire.Fields{"t": "proof", "proof": l.Handshake.Proof(l.Party.Key, "dialer")})
			l.Ends("SUBSTRATE-AUTH-007", "the messages come in their order", 4002, 4003, 4004)
		}),
		peerCase("auth/stranger", "a peer that nobody knows sees what one with the wrong key sees", suitedef.Laws("SUBSTRATE-AUTH-007", "SUBSTRATE-AUTH-008"), suitedef.Needs(wire.Keys, wire.Stranger), func(s *wire.T) {
			known, stranger := s.Party(), s.Party()
			stranger.ID = wire.FillName(s.PeerProfile().Stranger, s.Unique("p"))
			var views []string
			for _, p := range []*wire.Party{known, stranger} {
				l := p.Dial()
				l.Hello(l.Offer())
				l.Chosen("SUBSTRATE-AUTH-007", "an unknown peer and a wrong key look the same")
				l.Say(wire.Fields{"t": "challenge", "c": s.Octets(32)})
				l.Hears("SUBSTRATE-AUTH-007", "an unknown peer and a wrong key look the same", "response", "c", "proof")
				l.Say(wire.Fields{"t": "proof", "proof": s.Octets(32)})
				l.Ends("SUBSTRATE-AUTH-007", "an unknown peer and a wrong key get the same close code", 4003)
				var sizes []int
				for _, m := range l.Handshake.Raw {
					sizes = append(sizes, len(m))
				}
				views = append(views, fmt.Sprint(sizes, l.Socket.Code))
			}
			s.Equal("SUBSTRATE-AUTH-007", "an unknown peer and a wrong key look the same", views[0], views[1])
			l := stranger.Dial()
			l.Hello(l.Offer())
			l.Chosen("", "a hello is answered")
			l.Handshake.Mine = s.Octets(32)
			l.Say(wire.Fields{"t": "challenge", "c": l.Handshake.Mine})
			response := l.Hears("", "a challenge is answered", "response", "c", "proof")
			l.Handshake.Theirs, _ = response["c"].([]byte)
			refusedWith(l, "SUBSTRATE-AUTH-008", "the key is that of the claimed id: another peer's does not do", l.Handshake.Proof(known.Key, "dialer"))
		}),
		peerCase("auth/none-against-keys", "who offers none alone to a target with keys is refused with 4002", suitedef.Laws("SUBSTRATE-AUTH-003"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			offering(s, slot("auth", "none")).Ends("SUBSTRATE-AUTH-003", "none does not go with a real method", 4002)
		}),
		peerCase("auth/no-downgrade", "who offers none before the real method gets the real method", suitedef.Laws("SUBSTRATE-AUTH-003", "SUBSTRATE-AUTH-002"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			l := offering(s, slot("auth", "none", wire.AuthHMAC))
			l.Chosen("SUBSTRATE-AUTH-003", "a real method never offers none")
			slots, _ := l.Handshake.OK["slots"].(map[string]any)
			s.Equal("SUBSTRATE-AUTH-002", "what is advertised and what is run come from one value", wire.AuthHMAC, slots["auth"])
			l.Finish("SUBSTRATE-AUTH-002", "and that is what runs")
		}),
		peerCase("auth/keys-against-none", "who offers a real method alone to a target with none is refused with 4002", suitedef.Laws("SUBSTRATE-AUTH-003"), suitedef.Needs(wire.None), func(s *wire.T) {
			l := s.Unproven().Dial()
			hello := l.Offer()
			slot("auth", wire.AuthHMAC)(hello)
			l.Hello(hello)
			l.Ends("SUBSTRATE-AUTH-003", "none does not go with a real method", 4002)
		}),
		peerCase("auth/none", "with none both sides say the transcript in clear, and the connection is served", suitedef.Laws("SUBSTRATE-AUTH-006", "SUBSTRATE-HANDSHAKE-003"), suitedef.Needs(wire.None), func(s *wire.T) {
			l := s.Unproven().Dial()
			l.Greet("SUBSTRATE-HANDSHAKE-003", "both ends have the same transcript")
			l.Up("SUBSTRATE-AUTH-006", "and the connection is served")
		}),
		peerCase("auth/none-with-another-transcript", "with none a transcript that differs ends with 4002", suitedef.Laws("SUBSTRATE-AUTH-006"), suitedef.Needs(wire.None), func(s *wire.T) {
			l := s.Unproven().Dial()
			l.Hello(l.Offer())
			l.Chosen("", "a hello is answered")
			l.Hears("", "the target says its transcript", "ready", "th")
			l.Handshake.TranscriptHash[31] ^= 1
			l.Say(wire.Fields{"t": "ready", "th": l.Handshake.TranscriptHash})
			l.Ends("SUBSTRATE-AUTH-006", "a difference in the transcript closes 4002", 4002)
		}),
		peerCase("auth/failure-leaves-nothing", "a failed proof disturbs neither the live connection nor what is in flight", suitedef.Laws("SUBSTRATE-AUTH-004", "SUBSTRATE-RECONNECT-004"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			o := s.Session()
			live := o.Party.Link
			other := o.Party.Dial()
			other.Hello(other.Offer())
			other.Chosen("", "a hello is answered")
			other.Challenges("", "a challenge is answered")
			refusedWith(other, "SUBSTRATE-AUTH-004", "a wrong key is refused", s.Octets(32))
			o.Party.Link = live
			o.Takes("SUBSTRATE-RECONNECT-004", "a failed handshake never disturbs the live connection", o.Make("send", nil))
		}),
	}
	return append(out, tamperCases()...)
}

// tamperCases send proofs computed over a transcript that differs in one element.
func tamperCases() []conformance.Case {
	var out []conformance.Case
	for i, element := range []string{"version", "features", "auth", "seal", "sign", "codec", "scope", "connid"} {
		out = append(out, peerCase("auth/tampered-"+element, "a proof over another "+element+" is refused", suitedef.Laws("SUBSTRATE-HANDSHAKE-002", "SUBSTRATE-AUTH-004"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			l := proving(s)
			tuple := []any{1, []any{wire.PeerScope}, wire.AuthHMAC, "none", "none", "cbor", "peer", l.Handshake.ConnID}
			tuple[i] = []any{2, []any{wire.PeerScope, "x"}, "none", "x", "x", "json", "connection", make([]byte, 16)}[i]
			th := sha256.Sum256(wire.Encode([]any{"substrate/1 transcript", l.Handshake.Hello, l.Handshake.HelloOK, wire.Encode(tuple)}))
			l.Handshake.TranscriptHash = th[:]
			refusedWith(l, "SUBSTRATE-HANDSHAKE-002", "the transcript covers the "+element, l.Handshake.Proof(l.Party.Key, "dialer"))
		}))
	}
	for name, side := range map[string]func(g *wire.Greeting) []byte{
		"hello": func(g *wire.Greeting) []byte { return g.Hello }, "reply": func(g *wire.Greeting) []byte { return g.HelloOK },
	} {
		out = append(out, peerCase("auth/tampered-"+name, "a proof over another "+name+" is refused", suitedef.Laws("SUBSTRATE-AUTH-006", "SUBSTRATE-AUTH-004"), suitedef.Needs(wire.Keys), func(s *wire.T) {
			l := proving(s)
			octets := side(&l.Handshake)
			octets[len(octets)-1] ^= 1
			l.Handshake.Bind()
			refusedWith(l, "SUBSTRATE-AUTH-006", "the transcript covers the octets of the "+name, l.Handshake.Proof(l.Party.Key, "dialer"))
		}))
	}
	return append(out, peerCase("auth/bound-to-the-key", "the proof is an HMAC, not a hash of key and transcript", suitedef.Laws("SUBSTRATE-AUTH-006"), suitedef.Needs(wire.Keys), func(s *wire.T) {
		l := proving(s)
		mac := hmac.New(sha256.New, l.Party.Key)
		mac.Write(l.Handshake.TranscriptHash)
		refusedWith(l, "SUBSTRATE-AUTH-006", "a proof covers role and challenges", mac.Sum(nil))
	}))
}
