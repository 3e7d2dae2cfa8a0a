package sseserver

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
)

const (
	noSkipping = "a stream that stays open skips no event without notice"
	whenItLags = "without notice when a subscriber falls behind"
	goFurther  = "http.limits.events and deadlines.case in a profile let Assay go further"
)

// queued has the queue model judge what a reader has got of the events up to last.
func (s *subscriber) queued(last int) (queuemodel.Observed, *partlaw.Violation) {
	queues := queuemodel.New(queuemodel.Contract{InFlight: queuemodel.Unbounded})
	reader, _ := queues.Subscribe() // the contract has no limit
	for n := s.after + 1; n <= last; n++ {
		if !s.isExcused(n) {
			queues.Publish(strconv.Itoa(n))
		}
	}
	_, got := s.compare()
	for _, n := range slices.DeleteFunc(got, func(n int) bool { return n > last }) {
		if v := reader.Receive(strconv.Itoa(n)); v != nil {
			return reader.Observed, v
		}
	}
	var v *partlaw.Violation
	switch {
	case s.newest > last:
		v = reader.Empty()
	case s.ended() && last > s.after:
		v = reader.End()
	}
	return reader.Observed, v
}

// flood stalls a reader, fills its socket buffers with large events, and publishes small ones, which can only go into the server's queue.
// It reports whether the publisher had to wait.
func (h *history) flood(s *subscriber, octets, small int) (blocked bool) {
	before := h.last
	h.record(repro.FeedStall, s.Name, 0)
	others := slices.DeleteFunc(h.reading(), func(other *subscriber) bool { return other == s })
	blocked = !s.stall(nil, octets, others...)
	h.trace.add(repro.FeedStep{Do: repro.FeedPublish, N: h.last - before, Size: h.largest})
	h.unpromised = h.last
	for i := 0; i < small && !blocked && h.timeLeft() > 0; i++ {
		o := h.offer("", "")
		blocked = o.overdue
		if !o.accepted {
			break
		}
		keepUp(others)
	}
	h.record(repro.FeedPublish, "", h.last-h.unpromised)
	return blocked
}

// drain has a flooded reader read on, and judges it.
func (h *history) drain(s *subscriber) queuemodel.Observed {
	last := h.last
	h.record(repro.FeedRead, s.Name, 0)
	h.claim(repro.FeedNotice, s.Name, 0)
	s.release()
	s.reaches(last, h.Timing().Quiet)
	live := s.sync() || !s.ended() && h.noticeOn(s) == nil && s.goesOn()
	observed, violation := s.queued(last)
	want, got := s.compare()
	switch {
	case violation != nil:
		h.claim(repro.FeedExact, s.Name, 0)
		h.undelivered(conformance.Break{Law: lawDelivery, Reason: inOrder, Expected: traffic.Spans(want), Seen: traffic.Spans(got), Symptom: s.difference(want, got)})
	case observed.Dropped > 0 && live:
		h.noteDrops(s, observed)
		if notice := h.awaitNotice(s); notice == nil && !s.ended() {
			h.when = whenItLags
			h.undelivered(conformance.Break{Law: lawGap, Reason: noSkipping, Expected: traffic.Spans(want), Seen: traffic.Spans(got), Symptom: eventdiff.Lost()})
		} else if notice != nil && !h.isNamedNotice(notice) {
			h.Chose(lawGap, "events were dropped, and another event may be the notice", fmt.Sprintf("%q", notice.Raw))
		}
	case !live && !s.ended() && h.noticeOn(s) != nil && h.isNamedNotice(h.noticeOn(s)):
		observed.Policy = queuemodel.Evict
		h.part(s.Name, false)
		return observed
	case !live && !s.ended():
		h.when = "after a subscriber has fallen behind"
		s.verify(lawGap, noSkipping)
		h.when = ""
	}
	h.keep(s)
	if observed.Policy == queuemodel.Evict || observed.Dropped > 0 {
		h.reached(s.Name, "full queue")
	}
	return observed
}

