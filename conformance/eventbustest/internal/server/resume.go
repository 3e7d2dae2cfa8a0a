package server

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverResumeCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/resume/no-cursor-is-live-only",
			Title:    "a stream without Last-Event-ID brings nothing older and no synthetic frame",
			Laws:     []string{"EVENTBUS-SUBSCRIBE-002"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				before := x.Primed(3).Last()
				st := x.Live("a")
				x.Settle(st)
				liveOnly(w, st, before, "EVENTBUS-SUBSCRIBE-002")
			}),
		},
		{
			ID:       "eventbus/server/resume/registered-with-the-head",
			Title:    "what is published once the head has arrived is delivered",
			Laws:     []string{"EVENTBUS-SUBSCRIBE-001"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				for range 4 {
					st := x.Live("a")
					word := x.Publish()
					st.Expect("EVENTBUS-SUBSCRIBE-001", "an event that is published after the stream was opened is delivered on it", "an event that holds the word just published", wire.Containing(word))
					st.Close()
				}
			}),
		},
		{
			ID:       "eventbus/server/resume/cursor-zero",
			Title:    "Last-Event-ID: 0 is a cursor and replays all that is kept",
			Laws:     []string{"EVENTBUS-SUBSCRIBE-003", "EVENTBUS-REPLAY-001"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(3).Last()
				r := resumeUnder(x, "EVENTBUS-SUBSCRIBE-003", "a", wire.StreamRequest{After: "0"})
				r.follows("EVENTBUS-REPLAY-001", 0)
				w.Check(r.last() >= last, "EVENTBUS-REPLAY-001", "the replay reaches up to the last event", fmt.Sprintf("an id of at least %d", last), r.String())
			}),
		},
		{
			ID:       "eventbus/server/resume/every-cursor",
			Title:    "a stream resumed after each of the events there are brings what follows",
			Laws:     []string{"EVENTBUS-REPLAY-001", "EVENTBUS-HTTP-006"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(8).Last()
				for cursor := range last {
					r := resume(x, fmt.Sprintf("after-%d", cursor), cursor, wire.StreamRequest{})
					r.follows("EVENTBUS-REPLAY-001", cursor)
					w.Check(r.last() >= last, "EVENTBUS-HTTP-006", "a resumed stream brings every event behind the cursor", fmt.Sprintf("ids up to %d", last), r.String())
					r.stream.Close()
				}
			}),
		},
		{
			ID:       "eventbus/server/resume/up-to-date",
			Title:    "a cursor equal to the last id brings nothing but replay_complete",
			Laws:     []string{"EVENTBUS-REPLAY-009", "EVENTBUS-REPLAY-004"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				from := x.Primed(2).Last()
				for range maxTries {
					r := resume(x, "a", from, wire.StreamRequest{})
					w.Check(r.resync() == nil, "EVENTBUS-REPLAY-009", "the last id is up to date, not beyond the end", "no state_resync_required", r.String())
					if len(r.frames) == 0 {
						exactly(w, "EVENTBUS-REPLAY-004", "an empty replay has no last replayed id", r.complete, "replayedCount")
						equals(w, "EVENTBUS-REPLAY-004", "an empty replay counts no frame", r.complete, "replayedCount", 0)
						return
					}
					from = r.last()
					r.stream.Close()
				}
				w.Inconclusive("the target published between each of %d resumptions", maxTries)
			}),
		},
		{
			ID:       "eventbus/server/resume/twice-the-same",
			Title:    "two streams resumed at the same place get equal replays",
			Laws:     []string{"EVENTBUS-REPLAY-001"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(6)
				a, b := resume(x, "a", 2, wire.StreamRequest{}), resume(x, "b", 2, wire.StreamRequest{})
				n := min(len(a.frames), len(b.frames))
				w.Check(n > 0 && wire.EqualIDs(a.frames[:n], b.frames[:n]), "EVENTBUS-REPLAY-001", "the same cursor brings the same events", a.String(), b.String())
				for i := range n {
					w.Check(a.frames[i].Compact() == b.frames[i].Compact(), "EVENTBUS-REPLAY-001", "the same event is the same in both replays",
						wire.Clip(a.frames[i].Compact(), 300), wire.Clip(b.frames[i].Compact(), 300))
				}
			}),
		},
		{
			ID:       "eventbus/server/resume/goes-live",
			Title:    "live events follow the replay on the same stream, without gap or repeat",
			Laws:     []string{"EVENTBUS-REPLAY-008"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				cursor := x.Primed(5).Last() - 3
				r := resume(x, "a", max(cursor, 0), wire.StreamRequest{})
				r.goesOn(x, "EVENTBUS-REPLAY-008")
			}),
		},
		{
			ID:       "eventbus/server/resume/after-a-lost-connection",
			Title:    "a reader that loses its connection again and again misses and repeats nothing",
			Laws:     []string{"EVENTBUS-REPLAY-008", "EVENTBUS-HTTP-006"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				var got []*wire.Event
				st := x.Primed(1)
				for i := range 6 {
					word := x.Publish()
					st.Expect("EVENTBUS-HTTP-006", "an event that is published arrives on the resumed stream", "an event that holds the word just published", wire.Containing(word))
					got = append(got, st.Numbered()...)
					cursor := st.Last()
					if i%2 == 0 {
						st.Conn.Reset()
					} else {
						st.Close()
					}
					// What is published while nobody reads has to be replayed.
					x.Publish()
					r := resume(x, "again", cursor, wire.StreamRequest{})
					w.Check(r.resync() == nil, "EVENTBUS-HTTP-006", "the last id that was received can be resumed", "no state_resync_required", r.String())
					st = r.stream
				}
				w.Check(wire.IDGaps(got) == "", "EVENTBUS-REPLAY-008", "over all connections each event is received once and in order", "ids with step 1", wire.IDRange(got)+" "+wire.IDGaps(got))
			}),
		},
		{
			ID:       "eventbus/server/resume/while-events-are-published",
			Title:    "streams resumed in the middle of a burst see every event once",
			Laws:     []string{"EVENTBUS-REPLAY-008", "EVENTBUS-CONCURRENCY-002"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebBurst, wire.WebKeepsMany),
			Alone:    true,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Opened("live", wire.StreamRequest{Query: "maxQueued=2048"})
				x.Settle(live)
				word := x.Burst(200)
				var streams []*wire.Stream
				for i := range 8 {
					streams = append(streams, x.Opened(fmt.Sprintf("resumed-%d", i), wire.StreamRequest{After: "1", Query: "maxQueued=2048"}))
				}
				x.Came(live, 200, word)
				x.Settle(streams...)
				for _, st := range streams {
					all := st.Numbered()
					w.Check(len(all) > 200 && all[0].ID() == 2 && wire.IDGaps(all) == "", "EVENTBUS-CONCURRENCY-002", "an event is seen in the replay or live, never both or neither",
						"over 200 events from id 2 on, step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
					w.Check(len(st.All(wire.OfKind("replay_complete"))) == 1, "EVENTBUS-REPLAY-008", "one replay_complete stands between replay and live", "1", fmt.Sprint(len(st.All(wire.OfKind("replay_complete")))))
				}
			}),
		},
		{
			ID:       "eventbus/server/resume/header-name-in-any-case",
			Title:    "the name of the header is read whatever its case",
			Laws:     []string{"EVENTBUS-HTTP-006"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(2)
				for _, name := range []string{"last-event-id", "LAST-EVENT-ID"} {
					st := x.OpenedUnder(resumeLaw, "a", wire.StreamRequest{Fields: []wire.Field{{Name: name, Value: "0"}}})
					st.Expect("EVENTBUS-HTTP-006", "a header field name has no case", "replay_complete", wire.OfKind("replay_complete"))
				}
			}),
		},
	}
}

// liveOnly breaks law unless a stream, which has been settled, brought no event up to an id and no synthetic frame.
func liveOnly(w *wire.T, st *wire.Stream, before int64, law string) {
	for _, e := range st.Events {
		w.Check(!e.Synthetic(), law, "a stream without a cursor brings no synthetic frame", "none", e.String())
		w.Check(e.Synthetic() || e.ID() > before, law, "a stream without a cursor brings nothing older", fmt.Sprintf("ids over %d", before), e.String())
	}
}
