package eventbusmodel

import "github.com/assay/assay/model/eventbusmodel/ssestream"

// The types of an SSE body, which [ssestream] defines.
type (
	// StreamEvent is [ssestream.StreamEvent].
	StreamEvent = ssestream.StreamEvent
	// Stream is [ssestream.Stream].
	Stream = ssestream.Stream
	// LineKind is [ssestream.LineKind].
	LineKind = ssestream.LineKind
	// StreamLine is [ssestream.StreamLine].
	StreamLine = ssestream.StreamLine
	// StreamParser is [ssestream.StreamParser].
	StreamParser = ssestream.StreamParser
)

// The constants of [ssestream].
const (
	LineIgnored  = ssestream.LineIgnored
	LineComment  = ssestream.LineComment
	LineData     = ssestream.LineData
	LineEvent    = ssestream.LineEvent
	LineID       = ssestream.LineID
	LineRetry    = ssestream.LineRetry
	LineBlank    = ssestream.LineBlank
	LineDispatch = ssestream.LineDispatch
)

// ParseStream calls [ssestream.ParseStream].
func ParseStream(body []byte) Stream {
	return ssestream.ParseStream(body)
}

// ParseStreamAfter calls [ssestream.ParseStreamAfter].
func ParseStreamAfter(lastEventID string, body []byte) Stream {
	return ssestream.ParseStreamAfter(lastEventID, body)
}

// DecodeText calls [ssestream.DecodeText].
func DecodeText(octets []byte) string {
	return ssestream.DecodeText(octets)
}

// NewStreamParser calls [ssestream.NewStreamParser].
func NewStreamParser(lastEventID string) *StreamParser {
	return ssestream.NewStreamParser(lastEventID)
}
