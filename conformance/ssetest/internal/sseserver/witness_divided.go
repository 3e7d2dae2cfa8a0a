package sseserver

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A division is how a second stream takes events from the first, which leaves no stream that could be a witness.
type division int

const (
	undivided division = iota
	takenOver          // the first stays open, and gets nothing
	inTurns            // each event goes to one of the two
)

// divisionOf compares two streams. The first has had the events from index opening to index alone before the second was opened.
func divisionOf(first, second *subscriber, opening, alone int) division {
	ofFeed := func(events []*wire.Event) []*wire.Event {
		return slices.DeleteFunc(slices.Clone(events), func(e *wire.Event) bool { return !identity{}.isOfFeed(e) })
	}
	before, since, others := ofFeed(first.Events[opening:alone]), ofFeed(first.Events[alone:]), ofFeed(second.Events)
	switch {
	case first.ended() || len(before) < leastCompared || len(batchTimes(others)) < leastCompared:
		return undivided
	case len(batchTimes(since)) <= 1 && len(batchTimes(others)) >= 2*mostCompared:
		return takenOver
	case len(since) < leastCompared || !countUp(before) || countUp(since):
		return undivided
	}
	// Streams with values of their own may draw their ids from one counter too, but then the first keeps its rate.
	both := slices.SortedStableFunc(slices.Values(slices.Concat(since, others)), func(a, b *wire.Event) int { return a.At.Compare(b.At) })
	both = slices.DeleteFunc(both, func(e *wire.Event) bool { return len(e.IDLines) == 0 || e.At.Before(since[0].At) })
	if countUp(both) && 2*meanGap(since) > 3*meanGap(before) {
		return inTurns
	}
	return undivided
}

// countUp reports whether the ids of events end in numbers, each one above the last.
func countUp(events []*wire.Event) bool {
	previous := 0
	for i, e := range events {
		_, n, ok := splitCounter(e.LastID)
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

// dividedFeed repeats what the probe has seen, so that the runner can confirm it.
func dividedFeed(h *history) {
	h.unmonitored = true
	began, quiet := time.Now(), h.Profile().Timing().Quiet
	first := h.open("first", "", "identity")
	first.until(h.Timing().Reply, first.answered)
	first.skipOpening()
	opening := len(first.Events)
	first.awaitBatches(opening, mostCompared, quiet, began)
	second := h.open("second", "", "identity")
	first.Read(0)
	alone := len(first.Events)
	first.awaitBatches(alone, mostCompared, quiet, began)
	second.Read(0)
	h.Step()
	b := conformance.Break{
		Law: lawDelivery, Reason: "an open stream gets the events that a new stream gets", Expected: "the same events on both streams",
		Seen: fmt.Sprintf("%d events on the first stream, and %d on the second", len(first.Events)-alone, len(second.Events)),
	}
	switch divisionOf(first, second, opening, alone) {
	case takenOver:
		b.Symptom, b.Timed = eventdiff.When(first.silence(), "when a second stream is opened"), true
		h.Broken(b)
	case inTurns:
		// From outside, a work queue looks the same.
		b.Symptom = loses(conformance.SymptomMissing, "events of other streams", "Sends each event to only one of its streams")
		b.Symptom.Effect = "each client sees a part of the feed; if that is meant, as in a work queue, list fan-out as unsupported in a profile"
		h.Loose(b)
	default:
		h.Unsupported("a second stream has taken events from the first in the probe, and not now")
	}
}
