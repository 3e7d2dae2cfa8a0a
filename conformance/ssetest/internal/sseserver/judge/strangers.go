package judge

import (
	"maps"
	"slices"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// Others are the events with ids of their own in which replays differ from an open stream, besides the numbered ones.
type Others struct {
	Added   []*wire.Event // of the second replay
	LeftOut []*wire.Event // of the open stream
}

// CompareWithLive looks between the numbered events that all three streams have brought. It returns false if they share too few.
func CompareWithLive(live, first, second feed.Record, i feed.Identity) (found Others, compared bool) {
	shared := slices.DeleteFunc(slices.Sorted(maps.Keys(second.ByNumber)), func(n int) bool {
		return n <= max(first.After, second.After) || live.ByNumber[n] == nil || first.ByNumber[n] == nil
	})
	if len(shared) < 2 {
		return found, false
	}
	from, to := shared[0], shared[len(shared)-1]
	for _, e := range Unnumbered(second, from, to, i) {
		isSame := func(other *wire.Event) bool { return i.OwnID(other) == i.OwnID(e) && other.Data() == e.Data() }
		if !HasLike(live.Events, e, i) && slices.ContainsFunc(first.Events, isSame) {
			found.Added = append(found.Added, e)
		}
	}
	for _, e := range Unnumbered(live, from, to, i) {
		if !HasLike(second.Events, e, i) {
			found.LeftOut = append(found.LeftOut, e)
		}
	}
	return found, true
}

// Unnumbered returns the events between two numbered ones of a stream that have a new id of their own, and are no greeting or keep-alive.
func Unnumbered(s feed.Record, from, to int, i feed.Identity) (others []*wire.Event) {
	numbered := map[*wire.Event]bool{}
	for _, e := range s.ByNumber {
		numbered[e] = true
	}
	end := slices.Index(s.Events, s.ByNumber[to])
	for at := slices.Index(s.Events, s.ByNumber[from]) + 1; at > 0 && at < end; at++ {
		if e := s.Events[at]; !numbered[e] && !feed.IsPublished(e) && i.IsOfFeed(e) && e.LastID != s.Events[at-1].LastID {
			others = append(others, e)
		}
	}
	return others
}

// HasLike reports whether one of some events has the id of e, or its type and data.
func HasLike(events []*wire.Event, e *wire.Event, i feed.Identity) bool {
	return slices.ContainsFunc(events, func(other *wire.Event) bool {
		return i.OwnID(other) == i.OwnID(e) || other.Kind() == e.Kind() && other.Data() == e.Data()
	})
}
