package stress

import (
	"math"
	"time"

	"github.com/assay/assay/conformance"
)

const sampleEvery = 250 * time.Millisecond

// A timeline samples a workload.
type timeline struct {
	workload *workload
	progress func(conformance.Sample)
	samples  []conformance.Sample
	sent     [][producers]int // at each sample
	last     totals
}

type totals struct {
	seconds                               float64
	received, faults, restarts, anomalies int
}

func (t *timeline) sample() conformance.Sample {
	w, l := t.workload, &t.workload.ledger
	l.mu.Lock()
	now := totals{time.Since(w.start).Seconds(), l.received, l.faults, w.restarts, l.counts[duplicated] + l.counts[reordered] + l.counts[corrupted] + l.counts[abortedDelivered]}
	s := conformance.Sample{
		Seconds: now.seconds, Rate: math.Ceil(float64(now.received-t.last.received) / max(now.seconds-t.last.seconds, 0.001)),
		LatencyMS: float64(l.latency.Microseconds()) / 1000, Faults: now.faults - t.last.faults, Restarts: now.restarts - t.last.restarts,
		Anomalies: now.anomalies - t.last.anomalies,
	}
	t.samples, t.sent, t.last, l.latency = append(t.samples, s), append(t.sent, l.sent()), now, 0
	l.mu.Unlock()
	if t.progress != nil {
		t.progress(s)
	}
	return s
}

// publish hands the samples to the case. A loss is known only after the drain, and is placed where its message was sent.
func (t *timeline) publish(drained bool) {
	var from [producers]int
	for i, s := range t.samples {
		if drained {
			s.Anomalies += t.workload.ledger.lostBetween(from, t.sent[i])
		}
		from = t.sent[i]
		t.workload.s.Sample(s)
	}
}
