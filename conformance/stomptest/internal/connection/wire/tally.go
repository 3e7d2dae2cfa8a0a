package wire

import (
	"maps"
	"sync"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// An Age counts the frames that the cases of a run have sent, by command. The target may have had others.
type Age map[string]int

// A tally is what the recorded connections of a run have met. It is safe for concurrent use.
type tally struct {
	mu   sync.Mutex
	age  Age
	errs atomic.Bool // an ERROR has arrived
	// drainsPerConn is how many subscriptions the target takes on one connection; 0: all of a drain.
	drainsPerConn atomic.Int32
}

type tallyKey struct{}

func (s *Client) tally() *tally { return casecontext.Shared[tally](s.Context(), tallyKey{}) }

func (c *tally) count(command string) {
	switch command {
	case "CONNECT", "SUBSCRIBE", "SEND", "BEGIN", "ACK":
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.age == nil {
			c.age = Age{}
		}
		c.age[command]++
	}
}

// Age returns how much the run has used the target so far.
func (s *Client) Age() Age {
	c := s.tally()
	c.mu.Lock()
	defer c.mu.Unlock()
	return maps.Clone(c.age)
}

// HasSeenError reports whether an ERROR has arrived in any case of the run.
func (s *Client) HasSeenError() bool { return s.tally().errs.Load() }
