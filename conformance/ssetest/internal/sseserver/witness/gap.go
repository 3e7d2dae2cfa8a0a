package witness

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// A mark is an id that the server has issued, and the event that has followed it.
type mark struct {
	feed.Cursor
	next   *wire.Event
	byData bool // the id of next may have been given to another event since
}

// marks returns those of the record, oldest first.
func (w *witness) marks() (all []mark) {
	for n := 1; n < w.t.Last; n++ {
		at, next := w.Entry(n), w.Entry(n+1)
		if !at.Ambiguous && !next.Ambiguous && !next.SharesID && !next.Begins && next.OfType.Replayed && !next.OfType.Private {
			all = append(all, mark{Cursor: feed.Cursor{N: n, Event: at.Event}, next: next.Event})
		}
	}
	return all
}

const notTheSameEvents = "streams get different events, so a replay that lacks one does not show the end of the buffer; see witness/same-events"

func (w *witness) hasPrivateEvents() bool {
	return slices.ContainsFunc(w.Entries, func(e *feed.Entry) bool { return e.OfType.Private })
}

// serves resumes from a mark, and reports whether the replay has the event after it. It leaves the stream open.
func (w *witness) serves(m mark) (s *feed.Reader, served bool) {
	t := w.t
	w.CatchUp()
	t.Streams = nil
	s = t.Resume(m.Cursor)
	checked := 0
	isNext := func(e *wire.Event) bool { return e.LastID == m.next.LastID && (!m.byData || e.Data() == m.next.Data()) }
	hasNext := func() bool {
		served = served || slices.ContainsFunc(s.Events[checked:], isNext)
		checked = len(s.Events)
		return served
	}
	if !s.Until(t.Timing().Quiet/10, func() bool { return hasNext() || s.Resp.Status >= 300 }) {
		w.follow(s)
	}
	if !t.OrderIsJudged() {
		s.Until(t.Timing().Quiet, hasNext)
	}
	if s.Busy() && s.Resp.Status != t.HTTP().Gap.Status && s.Resp.Status != http.StatusConflict {
		t.Unsupported("the server takes no further stream for now: %s", s.Answer())
	}
	return s, hasNext()
}

// oldestServed returns the index of one of the first marks that the server still serves, or else the number of marks. The buffer
// moves on during the search, so the mark keeps a distance from its end.
func (w *witness) oldestServed(marks []mark) int {
	i := sort.Search(len(marks), func(i int) bool {
		s, served := w.serves(marks[i])
		s.Close()
		return served
	})
	if i == 0 || i == len(marks) {
		return i
	}
	moved := w.t.Last - marks[len(marks)-1].N
	return min(i+moved+w.t.Stride(), len(marks)-1)
}

// longReplay resumes from near the old end of the buffer, or of the record.
func longReplay(t *check.T) {
	events := t.Afford(2*severalMissed, 64, 3)
	t.Unmonitored = true
	w := watchReplays(t, 0)
	w.Await(max(1, events-t.Last))
	// The end of a ring may lie among the few events that one replay leaves aside, but not in two.
	for round := range rounds(t, 2) {
		if round > 0 {
			w.Await(min(severalMissed*t.Stride(), t.EventsWithin(t.Timing().Reply)))
		}
		marks := w.marks()
		i := w.oldestServed(marks)
		if i >= len(marks)-severalMissed {
			if silent, _ := t.Overdue(); silent != nil {
				t.CannotTest("a resumed stream has stayed silent, so it is not known how many events the server keeps")
			}
			if w.hasPrivateEvents() {
				t.Unsupported(notTheSameEvents)
			}
			t.Unsupported("the server keeps too few events for a longer replay than witness/missed-events has")
		}
		s := w.Resume(marks[i].N)
		claimResumes(t, w.missedSince(marks[i]), 1)
		if w.judgeReplay(s); w.hasHoles {
			t.Chose(judge.LawResume, "a replay leaves out events, as a feed may that keeps only the latest of each key; http.ring in a profile makes that a fail", s.String())
			return
		}
	}
}

// missedSince estimates how many events have followed a mark, since the record has only those that a witness has got.
func (w *witness) missedSince(m mark) int {
	newest := w.Entry(w.t.Last)
	if prefix, counter, ok := feed.SplitCounter(m.Event.LastID); ok && w.Counts() && strings.HasPrefix(newest.LastID, prefix) {
		_, now, _ := feed.SplitCounter(newest.LastID)
		return now - counter
	}
	return max(w.t.Last-m.N, w.t.EventsWithin(newest.At.Sub(m.Event.At)))
}

