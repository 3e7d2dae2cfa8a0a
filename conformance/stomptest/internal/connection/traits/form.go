package traits

import "github.com/assay/assay/conformance/stomptest/internal/connection/codec"

// A Form is an optional header without which a faulty target does not deliver. The probe finds out whether it needs one, and cases then
// add it, so that the fault does not keep them from judging anything else.
type Form struct {
	Command string
	codec.Header
	Law string // that lets a client leave it out
}

var Forms = []Form{
	{"SUBSCRIBE", codec.Header{Name: "ack", Value: "auto"}, "SUBSCRIBE-004"},
	{"SEND", codec.Header{Name: "content-type", Value: "text/plain"}, "SEND-004"},
}
