package wire

import "github.com/assay/assay/conformance/stomptest/internal/codec"

// What every case needs of package codec.
type (
	Frame  = codec.Frame
	Header = codec.Header
	Reader = codec.Reader
)

// See package codec.
var (
	NewFrame = codec.NewFrame
	Quoted   = codec.Quoted
	Escape   = codec.Escape
)
