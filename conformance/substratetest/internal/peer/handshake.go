package peer

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

func handshakeCases() []conformance.Case {
	return slices.Concat(helloCases(), selectionCases(), stageCases())
}

// offering dials as a new party and sends a hello that edit has changed.
func offering(s *wire.T, edit func(hello wire.Fields)) *wire.Link {
	l := s.Party().Dial()
	hello := l.Offer()
	edit(hello)
	l.Hello(hello)
	return l
}

// slot returns an edit that replaces the names offered for a slot.
func slot(name string, offered ...any) func(wire.Fields) {
	return func(hello wire.Fields) {
		slots := maps.Clone(hello["slots"].(map[string]any))
		slots[name] = offered
		hello["slots"] = slots
	}
}

// helloCases send hellos with one invalid field.
func helloCases() []conformance.Case {
	set := func(name string, v any) func(wire.Fields) { return func(h wire.Fields) { h[name] = v } }
	drop := func(name string) func(wire.Fields) { return func(h wire.Fields) { delete(h, name) } }
	var out []conformance.Case
	for _, c := range []struct {
		name  string
		edits []func(wire.Fields)
	}{
		{"t", []func(wire.Fields){set("t", "helo"), set("t", "hello_ok"), set("t", 1), drop("t")}},
		{"v", []func(wire.Fields){drop("v"), set("v", 1), set("v", "1"), set("v", []any{"1"}), set("v", []any{})}},
		{"features", []func(wire.Fields){drop("features"), set("features", wire.PeerScope), set("features", []any{1}), set("features", map[string]any{wire.PeerScope: true})}},
		{"slots", []func(wire.Fields){
			drop("slots"), set("slots", []any{}), set("slots", map[string]any{}), set("slots", "cbor"), slot("auth"), slot("codec", 1),
			func(h wire.Fields) {
				h["slots"] = map[string]any{"auth": "none", "codec": "cbor", "e2eSeal": "none", "e2eSign": "none"}
			},
		}},
		{"peer", []func(wire.Fields){
			drop("peer"), set("peer", 1), set("peer", ""), set("peer", strings.Repeat("p", 65)), set("peer", "a/b"), set("peer", "Alice"), set("peer", "a b"),
			set("peer", "ä"), set("peer", "a@b"), set("peer", []byte("alice")),
		}},
		{"nonce", []func(wire.Fields){drop("nonce"), set("nonce", make([]byte, 15)), set("nonce", make([]byte, 17)), set("nonce", []byte{}), set("nonce", "0123456789abcdef")}},
		{"epoch", []func(wire.Fields){drop("epoch"), set("epoch", make([]byte, 7)), set("epoch", bytes.Repeat([]byte{1}, 9)), set("epoch", 1), set("epoch", "12345678")}},
	} {
		out = append(out, peerCase("handshake/hello-"+c.name, "a hello whose "+c.name+" is missing, of another type or size ends with 4002", suitedef.Laws("SUBSTRATE-HANDSHAKE-005"), nil, func(s *wire.T) {
			for n, edit := range c.edits {
				offering(s, edit).Ends("SUBSTRATE-HANDSHAKE-005", fmt.Sprintf("a fault in %s of hello, variant %d", c.name, n+1), 4002)
			}
		}))
	}
	return append(out,
		peerCase("handshake/hello-not-cbor", "what is no strict CBOR before ready ends the connection", suitedef.Laws("SUBSTRATE-HANDSHAKE-005"), nil, func(s *wire.T) {
			for _, octets := range [][]byte{{}, {0xff}, []byte("hello"), {0xa1}, wire.Encode(1), append(wire.Encode(map[string]any{"t": "hello"}), 0)} {
				l := s.Party().Dial()
				l.Binary(octets)
				l.Ends("SUBSTRATE-HANDSHAKE-005", "handshake messages are deterministic CBOR", 4002, 4004)
			}
		}),
		peerCase("handshake/hello-unsorted", "a hello whose keys are not sorted ends the connection", suitedef.Laws("SUBSTRATE-HANDSHAKE-005"), nil, func(s *wire.T) {
			l := s.Party().Dial()
			var pairs [][2][]byte
			for key, v := range l.Offer() {
				pairs = append(pairs, [2][]byte{wire.Encode(key), wire.Encode(v)})
			}
			slices.SortFunc(pairs, func(a, b [2][]byte) int { return bytes.Compare(b[0], a[0]) })
			l.Binary(wire.AppendPairs(nil, pairs))
			l.Ends("SUBSTRATE-HANDSHAKE-005", "handshake messages are always deterministic CBOR", 4002, 4004)
		}),
		peerCase("handshake/reply", "the reply to a hello has the same fields with single choices", suitedef.Laws("SUBSTRATE-HANDSHAKE-005", "SUBSTRATE-HANDSHAKE-006", "SUBSTRATE-HANDSHAKE-007"), nil, func(s *wire.T) {
			l := offering(s, func(wire.Fields) {})
			ok := l.Chosen("SUBSTRATE-HANDSHAKE-005", "a hello is answered by hello_ok")
			nonce, _ := ok["nonce"].([]byte)
			epoch, _ := ok["epoch"].([]byte)
			peer, _ := ok["peer"].(string)
			s.Equal("SUBSTRATE-HANDSHAKE-005", "octets of nonce and epoch", "16 8", fmt.Sprint(len(nonce), " ", len(epoch)))
			s.Check(peer != "" && len(peer) <= 64 && !strings.Contains(peer, "/") && wire.IsText(1, 64, nil)(peer), "SUBSTRATE-HANDSHAKE-005", "the peer id is an address without /", "a peer id", peer)
			if id := s.PeerProfile().ID; id != "" {
				s.Equal("SUBSTRATE-HANDSHAKE-005", "the peer id is that of the profile", id, peer)
			}
			s.Equal("SUBSTRATE-HANDSHAKE-006", "the version is the highest common one", 1, ok["v"])
			s.Equal("SUBSTRATE-HANDSHAKE-007", "the scope of dedupe is a negotiated feature", fmt.Sprint([]any{wire.PeerScope}), fmt.Sprint(ok["features"]))
			auth := wire.AuthHMAC
			if l.Party.Key == nil {
				auth = wire.AuthNone
			}
			s.Equal("SUBSTRATE-HANDSHAKE-006", "each slot has what both offer", fmt.Sprint(map[string]any{"auth": auth, "codec": "cbor", "e2eSeal": "none", "e2eSign": "none"}), fmt.Sprint(ok["slots"]))
		}),
	)
}

