package decodertest

import (
	"cmp"
	"io"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/stomptest/internal/decodecheck"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
)

// StreamOptions are the limits that a decoder must enforce, up to 64 MiB and 4096 headers. A field that is 0 states nothing.
type StreamOptions struct {
	Line    int // bytes of a command or header line as written, without its ending
	Headers int // header lines of a frame, content-length included
	Body    int // bytes of a body
	Frame   int // bytes of a frame, from its command to its NUL
	Events  int // frames and heart-beats that one Read may complete

	// MoonSTOMP adds what only that library promises: a CR counts towards a line, a repeated header counts, and no frame is returned
	// behind one that is over a limit.
	MoonSTOMP bool
}

// FuzzStream is [Fuzz] for a decoder that reads a stream, in pieces that the fuzzer chooses, and that must enforce limits. decode
// returns the frames up to the end of r or the first error, without heart-beats. It must hand r itself to the decoder, since Assay
// watches how far that reads.
//
// A frame at a limit must be returned. One beyond it must be refused, and before the rest of it has come. A decoder that allocates a
// length which was only declared fails if Body or Frame is stated, and is otherwise printed as lax.
func FuzzStream(f *testing.F, o StreamOptions, decode func(t *testing.T, r io.Reader) []Frame) {
	f.Helper()
	stream := streamOf(f, Decoder{Options: o, Decode: decode})
	decode = parsefuzz.Guarded(decode)
	parsefuzz.RunStream(f, decodecheck.Protocol, stream.Seeds, func(t *testing.T, input []byte, pieces parsefuzz.Pieces) (int, *parsefuzz.Difference) {
		return stream.Check(input, pieces, func(r io.Reader) []Frame { return decode(t, r) }, t.Log)
	})
}

// A Decoder is one side of a [Diff].
type Decoder struct {
	Name string
	// Options have the limits that are known. An input that is over one is not compared.
	Options StreamOptions
	// Decode is as for [FuzzStream].
	Decode func(t *testing.T, r io.Reader) []Frame
}

// A Diff is two decoders to compare.
type Diff struct {
	A, B Decoder
	// OnlyDecided leaves out the differences that the laws allow, such as those on invalid input.
	OnlyDecided bool
}

// FuzzDiff fails if two decoders read an input differently. It shrinks the input, and says which decoder the model agrees with, if the
// laws decide that.
func FuzzDiff(f *testing.F, d Diff) {
	f.Helper()
	d.A.Name, d.B.Name = cmp.Or(d.A.Name, "A"), cmp.Or(d.B.Name, "B")
	diff := decodecheck.Diff([2]decodecheck.Side{
		{Stream: streamOf(f, d.A), Read: parsefuzz.Guarded(d.A.Decode)}, {Stream: streamOf(f, d.B), Read: parsefuzz.Guarded(d.B.Decode)},
	})
	diff.Names, diff.OnlyDecided = [2]string{d.A.Name, d.B.Name}, d.OnlyDecided
	diff.Run(f)
}

func streamOf(f *testing.F, d Decoder) *decodecheck.Stream {
	f.Helper()
	if d.Decode == nil {
		f.Fatal("the function that decodes is nil")
	}
	stream, err := decodecheck.NewStream(framelimits.Sizes(d.Options), parsefuzz.Lax(f, d.Name))
	if err != nil {
		testlog.Of(f).Fatal(err)
	}
	return stream
}
