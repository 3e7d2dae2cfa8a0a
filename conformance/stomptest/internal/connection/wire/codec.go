package wire

import (
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
)

// What every case needs of packages codec and record.
type (
	Frame  = codec.Frame
	Header = codec.Header
	Reader = codec.Reader
	Match  = codec.Match
	Reply  = record.Reply
)

// See package codec.
var (
	NewFrame = codec.NewFrame
	Quoted   = codec.Quoted
	Escape   = codec.Escape
	Is       = codec.Is
	HasBody  = codec.HasBody
	AnyFrame = codec.AnyFrame
)