const queueNote = "subscriber queue"

func (h *history) noteDrops(s *subscriber, o queuemodel.Observed) {
	const manyGaps = 4
	gaps := 0
	for i := 1; i < len(s.got); i++ {
		if s.got[i] > s.got[i-1]+1 {
			gaps++
		}
	}
	switch {
	case gaps >= manyGaps:
		h.Note(queueNote, "drops events while a reader is behind: %d in %d places", o.Dropped, gaps)
	case o.Policy == queuemodel.DropOldest:
		h.Note(queueNote, "drops older events when it is full, and kept the newest %d", o.AfterGap)
	default:
		h.Note(queueNote, "drops new events once %d are unread, counting those in socket buffers", o.Held)
	}
}

func overflowCase() conformance.Case {
	return newCase("stall/no-silent-gap", "a reader that stops gets every event, a notice, or the end of its stream", lawGap, noSilentGap, hasPublish, hasLossless)
}

func noSilentGap(h *history) {
	h.keepSteps()
	s := h.joinAmongBystanders("a")
	limit := h.reach()
	blocked := h.flood(s, stallTotal, limit)
	unread := h.last - s.after
	published, needed := h.last, h.unpromised+limit
	observed := h.drain(s)
	h.judgeBystanders(whenAnotherLags)
	if h.readers[s.Name] != nil && time.Since(h.began) < h.Timing().Case/4 {
		h.floodAgain(s, observed.Dropped > 0)
	}
	h.partAll()
	switch {
	case observed.Policy == queuemodel.Evict:
		h.Note(queueNote, "ends the stream at %s unread events, counting those in socket buffers", h.bracketEviction(observed.Held, unread))
	case observed.Dropped > 0:
	case blocked:
		h.Note(queueNote, "holds up the publisher once %d events are unread, counting those in socket buffers", observed.Held)
	default:
		h.Note(queueNote, "not full at %d unread events", observed.Held)
		h.unreached(published, needed, "all of %d unread events arrived, so no queue has overflowed; %s", observed.Held, goFurther)
	}
}

// floodAgain fills the buffers of a stream that has recovered once. Small events and bystanders matter only where the queue has a limit.
func (h *history) floodAgain(s *subscriber, limited bool) {
	small := h.reach()
	if !limited {
		small = 0
		h.part(older, false)
		h.part(younger, false)
	}
	s.Monitor = nil // it has judged as many megabytes already
	h.flood(s, stallTotal, small)
	h.drain(s)
	h.judgeBystanders(whenAnotherLags)
}

// bracketEviction doubles the unread events until the stream is ended. What arrived before the end is only a lower bound, since a server
// may discard the queue.
func (h *history) bracketEviction(survived, evicted int) string {
	for n := max(2*survived, 64); n < evicted && time.Since(h.began) < h.Timing().Case/4; n *= 2 {
		var ended bool
		var held int
		trial := h.T.T.Try(monitored(inSteps(func(c *history) {
			c.isControl = true
			s, large := c.joinAmongBystanders("a"), min(n, stallTotal/h.largest)
			c.flood(s, large*h.largest, n-large)
			c.record(repro.FeedPublish, "", evicted-n) // the socket buffers of a script may hold more
			observed := c.drain(s)
			c.judgeBystanders(whenAnotherLags)
			ended, held = observed.Policy == queuemodel.Evict, observed.Held
		})))
		switch {
		case trial.Verdict == conformance.Fail:
			h.adoptShared(trial)
		case trial.Verdict != conformance.Pass:
			h.Note("a further overflow", "%s: %s", trial.Verdict, trial.Reason)
		case ended:
			evicted = n
		default:
			survived = max(survived, held)
		}
	}
	return fmt.Sprintf("%d to %d", survived, evicted)
}
