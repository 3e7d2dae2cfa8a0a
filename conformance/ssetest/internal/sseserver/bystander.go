package sseserver

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A bystander is a healthy reader beside one that overflows, is refused or leaves. A server that changes its list of readers while it
// walks that list skips a neighbour, so one bystander joins before the other readers and one after them.
const (
	older   = "older"
	younger = "younger"
)

const whenAnotherLags = "when another subscriber falls behind"

// hasRoom reports whether nothing is known against so many more streams.
func (f *feed) hasRoom(streams int) bool {
	limit := f.HTTP().Subscribers
	return f.has(hasFanOut) && (limit == 0 || len(f.readers)+streams <= limit)
}

// joinAmongBystanders opens a stream between two others, as far as the server takes them.
func (f *feed) joinAmongBystanders(name string) *subscriber {
	if f.hasRoom(3) {
		f.addBystander(older)
	}
	s := f.join(name)
	if s != nil && f.hasRoom(1) {
		f.addBystander(younger)
	}
	if s == nil || s.until(0, s.ended) {
		// At its limit, a server refuses the newest stream or ends an older one.
		f.judgeBystanders("when another subscriber is refused")
		f.partAll()
		s = f.join(name)
	}
	return s
}

// addBystander leaves the stream to the queue model alone: the monitor would parse the same megabytes once more.
func (f *feed) addBystander(name string) {
	defer func(before bool) { f.unmonitored = before }(f.unmonitored)
	f.unmonitored = true
	if f.readers[name] == nil {
		f.join(name)
	}
}

// reading returns the readers that do not stall.
func (f *feed) reading() (all []*subscriber) {
	for _, name := range f.names() {
		if s := f.readers[name]; !s.stalled {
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
func (f *feed) judgeBystanders(when string) {
	defer f.circumstance(when)()
	for _, name := range f.names() {
		f.catchUp(name)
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
func (f *feed) publishTogether(p *wire.Publishers, meanwhile func()) (accepted int) {
	first := f.last + 1
	var texts []string
	for range inFlight {
		f.advance()
		f.concurrent[f.last] = first
		texts = append(texts, f.encode(f.token(f.last)))
	}
	f.unordered = f.last
	clear(f.seen)
	for i, status := range p.Offer(texts, meanwhile) {
		if f.HTTP().Publish.Worked(status) {
			accepted++
		} else {
			f.refused[first+i] = true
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
func (f *feed) leaveTogether(streams int, reset bool) (reached bool) {
	if !f.mayExhaust() || f.memory().refusesStreams.Load() {
		streams = min(streams, smallCrowdSize)
	}
	if f.HTTP().Subscribers > 0 {
		streams = min(streams, f.HTTP().Subscribers)
	}
	f.part(younger, false)
	f.addBystander(older)
	crowd := f.gather(streams)
	f.addBystander(younger)
	f.record(repro.FeedDisperse, "", inFlight)
	leaving := countServed(crowd)
	accepted := f.publishAround(func() {
		for i, s := range crowd {
			if reset || i%2 == 1 {
				s.Conn.Reset()
			}
			s.Close()
		}
	})
	f.simpler = onFeed(publishersAlone)
	f.judgeBystanders("when other subscribers leave while events are published")
	f.simpler = nil
	return leaving > 1 && accepted > 0 && len(f.readers) > 0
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
func (f *feed) gather(streams int) (crowd []*subscriber) {
	f.record(repro.FeedGather, "", streams)
	for i := range streams {
		s := f.open(fmt.Sprint("leaving-", i+1), "", "identity")
		crowd = append(crowd, s)
		s.until(f.Timing().Quiet/60, s.answered)
		if s.Resp.Status >= 300 || crowd[0].answered() && !s.until(f.Timing().Quiet, s.answered) {
			break
		}
	}
	return crowd
}

// publishAround publishes before, during and after an action, since a server notices a closed stream only at its second write.
func (f *feed) publishAround(action func()) (accepted int) {
	p := &wire.Publishers{Session: f.session}
	defer p.Close()
	for _, meanwhile := range []func(){func() {}, action, func() {}} {
		accepted += f.publishTogether(p, meanwhile)
	}
	return accepted
}

const whenConcurrent = "that are published at the same time"

// publishersAlone is the control of leaveTogether.
func publishersAlone(f *feed) {
	f.join("a")
	for range 20 {
		f.publishAround(func() {})
		f.judgeBystanders(whenConcurrent)
	}
}

// arrived adds event n to what the stream has brought, in the order of numbers among events that were published together.
func (s *subscriber) arrived(n int) {
	at, group := len(s.got), s.h.concurrent[n]
	for group > 0 && at > 0 && s.got[at-1] > n && s.h.concurrent[s.got[at-1]] == group {
		at--
	}
	s.got = slices.Insert(s.got, at, n)
}

// mayFollow reports whether event n was published together with the newest of the stream, and has not come yet.
func (s *subscriber) mayFollow(n int) bool {
	group := s.h.concurrent[n]
	return group > 0 && group == s.h.concurrent[s.newest] && s.events[n] == nil
}
