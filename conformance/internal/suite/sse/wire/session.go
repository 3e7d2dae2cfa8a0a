package wire

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// T is what a case of an HTTP server works with: the T of the runner, and sessions and event streams over it.
type T struct {
	*conformance.T
	sessions []*Session
	requests int
	profile  *HTTP // in place of the run's
	// Replica is the origin that requests go to; empty: the target.
	Replica  string
	Patience int // times the reply deadline that an answer may take; 0: 1
	// AnswerWithin, if not 0, is how long a request waits for its answer, where none is a legal outcome.
	AnswerWithin time.Duration
	// Outwaits gives a request as long as a target may stand still.
	Outwaits bool
	// Heavy says that the case publishes so much that a rate limit makes it unsupported, and not blocked.
	Heavy bool

	HTTP2 bool // requests go over HTTP/2
	// Answered is whether any request got a response, and Served whether one succeeded.
	Answered, Served bool
	// Unanswered is the request whose lack of an answer has blocked the case.
	Unanswered *Stream
}

// Protocol is the version of HTTP, as a status line has it.
func (w *T) Protocol() string {
	if w.HTTP2 {
		return "HTTP/2"
	}
	return "HTTP/1.1"
}

// Connect opens a connection for one request.
func (w *T) Connect(name string) (*conformance.Conn, error) {
	if w.Replica != "" {
		restore, err := casecontext.ConnectionsOf(w.Context()).DialAt(w.Replica)
		if err != nil {
			return nil, err
		}
		defer restore()
	}
	if w.HTTP2 {
		return w.TryDialHTTP2(name)
	}
	return w.TryDial(name)
}

// HTTP is what the profile says of the target.
func (w *T) HTTP() HTTP {
	if w.profile != nil {
		return *w.profile
	}
	return conformance.SectionOf[Section](w.Profile()).HTTP
}

// AsOther returns a T of the same case whose requests are those of the second user.
func (w *T) AsOther() *T {
	other := NewT(w.T)
	other.profile = new(w.HTTP().AsOther())
	return other
}

func (w *T) host() string {
	if u, err := url.Parse(w.Replica); err == nil && u.Host != "" {
		return u.Host
	}
	return w.Target().Address
}

// Run makes a case of what is written against T.
var Run = conformance.With(NewT)

// NewT is what a case works with. Sessions that it has opened are shut when it has ended.
func NewT(t *conformance.T) *T {
	w := &T{T: t}
	t.Cleanup(w.shutAll)
	return w
}

// Needs are the needs of a case over HTTP.
func Needs(options ...string) conformance.Needs {
	return conformance.Needs{Options: options, Transports: []string{"http", "https"}}
}

// Option names that a profile can declare unsupported; what it does not spell out is absent.
const (
	WebSessions     = "sessions"         // a session of its own for each case
	WebPublish      = "publish"          // a request that makes the target emit an event
	WebBurst        = "burst"            // a request that makes it emit many at once
	WebShut         = "shut"             // a request that ends a session
	WebCapabilities = "capabilities"     // a document that lists features
	WebRing         = "ring"             // a known number of events kept for resuming, small enough to overflow
	WebSubscribers  = "subscriber-limit" // a known number of streams of one session
	WebKeepsFew     = "keeps-few"        // 20 events or more kept for resuming: a ring may be of any size
	WebKeepsMany    = "keeps-many"       // 256 or more
)

// A Session is one session of the target: a bus of its own. The zero id is the one stream of a target without sessions.
type Session struct {
	T     *T
	ID    string
	url   *url.URL // of its stream, if the target has named one
	Place string   // what {version} stands for in its paths
	Over  bool     // shut by the case
}

// Open makes a session.
func (w *T) Open() *Session { return w.OpenAt(w.Dialect()) }

// OpenAt makes a session at a place of the target's.
func (w *T) OpenAt(place string) *Session {
	open := w.HTTP().Open
	x := &Session{T: w, Place: place}
	if !open.Given() {
		return x
	}
	x.ID, x.url = w.logIn(x.fill(open))
	w.sessions = append(w.sessions, x)
	if r := w.HTTP().Init; r.Given() {
		w.request("init", x.fill(r)).Close()
	}
	return x
}

// Dialect returns the version of the case, or the latest there is.
func (w *T) Dialect() string {
	if v := w.Version(); v != "" {
		return v
	}
	if versions := w.Capabilities().Versions; len(versions) > 0 {
		return versions[len(versions)-1]
	}
	return "later"
}

