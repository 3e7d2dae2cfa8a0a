package socket

import (
	"errors"
	"fmt"
)

// Close codes, in addition to the standard WebSocket ones.
const (
	CloseMalformed = 4000 // a message violates the protocol
	CloseSlow      = 4001 // the client reads too slowly
	CloseTopics    = 4002 // the client subscribes to too many topics
)

// Errors of a transport or server.
var (
	// ErrNotOpen reports a publication on a transport that is not open.
	ErrNotOpen = errors.New("databus socket: the connection is not open")
	// ErrBacklog reports that the send queue is full because the server reads
	// too slowly.
	ErrBacklog = errors.New("databus socket: the send queue is full")
	// ErrSilent reports that the server did not answer a ping.
	ErrSilent = errors.New("databus socket: the server does not answer")
	// ErrSubprotocol reports that the server did not agree to [Subprotocol].
	ErrSubprotocol = errors.New("databus socket: the server does not speak " + Subprotocol)
	// ErrClosed reports that the server is closed.
	ErrClosed = errors.New("databus socket: the server is closed")
)

// A ConfigError reports a field of a [Config] or [ServerConfig] that is out of
// range.
type ConfigError struct {
	Field, Problem string
}

// Error returns a one line description.
func (e *ConfigError) Error() string { return "databus socket: " + e.Field + " " + e.Problem }

// A MessageError reports a message that violates the protocol or cannot be
// sent.
type MessageError struct {
	Op      string // the message's op; empty if unknown
	Problem string
}

// Error returns a one line description.
func (e *MessageError) Error() string {
	if e.Op == "" {
		return "databus socket: message: " + e.Problem
	}
	return "databus socket: message " + e.Op + ": " + e.Problem
}

// An EndError describes the unexpected end of a connection.
type EndError struct {
	Code   int // the close code; 0 if no close frame arrived
	Reason string
	Err    error
}

// Error returns a one line description.
func (e *EndError) Error() string {
	if e.Code == 0 {
		return fmt.Sprintf("databus socket: the connection ended: %v", e.Err)
	}
	return fmt.Sprintf("databus socket: the server ended the connection with %d: %s", e.Code, e.Reason)
}

// Unwrap returns the underlying error.
func (e *EndError) Unwrap() error { return e.Err }
