package stress

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// run returns the error of a connection that the broker ended, or of a restart.
func (w *workload) run(o Options) (err error) {
	s := w.s
	w.places, w.persistent = []string{s.Place()}, o.Restarts > 0
	if s.Has(traits.Queues) && s.Has(traits.Acks) && s.Has(traits.ClientIndividual) && s.Has(traits.Redelivery) && w.version != "1.0" {
		w.places, w.mode = append(w.places, s.Place()), "client-individual"
	} else if w.persistent {
		s.Unsupported("restarts need queues with client-individual ACKs and redelivery")
	}
	for _, place := range w.places {
		s.MayHold(place)
	}
	for i := range w.consumed {
		w.consumed[i] = make(chan struct{}, 1)
	}
	line := &timeline{workload: w, progress: o.Progress}
	defer func() { line.publish(err == nil) }()
	for {
		ctx, stop := w.startClients()
		if !w.load(ctx, o, line) || w.restarts == o.Restarts {
			defer stop()
			w.drain(ctx, line)
			w.unanswered = w.producing.Load() > 0
			return context.Cause(ctx)
		}
		err := w.restart(ctx, o, line)
		stop()
		if err != nil {
			return err
		}
		w.ledger.restarted()
		w.holding.Store(false)
	}
}

// startClients starts producers and consumers. The first error of one ends ctx.
func (w *workload) startClients() (ctx context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(w.s.Context())
	var wg sync.WaitGroup
	random := func() *rand.Rand { return rand.New(rand.NewPCG(w.s.Rand().Uint64(), 0)) }
	for id := range 2 * len(w.places) {
		place, r := w.places[id/2], random()
		w.producing.Add(1)
		wg.Go(func() {
			defer w.producing.Add(-1)
			if err := w.produce(ctx, id, place, r); err != nil {
				cancel(fmt.Errorf("a producer's connection: %w", err))
			}
		})
		if id > 0 && !w.s.Has(traits.Queues) {
			continue // a second consumer would get copies
		}
		var faults *rand.Rand
		if id >= steadyProducers {
			faults = random()
		}
		wg.Go(func() {
			for ctx.Err() == nil {
				if err := w.consume(ctx, place, faults); err != nil {
					cancel(fmt.Errorf("a consumer's connection: %w", err))
				}
			}
		})
	}
	return ctx, func() {
		cancel(nil)
		wg.Wait()
	}
}

// load samples until the next restart or the end is due. It reports false if it was cut short.
func (w *workload) load(ctx context.Context, o Options, line *timeline) bool {
	for due := time.After(o.For / time.Duration(o.Restarts+1)); ; line.sample() {
		select {
		case <-time.After(max(sampleEvery, o.For/200)):
		case <-due:
			return true
		case <-ctx.Done():
			return false
		case <-o.Stop:
			w.interrupted = true
			return false
		}
	}
}

// restart kills the broker under its clients, with confirmed messages in its queues.
func (w *workload) restart(ctx context.Context, o Options, line *timeline) error {
	w.holding.Store(true)
	select {
	case <-time.After(w.s.Timing().Quiet):
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	line.sample()
	w.restarts++
	if err := o.Restart(w.s.Context()); err != nil {
		return fmt.Errorf("restart: %w", err)
	}
	line.sample()
	return nil
}

func (w *workload) drainTime() time.Duration { return 5 * w.s.Timing().Reply }

// drain stops the producers and waits until every message has arrived, or nothing has for five reply deadlines.
func (w *workload) drain(ctx context.Context, line *timeline) {
	w.stopping.Store(true)
	w.wakeProducers()
	for active := time.Now(); ctx.Err() == nil && time.Since(active) < w.drainTime(); {
		select {
		case <-time.After(sampleEvery):
		case <-ctx.Done():
		}
		if line.sample().Rate > 0 {
			active = time.Now()
			continue
		}
		done := w.producing.Load() == 0
		if b := w.ledger.balance(); done && b.missing() == 0 {
			return
		}
	}
}
