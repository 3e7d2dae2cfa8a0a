package server

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverReplayCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/replay/complete-in-every-case",
			Title:    "replay_complete comes once for cursors at the start, inside, at the end and beyond it",
			Laws:     []string{"EVENTBUS-REPLAY-002"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(3).Last()
				for _, cursor := range []int64{0, last / 2, last, last + 1, last + 1000} {
					r := resumeUnder(x, "EVENTBUS-REPLAY-002", fmt.Sprintf("after-%d", cursor), wire.StreamRequest{After: fmt.Sprint(cursor)})
					x.Settle(r.stream)
					n := len(r.stream.All(wire.OfKind("replay_complete")))
					w.Check(n == 1, "EVENTBUS-REPLAY-002", "a resumed stream has exactly one replay_complete", "1", fmt.Sprint(n))
					r.stream.Close()
				}
			}),
		},
		{
			ID:       "eventbus/server/replay/complete-stands-before-live-events",
			Title:    "replay_complete stands behind the last replayed event and before the first live one",
			Laws:     []string{"EVENTBUS-REPLAY-002"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(4)
				known := live.Last()
				r := resume(x, "a", 0, wire.StreamRequest{})
				w.Check(r.last() >= known, "EVENTBUS-REPLAY-002", "what was there before the stream was opened is replayed before replay_complete", fmt.Sprintf("ids up to %d", known), r.String())
				word := x.Settle(r.stream)
				for _, e := range r.frames {
					w.Check(!e.Holds(word), "EVENTBUS-REPLAY-002", "what is published later comes behind replay_complete", "no such event in the replay", e.String())
				}
			}),
		},
		{
			ID:       "eventbus/server/replay/complete-counts-the-frames",
			Title:    "replayedCount and lastReplayedEventId tell what was replayed",
			Laws:     []string{"EVENTBUS-REPLAY-003"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(6).Last()
				for _, cursor := range []int64{0, last - 2, last + 50} {
					counts(w, resume(x, "a", cursor, wire.StreamRequest{}))
				}
			}),
		},
		{
			ID:       "eventbus/server/replay/members-of-complete",
			Title:    "replay_complete has no id and no members but those that are named",
			Laws:     []string{"EVENTBUS-REPLAY-003"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(3)
				e := resume(x, "a", 0, wire.StreamRequest{}).complete
				have := wire.MemberNames(e.Members())
				w.Check(have == "lastReplayedEventId replayedCount" || have == "lastEventId lastReplayedEventId replayedCount", "EVENTBUS-REPLAY-003",
					"data holds the count, the last id and at most its alias", "lastReplayedEventId replayedCount", have)
				w.Check(wire.MemberNames(e.Envelope) == "_meta data type v", "EVENTBUS-REPLAY-003", "the envelope holds v, type and data, and _meta on the wire", "_meta data type v", wire.MemberNames(e.Envelope))
			}),
		},
		{
			ID:       "eventbus/server/replay/alias-of-the-last-id",
			Title:    "lastEventId of replay_complete, where it is there, equals lastReplayedEventId",
			Laws:     []string{"EVENTBUS-REPLAY-005"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(3)
				r := resume(x, "a", 0, wire.StreamRequest{})
				if alias := r.complete.Text("lastEventId"); alias != "absent" {
					w.Check(alias == r.complete.Text("lastReplayedEventId"), "EVENTBUS-REPLAY-005", "the alias says the same", r.complete.Text("lastReplayedEventId"), alias)
				}
			}),
		},
		{
			ID:       "eventbus/server/replay/passes-the-live-cap",
			Title:    "a replay far longer than maxQueued is delivered whole",
			Laws:     []string{"EVENTBUS-REPLAY-006"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebBurst, wire.WebKeepsMany),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				filled(x, 200)
				r := resume(x, "a", 0, wire.StreamRequest{Query: "maxQueued=16"})
				w.Check(len(r.frames) >= 200 && wire.IDGaps(r.frames) == "", "EVENTBUS-REPLAY-006", "replayed frames are queued whatever maxQueued is", "at least 200 events, step 1", r.String()+" "+wire.IDGaps(r.frames))
				for _, e := range r.opening {
					w.Check(e.Kind() != "slow_client_warning" && e.Kind() != "client_evicted", "EVENTBUS-REPLAY-006", "a replay alone neither warns nor evicts", "neither", e.String())
				}
			}),
		},
		{
			ID:       "eventbus/server/replay/nobody-listened",
			Title:    "events that nobody listened to are kept",
			Laws:     []string{"EVENTBUS-RING-001"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				words := []string{x.Publish(), x.Publish(), x.Publish()}
				r := resume(x, "a", 0, wire.StreamRequest{})
				x.Settle(r.stream)
				all := r.stream.Numbered()
				w.Check(len(all) > 0 && all[0].ID() == 1 && wire.IDGaps(all) == "", "EVENTBUS-RING-001", "subscribers are not needed for an event to be kept", "ids from 1, step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
				for _, word := range words {
					w.Check(len(r.stream.All(wire.Containing(word))) > 0, "EVENTBUS-RING-001", "each event that was published is there", "an event that holds its word", "none")
				}
			}),
		},
		{
			ID:       "eventbus/server/replay/synthetic-frames-are-not-kept",
			Title:    "what one stream got as synthetic frames is replayed to no other",
			Laws:     []string{"EVENTBUS-RING-003", "EVENTBUS-ID-005"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(2)
				for range 3 {
					r := resume(x, "beyond", 1<<40, wire.StreamRequest{})
					x.Settle(live, r.stream)
				}
				x.Settle(live)
				all := live.Numbered()
				w.Check(wire.IDGaps(all) == "", "EVENTBUS-ID-005", "synthetic frames of others use no id", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
				r := resume(x, "a", 0, wire.StreamRequest{})
				for _, e := range r.opening {
					w.Check(!e.Synthetic(), "EVENTBUS-RING-003", "a replay holds published events only", "none", e.String())
				}
			}),
		},
		{
			ID:       "eventbus/server/replay/positions-are-independent",
			Title:    "a stream resumed further back does not move another one's place",
			Laws:     []string{"EVENTBUS-SUBSCRIBE-006"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(5).Last()
				near, far := resume(x, "near", last-1, wire.StreamRequest{}), resume(x, "far", 0, wire.StreamRequest{})
				near.follows("EVENTBUS-SUBSCRIBE-006", last-1)
				far.follows("EVENTBUS-SUBSCRIBE-006", 0)
				x.Settle(near.stream, far.stream)
				for _, r := range []*webReplay{near, far} {
					all := r.stream.Numbered()
					w.Check(wire.IDGaps(all) == "", "EVENTBUS-SUBSCRIBE-006", "each stream has a place of its own", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
				}
			}),
		},
	}
}

// counts checks that replay_complete tells what was replayed.
func counts(w *wire.T, r *webReplay) {
	const law = "EVENTBUS-REPLAY-003"
	equals(w, law, "replayedCount is the number of frames that were replayed", r.complete, "replayedCount", int64(len(r.frames)))
	if len(r.frames) > 0 {
		equals(w, law, "lastReplayedEventId is the id of the last replayed frame", r.complete, "lastReplayedEventId", r.last())
	}
}

// filled makes the session keep at least n events, most of them from one burst, and returns the last id that was seen.
func filled(x *wire.Session, n int) int64 {
	st := x.Opened("filling", wire.StreamRequest{Query: "maxQueued=2048"})
	x.Settle(st)
	x.Came(st, n, x.Burst(n))
	x.Settle(st)
	st.Close()
	return st.Last()
}
