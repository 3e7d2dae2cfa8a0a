package judge

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A Division is how a second stream takes events from the first, which leaves no stream that could be a witness.
type Division int

const (
	Undivided Division = iota
	TakenOver          // the first stays open, and gets nothing
	InTurns            // each event goes to one of the two
)

// DivisionOf compares two streams. The first has had the events from index opening to index alone before the second was opened.
func DivisionOf(first, second feed.Record, opening, alone int) Division {
	ofFeed := func(events []*wire.Event) []*wire.Event {
		return slices.DeleteFunc(slices.Clone(events), func(e *wire.Event) bool { return !feed.Identity{}.IsOfFeed(e) })
	}
	before, since, others := ofFeed(first.Events[opening:alone]), ofFeed(first.Events[alone:]), ofFeed(second.Events)
	switch {
	case first.Ended || len(before) < LeastCompared || len(BatchTimes(others)) < LeastCompared:
		return Undivided
	case len(BatchTimes(since)) <= 1 && len(BatchTimes(others)) >= 2*MostCompared:
		return TakenOver
	case len(since) < LeastCompared || !countUp(before) || countUp(since):
		return Undivided
	}
	// Streams with values of their own may draw their ids from one counter too, but then the first keeps its rate.
	both := slices.SortedStableFunc(slices.Values(slices.Concat(since, others)), func(a, b *wire.Event) int { return a.At.Compare(b.At) })
	both = slices.DeleteFunc(both, func(e *wire.Event) bool { return !e.HasID() || e.At.Before(since[0].At) })
	if countUp(both) && 2*meanGap(since) > 3*meanGap(before) {
		return InTurns
	}
	return Undivided
}

// countUp reports whether the ids of events end in numbers, each one above the last.
func countUp(events []*wire.Event) bool {
	previous := 0
	for i, e := range events {
		_, n, ok := feed.SplitCounter(e.LastID)
		if !ok || i > 0 && n != previous+1 {
			return false
		}
		previous = n
	}
	return true
}

func meanGap(events []*wire.Event) time.Duration {
	return events[len(events)-1].At.Sub(events[0].At) / time.Duration(len(events)-1)
}

// The batches of events that the probe waits for: before it opens a second stream, and at least and at most while it compares the two.
const LeadBatches, LeastCompared, MostCompared = 3, 3, 8

// BatchTimes returns when events of the feed have arrived, with one time for those that came together.
func BatchTimes(events []*wire.Event) (times []time.Time) {
	const together = 5 * time.Millisecond
	for _, e := range events {
		if (len(times) == 0 || e.At.Sub(times[len(times)-1]) > together) && (e.HasID() && !feed.IsControl(e) || feed.Identity{}.IsOfFeed(e)) {
			times = append(times, e.At)
		}
	}
	return times
}

// MedianGap returns the usual time between two of at least two arrivals.
func MedianGap(times []time.Time) time.Duration {
	var gaps []time.Duration
	for i := 1; i < len(times); i++ {
		gaps = append(gaps, times[i].Sub(times[i-1]))
	}
	return Median(gaps)
}

// Median returns the middle of at least one duration.
func Median(all []time.Duration) time.Duration { return slices.Sorted(slices.Values(all))[len(all)/2] }
