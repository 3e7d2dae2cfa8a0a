package server

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverHeaderCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/header/opens-a-stream",
			Title:    "a stream is answered with status 200, a content type and no caching",
			Laws:     []string{"EVENTBUS-HTTP-009"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(),
			Run: wire.Run(func(w *wire.T) {
				st := w.Open().Stream("a", wire.StreamRequest{})
				st.Answers(st.Streams(), "EVENTBUS-HTTP-009", "an event stream is answered with 200 and text/event-stream", "200, text/event-stream")
				control, _ := st.Resp.Field("Cache-Control")
				w.Check(directives(control, "no-cache", "no-transform"), "EVENTBUS-HTTP-009", "an event stream is neither cached nor changed on its way",
					"Cache-Control: no-cache, no-transform", "Cache-Control: "+control)
			}),
		},
		{
			ID:       "eventbus/server/header/not-encoded",
			Title:    "a client that accepts gzip gets the octets of the stream all the same",
			Laws:     []string{"EVENTBUS-SSE-003"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(),
			Run: wire.Run(func(w *wire.T) {
				st := w.Open().OpenedUnder("EVENTBUS-SSE-003", "a", wire.StreamRequest{Fields: []wire.Field{{Name: "Accept-Encoding", Value: "gzip, deflate, br"}}})
				coding, _ := st.Resp.Field("Content-Encoding")
				w.Check(coding == "" || coding == "identity", "EVENTBUS-SSE-003", "the first octets of the body are the retry block, not an encoding of it",
					"no Content-Encoding", "Content-Encoding: "+coding)
				retryFirst(st, "EVENTBUS-SSE-003")
			}),
		},
		{
			ID:       "eventbus/server/header/unknown-session",
			Title:    "the stream of a session that does not exist",
			Laws:     []string{"EVENTBUS-HTTP-009"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebSessions),
			Run: wire.Run(func(w *wire.T) {
				unknownSession(w, wire.StreamRequest{})
			}),
		},
		{
			ID:       "eventbus/server/header/unknown-session-with-a-cursor",
			Title:    "the stream of a session that does not exist, resumed",
			Laws:     []string{"EVENTBUS-HTTP-009"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebSessions),
			Run: wire.Run(func(w *wire.T) {
				unknownSession(w, wire.StreamRequest{After: "5"})
			}),
		},
		{
			ID:       "eventbus/server/header/query-before-session",
			Title:    "a bad maxQueued for a session that does not exist",
			Laws:     []string{"EVENTBUS-HTTP-009", "EVENTBUS-HTTP-004"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebSessions),
			Run: wire.Run(func(w *wire.T) {
				st := nowhere(w).Stream("a", wire.StreamRequest{Query: "maxQueued=1"})
				st.Answers(st.Resp.Status == 400 && st.Code() == "invalid_max_queued", "EVENTBUS-HTTP-009",
					"a bad maxQueued is reported before the session is looked up", `400 with code "invalid_max_queued"`)
			}),
		},
		{
			ID:       "eventbus/server/header/capability-tags",
			Title:    "the capabilities name the features of the event streams",
			Laws:     []string{"EVENTBUS-HTTP-010"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebCapabilities),
			Run: wire.Run(func(w *wire.T) {
				doc := capabilities(w, "capabilities")
				var features []string
				if json.Unmarshal(doc["features"], &features) != nil {
					w.Stopped(conformance.Break{
						Law: "EVENTBUS-HTTP-010", Reason: "the capabilities document lists features",
						Expected: "a list of strings", Seen: wire.Clip(string(doc["features"]), 200),
					})
				}
				for _, tag := range []string{"session_events", "slow_client_warning", "typed_event_schema"} {
					w.Check(slices.Contains(features, tag), "EVENTBUS-HTTP-010", "the capabilities announce "+tag, tag, wire.Clip(strings.Join(features, " "), 300))
				}
			}),
		},
	}
}

// nowhere returns a session that does not exist.
func nowhere(w *wire.T) *wire.Session {
	return &wire.Session{T: w, Place: w.Dialect(), ID: w.Unique("nowhere"), Over: true}
}

func unknownSession(w *wire.T, a wire.StreamRequest) {
	st := nowhere(w).Stream("a", a)
	st.Answers(st.Resp.Status == 404, "EVENTBUS-HTTP-009", "an unknown session is answered with 404", "404")
	st.Answers(st.Code() == "session_not_found", "EVENTBUS-HTTP-009", "the answer for an unknown session carries a code", `code "session_not_found"`)
}

// directives reports whether a list of comma-separated words holds each of those, whatever their case.
func directives(list string, words ...string) bool {
	var have []string
	for part := range strings.SplitSeq(list, ",") {
		have = append(have, strings.ToLower(strings.TrimSpace(part)))
	}
	for _, word := range words {
		if !slices.Contains(have, word) {
			return false
		}
	}
	return true
}
