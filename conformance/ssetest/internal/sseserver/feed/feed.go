// Package feed is the connection layer of the suite sse-server: it publishes numbered events, reads streams and waits for them. What a
// stream has brought comes out as a [Record] or a [Delivery]. It finds fault with nothing.
package feed

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/model/llmmodel"
)

// A Feed is the events of one case in one session, and the streams that have brought them. Events are numbered from 1. Each holds a token
// with its number, unless a witness numbers them.
type Feed struct {
	Budget
	Session *wire.Session
	Witness *Witness // nil: events are recognised by their tokens
	Streams []*Reader
	// Sink, if not nil, is shown what is published, and the streams unless they are Unmonitored.
	Sink        Sink
	Unmonitored bool // a monitor knows nothing of restarts and evicted ids
	// Doubted says that the case has ended as inconclusive, mostly because events did not come.
	Doubted bool

	Prefix       string            // of its tokens
	PlainPadding int               // octets behind the token of each plain event
	Last         int               // the number of the newest event
	Largest      int               // octets behind a token
	Refused      map[int]bool      // the target did not accept these, so they may arrive or not
	Around       map[int][2]string // the text before and behind the token of each event that has any
	Alone        map[int]string    // the text of each event that has no token

	Resumes bool // a stream was asked for with Last-Event-ID
	Behind  int  // events, before the newest such stream

	overdue    overdue
	source     source       // nil: the feed makes its own events
	concurrent map[int]int  // for events that were in flight together, the first of them
	idLengths  map[int]bool // of the events that streams have brought
}

// A Sink is shown the traffic of a feed. Nothing comes back from it.
type Sink interface {
	Published(n int, p traffic.Publication)
	Opened(traffic.Request) traffic.Sink
}

// Marks say how the publications of a feed are known in its events.
type Marks struct {
	// Numbers returns the publications whose tokens are in the data of an event.
	Numbers func(data string) []int
	// Decode, if not nil, undoes an encoding of the data.
	Decode func(data string) string
	// Bare says that the data is the published text alone, Several that a publication makes several events, and Unordered that their
	// order is not judged.
	Bare, Several, Unordered bool
	// Unconfirmed reports whether the request for a publication was not seen to work.
	Unconfirmed func(n int) bool
}

// New opens a session, and returns its feed.
func New(w *wire.T) *Feed {
	speak(w) // the login needs the version of HTTP
	return newIn(w, w.Open())
}

// Another returns the feed of a further session of the same case.
func (f *Feed) Another() *Feed { return New(f.T) }

// Within returns a new feed in the same session, for a trial.
func (f *Feed) Within(trial *conformance.T) *Feed {
	session := *f.Session
	session.T = wire.NewT(trial)
	return newIn(session.T, &session)
}

// JoinSession has the feed go on in the session of another.
func (f *Feed) JoinSession(other *Feed) {
	session := *other.Session
	session.T = f.T
	f.Session = &session
}

func newIn(w *wire.T, session *wire.Session) *Feed {
	f := &Feed{
		Budget: Budget{Server: Server{T: w, Known: speak(w)}, Began: time.Now()}, Session: session, Prefix: w.Unique("assay") + "-n",
		Refused: map[int]bool{}, Around: map[int][2]string{}, Alone: map[int]string{}, concurrent: map[int]int{}, idLengths: map[int]bool{},
	}
	f.source = sourceOf(f)
	return f
}

// Marks returns those of the feed.
func (f *Feed) Marks() Marks {
	m := Marks{Numbers: f.numbersIn, Bare: f.Known.Bare, Several: f.HTTP().Publish.Events > 1, Unordered: !f.OrderIsJudged()}
	m.Unconfirmed = func(n int) bool { return f.Refused[n] }
	if f.HTTP().SendsBase64() {
		m.Decode = Decoded
	}
	return m
}

// Token returns the word by which event n is recognised.
func (f *Feed) Token(n int) string { return token(f.Prefix, n) }

func token(prefix string, n int) string { return fmt.Sprintf("%s%dx", prefix, n) }

// Numbers returns those of the events that a stream has brought in e. A server may put several into one.
func (f *Feed) Numbers(e *wire.Event) []int {
	if f.Witness != nil {
		return f.Witness.numbers(e)
	}
	return f.numbersIn(e.Data())
}

func (f *Feed) numbersIn(data string) (found []int) {
	for _, rest := range strings.Split(data, f.Prefix)[1:] {
		digits, _, _ := strings.Cut(rest, "x")
		if n, err := strconv.Atoi(digits); err == nil && n > 0 && n <= f.Last && !slices.Contains(found, n) {
			found = append(found, n)
		}
	}
	return found
}

// Inconclusive ends the case as undecided, and sets Doubted.
func (f *Feed) Inconclusive(format string, args ...any) {
	f.Doubted = true
	f.T.Inconclusive(format, args...)
}

// AnswerRequest returns the request for an answer and its format, if the target serves answers.
func (f *Feed) AnswerRequest() (r wire.Request, format llmmodel.Format, serves bool) {
	r = f.HTTP().Stream
	r.Path = f.Session.Path("")
	if f.Target().Reference() {
		r = ReferenceAnswer
	}
	format, serves = llmmodel.FormatAt(r.Path)
	return r, format, serves && r.Method == http.MethodPost
}

// ReferenceAnswer asks for the reference's second stream, which has the format of an LLM.
var ReferenceAnswer = wire.Request{Method: "POST", Path: "/v1/chat/completions", Body: `{"stream":true,"stream_options":{"include_usage":true}}`}

// RestartTarget kills the server and starts it again.
func (f *Feed) RestartTarget() {
	// A restart would hide that the target has died.
	f.RequireAlive()
	f.Memory().Log.Store(nil)
	f.Memory().PublishedAtRestart.Store(f.Memory().Published.Load())
	if err := casecontext.ServerOf(f.Context()).Target().Restart(f.Context()); err != nil {
		f.Inconclusive("the target did not start again: %v", err)
	}
}
