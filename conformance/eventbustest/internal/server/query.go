package server

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverQueryCases() []conformance.Case {
	return []conformance.Case{
		queryCase("in-range", "the smallest and the largest value, and one between", true, "maxQueued=16", "maxQueued=2048", "maxQueued=256"),
		queryCase("leading-zeros", "leading zeros", true, "maxQueued=016", "maxQueued=0002048"),
		queryCase("out-of-range", "values outside of 16 to 2048", false, "maxQueued=15", "maxQueued=2049", "maxQueued=0", "maxQueued="+strings.Repeat("9", 30)),
		queryCase("empty", "no value", false, "maxQueued=", "maxQueued"),
		queryCase("signed", "a sign", false, "maxQueued=-16", "maxQueued=%2B16"),
		queryCase("no-integer", "fractions, exponents, other bases and words", false, "maxQueued=16.0", "maxQueued=1e2", "maxQueued=0x20", "maxQueued=abc", "maxQueued=16px"),
		queryCase("padded", "spaces around the value", false, "maxQueued=%2016", "maxQueued=16%20"),
		queryCase("digits-beyond-ascii", "digits of other scripts", false, "maxQueued=%EF%BC%91%EF%BC%96"),
		queryCase("repeated", "the parameter twice", false, "maxQueued=16&maxQueued=16", "maxQueued=16&maxQueued=17"),
		{
			ID:       "eventbus/server/query/refusal-opens-no-stream",
			Title:    "the refusal of a value is an answer in JSON, and the session goes on",
			Laws:     []string{"EVENTBUS-HTTP-004"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				st := x.Stream("a", wire.StreamRequest{Query: "maxQueued=1"})
				kind, _ := st.Resp.Field("Content-Type")
				w.Check(strings.HasPrefix(kind, "application/json"), "EVENTBUS-HTTP-004", "the refusal is JSON", "application/json", kind)
				w.Check(st.Resp.End == wire.BodyWhole, "EVENTBUS-HTTP-004", "the refusal is complete", "a whole body", st.Resp.State())
				x.Primed(1)
			}),
		},
		{
			ID:       "eventbus/server/query/with-a-cursor",
			Title:    "a value in range does not change what is replayed",
			Laws:     []string{"EVENTBUS-HTTP-006"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(4)
				resume(x, "a", 1, wire.StreamRequest{Query: "maxQueued=16"}).follows("EVENTBUS-HTTP-006", 1)
			}),
		},
		{
			ID:       "eventbus/server/query/byte-cap-is-not-the-clients",
			Title:    "maxQueuedBytes is no parameter",
			Laws:     []string{"EVENTBUS-HTTP-005"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				for _, query := range []string{"maxQueuedBytes=1", "maxQueuedBytes=99999999", "maxQueuedBytes=abc", "maxQueued=16&maxQueuedBytes=1"} {
					st := x.Stream("a", wire.StreamRequest{Query: query})
					if st.Answers(st.Streams(), "EVENTBUS-HTTP-005", "maxQueuedBytes is ignored", "200, text/event-stream") {
						x.Settle(st)
						w.Check(len(st.All(wire.OfKind("client_evicted"))) == 0, "EVENTBUS-HTTP-005", "maxQueuedBytes has no effect", "no eviction", st.Seen())
					}
					st.Close()
				}
			}),
		},
	}
}

// queryCase judges queries that are all accepted, or all refused.
func queryCase(name, title string, accepted bool, queries ...string) conformance.Case {
	const law = "EVENTBUS-HTTP-004"
	return conformance.Case{
		ID:       "eventbus/server/query/" + name,
		Title:    "maxQueued: " + title,
		Laws:     []string{law},
		Versions: driver.AllDialects,
		Needs:    wire.Needs(),
		Run: wire.Run(func(w *wire.T) {
			x := w.Open()
			for _, query := range queries {
				w.Note("query", "%s", wire.Clip(query, 80))
				st := x.Stream("a", wire.StreamRequest{Query: query})
				if accepted {
					st.Answers(st.Streams(), law, "a whole number from 16 to 2048 is accepted", "200, text/event-stream")
				} else {
					st.Answers(st.Resp.Status == 400, law, "any other value is refused before a stream is opened", "400")
					st.Answers(st.Resp.Status != 400 || st.Code() == "invalid_max_queued", law, "the refusal carries a code", `code "invalid_max_queued"`)
				}
				st.Close()
			}
		}),
	}
}
