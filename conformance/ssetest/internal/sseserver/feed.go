package sseserver

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A feed is a history with named readers, which keeps its steps for a script.
type feed struct {
	*history
	trace   *trace
	readers map[string]*subscriber
	seen    map[int]*wire.Event // the events whose ids are known
	routine []string            // the types of other events that come where there is no gap

	lateHead    bool // the latest stream was answered only with its first event
	getsHistory bool // a new stream has brought earlier events

	resumedAt map[string]cursor // by reader, its latest Last-Event-ID
	counts    map[string]int
	points    []string // of coverage

	unordered  int // the last event that was published together with others
	restarted  int // the last event before the latest restart
	unpromised int // the last event that a restart or large events may have pushed out of the replay buffer
}

func newFeed(h *history) *feed {
	h.feed = &feed{history: h, trace: &trace{users: []*wire.Session{h.session}}, readers: map[string]*subscriber{}, seen: map[int]*wire.Event{}}
	h.feed.resumedAt, h.feed.counts = map[string]cursor{}, map[string]int{}
	h.Heavy = true
	return h.feed
}

// onFeed makes a case of steps.
func onFeed(run func(*feed)) func(*history) {
	return func(h *history) {
		h.unmonitored = true
		run(newFeed(h))
	}
}

// A memory is what the cases of one run have learnt of the target.
type memory struct {
	symptoms      sync.Map               // by key, the first of events that did not arrive as published
	split         atomic.Pointer[string] // what has shown that workers do not share their events
	plainResume   atomic.Pointer[conformance.Verdict]
	ring          atomic.Pointer[ringSize]
	longerIDsHeld atomic.Bool
	textualIDs    atomic.Pointer[textualIDs]

	refusesStreams atomic.Bool // it has done so with none open
	storesEvents   atomic.Bool // across a restart

	published, publishedAtRestart atomic.Int64
	ages                          ages
	failedAt                      atomic.Int64           // the age at which the running case has met a failure of age
	grown                         atomic.Pointer[string] // how far
	passedRound                   atomic.Bool
}

type memoryKey struct{}

func (h *history) memory() *memory { return casecontext.Shared[memory](h.Context(), memoryKey{}) }

func (h *history) cites(law string) bool {
	return slices.Contains(casecontext.From(h.Context()).Laws, law)
}

// timeLeft is how long the case may go on publishing, so that it can still judge the outcome.
func (h *history) timeLeft() time.Duration {
	return min(h.Deadline(), 2*h.Timing().Case)*3/4 - time.Since(h.began)
}

// unreached ends a case that has taken so many of its steps without reaching its situation. If a repeat with longer deadlines may take them
// all, it asks for one: a busy machine must not hide a fault.
func (h *history) unreached(steps, all int, format string, args ...any) {
	if h.timeLeft() < 0 && steps < all && 3*steps > all && h.Timing().Case < 2*h.Profile().Timing().Case {
		h.OutOfTime(format, args...)
	}
	h.Unsupported(format, args...)
}

func (s *subscriber) answered() bool { return s.Resp.Status != 0 }

// join opens a live stream. It returns nil if the server refuses one beside those that are open, as it may.
func (f *feed) join(name string) *subscriber {
	s := f.open(name, "", "identity")
	s.until(f.Timing().Quiet/10, s.answered)
	crowded := len(f.readers) > 0
	if crowded && s.Resp.Status >= 400 || !s.sync() {
		s.Close()
		switch {
		case crowded:
			return nil
		case s.busy() || f.memory().refusesStreams.Load():
			f.Unsupported("the server takes no further stream for now: %s", s)
		}
		f.Inconclusive("no published event arrived on the new stream %s: %s", name, s)
	}
	f.getsHistory = f.getsHistory || len(s.Events) > 100
	for _, e := range s.Events {
		if !f.isPublished(e) && !f.isNamedNotice(e) && !slices.Contains(f.routine, e.Kind()) {
			f.routine = append(f.routine, e.Kind())
		}
	}
	f.record(repro.FeedSubscribe, name, 0)
	f.keep(s)
	return s
}

// keep notes the ids that a reader has seen. It is owed the events from now on, unless its stream has ended.
func (f *feed) keep(s *subscriber) {
	s.settle()
	for n, e := range s.events {
		if f.seen[n] == nil && e.LastID != "" && !f.refused[n] && n > f.unordered {
			f.seen[n] = e
		}
	}
	f.readers[s.Name] = s
	if s.ended() {
		f.part(s.Name, false)
	}
}

// burst publishes small events, and reports whether there was time for all.
func (f *feed) burst(count int) bool {
	n := 0
	for ; n < count && (n < 16 || f.timeLeft() > 0); n++ {
		f.publish(1)
	}
	f.record(repro.FeedPublish, "", n)
	return n >= count
}

