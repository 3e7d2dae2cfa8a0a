package server

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

var epochToken = regexp.MustCompile(`^[A-Za-z0-9_-]{1,64}$`)

func serverEpochCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/epoch/advertised",
			Title:    "every stream of a session names the same epoch",
			Laws:     []string{"EVENTBUS-HTTP-007", "EVENTBUS-ID-007"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				first := epochOf(x, x.Primed(1), "EVENTBUS-HTTP-007")
				w.Check(epochToken.MatchString(first), "EVENTBUS-ID-007", "an epoch is 1 to 64 letters, digits, hyphens and underscores", epochToken.String(), first)
				for _, st := range []*wire.Stream{x.Live("live"), resume(x, "replay", 0, wire.StreamRequest{}).stream, resume(x, "reset", 1<<40, wire.StreamRequest{}).stream} {
					w.Check(epochOf(x, st, "EVENTBUS-HTTP-007") == first, "EVENTBUS-HTTP-007", "the epoch of one bus is constant", "the same epoch", "another one")
				}
			}),
		},
		{
			ID:       "eventbus/server/epoch/of-two-sessions",
			Title:    "two sessions have different epochs",
			Laws:     []string{"EVENTBUS-ID-007"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebSessions),
			Run: wire.Run(func(w *wire.T) {
				x, y := w.Open(), w.Open()
				a, b := epochOf(x, x.Live("a"), "EVENTBUS-ID-007"), epochOf(y, y.Live("b"), "EVENTBUS-ID-007")
				w.Check(a != b, "EVENTBUS-ID-007", "the epoch differs for every bus", "two epochs", a)
			}),
		},
		{
			ID:       "eventbus/server/epoch/right-one",
			Title:    "the right epoch with a cursor is a plain resumption",
			Laws:     []string{"EVENTBUS-RESYNC-008"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(4)
				cursor := live.Last() - 2
				resume(x, "a", cursor, epoch(epochOf(x, live, "EVENTBUS-RESYNC-008"))).follows("EVENTBUS-RESYNC-008", cursor)
			}),
		},
		{
			ID:       "eventbus/server/epoch/wrong-one",
			Title:    "another epoch resets, whatever the cursor, and replays all that is kept",
			Laws:     []string{"EVENTBUS-RESYNC-008"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(3).Last()
				for _, cursor := range []int64{0, last - 1, last} {
					r := mismatch(w, x, "EVENTBUS-RESYNC-008", cursor, "another-epoch")
					equals(w, "EVENTBUS-RESYNC-008", "lastDeliveredId is the cursor", r.resync(), "lastDeliveredId", cursor)
					w.Check(r.first() == 1 && wire.IDGaps(r.frames) == "" && r.last() >= last, "EVENTBUS-RESYNC-008", "all that is kept is replayed", fmt.Sprintf("ids 1 to %d", last), r.String())
				}
			}),
		},
		{
			ID:       "eventbus/server/epoch/case-sensitive",
			Title:    "the right epoch in capitals is another one",
			Laws:     []string{"EVENTBUS-RESYNC-008"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(2)
				token := epochOf(x, live, "EVENTBUS-RESYNC-008")
				other := strings.ToUpper(token)
				if other == token {
					other = strings.ToLower(token)
				}
				if other == token {
					w.Unsupported("the epoch %q has no letters", token)
				}
				mismatch(w, x, "EVENTBUS-RESYNC-008", live.Last(), other)
			}),
		},
		{
			ID:       "eventbus/server/epoch/part-of-it",
			Title:    "a part of the right epoch, or more than it, is another one",
			Laws:     []string{"EVENTBUS-RESYNC-008"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(2)
				token := epochOf(x, live, "EVENTBUS-RESYNC-008")
				mismatch(w, x, "EVENTBUS-RESYNC-008", live.Last(), token[:len(token)-1])
				if len(token) < 64 {
					mismatch(w, x, "EVENTBUS-RESYNC-008", live.Last(), token+"0")
				}
			}),
		},
		{
			ID:       "eventbus/server/epoch/malformed",
			Title:    "a header that is no epoch is ignored",
			Laws:     []string{"EVENTBUS-HTTP-007"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				cursor := x.Primed(4).Last() - 2
				for _, value := range []string{"bad epoch!", strings.Repeat("x", 65), "", "a.b", "\u00e9"} {
					w.Note("value", "%q", value)
					resume(x, "a", cursor, epoch(value)).follows("EVENTBUS-HTTP-007", cursor)
				}
			}),
		},
		{
			ID:       "eventbus/server/epoch/longest",
			Title:    "64 characters are an epoch, and not that of this session",
			Laws:     []string{"EVENTBUS-HTTP-007"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(2).Last()
				mismatch(w, x, "EVENTBUS-HTTP-007", last, strings.Repeat("x", 64))
				mismatch(w, x, "EVENTBUS-HTTP-007", last, "_")
			}),
		},
		{
			ID:       "eventbus/server/epoch/without-a-cursor",
			Title:    "an epoch without a cursor, or with an invalid one, has no effect",
			Laws:     []string{"EVENTBUS-RESYNC-010"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				before := x.Primed(2).Last()
				for _, cursor := range []string{"", "abc"} {
					a := epoch("another-epoch")
					a.After = cursor
					st := x.Opened("a", a)
					x.Settle(st)
					liveOnly(w, st, before, "EVENTBUS-RESYNC-010")
					st.Close()
				}
			}),
		},
		{
			ID:       "eventbus/server/epoch/beyond-the-end",
			Title:    "a cursor beyond the end resets under every epoch, with detail only under a wrong one",
			Laws:     []string{"EVENTBUS-RESYNC-009"},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(2)
				beyond := live.Last() + 1000
				for _, a := range []struct {
					epoch, detail string
				}{{epochOf(x, live, "EVENTBUS-RESYNC-009"), "absent"}, {"another-epoch", "epoch_mismatch"}} {
					r := resume(x, "a", beyond, epoch(a.epoch))
					e := r.resync()
					if w.Check(e != nil && e.Text("reason") == "epoch_reset", "EVENTBUS-RESYNC-009", "a matching epoch does not disable the numeric rule", "epoch_reset", r.String()) {
						w.Check(e.Text("detail") == a.detail, "EVENTBUS-RESYNC-009", "detail is there exactly if the epochs differ", "detail "+a.detail, "detail "+e.Text("detail"))
					}
				}
			}),
		},
	}
}

// epoch asks for a stream with an epoch.
func epoch(value string) wire.StreamRequest {
	return wire.StreamRequest{Fields: []wire.Field{{Name: epochHeader, Value: value}}}
}

// epochOf returns the epoch that a stream names. Without one law is broken and the case ends.
func epochOf(x *wire.Session, st *wire.Stream, law string) string {
	value, ok := st.Resp.Field(epochHeader)
	if !ok {
		x.T.Step()
		x.T.Stopped(conformance.Break{Law: law, Reason: "an event stream answers with the header " + epochHeader, Expected: "the header", Seen: "none"})
	}
	return value
}

// mismatch resumes under an epoch that is not the session's and ends the case unless that resets.
func mismatch(w *wire.T, x *wire.Session, law string, cursor int64, token string) *webReplay {
	r := resume(x, "mismatch", cursor, epoch(token))
	e := r.resync()
	w.Step()
	if e == nil || e.Text("reason") != "epoch_reset" || e.Text("detail") != "epoch_mismatch" {
		w.Stopped(conformance.Break{Law: law, Reason: "another epoch than the bus's resets", Expected: "state_resync_required, reason epoch_reset, detail epoch_mismatch", Seen: r.String()})
	}
	return r
}
