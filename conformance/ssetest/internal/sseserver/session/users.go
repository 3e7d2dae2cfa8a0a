package session

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

func twoUsers(first *session) {
	second := newSession(check.New(first.AsOther()))
	second.Unmonitored, second.Trace = true, first.Trace
	first.Trace.Users = append(first.Trace.Users, second.Session)
	defer second.ReportOverdue()
	users := []*session{first, second}
	each := func(do func(t, other *session, name string)) {
		for i, t := range users {
			t.AddStep(repro.FeedUser, "", i+1)
			do(t, users[1-i], readerNames[i])
		}
	}
	began := map[*session]feed.Cursor{}
	each(func(t, _ *session, name string) {
		s := t.join(name)
		began[t] = s.Cursor(s.Newest)
	})
	each(func(t, _ *session, _ string) { t.burst(2) })
	each(func(t, other *session, name string) {
		t.AddStep(repro.FeedRead, name, 0)
		t.expectOwnEvents(t.readers[name], other, "on a live stream")
	})
	each(func(t, other *session, name string) { t.expectOwnEvents(t.join(name), other, "on a new stream") })
	if !first.Has(feed.HasIDs) || !first.Has(feed.HasReplay) {
		return
	}
	each(func(t, other *session, name string) {
		t.AddStep(repro.FeedResume, name, t.Last-began[t].N)
		t.expectOwnEvents(t.Request(name, began[t].Event.LastID, "identity"), other, "in a replay")
		t.AddStep(repro.FeedBorrow, name, 0)
		t.expectOwnEvents(t.Request(name, began[other].Event.LastID, "identity"), other, "after an id of that user")
		// A server that cannot place an id may fall back on all that it has.
		for _, id := range []string{"0", "unknown"} {
			t.Trace.Add(repro.FeedStep{Do: repro.FeedInvent, Reader: name, Text: id})
			t.expectOwnEvents(t.Request(name, id, "identity"), other, "after an id that it never issued")
		}
	})
}

// expectOwnEvents has the other user publish once more, reads a stream up to a new event of its own user, and closes it.
func (t *session) expectOwnEvents(s *feed.Reader, other *session, where string) {
	if s == nil {
		t.Unsupported("the server has ended a stream at once")
	}
	t.Step()
	s.Until(t.Timing().Quiet/10, s.Answered)
	for _, user := range []*session{other, t} {
		t.AddStep(repro.FeedUser, "", 1+slices.Index(t.Trace.Users, user.Session))
		user.burst(1)
	}
	t.AddStep(repro.FeedRead, s.Name, 0)
	reached, isNew := s.Reaches(t.Last, t.Timing().Quiet+t.Known.Delay), s.Query.After == ""
	if (isNew || !reached && !s.Ended()) && !s.Sync() && isNew && !s.Ended() {
		t.OutOfTime("a user's own event did not arrive in time: %s", s)
	}
	for _, e := range s.Events {
		if strings.Contains(e.Data(), other.Prefix) {
			t.Claim(repro.FeedPrivate, s.Name, 0)
			t.Stopped(conformance.Break{
				Law: judge.LawPrivate, Reason: "a user gets no event that was published for another", Expected: "only the user's own events", Seen: fmt.Sprintf("%.200q", e.Raw),
				Symptom: judge.Loses(conformance.SymptomUnexpected, "events of another user", "Sends a user the events of another user").For(where),
			})
		}
	}
	t.readers[s.Name] = s
	t.part(s.Name, false)
}
