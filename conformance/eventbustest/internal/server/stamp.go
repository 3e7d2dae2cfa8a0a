package server

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverStampCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/stamp/every-frame",
			Title:    "every frame carries a numeric serverTimestamp, synthetic ones too",
			Laws:     []string{"EVENTBUS-SSE-004"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(3)
				replay, reset := resume(x, "replay", 0, wire.StreamRequest{}), resume(x, "reset", 1<<40, wire.StreamRequest{})
				for _, st := range []*wire.Stream{live, replay.stream, reset.stream} {
					for _, e := range st.Events {
						w.Check(e.Timestamp() != "", "EVENTBUS-SSE-004", "_meta.serverTimestamp is a number", "a number", e.String()+", _meta "+wire.Clip(string(e.Envelope["_meta"]), 100))
					}
				}
			}),
		},
		{
			ID:       "eventbus/server/stamp/kept-in-the-replay",
			Title:    "live and replayed copies of an event carry the time of its publication",
			Laws:     []string{"EVENTBUS-SSE-004", "EVENTBUS-PUBLISH-004"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(4)
				first, second := resume(x, "first", 0, wire.StreamRequest{}), resume(x, "second", 0, wire.StreamRequest{})
				stamps := map[int64]string{}
				for _, e := range first.frames {
					stamps[e.ID()] = e.Timestamp()
				}
				for _, e := range second.frames {
					if e.ID() > live.Last() && stamps[e.ID()] == "" {
						break // published between the two replays
					}
					w.Check(stamps[e.ID()] == e.Timestamp(), "EVENTBUS-SSE-004", "two replays of an event carry the same time", stamps[e.ID()], e.Timestamp())
				}
				for _, e := range live.Numbered() {
					w.Check(stamps[e.ID()] == e.Timestamp(), "EVENTBUS-PUBLISH-004", "a replay carries the time of the live copy", e.Timestamp(), stamps[e.ID()])
				}
			}),
		},
		{
			ID:       "eventbus/server/stamp/whole-envelope-in-the-replay",
			Title:    "a replayed event equals its live copy, member by member",
			Laws:     []string{"EVENTBUS-PUBLISH-001"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(4)
				replayed := map[int64]string{}
				for _, e := range resume(x, "replay", 0, wire.StreamRequest{}).frames {
					replayed[e.ID()] = e.Compact()
				}
				for _, e := range live.Numbered() {
					w.Check(replayed[e.ID()] == e.Compact(), "EVENTBUS-PUBLISH-001", "what a subscriber gets live and by replay is equal",
						wire.Clip(e.Compact(), 300), wire.Clip(replayed[e.ID()], 300))
				}
			}),
		},
		{
			ID:       "eventbus/server/stamp/same-for-every-stream",
			Title:    "streams of one session get each event once, equal and in the same order",
			Laws:     []string{"EVENTBUS-PUBLISH-006", "EVENTBUS-SUBSCRIBE-006"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				a, b, c := x.Live("a"), x.Live("b"), x.Live("c")
				first := x.Settle(a, b, c)
				for range 5 {
					x.Publish()
				}
				last := x.Settle(a, b, c)
				want := between(a, first, last)
				for _, st := range []*wire.Stream{b, c} {
					got := between(st, first, last)
					w.Check(wire.EqualIDs(got, want) && wire.IDGaps(got) == "", "EVENTBUS-PUBLISH-006", "each live subscriber gets each event once", wire.IDRange(want), wire.IDRange(got)+" "+wire.IDGaps(got))
					for i := range min(len(got), len(want)) {
						w.Check(got[i].Compact() == want[i].Compact(), "EVENTBUS-SUBSCRIBE-006", "subscribers of one session see equal events",
							wire.Clip(want[i].Compact(), 300), wire.Clip(got[i].Compact(), 300))
					}
				}
			}),
		},
	}
}

// between returns the numbered events from the first that holds a word to the first that holds another.
func between(st *wire.Stream, first, last string) []*wire.Event {
	var out []*wire.Event
	for _, e := range st.Numbered() {
		if len(out) > 0 || e.Holds(first) {
			out = append(out, e)
		}
		if len(out) > 0 && e.Holds(last) {
			break
		}
	}
	return out
}
