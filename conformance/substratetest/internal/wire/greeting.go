package wire

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
)

// A Greeting is the state of a handshake in which the suite is the dialer.
type Greeting struct {
	Hello, HelloOK []byte // the raw messages
	Offered, OK    Fields
	Mine, Theirs   []byte // the suite's challenge and the target's
	ConnID         []byte
	TranscriptHash []byte
	Raw            [][]byte // every message received
}

// The names of the auth methods, and the feature for per-peer dedupe.
const (
	AuthNone  = "none"
	AuthHMAC  = "mka-hmac-sha256"
	PeerScope = "dedupeScope:peer"
)

// Offer returns the party's default hello, with a fresh nonce.
func (l *Link) Offer() Fields {
	auth := AuthHMAC
	if l.Party.Key == nil {
		auth = AuthNone
	}
	one := func(name string) []any { return []any{name} }
	return Fields{
		"t": "hello", "v": []any{1}, "features": one(PeerScope), "peer": l.Party.ID, "nonce": l.T.Octets(16), "epoch": l.Party.Epoch,
		"slots": map[string]any{"auth": one(auth), "codec": one("cbor"), "e2eSeal": one("none"), "e2eSign": one("none")},
	}
}

// Hello sends a hello.
func (l *Link) Hello(offer Fields) {
	l.Handshake.Offered = offer
	l.Handshake.Hello = l.Say(offer)
}

// Say sends a message of the handshake.
func (l *Link) Say(m Fields) []byte {
	l.T.Event(l.Name, "> "+shown(m))
	b := Encode(map[string]any(m))
	l.Binary(b)
	return b
}

// shown formats a handshake message on one line.
func shown(m Fields) string {
	f := Frame{Env: m}
	return fmt.Sprint(m["t"]) + f.String()
}

// Hears reads the next handshake message, which must have type t and exactly the named fields.
func (l *Link) Hears(law, reason, t string, names ...string) Fields {
	l.T.Step()
	for deadline := time.Now().Add(l.T.Timing().Reply); len(l.Socket.In) == 0; {
		if !l.Open() || !l.Pull(deadline) {
			l.Missed(law, reason, t)
		}
	}
	m := l.Socket.In[0]
	l.Socket.In = l.Socket.In[1:]
	l.Handshake.Raw = append(l.Handshake.Raw, m.Payload)
	var got map[string]any
	err := LenientCBOR.Unmarshal(m.Payload, &got)
	whole := err == nil && m.Op == OpBinary && got["t"] == t && len(got) == len(names)+1 && deterministic(got, m.Payload)
	for _, name := range names {
		_, there := got[name]
		whole = whole && there
	}
	seen := ShortHex(m.Payload)
	if err == nil {
		seen = shown(got)
	}
	l.T.Event(l.Name, "< "+seen)
	if !whole {
		expected := fmt.Sprintf("%s with %v and nothing else, deterministically encoded", t, names)
		if law == "" {
			l.T.Blocked("prerequisite", "%s: expected %s, seen %s", reason, expected, seen)
		}
		l.T.Stopped(conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen})
	}
	return got
}

// Chosen reads the hello_ok, and derives the connection id and the transcript hash.
func (l *Link) Chosen(law, reason string) Fields {
	g := &l.Handshake
	g.OK = l.Hears(law, reason, "hello_ok", "v", "features", "slots", "peer", "nonce", "epoch")
	g.HelloOK = g.Raw[len(g.Raw)-1]
	g.Bind()
	return g.OK
}

// Bind computes the id of the connection and the transcript (SUBSTRATE-HANDSHAKE-004, SUBSTRATE-AUTH-006).
func (g *Greeting) Bind() {
	mine, _ := g.Offered["nonce"].([]byte)
	theirs, _ := g.OK["nonce"].([]byte)
	id := sha256.Sum256(Encode([]any{"substrate/1 connid", mine, theirs}))
	g.ConnID = id[:16]
	slots, _ := g.OK["slots"].(map[string]any)
	slot := func(name string) string { s, _ := slots[name].(string); return s }
	features, _ := g.OK["features"].([]any)
	version, _ := g.OK["v"].(uint64)
	tuple := Encode([]any{version, texts(features), slot("auth"), slot("e2eSeal"), slot("e2eSign"), slot("codec"), "peer", g.ConnID})
	th := sha256.Sum256(Encode([]any{"substrate/1 transcript", g.Hello, g.HelloOK, tuple}))
	g.TranscriptHash = th[:]
}

// texts returns the elements of all that are strings.
func texts(all []any) []any {
	out := []any{}
	for _, x := range all {
		if _, ok := x.(string); ok {
			out = append(out, x)
		}
	}
	return out
}

// Proof returns the HMAC proof for a role, "dialer" or "listener".
func (g *Greeting) Proof(key []byte, role string) []byte {
	mac := hmac.New(sha256.New, key)
	mac.Write(Encode([]any{"substrate/1 proof", role, g.TranscriptHash, g.Mine, g.Theirs}))
	return mac.Sum(nil)
}

// Challenges sends a challenge, reads the response with the target's challenge, and verifies the target's proof.
func (l *Link) Challenges(law, reason string) {
	g := &l.Handshake
	g.Mine = l.T.Octets(32)
	l.Say(Fields{"t": "challenge", "c": g.Mine})
	response := l.Hears(law, reason, "response", "c", "proof")
	g.Theirs, _ = response["c"].([]byte)
	proof, _ := response["proof"].([]byte)
	if len(g.Theirs) != 32 || !bytes.Equal(proof, g.Proof(l.Party.Key, "listener")) {
		seen := fmt.Sprintf("a challenge of %d octets and proof %x", len(g.Theirs), proof)
		if law == "" {
			l.T.Blocked("prerequisite", "%s: the target does not prove that it has the key: %s", reason, seen)
		}
		l.T.Stopped(conformance.Break{
			Law: law, Reason: reason, Expected: fmt.Sprintf("a challenge of 32 octets and proof %x", g.Proof(l.Party.Key, "listener")), Seen: seen,
		})
	}
}

// Greet performs the whole handshake.
func (l *Link) Greet(law, reason string) {
	l.Hello(l.Offer())
	l.Chosen(law, reason)
	l.Finish(law, reason)
}

// Finish performs the part of the handshake after hello_ok.
func (l *Link) Finish(law, reason string) {
	g := &l.Handshake
	if l.Party.Key == nil {
		clear := l.Hears(law, reason, "ready", "th")
		th, _ := clear["th"].([]byte)
		l.T.Check(bytes.Equal(th, g.TranscriptHash), law, reason, fmt.Sprintf("ready with th %x", g.TranscriptHash), fmt.Sprintf("%x", th))
		l.Say(Fields{"t": "ready", "th": g.TranscriptHash})
	} else {
		l.Challenges(law, reason)
		l.Say(Fields{"t": "proof", "proof": g.Proof(l.Party.Key, "dialer")})
		l.Hears(law, reason, "ready")
		l.Say(Fields{"t": "ready"})
	}
	l.BecomeReady()
}

// BecomeReady marks the link as ready, so that later messages are decoded as frames.
func (l *Link) BecomeReady() {
	l.ready, l.since = true, time.Now()
	l.Party.Link = l
}
