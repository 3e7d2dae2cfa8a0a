package wire

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// A Stream is one request and what comes back for it: an event stream, or an answer that is none.
type Stream struct {
	Name    string
	Request string // as it was written

	T      *T
	Conn   *conformance.Conn
	Resp   Response
	Blocks blockReader
	Body   []byte   // of an answer that is no event stream, its first maxAnswer octets
	Events []*Event // all that arrived
	Next   int      // the first that no expectation has gone past
	closed bool     // by the case
	after  string   // the cursor that it was asked for with

	// Tap, if not nil, gets the body of a response with status 200, decompressed, in place of Body, Blocks and Events.
	Tap func([]byte)
	// Monitor, if not nil, is shown the response as it is read.
	Monitor traffic.Sink
	// AnyType has a successful answer parsed as events whatever its media type.
	AnyType bool
	// Interpret, if set, may change each event as it arrives.
	Interpret func(*Event)
	// Heard is when the last octet of the body arrived.
	Heard    time.Time
	inflater *inflater // nil until a compressed body begins
}

// Bounds of what is kept of one response.
const (
	maxAnswer = 1 << 20
	maxEvents = 60_000
)

// A StreamRequest says what is asked of an event stream.
type StreamRequest struct {
	After string // Last-Event-ID; empty: the header is absent
	Query string // without question mark
	// Resume is a query with {id}, which carries After in place of the header.
	Resume string
	// Location is the path and query that a redirect has named, in place of the session's own.
	Location string
	Fields   []Field
}

// Stream asks for the session's event stream and waits for the head of the answer.
func (x *Session) Stream(name string, a StreamRequest) *Stream {
	st, err := x.Ask(name, a)
	if err != nil {
		x.T.Inconclusive("connection %s cannot be opened: %v", name, err)
	}
	st.head()
	return st
}

// Ask asks for the event stream without waiting.
func (x *Session) Ask(name string, a StreamRequest) (*Stream, error) {
	r, fields := x.asking(a)
	st, err := x.T.send(name, r, fields)
	if err == nil {
		st.after = a.After
	}
	return st, err
}

// AskWith is Ask for a stream that has a request of its own.
func (x *Session) AskWith(name string, r Request) (*Stream, error) {
	return x.T.send(name, x.askingWith(r), nil)
}

func (x *Session) askingWith(r Request) Request {
	r = x.fill(r, "text", "assay")
	r.Header["Accept"] = cmp.Or(r.Header["Accept"], "text/event-stream")
	return r
}

func (x *Session) asking(a StreamRequest) (Request, []Field) {
	r := x.fill(x.T.HTTP().Stream, "text", "assay")
	r.Method, r.Path = cmp.Or(r.Method, "GET"), x.Path(a.Query)
	if !strings.Contains(r.Header["Accept"], "text/event-stream") {
		r.Header["Accept"] = "text/event-stream"
	}
	var fields []Field
	if a.After != "" && a.Resume != "" {
		r.Path = withQuery(r.Path, x.fill(Request{Path: "?" + strings.TrimPrefix(a.Resume, "?")}, "id", a.After).Path[1:])
	} else if a.After != "" {
		fields = append(fields, Field{"Last-Event-ID", a.After})
	}
	r.Path = cmp.Or(a.Location, r.Path)
	return r, append(fields, a.Fields...)
}

// withQuery adds a query to a path, in place of the parameters of the same names: a server would read only one of the two.
func withQuery(path, query string) string {
	path, old, _ := strings.Cut(path, "?")
	kept := slices.DeleteFunc(strings.Split(old, "&"), func(parameter string) bool {
		name, _, _ := strings.Cut(parameter, "=")
		return name == "" || strings.Contains("&"+query, "&"+name+"=")
	})
	return path + "?" + strings.Join(append(kept, query), "&")
}

