package property

import (
	"slices"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/session/guide"
)

type tiesQueuesKey struct{}

// mayTieQueues reports whether a queue of a session may end with the connection that has made it. Few sessions need the answer, so the
// first of them makes the experiment. One that decides nothing excuses the target for that session alone.
func (x *search) mayTieQueues(steps []step) bool {
	if !slices.ContainsFunc(steps, guide.IsTransient) {
		return false
	}
	known := casecontext.Shared[atomic.Pointer[bool]](x.t.Context(), tiesQueuesKey{})
	if ties := known.Load(); ties != nil {
		return *ties
	}
	var ties, decided bool
	x.t.Try(check.Run(func(s *check.T) { ties, decided = guide.TiesQueues(s) }))
	if decided {
		known.Store(&ties)
	}
	return ties || !decided
}
