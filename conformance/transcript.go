package conformance

import (
	"bytes"
	"strconv"
	"sync"
	"time"

	"github.com/assay/assay/corpus"
)

// Bounds of a transcript: enough to read what happened, never enough to fill a disk.
const (
	maxRecordOctets     = 2 << 10  // octets shown of one record
	maxTranscriptOctets = 24 << 10 // octets shown of one case
	maxRecords          = 400
	maxBlankRecords     = 60 // received records of nothing but line ends
	maxBlankOctets      = 32 // shown of each
)

// A Transcript records what went over the wire in one case. It is safe for concurrent use.
type Transcript struct {
	start time.Time

	mu      sync.Mutex
	records []Record
	shown   int
	dropped int
	blank   int
}

func newTranscript() *Transcript { return &Transcript{start: time.Now()} }

// rewind forgets what was recorded; times still count from the start of the case.
func (t *Transcript) rewind() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.records, t.shown, t.dropped, t.blank = nil, 0, 0, 0
}

// octets records octets sent (">") or received ("<") on a connection.
func (t *Transcript) octets(conn, dir string, p []byte) {
	t.mu.Lock()
	defer t.mu.Unlock()
	limit := maxRecordOctets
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
	if len(t.records) >= maxRecords || (shown == 0 && len(p) > 0) {
		t.dropped++
		return
	}
	t.shown += shown
	t.records = append(t.records, Record{
		Millis: t.since(), Conn: conn, Dir: dir,
		Text: Escape(p[:shown]), Octets: len(p), Cut: shown < len(p),
	})
}

// event records something that happened to a connection.
func (t *Transcript) event(conn, text string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.records) >= maxRecords {
		t.dropped++
		return
	}
	t.records = append(t.records, Record{Millis: t.since(), Conn: conn, Dir: "-", Text: text})
}

// A connLog is one connection's part of a transcript.
type connLog struct {
	*Transcript
	conn string
}

func (l connLog) Bytes(direction string, p []byte) { l.octets(l.conn, direction, p) }
func (l connLog) Event(text string)                { l.event(l.conn, text) }

func (t *Transcript) since() float64 {
	return float64(time.Since(t.start).Microseconds()) / 1000
}

// Records returns the records. If any were dropped, a final record says how many.
func (t *Transcript) Records() []Record {
	t.mu.Lock()
	defer t.mu.Unlock()
	out := append([]Record(nil), t.records...)
	if t.dropped > 0 {
		out = append(out, Record{Millis: t.since(), Dir: "-", Text: strconv.Itoa(t.dropped) + " further records left out", Cut: true})
	}
	return out
}

// Escape formats p as printable ASCII, in the notation of the corpus: \n, \r, \t, \0 and \\ for those bytes, and \xNN for other
// non-printable bytes.
func Escape(p []byte) string { return corpus.Quote(p) }

// EscapeMax is like [Escape], but truncates p to limit bytes. If it does, it appends an ellipsis and the full length.
func EscapeMax(p []byte, limit int) string {
	if len(p) <= limit {
		return Escape(p)
	}
	return Escape(p[:limit]) + "… (" + strconv.Itoa(len(p)) + " octets)"
}

// Sent records bytes that the case has sent on a connection which is no [Conn].
func (t *T) Sent(conn string, p []byte) { t.record.octets(conn, ">", p) }
