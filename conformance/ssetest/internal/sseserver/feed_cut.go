package sseserver

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/monitor"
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
func (f *feed) cutPoints(s *subscriber, n int) (points []cutPoint) {
	id, ids := s.request.After, 0
	// A client that passes the id in another way has code of its own, which may know which ids count.
	standard := f.HTTP().ID == "" && f.HTTP().Resume == ""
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
		numbers := f.numbers(e)
		n = slices.Max(append(numbers, n))
		if len(e.IDLines) > 0 || f.HTTP().ID != "" && e.LastID != "" {
			add(e.LastID, numbers == nil)
		}
	}
	return points
}

// maxCuts bounds the cuts of one stream. Half are at its start, and half where it turns live.
const maxCuts = 8

// cutAtEachEvent has a reader resume, lose that stream too behind each of its blocks, and come back as an EventSource would. With nothing
// missed, the stream that is cut is a new one.
func (f *feed) cutAtEachEvent(name string, missed int, reset bool) {
	if f.known.depth < 8 {
		f.Skipped("the cuts during a replay, since the server keeps fewer than 8 events")
		return
	}
	missed = min(missed, f.known.depth/3)
	for i := range maxCuts {
		if f.timeLeft() < 0 {
			f.Skipped("some cuts for lack of time; raise deadlines.case in the profile")
			return
		}
		s, start, points := f.streamToCut(name, missed)
		if len(points) > maxCuts {
			points = slices.Delete(points, maxCuts/2, len(points)-maxCuts/2)
		}
		if i < len(points) {
			f.resumeAfterCut(s, start, points[i], reset)
		}
		f.part(name, false)
		if i+1 >= len(points) {
			return
		}
	}
}

// streamToCut returns a stream that has brought all that it was owed, and an id from before it.
func (f *feed) streamToCut(name string, missed int) (s *subscriber, start cursor, points []cutPoint) {
	if f.join(name) == nil {
		return nil, start, nil
	}
	start = f.cursorBehind(0)
	f.part(name, false)
	f.burst(missed)
	had := start.n
	if missed > 0 {
		f.comeBack(name, f.last-start.n)
	} else if s := f.join(name); s != nil {
		had = s.newest - 1
	}
	s = f.readers[name]
	if s == nil || start.event == nil || s.events[had+1] == nil || s.pages > 0 {
		return nil, start, nil
	}
	return s, start, f.cutPoints(s, had)
}

func (f *feed) resumeAfterCut(cut *subscriber, start cursor, p cutPoint, reset bool) {
	name, usual := cut.Name, cut.Events
	last := *start.event
	if e := cut.events[p.n]; e != nil {
		last = *e
	}
	last.LastID = p.id
	f.drop(name, reset)
	f.record(repro.FeedCut, name, p.ids)
	s, live := f.reconnectAt(name, cursor{p.n, &last})
	want, got := s.compare()
	if cut.request.After == "" {
		got = slices.DeleteFunc(got, func(n int) bool { return n <= p.n }) // the client has seen none of them
	}
	told := func() bool {
		return s.ended() || slices.ContainsFunc(s.Events, func(e *wire.Event) bool { return f.isNamedNotice(e) || f.isNew(e, usual) })
	}
	if live && slices.Equal(want, got) || s.until(f.Timing().Quiet, told) || s.Resp.Status != http.StatusOK {
		return
	}
	defer f.circumstance("when a replay is cut and resumed again")()
	if !live {
		s.verify(lawResume, exactly)
		return
	}
	b := conformance.Break{Law: lawResume, Reason: exactly, Expected: monitor.Spans(want), Seen: monitor.Spans(got), Symptom: s.difference(want, got)}
	// The control: an older id still gets the events, so they have not left the buffer.
	s.Close()
	control := f.resume(start)
	defer control.Close()
	control.reaches(f.last, f.Timing().Quiet+f.known.delay)
	switch kept := control.complete(); {
	case kept && p.foreign:
		f.requireComparableIDs()
		b.Reason = "each id that the server sends stands for the events before it"
		b.Expected = fmt.Sprintf("after the id %.80q, %s", p.id, b.Expected)
		b.Symptom, b.Monitored = misplacedID(), true
		f.Stopped(b)
	case kept || f.promises(start):
		f.undelivered(b)
	}
}

// isNew reports whether an event is of the server's own, and unlike those of a stream without a gap.
func (f *feed) isNew(e *wire.Event, usual []*wire.Event) bool {
	alike := func(other *wire.Event) bool { return !f.isPublished(other) && other.Kind() == e.Kind() }
	return !f.isPublished(e) && !keepAlive.MatchString(e.Kind()) && !slices.ContainsFunc(usual, alike)
}

func misplacedID() conformance.Symptom {
	s := loses(conformance.SymptomUnexpected, "id", "Sends a greeting or keep-alive with an id that does not match the events sent so far")
	s.Effect = "an EventSource that is disconnected right after it resumes from that id, and loses or repeats events without notice"
	return s
}
