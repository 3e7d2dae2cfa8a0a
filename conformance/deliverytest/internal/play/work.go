package play

import (
	"context"
	"time"

	"github.com/assay/assay/model/deliverymodel"
)

// A Work places a kill in the time that a side spends on a burst. The burst is sent twice, and the first time shows how long that is.
// A time since the send would not do: it mostly passes on the way to the side, and by how busy the machine is.
type Work struct {
	// FromReport has that time begin when the side reports its first message. Otherwise it begins when the side is given the burst,
	// which also meets a side that reports nothing until it has done a whole batch.
	FromReport bool `json:"from_report,omitempty"`
	Percent    int  `json:"percent,omitempty"` // of that time
}

// A workload is a burst that one side is working off. The run's lock guards it.
type workload struct {
	side        string
	size        int
	pending     map[string]bool // what the side has not reported
	given       time.Time
	first, last time.Time     // of its reports
	begun       chan struct{} // closed at the first
}

// note takes an event of the run. A load may be nil.
func (l *workload) note(kind deliverymodel.Kind, text string) {
	if l == nil || !l.pending[text] {
		return
	}
	answers := kind == deliverymodel.Acked || kind == deliverymodel.Failed
	if l.side == Sender && !answers || l.side == Receiver && kind != deliverymodel.Got {
		return
	}
	delete(l.pending, text)
	if l.last = time.Now(); l.first.IsZero() {
		l.first = l.last
		close(l.begun)
	}
}

// underWay reports whether the side has reported some of the messages, and not all.
func (l *workload) underWay() bool { return l != nil && len(l.pending) > 0 && len(l.pending) < l.size }

func (l *workload) start(w *Work) time.Time {
	if w.FromReport {
		return l.first
	}
	return l.given
}

func (r *run) workload() workload {
	r.mu.Lock()
	defer r.mu.Unlock()
	return *r.load
}

// giveWork sends a burst. A receiver gets all of it at once, so that it does not idle between the messages.
func (r *run) giveWork(ctx context.Context, side string, burst Messages) {
	load := &workload{side: side, size: len(burst), pending: map[string]bool{}, given: time.Now(), begun: make(chan struct{})}
	first := r.counts().Sent + 1
	for i, padding := range burst {
		load.pending[r.padded(first+i, padding)] = true
	}
	r.mu.Lock()
	r.load = load
	r.mu.Unlock()
	if side == Sender {
		r.send(burst...)
		return
	}
	link := r.links[r.LinksOf(Receiver)[0]]
	link.Hold()
	defer link.Restore()
	r.sendPaced(ctx, burst, r.Broker != "" && r.Acks)
	r.await(ctx, r.timing.Quiet, r.newestIsAnswered)
	sleep(ctx, moment) // for a relay or a broker to pass on what it has acknowledged
	r.mu.Lock()
	defer r.mu.Unlock()
	load.given = time.Now()
}

// awaitWorkDone reports whether the side gets through its burst without resting for long. A lost message is for settle to judge.
func (r *run) awaitWorkDone(ctx context.Context) (done bool) {
	r.await(ctx, time.Duration(r.workload().size)*r.Patience, func() bool {
		r.mu.Lock()
		defer r.mu.Unlock()
		done = len(r.load.pending) == 0
		return done || time.Since(latest(r.load.given, r.load.last)) > r.Patience/3
	})
	return done
}

// sendIntoWork returns at the moment at which the side of a step's crash is to be killed.
func (r *run) sendIntoWork(ctx context.Context, step Step) {
	defer r.round.waited()
	c := step.Crash
	r.giveWork(ctx, c.Process, step.Burst)
	done := r.awaitWorkDone(ctx)
	rehearsal := r.workload()
	if !done {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.load = nil // a side that has stopped is not at work
		return
	}
	delay := max(0, rehearsal.last.Sub(rehearsal.start(c.Work))) * time.Duration(c.Work.Percent) / 100
	r.giveWork(ctx, c.Process, step.Burst)
	if c.Work.FromReport {
		select {
		case <-r.workload().begun:
		case <-time.After(r.Patience / 3):
		case <-ctx.Done():
		}
	}
	load := r.workload()
	sleep(ctx, time.Until(load.start(c.Work).Add(delay)))
	r.outcome.Delay = delay
}

// wasAtWork reports whether a side that has just been killed was in the middle of its burst.
func (r *run) wasAtWork() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.load.underWay()
}
