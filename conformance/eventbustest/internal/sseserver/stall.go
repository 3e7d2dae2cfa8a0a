package sseserver

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/wire"
)

func stallCases() []conformance.Case {
	return []conformance.Case{
		newCase("stall/holds-up-nobody", "a reader that stops does not delay another", lawIsolation, holdsUpNobody, hasPublish, hasFanOut),
		newCase("stall/no-silent-gap", "a reader that stops gets every event, a notice, or the end of its stream", lawGap, noSilentGap, hasPublish),
	}
}

// fillsBuffers is how many events of a stall it takes to fill socket buffers.
const fillsBuffers = 200

func octets(events []*wire.Event) (n int) {
	for _, e := range events {
		n += len(e.Raw)
	}
	return n
}

// stall stops reading and publishes 16 MB, which is more than socket buffers hold. It reports whether the target kept going:
// it answered each request, and each event reached the active subscriber, if there is one.
func (s *subscriber) stall(active *subscriber) bool {
	h := s.h
	if s.Gzipped() {
		h.Unsupported("the stream is always compressed, so socket buffers cannot be filled")
	}
	padding, before := strings.Repeat("s", 32_000), len(s.Events)
	if answer, accepted := h.offer("", padding); !accepted {
		h.Unsupported("events of 32 KB are refused: %s", answer.Answer())
	}
	if !s.until(h.patience(), func() bool { return octets(s.Events[before:]) >= len(padding) }) {
		if !s.sync() {
			h.Inconclusive("neither an event of 32 KB nor a later one arrived: %s", s)
		}
		if octets(s.Events[before:]) < len(padding) {
			h.Unsupported("events of 32 KB do not arrive in full, so socket buffers cannot be filled")
		}
	}
	s.Conn.Hold()
	for i, start := 0, time.Now(); i < 500; i++ {
		if time.Since(start) > h.Profile().Timing().Case/3 {
			if i < fillsBuffers {
				h.Unsupported("publishing is too slow to fill socket buffers within deadlines.case")
			}
			break
		}
		answer, accepted := h.offer("", padding)
		if answer.Resp.End == wire.BodyOpen || accepted && active != nil && i%10 == 9 && !active.reaches(h.last, h.patience()) {
			return false
		}
	}
	return true
}

func holdsUpNobody(h *history) {
	stalled, active := h.subscribe("stalled"), h.subscribe("active")
	if stalled.stall(active) {
		accepted := 0
		for _, refused := range h.refused {
			if !refused {
				accepted++
			}
		}
		if accepted < fillsBuffers {
			h.Unsupported("too many events were refused to fill socket buffers")
		}
		return
	}
	// The control: the delay ends with the stall.
	awaited := h.last
	stalled.Conn.Release()
	stalled.reaches(h.last, h.Timing().Quiet)
	if !active.sync() {
		h.Inconclusive("the other stream stayed silent after the stall ended: %s", active)
	}
	if active.events[awaited] == nil && !h.refused[awaited] {
		active.verify(lawDelivery, inOrder) // lost, not delayed
	}
	h.Broken(conformance.Break{
		Law: lawIsolation, Reason: "a stalled reader does not hold up others", Expected: "events on the other stream",
		Seen: "none until the stalled reader went on", Timed: true,
	})
}

func noSilentGap(h *history) {
	s := h.subscribe("stalled")
	s.stall(nil)
	s.Conn.Release()
	s.reaches(h.last, h.Timing().Quiet)
	live := s.sync()
	want, got := s.compare()
	for _, n := range want {
		if s.events[n] != nil {
			continue
		}
		for _, e := range s.Events[slices.Index(s.Events, s.events[s.after]):] {
			if h.numbers(e) == nil && !keepAlive.MatchString(e.Kind()) {
				h.Chose(lawGap, "events were dropped, and another event may be the notice", fmt.Sprintf("%q", e.Raw))
				return
			}
		}
		h.Stopped(conformance.Break{Law: lawGap, Reason: "a stream that stays open skips no event without notice", Expected: spans(want), Seen: spans(got)})
	}
	if !live && !s.ended() {
		s.verify(lawGap, "a stream that stays open skips no event without notice")
	}
	h.Note("stalled reader", "%s", s)
}

var keepAlive = regexp.MustCompile(`(?i)^(ping|heart.?beat|keep.?alive)$`)
