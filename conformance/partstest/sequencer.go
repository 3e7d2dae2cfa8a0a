package partstest

import (
	"slices"
	"testing"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/sequencemodel"
)

// A Sequencer takes numbered messages in any order and releases them in order. It is also called a reorder buffer.
type Sequencer interface {
	// Push takes a message and returns the data of all whose turn has now come. It may return an error for a duplicate, and for a
	// number beyond the window.
	Push(number uint64, data string) (released []string, err error)
}

// A SequencerContract describes the numbers that a sequencer accepts.
type SequencerContract struct {
	// Window counts the accepted numbers, the expected one included: with a window of 4 and 10 expected, 13 is held and 14 is ignored.
	// 0 accepts all numbers ahead.
	Window int
	// First is the number that a new sequencer expects.
	First uint64
	// WrapAfter is the number that is followed by 0, such as math.MaxUint16; 0: there is none. To test the wrap-around, First must be
	// within 100,000 of it.
	WrapAfter uint64
	// HoldBack is how many later messages a message may wait for, as in a media buffer that needs the next packet to learn a duration.
	// With 1, after 10 to 12 have come, 10 and 11 must be out and 12 may be. The window may begin at the oldest message that waits.
	HoldBack int

	// IdenticalDuplicates says that a duplicate always has the data of its original, so that the sequencer may keep either.
	IdenticalDuplicates bool
	// OwnedResults says that the caller may keep, change and append to the slice that Push returns.
	OwnedResults bool
	// Concurrent says that the sequencer is safe for concurrent use.
	Concurrent bool
	// Retryable says that a concurrent call may return an error and have no effect, as under a busy database. It is then repeated alone.
	Retryable bool

	// Volume is how many entries the largest sequences have, for a part that is too slow for 100,000; 0: that many.
	Volume int
}

// TestSequencer checks that each message is released once, in order and as soon as promised, and that duplicates and numbers beyond the
// window change nothing.
func TestSequencer(t *testing.T, newSequencer func(testing.TB) Sequencer, c SequencerContract) {
	t.Helper()
	c.tester(newSequencer).test(t)
}

// FuzzSequencer checks the laws of [TestSequencer] on sequences that the fuzzer chooses.
func FuzzSequencer(f *testing.F, newSequencer func(testing.TB) Sequencer, c SequencerContract) {
	f.Helper()
	c.tester(newSequencer).fuzz(f)
}

func (c SequencerContract) tester(newSequencer func(testing.TB) Sequencer) *tester {
	return newTester(newSequencer, c.call, parts.Contract{
		Role: parts.Sequencer, Concurrent: c.Concurrent, Retryable: c.Retryable, StatedVolume: c.Volume, IdenticalDuplicates: c.IdenticalDuplicates,
		OwnedResults: c.OwnedResults,
		Sequencer:    sequencemodel.Contract{Window: c.Window, First: c.First, WrapAfter: c.WrapAfter, HoldBack: c.HoldBack},
	})
}

func (c SequencerContract) call(s Sequencer) parts.Instance {
	owner := callerOf(c.OwnedResults, func(data *string) { *data = parts.Overwritten })
	return func(call parts.Call) parts.Result {
		if call.Method != parts.Push {
			return owner.reuse(call.Method)
		}
		released, err := s.Push(call.Number, call.Text.Value)
		owner.got(released)
		return parts.Result{Released: slices.Clone(released), Error: parts.ErrorText(err)}
	}
}