// fill replaces the words between braces by what the session is.
func (x *Session) fill(r Request, pairs ...string) Request {
	x.T.requests++
	r.Path = x.located(r.Path)
	return r.withHeaders(x.T.HTTP().Header, x.ID != "").Fill(append(pairs, "session", x.ID, "version", x.Place, "request", fmt.Sprint(x.T.requests))...)
}

// publishing returns the request that publishes a text.
func (x *Session) publishing(text string, pairs ...string) Request {
	r := x.T.HTTP().Publish
	if r.Sets("{id}") {
		pairs = append(pairs, "id", x.T.Unique("id"))
	}
	filled := x.fill(r, append(pairs, "text", text, "type", "message")...)
	// A body that is only a text must not be called JSON because the text looks like it: the server would be right to parse it.
	if r.Body != "" && !isJSON(r.Body) && filled.header("Content-Type") == "" {
		filled.Header["Content-Type"] = plainText
	}
	return filled
}

// Offer asks the target to publish a text and returns its answer, which may be a refusal or overdue. Pairs set {type} or {id}.
func (x *Session) Offer(text string, pairs ...string) *Stream {
	return x.T.exchange("publish", x.publishing(text, pairs...))
}

// Publish makes the target emit at least one event that holds a new word, and returns the word.
func (x *Session) Publish() string {
	word := x.T.Unique("p")
	x.PublishText(word)
	return word
}

// PublishText waits out a rate limit for one reply deadline. Any other refusal blocks the case.
func (x *Session) PublishText(text string) {
	w, r := x.T, x.publishing(text)
	st := w.exchange("publish", r)
	for wait := w.Reply() / 64; st.Resp.Status == http.StatusTooManyRequests && wait < w.Reply(); wait *= 2 {
		st.Close()
		w.Sleep(wait)
		st = w.exchange("publish", r)
	}
	if w.Heavy && st.Resp.Status == http.StatusTooManyRequests {
		w.Unsupported("a rate limit has stopped publishing after %d requests", w.requests)
	}
	w.requireWorked(r, st).Close()
}

// Sleep waits that long, or until the case is over.
func (w *T) Sleep(d time.Duration) {
	select {
	case <-time.After(d):
	case <-w.Context().Done():
	}
}

// Burst makes the target emit count events as fast as it can, and returns the word that they hold. A target may answer before
// it has begun.
func (x *Session) Burst(count int) string {
	word := x.T.Unique("b")
	x.BurstText(count, word)
	return word
}

// burstPatience is how many reply deadlines the answer to a request for a burst may take: it is work, and no reply.
const burstPatience = 10

func (x *Session) BurstText(count int, text string) {
	x.T.Patience = burstPatience
	defer func() { x.T.Patience = 0 }()
	x.T.request("burst", x.fill(x.T.HTTP().Burst, "count", fmt.Sprint(count), "text", text)).Close()
}

// Came waits until a stream has brought that many events that hold a word. Fewer block the case.
func (x *Session) Came(st *Stream, count int, word string) { x.CameUnder("", st, count, word) }

// CameUnder is Came where fewer break law.
func (x *Session) CameUnder(law string, st *Stream, count int, word string) {
	for n := range count {
		if st.Await(Containing(word), x.T.Timing().Reply) == nil {
			x.checkLoss(st)
			// What arrived during that check was only late.
			if law != "" && len(st.All(Containing(word))) < count {
				st.Miss(law, "a reader gets a whole burst whatever other readers do", fmt.Sprint(count, " events"))
			}
			x.T.Blocked("prerequisite", "a burst of %d events: %d came, %s", count, n, st.Seen())
		}
	}
}

// Shut ends the session.
func (x *Session) Shut() {
	x.Over = true
	x.T.request("shut", x.fill(x.T.HTTP().Shut)).Close()
}

// request makes a request that the profile spells out and reads the answer. An answer that does not say that it worked blocks
// the case.
func (w *T) request(name string, r Request) *Stream { return w.requireWorked(r, w.exchange(name, r)) }

func (w *T) exchange(name string, r Request) *Stream {
	st, err := w.Try(name, r)
	if err != nil {
		w.Inconclusive("connection %s cannot be opened: %v", name, err)
	}
	st.Read(cmp.Or(w.AnswerWithin, w.Reply()))
	return st
}

