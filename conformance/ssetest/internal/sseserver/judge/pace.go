package judge

import (
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// Where Assay cannot publish, it does not know when an event was made. The times of arrival are then the only evidence that
// events are not held back, and never enough for a finding.
const (
	batchWindow = 20 * time.Millisecond // the reads that one flush of a buffer takes arrive within this time
	// LeastBuffer is in octets. Output buffers and network packets are larger.
	LeastBuffer = 1000
)

// BufferingAdvice is for a user whose events come late and together.
const BufferingAdvice = "A proxy or middleware may be buffering the response: test the server directly, or turn buffering off " +
	"(nginx: proxy_buffering off, or the response header X-Accel-Buffering: no)"

// A Batch is the events that arrived together.
type Batch struct {
	first, last           time.Time
	Silence               time.Duration // since the batch before, or since the request
	Events, Octets, reads int
	Cut                   bool // its last read stopped inside the next event
}

// MayBeFullBuffer reports whether the batch looks like what a buffer lets go when it is full.
func (b Batch) MayBeFullBuffer() bool {
	return b.Cut || b.Events > 1 && b.Octets/b.reads >= LeastBuffer
}

// Batches groups the events of a stream by their arrival.
func Batches(s feed.Tally, events []*wire.Event) (all []Batch) {
	last := s.Asked
	for _, e := range events {
		if len(all) == 0 || e.At.Sub(all[len(all)-1].first) > batchWindow {
			all = append(all, Batch{first: e.At, Silence: e.At.Sub(last)})
		}
		b := &all[len(all)-1]
		if !e.At.Equal(b.last) {
			b.reads++
		}
		b.Events++
		b.Octets += len(e.Raw)
		b.Cut, b.last, last = s.CutAfter[e], e.At, e.At
	}
	return all
}

// Flushes counts the batches that neither a full buffer nor the end of the stream explains.
func Flushes(all []Batch) (n int) {
	for _, b := range all[:max(0, len(all)-1)] {
		if !b.MayBeFullBuffer() {
			n++
		}
	}
	return n
}

// Spread is the time from the first event to the last.
func Spread(events []*wire.Event) time.Duration { return events[len(events)-1].At.Sub(events[0].At) }
