package feed

import (
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A server may keep its streams open, and send comments on them, when it has long stopped sending events. Only an event shows that it works.

// A Sign is what has shown in the probe that the server works, and so what can show it again.
type Sign int

// The signs.
const (
	NoSign         Sign = iota
	AnyEvent            // a new stream gets an event, if only a greeting
	OwnEvent            // events go on coming behind the opening of a stream
	PublishedEvent      // what Assay publishes arrives
)

// An Outage is a time in which events are awaited in vain. A new event on any stream ends it. It is safe for concurrent use.
type Outage struct {
	since, lastEvent atomic.Pointer[time.Time]
}

// Begin notes that an event has been due since some time, unless an earlier one still is.
func (o *Outage) Begin(since time.Time) { o.since.CompareAndSwap(nil, &since) }

// End notes that the server works.
func (o *Outage) End() {
	o.since.Store(nil)
	o.lastEvent.Store(new(time.Now()))
}

// HasSeenEvent reports whether the server has worked at any time since the probe has found its sign.
func (o *Outage) HasSeenEvent() bool { return o.lastEvent.Load() != nil }

// Lasted returns for how long the outage has gone on, if there is one.
func (o *Outage) Lasted() (d time.Duration, ongoing bool) {
	if since := o.since.Load(); since != nil {
		return time.Since(*since), true
	}
	return 0, false
}

// Outage returns that of the run.
func (s *Server) Outage() *Outage { return &s.Memory().outage }

// outageReplies is for how many reply deadlines Assay waits for a server to go on. By default these are 66 s: more than a limit that
// counts by the minute, and little enough for a run to end within 90 s.
const outageReplies = 33

// PatienceLeft returns for how much longer Assay waits for the end of an outage.
func (s *Server) PatienceLeft() time.Duration {
	lasted, _ := s.Outage().Lasted()
	return outageReplies*s.Profile().Timing().Reply - lasted
}

// NextEventWait is how long a server that works may take for its next event.
func (s *Server) NextEventWait() time.Duration { return s.EventWait() + 3*s.Known.Own.Interval }

// HasJustWorked reports whether an event has come so recently that waiting for the next would show no more.
func (s *Server) HasJustWorked() bool {
	_, ongoing := s.Outage().Lasted()
	last := s.Outage().lastEvent.Load()
	return !ongoing && last != nil && time.Since(*last) < s.Profile().Timing().Quiet+2*s.Known.Own.Interval
}

// A Condition is what a look at the server has shown.
type Condition int

// The conditions.
const (
	Works      Condition = iota
	Quiet                // it serves a stream, and takes what is published, but sends no event
	Refuses              // it refuses or ends the stream, or does not take what is published
	Throttles            // it refuses with 429
	Unanswered           // it leaves a request waiting
)

// Look opens a stream on a new feed, and waits for the sign that the server works. It returns what it has seen instead.
func (f *Feed) Look(within time.Duration) (c Condition, seen string) {
	deadline, reply := time.Now().Add(within), f.Profile().Timing().Reply
	s := f.Request("health", "", "identity")
	defer s.Close()
	if f.Known.Sign == OwnEvent {
		s.Until(f.Timing().Quiet, s.Answered)
		s.SkipOpening()
	}
	opening := len(s.Events)
	if f.Known.Sign == AnyEvent {
		opening = 0
	}
	works := func() bool { return s.Newest > 0 || s.showsSign(opening) }
	for wait := reply / 64; f.Context().Err() == nil; wait = min(2*wait, reply/2) {
		if f.Known.Sign == PublishedEvent {
			if o := f.Offer("", ""); !o.Accepted {
				return o.condition(), "a request to publish gets " + o.Answer
			}
		}
		switch {
		case s.Until(wait, works):
			f.Outage().End()
			return Works, ""
		case s.Resp.Status == http.StatusTooManyRequests:
			return Throttles, "a request for a stream gets " + s.Answer()
		case s.Resp.Status >= 300:
			return Refuses, "a request for a stream gets " + s.Answer()
		case s.Ended():
			return Refuses, "a new stream ends without one"
		case f.Known.HeadAtOnce && !s.Answered() && time.Since(s.Asked) > f.Timing().Reply:
			return Unanswered, "a request for a stream is not answered"
		case time.Now().After(deadline):
			return Quiet, "a new stream stays open, and gets none"
		}
	}
	return Unanswered, "the check was cut short"
}

// showsSign reports whether the events from an index on show that the server works.
func (s *Reader) showsSign(from int) bool {
	f, identity := s.Feed, s.Feed.Known.Own.Identity
	events := s.Events[min(from, len(s.Events)):]
	switch log := f.Memory().Log.Load(); {
	case f.Known.Sign == AnyEvent:
		return len(events) > 0
	case f.Known.Sign == PublishedEvent:
		// An event of an earlier look shows that a backlog is being sent. One at the start of a stream may be from a history.
		reply := f.Profile().Timing().Reply
		return slices.ContainsFunc(events, func(e *wire.Event) bool { return e.At.Sub(s.Asked) > reply && IsPublished(e) })
	case identity.ByID && log != nil:
		// A keep-alive may repeat the newest id, and a new session or process may issue known ids again.
		ids := map[string]bool{}
		return slices.ContainsFunc(events, func(e *wire.Event) bool {
			if !identity.IsOfFeed(e) {
				return false
			}
			ids[e.LastID] = true
			return !log.knowsID(e) || len(ids) > 1
		})
	}
	return slices.ContainsFunc(events, identity.IsOfFeed)
}

func (o Outcome) condition() Condition {
	switch {
	case o.Overdue:
		return Unanswered
	case o.Throttled:
		return Throttles
	}
	return Refuses
}

// MayBeALimit reports whether a condition is a refusal that the cases can judge, since they publish. A feed that makes its own events
// would leave every case unsupported.
func (s *Server) MayBeALimit(c Condition) bool {
	return s.Known.Sign == PublishedEvent && (c == Refuses || c == Throttles || s.Memory().RefusesStreams.Load() || s.Memory().Split.Load() != nil)
}

// PauseLeft returns for how much longer a case can wait for a feed to go on.
func (b *Budget) PauseLeft() time.Duration {
	return min(b.PatienceLeft(), b.Deadline()-2*b.Timing().Reply-time.Since(b.Began))
}
