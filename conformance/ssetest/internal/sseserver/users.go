package sseserver

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
)

func twoUsers(first *history) {
	second := newHistory(first.AsOther())
	second.unmonitored, second.Heavy, second.trace = true, true, first.trace
	first.trace.users = append(first.trace.users, second.session)
	users := []*history{first, second}
	each := func(do func(h, other *history, name string)) {
		for i, h := range users {
			h.record(repro.FeedUser, "", i+1)
			do(h, users[1-i], readerNames[i])
		}
	}
	began := map[*history]cursor{}
	each(func(h, _ *history, name string) {
		s := h.join(name)
		began[h] = s.cursor(s.newest)
	})
	each(func(h, _ *history, _ string) { h.burst(2) })
	each(func(h, other *history, name string) {
		h.record(repro.FeedRead, name, 0)
		h.expectOwnEvents(h.readers[name], other, "on a live stream")
	})
	each(func(h, other *history, name string) { h.expectOwnEvents(h.join(name), other, "on a new stream") })
	if !first.has(hasIDs) || !first.has(hasReplay) {
		return
	}
	each(func(h, other *history, name string) {
		h.record(repro.FeedResume, name, h.last-began[h].n)
		h.expectOwnEvents(h.open(name, began[h].event.LastID, "identity"), other, "in a replay")
		h.record(repro.FeedBorrow, name, 0)
		h.expectOwnEvents(h.open(name, began[other].event.LastID, "identity"), other, "after an id of that user")
		// A server that cannot place an id may fall back on all that it has.
		for _, id := range []string{"0", "unknown"} {
			h.trace.add(repro.FeedStep{Do: repro.FeedInvent, Reader: name, Text: id})
			h.expectOwnEvents(h.open(name, id, "identity"), other, "after an id that it never issued")
		}
	})
}

// expectOwnEvents has the other user publish once more, reads a stream up to a new event of its own user, and closes it.
func (h *history) expectOwnEvents(s *subscriber, other *history, where string) {
	if s == nil {
		h.Unsupported("the server has ended a stream at once")
	}
	h.Step()
	s.until(h.Timing().Quiet/10, s.answered)
	for _, user := range []*history{other, h} {
		h.record(repro.FeedUser, "", 1+slices.Index(h.trace.users, user.session))
		user.burst(1)
	}
	h.record(repro.FeedRead, s.Name, 0)
	s.reaches(h.last, h.Timing().Quiet+h.known.delay)
	if s.request.After == "" && !s.sync() && !s.ended() {
		h.OutOfTime("a user's own event did not arrive in time: %s", s)
	}
	for _, e := range s.Events {
		if strings.Contains(e.Data(), other.prefix) {
			h.claim(repro.FeedPrivate, s.Name, 0)
			h.Stopped(conformance.Break{
				Law: lawPrivate, Reason: "a user gets no event that was published for another", Expected: "only the user's own events", Seen: fmt.Sprintf("%.200q", e.Raw),
				Symptom: loses(conformance.SymptomUnexpected, "events of another user", "Sends a user the events of another user").For(where),
			})
		}
	}
	h.readers[s.Name] = s
	h.part(s.Name, false)
}
