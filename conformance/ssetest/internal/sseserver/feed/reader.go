package feed

import (
	"bytes"
	"cmp"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// arrived adds event n to what the stream has brought, in the order of numbers among events that have no order.
func (s *Reader) arrived(n int, e *wire.Event) {
	s.Feed.idLengths[len(e.LastID)] = true
	at, group := len(s.Got), s.Feed.concurrent[n]
	for at > 0 && s.Got[at-1] > n && (group > 0 && s.Feed.concurrent[s.Got[at-1]] == group || !s.Feed.OrderIsJudged()) {
		at--
	}
	s.Got = slices.Insert(s.Got, at, n)
}

// mayFollow reports whether event n was published together with the newest of the stream, and has not come yet.
func (s *Reader) mayFollow(n int) bool {
	group := s.Feed.concurrent[n]
	return group > 0 && group == s.Feed.concurrent[s.Newest] && s.ByNumber[n] == nil
}

// Line returns the line that holds the token of event n.
func (s *Reader) Line(n int) string { return lineWith(s.ByNumber[n], s.Feed.Token(n)) }

var dataLine = regexp.MustCompile(`(^|[\r\n])data:`)

// insideEvent reports whether what has arrived so far ends inside an event.
func (s *Reader) insideEvent() bool {
	rest := s.Blocks.Rest()
	return dataLine.Match(rest) || len(rest) > bytes.LastIndexAny(rest, "\r\n")+1
}

// HasEvent reports whether any event has come.
func (s *Reader) HasEvent() bool { return len(s.Events) > 0 }

// Answered reports whether the response has begun.
func (s *Reader) Answered() bool { return s.Resp.Status != 0 }

// readBuffer is that of each stream. One that grows as a flood is read would take in all of the next.
const readBuffer = 256 << 10

// Octets returns the size of events on the wire.
func Octets(events []*wire.Event) (n int) {
	for _, e := range events {
		n += len(e.Raw)
	}
	return n
}

// Discard saves memory: from now on, a padding that arrives intact is not kept. The monitor still sees it.
func (s *Reader) Discard(padding string) {
	s.Interpret = func(e *wire.Event) {
		s.Feed.Interpret(e)
		if before, after, intact := strings.Cut(e.Data(), padding); intact {
			data := strings.Clone(before + after)
			e.SetData(data)
			e.Lines, e.Raw = []string{"data: " + data}, nil
		}
	}
}

// Lines returns all complete lines so far.
func (s *Reader) Lines() (lines []string) {
	for _, e := range s.Events {
		lines = append(lines, e.Lines...)
	}
	for _, c := range s.Blocks.Comments {
		lines = append(lines, strings.Split(c.Text, "\n")...)
	}
	rest := string(s.Blocks.Rest())
	return append(lines, strings.FieldsFunc(rest[:strings.LastIndexAny(rest, "\r\n")+1], func(r rune) bool { return r == '\r' || r == '\n' })...)
}

// A Reader is one stream and the events of a feed that it has brought.
type Reader struct {
	*wire.Stream
	Tally
	Feed *Feed

	Pages   int // how often the server has ended its replay, and it has resumed
	Lagged  int // how often a flood has waited for it in vain
	Stalled bool

	replaying  bool // it has resumed, and has not been judged yet
	paused     bool // it has been silent, and was given time to go on
	redirects  int  // that it has followed
	subscribed bool // http.subscribe has been sent for its current connection
	counted    int  // how many events the witness had when this stream's were last matched with them
}

// Request asks for a stream and does not wait: many servers send the response head only with the first event.
func (f *Feed) Request(name, lastID, coding string) *Reader {
	s := &Reader{Feed: f, Tally: Tally{ByNumber: map[int]*wire.Event{}, CutAfter: map[*wire.Event]bool{}, Published: f.Last}}
	s.Query = wire.StreamRequest{After: lastID, Resume: f.HTTP().Resume, Fields: []wire.Field{{Name: "Accept-Encoding", Value: coding}}}
	s.dial(name)
	f.Streams = append(f.Streams, s)
	if f.HTTP().Subscribe.Given() {
		s.Until(f.Reply(), func() bool { return s.subscribed || s.Resp.Status >= 300 })
	}
	return s
}

func (s *Reader) dial(name string) {
	st, err := s.Feed.Session.Ask(name, s.Query)
	if err != nil {
		s.Feed.Inconclusive("connection %s cannot be opened: %v", name, err)
	}
	_ = st.Conn.SetReadBuffer(readBuffer) // a connection that has failed shows that when it is read
	st.AnyType, st.Interpret = true, s.Feed.Interpret
	st.ReadIDsAt(s.Feed.Known.IDPlace)
	s.Stream, s.Asked, s.subscribed = st, time.Now(), false
	if s.Feed.Unmonitored || s.Feed.Sink == nil {
		return
	}
	st.Monitor = s.Feed.Sink.Opened(traffic.Request{
		Conn: name, Method: cmp.Or(s.Feed.HTTP().Stream.Method, http.MethodGet), Path: s.Feed.Session.Path(""), Accepts: true, LastEventID: s.Query.After, At: s.Asked,
	})
}

// Ended reports whether the response is over.
func (s *Reader) Ended() bool { return s.Resp.End != wire.BodyOpen }

// Busy reports a refusal that may pass, as when the server has not yet noticed that the previous stream is gone.
func (s *Reader) Busy() bool {
	return slices.Contains([]int{http.StatusConflict, http.StatusTooManyRequests, http.StatusServiceUnavailable}, s.Resp.Status)
}

// Until reads until done holds, and reports whether it does. The time runs anew with each newer event of the feed.
func (s *Reader) Until(within time.Duration, done func() bool) bool {
	deadline := time.Now().Add(within)
	if s.Feed.Witness != nil && s.counted != s.Feed.Last {
		s.Feed.Witness.Match(s)
	}
	for more := true; more && !done(); {
		more = s.Pull(deadline)
		if s.followRedirect() {
			more = true
			continue
		}
		if s.Next < len(s.Events) && s.insideEvent() {
			s.CutAfter[s.Events[len(s.Events)-1]] = true
		}
		if s.Feed.Witness != nil {
			s.requireFewEvents()
		}
		if !s.subscribed && s.Next < len(s.Events) && s.Feed.HTTP().Subscribe.Given() {
			s.subscribed = true
			s.Feed.Session.Subscribe(s.Events[s.Next])
		}
		for ; s.Next < len(s.Events); s.Next++ {
			s.noteSharedID(s.Next)
			if s.Feed.Known.Sign == AnyEvent {
				s.Feed.Outage().End()
			}
			if s.take(s.Events[s.Next]) {
				deadline, more = time.Now().Add(within), true
				if s.Newest > s.Published {
					s.Feed.Outage().End()
				}
			}
		}
		if s.Busy() && !done() && time.Until(deadline) > within/2 {
			s.Stream.Close()
			time.Sleep(within / 4)
			s.dial(s.Name)
			more = true
		}
		if s.Ended() && !done() && s.nextPage() {
			deadline, more = time.Now().Add(within), true
		}
	}
	return done()
}

// nextPage resumes a stream that the server has ended in the middle of a replay without a gap, as an EventSource would.
func (s *Reader) nextPage() bool {
	if ending, _ := s.Conn.Ending(); ending == conformance.Ours || !s.replaying || s.Resp.Status != http.StatusOK {
		return false
	}
	if len(s.Got) == 0 || s.Newest >= s.Published && s.Pages == 0 {
		return false
	}
	id := s.ByNumber[s.Newest].LastID
	if want, got := s.Compare(); id == "" || id == s.Query.After || !slices.Equal(want, got) {
		return false
	}
	earlier := s.Events
	s.Close()
	s.Query.After, s.Query.Location, s.redirects = id, "", 0
	s.Pages++
	s.dial(s.Name)
	s.Events, s.Next = earlier, len(earlier)
	return true
}

// Hold stops reading, until release.
func (s *Reader) Hold() {
	s.Stalled = true
	s.Conn.Hold()
}

// Release reads on after [Reader.Hold].
func (s *Reader) Release() {
	s.Stalled = false
	s.Conn.Release()
}

// take records an event. One publish may make several different events with its token; only an equal one is a duplicate.
func (s *Reader) take(e *wire.Event) (newer bool) {
	for _, n := range s.Feed.Numbers(e) {
		if first := s.ByNumber[n]; first == nil {
			s.ByNumber[n] = e
		} else if first.Data() != e.Data() || first.Kind() != e.Kind() || s.Feed.HTTP().Publish.Events > 1 && first.LastID != e.LastID {
			continue
		}
		s.arrived(n, e)
		newer, s.Newest = newer || n > s.Newest, max(s.Newest, n)
	}
	return newer
}

// Reaches waits for event n or a later one.
func (s *Reader) Reaches(n int, within time.Duration) bool {
	reached := s.Until(within, func() bool { return s.Newest >= n })
	if !reached {
		s.gaveUpOn(n, within)
	}
	return reached
}

// Sync publishes markers until one arrives. Nothing else shows that a subscription is in place, or that an earlier event is
// lost rather than late.
func (s *Reader) Sync() bool {
	first, reply, began := s.Feed.Last+1, s.Feed.Timing().Reply, time.Now()
	markers := 1
	if s.Feed.Memory().Split.Load() != nil {
		markers = 8 // most may go to other workers
	}
	for wait := reply / 64; wait < reply; wait *= 2 {
		s.Feed.Publish(markers)
		if s.Reaches(first, wait+s.Feed.Known.Delay) {
			s.AwaitOvertaken(s.Feed.Timing().Quiet / 10)
			return true
		}
		if s.Ended() && !s.Busy() {
			break
		}
		s.noteWait(began)
	}
	s.missed(first, false)
	return false
}

// noteWait takes a published event that has been due on the stream since some time. It ends the case if the server has been given up.
func (s *Reader) noteWait(since time.Time) {
	f := s.Feed
	// A stream that is refused or left unanswered may have met a limit, which the cases judge.
	if !f.CanPublish() || s.Resp.Status >= 300 || !s.Answered() && f.Known.HeadAtOnce {
		return
	}
	if f.Outage().Begin(since); f.Known.Sign == PublishedEvent && f.PatienceLeft() < 0 && !f.MayBeALimit(Quiet) {
		f.OutOfTime("the server sends no events any more")
	}
}

// Join returns a new stream that is known to be live, and is owed the events from now on.
func (f *Feed) Join(name string) *Reader { return f.JoinAfter(name, "") }

// JoinAfter is [Feed.Join] with a Last-Event-ID, whose replay is read and not judged.
func (f *Feed) JoinAfter(name, lastID string) *Reader {
	s := f.Request(name, lastID, "identity")
	if !s.Sync() {
		f.Inconclusive("no published event arrived on the new stream %s: %s", name, s)
	}
	s.Settle()
	return s
}

// Settle makes the stream expect only the events that are published from now on.
func (s *Reader) Settle() {
	s.Reaches(s.Feed.Last, s.Feed.Timing().Quiet)
	s.After, s.Got, s.replaying = s.Newest, nil, false
}

// String says what the stream has brought.
func (s *Reader) String() string {
	if s.Resp.Status/100 != 2 {
		return s.Answer()
	}
	return s.Feed.Spans(s.Got) + "; response " + s.Resp.State()
}

// GoesOn reports whether a silent stream has only paused. A server that sheds load drops the markers too, for some seconds after a flood.
func (s *Reader) GoesOn() bool {
	if s.paused || s.Feed.Largest <= Large && s.Feed.Last < MaxFill {
		return false
	}
	s.paused = true
	for start := time.Now(); time.Since(start) < s.Feed.Allowance()/2 && !s.Ended() && s.Feed.TimeLeft() > 0; {
		if s.Sync() {
			return true
		}
	}
	return false
}

// LastEventAt is when the newest event came, or else when the stream was asked for.
func (s *Reader) LastEventAt() time.Time {
	if len(s.Events) == 0 {
		return s.Asked
	}
	return s.Events[len(s.Events)-1].At
}

// noteSharedID notes if event i of any stream has the id of the one before. That may be rare.
func (s *Reader) noteSharedID(i int) {
	if i == 0 || !s.Events[i].HasID() || !s.Events[i-1].HasID() {
		return
	}
	e, before := s.Events[i], s.Events[i-1]
	if e.LastID == before.LastID && e.Data() != before.Data() && !IsControl(e) && !IsControl(before) && i > 1 {
		s.Feed.Memory().SharesIDs.Store(true)
	}
}
