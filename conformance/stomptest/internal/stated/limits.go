// Package stated holds the limits that a user states for a decoder or a client, the models that are set to them, and frames of
// exact sizes.
package stated

import (
	"cmp"
	"fmt"
	"math"
	"reflect"

	"github.com/assay/assay/model/stompmodel"
)

// Limits are what a decoder or a client must enforce. A field that is 0 states nothing.
type Limits struct {
	// What is received.
	Line    int `yaml:"line" unit:"bytes"`  // bytes of a command or header line as written, without its ending
	Headers int `yaml:"headers"`            // header lines of a frame, content-length included
	Body    int `yaml:"body" unit:"bytes"`  // bytes of a body
	Frame   int `yaml:"frame" unit:"bytes"` // bytes of a frame, from its command to its NUL
	Events  int `yaml:"-"`                  // frames and heart-beats that one Read may complete; only for a decoder

	// What a client sends.
	SendLine    int `yaml:"send-line" unit:"bytes"` // bytes of a header's name, colon and value
	SendHeaders int `yaml:"send-headers"`           // header lines on the wire, with those that the library adds
	SendBody    int `yaml:"send-body" unit:"bytes"` // bytes of a body

	// What a client holds.
	Subscriptions  int `yaml:"subscriptions"`
	Transactions   int `yaml:"transactions"`              // that are open
	Receipts       int `yaml:"receipts"`                  // that were asked for and have not come
	Unacknowledged int `yaml:"unacknowledged"`            // messages
	Queue          int `yaml:"queue"`                     // messages that the application has not taken
	QueueBytes     int `yaml:"queue-bytes" unit:"bytes"`  // of those messages
	Waiters        int `yaml:"waiters"`                   // calls that wait for an event
	WriteBuffer    int `yaml:"write-buffer" unit:"bytes"` // bytes that the socket has not taken

	// MoonSTOMP adds what only that library promises: a CR counts towards a line, a repeated header counts, a sent header counts
	// before escaping, and whatever arrives over a limit ends the session.
	MoonSTOMP bool `yaml:"moonstomp"`
}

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

// MoonSTOMP returns the default limits of MoonSTOMP, which are those of Assay's own client too.
func MoonSTOMP() Limits {
	decoder, send := stompmodel.DefaultCodecConfig(stompmodel.V12), stompmodel.DefaultSendLimits()
	session, transport := stompmodel.DefaultSessionLimits(), stompmodel.DefaultTransportLimits()
	return Limits{
		Line: decoder.Line, Headers: decoder.Headers, Body: decoder.Body, Events: decoder.Events,
		SendLine: send.Pair + len(":"), SendHeaders: send.Headers, SendBody: send.Body,
		Subscriptions: session.Subscriptions, Transactions: session.Transactions, Receipts: session.Receipts, Unacknowledged: session.Deliveries,
		Queue: transport.Events, QueueBytes: transport.EventBytes, Waiters: transport.Waiters, WriteBuffer: transport.WriteBuffer,
		MoonSTOMP: true,
	}
}

// Of returns the number of a limit; 0 if it is not stated.
func (l Limits) Of(name Name) int {
	for field, value := range reflect.ValueOf(l).Fields() {
		if field.Tag.Get("yaml") == string(name) {
			return int(value.Int())
		}
	}
	panic("there is no limit " + name)
}

// Validate reports a negative number.
func (l Limits) Validate() error {
	for field, value := range reflect.ValueOf(l).Fields() {
		if value.CanInt() && value.Int() < 0 {
			return fmt.Errorf("limits: %s is %d; leave a limit out, or write 0, to state none", field.Name, value.Int())
		}
	}
	return nil
}

// A Section is the part of a profile that describes a STOMP client.
type Section struct {
	Limits Limits `yaml:"limits"`
}

// Validate reports what is wrong with the limits.
func (s Section) Validate() error { return s.Limits.Validate() }

// orNone turns a limit that is not stated into one that nothing reaches.
func orNone(limit int) int { return cmp.Or(limit, math.MaxInt) }

// Codec returns the settings of the codec model. It has no limit on the events of a read, which depend on the reader's buffer.
func (l Limits) Codec() stompmodel.CodecConfig {
	return stompmodel.CodecConfig{
		Version: stompmodel.V12, Line: orNone(l.Line), Headers: orNone(l.Headers), Body: orNone(l.Body), Frame: l.Frame, Events: math.MaxInt,
	}
}

// Session returns the settings of the session model.
func (l Limits) Session() stompmodel.SessionConfig {
	return stompmodel.SessionConfig{
		MultiVersion: true, Decoder: new(l.Codec()), Scope: []stompmodel.SessionAction{},
		Send: stompmodel.SendLimits{Pair: orNone(l.SendLine) - len(":"), Headers: orNone(l.SendHeaders), Body: orNone(l.SendBody)},
		Limits: stompmodel.SessionLimits{
			Subscriptions: orNone(l.Subscriptions), Transactions: orNone(l.Transactions), Receipts: orNone(l.Receipts), Deliveries: orNone(l.Unacknowledged),
		},
	}
}

// Transport returns the settings of the transport model.
func (l Limits) Transport() stompmodel.TransportLimits {
	return stompmodel.TransportLimits{Events: orNone(l.Queue), EventBytes: orNone(l.QueueBytes), Waiters: orNone(l.Waiters), WriteBuffer: orNone(l.WriteBuffer)}
}

// ByRule and ByReason give the limit for which a model refuses.
var (
	ByRule = map[stompmodel.Rule]Name{
		stompmodel.RuleLineLimit: Line, stompmodel.RuleHeaderLimit: Headers, stompmodel.RuleBodyLimit: Body, stompmodel.RuleFrameLimit: Frame,
	}
	ByReason = map[stompmodel.SessionReason]Name{
		stompmodel.HeaderPair: SendLine, stompmodel.HeaderCount: SendHeaders, stompmodel.BodySize: SendBody,
		stompmodel.SubscriptionCapacity: Subscriptions, stompmodel.TransactionCapacity: Transactions, stompmodel.ReceiptCapacity: Receipts,
		stompmodel.DeliveryCapacity: Unacknowledged, stompmodel.QueueFull: Queue, stompmodel.QueueBytesFull: QueueBytes,
		stompmodel.WaitersFull: Waiters, stompmodel.WriteBufferFull: WriteBuffer,
	}
)
