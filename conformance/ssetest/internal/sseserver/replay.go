package sseserver

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/replaymodel"
)

// A replay is what came of resuming.
type replay struct {
	tried    bool // false: no id is known, or the server takes no stream for now
	complete bool
	paged    bool   // the server has ended the stream on the way, and the next went on
	answer   string // what an incomplete one got, in words
	unsure   bool   // that is an event which every stream gets
}

// cursorBehind returns the newest known id that at least so many events have followed, or else the oldest.
func (h *history) cursorBehind(missed int) (at cursor) {
	for n := h.last; n > h.unordered && (at.event == nil || h.last-at.n < missed); n-- {
		if e := h.seen[n]; e != nil {
			at = cursor{n, e}
		}
	}
	return at
}

// reconnect resumes a stream, and reads it until a new event shows that the replay is over.
func (h *history) reconnect(name string, at cursor) (s *subscriber, live bool) {
	h.record(repro.FeedResume, name, h.last-at.n)
	h.resumedAt[name] = at
	return h.reconnectAt(name, at)
}

func (h *history) reconnectAt(name string, at cursor) (s *subscriber, live bool) {
	h.claim(repro.FeedExact, name, 0)
	s = h.resume(at)
	s.Name, h.readers[name] = name, s
	// A new event could push the oldest out of the buffer, so the server gets a moment first.
	s.until(h.Timing().Quiet, s.answered)
	if s.Resp.Status >= 300 && (len(h.readers) > 1 || s.Resp.Status == h.HTTP().Gap.Status) {
		s.Read(h.Timing().Quiet)
		return s, false
	}
	s.reaches(h.last, h.Timing().Quiet/10+h.known.delay)
	return s, s.sync()
}

// complete reports whether a resumed stream has brought all that it had missed.
func (s *subscriber) complete() bool {
	for n := s.after + 1; n <= s.published; n++ {
		if s.events[n] == nil && !s.h.refused[n] {
			return false
		}
	}
	return s.Resp.Status == http.StatusOK
}

// promises reports whether the server is known to keep what has followed an id. A buffer that was only measured may have an age limit.
func (h *history) promises(at cursor) bool {
	recent := h.HTTP().Ring > 0 || time.Since(at.event.At) < h.Profile().Timing().Quiet
	return recent && at.n > h.unpromised && h.last-at.n < h.known.depth-2
}

// replayViolation has the buffer model judge a resumed stream. Not every event's id is known, so its number stands for it.
func (s *subscriber) replayViolation(promised, announced bool) *partlaw.Violation {
	event := func(n int) replaymodel.Event { return replaymodel.Event{ID: strconv.Itoa(n)} }
	want, got := s.compare()
	buffer := replaymodel.New(replaymodel.Contract{Count: replaymodel.Unknown})
	for _, n := range append([]int{s.after}, want...) {
		buffer.Append(event(n))
	}
	var events []replaymodel.Event
	for _, n := range got {
		if n <= s.after && !promised {
			continue // a server that cannot place an id may start over
		}
		if events == nil {
			buffer.Contract.Count = len(want) - slices.Index(want, n) // it keeps this event, and so all later ones
		}
		events = append(events, event(n))
	}
	if promised {
		buffer.Contract.Count = buffer.Len()
	}
	return buffer.ResumeAt(0, events, announced)
}

// comeBack has a reader resume, and judges what it gets.
func (h *history) comeBack(name string, missed int) replay {
	at := h.cursorBehind(missed)
	if at.event == nil {
		return replay{}
	}
	s, live := h.reconnect(name, at)
	if status := s.Resp.Status; status != h.HTTP().Gap.Status && (s.busy() && status != http.StatusConflict || len(h.readers) > 1 && status >= 400) {
		h.Skipped("a resume, which the server refused with %d", status)
		h.part(name, false)
		return replay{}
	}
	h.Step()
	r, announced := replay{tried: true, complete: s.complete(), paged: s.pages > 0, answer: "no notice"}, false
	if !r.complete {
		h.requireComparableIDs()
		announced = h.announcement(s, &r)
	}
	promised, earlierProcess := h.promises(at) && !s.ended(), at.n <= h.restarted
	if s.replayViolation(promised, announced || earlierProcess) != nil {
		want, got := s.compare()
		h.undelivered(conformance.Break{Law: lawResume, Reason: exactly, Expected: traffic.Spans(want), Seen: traffic.Spans(got), Symptom: s.difference(want, got)})
	}
	if earlierProcess && r.complete && at.n < h.restarted {
		h.memory().storesEvents.Store(true)
	}
	silent := !live && !s.ended()
	switch {
	case announced:
	case silent && (promised || r.complete && !earlierProcess):
		s.verify(lawResume, exactly)
	case silent || !r.complete:
		h.silentGap(s, silent)
	}
	if r.complete && live && h.missed >= h.few() && h.memory().ages.get(basicReplay).firstHeld > 0 {
		h.held(basicReplay)
	}
	h.keep(s)
	if !live {
		h.part(name, false)
	}
	return r
}

