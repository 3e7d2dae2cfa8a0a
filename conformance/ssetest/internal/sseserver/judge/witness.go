package judge

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// HeldInAnother reports whether a stream has got the data of entry n inside an event of another form, as when a server sends a replay
// as one event. That may have the id of the last event that it holds.
func HeldInAnother(l *feed.Log, events []*wire.Event, n int) bool {
	const distinctive = 6
	data := l.Entry(n).Data()
	return len(data) >= distinctive && slices.ContainsFunc(events, func(e *wire.Event) bool {
		return l.IsForeign(e) && monitor.Holds(e.Data(), strings.TrimSpace(data))
	})
}

// HasStandIn reports whether a stream has an unknown event of the feed in the place of event n. That happens where an id describes all
// that one stream has got so far, as in a database with several shards.
func HasStandIn(w feed.Witnessed, s feed.Record, n int) bool {
	numbers := map[*wire.Event]int{}
	for number, e := range s.ByNumber {
		numbers[e] = number
	}
	// A replay that the witness has seen whole should have no unknown event at all.
	anywhere := s.Query.After != "" && s.After >= w.First && !w.Entry(n).OfType.Private
	unknown := false
	for _, e := range s.Events {
		switch number := max(numbers[e], w.Number(e)); {
		case number == 0:
			unknown = unknown || !w.IsForeign(e) && w.Keys[w.Key(e)] == 0 && !w.MissedByWitness(e)
		case unknown && (anywhere || number > n):
			return true
		case number > n && !anywhere:
			return false
		default:
			unknown = false
		}
	}
	return false
}

// SkippedByWitness returns an event that several readers have got among recorded ones, and the witness has not.
func SkippedByWitness(w *feed.Log, readers []feed.Record) *wire.Event {
	if !w.ByID || len(readers) < 2 {
		return nil
	}
	counts := map[string]int{}
	for _, s := range readers {
		if feed.Lacking(s.Want, s.Came) != nil {
			return nil // it may have got that event in another form
		}
		from, to := slices.Index(s.Events, s.ByNumber[s.After]), slices.Index(s.Events, s.ByNumber[s.Newest])
		for _, e := range s.Events[from+1 : max(from+1, to)] {
			if w.IsForeign(e) || w.Keys[w.Key(e)] > 0 {
				continue
			}
			if counts[w.Key(e)]++; counts[w.Key(e)] == len(readers) {
				return e
			}
		}
	}
	return nil
}