// olderMark looks for the old end of the buffer, if ids count the events. It counts back to ask, but takes only ids that come in a replay.
func (w *witness) olderMark(oldest mark) mark {
	t := w.t
	prefix, counter, ok := feed.SplitCounter(oldest.Event.LastID)
	if !ok || !w.Counts() {
		return oldest
	}
	id := func(n int) *wire.Event { return &wire.Event{LastID: prefix + strconv.Itoa(n)} }
	lowest, least := max(0, counter-t.HTTP().LimitsOrDefaults().Events-fewMissed), counter
	_ = sort.Search(counter-lowest, func(i int) bool {
		s, served := w.serves(mark{Cursor: feed.Cursor{N: 0, Event: id(lowest + i)}, next: id(lowest + i + 1)})
		s.Until(t.Timing().Quiet/10, func() bool { return len(s.Events) > feed.FewEvents })
		s.Close()
		if events := slices.DeleteFunc(slices.Clone(s.Events), w.IsForeign); len(events) > 1 {
			if _, n, ok := feed.SplitCounter(events[0].LastID); ok && n < least && events[1].LastID == id(n+1).LastID {
				least, oldest = n, mark{Cursor: feed.Cursor{N: 0, Event: events[0]}, next: events[1]}
			}
		}
		return served
	})
	return oldest
}

// evictedFromFeed waits for the oldest id that it knows to leave the buffer, and then follows another id across the end of the buffer.
func evictedFromFeed(t *check.T) {
	t.Unmonitored = true
	w := watchReplays(t, 0)
	if w.hasHoles {
		t.CannotTest("replays leave out events that the buffer has room for, so its end cannot be found; see witness/long-replay")
	}
	w.Await(min(4, max(2, t.EventsWithin(t.Timing().Reply))))
	marks := w.marks()
	if len(marks) == 0 {
		marks = w.marksOfNewRecord()
	}
	limit := marks[0].Event.At.Add(t.Profile().Timing().Case)
	oldest := marks[0]
	if s, served := w.serves(oldest); served {
		s.Close()
		oldest = w.olderMark(oldest)
	}
	answer, kept := w.awaitEviction(oldest, limit)
	if answer == "" {
		t.Note("replay buffer", "at least %d events", kept)
		end := t.CannotTest
		if kept > t.HTTP().LimitsOrDefaults().Events && !t.PromisesNotice() {
			end = t.Unsupported // the feed may keep every event
		}
		end("%d missed events were replayed, and no older id was tried; for twice as many, %s", kept, feed.RaiseCase(2*time.Duration(kept)*t.Known.PerEvent))
	}
	// A test for a gap is often off by one.
	marks = w.marks()
	if i := w.oldestServed(marks); i < len(marks) && kept == 0 {
		w.awaitEviction(marks[min(i+2, len(marks)-1)], time.Now().Add(t.Allowance()/4))
	}
}

// marksOfNewRecord has one replay show which types of events are replayed.
func (w *witness) marksOfNewRecord() []mark {
	w.judgeReplay(w.Resume(w.Behind(fewMissed)))
	switch {
	case len(w.marks()) > 0:
	case w.hasPrivateEvents():
		w.t.CannotTest(notTheSameEvents)
	default:
		w.t.CannotTest("no event was replayed")
	}
	return w.marks()
}

// awaitEviction resumes from a mark again and again, until it is no longer served or the time is up. It returns what the mark has got
// then, and the most missed events that it has been served.
func (w *witness) awaitEviction(m mark, limit time.Time) (answer string, kept int) {
	const closely = 64 // resumes that follow each event; later ones come once a second
	t := w.t
	for i := 0; kept <= t.HTTP().LimitsOrDefaults().Events; i++ {
		s, served := w.serves(m)
		if !served {
			missed := w.missedSince(m)
			t.Trace.Claim = repro.FeedStep{Do: repro.FeedOldID, N: missed}
			return w.judgeGap(s, judge.AfterEviction, judge.EvictedSymptom(t.CursorName()), func(answer string) { w.noteBuffer(s, kept, missed, answer) }), kept
		}
		s.Close()
		if kept = w.missedSince(m); i > 2*t.Stride() && time.Now().After(limit) {
			break
		}
		w.Await(1)
		if i > closely {
			w.Await(t.EventsWithin(min(time.Second, time.Until(limit))))
		}
	}
	return "", kept
}

