package sseserver

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

const exactly = monitor.ReasonResume

func resumeCases() []conformance.Case {
	replay := func(id, title string, run func(*history), needs ...string) conformance.Case {
		return newCase("resume/"+id, title, lawResume, run, append([]string{hasPublish, hasIDs, hasReplay}, needs...)...)
	}
	return []conformance.Case{
		newCase("resume/ids-are-honoured", "a server that issues ids replays after one", lawIDs, func(h *history) {
			if ok, s := h.honoursIDs(); !ok {
				h.undelivered(conformance.Break{
					Law: lawIDs, Reason: "a client that sends back an id gets the events it missed", Expected: fmt.Sprint("events from ", s.after+1), Seen: s.String(),
					Symptom: s.notResumed(),
				})
			}
		}, hasPublish, hasIDs),
		newCase("resume/goes-on-live", "a stream asked for with Last-Event-ID gets new events", lawDelivery, func(h *history) {
			s := h.resume(h.leave())
			if s.sync() {
				s.Close()
				h.requireReplay()
				return
			}
			if s.ended() {
				h.Chose(lawDelivery, "a server may refuse or end a resumed stream", s.String())
				return
			}
			s.Close()
			h.suspectAge()
			h.subscribe("control")
			h.Broken(conformance.Break{
				Law: lawDelivery, Reason: "an open stream gets the events that a new stream gets", Expected: "new events", Seen: s.String(), Timed: true,
				Symptom: s.silence(),
			})
		}, hasPublish, hasIDs),
		newCase("resume/promised-ids", "a server that promises replay issues ids", lawResume, func(h *history) {
			id := h.leave().event.LastID
			h.OnFailure(misbehaves(conformance.SymptomMissing, eventdiff.ID, "Sends events without an id, so that no client can resume"))
			if h.Check(id != "", lawResume, "a client needs an id to resume from", "an id", "none") && h.Capabilities().Absent[hasIDs] != "" {
				h.Inconclusive("events do not each have an id of their own, so the replay that http.ring promises cannot be tested")
			}
		}, hasPublish, hasReplay, wire.WebRing),
		replay("missed-events", "resuming gives the missed events", plainResume),
		replay("nothing-missed", "resuming at the newest event repeats nothing", func(h *history) {
			h.when = "when the client has missed no event"
			s := h.resume(h.leave())
			s.reaches(h.last+1, h.Timing().Quiet) // keeps the race of replay and live events out of this case
			s.verify(lawResume, exactly)
			s.Close()
			h.requireReplay()
		}),
		replay("from-a-replayed-event", "a replayed event can be resumed from", func(h *history) {
			h.needDepth(8)
			left := h.leave()
			h.publish(3)
			s := h.resume(left)
			s.reaches(h.last, h.patience())
			if s.events[left.n+1] == nil {
				s.verify(lawResume, exactly)
			}
			s.Close()
			points := s.resumePoints()
			delete(points, left.n)
			if len(points) == 0 {
				h.Unsupported("no replayed event has come by itself and in its place")
			}
			n := slices.Min(slices.Collect(maps.Keys(points)))
			switch e := points[n]; {
			case e.LastID == "" && h.HTTP().ID != "" && len(h.numbers(e)) > 1:
				h.Unsupported("the replay comes as one event, in which http.id does not find an id")
			case e.LastID == "":
				h.Stopped(conformance.Break{
					Law: lawResume, Reason: "a replayed event keeps its id", Expected: "an id", Seen: "none",
					Symptom: monitor.At(s.line(n), withoutIDs),
				})
			}
			h.when = "when the id is that of a replayed event"
			h.missAndResume(s.cursor(n), 1)
		}),
		replay("after-a-cut", "an event that was cut off comes again", func(h *history) {
			h.when = "after a connection was cut inside an event"
			s := h.follow()
			at := s.cursor(s.newest)
			s.Conn.Hold()
			if !h.offer("", h.padding("c", 90_000)).accepted {
				h.publish(1)
			}
			s.Conn.Next(h.Context(), time.Now().Add(h.Timing().Quiet))
			s.Conn.Reset()
			h.missAndResume(at, 0)
		}),
		replay("while-events-are-published", "no event falls between replay and live", func(h *history) {
			h.needDepth(8)
			h.when = "when events are published during the replay"
			each := min(20, h.known.depth/3)
			for round, start := 0, time.Now(); round < 8 && time.Since(start) < h.Timing().Reply; round++ {
				at := h.leave()
				h.publish(each)
				s := h.resume(at)
				h.publish(each)
				s.verify(lawResume, exactly)
				s.Close()
			}
		}),
		replay(path.Base(everyIDOfABurst), "each id of a burst gives the events after it", everyID, hasFanOut, hasLossless),
		replay("promised-buffer", "as many events are replayed as the profile promises", func(h *history) {
			h.when = manyMissed
			at := h.leave()
			filled := h.fill(h.known.depth-3, h.Timing().Case/2)
			h.missAndResume(at, 1)
			switch {
			case h.known.depth-3 > maxFill:
				h.Unsupported("replay was right, but http.ring promises more events than one case can publish")
			case !filled:
				h.OutOfTime("publishing is too slow to fill the buffer that http.ring promises: raise deadlines.case in the profile")
			}
		}, wire.WebRing),
		replay("buffer-size", "how many events are kept, and what an evicted id gets", inSteps(bufferSize), hasLossless),
		replay("unknown-id", "what an id gets that was never issued", func(h *history) {
			h.leave()
			h.Chose(lawResume, "the standard does not say what an unknown id gets", h.open("unknown", "assay-unknown-id", "identity").outcome())
		}),
	}
}