// Path returns the path of the event stream with a query added to it.
func (x *Session) Path(query string) string {
	path := cmp.Or(x.T.HTTP().Stream.Path, x.T.HTTP().Events)
	if path == "" && x.url != nil {
		path = sessionURL
	}
	if path == "" {
		path = cmp.Or(x.T.Target().URL, &url.URL{}).RequestURI() // the reference has no URL
	}
	path = x.fill(Request{Path: path}).Path
	switch {
	case query == "":
		return path
	case strings.Contains(path, "?"):
		return path + "&" + query
	default:
		return path + "?" + query
	}
}

// Live opens a stream without a cursor; an answer that is no stream blocks the case.
func (x *Session) Live(name string) *Stream { return x.Opened(name, StreamRequest{}) }

// Opened is stream for cases that are not about opening.
func (x *Session) Opened(name string, a StreamRequest) *Stream { return x.OpenedUnder("", name, a) }

// OpenedUnder is Opened for a request that law says is served: a refusal breaks it. A server that is at a limit, or has not
// answered yet, has not refused the request for what it asks.
func (x *Session) OpenedUnder(law, name string, a StreamRequest) *Stream {
	st := x.Stream(name, a)
	if st.Streams() {
		return st
	}
	busy := st.Resp.Status == http.StatusTooManyRequests || st.Resp.Status == http.StatusServiceUnavailable
	// The control: the same session serves a plain stream.
	if law == "" || busy || !st.Resp.headed() && st.Resp.End == BodyOpen || !x.Stream("plain", StreamRequest{}).Streams() {
		x.T.Blocked("eventbus/server/header/opens-a-stream", "expected an event stream, seen %s", st.Answer())
	}
	st.Answers(false, law, "a valid request for a stream is served", "200, text/event-stream")
	x.T.Stop()
	return nil
}

// Streams reports whether the answer is an event stream.
func (st *Stream) Streams() bool { return st.Resp.Status == 200 && st.Typed() }

// Typed reports whether the media type is that of an event stream. Of several, a browser takes the last.
func (st *Stream) Typed() bool {
	kind, _ := st.Resp.Field("Content-Type")
	return traffic.Typed(kind)
}

// head waits for the head of the answer and, if it is no event stream, for the rest of it.
func (st *Stream) head() {
	deadline := time.Now().Add(st.T.Reply())
	for !(st.Resp.headed() && st.Streams()) && st.Pull(deadline) {
	}
}

// Read waits until the answer is complete or within has passed.
func (st *Stream) Read(within time.Duration) {
	deadline := time.Now().Add(within)
	for st.Resp.End == BodyOpen && st.Pull(deadline) {
	}
}

// Pull takes in what arrives until deadline; false when nothing did, or the response or connection has ended.
func (st *Stream) Pull(deadline time.Time) bool {
	before := len(st.Events)
	more := st.pull(deadline)
	if st.Blocks.idPlace.Follows() && len(st.Events) > before {
		st.awaitPosition()
	}
	return more
}

func (st *Stream) pull(deadline time.Time) bool {
	if st.Resp.End != BodyOpen {
		return false
	}
	chunk, ok := st.Conn.Next(st.T.Context(), deadline)
	if !ok {
		if e, _ := st.Conn.Ending(); e != conformance.Open {
			st.Resp.Over(e == conformance.EOF)
			st.show(nil, time.Now())
			st.inflater.release()
		}
		return false
	}
	body := st.Resp.feed(chunk.Data)
	st.T.Answered, st.T.Served = st.T.Answered || st.Resp.headed(), st.T.Served || st.Resp.Status/100 == 2
	if len(body) > 0 {
		st.Heard = chunk.At
	}
	if len(body) > 0 && st.Compressed() {
		body = st.inflate(body)
	}
	if st.Resp.End != BodyOpen {
		st.inflater.release()
	}
	st.show(body, chunk.At)
	if st.Tap != nil && st.Resp.Status == http.StatusOK {
		st.Tap(body)
		return !chunk.At.After(deadline)
	}
	if !st.Streams() {
		st.keep(body)
	}
	if st.Streams() || st.AnyType && st.Resp.Status/100 == 2 {
		for _, e := range st.Blocks.feed(body, chunk.At) {
			if st.Interpret != nil {
				st.Interpret(e)
			}
			st.blockAtMerge(e)
			st.add(e)
		}
	}
	switch {
	case st.Blocks.fault != "":
		st.T.Inconclusive("the target sent %s on connection %s", st.Blocks.fault, st.Name)
	case len(st.Events) > maxEvents || st.Resp.extra > maxAnswer:
		st.T.Inconclusive("the target sent over %d events, or %d octets behind the end of a response, on connection %s", maxEvents, maxAnswer, st.Name)
	}
	return !chunk.At.After(deadline)
}

