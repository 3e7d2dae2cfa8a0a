package substratemodel

import (
	"testing"

	"github.com/assay/assay/model/internal/mutanttest"
)

// TestNoTamperReachesReady: 48 single tampers, 1 128 pairs, and three attacks on the proofs, each alone and with each single tamper. SUBSTRATE-HANDSHAKE-002,
// SUBSTRATE-AUTH-004, SUBSTRATE-AUTH-005, SUBSTRATE-AUTH-007
func TestNoTamperReachesReady(t *testing.T) {
	all := Handshakes()
	if n := 48 + 1128 + 3*49; len(all) != n {
		t.Errorf("%d handshakes, want %d", len(all), n)
	}
	for _, h := range all {
		if !h.tampered() {
			continue
		}
		if dialer, listener := h.Ready(); dialer || listener {
			t.Errorf("%v: dialer ready %t, listener ready %t", h, dialer, listener)
		}
	}
}

// TestUntouchedHandshakeIsReady: both sides are ready, with the same tuple. SUBSTRATE-HANDSHAKE-004, SUBSTRATE-HANDSHAKE-006
func TestUntouchedHandshakeIsReady(t *testing.T) {
	h := Handshake{}
	if dialer, listener := h.Ready(); !dialer || !listener || !h.Same() || h.tampered() {
		t.Errorf("dialer ready %t, listener ready %t, same tuple %t", dialer, listener, h.Same())
	}
	for _, h := range Handshakes() {
		if dialer, listener := h.Ready(); (dialer || listener) && !h.Same() {
			t.Errorf("%v: ready with different tuples", h)
		}
	}
}

// TestHandshakeCanFail: an element that is left out, roles that are relative, proofs that can be used again, and no proof at all let some meddling through.
// SUBSTRATE-HANDSHAKE-002, SUBSTRATE-AUTH-005, SUBSTRATE-AUTH-006, SUBSTRATE-AUTH-007
func TestHandshakeCanFail(t *testing.T) {
	lets := map[string]Handshake{
		"relative-roles":  {Attack: AttackReflect},
		"reusable-proofs": {Attack: AttackReplay},
		"no-proof":        {Tampers: []Tamper{{ElementVersion, false, Alter}}},
	}
	for e, name := range [elements]string{"version", "features", "auth", "seal", "sign", "codec", "scope", "conn-id"} {
		lets["leaves-out-"+name] = Handshake{Tampers: []Tamper{{Element(e), true, Alter}}}
	}
	for mutant, h := range lets {
		if !h.tampered() {
			t.Errorf("%v changes nothing", h)
		}
		mutanttest.With(t, mutant, func(t *testing.T) {
			if dialer, listener := h.Ready(); !dialer && !listener {
				t.Errorf("%v does not get through", h)
			}
		})
	}
}
