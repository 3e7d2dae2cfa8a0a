// Package decodertest fuzzes a STOMP 1.2 decoder against Assay's model, with go test and go test -fuzz.
//
// Start with [Fuzz]. [FuzzStream] also cuts the input into reads and demands that limits are enforced, and [FuzzDiff] compares two
// decoders. The package needs little of Assay and of other modules, so the first build is quick. docs/go-fuzz.md is the guide.
package decodertest

import (
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/stomptest/internal/decodecheck"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A Frame is what a decoder returns: a Command, its Headers in the order of the wire, and a Body.
type Frame = stompcodec.Frame

// A Header is the Name and the Value of a header, both unescaped.
type Header = stompcodec.Header

// Options are the sizes up to which a decoder must accept every valid frame. 0 means no limit.
type Options struct {
	Line    int // bytes of a command or header line as written, with its line ending
	Headers int // header lines of a frame, with repeats and content-length
	Body    int // bytes of a body
	Frame   int // bytes of a frame, from its command to its NUL
}

// Fuzz checks a decoder against the model. decode returns the frames of a stream up to its end or first error, without heart-beats.
// It must accept both client and server commands and must not require any header.
//
// Each defect is printed once, with its smallest input. ASSAY_WRITE_BASELINE=1 go test lists the defects in testdata/assay, after which
// only new ones fail.
//
// The valid frames at the start of each input must decode as they do in the model. The decoder may accept or reject the rest, but must
// not panic. Only the first value of a repeated header is compared, and content-length may be omitted.
//
// A frame that exceeds a limit of o may be rejected, but must not be truncated. Frames at and just over each limit are added to the
// seeds, for limits up to 64 MiB and 4096 headers. To demand that the limits are enforced, use [FuzzStream].
func Fuzz(f *testing.F, o Options, decode func(t *testing.T, stream []byte) []Frame) {
	f.Helper()
	if min(o.Line, o.Headers, o.Body, o.Frame) < 0 {
		testlog.Of(f).Fatalf("limits %+v: a limit cannot be negative; 0 means none", o)
	}
	if decode == nil {
		f.Fatal("decode is nil")
	}
	limits := decodecheck.Limits(o)
	limits.NoteUntried(f)
	guard := &decodecheck.Guard{Lax: parsefuzz.Lax(f, "")}
	decode = parsefuzz.Guarded(decode)
	parsefuzz.Run(f, decodecheck.Protocol, limits.Seeds, func(t *testing.T, input []byte) (int, *parsefuzz.Difference) {
		return decodecheck.Check(input, limits, guard, func(stream []byte) []Frame { return decode(t, stream) }, t.Log)
	})
}
