package server

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func serverRingCases() []conformance.Case {
	needs := wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebBurst, wire.WebRing)
	return []conformance.Case{
		{
			ID:       "eventbus/server/ring/keeps-the-newest",
			Title:    "after more events than the ring holds, the newest of that number are kept",
			Laws:     []string{"EVENTBUS-RING-001"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				_, r := overflowed(w)
				w.Check(len(r.frames) == ring(w) && wire.IDGaps(r.frames) == "", "EVENTBUS-RING-001", "exactly the newest events that the ring holds are replayed",
					fmt.Sprintf("%d events, step 1", ring(w)), r.String()+" "+wire.IDGaps(r.frames))
			}),
		},
		{
			ID:       "eventbus/server/ring/not-full-yet",
			Title:    "as long as the ring is not full nothing is dropped",
			Laws:     []string{"EVENTBUS-RING-002"},
			Versions: driver.AllDialects,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish, wire.WebBurst, wire.WebRing, wire.WebKeepsFew),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := filled(x, ring(w)-60)
				if last > int64(ring(w)) {
					w.Inconclusive("the burst made %d events, more than the ring of %d holds", last, ring(w))
				}
				r := resume(x, "a", 0, wire.StreamRequest{})
				if r.last() <= int64(ring(w)) {
					w.Check(r.first() == 1 && r.resync() == nil, "EVENTBUS-RING-002", "an event is dropped only when the ring holds more than its size", "ids from 1, no resync", r.String())
				}
			}),
		},
		{
			ID:       "eventbus/server/ring/evicted-frame",
			Title:    "a cursor that the ring has left behind begins with ring_evicted",
			Laws:     []string{"EVENTBUS-RESYNC-002", "EVENTBUS-RESYNC-003"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				_, r := overflowed(w)
				e := evicted(w, "EVENTBUS-RESYNC-002", r)
				equals(w, "EVENTBUS-RESYNC-002", "lastDeliveredId is the cursor", e, "lastDeliveredId", 0)
				equals(w, "EVENTBUS-RESYNC-002", "earliestAvailableId is the first id that is kept", e, "earliestAvailableId", r.first())
				exactly(w, "EVENTBUS-RESYNC-002", "data of ring_evicted has three members", e, "earliestAvailableId lastDeliveredId reason")
				w.Check(wire.MemberNames(e.Envelope) == "_meta data type v", "EVENTBUS-RESYNC-002", "the envelope holds v, type and data, and _meta on the wire", "_meta data type v", wire.MemberNames(e.Envelope))
				w.Check(r.opening[0] == e && len(r.resyncs()) == 1, "EVENTBUS-RESYNC-003", "the resync is the first frame, and the only one", "state_resync_required first, once", r.opening[0].String())
			}),
		},
		{
			ID:       "eventbus/server/ring/count-is-of-frames",
			Title:    "replayedCount behind a resync counts the frames and not the ids",
			Laws:     []string{"EVENTBUS-REPLAY-003"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				_, r := overflowed(w)
				counts(w, r)
			}),
		},
		{
			ID:       "eventbus/server/ring/edge",
			Title:    "the cursor just before the first kept id reports no gap, the one before that does",
			Laws:     []string{"EVENTBUS-RESYNC-001"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, r := overflowed(w)
				first, seenNone, seenOne := r.first(), false, false
				r.stream.Close()
				for range maxTries {
					for _, cursor := range []int64{first - 1, first - 2} {
						r := resume(x, fmt.Sprintf("after-%d", cursor), cursor, wire.StreamRequest{})
						// The ring may have moved on: what counts is the first id of this very replay.
						first = r.first()
						gap := first > cursor+1
						w.Check((r.resync() != nil) == gap, "EVENTBUS-RESYNC-001", "a resync comes exactly if the first kept id is over the cursor plus 1",
							fmt.Sprintf("resync %v for cursor %d and first kept id %d", gap, cursor, first), r.String())
						seenNone, seenOne = seenNone || first == cursor+1, seenOne || first == cursor+2
						r.stream.Close()
					}
					if seenNone && seenOne {
						return
					}
				}
				w.Inconclusive("the target published between each of %d resumptions", maxTries)
			}),
		},
		{
			ID:       "eventbus/server/ring/reset-of-a-full-ring",
			Title:    "a cursor beyond the end replays the whole ring from its first id",
			Laws:     []string{"EVENTBUS-RESYNC-006", "EVENTBUS-RESYNC-007"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, before := overflowed(w)
				r := resets(w, x, "EVENTBUS-RESYNC-007", before.last()+100_000)
				w.Check(len(r.frames) == ring(w) && wire.IDGaps(r.frames) == "", "EVENTBUS-RESYNC-007", "a reset replays all that is kept", fmt.Sprintf("%d events, step 1", ring(w)), r.String()+" "+wire.IDGaps(r.frames))
				equals(w, "EVENTBUS-RESYNC-006", "earliestAvailableId is the first id that is kept", r.resync(), "earliestAvailableId", r.first())
			}),
		},
		{
			ID:       "eventbus/server/ring/goes-on",
			Title:    "live events follow ring_evicted on the same stream",
			Laws:     []string{"EVENTBUS-RESYNC-004"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, r := overflowed(w)
				evicted(w, "EVENTBUS-RESYNC-004", r)
				r.goesOn(x, "EVENTBUS-RESYNC-004")
			}),
		},
		{
			ID:       "eventbus/server/ring/reset-before-eviction",
			Title:    "a cursor beyond the end is a reset even when the ring has dropped events",
			Laws:     []string{"EVENTBUS-RESYNC-005", "EVENTBUS-RESYNC-003"},
			Versions: driver.AllDialects,
			Needs:    needs,
			Run: wire.Run(func(w *wire.T) {
				x, before := overflowed(w)
				r := resets(w, x, "EVENTBUS-RESYNC-005", before.last()+100_000)
				w.Check(len(r.resyncs()) == 1, "EVENTBUS-RESYNC-003", "a reset excludes ring_evicted", "1 resync", fmt.Sprint(len(r.resyncs())))
			}),
		},
	}
}

// maxRing is the largest ring that a case overflows, in events.
const maxRing = 2000

func ring(w *wire.T) int { return w.HTTP().Ring }

// overflowed opens a session, publishes more events than its ring holds, and resumes at 0.
func overflowed(w *wire.T) (*wire.Session, *webReplay) {
	if ring(w) > maxRing {
		w.Unsupported("a ring of %d events is too large to overflow, at most %d are", ring(w), maxRing)
	}
	x := w.Open()
	filled(x, ring(w)+20)
	return x, resume(x, "overflowed", 0, wire.StreamRequest{})
}

// evicted ends the case unless a replay begins with ring_evicted.
func evicted(w *wire.T, law string, r *webReplay) *wire.Event {
	e := r.resync()
	if e == nil || e.Text("reason") != "ring_evicted" {
		w.Step()
		w.Stopped(conformance.Break{Law: law, Reason: "a cursor that the ring has left behind begins with ring_evicted", Expected: "state_resync_required, reason ring_evicted", Seen: r.String()})
	}
	return e
}
