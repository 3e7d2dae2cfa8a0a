package databus

import (
	"errors"
	"fmt"
)

// Errors caused by incorrect use of a bus.
var (
	// ErrNotStarted reports that a request was dropped because the bus is not
	// running.
	ErrNotStarted = errors.New("the bus is not running")
	// ErrNoJSON reports that the data of a publication is not valid JSON.
	ErrNoJSON = errors.New("the data is not valid JSON")
)

// A ConfigError reports a field of [Config] that is out of range.
type ConfigError struct {
	Field, Problem string
}

// Error returns a one line description.
func (e *ConfigError) Error() string { return "databus: " + e.Field + " " + e.Problem }

// An OpError reports a failed operation of the bus.
type OpError struct {
	Op    string // open, stop, publish, broadcast or handle
	Topic string // empty if the operation has no topic
	Err   error
}

// Error returns a one line description.
func (e *OpError) Error() string {
	if e.Topic == "" {
		return "databus " + e.Op + ": " + e.Err.Error()
	}
	return "databus " + e.Op + " " + e.Topic + ": " + e.Err.Error()
}

// Unwrap returns the underlying error.
func (e *OpError) Unwrap() error { return e.Err }

// A TopicError reports a topic that is too long or is not UTF-8.
type TopicError struct {
	Limit, Found int // topic lengths in bytes; if Found is within Limit, the topic is not UTF-8
}

// Error returns a one line description.
func (e *TopicError) Error() string {
	if e.Found > e.Limit {
		return fmt.Sprintf("databus: subscribe: the topic is longer than %d octets (%d)", e.Limit, e.Found)
	}
	return "databus: subscribe: the topic is not valid UTF-8"
}
