package stompcodec

// A session holds a decoder. It follows the handshake itself, and its states are told apart by those of the decoder.

// VersionAfter returns the version that reads the octets after f, if v has read f.
func VersionAfter(c Codec, v Version, f Frame) Version { return c.versionAfter(v, f) }

// WithVersion returns s with v as the version whose rules read the next octet.
func WithVersion(s CodecState, v Version) CodecState {
	s.version = v
	return s
}

// Unfinished is what a decoder has of its next frame.
type Unfinished struct {
	Phase   int // differs between the places in the grammar where the next octet may fall
	Line    []byte
	Command string
	Headers []Header
	Body    []byte
	Length  int // octets still to come of a counted body
}

// UnfinishedOf returns what s has of its next frame. The caller must not change the headers.
func UnfinishedOf(s CodecState) Unfinished {
	return Unfinished{Phase: int(s.phase), Line: s.line.bytes(), Command: s.command, Headers: s.headers, Body: s.body.bytes(), Length: s.length}
}
