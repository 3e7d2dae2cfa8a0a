package stress

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// Options describe a load test.
type Options struct {
	For    time.Duration `json:"for"`
	Expect []string      `json:"expect"` // guarantees whose breach is a fail; see Guarantees
	// Stop ends the load early; the messages are still drained and accounted for.
	Stop <-chan struct{} `json:"-"`
	// Progress, if not nil, is told each interval.
	Progress func(conformance.Sample) `json:"-"`
}

var checks = [anomalies]struct{ name, guarantee, law string }{
	lost:             {"lost", "at-least-once", "STOMP-SEND-004"},
	duplicated:       {"duplicated", "at-most-once", "STOMP-SEND-004"},
	reordered:        {"reordered", "ordered", "STOMP-SEND-009"},
	corrupted:        {"corrupted", "intact", "STOMP-BODY-014"},
	abortedDelivered: {"aborted yet delivered", "atomic", "STOMP-TX-003"},
}

// Guarantees returns what can be expected.
func Guarantees() (names []string) {
	for _, c := range checks {
		names = append(names, c.guarantee)
	}
	return names
}

// ID is that of the case.
const ID = "stomp/server/stress/every-message"

// Case returns the load test.
func Case(o Options, subprotocols []string) conformance.Case {
	return conformance.Case{
		ID: ID, Title: "every message is accounted for under load", Alone: true, Lasts: o.For + 10*time.Minute,
		Laws:  []string{"STOMP-SEND-004", "STOMP-SEND-009", "STOMP-BODY-014", "STOMP-TX-003"},
		Needs: conformance.Needs{Options: []string{wire.Delivery}},
		Run: wire.Run(func(s *wire.T) {
			s.Steps(o)
			w := &workload{s: s, subprotocols: subprotocols, start: time.Now(), mode: "auto"}
			w.report(o, w.run(o))
		}),
	}
}

// run returns the error of a connection that the broker ended.
func (w *workload) run(o Options) error {
	s := w.s
	ctx, cancel := context.WithCancelCause(s.Context())
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel(nil)
	lanes, consumers := 1, 1
	if s.Has(wire.Queues) {
		consumers = 2
		if s.Has(wire.Acks) && s.Has(wire.ClientIndividual) && s.Has(wire.Redelivery) && s.Best() != "1.0" {
			lanes, w.mode = 2, "client-individual"
		}
	}
	random := func() *rand.Rand { return rand.New(rand.NewPCG(s.Rand().Uint64(), 0)) }
	var producing atomic.Int32
	for lane := range lanes {
		place := s.Place()
		s.Known.MayHold(place)
		for range consumers {
			var faults *rand.Rand
			if lane == 1 {
				faults = random()
			}
			wg.Go(func() {
				for ctx.Err() == nil {
					if err := w.consume(ctx, place, faults); err != nil {
						cancel(fmt.Errorf("consumer: %w", err))
					}
				}
			})
		}
		for i := range 2 {
			r := random()
			producing.Add(1)
			wg.Go(func() {
				defer producing.Add(-1)
				if err := w.produce(ctx, 2*lane+i, place, r); err != nil {
					cancel(fmt.Errorf("producer: %w", err))
				}
			})
		}
	}
	w.watch(ctx, o, &producing)
	return context.Cause(ctx)
}

// watch samples until the load is over and the destinations are drained, or silent for five reply deadlines.
func (w *workload) watch(ctx context.Context, o Options, producing *atomic.Int32) {
	var received, faults, found int
	l, sampled, active := &w.ledger, w.start, w.start
	for interval := max(250*time.Millisecond, o.For/200); ctx.Err() == nil; {
		select {
		case <-time.After(interval):
		case <-ctx.Done():
		case <-o.Stop:
			o.Stop, o.For = nil, 0
		}
		now := time.Now()
		l.mu.Lock()
		total := l.counts[duplicated] + l.counts[reordered] + l.counts[corrupted] + l.counts[abortedDelivered]
		sample := conformance.Sample{
			Seconds: now.Sub(w.start).Seconds(), Rate: math.Round(float64(l.received-received) / max(now.Sub(sampled), time.Millisecond).Seconds()),
			LatencyMS: float64(l.latency.Microseconds()) / 1000, Faults: l.faults - faults, Anomalies: total - found,
		}
		if l.received > received || !w.stopping.Load() {
			active = now
		}
		received, faults, found, sampled, l.latency = l.received, l.faults, total, now, 0
		l.mu.Unlock()
		if w.s.Sample(sample); o.Progress != nil {
			o.Progress(sample)
		}
		if now.Sub(w.start) < o.For {
			continue
		}
		w.stopping.Store(true)
		interval = min(interval, time.Second)
		done := producing.Load() == 0
		if b := l.balance(); done && b.lost+b.overdue+b.unconfirmed == 0 && now.After(active) || now.Sub(active) > 5*w.s.Timing().Reply {
			return
		}
	}
}

func (w *workload) report(o Options, err error) {
	s, l := w.s, &w.ledger
	b := l.balance()
	s.Note("messages", "%d sent, %d confirmed, %d received, %d of them again after %d consumers left; %d unconfirmed ones did not arrive",
		b.sent, b.confirmed, l.received, l.redelivered, l.faults, b.unconfirmed)
	for a, c := range checks {
		if anomaly(a) == lost && err != nil {
			continue // nothing was drained
		}
		seen := fmt.Sprintf("%d of %d messages %s%s", l.counts[a], b.sent, c.name, l.first[a])
		s.Note(c.name, "%d", l.counts[a])
		switch s.Step(); {
		case l.counts[a] == 0:
		case slices.Contains(o.Expect, c.guarantee):
			s.Promised(conformance.Break{Law: c.law, Reason: "delivery is expected to be " + c.guarantee, Expected: "none " + c.name, Seen: seen})
		default:
			s.Chose(c.law, "messages "+c.name+" under load", seen)
		}
	}
	switch {
	case err != nil:
		s.Inconclusive("the broker ended a connection under load: %v", err)
	case l.received == 0:
		s.Inconclusive("no message arrived")
	case b.overdue > 0:
		s.Inconclusive("the last %d confirmed messages did not arrive; they may be late", b.overdue)
	case b.confirmed == 0 && b.unconfirmed > 0 && slices.Contains(o.Expect, checks[lost].guarantee):
		s.Inconclusive("%d messages did not arrive, but the broker confirms no SEND", b.unconfirmed)
	case slices.Contains(o.Expect, checks[abortedDelivered].guarantee) && !slices.ContainsFunc(l.state[0], func(state byte) bool { return state&aborted != 0 }):
		s.Inconclusive("no transaction was aborted, so atomic was not tested: that takes transactions and their receipts")
	}
}
