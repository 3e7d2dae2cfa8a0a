package server

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// snapshotLaw is what all of these cases decide.
const snapshotLaw = "EVENTBUS-HTTP-008"

func serverSnapshotCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/server/snapshot/first-without-a-cursor",
			Title:    "snapshot=1 without a cursor brings a session_snapshot first",
			Laws:     []string{snapshotLaw},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(1)
				st := x.OpenedUnder(snapshotLaw, "a", wire.StreamRequest{Query: "snapshot=1"})
				x.Settle(st)
				w.Check(st.Events[0].Kind() == "session_snapshot", snapshotLaw, "the snapshot is the first frame", "session_snapshot", st.Events[0].String())
				snapshots(w, st, 1)
			}),
		},
		{
			ID:       "eventbus/server/snapshot/behind-the-replay",
			Title:    "snapshot=1 with a cursor brings a session_snapshot right behind replay_complete",
			Laws:     []string{snapshotLaw},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				last := x.Primed(2).Last()
				for _, cursor := range []int64{0, last, last + 1000} {
					r := resume(x, "a", cursor, wire.StreamRequest{Query: "snapshot=1"})
					x.Settle(r.stream)
					next := r.stream.Events[len(r.opening)+1]
					w.Check(next.Kind() == "session_snapshot", snapshotLaw, "the snapshot follows replay_complete", "session_snapshot", next.String())
					snapshots(w, r.stream, 1)
				}
			}),
		},
		{
			ID:       "eventbus/server/snapshot/members",
			Title:    "members of session_snapshot",
			Laws:     []string{snapshotLaw},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				x.Primed(1)
				st := x.Opened("a", wire.StreamRequest{Query: "snapshot=1"})
				e := st.Expect(snapshotLaw, "snapshot=1 brings a session_snapshot", "session_snapshot", wire.OfKind("session_snapshot"))
				w.Check(e.Synthetic(), snapshotLaw, "a snapshot has no id", "no id", e.Lines[0])
				data := e.Members()
				for _, name := range []string{"sessionId", "currentModelId", "currentApprovalMode", "recordingDegraded"} {
					_, has := data[name]
					w.Check(has, snapshotLaw, "data of a snapshot has the member "+name, name, wire.MemberNames(data))
				}
				if x.ID != "" {
					w.Check(e.Text("sessionId") == x.ID, snapshotLaw, "sessionId is that of the session", x.ID, e.Text("sessionId"))
				}
				for _, name := range []string{"currentModelId", "currentApprovalMode"} {
					var s *string
					w.Check(json.Unmarshal(data[name], &s) == nil, snapshotLaw, name+" is a string or null", "a string or null", string(data[name]))
				}
			}),
		},
		{
			ID:       "eventbus/server/snapshot/only-one",
			Title:    "no value but 1 brings a snapshot",
			Laws:     []string{snapshotLaw},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				for _, query := range []string{"snapshot=true", "snapshot=0", "snapshot=", "snapshot=01", "snapshot=yes", "Snapshot=1", ""} {
					st := x.Opened("a", wire.StreamRequest{Query: query})
					x.Settle(st)
					snapshots(w, st, 0)
					st.Close()
				}
			}),
		},
		{
			ID:       "eventbus/server/snapshot/is-not-kept",
			Title:    "a snapshot uses no id and is replayed to nobody",
			Laws:     []string{snapshotLaw},
			Versions: driver.SinceLater,
			Needs:    wire.Needs(wire.WebSessions, wire.WebPublish),
			Run: wire.Run(func(w *wire.T) {
				x := w.Open()
				live := x.Primed(1)
				for range 3 {
					st := x.Opened("a", wire.StreamRequest{Query: "snapshot=1"})
					x.Settle(live, st)
					st.Close()
				}
				all := live.Numbered()
				w.Check(wire.IDGaps(all) == "", snapshotLaw, "a snapshot of another stream uses no id", "ids with step 1", wire.IDRange(all)+" "+wire.IDGaps(all))
				snapshots(w, live, 0)
				snapshots(w, resume(x, "replay", 0, wire.StreamRequest{}).stream, 0)
			}),
		},
	}
}

// snapshots breaks the law unless a stream has brought that many snapshots.
func snapshots(w *wire.T, st *wire.Stream, want int) {
	var seen []string
	for _, e := range st.All(wire.OfKind("session_snapshot")) {
		seen = append(seen, e.String())
	}
	w.Check(len(seen) == want, snapshotLaw, fmt.Sprintf("this stream brings %d snapshots", want), fmt.Sprint(want), fmt.Sprintf("%d: %s", len(seen), strings.Join(seen, ", ")))
}
