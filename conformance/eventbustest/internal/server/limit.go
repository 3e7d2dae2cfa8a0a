package server

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverLimitCases() []conformance.Case {
	needs := wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebSubscribers)
	return []conformance.Case{
		{
			ID:       "eventbus/server/limit/as-many-as-promised",
			Title:    "the promised number of streams is served, each with every event",
			Laws:     []string{"EVENTBUS-LIMIT-001", "EVENTBUS-PUBLISH-006"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, streams := crowdedUnder(w, "EVENTBUS-LIMIT-001")
				word := x.Publish()
				for _, st := range streams {
					st.Expect("EVENTBUS-PUBLISH-006", "one event reaches every live stream", "an event that holds the word just published", wire.Containing(word))
				}
				st := x.Stream("too-many", wire.StreamRequest{})
				st.Answers(!st.Streams() || len(st.Numbered()) == 0, "EVENTBUS-LIMIT-001", "one stream more is refused", "a refusal")
				refused(w, x, st, "EVENTBUS-LIMIT-001")
			}),
		},
		{
			ID:       "eventbus/server/limit/status-429",
			Title:    "one stream too many is answered with 429 and says when to come back",
			Laws:     []string{"EVENTBUS-LIMIT-005"},
			Versions: driver.SinceLater,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				const law = "EVENTBUS-LIMIT-005"
				x, _ := crowded(w)
				st := x.Stream("too-many", wire.StreamRequest{})
				if !st.Answers(st.Resp.Status == 429, law, "one stream too many is answered with 429", "429") {
					return
				}
				after, _ := st.Resp.Field("Retry-After")
				w.Check(after == "5", law, "the refusal says when to come back", "Retry-After: 5", "Retry-After: "+after)
				var body struct {
					Error, Code string
					Limit       int
				}
				_ = json.Unmarshal(st.Body, &body) // what is missing shows as empty
				st.Answers(body.Error != "" && body.Code == "subscriber_limit_exceeded" && body.Limit == limit(w), law, "the refusal is JSON with error, code and limit",
					fmt.Sprintf(`error, code "subscriber_limit_exceeded", limit %d`, limit(w)))
			}),
		},
		{
			ID:       "eventbus/server/limit/stream-error",
			Title:    "one stream too many gets a readable stream_error and ends",
			Laws:     []string{"EVENTBUS-LIMIT-004", "EVENTBUS-SSE-006"},
			Versions: driver.SeedOnly,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, _ := crowded(w)
				st := x.Stream("too-many", wire.StreamRequest{})
				if !st.Answers(st.Streams(), "EVENTBUS-LIMIT-004", "the refused client gets a stream that says why", "200 and an event stream") {
					return
				}
				e := st.Expect("EVENTBUS-LIMIT-004", "the refused client gets a stream_error instead of an empty stream", "stream_error", wire.OfKind("stream_error"))
				text := e.Text("error")
				w.Check(text != "" && text != "absent", "EVENTBUS-LIMIT-004", "stream_error tells what is wrong", "data.error that is not empty", e.String())
				w.Check(e.Synthetic(), "EVENTBUS-SSE-006", "stream_error has no id", "no id", e.Lines[0])
				end := st.Ends(w.Timing().Close)
				w.Check(end.Clean() && st.Events[len(st.Events)-1] == e, "EVENTBUS-SSE-006", "stream_error is the last frame of a response that ends", "a clean end behind stream_error", st.Seen())
			}),
		},
		{
			ID:       "eventbus/server/limit/refusal-changes-nothing",
			Title:    "a refused stream leaves the others as they are",
			Laws:     []string{"EVENTBUS-LIMIT-003"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, streams := crowded(w)
				for range 3 {
					refused(w, x, x.Stream("too-many", wire.StreamRequest{After: "0"}), "EVENTBUS-LIMIT-003")
				}
				word := x.Publish()
				for _, st := range streams {
					st.Expect("EVENTBUS-LIMIT-003", "streams that are open go on when another one is refused", "an event that holds the word just published", wire.Containing(word))
					all := st.Numbered()
					w.Check(wire.IDGaps(all) == "", "EVENTBUS-LIMIT-003", "a refusal uses no id", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
				}
			}),
		},
		{
			ID:       "eventbus/server/limit/slot-of-a-closed-stream",
			Title:    "when one stream is closed another one finds room",
			Laws:     []string{"EVENTBUS-LIMIT-003", "EVENTBUS-ABORT-002"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, streams := crowded(w)
				refused(w, x, x.Stream("too-many", wire.StreamRequest{}), "EVENTBUS-LIMIT-003")
				streams[0].Close()
				room(w, x, 1, "EVENTBUS-LIMIT-003")
			}),
		},
		{
			ID:       "eventbus/server/limit/slots-of-lost-connections",
			Title:    "streams whose connections were reset give their slots back, with nothing published",
			Laws:     []string{"EVENTBUS-ABORT-002", "EVENTBUS-SUBSCRIBE-007"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, streams := crowded(w)
				for _, st := range streams {
					st.Conn.Reset()
				}
				room(w, x, limit(w), "EVENTBUS-ABORT-002")
				// Slots that were given back twice would make room for one more.
				refused(w, x, x.Stream("too-many", wire.StreamRequest{}), "EVENTBUS-SUBSCRIBE-007")
			}),
		},
		{
			ID:       "eventbus/server/limit/of-each-session",
			Title:    "a full session leaves room in another",
			Laws:     []string{"EVENTBUS-LIMIT-001"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				crowded(w)
				y := w.Open()
				st := y.Stream("other", wire.StreamRequest{})
				st.Answers(st.Streams(), "EVENTBUS-LIMIT-001", "the limit is that of one session", "200, text/event-stream")
				y.Settle(st)
			}),
		},
	}
}

