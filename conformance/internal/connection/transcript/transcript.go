// Package transcript records what goes over the wire in one case.
package transcript

import (
	"bytes"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/assay/assay/conformance/result"
)

// Bounds of a transcript: enough to read what happened, never enough to fill a disk.
const (
	MaxRecordOctets     = 2 << 10  // octets shown of one record
	maxTranscriptOctets = 24 << 10 // octets shown of one case
	MaxRecords          = 400
	maxBlankRecords     = 60 // received records of nothing but line ends
	maxBlankOctets      = 32 // shown of each
)

// A Transcript records what went over the wire in one case. It is safe for concurrent use.
type Transcript struct {
	start time.Time

	mu      sync.Mutex
	records []result.Record
	shown   int
	dropped int
	blank   int
}

// New returns an empty transcript, whose times count from now.
func New() *Transcript { return &Transcript{start: time.Now()} }

// Rewind forgets what was recorded; times still count from the start of the case.
func (t *Transcript) Rewind() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.records, t.shown, t.dropped, t.blank = nil, 0, 0, 0
}

// Octets records octets sent (">") or received ("<") on a connection.
func (t *Transcript) Octets(conn, dir string, p []byte) {
	t.mu.Lock()
	defer t.mu.Unlock()
	limit := MaxRecordOctets
	if len(p) > 0 && len(bytes.Trim(p, "\r\n")) == 0 && dir == "<" {
		// Heart-beats without end must not crowd out the frames.
		t.blank++
		if t.blank > maxBlankRecords {
			t.dropped++
			return
		}
		limit = maxBlankOctets
	}
	shown := min(len(p), limit, max(0, maxTranscriptOctets-t.shown))
	if len(t.records) >= MaxRecords || (shown == 0 && len(p) > 0) {
		t.dropped++
		return
	}
	t.shown += shown
	t.records = append(t.records, result.Record{
		Millis: t.Millis(), Conn: conn, Dir: dir,
		Text: result.Escape(p[:shown]), Octets: len(p), Cut: shown < len(p),
	})
}

// Event records something that happened to a connection.
func (t *Transcript) Event(conn, text string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.records) >= MaxRecords {
		t.dropped++
		return
	}
	t.records = append(t.records, result.Record{Millis: t.Millis(), Conn: conn, Dir: "-", Text: text})
}

// A Conn is one connection's part of a transcript.
type Conn struct {
	*Transcript
	Name string
}

// Bytes is [Transcript.Octets].
func (l Conn) Bytes(direction string, p []byte) { l.Octets(l.Name, direction, p) }

// Event is [Transcript.Event].
func (l Conn) Event(text string) { l.Transcript.Event(l.Name, text) }

// Millis returns the time since the start.
func (t *Transcript) Millis() float64 {
	return float64(time.Since(t.start).Microseconds()) / 1000
}

// Records returns the records. If any were dropped, a final record says how many.
func (t *Transcript) Records() []result.Record {
	t.mu.Lock()
	defer t.mu.Unlock()
	out := append([]result.Record(nil), t.records...)
	if t.dropped > 0 {
		out = append(out, result.Record{Millis: t.Millis(), Dir: "-", Text: strconv.Itoa(t.dropped) + " further records left out", Cut: true})
	}
	return out
}

// Replace replaces the records by those of another transcript.
func (t *Transcript) Replace(records []result.Record) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.records = slices.Clone(records)
}
