package sseserver

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
)

// A bystander is a healthy reader beside one that overflows, is refused or leaves. A server that changes its list of readers while it
// walks that list skips a neighbour, so one bystander joins before the other readers and one after them.
const (
	older   = "older"
	younger = "younger"
)

const whenAnotherLags = "when another subscriber falls behind"

// hasRoom reports whether nothing is known against so many more streams.
func (h *history) hasRoom(streams int) bool {
	limit := h.HTTP().Subscribers
	return h.has(hasFanOut) && (limit == 0 || len(h.readers)+streams <= limit)
}

// joinAmongBystanders opens a stream between two others, as far as the server takes them.
func (h *history) joinAmongBystanders(name string) *subscriber {
	if h.hasRoom(3) {
		h.addBystander(older)
	}
	s := h.join(name)
	if s != nil && h.hasRoom(1) {
		h.addBystander(younger)
	}
	if s == nil || s.until(0, s.ended) {
		// At its limit, a server refuses the newest stream or ends an older one.
		h.judgeBystanders("when another subscriber is refused")
		h.partAll()
		s = h.join(name)
	}
	return s
}

// addBystander leaves the stream to the queue model alone: the monitor would parse the same megabytes once more.
func (h *history) addBystander(name string) {
	defer func(before bool) { h.unmonitored = before }(h.unmonitored)
	h.unmonitored = true
	if h.readers[name] == nil {
		h.join(name)
	}
}

// reading returns the readers that do not stall.
func (h *history) reading() (all []*subscriber) {
	for _, name := range h.names() {
		if s := h.readers[name]; !s.stalled {
			all = append(all, s)
		}
	}
	return all
}

// keepUp slows a flood down to the pace of the bystanders, which would show nothing if they were evicted too.
func keepUp(bystanders []*subscriber) {
	const mostBehind, mostWaits = 16, 3
	for _, s := range bystanders {
		var wait time.Duration
		if s.lagged < mostWaits {
			wait = s.h.Timing().Quiet / 30
		}
		if !s.reaches(s.h.last-mostBehind, wait) {
			s.lagged++
		}
	}
}

// judgeBystanders has every reader catch up. when ends the headline of a failure that no simpler exchange has.
func (h *history) judgeBystanders(when string) {
	defer h.circumstance(when)()
	for _, name := range h.names() {
		h.catchUp(name)
	}
}

// circumstance is like setting when, for a check that several cases share: a failure takes the headline that the run has for its kind.
func (h *history) circumstance(when string) (restore func()) {
	whenBefore, sharedBefore := h.when, h.sharedCheck
	h.when, h.sharedCheck = when, true
	return func() { h.when, h.sharedCheck = whenBefore, sharedBefore }
}

// droppedWhenFull also explains what a bystander lacks, since a flood can fill a short queue of any reader.
var droppedWhenFull = eventdiff.When(eventdiff.Lost(), whenItLags)

// inFlight is how many requests to publish are sent at once. Python's http.server has a backlog of five connections.
const inFlight = 4

// publishTogether has several events in flight while it calls meanwhile, and returns how many were accepted. They have no order among
// each other, so that no reader can resume across them.
func (h *history) publishTogether(meanwhile func()) (accepted int) {
	first := h.last + 1
	var texts []string
	for range inFlight {
		h.advance()
		h.concurrent[h.last] = first
		texts = append(texts, h.encode(h.token(h.last)))
	}
	h.unordered = h.last
	clear(h.seen)
	for i, taken := range h.source.offerTogether(texts, meanwhile) {
		if taken {
			accepted++
		} else {
			h.refused[first+i] = true
		}
	}
	return accepted
}

// Streams that leave at once.
const (
	crowdSize      = 20
	smallCrowdSize = 3
)

// leaveTogether has so many new streams end at once, while events are being published to the readers that stay. It reports whether
// the server has let that situation come about.
func (h *history) leaveTogether(streams int, reset bool) (reached bool) {
	if !h.mayExhaust() || h.memory().refusesStreams.Load() {
		streams = min(streams, smallCrowdSize)
	}
	if h.HTTP().Subscribers > 0 {
		streams = min(streams, h.HTTP().Subscribers)
	}
	h.part(younger, false)
	h.addBystander(older)
	crowd := h.gather(streams)
	h.addBystander(younger)
	h.record(repro.FeedDisperse, "", inFlight)
	leaving := countServed(crowd)
	accepted := h.publishAround(func() {
		for i, s := range crowd {
			if reset || i%2 == 1 {
				s.Conn.Reset()
			}
			s.Close()
		}
	})
	h.simpler = inSteps(publishersAlone)
	h.judgeBystanders("when other subscribers leave while events are published")
	h.simpler = nil
	return leaving > 1 && accepted > 0 && len(h.readers) > 0
}

// countServed includes streams without an answer if the first has none, since some servers send the head with the first event.
func countServed(streams []*subscriber) (served int) {
	for _, s := range streams {
		if !s.until(0, s.ended) && s.Resp.Status < 300 && (s.answered() || !streams[0].answered()) {
			served++
		}
	}
	return served
}

// gather opens streams that no check reads. It stops at the first that the server turns away or keeps waiting.
func (h *history) gather(streams int) (crowd []*subscriber) {
	h.record(repro.FeedGather, "", streams)
	for i := range streams {
		s := h.open(fmt.Sprint("leaving-", i+1), "", "identity")
		crowd = append(crowd, s)
		s.until(h.Timing().Quiet/60, s.answered)
		if s.Resp.Status >= 300 || crowd[0].answered() && !s.until(h.Timing().Quiet, s.answered) {
			break
		}
	}
	return crowd
}

// publishAround publishes before, during and after an action, since a server notices a closed stream only at its second write.
func (h *history) publishAround(action func()) (accepted int) {
	defer h.source.release()
	for _, meanwhile := range []func(){func() {}, action, func() {}} {
		accepted += h.publishTogether(meanwhile)
	}
	return accepted
}

const whenConcurrent = "that are published at the same time"

// publishersAlone is the control of leaveTogether.
func publishersAlone(h *history) {
	h.join("a")
	for range 20 {
		h.publishAround(func() {})
		h.judgeBystanders(whenConcurrent)
	}
}

// arrived adds event n to what the stream has brought, in the order of numbers among events that have no order.
func (s *subscriber) arrived(n int) {
	at, group := len(s.got), s.h.concurrent[n]
	for at > 0 && s.got[at-1] > n && (group > 0 && s.h.concurrent[s.got[at-1]] == group || !s.h.orderIsJudged()) {
		at--
	}
	s.got = slices.Insert(s.got, at, n)
}

// mayFollow reports whether event n was published together with the newest of the stream, and has not come yet.
func (s *subscriber) mayFollow(n int) bool {
	group := s.h.concurrent[n]
	return group > 0 && group == s.h.concurrent[s.newest] && s.events[n] == nil
}
