package stomptest

import (
	"testing"

	"github.com/assay/assay/conformance/internal/parsefuzz"
	"github.com/assay/assay/conformance/stomptest/internal/decodecheck"
	"github.com/assay/assay/model/stompmodel"
)

// DecoderLimits are the sizes up to which a decoder must accept every valid frame. 0 means no limit.
type DecoderLimits struct {
	Line    int // bytes of a command or header line as written, with its line ending
	Headers int // header lines of a frame, with repeats and content-length
	Body    int // bytes of a body
	Frame   int // bytes of a frame, from its command to its NUL
}

// FuzzDecoder checks a STOMP 1.2 decoder against the model. For a decoder with size limits, use [FuzzDecoderWithin]. decode returns the
// frames of a stream up to its end or first error, without heart-beats. It must accept both client and server commands and must not
// require any header. It may skip t for a known defect.
//
// The valid frames at the start of each input must decode as they do in the model, whatever their size. The decoder may accept or
// reject the rest, but must not panic. Only the first value of a repeated header is compared, and content-length may be omitted.
// docs/go-fuzz.md lists where the specification is ambiguous.
func FuzzDecoder(f *testing.F, decode func(t *testing.T, stream []byte) []stompmodel.Frame) {
	f.Helper()
	FuzzDecoderWithin(f, DecoderLimits{}, decode)
}

// FuzzDecoderWithin is [FuzzDecoder] for a decoder with size limits. A frame that exceeds a limit may be rejected, but must not be
// truncated. Frames at and just over each limit are added to the seed corpus, up to 16 MiB and 4096 headers. To demand that the limits are
// enforced, use [FuzzStreamDecoder].
func FuzzDecoderWithin(f *testing.F, limits DecoderLimits, decode func(t *testing.T, stream []byte) []stompmodel.Frame) {
	f.Helper()
	if min(limits.Line, limits.Headers, limits.Body, limits.Frame) < 0 {
		f.Fatalf("DecoderLimits%+v: a limit cannot be negative; 0 means none", limits)
	}
	if decode == nil {
		f.Fatal("decode is nil")
	}
	l := decodecheck.Limits(limits)
	guard := &decodecheck.Guard{Lax: parsefuzz.Lax(f, "")}
	parsefuzz.Run(f, "stomp", l.Seeds(), func(t *testing.T, input []byte) (int, *parsefuzz.Difference) {
		return decodecheck.Check(input, l, guard, func(stream []byte) []stompmodel.Frame { return decode(t, stream) }, t.Log)
	})
}
