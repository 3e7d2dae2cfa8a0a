package sseserver

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/traffic"
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/conformance/internal/variation"
)

// A subscriber is one stream and the events of a history that it has brought.
type subscriber struct {
	*wire.Stream
	h       *history
	request wire.StreamRequest
	after   int   // it is owed every event after this one
	got     []int // in order of arrival
	events  map[int]*wire.Event
	newest  int

	published  int  // the last event before it was asked for
	pages      int  // how often the server has ended its replay, and it has resumed
	replaying  bool // it has resumed, and has not been judged yet
	lagged     int  // how often a flood has waited for it in vain
	stalled    bool
	paused     bool // it has been silent, and was given time to go on
	subscribed bool // http.subscribe has been sent for its current connection
	counted    int  // how many events the witness had when this stream's were last matched with them

	asked    time.Time
	cutAfter map[*wire.Event]bool // the read that completed the event stopped inside the next
}

// open asks for a stream and does not wait: many servers send the response head only with the first event.
func (h *history) open(name, lastID, coding string) *subscriber {
	s := &subscriber{h: h, events: map[int]*wire.Event{}, cutAfter: map[*wire.Event]bool{}, published: h.last}
	s.request = wire.StreamRequest{After: lastID, Resume: h.HTTP().Resume, Fields: []wire.Field{{Name: "Accept-Encoding", Value: coding}}}
	s.dial(name)
	h.subscribers = append(h.subscribers, s)
	if h.HTTP().Subscribe.Given() {
		s.until(h.Reply(), func() bool { return s.subscribed || s.Resp.Status >= 300 })
	}
	return s
}

func (s *subscriber) dial(name string) {
	st, err := s.h.session.Ask(name, s.request)
	if err != nil {
		s.h.Inconclusive("connection %s cannot be opened: %v", name, err)
	}
	_ = st.Conn.SetReadBuffer(readBuffer) // a connection that has failed shows that when it is read
	st.AnyType, st.Interpret = true, s.h.interpret
	s.Stream, s.asked, s.subscribed = st, time.Now(), false
	if s.h.unmonitored {
		return
	}
	st.Monitor = s.h.monitor.Open(traffic.Request{
		Conn: name, Method: cmp.Or(s.h.HTTP().Stream.Method, http.MethodGet), Path: s.h.session.Path(""), Accepts: true, LastEventID: s.request.After, At: s.asked,
	})
}

func (s *subscriber) ended() bool { return s.Resp.End != wire.BodyOpen }

// busy reports a refusal that may pass, as when the server has not yet noticed that the previous stream is gone.
func (s *subscriber) busy() bool {
	return slices.Contains([]int{http.StatusConflict, http.StatusTooManyRequests, http.StatusServiceUnavailable}, s.Resp.Status)
}

// until reads until done holds, and reports whether it does. The time runs anew with each newer event of the history.
func (s *subscriber) until(within time.Duration, done func() bool) bool {
	deadline := time.Now().Add(within)
	if s.h.witness != nil && s.counted != s.h.last {
		s.h.witness.match(s)
	}
	for more := true; more && !done(); {
		more = s.Pull(deadline)
		if s.Next < len(s.Events) && s.insideEvent() {
			s.cutAfter[s.Events[len(s.Events)-1]] = true
		}
		if s.h.witness != nil {
			s.requireFewEvents()
		}
		if !s.subscribed && s.Next < len(s.Events) && s.h.HTTP().Subscribe.Given() {
			s.subscribed = true
			s.h.session.Subscribe(s.Events[s.Next])
		}
		for ; s.Next < len(s.Events); s.Next++ {
			s.noteSharedID(s.Next)
			if s.take(s.Events[s.Next]) {
				deadline, more = time.Now().Add(within), true
			}
		}
		if s.busy() && !done() && time.Until(deadline) > within/2 {
			s.Close()
			time.Sleep(within / 4)
			s.dial(s.Name)
			more = true
		}
		if s.ended() && !done() && s.nextPage() {
			deadline, more = time.Now().Add(within), true
		}
	}
	return done()
}

// nextPage resumes a stream that the server has ended in the middle of a replay without a gap, as an EventSource would.
func (s *subscriber) nextPage() bool {
	if ending, _ := s.Conn.Ending(); ending == conformance.Ours || !s.replaying || s.Resp.Status != http.StatusOK {
		return false
	}
	if len(s.got) == 0 || s.newest >= s.published && s.pages == 0 {
		return false
	}
	id := s.events[s.newest].LastID
	if want, got := s.compare(); id == "" || id == s.request.After || !slices.Equal(want, got) {
		return false
	}
	earlier := s.Events
	s.Close()
	s.request.After = id
	s.pages++
	s.dial(s.Name)
	s.Events, s.Next = earlier, len(earlier)
	return true
}

// hold stops reading, until release.
func (s *subscriber) hold() {
	s.stalled = true
	s.Conn.Hold()
}

func (s *subscriber) release() {
	s.stalled = false
	s.Conn.Release()
}

