package stompmodel

import "github.com/assay/assay/model/stompmodel/stompcodec"

// The types of the codec machine, which [stompcodec] defines.
type (
	// Version is [stompcodec.Version].
	Version = stompcodec.Version
	// Header is [stompcodec.Header].
	Header = stompcodec.Header
	// Frame is [stompcodec.Frame].
	Frame = stompcodec.Frame
	// Event is [stompcodec.Event].
	Event = stompcodec.Event
	// Rule is [stompcodec.Rule].
	Rule = stompcodec.Rule
	// CodecError is [stompcodec.CodecError].
	CodecError = stompcodec.CodecError
	// CodecConfig is [stompcodec.CodecConfig].
	CodecConfig = stompcodec.CodecConfig
	// CodecState is [stompcodec.CodecState].
	CodecState = stompcodec.CodecState
	// Codec is [stompcodec.Codec].
	Codec = stompcodec.Codec
	// Decoded is [stompcodec.Decoded].
	Decoded = stompcodec.Decoded
	// EncodeError is [stompcodec.EncodeError].
	EncodeError = stompcodec.EncodeError
)

// The constants of [stompcodec].
const (
	V10                 = stompcodec.V10
	V11                 = stompcodec.V11
	V12                 = stompcodec.V12
	RuleLineLimit       = stompcodec.RuleLineLimit
	RuleHeaderLimit     = stompcodec.RuleHeaderLimit
	RuleBodyLimit       = stompcodec.RuleBodyLimit
	RuleEventLimit      = stompcodec.RuleEventLimit
	RuleFrameLimit      = stompcodec.RuleFrameLimit
	RuleNulInLine       = stompcodec.RuleNulInLine
	RuleBareCR          = stompcodec.RuleBareCR
	RuleUTF8            = stompcodec.RuleUTF8
	RuleUnknownCommand  = stompcodec.RuleUnknownCommand
	RuleHeaderShape     = stompcodec.RuleHeaderShape
	RuleRawColon        = stompcodec.RuleRawColon
	RuleEscape          = stompcodec.RuleEscape
	RuleContentLength   = stompcodec.RuleContentLength
	RuleBodyForbidden   = stompcodec.RuleBodyForbidden
	RuleTerminator      = stompcodec.RuleTerminator
	RuleTruncated       = stompcodec.RuleTruncated
	RuleSpent           = stompcodec.RuleSpent
	RuleUnrepresentable = stompcodec.RuleUnrepresentable
	RuleHeader10        = stompcodec.RuleHeader10
)

// Versions calls [stompcodec.Versions].
func Versions() []Version {
	return stompcodec.Versions()
}

// ParseVersion calls [stompcodec.ParseVersion].
func ParseVersion(name string) (Version, error) {
	return stompcodec.ParseVersion(name)
}

// DefaultCodecConfig calls [stompcodec.DefaultCodecConfig].
func DefaultCodecConfig(v Version) CodecConfig {
	return stompcodec.DefaultCodecConfig(v)
}

// NewCodec calls [stompcodec.NewCodec].
func NewCodec(cfg CodecConfig) (Codec, error) {
	return stompcodec.NewCodec(cfg)
}

// Decode calls [stompcodec.Decode].
func Decode(cfg CodecConfig, chunks [][]byte, end bool) (Decoded, error) {
	return stompcodec.Decode(cfg, chunks, end)
}

// Encode calls [stompcodec.Encode].
func Encode(v Version, f Frame) ([]byte, *EncodeError) {
	return stompcodec.Encode(v, f)
}
