package record

import (
	"hash/crc32"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A Record is what the connections of one attempt have written and read, in order. It is bounded, and forgets a connection that
// reaches the bound.
type Record struct {
	Conns   []Conn
	Entries []Entry
	Undrawn map[string]int // by destination: SENDs less deliveries that need no ACK
	Markers ConnID         // that gets the marker messages of a target without receipts; 0: none
	// Added names the headers that settings have added, by command; nil: the session has no settings.
	Added map[string][]codec.Header
	// Lacking says that the session has steps which the entries lack, so that no script can be made of it.
	Lacking bool
}

// A ConnID numbers the connections of a record from 1. Zero stands for none.
type ConnID int

// Conn returns the connection with an id.
func (r *Record) Conn(id ConnID) *Conn { return &r.Conns[id-1] }

// Incomplete reports whether a connection has written something that the entries lack.
func (r *Record) Incomplete() bool {
	return slices.ContainsFunc(r.Conns, func(c Conn) bool { return c.Unseen || c.Forgotten })
}

// A Conn is how one connection stood when the record was taken.
type Conn struct {
	ID            ConnID
	Name, Version string
	WebSocket     bool
	Unfinished    []byte // the start of a frame of the target; nil: none
	// Ending is that of the socket, at EndedAt. ReadEnding is the same once all bytes before it are among the entries.
	Ending, ReadEnding conformance.Ending
	EndedAt            time.Time
	Unseen             bool   // it has written past the record
	Forgotten          bool   // for its volume
	Sync               []byte // the latest SEND that only synchronises
}

// An Entry is one write, one received frame, or the client's leaving.
type Entry struct {
	Conn          ConnID
	At            time.Time
	Version       string
	Wrote         []byte
	Got           *codec.Frame
	Leaves, Reset bool
	HangsUp       bool // it leaves a WebSocket without a Close frame
}

// A MessageKey tells the messages of a record apart.
type MessageKey struct {
	Destination string
	body        uint32
}

// KeyOf returns that of a SEND or a MESSAGE.
func KeyOf(f *codec.Frame) MessageKey {
	return MessageKey{f.Get("destination"), crc32.ChecksumIEEE(f.Body)}
}

// LargestWrite returns the most bytes that a connection has written at once.
func (r *Record) LargestWrite() (n int) {
	for _, e := range r.Entries {
		n = max(n, len(e.Wrote))
	}
	return n
}
