package play

import (
	"context"
	"math"
	"time"

	"github.com/assay/assay/model/deliverymodel"
)

// watch keeps a run open behind its last step, for a duplicate that waits for a timer. It sends nothing, and ends at the first duplicate.
func (r *run) watch(ctx context.Context) {
	began, planned := time.Now(), time.Duration(r.outcome.Schedule.WatchMS)*time.Millisecond
	goesOn := func() bool {
		waited := time.Since(began)
		return r.outcome.Err == nil && !r.hasDuplicate() && (waited < planned || r.options.Watches != nil && r.options.Watches(waited))
	}
	if r.outcome.Stall != NoStall || !r.Expect.Forbid(deliverymodel.Duplicated) || !goesOn() {
		r.outcome.Schedule.WatchMS = 0 // what the run has shown needs none
		return
	}
	r.await(ctx, math.MaxInt64, func() bool {
		r.pollStores(ctx, time.Since(began))
		return !goesOn()
	})
	r.readStores(ctx)
	r.outcome.Watched = time.Since(began)
	if planned == 0 && r.hasDuplicate() {
		// A repeat has no other run to wait for, and may meet the timer at another point of its period.
		again := (2*r.outcome.Watched + r.timing.Reply).Round(r.timing.Reply)
		r.outcome.Schedule.WatchMS = min(maxOutageMS, int(again.Milliseconds()))
	}
}

func (r *run) hasDuplicate() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.history.Shows(deliverymodel.Duplicated, r.Expect) != nil
}
