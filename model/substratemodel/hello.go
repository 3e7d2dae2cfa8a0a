package substratemodel

import (
	"slices"
	"strings"
)

// A Hello is a side's first handshake message. A listener's Hello has one name per negotiated parameter: its choice. SUBSTRATE-HANDSHAKE-005
type Hello struct {
	Offer
	Peer  string
	Nonce string // 16 octets
	Epoch string // 8 octets
}

// Encode encodes a dialer's hello or, if reply is set, a listener's hello_ok.
func (h Hello) Encode(reply bool) []byte {
	t, v := "hello", List()
	slot := Texts
	for _, n := range h.Versions {
		v.Items = append(v.Items, Number(n))
	}
	if reply {
		t, v = "hello_ok", Number(h.Versions[0])
		slot = func(names []string) Item { return Text(names[0]) }
	}
	return Map(
		Member{"t", Text(t)}, Member{"v", v}, Member{"features", Texts(h.Features)},
		Member{"slots", Map(
			Member{"auth", slot(h.Auth)}, Member{"codec", slot(h.Codec)}, Member{"e2eSeal", slot(h.Seal)}, Member{"e2eSign", slot(h.Sign)},
		)},
		Member{"peer", Text(h.Peer)}, Member{"nonce", Octets(h.Nonce)}, Member{"epoch", Octets(h.Epoch)},
	).Encode()
}

// readHello parses a dialer's hello or, if reply is set, a listener's hello_ok, and reports whether it is valid. SUBSTRATE-HANDSHAKE-005
func readHello(it Item, reply bool) (h Hello, ok bool) {
	t := "hello"
	if reply {
		t = "hello_ok"
	}
	if !messageOf(it, t, "v", "features", "slots", "peer", "nonce", "epoch") {
		return h, false
	}
	get := func(name string) Item { v, _ := it.Get(name); return v }
	slots := get("slots")
	if !membersAre(slots, "auth", "codec", "e2eSeal", "e2eSign") {
		return h, false
	}
	ok = true
	texts := func(it Item) (out []string) {
		ok = ok && it.Type == ItemArray
		for _, e := range it.Items {
			ok = ok && e.Type == ItemText
			out = append(out, e.Octets)
		}
		return out
	}
	// A reply has a single value per slot, an offer has a list.
	slot := func(name string) []string {
		v, _ := slots.Get(name)
		if reply {
			v = List(v)
		}
		return texts(v)
	}
	versions := get("v")
	if reply {
		versions = List(versions)
	}
	ok = ok && versions.Type == ItemArray
	for _, v := range versions.Items {
		ok = ok && v.Type == ItemUint
		h.Versions = append(h.Versions, v.Number)
	}
	h.Features = texts(get("features"))
	h.Auth, h.Codec, h.Seal, h.Sign = slot("auth"), slot("codec"), slot("e2eSeal"), slot("e2eSign")
	peer, nonce, epoch := get("peer"), get("nonce"), get("epoch")
	h.Peer, h.Nonce, h.Epoch = peer.Octets, nonce.Octets, epoch.Octets
	ok = ok && peer.Type == ItemText && peerToken(h.Peer) && nonce.Type == ItemBytes && len(h.Nonce) == 16 && epoch.Type == ItemBytes && len(h.Epoch) == 8
	sorted := slices.Sorted(slices.Values(h.Features))
	ok = ok && slices.Equal(h.Features, slices.Compact(sorted)) && !slices.Contains(h.Features, "")
	return h, ok
}

// peerToken reports whether s is a valid peer id: an address of at most 64 octets without a slash.
func peerToken(s string) bool {
	return wireAddress(s) == "" && !strings.Contains(s, "/") && len(s) <= 64
}

// messageOf reports whether the item is a message of type t with exactly the named other members. SUBSTRATE-AUTH-007
func messageOf(it Item, t string, others ...string) bool {
	typ, _ := it.Get("t")
	return membersAre(it, append(others, "t")...) && typ.Type == ItemText && typ.Octets == t
}

func membersAre(it Item, names ...string) bool {
	if it.Type != ItemMap || len(it.Members) != len(names) {
		return false
	}
	for _, name := range names {
		if _, has := it.Get(name); !has {
			return false
		}
	}
	return true
}

// octetsOf returns the named member and whether it is a byte string of that size.
func octetsOf(it Item, name string, size int) ([]byte, bool) {
	v, _ := it.Get(name)
	return []byte(v.Octets), v.Type == ItemBytes && len(v.Octets) == size
}