func (st *Stream) keep(body []byte) {
	st.Body = append(st.Body, body[:min(len(body), maxAnswer-len(st.Body))]...)
}

func (st *Stream) show(body []byte, at time.Time) {
	if st.Monitor != nil {
		st.Monitor.Head(st.Resp.Head())
		_ = st.Monitor.Body(body) // only a monitor of endless traffic has a limit
		st.Monitor.End(st.Resp.End.Ending(), at, st.Resp.fault)
	}
}

// Close ends the connection from our side.
func (st *Stream) Close() {
	if !st.closed {
		st.closed = true
		st.Conn.Close()
	}
}

// IsClosed reports whether the case has called Close.
func (st *Stream) IsClosed() bool { return st.closed }

// Answer shows the response in a report, without its events.
func (st *Stream) Answer() string {
	if !st.Resp.headed() {
		return st.Resp.State()
	}
	kind, _ := st.Resp.Field("Content-Type")
	if kind == "" && len(st.Body) == 0 {
		return fmt.Sprintf("%d %s", st.Resp.Status, st.Resp.reason)
	}
	return fmt.Sprintf("%d %s, %s: %s", st.Resp.Status, st.Resp.reason, kind, Clip(string(bytes.TrimSpace(st.Body)), 200))
}

// Answers breaks law unless what the target answers is as it should be, and reports whether it is. The case goes on. An answer that has not
// come to its end may only be late.
func (st *Stream) Answers(ok bool, law, reason, expected string) bool {
	st.T.Step()
	if !ok {
		st.T.Broken(conformance.Break{
			Law: law, Reason: reason, Expected: expected, Seen: st.Answer(), Timed: st.Resp.End == BodyOpen && !st.Streams(),
		})
	}
	return ok
}

// A webMatch tells whether an event is the one waited for.
type webMatch func(*Event) bool

func OfKind(kind string) webMatch { return func(e *Event) bool { return e.Kind() == kind } }

func Containing(word string) webMatch { return func(e *Event) bool { return e.Holds(word) } }

// Await waits for the first event that matches, from where the last one left off; nil if it did not come. It gives no verdict.
func (st *Stream) Await(match webMatch, within time.Duration) *Event {
	deadline := time.Now().Add(within)
	for {
		for ; st.Next < len(st.Events); st.Next++ {
			if e := st.Events[st.Next]; match(e) {
				st.Next++
				return e
			}
		}
		if !st.Pull(deadline) && st.Next == len(st.Events) {
			return nil
		}
	}
}

// Expect waits for an event. When it does not come law is broken and the case ends; with an empty law the event is a
// prerequisite, and the case is blocked.
func (st *Stream) Expect(law, reason, what string, match webMatch) *Event {
	st.T.Step()
	if e := st.Await(match, st.T.Timing().Reply); e != nil {
		return e
	}
	st.Miss(law, reason, what)
	return nil
}

// Miss ends the case over something that did not come.
func (st *Stream) Miss(law, reason, what string) {
	end, _ := st.Conn.Ending()
	if st.Resp.End.Clean() {
		end = conformance.EOF
	}
	st.T.Missed(st.Lack(law, reason, what), end)
}

// Lack says what did not come.
func (st *Stream) Lack(law, reason, what string) conformance.Break {
	return conformance.Break{Law: law, Reason: reason, Expected: what, Seen: st.Seen(), Timed: st.Resp.End == BodyOpen}
}

