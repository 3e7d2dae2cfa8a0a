package engine

import (
	"time"

	"github.com/assay/assay/impl/substrate/wire"
)

// A sequencer tracks the order of an object's incoming frames. It is not persisted (SUBSTRATE-SEQ-010).
type sequencer struct {
	next     uint64 // the expected seq (the frontier); 0 accepts any new op
	gap      []early
	gapBytes int
	since    time.Time // arrival time of the oldest frame buffered behind the current gap
	resyncs  int       // resyncs sent for the current gap
	last     time.Time // when the last resync was sent
}

// A verdict is the position of a new frame relative to the expected seq.
type verdict uint8

const (
	inSequence verdict = iota + 1
	below              // before the expected seq
	ahead              // early, but within the window
	beyond             // past the window
)

// judge classifies a new frame by its seq (SUBSTRATE-SEQ-002, SUBSTRATE-SEQ-004, SUBSTRATE-SEQ-005, SUBSTRATE-SEQ-009,
// SUBSTRATE-SEQ-010).
func (s *sequencer) judge(f *wire.Frame, window int) verdict {
	prev := f.Seq - 1
	if f.Has&wire.FieldPrev != 0 {
		prev = f.Prev
	}
	switch {
	case s.next == 0:
		return inSequence
	case f.Seq < s.next:
		return below
	case prev < s.next:
		return inSequence
	case f.Seq > s.next+uint64(window):
		return beyond
	}
	return ahead
}
