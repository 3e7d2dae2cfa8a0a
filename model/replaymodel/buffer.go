// Package replaymodel judges a replay buffer: a store of recent events, from which a reader resumes after an id. Ids are opaque.
//
// This package serves Assay's suites, and those who want to study the model. To check your code against the model, use partstest.
package replaymodel

import (
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/assay/assay/model/partlaw"
)

// Unknown is the Count of a buffer that promises nothing, because its size has yet to be learnt from [Buffer.Observed].
const Unknown = -1

// A Contract promises the newest events that are within all of its limits. A limit of zero is none. A buffer may keep more.
type Contract struct {
	Count    int
	Bytes    int
	Overhead int // bytes that an event counts for besides its data
	Age      time.Duration
	// SignalsGaps says that an incomplete replay is announced.
	SignalsGaps bool
	// ResumesAtEdge says that a cursor is served although its own event is gone, if all later ones are kept.
	ResumesAtEdge bool
	// EvictedOnly limits SignalsGaps to ids that the buffer has given out.
	EvictedOnly bool
}

// Admits reports whether count events, with so many bytes of data and of which the oldest has that age, are within all limits.
func (c Contract) Admits(count, bytes int, age time.Duration) bool {
	return (c.Count == 0 || count <= c.Count) && (c.Bytes == 0 || bytes+count*c.Overhead <= c.Bytes) && (c.Age == 0 || age < c.Age)
}

// An Event is what a buffer stores.
type Event struct {
	ID   string `json:"id"`
	Data string `json:"data"`
}

// The faults of a replay buffer.
var (
	ReusedID      = partlaw.Fault{ID: "reused-id", Law: partlaw.ReplayIDs, Headline: "Gives two events the same id"}
	Changed       = partlaw.Fault{ID: "changed", Law: partlaw.ReplayExact, Headline: "Replays an event that was not appended with that id and data"}
	Old           = partlaw.Fault{ID: "old", Law: partlaw.ReplayExact, Headline: "Replays events that the reader already has"}
	Disordered    = partlaw.Fault{ID: "disordered", Law: partlaw.ReplayExact, Headline: "Replays events twice or out of order"}
	Lost          = partlaw.Fault{ID: "lost", Law: partlaw.ReplayExact, Headline: "Does not replay all that it promises to keep"}
	SilentGap     = partlaw.Fault{ID: "silent-gap", Law: partlaw.ReplayGap, Headline: "Passes off an incomplete replay as complete"}
	UnknownCursor = partlaw.Fault{ID: "unknown-cursor", Law: partlaw.ReplayGap, Headline: "Signals no gap for an id that it never gave out"}
	StaleCursor   = partlaw.Fault{ID: "stale-cursor", Law: partlaw.ReplayGap, Headline: "Signals no gap for an id of an earlier instance"}
)

// Observed brackets the size of a buffer, in events that followed a cursor.
type Observed struct {
	Served int // the most that were replayed in full
	Missed int // the fewest that were not; 0 if all were
}

// A Buffer is the history of one replay buffer.
type Buffer struct {
	Contract Contract // may be changed at any time, as sizes are learnt
	Reached  partlaw.Reached
	Observed Observed
	Aged     time.Duration // the greatest age at which a cursor had to be served

	events    []stored
	positions map[string]int
	bytes     int
	shared    int // events of other topics that count against the limits
	now       time.Duration
	restarted int // the number of events before the last restart
}

type stored struct {
	Event
	at           time.Duration
	bytesBefore  int
	sharedBefore int
}

// New returns the model of an empty buffer.
func New(c Contract) *Buffer {
	return &Buffer{Contract: c, Reached: partlaw.Reached{}, positions: map[string]int{}}
}

// Len returns the number of events that were ever appended.
func (b *Buffer) Len() int { return len(b.events) }

// At returns the event at a position, counted from 0.
func (b *Buffer) At(position int) Event { return b.events[position].Event }

// Position returns where the event with an id is, if there is one.
func (b *Buffer) Position(id string) (int, bool) {
	position, known := b.positions[id]
	return position, known
}

// Advance lets time pass.
func (b *Buffer) Advance(d time.Duration) { b.now += d }

// SetTime sets the clock. It may go back, since the bounds of real calls overlap, but not to before the last event.
func (b *Buffer) SetTime(now time.Duration) { b.now = now }

// Share records an event of another topic that counts against the same limits.
func (b *Buffer) Share(data string) {
	b.shared++
	b.bytes += len(data)
}

// Restart ends the promise for all events so far, and lets their ids be given out again. Use [Buffer.ResumeAt] for their cursors.
func (b *Buffer) Restart() { b.restarted = len(b.events) }

// Append records an event with the id that the buffer gave it.
func (b *Buffer) Append(e Event) *partlaw.Violation {
	if len(b.events) == b.restarted+1 {
		b.Reached[partlaw.ReplayIDs] = true
	}
	if earlier, used := b.positions[e.ID]; used && earlier >= b.restarted {
		return ReusedID.With("a new id", fmt.Sprintf("%s, the id of %s", partlaw.List(e.ID), partlaw.List(b.events[earlier].Data)))
	}
	b.positions[e.ID] = len(b.events)
	b.events = append(b.events, stored{e, b.now, b.bytes, b.shared})
	b.bytes += len(e.Data)
	return nil
}

