package sseserver

import (
	"sync"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
)

// A memory is what the cases of one run have learnt of the target.
type memory struct {
	symptoms      sync.Map               // by key, the first of events that did not arrive as published
	split         atomic.Pointer[string] // what has shown that workers do not share their events
	plainResume   atomic.Pointer[conformance.Verdict]
	ring          atomic.Pointer[ringSize]
	longerIDsHeld atomic.Bool
	textualIDs    atomic.Pointer[textualIDs]

	disorder atomic.Pointer[disorder]
	record   atomic.Pointer[record]
	replay   atomic.Pointer[replayTrait]
	races    sync.Map // by id, the symptom of each case that has had a wrong result
	sighted  sync.Map // by id, the cases in which a witness has seen a fault

	refusesStreams atomic.Bool // it has done so with none open
	storesEvents   atomic.Bool // across a restart

	published, publishedAtRestart atomic.Int64
	ages                          ages
	perEvent                      atomic.Int64           // nanoseconds, in the latest long burst
	failedAt                      atomic.Int64           // the age at which the running case has met a failure of age
	grown                         atomic.Pointer[string] // how far
	passedRound                   atomic.Bool
}

type memoryKey struct{}

func (h *history) memory() *memory { return casecontext.Shared[memory](h.Context(), memoryKey{}) }