// Seen says what a stream has brought so far, for a report.
func (st *Stream) Seen() string {
	var parts []string
	tail := st.Events[max(0, len(st.Events)-6):]
	if len(tail) < len(st.Events) {
		parts = append(parts, fmt.Sprintf("%d events, the last of them", len(st.Events)))
	}
	for _, e := range tail {
		parts = append(parts, e.String())
	}
	if len(parts) == 0 {
		parts = []string{"no event"}
	}
	return strings.Join(parts, ", ") + "; body " + st.Resp.State()
}

// Ends waits for the end of the response and returns how far its body came. It gives no verdict.
func (st *Stream) Ends(within time.Duration) bodyEnd {
	st.Read(within)
	return st.Resp.End
}

// All returns the events so far that match.
func (st *Stream) All(match webMatch) []*Event {
	var out []*Event
	for _, e := range st.Events {
		if match(e) {
			out = append(out, e)
		}
	}
	return out
}

// Numbered returns the events so far that have an id.
func (st *Stream) Numbered() []*Event {
	return st.All(func(e *Event) bool { return !e.Synthetic() })
}

// Last returns the largest id so far; 0 if none came.
func (st *Stream) Last() int64 {
	var id int64
	for _, e := range st.Events {
		id = max(id, e.ID())
	}
	return id
}

// Settle publishes an event and waits until every stream has brought it: whatever was published before has come by then, or
// never will.
func (x *Session) Settle(streams ...*Stream) string {
	word := x.Publish()
	for _, st := range streams {
		x.T.Step()
		if st.Await(Containing(word), x.T.Timing().Reply) != nil {
			continue
		}
		x.checkLoss(st)
		if len(st.All(Containing(word))) == 0 {
			st.Miss("", "an event that was published arrives", "an event that holds "+word)
		}
	}
	return word
}

// LossLaw is the law that a lost event breaks, whatever the case was about.
const LossLaw = "EVENTBUS-PUBLISH-006"

// checkLoss tells a lost event from a late one: it publishes another, and ends the case if the ids skip without a notice.
func (x *Session) checkLoss(st *Stream) {
	if st.Resp.End == BodyOpen {
		st.Await(Containing(x.Publish()), x.T.Timing().Reply)
	}
	if gap := IDGaps(st.Numbered()); gap != "" && st.All(OfKind("state_resync_required")) == nil {
		x.T.Stopped(conformance.Break{Law: LossLaw, Reason: "an open stream loses no event", Expected: "consecutive ids", Seen: gap})
	}
}

// Primed opens a live stream and publishes until n events have come on it.
func (x *Session) Primed(n int) *Stream {
	st := x.Live("live")
	for len(st.Numbered()) < n {
		x.Settle(st)
	}
	return st
}

// IDGaps says where ids do not grow by one; empty if they do everywhere.
func IDGaps(events []*Event) string {
	for i := 1; i < len(events); i++ {
		if a, b := events[i-1].ID(), events[i].ID(); b != a+1 {
			return fmt.Sprintf("id %d after id %d", b, a)
		}
	}
	return ""
}

// IDRange shows the ids of events.
func IDRange(events []*Event) string {
	switch len(events) {
	case 0:
		return "no ids"
	case 1:
		return fmt.Sprintf("id %d", events[0].ID())
	default:
		return fmt.Sprintf("%d events, ids %d to %d", len(events), events[0].ID(), events[len(events)-1].ID())
	}
}

// EqualIDs reports whether both hold the same ids in the same order.
func EqualIDs(a, b []*Event) bool {
	return slices.EqualFunc(a, b, func(x, y *Event) bool { return x.ID() == y.ID() })
}

// Code returns the member code of an answer that is a JSON object.
func (st *Stream) Code() string {
	var answer struct{ Code string }
	_ = json.Unmarshal(st.Body, &answer) // no object, no code
	return answer.Code
}

// DeliveryUntested is the caveat of a run that cannot publish. By the first event the reader can tell whether this is the stream
// that was meant.
func (st *Stream) DeliveryUntested() string {
	const caveat = "Delivery was not tested: that needs http.publish in a --profile, which says how to cause an event."
	if len(st.Events) == 0 {
		return caveat
	}
	return caveat + " The first event was `" + st.Events[0].Excerpt() + "`."
}
