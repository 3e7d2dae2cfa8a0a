package stomptest

import (
	"testing"

	"github.com/assay/assay/conformance/internal/parsefuzz"
	"github.com/assay/assay/conformance/stomptest/internal/decodecheck"
	"github.com/assay/assay/model/stompmodel"
)

// DecoderLimits are the sizes up to which a decoder reads every valid frame. 0 means no limit.
type DecoderLimits struct {
	Line    int // bytes of a command or header line as written, with its line ending
	Headers int // header lines of a frame, with repeats and content-length
	Body    int // bytes of a body
	Frame   int // bytes of a frame, from its command to its NUL
}

// FuzzDecoder checks a STOMP 1.2 decoder that has no size limits against the model; for one that has, use [FuzzDecoderWithin].
// decode returns the frames of a stream up to its end or first error, without heart-beats. It reads the commands of both
// directions and asks for no header. It may skip t for a known defect.
//
// The valid frames at the start of each input must be decoded as the model does, whatever their size. On the rest, which a decoder
// may tolerate or refuse, it must only not panic. Of a repeated header the first value is compared, and content-length may be
// left out. docs/fuzzing.md lists where the specification allows more than one reading.
func FuzzDecoder(f *testing.F, decode func(t *testing.T, stream []byte) []stompmodel.Frame) {
	f.Helper()
	FuzzDecoderWithin(f, DecoderLimits{}, decode)
}

// FuzzDecoderWithin is [FuzzDecoder] for a decoder with size limits. A frame beyond one of them may be refused, but if it is
// returned it must be whole. Frames at and just beyond each limit are added to the seeds, up to 16 MiB and 4096 headers.
func FuzzDecoderWithin(f *testing.F, limits DecoderLimits, decode func(t *testing.T, stream []byte) []stompmodel.Frame) {
	f.Helper()
	if min(limits.Line, limits.Headers, limits.Body, limits.Frame) < 0 {
		f.Fatalf("DecoderLimits%+v: a limit cannot be negative; 0 means none", limits)
	}
	if decode == nil {
		f.Fatal("decode is nil")
	}
	l := decodecheck.Limits(limits)
	parsefuzz.Run(f, "stomp", l.Seeds(), func(t *testing.T, input []byte) (int, *parsefuzz.Difference) {
		return decodecheck.Check(input, l, func(stream []byte) []stompmodel.Frame { return decode(t, stream) }, t.Log)
	})
}
