package play

import (
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/model/deliverymodel"
)

// restart begins to open a side that was killed, on its own links. The channel gets the result.
func (r *run) restart(ctx context.Context, process string) <-chan error {
	if process == Broker {
		opened := make(chan error, 1)
		opened <- nil
		return opened
	}
	for _, name := range r.LinksOf(process) {
		if SideOf(name) == process {
			r.links[name].Restore()
		}
	}
	e := r.endpoints[process]
	e.Resume = true
	r.endpoints[process] = e
	return r.startSide(ctx, process)
}

func (r *run) restoreLinks(process string) {
	for _, name := range r.LinksOf(process) {
		r.links[name].Restore()
	}
}

// resume opens a side that was killed, and restores the links.
func (r *run) resume(ctx context.Context, process string) error {
	defer r.restoreLinks(process)
	// A broker may keep it waiting until the session of the dead process has expired.
	began, least := time.Now(), r.ReadyWithin(r.timing)
	within, opened := least+LongWait*r.Patience, r.restart(ctx, process)
	if r.options.JudgesRestart {
		r.await(ctx, least, func() bool { return len(opened) > 0 })
		// Only a driver that has resumed in another run is known to be able to.
		if _, able := r.resumed.Load(process); able && r.staysUnready(ctx, opened, began) {
			return r.outcome.Err
		}
	}
	err := r.awaitSide(ctx, process, opened, within)
	if err == nil {
		r.resumed.Store(process, true)
	}
	return err
}

// staysUnready waits for a side as in any other stall, and reports whether the run ends in that stall.
func (r *run) staysUnready(ctx context.Context, opened <-chan error, began time.Time) bool {
	r.await(ctx, math.MaxInt64, func() bool { return len(opened) > 0 || !r.waits(Unready, time.Since(began)) })
	if len(opened) > 0 {
		return false
	}
	waited, doubt := time.Since(began), r.control(ctx)
	if len(opened) > 0 {
		return false
	}
	r.outcome.Stall, r.outcome.Waited, r.outcome.Err, r.outcome.Printed = Unready, waited, doubt, r.printed(r.life)
	r.add(deliverymodel.Restored, "")
	r.add(deliverymodel.Sent, r.text(r.counts().Sent+1)) // which the application cannot send or receive without that side
	return true
}

// stopRecovery starts a process again, and lets it recover up to the place of the step's crash. That may come before it is ready.
func (r *run) stopRecovery(ctx context.Context, step Step) {
	c := step.Crash
	r.disarm(r.LinksOf(c.Process)...)
	stopped := r.holdsOne
	if c.Point != "" {
		r.armFor(c.Point, r.met)
	} else if step.Link != "" {
		r.armStop(step)
		stopped = func() bool { return r.links[step.Link].Status().Triggered }
	}
	opened := r.restart(ctx, c.Process)
	r.await(ctx, r.ReadyWithin(r.timing), func() bool { return len(opened) > 0 || stopped() })
	// A program may exit if its first connection fails, so no exit is blamed on a run that has stopped a side before it was ready.
	r.outcome.Opened = len(opened) > 0
	r.restoreLinks(c.Process)
	if c.Point == "" && step.Link == "" {
		return
	}
	// The message may have to wait for a lease. One that has arrived need not come again at all.
	if r.Expect.Forbid(deliverymodel.Lost) {
		r.await(ctx, r.Lease(r.timing.Reply), func() bool { return stopped() || !r.owes(r.met) })
	}
	r.await(ctx, r.timing.Reply, stopped)
}

// owes reports whether a message, named without its padding, is acknowledged and has not arrived.
func (r *run) owes(message string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.ContainsFunc(r.history.Absent(), func(text string) bool { return strings.HasPrefix(text, message) })
}
