package server

import (
	"bytes"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// retryBlock is what every body begins with.
const retryBlock = "retry: 3000\n\n"

func serverFrameCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/frame/retry-first",
			Title:    "the body of a live stream begins with the retry block",
			Laws:     []string{"EVENTBUS-SSE-003"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(),
			Run: wire.Run(func(w *wire.T) {
				retryFirst(w.Open().Live("a"), "EVENTBUS-SSE-003")
			}),
		},
		{
			ID:       "eventbus/server/frame/retry-before-the-replay",
			Title:    "the body of a resumed stream begins with the retry block",
			Laws:     []string{"EVENTBUS-SSE-003"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(3)
				retryFirst(resume(x, "replay", 0, wire.StreamRequest{}).stream, "EVENTBUS-SSE-003")
				retryFirst(resume(x, "reset", 1<<40, wire.StreamRequest{}).stream, "EVENTBUS-SSE-003")
			}),
		},
		{
			ID:       "eventbus/server/frame/retry-once",
			Title:    "no second retry block follows",
			Laws:     []string{"EVENTBUS-SSE-003"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(3)
				r := resume(x, "replay", 0, wire.StreamRequest{})
				x.Settle(r.stream)
				n := 0
				for _, c := range r.stream.Blocks.Comments {
					if strings.Contains(c.Text, "retry:") {
						n++
					}
				}
				w.Check(n == 1, "EVENTBUS-SSE-003", "the retry block is sent once", "1 retry block", fmt.Sprintf("%d", n))
			}),
		},
		{
			ID:       "eventbus/server/frame/layout-of-live-events",
			Title:    "lines of a live frame, their order and ends",
			Laws:     []string{"EVENTBUS-SSE-001"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				st := x.Primed(4)
				layout(w, st.Events)
			}),
		},
		{
			ID:       "eventbus/server/frame/layout-of-replayed-events",
			Title:    "lines of a replayed frame, their order and ends",
			Laws:     []string{"EVENTBUS-SSE-001"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(4)
				layout(w, resume(x, "replay", 0, wire.StreamRequest{}).stream.Events)
			}),
		},
		{
			ID:       "eventbus/server/frame/layout-of-synthetic-events",
			Title:    "a frame without an id has no id line, and its envelope no id",
			Laws:     []string{"EVENTBUS-SSE-001", "EVENTBUS-ID-004"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(2)
				r := resume(x, "reset", 1<<40, wire.StreamRequest{})
				for _, e := range append(r.resyncs(), r.complete) {
					layout(w, []*wire.Event{e})
					w.Check(len(e.IDLines) == 0, "EVENTBUS-SSE-001", "a synthetic frame has no id line", "no id line", e.Lines[0])
					_, has := e.Envelope["id"]
					w.Check(!has, "EVENTBUS-ID-004", "the envelope of a synthetic frame has no member id", "no id", string(e.Envelope["id"]))
				}
			}),
		},
		{
			ID:       "eventbus/server/frame/envelope-agrees-with-the-lines",
			Title:    "id and type of the envelope equal the id and event lines",
			Laws:     []string{"EVENTBUS-SSE-002"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(3)
				r := resume(x, "replay", 0, wire.StreamRequest{})
				reset := resume(x, "reset", 1<<40, wire.StreamRequest{})
				for _, st := range []*wire.Stream{live, r.stream, reset.stream} {
					for _, e := range st.Events {
						envelope(w, e)
					}
				}
			}),
		},
		{
			ID:       "eventbus/server/frame/characters-beyond-ascii",
			Title:    "an event whose text has characters of two, three and four octets",
			Laws:     []string{"EVENTBUS-SSE-001", "EVENTBUS-SSE-002"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				st := x.Live("a")
				x.Settle(st) // the control: plain text arrives
				word := w.Unique("p")
				x.PublishText(word + " é世😀")
				e := st.Expect(wire.LossLaw, "an event that was published arrives", "an event that holds "+word, wire.Containing(word))
				layout(w, []*wire.Event{e})
				envelope(w, e)
				r := resume(x, "replay", 0, wire.StreamRequest{})
				for _, again := range r.frames {
					if again.ID() == e.ID() {
						w.Check(again.Compact() == e.Compact(), "EVENTBUS-SSE-002", "a replayed frame carries the same characters", wire.Clip(e.Compact(), 300), wire.Clip(again.Compact(), 300))
					}
				}
			}),
		},
		{
			ID:       "eventbus/server/frame/schema-version",
			Title:    "every frame, real or synthetic, has v equal to 1",
			Laws:     []string{"EVENTBUS-ID-003"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(3)
				replay, reset := resume(x, "replay", 0, wire.StreamRequest{}), resume(x, "reset", 1<<40, wire.StreamRequest{})
				for _, st := range []*wire.Stream{live, replay.stream, reset.stream} {
					for _, e := range st.Events {
						v := string(e.Envelope["v"])
						w.Check(v == "1", "EVENTBUS-ID-003", "the envelope has the integer v equal to 1", `"v":1`, e.String()+`, "v":`+v)
					}
				}
			}),
		},
		{
			ID:       "eventbus/server/frame/ids-grow-by-one",
			Title:    "ids of the events of a session are whole numbers that grow by one",
			Laws:     []string{"EVENTBUS-ID-001"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				all := x.Primed(12).Numbered()
				w.Check(wire.IDGaps(all) == "", "EVENTBUS-ID-001", "each event has the id of the one before plus one", "step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
				for _, e := range all {
					id := string(e.Envelope["id"])
					w.Check(e.ID() >= 1 && id == fmt.Sprint(e.ID()), "EVENTBUS-ID-001", "an id is a JSON integer of at least 1", fmt.Sprint(e.ID()), id)
				}
			}),
		},
		{
			ID:       "eventbus/server/frame/first-id-of-a-session",
			Title:    "each session counts its events from 1",
			Laws:     []string{"EVENTBUS-ID-001"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				for _, name := range []string{"one", "other"} {
					x := w.Open()
					x.Primed(1)
					r := resume(x, name, 0, wire.StreamRequest{})
					w.Check(r.first() == 1, "EVENTBUS-ID-001", "the first event of a fresh session has the id 1", "id 1", r.String())
				}
			}),
		},
	}
}

