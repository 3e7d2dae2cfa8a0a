package stomptest

import (
	"testing"

	"github.com/assay/assay/conformance/stomptest/decodertest"
	"github.com/assay/assay/model/stompmodel"
)

// DecoderLimits are the sizes up to which a decoder must accept every valid frame. 0 means no limit.
type DecoderLimits struct {
	Line    int // bytes of a command or header line as written, with its line ending
	Headers int // header lines of a frame, with repeats and content-length
	Body    int // bytes of a body
	Frame   int // bytes of a frame, from its command to its NUL
}

// FuzzDecoder calls [decodertest.Fuzz] without limits. That package builds much faster than this one.
func FuzzDecoder(f *testing.F, decode func(t *testing.T, stream []byte) []stompmodel.Frame) {
	f.Helper()
	decodertest.Fuzz(f, decodertest.Options{}, decode)
}

// FuzzDecoderWithin calls [decodertest.Fuzz].
func FuzzDecoderWithin(f *testing.F, limits DecoderLimits, decode func(t *testing.T, stream []byte) []stompmodel.Frame) {
	f.Helper()
	decodertest.Fuzz(f, decodertest.Options(limits), decode)
}