// maxCrowd is the largest number of streams that a case opens in one session.
const maxCrowd = 256

func limit(w *wire.T) int { return w.HTTP().Subscribers }

// crowded opens a session with as many streams as it takes.
func crowded(w *wire.T) (*wire.Session, []*wire.Stream) { return crowdedUnder(w, "") }

// crowdedUnder is crowded where the refusal of any stream but the first breaks law.
func crowdedUnder(w *wire.T, law string) (*wire.Session, []*wire.Stream) {
	if limit(w) > maxCrowd {
		w.Unsupported("%d streams are too many to open, at most %d are", limit(w), maxCrowd)
	}
	x := w.Open()
	var streams []*wire.Stream
	for i := range limit(w) {
		st := x.Stream(fmt.Sprintf("stream-%d", i+1), wire.StreamRequest{})
		if !st.Streams() {
			if law != "" && i > 0 && st.Resp.End != wire.BodyOpen {
				w.Stopped(conformance.Break{
					Law: law, Reason: "as many streams are served as the profile promises", Expected: fmt.Sprint(limit(w), " streams"), Seen: fmt.Sprintf("%d, then %s", i, st.Answer()),
				})
			}
			w.Blocked("prerequisite", "stream %d of %d: expected a stream, seen %s", i+1, limit(w), st.Answer())
		}
		streams = append(streams, st)
	}
	return x, streams
}

// refused breaks law unless a stream was refused as the dialect says: with a status, or with stream_error and an end.
func refused(w *wire.T, x *wire.Session, st *wire.Stream, law string) {
	defer st.Close()
	if w.Version() != "seed" || !st.Streams() {
		st.Answers(st.Resp.Status == 429, law, "a stream over the limit is refused", "429")
		return
	}
	st.Expect(law, "a stream over the limit is refused", "stream_error", wire.OfKind("stream_error"))
	st.Ends(w.Timing().Close)
}

// room opens n streams, and breaks law if that does not succeed in time: a server may need a moment to see that a connection is gone.
func room(w *wire.T, x *wire.Session, n int, law string) {
	deadline := time.Now().Add(w.Timing().Close)
	for opened := 0; opened < n; {
		st := x.Stream("room", wire.StreamRequest{})
		if st.Streams() && (w.Version() != "seed" || st.Await(wire.OfKind("stream_error"), w.Timing().Quiet/10) == nil) {
			opened++
			continue
		}
		w.Step()
		if time.Now().After(deadline) {
			w.Stopped(conformance.Break{
				Law: law, Reason: "the slot of a stream whose connection has ended is free again", Timed: true,
				Expected: fmt.Sprintf("%d streams within %v", n, w.Timing().Close), Seen: fmt.Sprintf("%d, then %s", opened, st.Answer()),
			})
		}
		// A refused request is over, so that nothing can be waited for on it.
		pause(w, w.Timing().Quiet/10)
	}
}

// pause lets time pass where nothing can be waited for.
func pause(w *wire.T, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-w.Context().Done():
	}
}