// retryFirst breaks law unless the first octets of the body are the retry block.
func retryFirst(st *wire.Stream, law string) {
	st.T.Step()
	for deadline := time.Now().Add(st.T.Timing().Reply); len(st.Blocks.First) < len(retryBlock) && st.Pull(deadline); {
	}
	first := st.Blocks.First[:min(len(st.Blocks.First), len(retryBlock))]
	if !bytes.Equal(first, []byte(retryBlock)) {
		st.T.Broken(conformance.Break{
			Law: law, Reason: "the body opens with the block retry: 3000", Expected: fmt.Sprintf("%q", retryBlock), Seen: fmt.Sprintf("%q", first),
			Timed: len(first) < len(retryBlock) && st.Resp.End == wire.BodyOpen,
		})
	}
}

// layout breaks EVENTBUS-SSE-001 for each event whose octets are not an id line if the envelope has an id, an event line, one data
// line and an empty line, each ended by LF.
func layout(w *wire.T, events []*wire.Event) {
	for _, e := range events {
		want := []string{"event", "data"}
		if e.Envelope["id"] != nil {
			want = []string{"id", "event", "data"}
		}
		var have []string
		for _, line := range e.Lines {
			name, value, _ := strings.Cut(line, ":")
			if !strings.HasPrefix(value, " ") {
				name += " without a space"
			}
			have = append(have, name)
		}
		w.Check(strings.Join(have, ", ") == strings.Join(want, ", "), "EVENTBUS-SSE-001", "a frame is an id line if it has an id, an event line and one data line",
			strings.Join(want, ", "), strings.Join(have, ", ")+" in "+wire.Clip(string(e.Raw), 200))
		w.Check(!bytes.Contains(e.Raw, []byte("\r")), "EVENTBUS-SSE-001", "lines of a frame end with LF alone", "no CR", fmt.Sprintf("%q", wire.Clip(string(e.Raw), 200)))
	}
}

// envelope breaks EVENTBUS-SSE-002 unless the data of an event is its whole envelope and agrees with its lines.
func envelope(w *wire.T, e *wire.Event) {
	const law = "EVENTBUS-SSE-002"
	if !w.Check(e.Fault == "", law, "the data of a frame is one JSON object", "a JSON object", e.Fault+": "+wire.Clip(e.Data(), 200)) {
		return
	}
	for _, name := range []string{"v", "type", "_meta"} {
		_, has := e.Envelope[name]
		w.Check(has, law, "the envelope has the member "+name, name, wire.MemberNames(e.Envelope))
	}
	w.Check(len(e.EventLines) == 1 && e.EventLines[0] == e.Kind(), law, "the event line is the type of the envelope", e.Kind(), strings.Join(e.EventLines, ", "))
	if id, has := e.Envelope["id"]; has {
		w.Check(len(e.IDLines) == 1 && e.IDLines[0] == string(id), law, "the id line is the id of the envelope", string(id), strings.Join(e.IDLines, ", "))
	}
}