// take records an event. One publish may make several different events with its token; only an equal one is a duplicate.
func (s *subscriber) take(e *wire.Event) (newer bool) {
	for _, n := range s.h.numbers(e) {
		if first := s.events[n]; first == nil {
			s.events[n] = e
		} else if first.Data() != e.Data() || first.Kind() != e.Kind() || s.h.HTTP().Publish.Events > 1 && first.LastID != e.LastID {
			continue
		}
		s.arrived(n)
		newer, s.newest = newer || n > s.newest, max(s.newest, n)
	}
	return newer
}

// reaches waits for event n or a later one.
func (s *subscriber) reaches(n int, within time.Duration) bool {
	return s.until(within, func() bool { return s.newest >= n })
}

// sync publishes markers until one arrives. Nothing else shows that a subscription is in place, or that an earlier event is
// lost rather than late.
func (s *subscriber) sync() bool {
	first, reply := s.h.last+1, s.h.Timing().Reply
	markers := 1
	if s.h.memory().split.Load() != nil {
		markers = 8 // most may go to other workers
	}
	for wait := reply / 64; wait < reply; wait *= 2 {
		s.h.publish(markers)
		if s.reaches(first, wait+s.h.known.delay) {
			s.awaitOvertaken(s.h.Timing().Quiet / 10)
			return true
		}
		if s.ended() && !s.busy() {
			break
		}
	}
	return false
}

// subscribe returns a stream that is known to be live.
func (h *history) subscribe(name string) *subscriber {
	if len(h.subscribers) == 0 && variation.Active(h.Context()) {
		return h.subscribeVaried(name)
	}
	return h.subscribePlain(name)
}

func (h *history) subscribePlain(name string) *subscriber {
	s := h.open(name, "", "identity")
	if !s.sync() {
		h.Inconclusive("no published event arrived on the new stream %s: %s", name, s)
	}
	s.settle()
	return s
}

// settle makes the stream expect only the events that are published from now on.
func (s *subscriber) settle() {
	s.reaches(s.h.last, s.h.Timing().Quiet)
	s.after, s.got, s.replaying = s.newest, nil, false
}

// String says what the stream has brought.
func (s *subscriber) String() string {
	if s.Resp.Status/100 != 2 {
		return s.Answer()
	}
	return s.h.spans(s.got) + "; response " + s.Resp.State()
}

// isExcused reports whether event n may or may not come on the stream.
func (s *subscriber) isExcused(n int) bool {
	return s.h.refused[n] || s.mayFollow(n) || s.h.witness != nil && s.h.witness.excuses(s, n)
}

// compare returns what the stream should have brought up to its newest event, and what it did.
func (s *subscriber) compare() (want, got []int) {
	lossy := s.h.HTTP().Lossy
	optional := func(n int) bool {
		_, unmarked := s.h.alone[n]
		return lossy && s.events[n] == nil || s.isExcused(n) || unmarked || s.request.After == "" && n <= s.after
	}
	return slices.DeleteFunc(expected(s.after, max(s.after, s.newest)), optional), slices.DeleteFunc(slices.Clone(s.got), optional)
}

// goesOn reports whether a silent stream has only paused. A server that sheds load drops the markers too, for some seconds after a flood.
func (s *subscriber) goesOn() bool {
	if s.paused || s.h.largest <= large && s.h.last < maxFill {
		return false
	}
	s.paused = true
	for start := time.Now(); time.Since(start) < s.h.allowance()/2 && !s.ended() && s.h.timeLeft() > 0; {
		if s.sync() {
			return true
		}
	}
	return false
}

// verify ends the case unless the stream brings exactly the events that it is owed.
func (s *subscriber) verify(law, reason string) {
	h := s.h
	h.Step()
	owed := h.last
	s.reaches(owed, h.Timing().Quiet)
	live, patience := s.sync(), h.Timing().Quiet
	if !h.orderIsJudged() {
		patience = h.Timing().Reply
	}
	s.awaitOvertaken(patience)
	if want, got := s.compare(); !slices.Equal(want, got) {
		seen, lost := traffic.Spans(got), lacking(want, got)
		if len(lost) > 0 && len(got) > 0 {
			seen += "; lost: " + traffic.Spans(lost)
		}
		h.undelivered(conformance.Break{
			Law: law, Reason: reason, Expected: traffic.Spans(want), Seen: seen, Symptom: s.difference(want, got), Timed: lost != nil && !h.orderIsJudged(),
		})
	}
	switch {
	case live, s.ended() && s.newest >= owed:
	case s.ended():
		h.Inconclusive("the server ended stream %s before event %d, as it may: %s", s.Name, owed, s)
	default:
		// The control: a server that is merely slow keeps a new stream waiting too.
		control := h.open("control", "", "identity")
		served := control.sync()
		if served && s.goesOn() {
			control.Close()
			s.verify(law, reason)
			return
		}
		if s.reaches(owed+1, h.Timing().Quiet) || !served {
			h.suspectWorkersOfMarkers()
			h.OutOfTime("event %d did not reach stream %s in time; the server may be slow", owed+1, s.Name)
		}
		h.undelivered(conformance.Break{
			Law: lawDelivery, Reason: "an open stream gets the events that a new stream gets", Expected: traffic.Spans(control.got), Seen: s.String(), Timed: true,
			Symptom: s.silence(),
		})
	}
}
