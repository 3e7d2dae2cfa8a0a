package play

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

// maxFed bounds the messages that keep the workers of a run busy until the other runs of its round are ready for the fault.
const maxFed = 300

// workerName is that of a worker's side, link and process.
func workerName(n int) string { return fmt.Sprint(Worker, " ", n) }

// A worker is the [driver.Events] and the [driver.Handler] of one of a run's competing receivers.
type worker struct{ side }

func (w worker) Started(text string) {
	w.handled("starts", text, func(text string, at time.Duration) {
		w.history.Start(w.worker, text, at)
		w.busyUntil = time.Now().Add(time.Duration(w.outcome.Schedule.WorkMS)*time.Millisecond + w.timing.Quiet)
	})
}

func (w worker) Finished(text string) {
	w.handled("finishes", text, func(text string, at time.Duration) {
		w.log.events = append(w.log.events, deliverymodel.Event{Kind: deliverymodel.Got, Text: text})
		if w.history.Finish(w.worker, text, at) {
			w.progress = time.Now()
		}
	})
}

func (w worker) Aborted(text string) {
	w.handled("aborts", text, func(text string, _ time.Duration) { w.history.Abort(w.worker, text) })
}

// handled records an event of a handler. tell passes it on to the history, under the run's lock.
func (w worker) handled(verb, text string, tell func(text string, at time.Duration)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.events++
	if w.events > w.maxEvents || w.isForeign(text) {
		return
	}
	w.lastEvent = time.Now()
	w.active.Store(w.lastEvent.UnixNano())
	at := w.lastEvent.Sub(w.began)
	w.log.handlers = append(w.log.handlers, handling{w.worker, verb, bounded(text), at})
	tell(bounded(text), at)
}

// A single receiver may report its handlers too. Only their end counts there.

func (*run) Started(string)         {}
func (r *run) Finished(text string) { r.Got(text) }
func (*run) Aborted(string)         {}

// running returns the messages that a worker works on, and whether the driver reports such things at all.
func (r *run) running(worker int) (texts []string, timed bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.history.Running(worker), r.history.Timed()
}

// meetWorkerFault keeps the workers busy until the round's fault has met its victim, and gives the others the time to take over. With
// again, the next step meets that takeover.
func (r *run) meetWorkerFault(ctx context.Context, step Step, again bool) {
	c, name, before := step.Crash, r.queueLink(step.Crash.victim()), r.counts()
	r.nextRound()
	r.disarm(name)
	feed := func() {
		if n := r.counts(); n.Sent-n.Arrived < len(step.Burst) && n.Sent < before.Sent+maxFed {
			r.send(0)
		}
	}
	r.send(step.Burst...)
	if c.Recovering {
		r.stopTakeover(ctx, r.links[name])
	} else {
		r.await(ctx, r.Patience+time.Duration(r.outcome.Schedule.WorkMS)*time.Millisecond, func() bool {
			feed()
			held, timed := r.running(c.victim())
			return held != nil || !timed && r.counts().Arrived >= before.Arrived+len(step.Burst)
		})
	}
	r.round.arrived.Add(1)
	r.round.arrive()
	if !r.await(ctx, math.MaxInt64, func() bool { feed(); return isClosed(r.round.down) }) {
		return
	}
	r.record(name, proxy.Record{Event: c.verb()})
	if c.How == Cut || c.Recovering {
		r.links[name].Break()
		r.links[name].Refuse()
	}
	held, timed := r.running(c.victim())
	r.outcome.InVain = timed && held == nil
	r.send(c.During...)
	if again && held != nil {
		r.met = held[0]
	} else if !again {
		r.awaitTakeover(ctx, c, held)
	}
	r.round.waited()
	if !reached(ctx, r.round.up) {
		return
	}
	recovers := Sender // whose link tells whether deliveries can be expected
	if !slices.Contains(r.Links(), Sender) {
		recovers = r.queueLink(r.outcome.Schedule.Workers)
	}
	switch c.How {
	case Cut:
		r.links[name].Restore()
		r.record(name, proxy.Record{Event: "restore its link"})
		recovers = name
	case Pause:
		r.record(name, proxy.Record{Event: "let it go on (SIGCONT)"})
	}
	if !again {
		r.afterFault(ctx, nil, recovers)
	}
}

// stopTakeover stops a worker's link when it carries the message of a worker that is gone. Another worker may get that message first.
func (r *run) stopTakeover(ctx context.Context, link *proxy.Link) {
	if r.met == "" {
		return
	}
	link.Arm(proxy.Fault{Kind: proxy.Swallow, Text: r.met})
	r.await(ctx, r.Lease(r.timing.Reply), func() bool {
		stopped := link.Status().Triggered
		r.mu.Lock()
		defer r.mu.Unlock()
		return stopped || r.history.Starts(r.met) > 1
	})
}

// awaitTakeover waits until the messages that the victim had have been started again, or for as long as a lease may last. That is also
// the watch for a second start which the guarantees forbid.
func (r *run) awaitTakeover(ctx context.Context, c *Crash, held []string) {
	if held == nil {
		sleep(ctx, r.timing.Reply)
		return
	}
	r.await(ctx, r.Lease(r.timing.Reply), func() bool {
		r.mu.Lock()
		defer r.mu.Unlock()
		absent := r.history.Absent()
		return !slices.ContainsFunc(held, func(text string) bool {
			return r.history.Starts(text) < 2 && (c.How != Stop || slices.Contains(absent, text))
		})
	})
	sleep(ctx, 2*deliverymodel.LeastOverlap)
}

// Lease returns for how long another worker may take to get the message of one that has failed.
func (s *Setup) Lease(margin time.Duration) time.Duration {
	return cmp.Or(s.Redelivery, s.Patience-margin) + margin
}

// disturbWorker does to the victim's process what a round's crash says.
func (s *Setup) disturbWorker(ctx context.Context, g *generation, c *Crash, together *round) error {
	name, wentDown := workerName(c.victim()), func() { close(together.down) }
	switch c.How {
	case Cut: // each run has a link of its own
		wentDown()
	case Pause:
		resume, err := g.process(name).Pause()
		if err != nil {
			return fmt.Errorf("a worker cannot be paused: %w", err)
		}
		wentDown()
		together.waiting.Wait()
		resume()
	case Stop:
		if err := g.release(name).Stop(ctx, s.Patience, wentDown); err != nil {
			return fmt.Errorf("a worker cannot be stopped: %w", err)
		}
	default:
		g.release(name).Kill()
		wentDown()
	}
	close(together.up)
	return nil
}

func isClosed(stage <-chan struct{}) bool {
	select {
	case <-stage:
		return true
	default:
		return false
	}
}
