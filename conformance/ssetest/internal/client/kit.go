package client

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// A client is what a case of the client suite works with: the T of the runner, the client under judgement behind its
// adapter, and the listener at which the case plays the server.
type client struct {
	*conformance.T
	listener *conformance.Listener
	opened   int
	names    int           // connections taken
	told     time.Duration // how long the case has told the client to wait
	replies  int           // how many reply deadlines it is patient for
	began    time.Time
	absent   map[string]string // unsupported options
	timedOut bool              // something that was waited for did not come
	joined   bool              // the client stalled, and may have read several pieces as one

	// What it means if events are wrong, no further request comes, Last-Event-ID is wrong, or a request comes too soon.
	onEvents, onEnd, onID circumstance
	onRetry               conformance.Symptom

	causes map[string]string // the law of each headline whose cause was found

	monitor *monitor.Monitor
	policy  monitor.Policy
	sources []*source // that the monitor follows
	// isExperiment says that the case's own comparison is all that is wanted: it looks for the cause of a finding.
	isExperiment bool
	crash        string        // the exception with which an experiment has ended
	kind         *crossed.Kind // of the values that a crossed case sends
	drawnTypes   []string      // of a generated stream, besides clientTypes
}

// barrier is the data of an event that follows whatever a case sends. An event that has not come before it is lost, and not late.
const barrier = "assay-end"

// clientTypes are all types of events that cases send, for libraries that want to be asked for each.
var clientTypes = append([]string{
	"message", "update", "other", "first", "last", "Update", "a b", "tab\there", "naïve ☃", "error", "open", "close", "1", "data",
	"session_update", "slow_client_warning", "replay_complete", "client_evicted", "x",
}, crossed.Texts()...)

// patience is how long something is waited for that has to happen; browsers let 3 s and more pass before they reconnect.
// The attempt that has ten reply deadlines does not multiply those.
func (c *client) patience() time.Duration { return max(c.shortPatience(), c.Timing().Reply+c.told) }

// shortPatience is patience for a client that is seen not to stand still.
func (c *client) shortPatience() time.Duration {
	return time.Duration(c.replies)*wire.ShortReply(c.T) + c.told
}

// call asks the adapter. What the library throws is no verdict on the client, unless a stream explains it.
func (c *client) call(op string, request, reply any) {
	if thrown := c.Ask(op, request, reply); thrown != nil {
		c.crashed(thrown.Name + ": " + thrown.Message)
		c.Inconclusive("the client cannot %s: %s: %s", op, thrown.Name, thrown.Message)
	}
}

// A source is one opened client: the server's side of its connections and all that it has handed out.
type source struct {
	c        *client
	path     string
	coding   coding
	events   []sseclient.Event
	state    string
	failure  string         // the newest error that it showed
	reacted  bool           // a callback has done what the operation react ordered
	total    int            // events that have come in all
	octets   int            // of these
	settled  int            // those that had come when the newest stream began
	request  *clientRequest // the newest
	requests []*clientRequest
	followed *monitor.Client // nil: it is judged by more than the HTML standard

	errors    int  // that it has shown in all
	undecoded bool // it has handed out bytes that are not UTF-8

	// For the cases about applications.
	unreacted   triage.Outcome    // of the events that came before the application was told to react
	usualErrors int               // how many errors came with those
	numbers     int               // of the events that bursts have had
	stale       []sseclient.Event // of a stream that the application has left
}

// open opens a client on a path of its own.
func (c *client) open() *source { return c.openWith(sseclient.Order{}) }

// openWith is open with settings; address and types are filled in.
func (c *client) openWith(order sseclient.Order) *source {
	s := &source{c: c, path: newPath("stream")}
	if order.As == "" {
		s.coding.untyped = c.lacks(sseclient.EventType)
		s.coding.payload, _ = parsePayload(conformance.SectionOf[Section](c.Profile()).Payload) // the run has validated it
		s.followed = c.monitor.Follow(&monitor.Client{
			Types: !c.lacks(sseclient.EventType), IDs: !c.lacks(sseclient.EventID), Text: s.coding.payload.text, StartingID: order.LastEventID,
		})
		c.sources = append(c.sources, s)
	}
	c.Step()
	c.call("open", c.order(order, s.path), nil)
	return s
}

// order fills in the address and the types.
func (c *client) order(order sseclient.Order, path string) sseclient.Order {
	if c.listener == nil {
		c.listener = c.Listen()
	}
	c.opened++
	order.URL, order.Types = "http://"+c.listener.Address()+path, slices.Concat(clientTypes, c.drawnTypes)
	return order
}

var paths atomic.Uint64

// newPath returns a path that no other client has. One that outlives its case may reach a later case that has got the same port.
func newPath(folder string) string { return fmt.Sprintf("/%s/%d", folder, paths.Add(1)) }

// start opens a client, takes its request and answers with the head of a stream.
func (c *client) start() *source {
	s := c.open()
	s.first().stream()
	s.playHistory()
	return s
}