// catchUp has a reader read all that it is owed. The server may have ended its stream.
func (f *feed) catchUp(name string) {
	s := f.readers[name]
	if s == nil {
		return
	}
	s.release()
	f.record(repro.FeedRead, name, 0)
	f.claim(repro.FeedExact, name, 0)
	s.reaches(f.last, f.Timing().Quiet)
	live := s.sync()
	if want, got := s.compare(); !slices.Equal(want, got) || !live && !s.ended() {
		if _, violation := s.queued(f.last); violation != nil || f.awaitNotice(s) == nil {
			s.verify(lawDelivery, inOrder)
		}
	}
	f.keep(s)
}

// part ends a reader's stream.
func (f *feed) part(name string, reset bool) {
	switch {
	case f.readers[name] == nil:
		return
	case reset:
		f.record(repro.FeedReset, name, 0)
	default:
		f.record(repro.FeedLeave, name, 0)
	}
	f.drop(name, reset)
}

// drop is part without a step in the script. It frees the reader's events: a long session replays many times more than it publishes.
func (f *feed) drop(name string, reset bool) {
	s := f.readers[name]
	if reset {
		s.Conn.Reset()
	}
	s.Close()
	if f.unmonitored {
		s.Events, s.Next, s.events, s.cutAfter = nil, 0, nil, nil
	}
	delete(f.readers, name)
}

func (f *feed) partAll() {
	for _, name := range f.names() {
		f.part(name, false)
	}
}

func (f *feed) names() []string { return slices.Sorted(maps.Keys(f.readers)) }

// witness publishes events to one reader, so that their ids are known. It reports whether there was time for all.
func (f *feed) witness(count int) bool {
	f.join("a")
	all := f.burst(count)
	f.catchUp("a")
	f.part("a", false)
	return all
}

func (f *feed) idle(d time.Duration) {
	f.record(repro.FeedIdle, "", int(d.Milliseconds()))
	f.Sleep(d)
}

func (h *history) canRestart() bool { return casecontext.From(h.Context()).Target.Kill != nil }

// NoteNoRestart is the key of the note on a case that has left out a restart of the server.
const NoteNoRestart = "no restart"

const restartNeedsStart = "Assay restarts only a server that it has started: pass --start"

const skippedRestart = "a restart. If the finding needs a restart, stop the server, and let --start run it"

func (h *history) restartTarget() {
	// A restart would hide that the target has died.
	alive(h.T)
	target := casecontext.From(h.Context()).Target
	target.Kill()
	h.memory().publishedAtRestart.Store(h.memory().published.Load())
	// The end of the case must not leave the target dead.
	if err := target.Revive(context.WithoutCancel(h.Context())); err != nil {
		h.Inconclusive("the target did not start again: %v", err)
	}
}

func (f *feed) restart() {
	f.partAll()
	f.restartTarget()
	f.restarted, f.unpromised = f.last, f.last
	f.record(repro.FeedRestart, "", 0)
	if f.HTTP().Open.Given() {
		if answer, accepted := f.offer("", ""); !accepted {
			f.Unsupported("a session does not outlast a restart: %s", answer.Answer())
		}
		f.record(repro.FeedPublish, "", 1)
	}
}

// isPublished reports whether an event holds a text of any case.
func (f *feed) isPublished(e *wire.Event) bool { return publishedText.MatchString(e.Data()) }

var publishedText = regexp.MustCompile(marker + `[\w-]+-n\d+x`)

func (f *feed) isNamedNotice(e *wire.Event) bool {
	name := f.HTTP().Gap.Event
	return name != "" && (e.Kind() == name || slices.Contains(e.EventLines, name))
}

func (f *feed) promisesNotice() bool { return f.HTTP().Gap != wire.Gap{} }

// noticeOn returns an event that may announce a gap in what a reader is owed. Only where the profile says how gaps are announced is it
// known that an event which every stream gets does not.
func (f *feed) noticeOn(s *subscriber) (notice *wire.Event) {
	for _, e := range s.Events[slices.Index(s.Events, s.events[s.after])+1:] {
		switch {
		case f.isNamedNotice(e):
			return e
		case f.isPublished(e) || keepAlive.MatchString(e.Kind()):
		case !slices.Contains(f.routine, e.Kind()), notice == nil && !f.promisesNotice():
			notice = e
		}
	}
	return notice
}

// awaitNotice allows for a notice or a close that follows the events.
func (f *feed) awaitNotice(s *subscriber) *wire.Event {
	s.until(f.Timing().Quiet, func() bool { return f.noticeOn(s) != nil })
	return f.noticeOn(s)
}
