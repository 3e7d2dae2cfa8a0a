package partstest

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/replaymodel"
)

// A ReplayBuffer keeps recent events, so that a reader can resume after the last one that it has.
type ReplayBuffer interface {
	// Append stores an event and returns its id, which may have any form.
	Append(data string) (id string, err error)
	// After returns the events that followed an id, oldest first. gap says that some may be missing, and so does an error.
	// The id may be one that Append has never returned, and of another form.
	After(id string) (events []Event, gap bool, err error)
}

// ReplayTopics is a replay buffer whose contract says Topics.
type ReplayTopics interface {
	// Topic returns the buffer of a topic or stream. Each call with the same name has the same events. Append may refuse an unusual name.
	Topic(name string) ReplayBuffer
}

// An Event is a replayed event.
type Event struct {
	ID   string
	Data string
}

// A ReplayContract promises the newest events that are within all of its limits. A limit of zero is none. A buffer may keep more,
// but not ever more.
type ReplayContract struct {
	Count    int           // events
	Bytes    int           // of their data
	Overhead int           // the most bytes that an event counts for besides its data
	Age      time.Duration // events younger than this

	// FreesAfter promises that an older event takes no room, nor does anything that is kept beside it; 0: a sweep may come at any time.
	// A leak in a buffer that does not follow the test's clock is a failure only with this.
	FreesAfter time.Duration

	// SignalsGaps says that After reports a gap for an id after which events are missing, and for one that it does not know.
	SignalsGaps bool
	// ResumesAtEdge says that After serves an id whose own event is evicted if all later events are kept, as numbered ids allow.
	ResumesAtEdge bool
	// Concurrent says that the buffer is safe for concurrent use.
	Concurrent bool
	// Retryable says that a concurrent call may return an error and have no effect, as under a busy database. It is then repeated alone.
	Retryable bool

	// EvictedOnly limits SignalsGaps to ids that the buffer has given out.
	EvictedOnly bool
	// NoticesRestarts says that After reports a gap for an id that an earlier part from the factory has given out.
	NoticesRestarts bool
	// OwnedResults says that the caller may keep, change and append to the slice that After returns.
	OwnedResults bool
	// Topics says that the buffer is a [ReplayTopics]. The limits are those of each topic.
	Topics bool
	// SharedBudget says that the limits count the events of all topics together, of which the oldest go first.
	SharedBudget bool

	// RealTime says that the part does not follow the test's clock and cannot run in a bubble. VirtualTime says that it follows that
	// clock although it uses the network. Without either, the test finds out.
	RealTime, VirtualTime bool

	// Volume is how many entries the largest sequences have, for a part that is too slow for 100,000; 0: that many.
	Volume int
}

// TestReplayBuffer checks that a buffer replays exactly what followed an id, and passes off no incomplete replay as complete.
func TestReplayBuffer(t *testing.T, newBuffer func(testing.TB) ReplayBuffer, c ReplayContract) {
	t.Helper()
	c.tester(newBuffer).test(t)
}

// FuzzReplayBuffer checks the laws of [TestReplayBuffer] on sequences that the fuzzer chooses.
func FuzzReplayBuffer(f *testing.F, newBuffer func(testing.TB) ReplayBuffer, c ReplayContract) {
	f.Helper()
	c.tester(newBuffer).fuzz(f)
}

func (c ReplayContract) tester(newBuffer func(testing.TB) ReplayBuffer) *tester {
	return newTester(newBuffer, c.call, parts.Contract{
		Role: parts.ReplayBuffer, Concurrent: c.Concurrent, Retryable: c.Retryable, StatedVolume: c.Volume, NoticesRestarts: c.NoticesRestarts,
		Topics: c.Topics, SharedBudget: c.SharedBudget, OwnedResults: c.OwnedResults,
		FreesAfter: c.FreesAfter, RealTime: c.RealTime, VirtualTime: c.VirtualTime,
		Replay: replaymodel.Contract{
			Count: c.Count, Bytes: c.Bytes, Overhead: c.Overhead, Age: c.Age, SignalsGaps: c.SignalsGaps, ResumesAtEdge: c.ResumesAtEdge,
			EvictedOnly: c.EvictedOnly,
		},
	})
}

func (c ReplayContract) call(root ReplayBuffer) parts.Instance {
	b := root
	owner := callerOf(c.OwnedResults, func(e *Event) { e.Data = parts.Overwritten })
	return func(call parts.Call) parts.Result {
		switch call.Method {
		case parts.Topic:
			b = root.(ReplayTopics).Topic(call.Text.Value)
			return parts.Result{}
		case parts.Overwrite, parts.Reread:
			return owner.reuse(call.Method)
		case parts.Append:
			id, err := b.Append(call.Text.Value)
			return parts.Result{ID: id, Error: parts.ErrorText(err)}
		}
		events, gap, err := b.After(call.Text.Value)
		owner.got(events)
		result := parts.Result{Events: make([]replaymodel.Event, len(events)), Gap: gap, Error: parts.ErrorText(err)}
		for i, e := range events {
			result.Events[i] = replaymodel.Event(e)
		}
		return result
	}
}
