package sseserver

import (
	"maps"
	"regexp"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// inSteps makes a case of named readers, whose steps are kept for a script.
func inSteps(run func(*history)) func(*history) {
	return func(h *history) {
		h.unmonitored = true
		h.keepSteps()
		run(h)
	}
}

// keepSteps begins a new script.
func (h *history) keepSteps() { h.trace, h.Heavy = &trace{users: []*wire.Session{h.session}}, true }

func (h *history) cites(law string) bool {
	return slices.Contains(casecontext.CaseOf(h.Context()).Laws, law)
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
func (h *history) join(name string) *subscriber {
	s := h.open(name, "", "identity")
	s.until(h.Timing().Quiet/10, s.answered)
	crowded := len(h.readers) > 0
	if crowded && s.Resp.Status >= 400 || !s.sync() {
		s.Close()
		switch {
		case crowded:
			return nil
		case s.busy() || h.memory().refusesStreams.Load():
			h.Unsupported("the server takes no further stream for now: %s", s)
		}
		h.Inconclusive("no published event arrived on the new stream %s: %s", name, s)
	}
	h.getsHistory = h.getsHistory || len(s.Events) > 100
	for _, e := range s.Events {
		if !h.isPublished(e) && !h.isNamedNotice(e) && !slices.Contains(h.routine, e.Kind()) {
			h.routine = append(h.routine, e.Kind())
		}
	}
	h.record(repro.FeedSubscribe, name, 0)
	h.keep(s)
	return s
}

// keep notes the ids that a reader has seen. It is owed the events from now on, unless its stream has ended.
func (h *history) keep(s *subscriber) {
	s.settle()
	for n, e := range s.resumePoints() {
		if h.seen[n] == nil && e.LastID != "" && !h.refused[n] && n > h.unordered {
			h.seen[n] = e
		}
	}
	h.readers[s.Name] = s
	if s.ended() {
		h.part(s.Name, false)
	}
}

// burst publishes small events, and reports whether there was time for all.
func (h *history) burst(count int) bool {
	n := 0
	for ; n < count && (n < 16 || h.timeLeft() > 0); n++ {
		h.publish(1)
	}
	h.record(repro.FeedPublish, "", n)
	return n >= count
}

// catchUp has a reader read all that it is owed. The server may have ended its stream.
func (h *history) catchUp(name string) {
	s := h.readers[name]
	if s == nil {
		return
	}
	s.release()
	h.record(repro.FeedRead, name, 0)
	h.claim(repro.FeedExact, name, 0)
	s.reaches(h.last, h.Timing().Quiet)
	live := s.sync()
	if want, got := s.compare(); !slices.Equal(want, got) || !live && !s.ended() {
		if _, violation := s.queued(h.last); violation != nil || h.awaitNotice(s) == nil {
			s.verify(lawDelivery, inOrder)
		}
	}
	h.keep(s)
}

// part ends a reader's stream.
func (h *history) part(name string, reset bool) {
	switch {
	case h.readers[name] == nil:
		return
	case reset:
		h.record(repro.FeedReset, name, 0)
	default:
		h.record(repro.FeedLeave, name, 0)
	}
	h.drop(name, reset)
}

// drop is part without a step in the script. It frees the reader's events: a long session replays many times more than it publishes.
func (h *history) drop(name string, reset bool) {
	s := h.readers[name]
	if reset {
		s.Conn.Reset()
	}
	s.Close()
	if h.unmonitored {
		s.Events, s.Next, s.events, s.cutAfter = nil, 0, nil, nil
	}
	delete(h.readers, name)
}

func (h *history) partAll() {
	for _, name := range h.names() {
		h.part(name, false)
	}
}

func (h *history) names() []string { return slices.Sorted(maps.Keys(h.readers)) }

// publishSeen publishes events to one reader, so that their ids are known. It reports whether there was time for all.
func (h *history) publishSeen(count int) (all bool) {
	h.join("a")
	h.timeEvents(func() {
		all = h.burst(count)
		h.catchUp("a")
	})
	h.part("a", false)
	return all
}

func (h *history) idle(d time.Duration) {
	h.record(repro.FeedIdle, "", int(d.Milliseconds()))
	h.Sleep(d)
}

func (h *history) canRestart() bool { return casecontext.ServerOf(h.Context()).Target().Kill != nil }

// NoteNoRestart is the key of the note on a case that has left out a restart of the server.
const NoteNoRestart = "no restart"

const restartNeedsStart = "Assay restarts only a server that it has started: pass --start"

const skippedRestart = "a restart. If the finding needs a restart, stop the server, and let --start run it"

func (h *history) restartTarget() {
	// A restart would hide that the target has died.
	alive(h.T)
	h.memory().record.Store(nil)
	h.memory().publishedAtRestart.Store(h.memory().published.Load())
	if err := casecontext.ServerOf(h.Context()).Target().Restart(h.Context()); err != nil {
		h.Inconclusive("the target did not start again: %v", err)
	}
}

func (h *history) restart() {
	h.partAll()
	h.restartTarget()
	h.restarted, h.unpromised = h.last, h.last
	h.record(repro.FeedRestart, "", 0)
	if h.HTTP().Open.Given() {
		if o := h.offer("", ""); !o.accepted {
			h.Unsupported("a session does not outlast a restart: %s", o.answer)
		}
		h.record(repro.FeedPublish, "", 1)
	}
}

// isPublished reports whether an event holds a text of any case.
func (h *history) isPublished(e *wire.Event) bool { return publishedText.MatchString(e.Data()) }

var publishedText = regexp.MustCompile(marker + `[\w-]+-n\d+x`)

func (h *history) isNamedNotice(e *wire.Event) bool {
	name := h.HTTP().Gap.Event
	return name != "" && (e.Kind() == name || slices.Contains(e.EventLines, name))
}

func (h *history) promisesNotice() bool { return h.HTTP().Gap != wire.Gap{} }

// noticeOn returns an event that may announce a gap in what a reader is owed. Only where the profile says how gaps are announced is it
// known that an event which every stream gets does not.
func (h *history) noticeOn(s *subscriber) (notice *wire.Event) {
	for _, e := range s.Events[slices.Index(s.Events, s.events[s.after])+1:] {
		switch {
		case h.isNamedNotice(e):
			return e
		case h.isPublished(e) || keepAlive.MatchString(e.Kind()):
		case !slices.Contains(h.routine, e.Kind()), notice == nil && !h.promisesNotice():
			notice = e
		}
	}
	return notice
}

// awaitNotice allows for a notice or a close that follows the events.
func (h *history) awaitNotice(s *subscriber) *wire.Event {
	s.until(h.Timing().Quiet, func() bool { return h.noticeOn(s) != nil })
	return h.noticeOn(s)
}
