package witness

import (
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A witness is the stream of a case against which its other streams are judged.
type witness struct {
	*feed.Witness
	*faults
	t           *check.T
	notedBuffer bool // its size
}

// faults are what the cases have found while they shared one log.
type faults struct {
	log *feed.Log

	firstWrongReplay wrongReplay
	hasHoles         bool // a replay has left out an event that no other has brought either
	losesLive        bool // an open stream has skipped an event
}

// A memory is what the witnesses of one run have learnt of the target.
type memory struct {
	replay atomic.Pointer[replayTrait]
	faults atomic.Pointer[faults]
	// trial has found the replay trait in place of the case that is about it.
	trial atomic.Pointer[conformance.CaseResult]
}

func remembered(t *check.T) *memory { return feed.Kept[memory](t.Context()) }

// watch opens a witness, which numbers the events of the case from now on.
func watch(t *check.T) *witness {
	t.Policy.Cites = ""
	t.KeepSteps()
	w := &witness{Witness: t.OpenWitness(), faults: remembered(t).faults.Load(), t: t}
	if w.faults == nil || w.log != w.Log {
		w.faults = &faults{log: w.Log}
		remembered(t).faults.Store(w.faults)
	}
	return w
}
