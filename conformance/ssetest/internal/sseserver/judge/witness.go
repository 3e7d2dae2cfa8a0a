package judge

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// HeldInAnother reports whether a stream has got the data of entry n inside an event of another form, as when a server sends a replay
// as one event. That may have the id of the last event that it holds.
func HeldInAnother(l *feed.Log, events []*wire.Event, n int) bool {
	return slices.ContainsFunc(events, func(e *wire.Event) bool { return l.IsForeign(e) && holds(e, l.Entry(n).Event) })
}

// holds reports whether an event has the content of another, in whatever envelope.
func holds(outer, inner *wire.Event) bool {
	const distinctive = 6
	if words := feed.WitnessWords(inner); words != nil {
		return slices.Contains(feed.WitnessWords(outer), words[0])
	}
	data := strings.TrimSpace(inner.Data())
	if len(data) >= distinctive && monitor.Holds(outer.Data(), data) {
		return true
	}
	var whole, part any
	if len(data) < distinctive || json.Unmarshal([]byte(outer.Data()), &whole) != nil || json.Unmarshal([]byte(data), &part) != nil {
		return false
	}
	return hasPart(whole, part)
}

// hasPart reports whether a JSON value has another at any depth. An object may have gained members, such as its id.
func hasPart(whole, part any) bool {
	switch v := whole.(type) {
	case []any:
		return reflect.DeepEqual(whole, part) || slices.ContainsFunc(v, func(item any) bool { return hasPart(item, part) })
	case map[string]any:
		members, isObject := part.(map[string]any)
		for name, value := range members {
			isObject = isObject && reflect.DeepEqual(v[name], value)
		}
		return isObject && len(members) > 0 || slices.ContainsFunc(slices.Collect(maps.Values(v)), func(item any) bool { return hasPart(item, part) })
	}
	return reflect.DeepEqual(whole, part)
}

// HasStandIn reports whether a stream has an unknown event of the feed in the place of event n. That happens where an id describes all
// that one stream has got so far, as in a database with several shards. An event that one of the other streams has got as well as event n
// is no form of n: the witness has lost it.
func HasStandIn(w feed.Witnessed, s feed.Record, n int, others [][]*wire.Event) bool {
	distinct := keysBeside(w.Log, n, others)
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
			unknown = unknown || w.IsUnrecorded(e) && !w.Predates(e) && !distinct[w.Key(e)]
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

// keysBeside returns the keys of all events on the streams that have brought event n.
func keysBeside(l *feed.Log, n int, streams [][]*wire.Event) map[string]bool {
	keys := map[string]bool{}
	for _, events := range streams {
		if slices.ContainsFunc(events, func(e *wire.Event) bool { return l.Number(e) == n }) {
			for _, e := range events {
				keys[l.Key(e)] = true
			}
		}
	}
	return keys
}

// SkippedByWitness returns an event that several readers have got between two recorded ones, where the witness has got nothing.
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
		for _, e := range additions(w, s.Events[max(0, from):max(from+1, to+1)]) {
			if counts[w.Key(e)]++; counts[w.Key(e)] == len(readers) {
				return e
			}
		}
	}
	return nil
}

// additions returns the unknown events of the feed that stand between two neighbours in the log. Where the log has an entry in their
// place, they may be another form of it.
func additions(l *feed.Log, events []*wire.Event) (added []*wire.Event) {
	var unknown []*wire.Event
	previous := 0
	for _, e := range events {
		switch n := l.Keys[l.Key(e)]; {
		case n > 0:
			if n <= previous+1 {
				added = append(added, unknown...)
			}
			previous, unknown = n, nil
		case l.IsUnrecorded(e):
			unknown = append(unknown, e)
		}
	}
	return added
}