// noteBuffer notes the size of the buffer, if an id was seen to leave it or the server has sent all that it has. It was too small for
// tooMany events.
func (w *witness) noteBuffer(s *feed.Reader, kept, tooMany int, answer string) {
	if i := slices.Index(s.Events, s.ByNumber[s.Published]); kept == 0 && i >= 0 {
		kept = len(slices.DeleteFunc(slices.Clone(s.Events[:i+1]), w.IsForeign))
		tooMany = kept + 1
	}
	if kept > 1 && !w.notedBuffer {
		w.notedBuffer = true
		w.t.Note("replay buffer", "about %s", basic.RingSize{Kept: kept, Beyond: answer})
		basic.Measured(w.t, kept, max(tooMany, kept+1))
	}
}

// judgeGap ends the case if a stream that lacks missed events is told nothing. It returns what the stream has got, and passes that to note.
func (w *witness) judgeGap(s *feed.Reader, reason string, symptom conformance.Symptom, note func(answer string)) (answer string) {
	t := w.t
	t.Step()
	defer s.Close()
	live := w.follow(s)
	s.Until(t.Timing().Quiet, func() bool { return w.Notices(s).Sure != nil }) // a notice or a close may follow the events
	w.Match(s)
	found, old := w.Notices(s), len(slices.DeleteFunc(slices.Clone(s.Got), func(n int) bool { return n > s.Published }))
	r := basic.Resumption{Answer: "no notice"}
	// A client resumes from the last event that it has got, so an end behind events hides the gap for good.
	endsAtOnce := s.Ended() && !slices.ContainsFunc(s.Events, func(e *wire.Event) bool { return !w.IsForeign(e) })
	switch trait := remembered(t).replay.Load(); {
	case s.Ended() && s.Resp.Status == 0:
		w.t.RequireSurvival()
		r.Answer = "the end of the connection"
	case s.Refused():
		r.Answer = fmt.Sprint("status ", s.Resp.Status)
	case found.Sure != nil || found.Unsure != nil && !endsAtOnce:
		r.Answer, r.Unsure = fmt.Sprintf("an event of type %.60q", cmp.Or(found.Sure, found.Unsure).Kind()), found.Sure == nil
	case endsAtOnce:
		w.t.RequireSurvival()
		r.Answer = "the end of the stream"
	case !t.PromisesNotice() && (old == 1 || old > 0 && trait != nil && trait.getsHistory) && reason == judge.AfterEviction:
		r.Answer, r.Unsure = "the latest events, which may be a snapshot", true
	default:
		t.RequireComparableIDs()
		note(r.Answer)
		w.t.ShowAround(s, s.After+1)
		t.StopAtGap(conformance.Break{
			Law: judge.LawAnnounce, Reason: reason, Symptom: symptom, Timed: !live && !s.Ended(),
			Expected: fmt.Sprintf("the events after the id %.80q, a notice, a refusal or a close", s.Query.After), Seen: s.String(),
		})
	}
	note(r.Answer)
	basic.DoubtNotice(t, r)
	return r.Answer
}

func feedAcrossRestart(t *check.T) {
	if t.HTTP().Open.Given() {
		t.Unsupported("a session may not outlast a restart")
	}
	t.Unmonitored = true
	w := watchReplays(t, severalMissed)
	w.Behind(4)
	if !t.CanRestart() {
		if !w.Counts() || !basic.TryIDsAbove(t, w.Entry(t.Last).LastID, 1+t.Stride()) {
			t.Unsupported(basic.RestartNeedsStart)
		}
		t.Note(basic.NoteNoRestart, basic.RestartNeedsStart)
		return
	}
	marks := w.marksOfNewRecord()
	m := marks[len(marks)-1]
	t.RestartTarget()
	m.N, m.byData = 0, w.ByData && !remembered(t).replay.Load().changesData
	w = watch(t)
	w.Await(1)
	if s, served := w.serves(m); !served {
		w.judgeGap(s, judge.AfterRestart, judge.RestartSymptom(t.CursorName()), func(string) {})
	}
}

// unknownID accuses no server that survives it, since the standard does not say what such an id gets.
func unknownID(t *check.T) {
	w := watchReplays(t, 3)
	w.Await(1)
	s := t.Request("unknown", "assay-unknown-id", "identity")
	t.Chose(judge.LawResume, "the standard does not say what an unknown id gets", basic.Outcome(s))
	s.Close()
	w.Await(1)
}