// starts answers a further request with the head of a stream.
func (s *source) starts(r *clientRequest) {
	s.settled = s.total
	r.stream()
}

// first takes the first request; a client that makes none cannot be judged.
func (s *source) first() *clientRequest {
	r := s.c.next(s.path, s.c.patience())
	if r == nil {
		s.collect(0, 0)
		s.c.Inconclusive("the client sent no request; it is %s", s.condition())
	}
	s.c.started()
	s.take(r)
	return r
}

func (s *source) take(r *clientRequest) {
	s.request, s.requests, r.coding = r, append(s.requests, r), s.coding
	if s.followed != nil {
		id, _ := r.get(monitor.LastEventIDHeader)
		r.watched = s.followed.Open(traffic.Request{Method: r.method, LastEventID: id, At: r.at})
	}
}

type collectRequest struct {
	Count int   `json:"count"`
	MS    int64 `json:"ms"`
}

// collect takes in what the client handed out, as soon as there are count events more or wait has passed.
func (s *source) collect(count int, wait time.Duration) {
	var out sseclient.Collection
	s.c.call("collect", collectRequest{count, wait.Milliseconds()}, &out)
	s.total += len(out.Events)
	for _, e := range out.Events {
		s.octets += len(e.Type) + len(e.Data) + len(e.ID)
		e = s.decoded(e)
		s.events = append(s.events, e)
		if s.followed != nil {
			s.followed.Dispatched(ssestream.StreamEvent{Type: e.Type, Data: e.Data, LastEventID: e.ID})
		}
	}
	s.state, s.reacted = out.State, s.reacted || out.Reacted
	s.errors, s.undecoded = s.errors+len(out.Errors), s.undecoded || out.Undecoded
	if n := len(out.Errors); n > 0 {
		s.failure = wire.Clip(out.Errors[n-1], 300)
	}
	if s.total > maxShown || s.octets > maxShownOctets {
		s.c.Inconclusive("the client hands out over %d events, or %d octets, which is more than any case sends", maxShown, maxShownOctets)
	}
}

// decoded returns an event of the adapter as a case has sent it.
func (s *source) decoded(e sseclient.Event) sseclient.Event {
	e.Type, e.Data = cmp.Or(e.Type, "message"), s.coding.payload.text(e.Data)
	return e
}

// Bounds of what one client hands out in a case.
const (
	maxShown       = 100_000
	maxShownOctets = 256 << 20
)

// until collects until done, the end of the client or the end of our patience, which begins anew with everything that comes, and
// returns whether it was done.
func (s *source) until(done func() bool) bool {
	const turn = 500 * time.Millisecond
	heard := time.Now()
	working := heard // since when the client has had nothing to read, and its adapter has answered at once
	for {
		total, asked := s.total, time.Now()
		s.collect(1, min(turn, max(0, s.c.patience()-time.Since(heard))))
		if s.total > total {
			heard = time.Now()
		}
		if s.total > total || time.Since(asked) > turn+s.c.Timing().Quiet || !s.hasRead() {
			working = time.Now()
		}
		switch {
		case done():
			return true
		case s.state == sseclient.Closed:
			return false
		case time.Since(heard) >= s.c.patience(), time.Since(working) >= s.c.shortPatience(), s.c.Context().Err() != nil:
			s.c.timedOut = true
			return false
		}
	}
}

// hasRead reports whether the client has read all that was sent, as far as the kernel tells.
func (s *source) hasRead() bool {
	if s.request == nil {
		return true
	}
	unread, known := s.request.conn.Unread()
	return known && unread == 0
}

// toBarrier sends the barrier, waits for it and returns what came before it. complete is false if it did not come.
func (s *source) toBarrier() (got []sseclient.Event, complete bool) {
	s.request.sendClosing("data: " + barrier + "\n\n")
	at := func() int {
		return slices.IndexFunc(s.events, func(e sseclient.Event) bool { return e.Data == barrier })
	}
	// A barrier that the client has changed ends the wait too, and counts as not having come.
	s.until(func() bool { return slices.ContainsFunc(s.events, holdsBarrier) })
	if at() < 0 {
		got, s.events = s.events, nil
		return got, false
	}
	i := at()
	got, s.events = s.events[:i:i], s.events[i+1:]
	return got, true
}

func holdsBarrier(e sseclient.Event) bool {
	return strings.Contains(strings.ToLower(e.Data), barrier[1:])
}

// shut closes the client.
func (s *source) shut() { s.c.call("shut", nil, nil) }

// exception returns the error with which the client has given up; empty if it has not.
func (s *source) exception() string {
	if s.state != sseclient.Closed {
		return ""
	}
	return s.failure
}

// condition says what the client shows, without anything that differs from run to run.
func (s *source) condition() string {
	var out []string
	if s.state != "" {
		out = append(out, s.state)
	}
	if s.failure != "" {
		out = append(out, "last error: "+s.failure)
	}
	if len(out) == 0 {
		return "silent"
	}
	return strings.Join(out, ", ")
}
