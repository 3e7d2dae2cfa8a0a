// Package relay defines the backend of a stateless edge: a [Sink] that stores incoming ops, and a [Feed] that supplies outgoing events.
// It implements both in memory; package natsstream implements them on JetStream.
//
// This package is for programs that run package substrate as a relay edge, and for authors of a backend.
package relay

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Window is how long a sink must detect duplicates of an op (SUBSTRATE-RELAY-007).
const Window = 7 * 24 * time.Hour

// An Op is an operation or an answer that a browser has sent to an edge.
type Op struct {
	Peer    string // the browser's authenticated id
	Obj     string
	ObjKind string // session or queue
	Kind    string // open, close, send, req, or an answer
	Answer  bool   // answers and ops have separate id spaces (SUBSTRATE-ANSWER-003)
	ID      string
	Seq     uint64
	Code    string // error code of a reject or err
	Msg     string
	Body    []byte // nil if absent; empty but not nil for a zero-length body
}

// A Stored is the position of an op in the sink.
type Stored struct {
	Seq       uint64 // position in the stream, starting at 1
	Duplicate bool   // the op had been stored before
}

// A Sink keeps what browsers send. An edge makes one call at a time for each object, in the order of the ops, and acknowledges an op when its
// call has returned nil (SUBSTRATE-RELAY-002, SUBSTRATE-RELAY-003).
type Sink interface {
	// Store stores op once per peer, class and id, even across edges: a repeat returns Duplicate (SUBSTRATE-RELAY-006). After an error
	// the op may or may not be stored.
	Store(ctx context.Context, op Op) (Stored, error)

	// Remembers returns the deduplication window: how long after storing an op the sink still detects duplicates of it.
	Remembers() time.Duration
}

// A ForgetfulError says that a sink's deduplication window is shorter than [Window].
type ForgetfulError struct {
	Remembers time.Duration
}

func (e *ForgetfulError) Error() string {
	return fmt.Sprintf("the sink deduplicates ops for %v, at least %v is required (SUBSTRATE-RELAY-007)", e.Remembers, Window)
}

// Check returns a [*ForgetfulError] if the sink's deduplication window is too short.
func Check(s Sink) error {
	if r := s.Remembers(); r < Window {
		return &ForgetfulError{r}
	}
	return nil
}

// A Message is the content of an event. The zero value is a send without a body.
type Message struct {
	Kind string // send, or any other kind of op or answer; empty means send
	// ID is the op's id; for an answer, the id of the op it answers. If it is empty, an id is derived from the event's seq.
	ID   string
	Code string // error code of a reject or err
	Msg  string
	Body []byte // nil if absent; empty but not nil for a zero-length body
}

// An Event is one entry of an object's stream. Seqs increase but are not consecutive, because all objects share one sequence.
type Event struct {
	Message
	Seq  uint64
	Prev uint64 // seq of the same object's previous event; 0 for the first (SUBSTRATE-FEED-001)
	// Trimmed says that requested events before this one are no longer stored (SUBSTRATE-FEED-006).
	Trimmed bool
}

// A Feed supplies the event streams that an edge pushes to browsers.
type Feed interface {
	// Resume returns an object's events with seq >= from, followed by new events as they arrive (SUBSTRATE-FEED-003). It must work on any
	// replica, without state from another edge.
	Resume(ctx context.Context, peer, obj string, from uint64) (Events, error)
}

// Events iterates over a stream. Only one goroutine may read from it.
type Events interface {
	// Next returns the next event as soon as there is one. It fails when ctx ends or the stream does.
	Next(ctx context.Context) (Event, error)

	// Close stops the iteration. It does not wait for a pending Next to return.
	Close()
}

// ErrClosed is returned by Next after the [Events] has been closed.
var ErrClosed = errors.New("the event stream is closed")
