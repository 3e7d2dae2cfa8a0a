package session

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// cursorBehind returns the newest known id that at least so many events have followed, or else the oldest.
func (t *session) cursorBehind(missed int) (at feed.Cursor) {
	for n := t.Last; n > t.unordered && (at.Event == nil || t.Last-at.N < missed); n-- {
		if e := t.seen[n]; e != nil {
			at = feed.Cursor{N: n, Event: e}
		}
	}
	return at
}

// reconnect resumes a stream, and reads it until a new event shows that the replay is over.
func (t *session) reconnect(name string, at feed.Cursor) (s *feed.Reader, live bool) {
	t.AddStep(repro.FeedResume, name, t.Last-at.N)
	t.resumedAt[name] = at
	return t.reconnectAt(name, at)
}

func (t *session) reconnectAt(name string, at feed.Cursor) (s *feed.Reader, live bool) {
	t.Claim(repro.FeedExact, name, 0)
	s = t.Resume(at)
	s.Name, t.readers[name] = name, s
	// A new event could push the oldest out of the buffer, so the server gets a moment first.
	s.Until(t.Timing().Quiet, s.Answered)
	if s.Resp.Status >= 300 && (len(t.readers) > 1 || s.Resp.Status == t.HTTP().Gap.Status) {
		s.Read(t.Timing().Quiet)
		return s, false
	}
	s.Reaches(t.Last, t.Timing().Quiet/10+t.Known.Delay)
	return s, s.Sync()
}

// promises reports whether the server is known to keep what has followed an id. A buffer that was only measured may have an age limit.
func (t *session) promises(at feed.Cursor) bool {
	recent := t.HTTP().Ring > 0 || time.Since(at.Event.At) < t.Profile().Timing().Quiet
	return recent && at.N > t.unpromised && t.Last-at.N < t.Known.Depth-2
}

// comeBack has a reader resume, and judges what it gets.
func (t *session) comeBack(name string, missed int) basic.Resumption {
	at := t.cursorBehind(missed)
	if at.Event == nil {
		return basic.Resumption{}
	}
	s, live := t.reconnect(name, at)
	if status := s.Resp.Status; status != t.HTTP().Gap.Status && (s.Busy() && status != http.StatusConflict || len(t.readers) > 1 && status >= 400) {
		t.Skipped("a resume, which the server refused with %d", status)
		t.part(name, false)
		return basic.Resumption{}
	}
	t.Step()
	r, announced := basic.Resumption{Tried: true, Complete: s.Complete(), Paged: s.Pages > 0, Answer: "no notice"}, false
	if !r.Complete {
		t.RequireComparableIDs()
		announced = t.announcement(s, &r)
	}
	promised, earlierProcess := t.promises(at) && !s.Ended(), at.N <= t.restarted
	if judge.ReplayViolation(s.Record(), promised, announced || earlierProcess || s.Ended()) != nil {
		want, got := s.Compare()
		t.Undelivered(conformance.Break{Law: judge.LawResume, Reason: judge.Exactly, Expected: traffic.Spans(want), Seen: traffic.Spans(got), Symptom: judge.Difference(s.Record(), want, got)})
	}
	if earlierProcess && r.Complete && at.N < t.restarted {
		t.remembered().storesEvents.Store(true)
	}
	silent := !live && !s.Ended()
	switch {
	case announced:
	case silent && (promised || r.Complete && !earlierProcess):
		t.Verify(s, judge.LawResume, judge.Exactly)
	case silent || !r.Complete:
		t.silentGap(s, silent)
	}
	if r.Complete && live && t.Behind >= t.Few() && basic.HasHeld(t.T, basic.Replay) {
		basic.Held(t.T, basic.Replay)
	}
	t.keep(s)
	if !live {
		t.part(name, false)
	}
	return r
}

// announcement reports whether anything may have told the reader of its gap, and describes it.
func (t *session) announcement(s *feed.Reader, r *basic.Resumption) bool {
	notice := t.NoticeOn(s)
	if t.judgesGap(s) {
		notice = t.AwaitNotice(s)
	}
	switch {
	case s.Refused():
		r.Answer = fmt.Sprint("status ", s.Resp.Status)
	case notice != nil:
		r.Answer, r.Unsure = fmt.Sprintf("an event of type %.60q", notice.Kind()), slices.Contains(t.Routine, notice.Kind()) && !s.EndsBeforeGap()
	case s.EndsBeforeGap():
		r.Answer = "the end of the stream"
	default:
		return false
	}
	return true
}

// judgesGap is false where a restart and an eviction could both be the cause, and for a gap that a campaign has reported.
func (t *session) judgesGap(s *feed.Reader) bool {
	reason := judge.AfterEviction
	if s.After <= t.restarted {
		reason = judge.AfterRestart
		if s.Published-s.After > t.Known.Depth || t.unpromised > t.restarted {
			return false
		}
	}
	return t.Cites(judge.LawAnnounce) && !(t.Generated && t.Replaying() == nil && t.Reported(judge.LawAnnounce, reason))
}

// silentGap ends the case over a replay that lacks events without notice. silent says that no new event has come either.
func (t *session) silentGap(s *feed.Reader, silent bool) {
	if !t.judgesGap(s) {
		return
	}
	if silent {
		// The control: a server that is merely slow keeps a new stream waiting too.
		if !t.Has(feed.HasFanOut) {
			s.Close()
		}
		if !t.Request("control", "", "identity").Sync() || s.Reaches(s.Published+1, t.Timing().Quiet) {
			t.OutOfTime("no new event reached the resumed stream in time; the server may be slow")
		}
	}
	basic.SuspectAge(t.T)
	evicted := judge.EvictedSymptom(t.CursorName())
	b := conformance.Break{
		Law: judge.LawAnnounce, Reason: judge.AfterEviction, Symptom: evicted, Timed: silent,
		Expected: fmt.Sprintf("events from %d, a notice, a refusal or a close", s.After+1), Seen: s.String(),
	}
	if s.After <= t.restarted {
		b.Reason = judge.AfterRestart
		b.Symptom = judge.RestartSymptom(t.CursorName())
		if s.ByNumber[t.restarted+1] != nil {
			b.Symptom = b.Symptom.After(evicted) // it has sent all that it has, as for any id that is too old
		}
	}
	t.Claim(repro.FeedNotice, s.Name, 0)
	t.StopAtGap(b)
}

// visit resumes and leaves again. It ends the case if the server takes no stream.
func (t *session) visit(missed int) basic.Resumption {
	r := t.comeBack("b", missed)
	if !r.Tried {
		t.Unsupported("the server takes no further stream for now")
	}
	t.part("b", false)
	return r
}
