package client

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// soon asks for a quick reconnect. It goes into the block of an event, since some libraries make an event of a block that has only a
// retry.
const soon = "retry: 20\n"

// ending is the setting that names how a stream has to end for the client to ask again: what the probe found.
const (
	ending       = "ending"
	endedCleanly = "end"
	endedByReset = "reset"
)

// The laws that a client breaks when it gives up after the end of a body, and after a reset.
const (
	lawEnded  = monitor.LawReconnects
	lawBroken = "SSE-WHATWG-026"
)

// over ends the stream in the way that makes this client reconnect, and returns when it began to. The stream must have had an event:
// before a reset it waits for that event, since a reset may discard what the client has not read.
func (s *source) over() time.Time {
	if s.c.Capabilities().Settings[ending] == endedByReset {
		s.until(func() bool { return s.total > s.settled })
		return s.request.reset()
	}
	return s.request.end()
}

// drop ends a stream that has had no event; see [source.over].
func (s *source) drop() {
	if s.c.Capabilities().Settings[ending] == endedByReset {
		s.pause()
		s.request.reset()
		return
	}
	s.request.end()
}

// runOut ends the stream of a client that does not come back, and collects the expected number of events and any that follow.
func (s *source) runOut(expected int) {
	s.request.end()
	if s.until(func() bool { return len(s.events) >= expected }) && s.state != sseclient.Closed {
		start := time.Now()
		s.collect(1, s.c.Timing().Reply)
		s.c.Watched(time.Since(start))
	}
}

// came waits for the next request after an end and returns whether it came. It is not answered yet.
func (s *source) came() bool {
	r := s.c.next(s.path, s.c.patience())
	if r != nil {
		s.take(r)
		s.watchForOverlap()
	}
	return r != nil
}

// watchForOverlap leaves a reconnection unanswered for a moment. A client that has started two timers for one end, such as one for the
// error and one for the close, then sends a second request.
func (s *source) watchForOverlap() {
	if s.followed == nil || s.c.isExperiment || !s.request.open() {
		return
	}
	further := s.c.nextWithin(s.c.Timing().Quiet/3, s.path)
	switch {
	case further == nil:
	case s.request.closesWithin(s.c.Timing().Reply / 2):
		s.take(further) // the client has replaced its request
	case further.open():
		s.followed.Overlaps(s.request.watched, traffic.Request{Method: further.method, At: further.at}, time.Now())
	}
}

// again waits for the client to reconnect after the end of a stream. The probe has seen it do so. If it has closed for good this time,
// what this case sent is the cause, and the case reports it. If it is only silent it may be waiting longer, and the case is blocked.
func (s *source) again() *clientRequest {
	if !s.came() {
		s.collect(0, 0)
		if s.state == sseclient.Closed {
			law := lawEnded
			if s.c.Capabilities().Settings[ending] == endedByReset {
				law = lawBroken
			}
			s.gaveUp(conformance.Break{
				Law: law, Reason: "the client asks again whatever the stream held", Expected: "a further request", Seen: "none; the client is " + s.condition(),
			})
		}
		s.c.Blocked("sse/client/reconnect/after-the-end", "no further request came; the client is %s", s.condition())
	}
	return s.request
}

// asksAgain requires a further request.
func (s *source) asksAgain(law, reason string) *clientRequest {
	if !s.came() {
		s.collect(0, 0)
		s.gaveUp(conformance.Break{
			Law: law, Reason: reason, Expected: "a further request",
			Seen: fmt.Sprintf("none within %v; the client is %s", s.c.patience(), s.condition()), Timed: true,
		})
	}
	return s.request
}

// watch reports whether a further request comes. It waits one window for a client that says that it is closed. For any other it waits
// until a quick reconnect would have come.
func (s *source) watch() bool {
	start := time.Now()
	for range 3 {
		s.collect(maxUnseen, s.c.Timing().Quiet)
		if s.c.lacks(again) {
			// Only events can still come, and the wait for them ends with the client.
			s.collect(1, s.c.Timing().Reply)
			if s.state == sseclient.Closed || s.failure != "" || len(s.events) > 0 {
				break
			}
			continue
		}
		if r := s.c.next(s.path, time.Millisecond); r != nil {
			s.take(r)
			return true
		}
		if s.state == sseclient.Closed {
			break
		}
	}
	s.c.Watched(time.Since(start))
	return false
}

// asksNoMore requires that no further request comes after an answer that ends the client, or after it was closed.
func (s *source) asksNoMore(law, reason string) {
	answered := s.request
	if !s.watch() {
		return
	}
	b := conformance.Break{Law: law, Reason: reason, Expected: "no further request", Seen: "a further request"}
	if s.state == sseclient.Closed {
		b.Seen += " of a client that says that it is closed"
	}
	b.Symptom = afterClose(conformance.SymptomUnexpected, "Reconnects")
	if answered.status != "" {
		b.Symptom = s.notRefused(answered)
	}
	s.c.Stopped(b)
}

// maxUnseen is more events than any case sends, so that a collect waits its whole time.
const maxUnseen = 1 << 30

// lastEventID requires a request to carry an id; empty: no such header, or an empty one.
func (s *source) lastEventID(r *clientRequest, law, reason, want string) {
	s.c.Step()
	got, ok := r.get("Last-Event-ID")
	if got == want {
		return
	}
	seen := "no Last-Event-ID"
	if ok {
		seen = fmt.Sprintf("Last-Event-ID: %q", got)
	}
	b := conformance.Break{Law: law, Reason: reason, Expected: monitor.ShowID(want), Seen: seen}
	b.Symptom = s.c.onID.of(monitor.WrongID(want, got), s.c.tryPlainID())
	stream := s.lastStream("id")
	if len(s.requests) == 1 && want != "" {
		b.Symptom.Headline = "Does not send the id that it was started with as Last-Event-ID"
		stream = []string{"id: " + want + "\ndata: 1\n\n"}
	}
	search{c: s.c, field: "id", header: true}.report(b, stream)
}

// early is how much sooner than told a timer may fire before that counts: clocks are coarse.
const early = 50 * time.Millisecond

// notBefore requires that a request came no sooner than a delay behind the end of the stream before it, give or take early.
func (s *source) notBefore(r *clientRequest, end time.Time, delay time.Duration, law, reason string) {
	if waited := r.at.Sub(end); waited < delay-early {
		search{c: s.c, field: "retry"}.report(conformance.Break{
			Law: law, Reason: reason, Expected: fmt.Sprintf("no request within %v", delay), Seen: fmt.Sprintf("one after %v", waited.Round(time.Millisecond)),
			Symptom: s.c.onRetry,
		}, s.lastStream("retry"))
	}
}
