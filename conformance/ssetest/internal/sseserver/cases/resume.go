package cases

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/session"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/witness"
)

func resumeCases() []conformance.Case {
	replay := func(id, title string, run func(*check.T), needs ...string) conformance.Case {
		return check.NewCase("resume/"+id, title, judge.LawResume, run, append([]string{feed.HasPublish, feed.HasIDs, feed.HasReplay}, needs...)...)
	}
	return []conformance.Case{
		check.NewCase("resume/ids-are-honoured", "a server that issues ids replays after one", judge.LawIDs, func(t *check.T) {
			if ok, s := honoursIDs(t.Subscribe("first")); !ok {
				t.Undelivered(conformance.Break{
					Law: judge.LawIDs, Reason: "a client that sends back an id gets the events it missed", Expected: fmt.Sprint("events from ", s.After+1), Seen: s.String(),
					Symptom: judge.NotResumed(s.Record()),
				})
			}
		}, feed.HasPublish, feed.HasIDs),
		check.NewCase("resume/goes-on-live", "a stream asked for with Last-Event-ID gets new events", judge.LawDelivery, func(t *check.T) {
			s := t.Resume(t.Leave())
			if s.Sync() {
				s.Close()
				requireReplay(t)
				return
			}
			if s.Ended() {
				t.Chose(judge.LawDelivery, "a server may refuse or end a resumed stream", s.String())
				return
			}
			s.Close()
			basic.SuspectAge(t)
			t.Subscribe("control")
			t.Broken(conformance.Break{
				Law: judge.LawDelivery, Reason: "an open stream gets the events that a new stream gets", Expected: "new events", Seen: s.String(), Timed: true,
				Symptom: judge.Silence(s.Record()),
			})
		}, feed.HasPublish, feed.HasIDs),
		check.NewCase("resume/promised-ids", "a server that promises replay issues ids", judge.LawResume, func(t *check.T) {
			id := t.Leave().Event.LastID
			t.OnFailure(judge.Misbehaves(conformance.SymptomMissing, eventdiff.ID, "Sends events without an id, so that no client can resume"))
			if t.Check(id != "", judge.LawResume, "a client needs an id to resume from", "an id", "none") && t.Capabilities().Absent[feed.HasIDs] != "" {
				t.Inconclusive("events do not each have an id of their own, so the replay that http.ring promises cannot be tested")
			}
		}, feed.HasPublish, feed.HasReplay, wire.WebRing),
		replay("missed-events", "resuming gives the missed events", basic.PlainResume),
		replay("nothing-missed", "resuming at the newest event repeats nothing", func(t *check.T) {
			t.When = "when the client has missed no event"
			s := t.Resume(t.Leave())
			s.Reaches(t.Last+1, t.Timing().Quiet) // keeps the race of replay and live events out of this case
			t.Verify(s, judge.LawResume, judge.Exactly)
			s.Close()
			requireReplay(t)
		}),
		replay("from-a-replayed-event", "a replayed event can be resumed from", func(t *check.T) {
			t.NeedDepth(8)
			left := t.Leave()
			t.Publish(3)
			s := t.Resume(left)
			s.Reaches(t.Last, t.EventWait())
			if s.ByNumber[left.N+1] == nil {
				t.Verify(s, judge.LawResume, judge.Exactly)
			}
			s.Close()
			points := s.ResumePoints()
			delete(points, left.N)
			if len(points) == 0 {
				t.Unsupported("no replayed event has come by itself and in its place")
			}
			n := slices.Min(slices.Collect(maps.Keys(points)))
			switch e := points[n]; {
			case e.LastID == "" && t.HTTP().ID != "" && len(t.Numbers(e)) > 1:
				t.Unsupported("the replay comes as one event, in which http.id does not find an id")
			case e.LastID == "":
				t.Stopped(conformance.Break{
					Law: judge.LawResume, Reason: "a replayed event keeps its id", Expected: "an id", Seen: "none",
					Symptom: monitor.At(s.Line(n), judge.WithoutIDs),
				})
			}
			t.When = "when the id is that of a replayed event"
			basic.MissAndResume(t, s.Cursor(n), 1)
		}),
		replay("same-as-live", "a replay has only the events that an open stream got", sameAsLive, feed.HasLossless),
		replay("after-a-cut", "an event that was cut off comes again", func(t *check.T) {
			t.When = "after a connection was cut inside an event"
			s := t.Subscribe("first").Follow()
			at := s.Cursor(s.Newest)
			s.Conn.Hold()
			if !t.Offer("", t.Padding("c", 90_000)).Accepted {
				t.Publish(1)
			}
			s.Conn.Next(t.Context(), time.Now().Add(t.Timing().Quiet))
			s.Conn.Reset()
			basic.MissAndResume(t, at, 0)
		}),
		replay("while-events-are-published", "no event falls between replay and live", func(t *check.T) {
			t.NeedDepth(8)
			t.When = "when events are published during the replay"
			each := min(20, t.Known.Depth/3)
			for round, start := 0, time.Now(); round < 8 && time.Since(start) < t.Timing().Reply; round++ {
				at := t.Leave()
				t.Publish(each)
				s := t.Resume(at)
				t.Publish(each)
				t.Verify(s, judge.LawResume, judge.Exactly)
				s.Close()
			}
		}),
		replay(path.Base(witness.EveryIDOfABurst), "each id of a burst gives the events after it", witness.EveryID, feed.HasFanOut, feed.HasLossless),
		replay("promised-buffer", "as many events are replayed as the profile promises", func(t *check.T) {
			t.When = basic.ManyMissed
			at := t.Leave()
			filled := t.Fill(t.Known.Depth-3, t.Timing().Case/2)
			basic.MissAndResume(t, at, 1)
			switch {
			case t.Known.Depth-3 > feed.MaxFill:
				t.Unsupported("replay was right, but http.ring promises more events than one case can publish")
			case !filled:
				t.OutOfTime("publishing is too slow to fill the buffer that http.ring promises: raise deadlines.case in the profile")
			}
		}, wire.WebRing),
		replay("buffer-size", "how many events are kept, and what an evicted id gets", session.BufferSize, feed.HasLossless),
		replay("unknown-id", "what an id gets that was never issued", func(t *check.T) {
			t.Leave()
			t.Chose(judge.LawResume, "the standard does not say what an unknown id gets", basic.Outcome(t.Request("unknown", "assay-unknown-id", "identity")))
		}),
	}
}

// honoursIDs reports whether any missed event comes back.
func honoursIDs(first *feed.Reader) (bool, *feed.Reader) {
	f := first.Feed
	n, s := probe.Replayed(first, max(f.Few(), min(f.Known.Depth, 2)))
	return n > 0, s
}

// requireReplay is the control of a case that a server which ignores Last-Event-ID would pass.
func requireReplay(t *check.T) {
	if why := t.Capabilities().Absent[feed.HasReplay]; why != "" {
		t.Unsupported("new events arrive, but the stream is not resumed: %s", why)
	}
	if why := t.Capabilities().Missing[feed.HasReplay]; why != "" {
		t.Blocked("profile", "%s", strings.TrimPrefix(why, "profile: "))
	}
	if t.HTTP().Ring == 0 {
		return // the probe has seen replay; a promise it takes on trust
	}
	control := t.Another()
	defer t.TakeOverdue(control)
	if ok, _ := honoursIDs(control.Join("first")); !ok {
		t.Blocked("sse/server/resume/missed-events", "%s is ignored", t.CursorName())
	}
}