func selectionCases() []conformance.Case {
	ends := func(name, title, law string, edit func(wire.Fields)) conformance.Case {
		return peerCase("handshake/"+name, title+" ends with 4002", suitedef.Laws(law), nil, func(s *wire.T) {
			offering(s, edit).Ends(law, title+" closes 4002", 4002)
		})
	}
	chooses := func(name, title, law string, edit func(wire.Fields), field string, want any) conformance.Case {
		return peerCase("handshake/"+name, title, suitedef.Laws(law, "SUBSTRATE-HANDSHAKE-001"), nil, func(s *wire.T) {
			l := offering(s, edit)
			ok := l.Chosen(law, title)
			got := ok[field]
			if slots, is := ok["slots"].(map[string]any); is && field != "v" && field != "features" {
				got = slots[field]
			}
			s.Equal(law, title, want, got)
			l.Finish("SUBSTRATE-HANDSHAKE-001", "the handshake goes on to ready")
			l.Up("SUBSTRATE-HANDSHAKE-001", "and the connection is served")
		})
	}
	const selection = "SUBSTRATE-HANDSHAKE-006"
	return []conformance.Case{
		ends("no-common-version", "no common version", selection, func(h wire.Fields) { h["v"] = []any{2, 3} }),
		ends("version-zero", "version 0 alone", selection, func(h wire.Fields) { h["v"] = []any{0} }),
		ends("no-common-codec", "no common codec", selection, slot("codec", "json")),
		ends("no-common-seal", "no common e2eSeal", "SUBSTRATE-E2E-002", slot("e2eSeal", "box")),
		ends("no-common-sign", "no common e2eSign", "SUBSTRATE-E2E-002", slot("e2eSign", "ed25519")),
		ends("no-common-auth", "no common auth", selection, slot("auth", "password")),
		ends("no-scope", "no dedupeScope token", selection, func(h wire.Fields) { h["features"] = []any{} }),
		ends("another-scope", "another dedupeScope token", selection, func(h wire.Fields) { h["features"] = []any{"dedupeScope:connection"} }),
		chooses("highest-version", "of several versions the highest common one is chosen", selection, func(h wire.Fields) { h["v"] = []any{1, 2, 99} }, "v", 1),
		chooses("first-codec", "of several codecs the first that is common is chosen", selection, slot("codec", "json", "cbor", "zip"), "codec", "cbor"),
		chooses("known-seal", "of several e2eSeal names the one that is implemented is chosen", "SUBSTRATE-E2E-001", slot("e2eSeal", "box", "none"), "e2eSeal", "none"),
		chooses("known-sign", "of several e2eSign names the one that is implemented is chosen", "SUBSTRATE-E2E-001", slot("e2eSign", "ed25519", "none"), "e2eSign", "none"),
		chooses("unknown-features", "unknown features are dropped", selection, func(h wire.Fields) {
			h["features"] = []any{"a:unknown", wire.PeerScope, "zz:unknown"}
		}, "features", []any{wire.PeerScope}),
	}
}

