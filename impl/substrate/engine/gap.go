package engine

import (
	"slices"
	"time"

	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/wire"
)

const (
	// gapAge is how long a sequence gap lasts before each resync, the request to resend missing frames (SUBSTRATE-SEQ-006, SUBSTRATE-SEQ-007).
	gapAge = 30 * time.Second
	// gapResyncs is how many resyncs are sent for a gap before the connection is closed.
	gapResyncs = 3
	// answerEvery is the minimum interval between answers to resyncs for one object (SUBSTRATE-SEQ-008).
	answerEvery = 10 * time.Second
	// tick is the clock's resolution.
	tick = time.Millisecond
)

// An early is a frame that arrived out of order and waits for its predecessors. It is neither committed nor acked (SUBSTRATE-SEQ-013).
type early struct {
	f  *wire.Frame
	at time.Time
}

// buffer holds an out-of-order frame, sorted by seq. Duplicates and frames that exceed the buffer limits are dropped (SUBSTRATE-SEQ-004).
func (e *Engine) buffer(now time.Time, o *object, f *wire.Frame) {
	at, found := slices.BinarySearchFunc(o.seq.gap, f.Seq, func(x early, seq uint64) int {
		switch {
		case x.f.Seq < seq:
			return -1
		case x.f.Seq > seq:
			return 1
		}
		return 0
	})
	size := len(f.Body)
	if found || len(o.seq.gap) >= e.limits.Window || o.seq.gapBytes+size > e.limits.GapBytes || e.gapBytes+size > e.limits.PeerGapBytes {
		return
	}
	s := &e.touch(o).seq
	if len(s.gap) == 0 {
		s.since, s.resyncs, s.last = now, 0, time.Time{}
	}
	gap := make([]early, 0, len(s.gap)+1)
	gap = append(append(gap, s.gap[:at]...), early{f, now})
	s.gap = append(gap, o.seq.gap[at:]...)
	s.gapBytes += size
	e.gapBytes += size
	// SUBSTRATE-OBSERVE-007
	e.mark(mark{kind: count, name: observe.SeqDeferred, n: 1})
}

// unbuffer removes the first n buffered frames.
func (e *Engine) unbuffer(o *object, n int) {
	s := &e.touch(o).seq
	for _, x := range s.gap[:n] {
		s.gapBytes -= len(x.f.Body)
		e.gapBytes -= len(x.f.Body)
	}
	s.gap = s.gap[n:]
	if len(s.gap) == 0 {
		s.gap = nil
	}
}

// clearGap drops all buffered frames of an object.
func (e *Engine) clearGap(o *object) { e.unbuffer(o, len(o.seq.gap)) }

// drain processes the buffered frames that are now in sequence. Any that remain form a new gap, whose age counts from the earliest
// arrival among them (SUBSTRATE-SEQ-007).
func (e *Engine) drain(now time.Time, o *object) {
	moved := false
	for len(o.seq.gap) > 0 {
		f := o.seq.gap[0].f
		v := o.seq.judge(f, e.limits.Window)
		if v == ahead || v == beyond {
			break
		}
		e.unbuffer(o, 1)
		moved = true
		// SUBSTRATE-SEQ-005, SUBSTRATE-DEDUPE-001: a buffered frame that is now below the expected seq is acked like any duplicate.
		if taken := e.resume(now, f, v == inSequence); v == inSequence && !taken {
			break
		}
	}
	if moved {
		e.ageGap(o)
	}
}

// ageGap restarts the gap timer from the earliest arrival among the buffered frames.
func (e *Engine) ageGap(o *object) {
	s := &e.touch(o).seq
	s.since, s.resyncs, s.last = time.Time{}, 0, time.Time{}
	for _, x := range s.gap {
		if s.since.IsZero() || x.at.Before(s.since) {
			s.since = x.at
		}
	}
}

// gapDue returns when the next resync or the timeout of a gap is due, or the zero time.
func (e *Engine) gapDue(o *object) time.Time {
	s := &o.seq
	if len(s.gap) == 0 || !e.up() {
		return time.Time{}
	}
	due := s.since.Add(time.Duration(s.resyncs+1)*gapAge + tick)
	if after := s.last.Add(gapAge); s.resyncs > 0 && due.Before(after) {
		return after
	}
	return due
}

// tickGap requests the missing frames, or closes the connection after gapResyncs attempts (SUBSTRATE-SEQ-006, SUBSTRATE-SEQ-007).
func (e *Engine) tickGap(now time.Time, o *object) {
	if due := e.gapDue(o); due.IsZero() || now.Before(due) {
		return
	}
	s := &e.touch(o).seq
	if s.resyncs == gapResyncs {
		e.endConn(now, CloseTimeout)
		return
	}
	s.resyncs++
	s.last = now
	e.sendResync(o, wire.FieldFromSeq, s.next)
}

// sendResync sends a resync with seq in the given field, Base or FromSeq.
func (e *Engine) sendResync(o *object, field wire.Fields, seq uint64) {
	f := &wire.Frame{
		V: wire.Version, Kind: wire.Resync, Obj: o.name, ObjKind: o.wireKind(),
		Has: wire.FieldV | wire.FieldKind | wire.FieldObj | wire.FieldObjKind | field,
	}
	if field == wire.FieldBase {
		f.Base = seq
	} else {
		f.FromSeq = seq
	}
	e.transmitFrame(f)
}

// resynced handles a resync from the peer. It is not delivered to the application (SUBSTRATE-VERB-005).
func (e *Engine) resynced(now time.Time, f *wire.Frame) {
	o := e.find(f.Obj)
	switch {
	case o == nil:
	case f.Has&wire.FieldBase != 0 && o.feed.on:
		e.feedBase(o, f.Base)
	case f.Has&wire.FieldBase != 0:
		e.raise(now, o, f.Base)
	default:
		e.answerResync(now, o, f.FromSeq)
	}
}

// raise advances the expected seq to base, the first seq left in the peer's outbox. It never lowers it (SUBSTRATE-SEQ-008).
func (e *Engine) raise(now time.Time, o *object, base uint64) {
	if o.seq.next == 0 || base <= o.seq.next {
		return
	}
	e.touch(o).seq.next = base
	e.drain(now, o)
}

// answerResync sends the outbox's first seq if the requested one is gone, and resends the frame in flight, if any, unchanged
// (SUBSTRATE-SEQ-008).
func (e *Engine) answerResync(now time.Time, o *object, from uint64) {
	if from > o.cnt.LastAssigned+1 || !o.answered.IsZero() && now.Sub(o.answered) < answerEvery {
		return
	}
	s := e.touch(o)
	s.answered = now
	first := s.cnt.LastAssigned + 1
	if len(s.rows) > 0 {
		first = s.rows[0].Seq
	}
	if first > from {
		e.sendResync(o, wire.FieldBase, min(first, wire.MaxSeq))
	}
	if len(s.rows) > 0 && s.head.mode == waiting {
		s.head.copies++
		e.transmitFrame(s.rows[0].frame(&s.head))
	}
}

// wireKind returns the objKind to put in outgoing frames about o.
func (o *object) wireKind() string {
	switch {
	case o.feed.on:
		return o.feed.kind
	case len(o.rows) > 0:
		return o.rows[0].ObjKind
	}
	return o.objKind()
}
