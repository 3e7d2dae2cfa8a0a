// Package framelimits holds the names of the limits that a user can state, the limits on a frame that arrives, and frames of exact sizes.
// The fuzz helpers for decoders use it, so it imports no more of the model than the codec.
package framelimits

import (
	"cmp"
	"math"

	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A Name is the key of a limit in a profile.
type Name string

// The limits of a client.
const (
	Line           Name = "line"
	Headers        Name = "headers"
	Body           Name = "body"
	Frame          Name = "frame"
	SendLine       Name = "send-line"
	SendHeaders    Name = "send-headers"
	SendBody       Name = "send-body"
	Subscriptions  Name = "subscriptions"
	Transactions   Name = "transactions"
	Receipts       Name = "receipts"
	Unacknowledged Name = "unacknowledged"
	Queue          Name = "queue"
	QueueBytes     Name = "queue-bytes"
	Waiters        Name = "waiters"
	WriteBuffer    Name = "write-buffer"
)

// Received are the limits on a frame that arrives.
var Received = []Name{Line, Headers, Body, Frame}

// Sizes are the limits on what a decoder reads. Their meaning is that of the same fields of decodertest.StreamOptions.
type Sizes struct {
	Line, Headers, Body, Frame, Events int
	MoonSTOMP                          bool
}

// Of returns the number of one of the limits in [Received]; 0 if it is not stated.
func (l Sizes) Of(name Name) int {
	return map[Name]int{Line: l.Line, Headers: l.Headers, Body: l.Body, Frame: l.Frame}[name]
}

// OrNone turns a limit that is not stated into one that nothing reaches.
func OrNone(limit int) int { return cmp.Or(limit, math.MaxInt) }

// Codec returns the settings of the codec model. It has no limit on the events of a read, which depend on the reader's buffer.
func (l Sizes) Codec() stompcodec.CodecConfig {
	return stompcodec.CodecConfig{
		Version: stompcodec.V12, Line: OrNone(l.Line), Headers: OrNone(l.Headers), Body: OrNone(l.Body), Frame: l.Frame, Events: math.MaxInt,
	}
}

// ByRule gives the limit for which the codec model refuses.
var ByRule = map[stompcodec.Rule]Name{
	stompcodec.RuleLineLimit: Line, stompcodec.RuleHeaderLimit: Headers, stompcodec.RuleBodyLimit: Body, stompcodec.RuleFrameLimit: Frame,
}
