package judge

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
	"github.com/assay/assay/model/replaymodel"
)

// Queued has the queue model judge what a reader has got of the events up to last.
func Queued(s feed.Record, last int) (queuemodel.Observed, *partlaw.Violation) {
	queues := queuemodel.New(queuemodel.Contract{InFlight: queuemodel.Unbounded})
	reader, _ := queues.Subscribe() // the contract has no limit
	for n := s.After + 1; n <= last; n++ {
		if !s.Excused[n] {
			queues.Publish(strconv.Itoa(n))
		}
	}
	for _, n := range slices.DeleteFunc(slices.Clone(s.Came), func(n int) bool { return n > last }) {
		if v := reader.Receive(strconv.Itoa(n)); v != nil {
			return reader.Observed, v
		}
	}
	var v *partlaw.Violation
	switch {
	case s.Newest > last:
		v = reader.Empty()
	case s.Ended && last > s.After:
		v = reader.End()
	}
	return reader.Observed, v
}

// Notice returns an event that may announce a gap in what a stream is owed. routine are the types of other events that come where there
// is no gap. Only where the profile says how gaps are announced is it known that such an event does not.
func Notice(s feed.Tally, events []*wire.Event, gap wire.Gap, routine []string) (notice *wire.Event) {
	for _, e := range events[slices.Index(events, s.ByNumber[s.After])+1:] {
		switch {
		case feed.Announces(gap, e):
			return e
		case feed.IsPublished(e) || feed.KeepAlive.MatchString(e.Kind()):
		case !slices.Contains(routine, e.Kind()), notice == nil && gap == wire.Gap{}:
			notice = e
		}
	}
	return notice
}

// ReplayViolation has the buffer model judge a resumed stream. Not every event's id is known, so its number stands for it.
func ReplayViolation(s feed.Record, promised, announced bool) *partlaw.Violation {
	event := func(n int) replaymodel.Event { return replaymodel.Event{ID: strconv.Itoa(n)} }
	want, got := s.Want, s.Came
	buffer := replaymodel.New(replaymodel.Contract{Count: replaymodel.Unknown})
	for _, n := range append([]int{s.After}, want...) {
		buffer.Append(event(n))
	}
	var events []replaymodel.Event
	for _, n := range got {
		if n <= s.After && !promised {
			continue // a server that cannot place an id may start over
		}
		if events == nil {
			buffer.Contract.Count = len(want) - slices.Index(want, n) // it keeps this event, and so all later ones
		}
		events = append(events, event(n))
	}
	if promised {
		buffer.Contract.Count = buffer.Len()
	}
	return buffer.ResumeAt(0, events, announced)
}

// Split compares only events that lie between two that each stream has brought, so that none is merely early or late.
func Split(streams []feed.Tally) string {
	streams = slices.DeleteFunc(streams, func(s feed.Tally) bool { return len(s.Got) == 0 })
	var groups [][]int
	for _, s := range streams {
		got := slices.DeleteFunc(slices.Clone(s.Got), func(n int) bool {
			return slices.ContainsFunc(streams, func(other feed.Tally) bool { return n < other.Got[0] || n > other.Newest })
		})
		if !slices.ContainsFunc(groups, func(group []int) bool { return slices.Equal(group, got) }) {
			groups = append(groups, got)
		}
	}
	all := slices.Sorted(slices.Values(slices.Concat(groups...)))
	if len(groups) < 2 || len(slices.Compact(slices.Clone(all))) < len(all) {
		return ""
	}
	return fmt.Sprintf("%d streams in %d groups with no event in common: one got %.50s, another %.50s", len(streams), len(groups), traffic.Spans(groups[0]), traffic.Spans(groups[1]))
}

// WorkersID is the case that reports what [Split] finds, and SplitReason why other cases are then blocked.
const (
	WorkersID   = "deployment/workers"
	SplitReason = "a stream gets only some of the events; workers may not share them"
)

// Copies returns the first event that a stream has brought twice, and its second copy; nil if there is none.
func Copies(s feed.Tally, events []*wire.Event) []*wire.Event {
	seen := map[int]bool{}
	for _, n := range s.Got {
		if !seen[n] {
			seen[n] = true
			continue
		}
		first := s.ByNumber[n]
		isCopy := func(e *wire.Event) bool { return e != first && e.Data() == first.Data() && e.Kind() == first.Kind() }
		if i := slices.IndexFunc(events, isCopy); i >= 0 {
			return []*wire.Event{first, events[i]}
		}
	}
	return nil
}