func (w *T) requireWorked(r Request, st *Stream) *Stream {
	if !r.Worked(st.Resp.Status) {
		st.noteUnanswered()
		w.Blocked("prerequisite", "%s %s: expected %s, seen %s", r.Method, r.Path, wanted(r), st.Answer())
	}
	return st
}

func wanted(r Request) string {
	if r.Status != 0 {
		return fmt.Sprintf("status %d", r.Status)
	}
	return "a status of 200 to 299"
}

// Try sends a request; the error says that no connection could be opened.
func (w *T) Try(name string, r Request) (*Stream, error) {
	if w.HTTP2 && r.Origin() == "" {
		return w.send(name, r, nil)
	}
	return w.send(name, r, closing)
}

var closing = []Field{{"Connection", "close"}}

// Send is Try without Connection: close, which lets a server leave the end of its response unmarked.
func (w *T) Send(name string, r Request) (*Stream, error) { return w.send(name, r, nil) }

const plainText = "text/plain; charset=utf-8"

// oneLine keeps a target's session id from adding lines to a request.
var oneLine = strings.NewReplacer("\r", " ", "\n", " ").Replace

// send writes one request on a connection of its own. Fields replace the profile's headers of the same name.
func (w *T) send(name string, r Request, fields []Field) (*Stream, error) {
	if origin := r.Origin(); origin != "" {
		if !w.MayContact(origin) {
			w.Blocked("prerequisite", "the profile sends requests to %s, which is neither the target's host nor this machine: pass --allow-remote if it is yours", origin)
		}
		// What the probe has learnt of the target's version of HTTP says nothing of another origin.
		defer func(replica string, http2 bool) { w.Replica, w.HTTP2 = replica, http2 }(w.Replica, w.HTTP2)
		w.Replica, w.HTTP2 = origin, false
	}
	return w.SendRaw(name, w.encode(r, fields))
}

func (w *T) encode(r Request, fields []Field) string {
	header := r.withHeaders(w.HTTP().Header, false).Header
	if r.Body != "" && header["Content-Type"] == "" {
		header["Content-Type"] = plainText
		if json.Valid([]byte(r.Body)) {
			header["Content-Type"] = "application/json"
		}
	}
	if r.Method != "GET" || r.Body != "" {
		header["Content-Length"] = fmt.Sprint(len(r.Body))
	}
	var b strings.Builder
	version := "HTTP/1.1"
	if w.HTTP2 {
		version = "HTTP/2.0"
	}
	host := w.host()
	if origin := r.Origin(); origin != "" {
		_, host, _ = strings.Cut(origin, "://")
		r.Path = "/" + strings.TrimPrefix(r.Path[len(origin):], "/")
	}
	fmt.Fprintf(&b, "%s %s %s\r\nHost: %s\r\n", r.Method, r.Path, version, oneLine(cmp.Or(header["Host"], host)))
	delete(header, "Host")
	for _, f := range fields {
		delete(header, http.CanonicalHeaderKey(f.Name))
	}
	for _, name := range sortedKeys(header) {
		fmt.Fprintf(&b, "%s: %s\r\n", name, oneLine(header[name]))
	}
	for _, f := range fields {
		fmt.Fprintf(&b, "%s: %s\r\n", f.Name, f.Value)
	}
	return b.String() + "\r\n" + r.Body
}

// SendRaw writes octets on a new connection and reads what comes as one response.
func (w *T) SendRaw(name, octets string) (*Stream, error) {
	c, err := w.Connect(name)
	if err != nil {
		return nil, err
	}
	return w.write(c, octets), nil
}

func (w *T) write(c *conformance.Conn, octets string) *Stream {
	st := &Stream{Name: c.Name, Request: octets, T: w, Conn: c, Resp: Response{http2: w.HTTP2}}
	// A write that fails is no finding by itself: what the target did shows when the answer is read.
	_, _ = c.Write([]byte(octets))
	return st
}

func sortedKeys(m map[string]string) []string {
	keys := make([]string, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}

// shutAll ends what the case has left open. It gives no verdict: the case has ended.
func (w *T) shutAll() {
	shut := w.HTTP().Shut
	if !shut.Given() || w.Context().Err() != nil {
		return
	}
	for _, x := range w.sessions {
		if x.Over {
			continue
		}
		if st, err := w.Try("shut", x.fill(shut)); err == nil {
			st.Read(time.Second)
			st.Close()
		}
	}
}
