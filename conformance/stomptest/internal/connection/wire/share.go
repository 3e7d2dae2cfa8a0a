package wire

import (
	"context"
	"slices"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/place"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// Share runs a case with existing destinations of its own, if the profile lists any. What a case needs shows only as it runs, and a
// wait in the middle would eat its deadlines. So one that has too few is dropped and started again with more.
func Share(ctx context.Context, caps conformance.Capabilities, c *conformance.Case, start conformance.Start) conformance.CaseResult {
	known, _ := caps.State.(place.Found)
	if known.Listed == nil {
		return start(ctx, c.Run)
	}
	if known.Behaviour.NoneLeft && c.ID != traits.StoppageCase {
		return start(ctx, func(_ context.Context, t *conformance.T) {
			t.Blocked(traits.StoppageCase, "the destinations that the profile lists stop working; list some that outlast their subscribers")
		})
	}
	from := known.Listed.Pool
	outer := place.LeaseOf(ctx)
	if outer != nil {
		from = outer.Pool
	}
	var atLeast place.Count
	if c.Lasts > 0 { // too long to start again
		atLeast = known.Listed.Size
	}
	for {
		loan := from.Lend(c.Title, atLeast)
		if slices.ContainsFunc(loan, func(d *place.Existing) bool { return !d.Empty }) {
			start(ctx, func(_ context.Context, t *conformance.T) { NewClient(t).Drain(loan) })
		}
		l := &place.Lease{Pool: place.NewPool(loan)}
		var again atomic.Bool
		running, drop := context.WithCancel(place.WithLease(ctx, l))
		l.Lacks = func(k traits.PlaceKind) {
			if from.NeedsMore(c.Title, k, loan) {
				again.Store(true)
				drop()
			} else if outer != nil {
				outer.Lacks(k)
			}
		}
		res := start(running, c.Run)
		drop()
		stale := l.Leftovers.Close(l.Used)
		from.GiveBack(loan)
		if again.Load() && ctx.Err() == nil {
			continue
		}
		if stale != "" && res.Verdict != conformance.NotRun {
			res.Verdict, res.Findings = conformance.Inconclusive, nil
			res.Reason = "a message of an earlier case arrived at " + stale + " after it was drained; list more destinations, or raise deadlines.quiet"
		}
		return res
	}
}

// Recycle says that the case has closed the connections that used its destinations so far, so that listed ones can serve it again.
func (s *Client) Recycle() {
	if s.Lease == nil {
		return
	}
	var done, kept []*place.Existing
	for _, d := range s.Lease.Used {
		if s.markers != nil && s.markers.destination == d.Name {
			kept = append(kept, d)
		} else {
			done = append(done, d)
		}
	}
	s.Lease.Leftovers.Close(done)
	s.Lease.Used = kept
	s.Drain(done)
	for _, d := range done {
		s.Lease.Put(d)
	}
}
