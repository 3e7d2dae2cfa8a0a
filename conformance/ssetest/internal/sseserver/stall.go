package sseserver

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

func stallCases() []conformance.Case {
	return []conformance.Case{
		overflowCase(), // first, since its findings have a script
		newCase("stall/holds-up-nobody", "a reader that stops does not delay another", lawIsolation, holdsUpNobody, hasPublish, hasFanOut),
	}
}

// What a stall publishes, in octets and events. Each event is a request, so very small ones cannot fill socket buffers in time.
const (
	stallEvent     = 32_000
	fillsBuffers   = 200 * stallEvent
	stallTotal     = 500 * stallEvent
	maxStallEvents = 10_000
)

// readBuffer is that of each stream. One that grows as a flood is read would take in all of the next.
const readBuffer = 256 << 10

func octets(events []*wire.Event) (n int) {
	for _, e := range events {
		n += len(e.Raw)
	}
	return n
}

// stall stops reading and publishes so many octets, to fill the socket buffers. It reports whether the target kept going:
// it answered each request, and each event reached the active subscriber, if there is one. The others only read along.
func (s *subscriber) stall(active *subscriber, total int, others ...*subscriber) bool {
	h := s.h
	if s.Compressed() {
		h.Unsupported("the stream is always compressed, so socket buffers cannot be filled")
	}
	s.Interpret = h.interpret // an earlier stall has replaced it
	padding, before := h.padding("s", stallEvent), len(s.Events)
	size := len(padding)
	if size*maxStallEvents < fillsBuffers {
		h.Unsupported("http.largest-event is too small to fill socket buffers")
	}
	if o := h.offer("", padding); !o.accepted {
		h.Unsupported("events of %d octets are refused (%s): state the limit as http.largest-event in the profile", size, o.answer)
	}
	if !s.until(h.patience(), func() bool { return octets(s.Events[before:]) >= len(padding) }) {
		if !s.sync() {
			s.verifyOpen("after a large event")
			h.Inconclusive("neither an event of %d octets nor a later one arrived: %s", size, s)
		}
		if octets(s.Events[before:]) < len(padding) {
			h.Unsupported("events of %d octets do not arrive in full: state the limit as http.largest-event in the profile", size)
		}
	}
	s.discard(padding)
	if active != nil {
		active.discard(padding)
	}
	for _, other := range others {
		other.discard(padding)
	}
	s.hold()
	if s.Monitor != nil {
		s.Monitor.Stalled()
	}
	for i, start := 0, time.Now(); i < min(total/size, maxStallEvents); i++ {
		spent, filled := time.Since(start), i*size >= fillsBuffers
		if filled && (spent > h.Profile().Timing().Case/3 || h.isSlow()) {
			break
		}
		if spent > h.Timing().Case*2/3 {
			h.OutOfTime("publishing is too slow to fill socket buffers: raise deadlines.case in the profile")
		}
		o := h.offer("", padding)
		keepUp(others)
		// The newest event is not awaited: a buffer may keep its end until the next one, whatever the stalled reader does.
		if o.overdue || o.accepted && !h.refused[h.last-1] && active != nil && i%10 == 9 && !active.reaches(h.last-1, h.patience()) {
			return false
		}
	}
	return true
}

// verifyOpen is verify for a stream that the case is not about, and that the server may have ended or told of a gap.
func (s *subscriber) verifyOpen(when string) {
	h := s.h
	defer h.circumstance(when)()
	s.reaches(h.last, h.Timing().Quiet)
	live := s.sync()
	if want, got := s.compare(); !(live && slices.Equal(want, got)) && h.awaitNotice(s) == nil && !s.ended() {
		s.verify(lawDelivery, inOrder)
	}
}

// discard saves memory: from now on, a padding that arrives intact is not kept. The monitor still sees it.
func (s *subscriber) discard(padding string) {
	s.Interpret = func(e *wire.Event) {
		s.h.interpret(e)
		if before, after, intact := strings.Cut(e.Data(), padding); intact {
			data := strings.Clone(before + after)
			e.SetData(data)
			e.Lines, e.Raw = []string{"data: " + data}, nil
		}
	}
}

func holdsUpNobody(h *history) {
	h.when = "while another subscriber does not read"
	stalled, active := h.subscribe("stalled"), h.subscribe("active")
	if stalled.stall(active, stallTotal) {
		accepted := 0
		for _, refused := range h.refused {
			if !refused {
				accepted++
			}
		}
		if accepted*h.largest < fillsBuffers {
			h.Unsupported("too many events were refused to fill socket buffers")
		}
		active.verifyOpen(whenAnotherLags)
		return
	}
	// The control: the delay ends with the stall, and needs no further event to end.
	awaited := h.last
	if !h.refused[awaited] {
		awaited--
	}
	stalled.release()
	stalled.reaches(h.last, h.Timing().Quiet)
	freed := h.refused[awaited] || active.reaches(awaited, h.patience())
	if !active.sync() {
		active.verifyOpen(whenAnotherLags)
		h.Inconclusive("the other stream stayed silent after the stall ended: %s", active)
	}
	if active.events[awaited] == nil && !h.refused[awaited] {
		active.verify(lawDelivery, inOrder) // lost, not delayed
	}
	if !freed {
		h.Inconclusive("events reached the other stream only when more followed, not when the stall ended. %s", bufferingAdvice)
	}
	h.Broken(conformance.Break{
		Law: lawIsolation, Reason: "a stalled reader does not hold up others", Expected: "events on the other stream",
		Seen: "none until the stalled reader went on", Timed: true,
		Symptom: misbehaves(conformance.SymptomDelayed, "other streams", "Lets a subscriber that stops reading hold up the events of all others"),
	})
}

var keepAlive = regexp.MustCompile(`(?i)^(ping|heart.?beat|keep.?alive)$`)
