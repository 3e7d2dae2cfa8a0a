package session

import (
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A session is a case of named readers, whose steps are kept for a script.
type session struct {
	*check.T
	readers   map[string]*feed.Reader
	seen      map[int]*wire.Event    // the events whose ids are known
	resumedAt map[string]feed.Cursor // by reader, its latest Last-Event-ID

	counts map[string]int // of what has happened, for points
	points []string       // of coverage

	lateHead    bool // the latest stream was answered only with its first event
	getsHistory bool // a new stream has brought earlier events

	unordered  int // the last event that was published together with others
	restarted  int // the last event before the latest restart
	unpromised int // the last event that a restart or large events may have pushed out of the replay buffer
}

func newSession(t *check.T) *session {
	t.KeepSteps()
	return &session{T: t, readers: map[string]*feed.Reader{}, seen: map[int]*wire.Event{}, resumedAt: map[string]feed.Cursor{}, counts: map[string]int{}}
}

// inSteps makes a case of a session.
func inSteps(run func(*session)) func(*check.T) {
	return func(t *check.T) {
		t.Unmonitored = true
		run(newSession(t))
	}
}

// A memory is what the sessions of one run have learnt of the target.
type memory struct {
	ring         atomic.Pointer[basic.RingSize]
	storesEvents atomic.Bool // across a restart

	longerIDsHeld atomic.Bool

	grown       atomic.Pointer[string] // how far
	passedRound atomic.Bool
}

func (t *session) remembered() *memory { return feed.Kept[memory](t.Context()) }
