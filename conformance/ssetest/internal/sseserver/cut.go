package sseserver

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A cutPoint is the state of an EventSource whose connection ends behind a block with an id.
type cutPoint struct {
	n       int // the newest event that it has
	id      string
	ids     int  // how many blocks with an id it has read
	foreign bool // the block is no published event, but a greeting, a keep-alive or a bare id
}

// cutPoints returns each state in which the stream so far could have left an EventSource that had event n.
func (h *history) cutPoints(s *subscriber, n int) (points []cutPoint) {
	id, ids := s.request.After, 0
	// A client that passes the id in another way has code of its own, which may know which ids count.
	standard := h.HTTP().ID == "" && h.HTTP().Resume == ""
	add := func(next string, foreign bool) {
		ids++
		if next != id && (standard || !foreign) {
			points = append(points, cutPoint{n, next, ids, foreign})
		}
		id = next
	}
	bare := s.Blocks.BareIDs
	for i, e := range s.Events {
		for ; len(bare) > 0 && bare[0].Events <= i; bare = bare[1:] {
			add(bare[0].ID, true)
		}
		numbers := h.numbers(e)
		n = slices.Max(append(numbers, n))
		if len(e.IDLines) > 0 || h.HTTP().ID != "" && e.LastID != "" {
			add(e.LastID, numbers == nil)
		}
	}
	return points
}

// maxCuts bounds the cuts of one stream. Half are at its start, and half where it turns live.
const maxCuts = 8

// cutAtEachEvent has a reader resume, lose that stream too behind each of its blocks, and come back as an EventSource would. With nothing
// missed, the stream that is cut is a new one.
func (h *history) cutAtEachEvent(name string, missed int, reset bool) {
	if !h.orderIsJudged() {
		h.Skipped("the cuts during a replay, since the server keeps no order")
		return
	}
	if h.known.depth < 8 {
		h.Skipped("the cuts during a replay, since the server keeps fewer than 8 events")
		return
	}
	missed = min(missed, h.known.depth/3)
	for i := range maxCuts {
		if h.timeLeft() < 0 {
			h.Skipped("some cuts for lack of time; raise deadlines.case in the profile")
			return
		}
		s, start, points := h.streamToCut(name, missed)
		if len(points) > maxCuts {
			points = slices.Delete(points, maxCuts/2, len(points)-maxCuts/2)
		}
		if i < len(points) {
			h.resumeAfterCut(s, start, points[i], reset)
		}
		h.part(name, false)
		if i+1 >= len(points) {
			return
		}
	}
}

// streamToCut returns a stream that has brought all that it was owed, and an id from before it.
func (h *history) streamToCut(name string, missed int) (s *subscriber, start cursor, points []cutPoint) {
	if h.join(name) == nil {
		return nil, start, nil
	}
	start = h.cursorBehind(0)
	h.part(name, false)
	h.burst(missed)
	had := start.n
	if missed > 0 {
		h.comeBack(name, h.last-start.n)
	} else if s := h.join(name); s != nil {
		had = s.newest - 1
	}
	s = h.readers[name]
	if s == nil || start.event == nil || s.events[had+1] == nil || s.pages > 0 {
		return nil, start, nil
	}
	return s, start, h.cutPoints(s, had)
}

func (h *history) resumeAfterCut(cut *subscriber, start cursor, p cutPoint, reset bool) {
	name, usual := cut.Name, cut.Events
	last := *start.event
	if e := cut.events[p.n]; e != nil {
		last = *e
	}
	last.LastID = p.id
	h.drop(name, reset)
	h.record(repro.FeedCut, name, p.ids)
	s, live := h.reconnectAt(name, cursor{p.n, &last})
	want, got := s.compare()
	if cut.request.After == "" {
		got = slices.DeleteFunc(got, func(n int) bool { return n <= p.n }) // the client has seen none of them
	}
	told := func() bool {
		return s.ended() || slices.ContainsFunc(s.Events, func(e *wire.Event) bool { return h.isNamedNotice(e) || h.isNew(e, usual) })
	}
	if live && slices.Equal(want, got) || s.until(h.Timing().Quiet, told) || s.Resp.Status != http.StatusOK {
		return
	}
	defer h.circumstance("when a replay is cut and resumed again")()
	if !live {
		s.verify(lawResume, exactly)
		return
	}
	b := conformance.Break{Law: lawResume, Reason: exactly, Expected: traffic.Spans(want), Seen: traffic.Spans(got), Symptom: s.difference(want, got)}
	// The control: an older id still gets the events, so they have not left the buffer.
	s.Close()
	control := h.resume(start)
	defer control.Close()
	control.reaches(h.last, h.Timing().Quiet+h.known.delay)
	switch kept := control.complete(); {
	case kept && p.foreign && firstDifference(want, got) <= p.n+1:
		h.requireComparableIDs()
		b.Reason = "each id that the server sends stands for the events before it"
		b.Expected = fmt.Sprintf("after the id %.80q, %s", p.id, b.Expected)
		b.Symptom, b.Monitored = misplacedID(), true
		h.Stopped(b)
	case kept || h.promises(start):
		h.undelivered(b)
	}
}

// isNew reports whether an event is of the server's own, and unlike those of a stream without a gap.
func (h *history) isNew(e *wire.Event, usual []*wire.Event) bool {
	alike := func(other *wire.Event) bool { return !h.isPublished(other) && other.Kind() == e.Kind() }
	return !h.isPublished(e) && !keepAlive.MatchString(e.Kind()) && !slices.ContainsFunc(usual, alike)
}

func misplacedID() conformance.Symptom {
	s := loses(conformance.SymptomUnexpected, "id", "Sends a greeting or keep-alive with an id that does not match the events sent so far")
	s.Effect = "an EventSource that is disconnected right after it resumes from that id, and loses or repeats events without notice"
	return s
}