// announcement reports whether anything may have told the reader of its gap, and describes it.
func (h *history) announcement(s *subscriber, r *replay) bool {
	notice := h.noticeOn(s)
	if h.judgesGap(s) {
		notice = h.awaitNotice(s)
	}
	switch {
	case s.answered() && s.Resp.Status != http.StatusOK:
		r.answer = fmt.Sprint("status ", s.Resp.Status)
	case notice != nil:
		r.answer, r.unsure = fmt.Sprintf("an event of type %.60q", notice.Kind()), slices.Contains(h.routine, notice.Kind()) && !s.ended()
	case s.ended():
		r.answer = "the end of the stream"
	default:
		return false
	}
	return true
}

const (
	afterEviction = "a client whose id has left the replay buffer is told of the gap"
	afterRestart  = "a client whose id is from before a restart gets what it missed, or is told of the gap"
)

// judgesGap is false where a restart and an eviction could both be the cause, and for a gap that a campaign has reported.
func (h *history) judgesGap(s *subscriber) bool {
	reason := afterEviction
	if s.after <= h.restarted {
		reason = afterRestart
		if s.published-s.after > h.known.depth || h.unpromised > h.restarted {
			return false
		}
	}
	return h.cites(lawAnnounce) && !(h.generated && h.Replaying() == nil && h.Reported(lawAnnounce, reason))
}

// silentGap ends the case over a replay that lacks events without notice. silent says that no new event has come either.
func (h *history) silentGap(s *subscriber, silent bool) {
	if !h.judgesGap(s) {
		return
	}
	if silent {
		// The control: a server that is merely slow keeps a new stream waiting too.
		if !h.has(hasFanOut) {
			s.Close()
		}
		if !h.open("control", "", "identity").sync() || s.reaches(s.published+1, h.Timing().Quiet) {
			h.OutOfTime("no new event reached the resumed stream in time; the server may be slow")
		}
	}
	h.suspectAge()
	evicted := h.evictedSymptom()
	b := conformance.Break{
		Law: lawAnnounce, Reason: afterEviction, Symptom: evicted, Timed: silent,
		Expected: fmt.Sprintf("events from %d, a notice, a refusal or a close", s.after+1), Seen: s.String(),
	}
	if s.after <= h.restarted {
		b.Reason = afterRestart
		b.Symptom = h.restartSymptom()
		if s.events[h.restarted+1] != nil {
			b.Symptom = b.Symptom.After(evicted) // it has sent all that it has, as for any id that is too old
		}
	}
	h.claim(repro.FeedNotice, s.Name, 0)
	h.stopAtGap(b)
}

func (h *history) evictedSymptom() conformance.Symptom {
	return h.inItsWords(loses(conformance.SymptomMissing, "gap notice", "Skips events without notice when Last-Event-ID is older than its replay buffer"))
}

func (h *history) restartSymptom() conformance.Symptom {
	return h.inItsWords(loses(conformance.SymptomMissing, "restart notice", "Skips events without notice when Last-Event-ID is from before a restart"))
}

// stopAtGap ends the case over a gap without notice, which is a fail if the profile promises a notice.
func (h *history) stopAtGap(b conformance.Break) {
	if h.promisesNotice() {
		h.Promised(b)
		h.Stop()
	}
	h.Stopped(b)
}

// visit resumes and leaves again. It ends the case if the server takes no stream.
func (h *history) visit(missed int) replay {
	r := h.comeBack("b", missed)
	if !r.tried {
		h.Unsupported("the server takes no further stream for now")
	}
	h.part("b", false)
	return r
}

// resumesPlainly is the control of all steps that resume: a fault in the plainest replay is for the resume cases to report.
func (h *history) resumesPlainly() bool {
	if !h.has(hasIDs) || !h.has(hasReplay) || !h.has(hasLossless) {
		return false
	}
	known := &h.memory().plainResume
	if known.Load() == nil {
		trial := h.T.T.Try(monitored(func(c *history) {
			c.isControl, c.unmonitored = true, true
			plainResume(c)
		}))
		if !trial.Verdict.Decided() {
			return true
		}
		if slices.ContainsFunc(trial.Findings, func(f conformance.Finding) bool { return f.Timed }) {
			return false // for now
		}
		known.Store(&trial.Verdict)
	}
	return *known.Load() != conformance.Fail
}

func (h *history) requirePlainResume() {
	if !h.resumesPlainly() {
		h.Unsupported("even the plainest replay is wrong; see resume/missed-events")
	}
}
