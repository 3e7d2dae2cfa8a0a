package feed

import (
	"context"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// A Memory is what the cases of one run have learnt of the target, as far as it bears on how streams are read.
type Memory struct {
	Split    atomic.Pointer[string] // what has shown that workers do not share their events
	Disorder atomic.Pointer[Disorder]
	Log      atomic.Pointer[Log]

	RefusesStreams atomic.Bool // it has done so with none open
	IDsAreText     atomic.Bool // it compares them as such
	SharesIDs      atomic.Bool // two events in a row have had one id

	Published, PublishedAtRestart atomic.Int64

	outage   Outage
	perEvent atomic.Int64 // nanoseconds, in the latest long burst
}

// Memory returns that of the run.
func (s *Server) Memory() *Memory { return Kept[Memory](s.Context()) }

type keyOf[V any] struct{}

// Kept returns the one value of a type that the cases of a run share.
func Kept[V any](ctx context.Context) *V { return casecontext.Shared[V](ctx, keyOf[V]{}) }
