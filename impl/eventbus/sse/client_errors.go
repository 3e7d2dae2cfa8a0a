package sse

import (
	"errors"
	"fmt"
	"time"
)

// ErrBusy reports that another loop is already reading from the client.
var ErrBusy = errors.New("sse read: the client is being read already")

// StatusError reports a response status that neither starts nor ends a stream. It ends the loop; a new loop tries
// again.
type StatusError struct {
	Status int
	// RetryAfter is the response's Retry-After, in whole seconds, or 0 if it has none.
	RetryAfter time.Duration
	// Body is the start of the response body, at most 512 bytes.
	Body string
}

// Error names the status and the start of the body.
func (e *StatusError) Error() string {
	return fmt.Sprintf("sse read: status %d, want 200: %q", e.Status, short(e.Body))
}

// ContentTypeError reports a 200 response that is not an event stream. It ends the loop.
type ContentTypeError struct{ Found string }

// Error names the type.
func (e *ContentTypeError) Error() string {
	return fmt.Sprintf("sse read: content type %q, want text/event-stream", short(e.Found))
}

// RedirectError reports too many redirects. It ends the loop.
type RedirectError struct {
	Limit int
	To    string
}

// Error names the limit and where the redirect led.
func (e *RedirectError) Error() string {
	return fmt.Sprintf("sse read: more than %d redirects, the last to %q", e.Limit, short(e.To))
}

// FailuresError reports that ClientConfig.MaxFailures consecutive connections failed.
type FailuresError struct {
	Limit int
	Last  error // the last failure
}

// Error names the limit and the last failure.
func (e *FailuresError) Error() string {
	return fmt.Sprintf("sse read: %d connections in a row failed: %v", e.Limit, e.Last)
}

// Unwrap returns the last failure.
func (e *FailuresError) Unwrap() error { return e.Last }

// Reasons to connect again, which only [FailuresError] and logs show.
var (
	errEnd     = errors.New("the stream ended before it brought anything")
	errIdle    = errors.New("the stream brought nothing for too long")
	errConnect = errors.New("the answer took too long")
)
