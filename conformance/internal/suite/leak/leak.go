package leak

import (
	"context"
	"errors"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/profile"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// A Cycle is something that begins and ends, and leaves nothing behind on a sound server.
type Cycle struct {
	// ID names a finding in baselines.
	ID string
	// Each ends the headline "Keeps something of each", and Plural is what a round counts, such as "clients".
	Each, Plural string
	// AtOnce is how many are under way together. It is the same in every round, so that no high-water mark grows.
	AtOnce int
	// Round is the size of the first round, if there is time for that.
	Round int
	// Play plays up to n at once, and returns how many the server has taken. It calls present while they are under way.
	Play func(n int, present func()) (int, error)
	// Control causes the traffic of so many calls of Play with n cycles each, without those cycles.
	Control func(calls, n int) error
}

// A Server is a target as a suite plays it.
type Server struct {
	// Cycles has the plainest first, since a leak is reported under the first one that shows it.
	Cycles []Cycle
	// Stir lets the server notice the clients that have left, which many do only when they write. It also keeps the connections alive that
	// have to stay. An error says that one of those is lost. It may be nil.
	Stir func() error
	// Release is how long the server may keep what a client has left behind, unless the profile's leak.release says so; 0: the default.
	// Stated says that the user has chosen it.
	Release time.Duration
	Stated  bool
	// AssayGrows says that Assay itself keeps something of each cycle, so that a heap which it shares with the server says nothing.
	AssayGrows bool
}

// Case returns the case of a suite. open is called again after each restart of the target.
func Case(id, law string, needs conformance.Needs, open func(*conformance.T) Server) conformance.Case {
	return conformance.Case{
		ID: id, Title: "the server keeps nothing of clients that have left", Laws: []string{law}, Needs: needs,
		Alone: true, Last: true, Final: true, Long: true, Lasts: 2 * mostBursts * profile.MaxRelease,
		Run: func(_ context.Context, t *conformance.T) { judge(t, law, open) },
	}
}

// Batch runs play in a trial, so that its connections end with it and a refusal does not end the case. It returns the count of play.
func Batch(t *conformance.T, n int, play func(*conformance.T) int) (played int, err error) {
	res := t.Try(func(ctx context.Context, trial *conformance.T) {
		casecontext.PaceOf(ctx).Unrepeatable()
		if n > 1 {
			defer trial.Rewind() // masking the records of thousands of clients would take time and memory
		}
		played = play(trial)
	})
	if res.Verdict != conformance.Pass {
		return 0, errors.New(res.Reason)
	}
	if n == 1 {
		t.Adopt(res)
	}
	return played, nil
}

// Narrowly calls dial, whose connections get buffers so small that some ten kilobytes of unread data fill them.
func Narrowly(t *conformance.T, dial func()) {
	defer casecontext.ConnectionsOf(t.Context()).Narrow()()
	dial()
}

// Flood is how many bytes fill a narrow connection and the usual buffers of a server behind it, in messages of FloodMessage bytes.
const Flood, FloodMessage = 12 * FloodMessage, 32_000
