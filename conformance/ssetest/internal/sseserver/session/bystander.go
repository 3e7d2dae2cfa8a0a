package session

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A bystander is a healthy reader beside one that overflows, is refused or leaves. A server that changes its list of readers while it
// walks that list skips a neighbour, so one bystander joins before the other readers and one after them.
const (
	older   = "older"
	younger = "younger"
)

// hasRoom reports whether nothing is known against so many more streams.
func (t *session) hasRoom(streams int) bool { return t.HasRoom(len(t.readers) + streams) }

// joinAmongBystanders opens a stream between two others, as far as the server takes them.
func (t *session) joinAmongBystanders(name string) *feed.Reader {
	if t.hasRoom(3) {
		t.addBystander(older)
	}
	s := t.join(name)
	if s != nil && t.hasRoom(1) {
		t.addBystander(younger)
	}
	if s == nil || s.Until(0, s.Ended) {
		// At its limit, a server refuses the newest stream or ends an older one.
		t.judgeBystanders("when another subscriber is refused")
		t.partAll()
		s = t.join(name)
	}
	return s
}

// addBystander leaves the stream to the queue model alone: the monitor would parse the same megabytes once more.
func (t *session) addBystander(name string) {
	defer func(before bool) { t.Unmonitored = before }(t.Unmonitored)
	t.Unmonitored = true
	if t.readers[name] == nil {
		t.join(name)
	}
}

// reading returns the readers that do not stall.
func (t *session) reading() (all []*feed.Reader) {
	for _, name := range t.names() {
		if s := t.readers[name]; !s.Stalled {
			all = append(all, s)
		}
	}
	return all
}

// judgeBystanders has every reader catch up. when ends the headline of a failure that no simpler exchange has.
func (t *session) judgeBystanders(when string) {
	defer t.Circumstance(when)()
	for _, name := range t.names() {
		t.catchUp(name)
	}
}

// leaveTogether has so many new streams end at once, while events are being published to the readers that stay. It reports whether
// the server has let that situation come about.
func (t *session) leaveTogether(streams int, reset bool) (reached bool) {
	if !t.MayExhaust() || t.Memory().RefusesStreams.Load() {
		streams = min(streams, basic.SmallCrowdSize)
	}
	if t.HTTP().Subscribers > 0 {
		streams = min(streams, t.HTTP().Subscribers)
	}
	t.part(younger, false)
	t.addBystander(older)
	crowd := t.gather(streams)
	t.addBystander(younger)
	t.AddStep(repro.FeedDisperse, "", feed.InFlight)
	leaving := countServed(crowd)
	accepted := t.publishAround(func() {
		for i, s := range crowd {
			if reset || i%2 == 1 {
				s.Conn.Reset()
			}
			s.Close()
		}
	})
	t.Simpler = inSteps(publishersAlone)
	t.judgeBystanders("when other subscribers leave while events are published")
	t.Simpler = nil
	return leaving > 1 && accepted > 0 && len(t.readers) > 0
}

// countServed includes streams without an answer if the first has none, since some servers send the head with the first event.
func countServed(streams []*feed.Reader) (served int) {
	for _, s := range streams {
		if !s.Until(0, s.Ended) && s.Resp.Status < 300 && (s.Answered() || !streams[0].Answered()) {
			served++
		}
	}
	return served
}

// gather opens streams that no check reads. It stops at the first that the server turns away or keeps waiting.
func (t *session) gather(streams int) (crowd []*feed.Reader) {
	t.AddStep(repro.FeedGather, "", streams)
	for i := range streams {
		s := t.Request(fmt.Sprint("leaving-", i+1), "", "identity")
		crowd = append(crowd, s)
		s.Until(t.Timing().Quiet/60, s.Answered)
		if s.Resp.Status >= 300 || crowd[0].Answered() && !s.Until(t.Timing().Quiet, s.Answered) {
			break
		}
	}
	return crowd
}

// publishTogether forgets the ids so far, since no reader can resume across events that have no order.
func (t *session) publishTogether(meanwhile func()) (accepted int) {
	clear(t.seen)
	accepted = t.PublishTogether(meanwhile)
	t.unordered = t.Last
	return accepted
}

// publishAround publishes before, during and after an action, since a server notices a closed stream only at its second write.
func (t *session) publishAround(action func()) (accepted int) {
	defer t.ReleasePublishers()
	for _, meanwhile := range []func(){func() {}, action, func() {}} {
		accepted += t.publishTogether(meanwhile)
	}
	return accepted
}

const whenConcurrent = "that are published at the same time"

// publishersAlone is the control of leaveTogether.
func publishersAlone(t *session) {
	t.join("a")
	for range 20 {
		t.publishAround(func() {})
		t.judgeBystanders(whenConcurrent)
	}
}
