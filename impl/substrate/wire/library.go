package wire

import (
	"math"
	"sync"

	"github.com/fxamacker/cbor/v2"
)

// decMode is the CBOR decoding mode for messages that passed scanMessage. Keys are case-sensitive. The library's limit on array length is
// lifted, because scanMessage has already checked counts against the message's length.
var decMode = sync.OnceValue(func() cbor.DecMode {
	mode, err := cbor.DecOptions{
		DupMapKey:         cbor.DupMapKeyEnforcedAPF,
		IndefLength:       cbor.IndefLengthForbidden,
		TagsMd:            cbor.TagsForbidden,
		FieldNameMatching: cbor.FieldNameMatchingCaseSensitive,
		MaxArrayElements:  math.MaxInt32,
		MaxNestedLevels:   MaxDepth + 1,
	}.DecMode()
	if err != nil {
		panic(err)
	}
	return mode
})

// An incoming is the struct that the CBOR library decodes a message into.
type incoming struct {
	Env struct {
		V       uint64 `cbor:"v"`
		ID      string `cbor:"id"`
		Cap     []byte `cbor:"cap"`
		Msg     string `cbor:"msg"`
		Obj     string `cbor:"obj"`
		Seq     uint64 `cbor:"seq"`
		Base    uint64 `cbor:"base"`
		Code    string `cbor:"code"`
		Kind    string `cbor:"kind"`
		Prev    uint64 `cbor:"prev"`
		Label   uint64 `cbor:"label"`
		Level   string `cbor:"level"`
		FromSeq uint64 `cbor:"fromSeq"`
		ObjKind string `cbor:"objKind"`
		Receipt []byte `cbor:"receipt"`
	} `cbor:"env"`
	Body []byte `cbor:"body"`
}
