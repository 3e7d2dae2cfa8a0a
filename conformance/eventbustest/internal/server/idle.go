package server

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// Heartbeats come every 15 s; a busy machine may send one late. What comes within idleWatch fits into the deadline of a case.
const (
	beatInterval  = 15 * time.Second
	beatTolerance = 2 * time.Second
	idleWatch     = beatInterval + beatTolerance
)

func serverIdleCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/idle/heartbeat",
			Title:    "an idle stream gets a comment after 15 s, or is given up as the server says",
			Laws:     []string{"EVENTBUS-SSE-007", "EVENTBUS-SSE-008"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				st := x.Live("idle")
				opened := time.Now()
				watch(st, idleWatch)
				if e := st.Await(wire.OfKind("client_evicted"), 0); e != nil {
					idleEviction(w, st, e)
					return
				}
				w.Step()
				beat, ok := heartbeat(st)
				if !ok {
					w.Broken(conformance.Break{
						Law: "EVENTBUS-SSE-007", Reason: "an idle stream gets a heartbeat comment every 15 s", Timed: true,
						Expected: fmt.Sprintf(`": heartbeat" within %v`, idleWatch), Seen: st.Seen(),
					})
					return
				}
				after := beat.At.Sub(opened)
				w.Note("heartbeat", "after %v", after.Round(100*time.Millisecond))
				w.Check(after > beatInterval-beatTolerance, "EVENTBUS-SSE-007", "a heartbeat comes after 15 s and not long before", "about 15 s", after.Round(time.Second).String())
				w.Check(beat.Text == ": heartbeat", "EVENTBUS-SSE-007", "a heartbeat is a comment block", ": heartbeat", fmt.Sprintf("%q", wire.Clip(beat.Text, 60)))
				w.Check(len(st.Blocks.Rest()) == 0, "EVENTBUS-SSE-007", "a heartbeat splits no other frame", "nothing incomplete", fmt.Sprintf("%q", wire.Clip(string(st.Blocks.Rest()), 60)))
			}),
		},
		{
			ID:       "eventbus/server/idle/writer-timeout",
			Title:    "a stream that is idle for longer than the reference was told to wait is given up",
			Laws:     []string{"EVENTBUS-SSE-008"},
			Versions: driver.SinceLater,
			Needs:    conformance.Needs{Options: []string{wire.WebSessions, wire.WebPublish}, Transports: []string{"http"}, Reference: true},
			Run: wire.Run(func(w *wire.T) {
				x := w.OpenAt(idlePlace)
				st := x.Live("idle")
				word := x.Publish()
				st.Expect("EVENTBUS-SSE-008", "a stream is not given up before its time", "the event that was published", wire.Containing(word))
				e := st.Await(wire.OfKind("client_evicted"), referenceIdle+w.Timing().Close)
				if e == nil {
					w.Stopped(st.Lack("EVENTBUS-SSE-008", "an idle stream is given up", "client_evicted"))
				}
				equals(w, "EVENTBUS-SSE-008", "timeoutMs is the limit that was set", e, "timeoutMs", referenceIdle.Milliseconds())
				idleEviction(w, st, e)
			}),
		},
	}
}

// watch reads for a while.
func watch(st *wire.Stream, d time.Duration) {
	deadline := time.Now().Add(d)
	for st.Pull(deadline) {
	}
	st.T.Watched(d)
}

// heartbeat returns the first block without data that is not the retry block.
func heartbeat(st *wire.Stream) (wire.Comment, bool) {
	for _, c := range st.Blocks.Comments {
		if c.Text != "retry: 3000" {
			return c, true
		}
	}
	return wire.Comment{}, false
}

// idleEviction judges the eviction of a reader to which nothing could be written for long.
func idleEviction(w *wire.T, st *wire.Stream, e *wire.Event) {
	const law = "EVENTBUS-SSE-008"
	w.Check(e.Text("reason") == "writer_idle_timeout" && e.Text("errorKind") == "writer_idle_timeout", law, "an idle stream is given up with a reason of its own", "writer_idle_timeout", e.String())
	exactly(w, law, "data holds the reason twice, how long it was idle and the limit", e, "errorKind idleForMs reason timeoutMs")
	idle, _ := e.Number("idleForMs")
	limit, ok := e.Number("timeoutMs")
	w.Check(ok && idle >= limit, law, "a stream is not given up early", "idleForMs of at least timeoutMs", e.String())
	w.Check(st.Ends(w.Timing().Close).Clean(), law, "the response of a stream that is given up ends normally", "a clean end", st.Seen())
}
