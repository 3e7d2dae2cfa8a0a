package sseserver

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A later event shows that an earlier one is lost only if the server keeps order. This file has what the cases do about one that does not.

// A disorder is the finding that a server changes the order of events.
type disorder struct {
	caseID    string
	confirmed bool // the case has found it twice
}

// orderIsJudged is false if the profile promises no order, or another case has shown that there is none. The case can then test its own
// subject.
func (h *history) orderIsJudged() bool {
	found := h.memory().disorder.Load()
	return !h.HTTP().Unordered && (found == nil || !found.confirmed || found.caseID == casecontext.CaseOf(h.Context()).ID || h.generated)
}

// noteDisorder returns the symptom of a finding with the remedy, if it is one of order.
func (h *history) noteDisorder(s conformance.Symptom) conformance.Symptom {
	if s.Kind != conformance.SymptomReordered {
		return s
	}
	if id, before := casecontext.CaseOf(h.Context()).ID, h.memory().disorder.Load(); !h.isControl && !h.generated {
		h.memory().disorder.Store(&disorder{id, before != nil && before.caseID == id})
	}
	s.Effect = "if the server promises no order, say so with http.unordered in a profile"
	return s
}

// awaitOvertaken waits for the events that a later one has overtaken, if the stream lacks any.
func (s *subscriber) awaitOvertaken(within time.Duration) {
	if !s.h.orderIsJudged() {
		within = max(within, s.h.Timing().Quiet)
	}
	if s.h.HTTP().Lossy || s.h.witness != nil && s.h.orderIsJudged() {
		return
	}
	next := s.after + 1
	if s.request.After == "" && len(s.got) > 0 {
		next = max(next, slices.Min(s.got), s.published+1)
	}
	s.until(within, func() bool {
		for ; next < s.newest; next++ {
			if _, unmarked := s.h.alone[next]; s.events[next] == nil && !unmarked && !s.isExcused(next) {
				return false
			}
		}
		return true
	})
}

// resumePoints returns the events of a stream behind which it has had exactly those up to that number. Only their ids say what a client
// has missed: not that of an event which has overtaken another, nor of one that the server has put together with later ones.
func (s *subscriber) resumePoints() map[int]*wire.Event {
	points, newest := map[int]*wire.Event{}, 0
	var order []int
	for _, e := range s.Events {
		numbers := slices.DeleteFunc(s.h.numbers(e), func(n int) bool { return s.events[n] != e })
		if len(numbers) == 0 {
			continue
		}
		// An event that comes late takes away the points that have overtaken it.
		for len(order) > 0 && order[len(order)-1] > slices.Min(numbers) {
			delete(points, order[len(order)-1])
			order = order[:len(order)-1]
		}
		if n := slices.Max(numbers); n > newest {
			points[n], newest, order = e, n, append(order, n)
		}
	}
	return points
}