// Oldest returns the position of the oldest event that is promised, or Len if none is.
func (b *Buffer) Oldest() int {
	return sort.Search(len(b.events), func(i int) bool {
		count := len(b.events) - i + b.shared - b.events[i].sharedBefore
		return i >= b.restarted && b.Contract.Admits(count, b.bytes-b.events[i].bytesBefore, b.now-b.events[i].at)
	})
}

// Resume judges what was replayed after a cursor. gap says that the buffer announced a gap or refused the cursor.
func (b *Buffer) Resume(cursor string, got []Event, gap bool) *partlaw.Violation {
	if position, known := b.positions[cursor]; known {
		return b.ResumeAt(position, got, gap)
	}
	if b.Contract.SignalsGaps && !b.Contract.EvictedOnly && !gap {
		return UnknownCursor.With("a gap", describe(got, gap))
	}
	return b.checkEvents(got, 0)
}

// ResumeStale judges what was replayed after an id of an earlier instance, by a buffer that promises to notice such an id.
func (b *Buffer) ResumeStale(got []Event, gap bool) *partlaw.Violation {
	b.Reached[partlaw.ReplayGap] = true
	if !gap {
		return StaleCursor.With("a gap", describe(got, gap))
	}
	return b.checkEvents(got, 0)
}

// ResumeAt is Resume for the id of the event at a position. Position -1 is before the first event.
func (b *Buffer) ResumeAt(position int, got []Event, gap bool) *partlaw.Violation {
	oldest, followed := b.Oldest(), b.events[position+1:]
	promised := position >= oldest || b.Contract.ResumesAtEdge && position == oldest-1 && position >= b.restarted && b.shared == 0
	if position >= oldest && len(followed) > 0 {
		b.Aged = max(b.Aged, b.now-b.events[position].at)
	}
	if !gap && slices.EqualFunc(followed, got, func(s stored, e Event) bool { return s.Event == e }) {
		b.Observed.Served = max(b.Observed.Served, len(got))
		if len(got) > 0 {
			b.Reached[partlaw.ReplayExact] = true
		}
		return nil
	}
	if len(got) < len(followed) && position >= b.restarted && (b.Observed.Missed == 0 || len(followed) < b.Observed.Missed) {
		b.Observed.Missed = len(followed)
	}

	// A buffer that cannot place a cursor may start over with all that it has.
	from := 0
	if !gap && (promised || b.Contract.SignalsGaps) {
		from = position + 1
	}
	if v := b.checkEvents(got, from); v != nil {
		return v
	}
	switch {
	case promised:
		return Lost.With(b.describeFrom(position+1)+" and no gap", describe(got, gap))
	case b.Contract.SignalsGaps && !gap:
		return SilentGap.With("a gap, or "+b.describeFrom(position+1), describe(got, gap))
	case b.Contract.SignalsGaps:
		b.Reached[partlaw.ReplayGap] = true
	case !gap && len(got) > 0 && position >= b.restarted && !b.endsWithAllFrom(got, oldest):
		return Lost.With("nothing, or at least "+b.describeFrom(oldest), describe(got, gap))
	}
	return nil
}

// checkEvents demands events that were appended, in their order, with none before the position from.
func (b *Buffer) checkEvents(got []Event, from int) *partlaw.Violation {
	previous := -1
	for _, e := range got {
		position, known := b.positions[e.ID]
		switch {
		case !known:
			return Changed.With("an id that was given out", fmt.Sprintf("%s with id %s", partlaw.List(e.Data), partlaw.List(e.ID)))
		case b.events[position].Data != e.Data:
			return Changed.With(fmt.Sprintf("%s for id %s", partlaw.List(b.events[position].Data), partlaw.List(e.ID)), partlaw.List(e.Data))
		case position < from:
			return Old.With(b.describeFrom(from), describe(got, false))
		case position <= previous:
			return Disordered.With("each event once, oldest first", partlaw.List(e.Data)+" after "+partlaw.List(b.events[previous].Data))
		}
		previous = position
	}
	return nil
}

// endsWithAllFrom needs events that have passed checkEvents.
func (b *Buffer) endsWithAllFrom(got []Event, position int) bool {
	count := len(b.events) - position
	return count == 0 || len(got) >= count && got[len(got)-count] == b.events[position].Event
}

func (b *Buffer) describeFrom(position int) string {
	var data []string
	for _, e := range b.events[position:] {
		data = append(data, e.Data)
	}
	return partlaw.List(data...)
}

func describe(events []Event, gap bool) string {
	var data []string
	for _, e := range events {
		data = append(data, e.Data)
	}
	if gap {
		return partlaw.List(data...) + " and a gap"
	}
	return partlaw.List(data...)
}
