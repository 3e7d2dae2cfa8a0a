package sseserver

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
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A mark is an id that the server has issued, and the event that has followed it.
type mark struct {
	cursor
	next   *wire.Event
	byData bool // the id of next may have been given to another event since
}

// marks returns those of the record, oldest first.
func (w *witness) marks() (all []mark) {
	for n := 1; n < w.h.last; n++ {
		at, next := w.entry(n), w.entry(n+1)
		if !at.ambiguous && !next.ambiguous && !next.sharesID && !next.begins && next.kind.replayed && !next.kind.private {
			all = append(all, mark{cursor: cursor{n, at.Event}, next: next.Event})
		}
	}
	return all
}

// serves resumes from a mark, and reports whether the replay has the event after it. It leaves the stream open.
func (w *witness) serves(m mark) (s *subscriber, served bool) {
	h := w.h
	w.catchUp()
	h.subscribers = nil
	s = h.resume(m.cursor)
	checked := 0
	isNext := func(e *wire.Event) bool { return e.LastID == m.next.LastID && (!m.byData || e.Data() == m.next.Data()) }
	hasNext := func() bool {
		served = served || slices.ContainsFunc(s.Events[checked:], isNext)
		checked = len(s.Events)
		return served
	}
	if !s.until(h.Timing().Quiet/10, func() bool { return hasNext() || s.Resp.Status >= 300 }) {
		w.follow(s)
	}
	if !h.orderIsJudged() {
		s.until(h.Timing().Quiet, hasNext)
	}
	if s.busy() && s.Resp.Status != h.HTTP().Gap.Status && s.Resp.Status != http.StatusConflict {
		h.Unsupported("the server takes no further stream for now: %s", s.Answer())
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
	moved := w.h.last - marks[len(marks)-1].n
	return min(i+moved+w.h.stride(), len(marks)-1)
}

// longReplay resumes from near the old end of the buffer, or of the record.
func longReplay(h *history) {
	events := h.afford(2*severalMissed, 64, 3)
	h.unmonitored = true
	w := h.watchReplays(0)
	w.await(max(1, events-h.last))
	// The end of a ring may lie among the few events that one replay leaves aside, but not in two.
	for round := range h.rounds(2) {
		if round > 0 {
			w.await(min(severalMissed*h.stride(), h.eventsWithin(h.Timing().Reply)))
		}
		marks := w.marks()
		i := w.oldestServed(marks)
		if i >= len(marks)-severalMissed {
			h.Unsupported("the server keeps too few events for a longer replay than witness/missed-events has")
		}
		s := w.resume(marks[i].n)
		h.claimResumes(w.missedSince(marks[i]), 1)
		if w.judgeReplay(s); w.hasHoles {
			h.Chose(lawResume, "a replay leaves out events, as a feed may that keeps only the latest of each key; http.ring in a profile makes that a fail", s.String())
			return
		}
	}
}

// missedSince estimates how many events have followed a mark, since the record has only those that a witness has got.
func (w *witness) missedSince(m mark) int {
	newest := w.entry(w.h.last)
	if prefix, counter, ok := splitCounter(m.event.LastID); ok && w.counts() && strings.HasPrefix(newest.LastID, prefix) {
		_, now, _ := splitCounter(newest.LastID)
		return now - counter
	}
	return max(w.h.last-m.n, w.h.eventsWithin(newest.At.Sub(m.event.At)))
}

// splitCounter splits an id that ends in a number.
func splitCounter(id string) (prefix string, counter int, ok bool) {
	prefix = strings.TrimRight(id, "0123456789")
	counter, err := strconv.Atoi(id[len(prefix):])
	return prefix, counter, err == nil && id == prefix+strconv.Itoa(counter)
}

// counts reports whether the latest ids count the events.
func (w *witness) counts() bool {
	const sample = 3
	if w.h.last < w.first+sample {
		return false
	}
	prefix, newest, ok := splitCounter(w.entry(w.h.last).LastID)
	for back := 1; ok && back <= sample; back++ {
		ok = w.entry(w.h.last-back).LastID == prefix+strconv.Itoa(newest-back)
	}
	return ok
}

// missedByWitness reports whether the id of an event shows that it came while no witness was open.
func (w *witness) missedByWitness(e *wire.Event) bool {
	if !w.byID || w.ids[e.LastID] > 0 || !w.counts() {
		return false
	}
	prefix, counter, ok := splitCounter(e.LastID)
	ownPrefix, firstOwn, _ := splitCounter(w.entry(w.first).LastID)
	return ok && prefix == ownPrefix && counter < firstOwn
}

// olderMark looks for the old end of the buffer, if ids count the events. It counts back to ask, but takes only ids that come in a replay.
func (w *witness) olderMark(oldest mark) mark {
	h := w.h
	prefix, counter, ok := splitCounter(oldest.event.LastID)
	if !ok || !w.counts() {
		return oldest
	}
	id := func(n int) *wire.Event { return &wire.Event{LastID: prefix + strconv.Itoa(n)} }
	lowest, least := max(0, counter-h.HTTP().LimitsOrDefaults().Events-fewMissed), counter
	_ = sort.Search(counter-lowest, func(i int) bool {
		s, served := w.serves(mark{cursor: cursor{0, id(lowest + i)}, next: id(lowest + i + 1)})
		s.until(h.Timing().Quiet/10, func() bool { return len(s.Events) > fewEvents })
		s.Close()
		if events := slices.DeleteFunc(slices.Clone(s.Events), w.isForeign); len(events) > 1 {
			if _, n, ok := splitCounter(events[0].LastID); ok && n < least && events[1].LastID == id(n+1).LastID {
				least, oldest = n, mark{cursor: cursor{0, events[0]}, next: events[1]}
			}
		}
		return served
	})
	return oldest
}

// evictedFromFeed waits for the oldest id that it knows to leave the buffer, and then follows another id across the end of the buffer.
func evictedFromFeed(h *history) {
	h.unmonitored = true
	w := h.watchReplays(0)
	if w.hasHoles {
		h.Unsupported("replays leave out events that the buffer has room for, so its end cannot be found; see witness/long-replay")
	}
	w.await(min(4, max(2, h.eventsWithin(h.Timing().Reply))))
	marks := w.marks()
	if len(marks) == 0 {
		marks = w.marksOfNewRecord()
	}
	limit := marks[0].event.At.Add(h.Profile().Timing().Case)
	oldest := marks[0]
	if s, served := w.serves(oldest); served {
		s.Close()
		oldest = w.olderMark(oldest)
	}
	answer, kept := w.awaitEviction(oldest, limit)
	if answer == "" {
		h.Note("replay buffer", "at least %d events", kept)
		h.Unsupported("%d missed events were replayed, and no older id was tried; for twice as many, %s", kept, raiseCase(2*time.Duration(kept)*h.known.perEvent))
	}
	// A test for a gap is often off by one.
	marks = w.marks()
	if i := w.oldestServed(marks); i < len(marks) && kept == 0 {
		w.awaitEviction(marks[min(i+2, len(marks)-1)], time.Now().Add(h.allowance()/4))
	}
}

// marksOfNewRecord has one replay show which types of events are replayed.
func (w *witness) marksOfNewRecord() []mark {
	w.judgeReplay(w.resume(w.behind(fewMissed)))
	if len(w.marks()) == 0 {
		w.h.Unsupported("no event was replayed")
	}
	return w.marks()
}

// awaitEviction resumes from a mark again and again, until it is no longer served or the time is up. It returns what the mark has got
// then, and the most missed events that it has been served.
func (w *witness) awaitEviction(m mark, limit time.Time) (answer string, kept int) {
	const closely = 64 // resumes that follow each event; later ones come once a second
	h := w.h
	for i := 0; kept <= h.HTTP().LimitsOrDefaults().Events; i++ {
		s, served := w.serves(m)
		if !served {
			h.trace.claim = repro.FeedStep{Do: repro.FeedOldID, N: w.missedSince(m)}
			return w.judgeGap(s, afterEviction, h.evictedSymptom(), func(answer string) { w.noteBuffer(s, kept, answer) }), kept
		}
		s.Close()
		if kept = w.missedSince(m); i > 2*h.stride() && time.Now().After(limit) {
			break
		}
		w.await(1)
		if i > closely {
			w.await(h.eventsWithin(min(time.Second, time.Until(limit))))
		}
	}
	return "", kept
}

// noteBuffer notes the size of the buffer, if an id was seen to leave it or the server has sent all that it has.
func (w *witness) noteBuffer(s *subscriber, kept int, answer string) {
	if i := slices.Index(s.Events, s.events[s.published]); kept == 0 && i >= 0 {
		kept = len(slices.DeleteFunc(slices.Clone(s.Events[:i+1]), w.isForeign))
	}
	if kept > 1 && !w.h.notedBuffer {
		w.h.notedBuffer = true
		w.h.Note("replay buffer", "about %s", ringSize{kept: kept, beyond: answer})
	}
}

// judgeGap ends the case if a stream that lacks missed events is told nothing. It returns what the stream has got, and passes that to note.
func (w *witness) judgeGap(s *subscriber, reason string, symptom conformance.Symptom, note func(answer string)) (answer string) {
	h := w.h
	h.Step()
	defer s.Close()
	live := w.follow(s)
	s.until(h.Timing().Quiet, func() bool { return w.notices(s).sure != nil }) // a notice or a close may follow the events
	w.match(s)
	found, old := w.notices(s), len(slices.DeleteFunc(slices.Clone(s.got), func(n int) bool { return n > s.published }))
	r := replay{answer: "no notice"}
	switch trait := h.memory().replay.Load(); {
	case s.ended() && s.Resp.Status == 0:
		w.requireAlive()
		r.answer = "the end of the connection"
	case s.answered() && s.Resp.Status != http.StatusOK:
		r.answer = fmt.Sprint("status ", s.Resp.Status)
	case found.sure != nil || found.unsure != nil && !s.ended():
		r.answer, r.unsure = fmt.Sprintf("an event of type %.60q", cmp.Or(found.sure, found.unsure).Kind()), found.sure == nil
	case s.ended():
		w.requireAlive()
		r.answer = "the end of the stream"
	case !h.promisesNotice() && (old == 1 || old > 0 && trait != nil && trait.getsHistory) && reason == afterEviction:
		r.answer, r.unsure = "the latest events, which may be a snapshot", true
	default:
		note(r.answer)
		w.exhibit(s, s.after+1)
		h.stopAtGap(conformance.Break{
			Law: lawAnnounce, Reason: reason, Symptom: symptom, Timed: !live,
			Expected: fmt.Sprintf("the events after the id %.80q, a notice, a refusal or a close", s.request.After), Seen: s.String(),
		})
	}
	note(r.answer)
	h.doubtNotice(r)
	return r.answer
}

func feedAcrossRestart(h *history) {
	if h.HTTP().Open.Given() {
		h.Unsupported("a session may not outlast a restart")
	}
	h.unmonitored = true
	w := h.watchReplays(severalMissed)
	w.behind(4)
	if !h.canRestart() {
		if !w.counts() || !h.tryIDsAbove(w.entry(h.last).LastID, 1+h.stride()) {
			h.Unsupported(restartNeedsStart)
		}
		h.Note(NoteNoRestart, restartNeedsStart)
		return
	}
	marks := w.marksOfNewRecord()
	m := marks[len(marks)-1]
	h.restartTarget()
	m.n, m.byData = 0, w.byData && !h.memory().replay.Load().changesData
	w = h.watch()
	w.await(1)
	if s, served := w.serves(m); !served {
		w.judgeGap(s, afterRestart, h.restartSymptom(), func(string) {})
	}
}

// unknownID accuses no server that survives it, since the standard does not say what such an id gets.
func unknownID(h *history) {
	w := h.watchReplays(3)
	w.await(1)
	s := h.open("unknown", "assay-unknown-id", "identity")
	h.Chose(lawResume, "the standard does not say what an unknown id gets", s.outcome())
	s.Close()
	w.await(1)
}
