package record

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// Reply is what waiting for a frame came to.
type Reply struct {
	Frame *codec.Frame // the frame, nil if it did not come
	Error *codec.Frame // an ERROR that came instead
	Ended conformance.Ending
	Code  int  // of a WebSocket that the target closed
	Timed bool // the deadline passed with the connection open
}

// TooBig reports whether a WebSocket was closed for a message's size (RFC 6455, section 7.4.1).
func (o Reply) TooBig() bool { return o.Code == 1009 }

// String says what was seen, for a report.
func (o Reply) String() string {
	switch {
	case o.Frame != nil:
		return o.Frame.String()
	case o.Error != nil:
		return o.Error.String()
	case o.TooBig():
		return "WebSocket closed with status 1009: the message is over a size limit"
	case o.Code != 0:
		return fmt.Sprintf("WebSocket closed with status %d", o.Code)
	case o.Ended != conformance.Open:
		return "connection " + o.Ended.String()
	default:
		return "nothing"
	}
}

// Objection is like String, with only the text of an ERROR.
func (o Reply) Objection() string {
	if o.Error == nil {
		return o.String()
	}
	// The body is often a stack trace, of which the first line says enough.
	body, _, _ := strings.Cut(strings.TrimSpace(string(o.Error.Body)), "\n")
	text := o.Error.Get("message")
	if len(text) < 30 && body != "" && body != text {
		text = strings.TrimPrefix(text+": "+body, ": ")
	}
	return "ERROR " + codec.Quoted(text, 200)
}

// Kind says what was seen without anything that differs from run to run.
func (o Reply) Kind() string {
	switch {
	case o.Frame != nil:
		return o.Frame.Command
	case o.Error != nil:
		return "ERROR"
	case o.Ended != conformance.Open:
		return "connection " + o.Ended.String()
	default:
		return "no answer"
	}
}
