package stomptest

import (
	"io"
	"testing"

	"github.com/assay/assay/conformance/stomptest/decodertest"
	"github.com/assay/assay/conformance/stomptest/internal/clientlimits"
	"github.com/assay/assay/model/stompmodel"
)

// FuzzStreamDecoder calls [decodertest.FuzzStream]. Of limits, only Line, Headers, Body, Frame, Events and MoonSTOMP apply.
func FuzzStreamDecoder(f *testing.F, limits Limits, decode func(t *testing.T, r io.Reader) []stompmodel.Frame) {
	f.Helper()
	decodertest.FuzzStream(f, streamOptions(f, limits), decode)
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

// FuzzDecoderDiff calls [decodertest.FuzzDiff].
func FuzzDecoderDiff(f *testing.F, d DecoderDiff) {
	f.Helper()
	decodertest.FuzzDiff(f, decodertest.Diff{
		A:           decodertest.Decoder{Name: d.A.Name, Options: streamOptions(f, d.A.Limits), Decode: d.A.Decode},
		B:           decodertest.Decoder{Name: d.B.Name, Options: streamOptions(f, d.B.Limits), Decode: d.B.Decode},
		OnlyDecided: d.OnlyDecided,
	})
}

func streamOptions(f *testing.F, limits Limits) decodertest.StreamOptions {
	f.Helper()
	if err := limits.Validate(); err != nil {
		f.Fatal(err)
	}
	return decodertest.StreamOptions(clientlimits.Sizes(limits))
}
