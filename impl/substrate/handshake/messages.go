package handshake

import (
	"bytes"
	"sync"

	"github.com/fxamacker/cbor/v2"

	"github.com/assay/assay/impl/substrate/wire"
)

// The types of messages.
const (
	typeHello     = "hello"
	typeHelloOK   = "hello_ok"
	typeChallenge = "challenge"
	typeResponse  = "response"
	typeProof     = "proof"
	typeReady     = "ready"
)

// Sizes of nonces, challenges and hashes, in bytes.
const (
	nonceSize     = 16
	challengeSize = 32
	hashSize      = 32
)

// slots holds one value per negotiated parameter (slot): the names offered, or the name chosen.
type slots[T any] struct {
	Auth    T `cbor:"auth"`
	Codec   T `cbor:"codec"`
	E2ESeal T `cbor:"e2eSeal"`
	E2ESign T `cbor:"e2eSign"`
}

// The messages (SUBSTRATE-HANDSHAKE-005, SUBSTRATE-AUTH-006, SUBSTRATE-AUTH-007).
type (
	helloMessage struct {
		T        string          `cbor:"t"`
		V        []uint64        `cbor:"v"`
		Features []string        `cbor:"features"`
		Slots    slots[[]string] `cbor:"slots"`
		Peer     string          `cbor:"peer"`
		Nonce    []byte          `cbor:"nonce"`
		Epoch    []byte          `cbor:"epoch"`
	}
	helloOKMessage struct {
		T        string        `cbor:"t"`
		V        uint64        `cbor:"v"`
		Features []string      `cbor:"features"`
		Slots    slots[string] `cbor:"slots"`
		Peer     string        `cbor:"peer"`
		Nonce    []byte        `cbor:"nonce"`
		Epoch    []byte        `cbor:"epoch"`
	}
	challengeMessage struct {
		T string `cbor:"t"`
		C []byte `cbor:"c"`
	}
	responseMessage struct {
		T     string `cbor:"t"`
		C     []byte `cbor:"c"`
		Proof []byte `cbor:"proof"`
	}
	proofMessage struct {
		T     string `cbor:"t"`
		Proof []byte `cbor:"proof"`
	}
	readyMessage struct {
		T string `cbor:"t"`
	}
	clearReadyMessage struct {
		T  string `cbor:"t"`
		TH []byte `cbor:"th"`
	}
)

// encMode is the CBOR encoding mode: core deterministic, with nil slices encoded as empty arrays.
var encMode = sync.OnceValue(func() cbor.EncMode {
	o := cbor.CoreDetEncOptions()
	o.NilContainers = cbor.NilContainerAsEmpty
	mode, err := o.EncMode()
	if err != nil {
		panic(err)
	}
	return mode
})

// detCBOR encodes v deterministically. It panics on error, which cannot happen for the types that this package passes.
func detCBOR(v any) []byte {
	b, err := encMode().Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

// read decodes b into m, and reports whether m encodes back to exactly b. That rules out missing, unknown and mistyped fields.
func read(b []byte, m any) bool {
	return cbor.Unmarshal(b, m) == nil && bytes.Equal(detCBOR(m), b)
}

// checkEncoding returns a failure if b cannot be a handshake message at any stage: it is invalid CBOR, or a frame (SUBSTRATE-WIRE-006).
func checkEncoding(b []byte) *Failure {
	if err := wire.CheckItem(b); err != nil {
		return &Failure{CloseCode: CloseProtocol, Reason: err.Error(), Law: "SUBSTRATE-WIRE-006"}
	}
	// SUBSTRATE-HANDSHAKE-001
	if _, err := wire.Decode(b); err == nil {
		return &Failure{CloseCode: CloseProtocol, Reason: "received a frame before ready", Law: "SUBSTRATE-HANDSHAKE-001"}
	}
	return nil
}

// validHelloFields reports whether the fields common to hello and hello_ok are valid.
func validHelloFields(features []string, peer string, nonce, epoch []byte) bool {
	for i, token := range features {
		if token == "" || i > 0 && features[i-1] >= token {
			return false
		}
	}
	return validPeer(peer) && len(nonce) == nonceSize && len(epoch) == 8
}
