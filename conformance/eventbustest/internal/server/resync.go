package server

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverResyncCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/resync/beyond-the-end",
			Title:    "a cursor that the session never reached",
			Laws:     []string{"EVENTBUS-RESYNC-005", "EVENTBUS-RESYNC-006", "EVENTBUS-RESYNC-007"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(3).Last()
				r := resets(w, x, "EVENTBUS-RESYNC-005", last+1000)
				equals(w, "EVENTBUS-RESYNC-006", "lastDeliveredId is the cursor", r.resync(), "lastDeliveredId", last+1000)
				equals(w, "EVENTBUS-RESYNC-006", "earliestAvailableId is the first id that is kept", r.resync(), "earliestAvailableId", 1)
				w.Check(r.first() == 1 && wire.IDGaps(r.frames) == "" && r.last() >= last, "EVENTBUS-RESYNC-007", "all that is kept is replayed, whatever the cursor",
					fmt.Sprintf("ids 1 to %d", last), r.String())
			}),
		},
		{
			ID:       "eventbus/server/resync/next-id",
			Title:    "a cursor one beyond the last id resets, the last id does not",
			Laws:     []string{"EVENTBUS-RESYNC-005"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(2).Last()
				for range maxTries {
					r := resume(x, "one-beyond", last+1, wire.StreamRequest{})
					if e := r.resync(); e != nil {
						w.Check(e.Text("reason") == "epoch_reset", "EVENTBUS-RESYNC-005", "a cursor at or beyond the next id resets", "epoch_reset", e.String())
						up := upToDate(x, "at-the-end", last)
						w.Check(up.resync() == nil, "EVENTBUS-RESYNC-005", "the last id does not reset", "no resync", up.String())
						return
					}
					// Without a reset the session must have gone on by itself: the id after the last one exists.
					later := resume(x, "look", last, wire.StreamRequest{})
					if !w.Check(len(later.frames) > 0, "EVENTBUS-RESYNC-005", "a cursor one beyond the last id resets", "state_resync_required", r.String()) {
						return
					}
					last = later.last()
				}
				w.Inconclusive("the target published between each of %d resumptions", maxTries)
			}),
		},
		{
			ID:       "eventbus/server/resync/fresh-session",
			Title:    "a cursor from another life on a session that has just been opened",
			Laws:     []string{"EVENTBUS-RESYNC-006", "EVENTBUS-RESYNC-005"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions),
			Run: wire.Run(func(w *wire.T) {
				r := resets(w, w.Open(), "EVENTBUS-RESYNC-005", 7000)
				equals(w, "EVENTBUS-RESYNC-006", "earliestAvailableId is the first id there is or will be", r.resync(), "earliestAvailableId", 1)
			}),
		},
		{
			ID:       "eventbus/server/resync/is-first",
			Title:    "the resync is the first frame, and the only one of its kind",
			Laws:     []string{"EVENTBUS-RESYNC-003"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(3).Last()
				r := resets(w, x, "EVENTBUS-RESYNC-003", last+1000)
				w.Check(r.opening[0] == r.resync(), "EVENTBUS-RESYNC-003", "the resync precedes all replayed frames", "state_resync_required first", r.opening[0].String())
				w.Check(len(r.resyncs()) == 1, "EVENTBUS-RESYNC-003", "at most one leading resync is sent", "1", fmt.Sprint(len(r.resyncs())))
			}),
		},
		{
			ID:       "eventbus/server/resync/goes-on",
			Title:    "replay, replay_complete and live events follow a resync on the same stream",
			Laws:     []string{"EVENTBUS-RESYNC-004"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(3).Last()
				resets(w, x, "EVENTBUS-RESYNC-004", last+1000).goesOn(x, "EVENTBUS-RESYNC-004")
			}),
		},
		{
			ID:       "eventbus/server/resync/members",
			Title:    "a reset without an epoch has three members of data and no detail",
			Laws:     []string{"EVENTBUS-RESYNC-006"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(1).Last()
				e := resets(w, x, "EVENTBUS-RESYNC-006", last+1000).resync()
				exactly(w, "EVENTBUS-RESYNC-006", "data of a reset has three members", e, "earliestAvailableId lastDeliveredId reason")
				w.Check(wire.MemberNames(e.Envelope) == "_meta data type v", "EVENTBUS-RESYNC-006", "the envelope holds v, type and data, and _meta on the wire", "_meta data type v", wire.MemberNames(e.Envelope))
			}),
		},
		{
			ID:       "eventbus/server/resync/uses-no-id",
			Title:    "resets of one client leave no hole in the ids of another",
			Laws:     []string{"EVENTBUS-ID-005"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(2)
				for range 4 {
					resets(w, x, "EVENTBUS-ID-005", 1<<40).stream.Close()
					x.Settle(live)
				}
				all := live.Numbered()
				w.Check(wire.IDGaps(all) == "", "EVENTBUS-ID-005", "a resync takes no id", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
			}),
		},
	}
}

// resets resumes at a cursor beyond the end and ends the case unless the stream begins with a reset.
func resets(w *wire.T, x *wire.Session, law string, cursor int64) *webReplay {
	r := resume(x, "beyond", cursor, wire.StreamRequest{})
	if e := r.resync(); e == nil || e.Text("reason") != "epoch_reset" {
		w.Step()
		w.Stopped(conformance.Break{Law: law, Reason: "a cursor beyond the last id begins with an epoch_reset", Expected: "state_resync_required, reason epoch_reset", Seen: r.String()})
	}
	return r
}