func stageCases() []conformance.Case {
	early := func(name, title string, laws []string, say func(s *wire.T, l *wire.Link), codes ...int) conformance.Case {
		return peerCase("handshake/early-"+name, title+" ends the connection", laws, nil, func(s *wire.T) {
			l := s.Party().Dial()
			say(s, l)
			l.Ends(laws[0], title+" ends the connection", codes...)
		})
	}
	op := func(s *wire.T) *wire.Frame { return sendTo(s, "a") }
	form := suitedef.Laws("SUBSTRATE-WIRE-006", "SUBSTRATE-HANDSHAKE-001")
	order := suitedef.Laws("SUBSTRATE-HANDSHAKE-001")
	return []conformance.Case{
		early("op-first", "an op instead of a hello", form, func(s *wire.T, l *wire.Link) { l.Post(op(s)) }, 4004),
		early("op-after-hello", "an op right after the hello", form, func(s *wire.T, l *wire.Link) {
			l.Hello(l.Offer())
			l.Post(op(s))
		}, 4004),
		early("op-before-ready", "an op before ready", form, func(s *wire.T, l *wire.Link) {
			l.Hello(l.Offer())
			l.Chosen("", "a hello is answered")
			l.Post(op(s))
		}, 4004),
		early("text", "a text message instead of a hello", suitedef.Laws("SUBSTRATE-WIRE-006"), func(_ *wire.T, l *wire.Link) {
			l.Socket.Write(wire.WebSocketFrame(wire.OpText, true, wire.Encode(map[string]any(l.Offer()))))
		}, 4004),
		early("ready-first", "ready instead of a hello", order, func(_ *wire.T, l *wire.Link) { l.Say(wire.Fields{"t": "ready"}) }, 4002, 4004),
		early("second-hello", "a second hello", order, func(_ *wire.T, l *wire.Link) {
			l.Hello(l.Offer())
			l.Chosen("", "a hello is answered")
			l.Say(l.Handshake.Offered)
		}, 4002, 4004),
		early("ready-without-proof", "ready without a proof", suitedef.Laws("SUBSTRATE-HANDSHAKE-001"), func(_ *wire.T, l *wire.Link) {
			l.Hello(l.Offer())
			l.Chosen("", "a hello is answered")
			l.Say(wire.Fields{"t": "ready"})
		}, 4002, 4003, 4004),
		early("unknown-message", "a message that nobody knows", order, func(_ *wire.T, l *wire.Link) {
			l.Hello(l.Offer())
			l.Chosen("", "a hello is answered")
			l.Say(wire.Fields{"t": "surprise"})
		}, 4002, 4004),
		peerCase("handshake/flood", "more than 65536 octets before ready are not read", suitedef.Laws("SUBSTRATE-HANDSHAKE-008"), nil, func(s *wire.T) {
			l := offering(s, func(h wire.Fields) { h["features"] = []any{wire.PeerScope, strings.Repeat("x", 66_000)} })
			l.Ends("SUBSTRATE-HANDSHAKE-008", "at most 65536 octets are read before ready", 4001, 4002, 4009, 1009)
		}),
		peerCase("handshake/silence", "a connection that says nothing is closed with 4001 after 5 s", suitedef.Laws("SUBSTRATE-HANDSHAKE-008"), nil, func(s *wire.T) {
			began := time.Now()
			l := s.Party().Dial()
			l.EndsWithin("SUBSTRATE-HANDSHAKE-008", "a connection that is not ready after 5 s is closed", 5*time.Second+s.Timing().Close, 4001)
			s.Check(time.Since(began) >= 5*time.Second, "SUBSTRATE-HANDSHAKE-008", "and not before", "5 s", time.Since(began).String())
		}),
		peerCase("handshake/half", "a connection that stops after its hello is closed with 4001 after 5 s", suitedef.Laws("SUBSTRATE-HANDSHAKE-008"), nil, func(s *wire.T) {
			l := offering(s, func(wire.Fields) {})
			l.Chosen("", "a hello is answered")
			l.EndsWithin("SUBSTRATE-HANDSHAKE-008", "a connection that is not ready after 5 s is closed", 5*time.Second+s.Timing().Close, 4001)
		}),
		peerCase("handshake/new-each-time", "each of twenty connections has a nonce of its own, and so an id of its own", suitedef.Laws("SUBSTRATE-HANDSHAKE-003", "SUBSTRATE-HANDSHAKE-004"), nil, func(s *wire.T) {
			p := s.Party()
			seen := map[string]bool{}
			var hello wire.Fields
			for range 20 {
				l := p.Dial()
				if hello == nil {
					hello = l.Offer()
				}
				l.Hello(hello)
				l.Chosen("SUBSTRATE-HANDSHAKE-003", "a hello is answered")
				s.Check(!seen[string(l.Handshake.ConnID)], "SUBSTRATE-HANDSHAKE-004", "replaying a hello still yields a new connection id", "a new id", wire.ShortHex(l.Handshake.ConnID))
				seen[string(l.Handshake.ConnID)] = true
				l.Finish("SUBSTRATE-HANDSHAKE-003", "both ends have the same tuple, id and transcript: their proofs agree")
			}
		}),
		{
			ID: "substrate/peer/handshake/pending", Title: "of seventy connections that are not ready some are refused, and then served again",
			Laws: suitedef.Laws("SUBSTRATE-HANDSHAKE-008"), Alone: true, Run: wire.Run(func(s *wire.T) {
				p := s.Party()
				refusals, began := 0, time.Now()
				var pending []*wire.Link
				for range 70 {
					if l, err := p.TryDial(); err != nil {
						refusals++
					} else {
						pending = append(pending, l)
					}
				}
				if refusals == 0 && time.Since(began) > 4*time.Second {
					s.OutOfTime("70 connections take longer to open than a listener waits for the first of them")
				}
				s.Check(refusals > 0, "SUBSTRATE-HANDSHAKE-008", "a listener keeps at most 64 connections that are not ready", "refusals", "none of 70")
				s.Note("refused", "%d of 70", refusals)
				for _, l := range pending {
					l.Cut()
				}
				awaitFreeSlot(s, p)
			}),
		},
	}
}

// awaitFreeSlot waits until the listener has noticed that connections are gone, so that the next case is not refused.
func awaitFreeSlot(s *wire.T, p *wire.Party) {
	const handshakeTimeout = 5 * time.Second
	for deadline := time.Now().Add(handshakeTimeout + s.Timing().Reply); time.Now().Before(deadline); {
		time.Sleep(s.Timing().Quiet / 4)
		if _, err := p.TryDial(); err == nil || s.Context().Err() != nil {
			return
		}
	}
	s.OutOfTime("the listener still refuses connections after the pending ones were closed")
}
