package substratemodel

import (
	"crypto/hmac"
	"crypto/sha256"
	"slices"
	"strings"
)

// A Tuple holds the parameters that a handshake negotiated, and the connection id. SUBSTRATE-HANDSHAKE-002
type Tuple struct {
	Version                 uint64
	Features                []string // sorted
	Auth, Seal, Sign, Codec string
	Scope                   string // the dedupe scope, without the scopeToken prefix
	ConnID                  [16]byte
}

// An Offer lists what one side supports, with names in order of preference.
type Offer struct {
	Versions                []uint64
	Features                []string // sorted
	Auth, Codec, Seal, Sign []string
}

// scopeToken is the prefix of the feature that names the dedupe scope. SUBSTRATE-HANDSHAKE-007
const scopeToken = "dedupeScope:"

// Choose negotiates a tuple from the dialer's offer, o, and the listener's. It leaves ConnID unset. SUBSTRATE-HANDSHAKE-006
func (o Offer) Choose(listener Offer) (t Tuple, ok bool) {
	first := func(ours, theirs []string) string {
		for _, name := range ours {
			if slices.Contains(theirs, name) {
				return name
			}
		}
		ok = false
		return ""
	}
	ok = true
	for _, v := range o.Versions {
		if slices.Contains(listener.Versions, v) && v > t.Version {
			t.Version = v
		}
	}
	t.Auth, t.Codec = first(o.Auth, listener.Auth), first(o.Codec, listener.Codec)
	t.Seal, t.Sign = first(o.Seal, listener.Seal), first(o.Sign, listener.Sign)
	scopes := 0
	for _, token := range o.Features {
		if !slices.Contains(listener.Features, token) {
			continue
		}
		t.Features = append(t.Features, token)
		if scope, is := strings.CutPrefix(token, scopeToken); is {
			t.Scope = scope
			scopes++
		}
	}
	slices.Sort(t.Features)
	return t, ok && t.Version > 0 && scopes == 1
}

// ConnID derives the id of a connection from the nonces of its two sides. SUBSTRATE-HANDSHAKE-004
func ConnID(dialer, listener []byte) [16]byte {
	sum := sha256.Sum256(List(Text("substrate/1 connid"), Octets(dialer), Octets(listener)).Encode())
	return [16]byte(sum[:16])
}

// Encode encodes the tuple for the transcript, where the law calls it T. SUBSTRATE-AUTH-006
func (t Tuple) Encode() []byte {
	return List(
		Number(t.Version), Texts(t.Features), Text(t.Auth), Text(t.Seal), Text(t.Sign), Text(t.Codec), Text(t.Scope), Octets(t.ConnID[:]),
	).Encode()
}

// Transcript returns th, the hash of both hellos as sent and of the negotiated tuple. SUBSTRATE-AUTH-006
func Transcript(helloDialer, helloListener []byte, t Tuple) [32]byte {
	return sha256.Sum256(List(Text("substrate/1 transcript"), Octets(helloDialer), Octets(helloListener), Octets(t.Encode())).Encode())
}

// Prove returns the proof for a role, "dialer" or "listener". Both sides compute the same value. SUBSTRATE-AUTH-005, SUBSTRATE-AUTH-006
func Prove(key [32]byte, role string, th [32]byte, challengeDialer, challengeListener []byte) []byte {
	mac := hmac.New(sha256.New, key[:])
	mac.Write(List(Text("substrate/1 proof"), Text(role), Octets(th[:]), Octets(challengeDialer), Octets(challengeListener)).Encode())
	return mac.Sum(nil)
}
