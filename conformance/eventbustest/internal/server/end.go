package server

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverEndCases() []conformance.Case {
	needs := wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebShut)
	return []conformance.Case{
		{
			ID:       "eventbus/server/end/session-closed",
			Title:    "a session that is shut sends session_closed with the next id",
			Laws:     []string{"EVENTBUS-SSE-009"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				st := x.Primed(2)
				x.Shut()
				endsWith(w, "session_closed", st)
			}),
		},
		{
			ID:       "eventbus/server/end/every-stream",
			Title:    "every stream of a session that is shut ends the same way",
			Laws:     []string{"EVENTBUS-SSE-009"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				a := x.Primed(2)
				b, c, d := x.Live("b"), resume(x, "c", 0, wire.StreamRequest{}).stream, resume(x, "d", 1<<40, wire.StreamRequest{}).stream
				x.Shut()
				streams := []*wire.Stream{a, b, c, d}
				for _, st := range streams {
					endsWith(w, "session_closed", st)
				}
				for _, st := range streams[1:] {
					w.Check(st.Last() == a.Last(), "EVENTBUS-SSE-009", "session_closed is one event for all", fmt.Sprintf("id %d", a.Last()), fmt.Sprintf("id %d", st.Last()))
				}
			}),
		},
		{
			ID:       "eventbus/server/end/clean",
			Title:    "the response of a stream whose session is shut ends normally",
			Laws:     []string{"EVENTBUS-SSE-009", "EVENTBUS-CLOSE-001"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				streams := []*wire.Stream{x.Primed(1), x.Live("b"), resume(x, "c", 0, wire.StreamRequest{}).stream}
				x.Shut()
				for _, st := range streams {
					endsCleanly(w, st, "EVENTBUS-SSE-009")
				}
			}),
		},
		{
			ID:       "eventbus/server/end/queued-events-first",
			Title:    "events published just before the end arrive before it",
			Laws:     []string{"EVENTBUS-CLOSE-001"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				st := x.Live("a")
				var words []string
				for range 5 {
					words = append(words, x.Publish())
				}
				x.Shut()
				endsCleanly(w, st, "EVENTBUS-CLOSE-001")
				for _, word := range words {
					w.Check(len(st.All(wire.Containing(word))) > 0, "EVENTBUS-CLOSE-001", "what is queued is delivered before the end", "an event that holds the word", st.Seen())
				}
				all := st.Numbered()
				w.Check(wire.IDGaps(all) == "", "EVENTBUS-CLOSE-001", "nothing is lost before the end", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
			}),
		},
		{
			ID:       "eventbus/server/end/no-synthetic-frame",
			Title:    "the end of a session is told by no frame without an id",
			Laws:     []string{"EVENTBUS-CLOSE-001"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				st := x.Primed(1)
				x.Shut()
				endsCleanly(w, st, "EVENTBUS-CLOSE-001")
				for _, e := range st.Events {
					w.Check(!e.Synthetic(), "EVENTBUS-CLOSE-001", "closing a bus adds no synthetic frame", "none", e.String())
				}
			}),
		},
		{
			ID:       "eventbus/server/end/of-one-session-only",
			Title:    "another session goes on",
			Laws:     []string{"EVENTBUS-SSE-009"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, y := w.Open(), w.Open()
				a, b := x.Primed(1), y.Primed(1)
				x.Shut()
				endsWith(w, "session_closed", a)
				y.Settle(b)
				w.Check(len(b.All(wire.OfKind("session_closed"))) == 0 && b.Resp.End == wire.BodyOpen, "EVENTBUS-SSE-009", "only the session that was shut ends", "an open stream", b.Seen())
			}),
		},
		{
			ID:       "eventbus/server/end/no-stream-afterwards",
			Title:    "a session that was shut has no streams to open",
			Laws:     []string{"EVENTBUS-HTTP-009"},
			Versions: driver.SinceLater,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				st := x.Primed(1)
				x.Shut()
				st.Ends(w.Timing().Close)
				again := x.Stream("again", wire.StreamRequest{After: "0"})
				again.Answers(again.Resp.Status == 404, "EVENTBUS-HTTP-009", "a session that is gone is unknown", "404")
			}),
		},
		{
			ID:       "eventbus/server/end/in-the-middle-of-a-burst",
			Title:    "a session is shut while events stream: the stream ends normally and the server goes on",
			Laws:     []string{"EVENTBUS-CLOSE-004", "EVENTBUS-SSE-009"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebShut, wire.WebBurst),
			Alone:    true,
			Run: wire.Run(func(w *wire.T) {
				for range 4 {
					x := w.Open()
					st := x.Opened("a", wire.StreamRequest{Query: "maxQueued=2048"})
					x.Came(st, 1, x.Burst(500))
					x.Shut()
					endsCleanly(w, st, "EVENTBUS-CLOSE-004")
					all := st.Numbered()
					w.Check(wire.IDGaps(all) == "", "EVENTBUS-CLOSE-004", "what arrives before the end has no gap", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
					endsWith(w, "session_closed", st)
				}
				serves(w, "EVENTBUS-CLOSE-004", "sessions were shut in the middle of a burst")
			}),
		},
	}
}

// endsWith waits for the end of a stream and breaks EVENTBUS-SSE-009 unless its last event is of that kind and has the next id.
func endsWith(w *wire.T, kind string, st *wire.Stream) {
	const law = "EVENTBUS-SSE-009"
	e := st.Await(wire.OfKind(kind), w.Timing().Close)
	if e == nil {
		w.Stopped(st.Lack(law, "the end of a session is told by an event", kind))
	}
	st.Ends(w.Timing().Close)
	w.Check(!e.Synthetic(), law, kind+" is an ordinary event with an id", "an id", e.String())
	all := st.Numbered()
	w.Check(wire.IDGaps(all) == "", law, kind+" carries the next id", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
	last := st.Events[len(st.Events)-1]
	w.Check(last == e, law, kind+" is the last event", "nothing behind it", last.String())
}

// endsCleanly waits for the end of a response and breaks law unless it is a normal one.
func endsCleanly(w *wire.T, st *wire.Stream, law string) {
	w.Step()
	if end := st.Ends(w.Timing().Close); !end.Clean() {
		w.Broken(conformance.Break{
			Law: law, Reason: "the response of a stream that is over ends normally", Expected: "the end of the body by its framing",
			Seen: st.Seen(), Timed: end == wire.BodyOpen,
		})
	}
}
