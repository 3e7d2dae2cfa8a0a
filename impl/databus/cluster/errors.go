package cluster

import "errors"

// ErrClosed reports that the cluster's channel is not open, because the page is suspended or the cluster is not running.
var ErrClosed = errors.New("the channel is closed")

// A ConfigError reports a field of [Config] that is out of range.
type ConfigError struct {
	Field, Problem string
}

// Error returns a one line description.
func (e *ConfigError) Error() string { return "databus cluster: " + e.Field + " " + e.Problem }

// A PostError reports a frame that could not be sent.
type PostError struct {
	Type string // the frame's type
	Err  error
}

// Error returns a one line description.
func (e *PostError) Error() string { return "databus cluster: post " + e.Type + ": " + e.Err.Error() }

// Unwrap returns the underlying error.
func (e *PostError) Unwrap() error { return e.Err }
