package databus

import (
	"context"
	"encoding/json"

	"github.com/assay/assay/impl/databus/record"
)

// A Status is the state of a transport: connecting, connected, disconnected or error.
type Status = record.Status

// The states of a transport.
const (
	Connecting   = record.Connecting
	Connected    = record.Connected
	Disconnected = record.Disconnected
	Failed       = record.Failed
)

// A Transport is the connection of one tab to the server. The bus never calls Start and Stop concurrently (DATABUS-LIFECYCLE-001). It
// calls the other methods synchronously: they must not block or call the bus, and may be called repeatedly for the same topic.
type Transport interface {
	// Start opens the connection and returns when it is open or has failed. It may be called again after a failure was reported to r,
	// without a Stop in between; it then starts afresh, without subscriptions.
	Start(ctx context.Context, r Receiver) error
	Subscribe(topic string)
	Unsubscribe(topic string)
	Publish(topic string, data json.RawMessage) error
	// Stop closes the connection and returns when it is closed.
	Stop(ctx context.Context) error
}

// A Receiver receives the events of a transport. It may be called from any goroutine, but not from inside a Transport method other than
// Start.
type Receiver interface {
	// Status reports the connection's current status. A successful Start implies connected, unless another status was reported
	// meanwhile.
	Status(s Status)
	// Message delivers a publication from the server.
	Message(topic string, data json.RawMessage)
}
