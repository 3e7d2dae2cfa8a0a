package session

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// maxCuts bounds the cuts of one stream. Half are at its start, and half where it turns live.
const maxCuts = 8

// cutAtEachEvent has a reader resume, lose that stream too behind each of its blocks, and come back as an EventSource would. With nothing
// missed, the stream that is cut is a new one.
func (t *session) cutAtEachEvent(name string, missed int, reset bool) {
	if !t.OrderIsJudged() {
		t.Skipped("the cuts during a replay, since the server keeps no order")
		return
	}
	if t.Known.Depth < 8 {
		t.Skipped("the cuts during a replay, since the server keeps fewer than 8 events")
		return
	}
	missed = min(missed, t.Known.Depth/3)
	for i := range maxCuts {
		if t.TimeLeft() < 0 {
			t.Skipped("some cuts for lack of time; raise deadlines.case in the profile")
			return
		}
		s, start, points := t.streamToCut(name, missed)
		if len(points) > maxCuts {
			points = slices.Delete(points, maxCuts/2, len(points)-maxCuts/2)
		}
		if i < len(points) {
			t.resumeAfterCut(s, start, points[i], reset)
		}
		t.part(name, false)
		if i+1 >= len(points) {
			return
		}
	}
}

// streamToCut returns a stream that has brought all that it was owed, and an id from before it.
func (t *session) streamToCut(name string, missed int) (s *feed.Reader, start feed.Cursor, points []feed.CutPoint) {
	if t.join(name) == nil {
		return nil, start, nil
	}
	start = t.cursorBehind(0)
	t.part(name, false)
	t.burst(missed)
	had := start.N
	if missed > 0 {
		t.comeBack(name, t.Last-start.N)
	} else if s := t.join(name); s != nil {
		had = s.Newest - 1
	}
	s = t.readers[name]
	if s == nil || start.Event == nil || s.ByNumber[had+1] == nil || s.Pages > 0 {
		return nil, start, nil
	}
	return s, start, t.CutPoints(s, had)
}

func (t *session) resumeAfterCut(cut *feed.Reader, start feed.Cursor, p feed.CutPoint, reset bool) {
	name, usual := cut.Name, cut.Events
	last := *start.Event
	if e := cut.ByNumber[p.N]; e != nil {
		last = *e
	}
	last.LastID = p.ID
	t.drop(name, reset)
	t.AddStep(repro.FeedCut, name, p.IDs)
	s, live := t.reconnectAt(name, feed.Cursor{N: p.N, Event: &last})
	want, got := s.Compare()
	if cut.Query.After == "" {
		got = slices.DeleteFunc(got, func(n int) bool { return n <= p.N }) // the client has seen none of them
	}
	told := func() bool {
		return s.Ended() || slices.ContainsFunc(s.Events, func(e *wire.Event) bool { return t.IsNamedNotice(e) || t.isNew(e, usual) })
	}
	if live && slices.Equal(want, got) || s.Until(t.Timing().Quiet, told) || s.Resp.Status != http.StatusOK {
		return
	}
	defer t.Circumstance("when a replay is cut and resumed again")()
	if !live {
		t.Verify(s, judge.LawResume, judge.Exactly)
		return
	}
	b := conformance.Break{Law: judge.LawResume, Reason: judge.Exactly, Expected: traffic.Spans(want), Seen: traffic.Spans(got), Symptom: judge.Difference(s.Record(), want, got)}
	// The control: an older id still gets the events, so they have not left the buffer.
	s.Close()
	control := t.Resume(start)
	defer control.Close()
	control.Reaches(t.Last, t.Timing().Quiet+t.Known.Delay)
	switch kept := control.Complete(); {
	case kept && p.Foreign && feed.FirstDifference(want, got) <= p.N+1:
		t.RequireComparableIDs()
		b.Reason = "each id that the server sends stands for the events before it"
		b.Expected = fmt.Sprintf("after the id %.80q, %s", p.ID, b.Expected)
		b.Symptom, b.Monitored = judge.MisplacedID(), true
		t.Stopped(b)
	case kept || t.promises(start):
		t.Undelivered(b)
	}
}

// isNew reports whether an event is of the server's own, and unlike those of a stream without a gap.
func (t *session) isNew(e *wire.Event, usual []*wire.Event) bool {
	alike := func(other *wire.Event) bool { return !feed.IsPublished(other) && other.Kind() == e.Kind() }
	return !feed.IsPublished(e) && !feed.KeepAlive.MatchString(e.Kind()) && !slices.ContainsFunc(usual, alike)
}