const manyMissed = "when the client has missed many"

func plainResume(h *history) {
	h.missAndResume(h.leave(), h.few())
	h.held(basicReplay)
}

// A cursor is the last event that a client has seen.
type cursor struct {
	n     int
	event *wire.Event
}

func (s *subscriber) cursor(n int) cursor { return cursor{n, s.events[n]} }

// follow subscribes and sees two events or more. A request that a pause has held up in an earlier attempt may publish behind the first.
func (h *history) follow() *subscriber {
	s := h.subscribe("first")
	h.publish(1)
	s.reaches(h.last, h.patience())
	return s
}

// leave follows the stream, and disconnects.
func (h *history) leave() cursor {
	s := h.follow()
	s.Close()
	return s.cursor(s.newest)
}

func (h *history) resume(at cursor) *subscriber {
	h.resumes, h.missed = true, h.last-at.n
	s := h.open("resumed", at.event.LastID, "identity")
	s.after, s.events[at.n], s.replaying = at.n, at.event, true
	return s
}

// few is a number of missed events that the buffer holds with room to spare.
func (h *history) few() int { return max(1, min(5, h.known.depth-3)) }

func (h *history) needDepth(n int) {
	if h.known.depth < n {
		h.Unsupported("the server keeps fewer than %d events", n)
	}
}

func (h *history) missAndResume(at cursor, missed int) {
	h.publish(missed)
	s := h.resume(at)
	if !s.reaches(h.last, h.Timing().Quiet+h.known.delay) && (s.Resp.Status >= 400 && !s.busy()) {
		h.suspectAge()
		h.Stopped(conformance.Break{Law: lawResume, Reason: exactly, Expected: "a stream", Seen: s.String(), Symptom: s.notResumed()})
	}
	s.verify(lawResume, exactly)
}

// honoursIDs reports whether any missed event comes back.
func (h *history) honoursIDs() (bool, *subscriber) {
	n, s := h.replayed(max(h.few(), min(h.known.depth, 2)))
	return n > 0, s
}

// requireReplay is the control of a case that a server which ignores Last-Event-ID would pass.
func (h *history) requireReplay() {
	if why := h.Capabilities().Absent[hasReplay]; why != "" {
		h.Unsupported("new events arrive, but the stream is not resumed: %s", why)
	}
	if h.HTTP().Ring == 0 {
		return // the probe has seen replay; a promise it takes on trust
	}
	if ok, _ := newHistory(h.T).honoursIDs(); !ok {
		h.Blocked("eventbus/sse/resume/missed-events", "%s is ignored", h.cursorName())
	}
}

// replayed misses events, resumes, and counts those that come back. A server that sends its whole history to everyone has
// replayed none.
func (h *history) replayed(missed int) (n int, s *subscriber) {
	at := h.leave()
	h.publish(missed)
	last := h.last
	s = h.resume(at)
	defer func() { s.Close() }()
	if !s.reaches(last, h.Timing().Quiet) {
		s.sync()
	}
	if s.events[at.n-1] != nil {
		s.Close()
		control := h.subscribe("control")
		control.Close()
		if control.events[at.n] != nil {
			return 0, s
		}
	}
	for i := last - missed + 1; i <= last; i++ {
		if s.events[i] != nil {
			n++
		}
	}
	return n, s
}

// maxFill is the largest number of events that a case publishes one by one.
const maxFill = 1200

// fill publishes up to n events, as many as the time and maxFill allow. It reports whether that was all.
func (h *history) fill(n int, within time.Duration) bool {
	i := 0
	for start := time.Now(); i < min(n, maxFill) && time.Since(start) < within; i++ {
		h.publish(1)
	}
	return i >= n
}

// outcome describes what a stream brings when it is resumed from an id that the server never issued.
func (s *subscriber) outcome() string {
	before := s.h.last
	s.sync()
	isFeeds := func(e *wire.Event) bool {
		return s.h.numbers(e) != nil || s.h.isPublished(e) || s.h.witness != nil && !s.h.witness.isForeign(e)
	}
	switch {
	case s.Resp.Status/100 != 2:
		return s.Answer()
	case len(s.got) == 0:
		return s.String()
	case slices.Min(s.got) <= before, s.h.numbers(s.Events[slices.IndexFunc(s.Events, isFeeds)]) == nil:
		return "older events, then new ones"
	case !isFeeds(s.Events[0]):
		return fmt.Sprintf("an event of type %q, then new events", s.Events[0].Kind())
	}
	return "new events only, without notice"
}
