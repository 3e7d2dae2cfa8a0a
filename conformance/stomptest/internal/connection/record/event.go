package record

import (
	"bytes"
	"time"

	"github.com/assay/assay/conformance"
)

// A Sink takes the traffic of an attempt as it happens, since a [Record] holds only a part of a large one. It answers nothing, so
// nothing that a connection does can depend on it.
type Sink interface{ Take(Event) }

// An Event is something that has happened on a connection.
type Event struct {
	Conn   ConnID
	Kind   EventKind
	At     time.Time
	Name   string             // of a connection that is opened
	Data   []byte             // that is written or read
	Ending conformance.Ending // by the target
}

// An EventKind says what has happened.
type EventKind int

// The kinds of event.
const (
	Opened EventKind = iota
	Written
	Read
	Left      // by the client
	Ended     // by the target
	LostTrack // from now on the target may get frames that no event shows
)

// Reads is a [Sink] that counts what has been read.
type Reads struct {
	Octets int
	// Latest is when more than heart-beats last came. A broker that makes a producer wait goes on beating, which is no progress.
	Latest time.Time
}

// Take counts a read.
func (r *Reads) Take(e Event) {
	if e.Kind != Read {
		return
	}
	r.Octets += len(e.Data)
	if len(bytes.TrimLeft(e.Data, "\r\n")) > 0 {
		r.Latest = e.At
	}
}
