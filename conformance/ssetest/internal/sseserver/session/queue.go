package session

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/model/queuemodel"
)

// flood stalls a reader, fills its socket buffers with large events, and publishes small ones, which can only go into the server's queue.
// It reports whether the publisher had to wait.
func (t *session) flood(s *feed.Reader, octets, small int) (blocked bool) {
	before := t.Last
	t.AddStep(repro.FeedStall, s.Name, 0)
	others := slices.DeleteFunc(t.reading(), func(other *feed.Reader) bool { return other == s })
	blocked = !basic.Stall(t.T, s, nil, octets, others...)
	t.Trace.Add(repro.FeedStep{Do: repro.FeedPublish, N: t.Last - before, Size: t.Largest})
	t.unpromised = t.Last
	for i := 0; i < small && !blocked && t.TimeLeft() > 0; i++ {
		o := t.Offer("", "")
		blocked = o.Overdue
		if !o.Accepted {
			break
		}
		basic.KeepUp(others)
	}
	t.AddStep(repro.FeedPublish, "", t.Last-t.unpromised)
	return blocked
}

// drain has a flooded reader read on, and judges it.
func (t *session) drain(s *feed.Reader) queuemodel.Observed {
	last := t.Last
	t.AddStep(repro.FeedRead, s.Name, 0)
	t.Claim(repro.FeedNotice, s.Name, 0)
	s.Release()
	t.readBacklog(s, last)
	live := s.Sync() || !s.Ended() && t.NoticeOn(s) == nil && s.GoesOn()
	observed, violation := judge.Queued(s.Record(), last)
	want, got := s.Compare()
	switch {
	case violation != nil:
		t.Claim(repro.FeedExact, s.Name, 0)
		t.Undelivered(conformance.Break{Law: judge.LawDelivery, Reason: judge.InOrder, Expected: traffic.Spans(want), Seen: traffic.Spans(got), Symptom: judge.Difference(s.Record(), want, got)})
	case observed.Dropped > 0 && (live || s.Ended() && !s.EndsBeforeGap()):
		basic.NoteDrops(t.T, s, observed)
		if notice := t.AwaitNotice(s); notice == nil {
			t.When = judge.WhenItLags
			t.Undelivered(conformance.Break{Law: judge.LawGap, Reason: judge.NoSkipping, Expected: traffic.Spans(want), Seen: traffic.Spans(got), Symptom: eventdiff.Lost()})
		} else if notice != nil && !t.IsNamedNotice(notice) {
			t.Chose(judge.LawGap, "events were dropped, and another event may be the notice", fmt.Sprintf("%q", notice.Raw))
		}
	case !live && !s.Ended() && t.NoticeOn(s) != nil && t.IsNamedNotice(t.NoticeOn(s)):
		observed.Policy = queuemodel.Evict
		t.part(s.Name, false)
		return observed
	case !live && !s.Ended():
		t.When = "after a subscriber has fallen behind"
		t.Verify(s, judge.LawGap, judge.NoSkipping)
		t.When = ""
	}
	t.keep(s)
	if observed.Policy == queuemodel.Evict || observed.Dropped > 0 {
		t.reached(s.Name, "full queue")
	}
	return observed
}

// readBacklog has a reader read up to an event, and the others take what comes meanwhile. A server that waits for its slowest reader would
// otherwise stop again, as soon as the buffers of a bystander are full.
func (t *session) readBacklog(s *feed.Reader, last int) {
	const stride = 16
	for s.Newest < last && s.Reaches(min(last, s.Newest+stride), t.Timing().Quiet) {
		for _, other := range t.reading() {
			other.Until(0, func() bool { return other.Newest >= s.Newest })
		}
	}
}

// OverflowCase stalls a reader until its queue is full.
func OverflowCase() conformance.Case {
	return check.NewCase("stall/no-silent-gap", "a reader that stops gets every event, a notice, or the end of its stream", judge.LawGap, noSilentGap, feed.HasPublish, feed.HasLossless)
}

func noSilentGap(c *check.T) {
	t := newSession(c) // whose first flood the monitor judges too
	s := t.joinAmongBystanders("a")
	limit := t.Reach()
	blocked := t.flood(s, feed.StallTotal, limit)
	unread := t.Last - s.After
	published, needed := t.Last, t.unpromised+limit
	observed := t.drain(s)
	t.judgeBystanders(basic.WhenAnotherLags)
	if t.readers[s.Name] != nil && time.Since(t.Began) < t.Timing().Case/4 {
		t.floodAgain(s, observed.Dropped > 0)
	}
	t.partAll()
	switch {
	case observed.Policy == queuemodel.Evict:
		t.Note(basic.QueueNote, "ends the stream at %s unread events, counting those in socket buffers", t.bracketEviction(observed.Held, unread))
	case observed.Dropped > 0:
	case blocked:
		t.Note(basic.QueueNote, "holds up the publisher once %d events are unread, counting those in socket buffers", observed.Held)
	default:
		t.Note(basic.QueueNote, "not full at %d unread events", observed.Held)
		t.Unreached(published, needed, "all of %d unread events arrived, so no queue has overflowed; %s", observed.Held, basic.GoFurther)
	}
}

// floodAgain fills the buffers of a stream that has recovered once. Small events and bystanders matter only where the queue has a limit.
func (t *session) floodAgain(s *feed.Reader, limited bool) {
	small := t.Reach()
	if !limited {
		small = 0
		t.part(older, false)
		t.part(younger, false)
	}
	s.Monitor = nil // it has judged as many megabytes already
	t.flood(s, feed.StallTotal, small)
	t.drain(s)
	t.judgeBystanders(basic.WhenAnotherLags)
}

// bracketEviction doubles the unread events until the stream is ended. What arrived before the end is only a lower bound, since a server
// may discard the queue.
func (t *session) bracketEviction(survived, evicted int) string {
	for n := max(2*survived, 64); n < evicted && time.Since(t.Began) < t.Timing().Case/4; n *= 2 {
		var ended bool
		var held int
		trial := t.Case().Try(check.Run(inSteps(func(c *session) {
			s, large := c.joinAmongBystanders("a"), min(n, feed.StallTotal/t.Largest)
			c.flood(s, large*t.Largest, n-large)
			c.AddStep(repro.FeedPublish, "", evicted-n) // the socket buffers of a script may hold more
			observed := c.drain(s)
			c.judgeBystanders(basic.WhenAnotherLags)
			ended, held = observed.Policy == queuemodel.Evict, observed.Held
		})))
		switch {
		case trial.Verdict == conformance.Fail:
			t.AdoptShared(trial)
		case trial.Verdict != conformance.Pass:
			t.Note("a further overflow", "%s: %s", trial.Verdict, trial.Reason)
		case ended:
			evicted = n
		default:
			survived = max(survived, held)
		}
	}
	return fmt.Sprintf("%d to %d", survived, evicted)
}
