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

// A Stall is a state that only waiting can decide.
type Stall int

// The stalls.
const (
	NoStall      Stall = iota
	Missing            // a later message has arrived, an acknowledged one has not
	Silent             // the link is up, and nothing arrives
	Disconnected       // the library has not reconnected
	Refusing           // the sender reports every new message as failed
)

// An Outcome is what came of one schedule.
type Outcome struct {
	Schedule Schedule // with the offsets at which its faults happened
	Opened   bool     // both sides got ready
	Err      error    // why waiting decided nothing; what was recorded still counts
	// Incomplete says that a fault could not be played, because the library did not reconnect in time.
	Incomplete bool
	Stall      Stall
	Waited     time.Duration // in that stall
	// Shows has the texts behind each anomaly, whether or not it is allowed.
	Shows map[deliverymodel.Anomaly][]string
	// Early has the anomalies that were there before the first fault.
	Early     []deliverymodel.Anomaly
	Announced []string
	Counts    deliverymodel.Counts
	// Passed has the bytes on each link since its last fault was armed: towards the receiver, and back.
	Passed map[string][2]int
	// Recovery is the longest that the run waited for a delivery after its faults.
	Recovery time.Duration

	restored time.Time
	link     *proxy.Link // that was broken last
	evidence evidence
}

// Clean reports whether every message arrived, once and in order.
func (o *Outcome) Clean() bool {
	return o.Err == nil && len(o.Shows) == 0 && o.Counts.Arrived == o.Counts.Sent
}

// A view is the state of a run at one moment.
type view struct {
	stall                         Stall
	unanswered, flooded           bool
	progress, lastEvent, lastByte time.Time
}

func (r *run) view() view {
	var v view
	link := proxy.Status{Established: true}
	if r.outcome.link != nil {
		link = r.outcome.link.Status()
	}
	for _, l := range r.links {
		v.lastByte = latest(v.lastByte, l.Status().LastByte)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	// The first few reconnects start the wait anew. More of them are a loop, which must not keep it going.
	const attempts = 3
	if link.Answered <= attempts {
		r.progress = latest(r.progress, link.LastAnswered)
	}
	looping := link.Answered > attempts && time.Since(link.LastAnswered) < Patience(r.timing)/2
	c := r.history.Counts()
	v.progress, v.lastEvent, v.unanswered, v.flooded = r.progress, r.lastEvent, r.Acks && c.Unanswered > 0, r.events > maxEvents
	switch stuck := r.history.Shows(deliverymodel.Stuck, r.Expect) != nil; {
	case c.Refused:
		v.stall = Refusing
	case stuck && (link.Established || looping):
		v.stall = Silent
	case stuck:
		v.stall = Disconnected
	case r.Expect.Forbid(deliverymodel.Lost) && r.history.Shows(deliverymodel.Lost, r.Expect) != nil:
		v.stall = Missing
	}
	return v
}

func latest(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// settle waits until all that is owed has arrived, and reports whether it has. While nothing arrives it sends more, at growing
// intervals: a later message shows that an earlier one was lost, and that a channel which may lose messages works again.
func (r *run) settle(ctx context.Context, last bool) bool {
	var since time.Time
	var nextProbe time.Duration
	probes, controlled, retried := 0, false, false
	r.await(ctx, math.MaxInt64, func() bool {
		v := r.view()
		if v.progress != since {
			since, nextProbe, controlled = v.progress, r.timing.Reply/8, false
		}
		idle := time.Since(since)
		r.outcome.Stall, r.outcome.Waited = v.stall, idle
		switch {
		case v.flooded:
			r.outcome.Err = fmt.Errorf("the driver floods its output: the limit is %d events in one run", maxEvents)
			return true
		case v.stall == NoStall || v.stall == Missing && !last:
			if !r.outcome.restored.IsZero() {
				r.outcome.Recovery = max(r.outcome.Recovery, since.Sub(r.outcome.restored))
			}
			// Heart-beats or a missing acknowledgement must not keep a run open.
			quiet := time.Since(v.lastEvent) > r.options.Linger && time.Since(v.lastByte) > 3*moment
			done := !last || quiet && !v.unanswered || idle > max(r.timing.Reply, r.options.Linger)
			if done && last && r.counts().Trailing > 0 && !retried {
				// The last messages may stay away, but a channel that has stopped must not pass for that.
				r.add(deliverymodel.Restored, "")
				r.touch()
				r.send(0)
				retried, done = true, false
			}
			return done
		case idle < r.wait(v.stall):
			if v.stall != Missing && idle > nextProbe && probes < maxProbes {
				r.send(0)
				probes, nextProbe = probes+1, 2*idle
			}
			return false
		case idle >= Patience(r.timing) && r.options.Control != nil && !controlled:
			// The run is looked at again afterwards: a driver that stood still may have caught up.
			r.outcome.Err, controlled = r.options.Control(), true
			return r.outcome.Err != nil
		}
		return true
	})
	if r.outcome.Stall > Missing && r.outcome.Err == nil {
		r.outcome.Err = r.unreachable()
	}
	return r.outcome.Stall <= Missing && r.outcome.Err == nil
}

func (r *run) conclude(err error) *Outcome {
	o := r.outcome
	o.Passed, o.Shows, o.link = map[string][2]int{}, map[deliverymodel.Anomaly][]string{}, nil
	for name, link := range r.links {
		passed := link.Status().Passed
		o.Passed[name] = [2]int{passed[direction(name, false)], passed[direction(name, true)]}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	o.Err = cmp.Or(err, o.Err)
	for _, a := range deliverymodel.Anomalies() {
		texts := r.history.Shows(a, r.Expect)
		switch {
		case texts == nil:
		// What an event after the wait has brought about was not waited for.
		case a == deliverymodel.Stuck && (o.Err != nil || o.Stall <= Missing):
		case a == deliverymodel.Lost && (o.Err != nil || r.Expect.Forbid(a) && o.Stall != Missing):
		default:
			o.Shows[a] = slices.Clone(texts)
		}
	}
	o.Early, o.Announced, o.Counts, o.evidence = r.early, r.history.Announced(), r.history.Counts(), r.log
	return &o
}
