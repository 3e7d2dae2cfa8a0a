package stomptest

import (
	"cmp"
	"io"
	"testing"

	"github.com/assay/assay/conformance/internal/parsefuzz"
	"github.com/assay/assay/conformance/stomptest/internal/decodecheck"
	"github.com/assay/assay/model/stompmodel"
)

// FuzzStreamDecoder is [FuzzDecoder] for a decoder that reads a stream, in pieces that the fuzzer chooses, and that must enforce
// limits. decode returns the frames up to the end of r or the first error, without heart-beats. It must hand r itself to the decoder,
// since Assay watches how far that reads.
//
// A frame at a limit must be returned. One beyond it must be refused, and before the rest of it has come. Of limits, only Line,
// Headers, Body, Frame, Events and MoonSTOMP apply, up to 16 MiB and 4096 headers. A decoder that allocates a length which was only
// declared fails if Body or Frame is stated, and is otherwise printed as lax.
func FuzzStreamDecoder(f *testing.F, limits Limits, decode func(t *testing.T, r io.Reader) []stompmodel.Frame) {
	f.Helper()
	stream := streamOf(f, Decoder{Limits: limits, Decode: decode})
	parsefuzz.RunStream(f, "stomp", stream.Seeds(), func(t *testing.T, input []byte, pieces parsefuzz.Pieces) (int, *parsefuzz.Difference) {
		return stream.Check(input, pieces, func(r io.Reader) []stompmodel.Frame { return decode(t, r) }, t.Log)
	})
}

// A Decoder is one side of a [DecoderDiff].
type Decoder struct {
	Name string
	// Limits are those that are known. An input that is over one is not compared.
	Limits Limits
	// Decode is as for [FuzzStreamDecoder].
	Decode func(t *testing.T, r io.Reader) []stompmodel.Frame
}

// A DecoderDiff is two decoders to compare.
type DecoderDiff struct {
	A, B Decoder
	// OnlyDecided leaves out the differences that the laws allow, such as those on invalid input.
	OnlyDecided bool
}

// FuzzDecoderDiff fails if two decoders read an input differently. It shrinks the input, and says which decoder the model agrees
// with, if the laws decide that.
func FuzzDecoderDiff(f *testing.F, d DecoderDiff) {
	f.Helper()
	d.A.Name, d.B.Name = cmp.Or(d.A.Name, "A"), cmp.Or(d.B.Name, "B")
	diff := decodecheck.Diff([2]decodecheck.Side{{Stream: streamOf(f, d.A), Read: d.A.Decode}, {Stream: streamOf(f, d.B), Read: d.B.Decode}})
	diff.Names, diff.OnlyDecided = [2]string{d.A.Name, d.B.Name}, d.OnlyDecided
	diff.Run(f)
}

func streamOf(f *testing.F, d Decoder) *decodecheck.Stream {
	f.Helper()
	if d.Decode == nil {
		f.Fatal("the function that decodes is nil")
	}
	stream, err := decodecheck.NewStream(d.Limits, parsefuzz.Lax(f, d.Name))
	if err != nil {
		f.Fatal(err)
	}
	return stream
}
