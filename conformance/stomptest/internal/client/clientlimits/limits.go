// Package clientlimits holds all the limits that a user states for a client, and the models that are set to them.
package clientlimits

import (
	"fmt"
	"reflect"

	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/model/stompmodel/stompcodec"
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

// MoonSTOMP returns the default limits of MoonSTOMP, which are those of Assay's own client too.
func MoonSTOMP() Limits {
	decoder, send := stompcodec.DefaultCodecConfig(stompcodec.V12), stompmodel.DefaultSendLimits()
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
func (l Limits) Of(name framelimits.Name) int {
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

// Sizes returns the part of the limits that applies to a decoder.
func Sizes(l Limits) framelimits.Sizes {
	return framelimits.Sizes{Line: l.Line, Headers: l.Headers, Body: l.Body, Frame: l.Frame, Events: l.Events, MoonSTOMP: l.MoonSTOMP}
}

// Forms returns the forms of a limit on what is received, for which the statement decides.
func (l Limits) Forms(name framelimits.Name) []framelimits.Form { return Sizes(l).Forms(name) }

// Around returns the largest shape that has to be taken, and the smallest that has to be refused.
func (l Limits) Around(name framelimits.Name, form framelimits.Form) (taken, refused framelimits.Shape) {
	return Sizes(l).Around(framelimits.Shape{Part: name, Form: form, Size: l.Of(name)})
}

// Codec returns the settings of the codec model.
func (l Limits) Codec() stompcodec.CodecConfig { return Sizes(l).Codec() }

// Session returns the settings of the session model.
func (l Limits) Session() stompmodel.SessionConfig {
	return stompmodel.SessionConfig{
		MultiVersion: true, Decoder: new(l.Codec()), Scope: []stompmodel.SessionAction{},
		Send: stompmodel.SendLimits{Pair: framelimits.OrNone(l.SendLine) - len(":"), Headers: framelimits.OrNone(l.SendHeaders), Body: framelimits.OrNone(l.SendBody)},
		Limits: stompmodel.SessionLimits{
			Subscriptions: framelimits.OrNone(l.Subscriptions), Transactions: framelimits.OrNone(l.Transactions), Receipts: framelimits.OrNone(l.Receipts), Deliveries: framelimits.OrNone(l.Unacknowledged),
		},
	}
}

// Transport returns the settings of the transport model.
func (l Limits) Transport() stompmodel.TransportLimits {
	return stompmodel.TransportLimits{Events: framelimits.OrNone(l.Queue), EventBytes: framelimits.OrNone(l.QueueBytes), Waiters: framelimits.OrNone(l.Waiters), WriteBuffer: framelimits.OrNone(l.WriteBuffer)}
}

// ByReason gives the limit for which the session or the transport model refuses.
var ByReason = map[stompmodel.SessionReason]framelimits.Name{
	stompmodel.HeaderPair: framelimits.SendLine, stompmodel.HeaderCount: framelimits.SendHeaders, stompmodel.BodySize: framelimits.SendBody,
	stompmodel.SubscriptionCapacity: framelimits.Subscriptions, stompmodel.TransactionCapacity: framelimits.Transactions, stompmodel.ReceiptCapacity: framelimits.Receipts,
	stompmodel.DeliveryCapacity: framelimits.Unacknowledged, stompmodel.QueueFull: framelimits.Queue, stompmodel.QueueBytesFull: framelimits.QueueBytes,
	stompmodel.WaitersFull: framelimits.Waiters, stompmodel.WriteBufferFull: framelimits.WriteBuffer,
}
