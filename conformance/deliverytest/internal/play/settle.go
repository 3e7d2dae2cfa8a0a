package play

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

// A Stall is a state that only waiting can decide.
type Stall int

// The stalls.
const (
	NoStall      Stall = iota
	Unanswered         // all has arrived, and a send is neither acknowledged nor failed
	Idle               // an owed message stayed away after a restart while nothing was sent, and came once something was
	Missing            // a later message has arrived, an acknowledged one has not
	Silent             // the link is up, and nothing arrives
	Unready            // a side that was killed does not get ready again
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
	// Missed says that a fault came before its byte, because the burst did not get there in time.
	Missed bool
	// InVain says that a fault has not met what it was meant for: its byte, its point, or a running handler.
	InVain bool
	// AtWork says that a kill has come after the side had reported some messages of a burst, and before it had reported all. Delay is
	// what the percentage of its [Work] has come to.
	AtWork bool
	Delay  time.Duration
	// Mute says that the library has dialled again, and written nothing on that connection.
	Mute bool
	// Stored says that the receiver's store was read, and is what has been judged. Timed says that workers have reported their handlers.
	Stored, Timed bool
	// Committed is what the sender's store held at the last read; nil: it has none.
	Committed []string
	// Points are those that the side which was asked for them has named.
	Points []Point
	// Raced says that a second handler had the message of one that was held.
	Raced bool
	// Answers counts those on each link since its last fault was armed.
	Answers map[string]int
	// CommitAnswers are those of them that were seen to answer a COMMIT.
	CommitAnswers map[string][]int
	// SharedExits is how often the driver has exited in the same way while it served many runs, if no single schedule repeats that.
	SharedExits int
	// Worn is how many messages all runs had sent when a schedule that held at first came to fail every time. The caller sets it.
	Worn int
	// HeldBack says that a backlog was left unfinished, because the sender stopped answering.
	HeldBack bool
	// Broke says that a fault has hit a connection. On a busy machine it may come before the first is accepted.
	Broke bool
	// Faulted says that the run got as far as a fault or a crash.
	Faulted bool
	Stall   Stall
	Waited  time.Duration // in that stall
	// Shows has the texts behind each anomaly, whether or not it is allowed.
	Shows map[deliverymodel.Anomaly][]string
	// Early has the anomalies that were there before the first fault.
	Early     []deliverymodel.Anomaly
	Announced []string
	// Redelivered were being handed over when the receiver was killed, and came again.
	Redelivered []string
	// Unreported may have been handled just before that kill, and did not come again.
	Unreported []string
	Counts     deliverymodel.Counts
	// Passed has the bytes on each link since its last fault was armed: towards the receiver, and back.
	Passed map[string][2]int
	// Reads has the offsets among those at which a side began to write, as far as the proxy can tell.
	Reads map[string][2][]int
	// Lead is the longest that the sender took to reach a fault.
	Lead time.Duration
	// Silence is how long a silent connection was kept.
	Silence time.Duration
	// Lingered is how long the run stayed open behind its last message, and Watched how much longer for a duplicate that a timer brings.
	Lingered, Watched time.Duration
	// Output is the end of the log of a driver that has crashed.
	Output string
	// Printed is the last error of a driver that stays Unready, as the end of a sentence.
	Printed string
	// Recovery is the longest that the run waited for something that then came.
	Recovery time.Duration

	voidedBy   time.Duration     // a stall of this process
	idled      time.Duration     // for so long an owed message stayed away while nothing was sent
	unpaced    bool              // a backlog went out as one burst, since the sender seemed to answer only once the receiver has a message
	cutShort   bool              // by the end of its generation
	exit       *driver.ExitError // if that was the reason
	keptSilent bool              // the library kept a silent connection for the whole wait
	evidence   evidence
}

// Clean reports whether every message arrived, once and in order.
func (o *Outcome) Clean() bool {
	return o.Err == nil && len(o.Shows) == 0 && o.Redelivered == nil && o.Counts.Arrived == o.Counts.Sent
}

// A view is the state of a run at one moment.
type view struct {
	stall                           Stall
	unanswered, flooded, mute, busy bool
	progress, lastEvent, lastByte   time.Time
}

func (r *run) view() view {
	var v view
	// Of several links, one that is down decides.
	link := proxy.Status{Established: true}
	for _, name := range r.broken {
		// A side may connect to its database only while it has work.
		if link.Established && !IsDatabase(name) {
			link = r.links[name].Status()
		}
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
	looping := link.Answered > attempts && time.Since(link.LastAnswered) < r.Patience/2
	c := r.history.Counts()
	v.mute = link.Open > 0 && !link.Written
	v.progress, v.lastEvent, v.unanswered, v.flooded = r.progress, r.lastEvent, r.Acks && c.Unanswered > 0, r.events > r.maxEvents
	if time.Now().Before(r.busyUntil) {
		v.busy, v.lastEvent = true, time.Now()
	}
	switch stuck := r.history.Shows(deliverymodel.Stuck, r.Expect) != nil; {
	case c.Refused:
		v.stall = Refusing
	case stuck && (link.Established || link.Open > 0 || looping):
		v.stall = Silent
	case stuck:
		v.stall = Disconnected
	case r.Expect.Forbid(deliverymodel.Lost) && r.history.Shows(deliverymodel.Lost, r.Expect) != nil:
		v.stall = Missing
	case r.Expect.Forbid(deliverymodel.Unanswered) && c.Unanswered > 0:
		v.stall, v.progress = Unanswered, latest(v.progress, r.lastAnswer)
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
	var since, lastChance time.Time
	var nextProbe time.Duration
	probes, controlled, retried := 0, false, false
	over := func() bool {
		v := r.view()
		if v.progress != since {
			if !since.IsZero() {
				r.outcome.Recovery = max(r.outcome.Recovery, v.progress.Sub(since))
			}
			since, nextProbe, controlled = v.progress, r.timing.Reply/8, false
		}
		idle := time.Since(since)
		r.outcome.Stall, r.outcome.Waited, r.outcome.Mute = v.stall, idle, v.mute
		switch {
		case v.flooded:
			r.outcome.Err = fmt.Errorf("the driver floods its output: the limit is %d events in one run", r.maxEvents)
			return true
		case v.busy && idle < r.Patience+time.Duration(r.outcome.Schedule.WorkMS)*time.Millisecond:
			return false // more messages would only make more work
		case v.stall == NoStall || v.stall <= Missing && !last:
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
		case r.waits(v.stall, idle):
			if v.stall > Missing && idle > nextProbe && probes < maxProbes {
				r.send(0)
				probes, nextProbe = probes+1, 2*idle
			}
			return false
		case idle >= r.Patience && !r.options.Unjudged && !controlled:
			// The run is looked at again afterwards: a driver that stood still may have caught up.
			r.outcome.Err, controlled = r.control(ctx), true
			if v.stall > Missing {
				// The last message may be half the wait old, and a library that has recovered since has had nothing to deliver.
				r.send(0)
				lastChance = time.Now().Add(r.timing.Reply)
			}
			return r.outcome.Err != nil
		case controlled && time.Now().Before(lastChance):
			return false
		}
		return true
	}
	r.awaitLibrary(ctx, math.MaxInt64, func() bool {
		if r.outcome.Stall >= Missing {
			r.pollStores(ctx, r.outcome.Waited)
		}
		if r.outcome.Err != nil {
			return true
		}
		if !over() {
			return false
		}
		// With a store, only its content counts. If it lacks a message that was handed over, the wait goes on.
		if r.outcome.Err == nil && r.hasStore() {
			r.readStores(ctx)
			return r.outcome.Err != nil || over()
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
	o.Passed, o.Reads, o.Shows = map[string][2]int{}, map[string][2][]int{}, map[deliverymodel.Anomaly][]string{}
	o.Answers, o.CommitAnswers = map[string]int{}, map[string][]int{}
	for name, link := range r.links {
		status := link.Status()
		o.Answers[name], o.CommitAnswers[name] = status.Answers, status.Commits
		forth, back := DirectionOf(name, false), DirectionOf(name, true)
		o.Broke = o.Broke || status.Broken > 0
		o.Passed[name] = [2]int{status.Passed[forth], status.Passed[back]}
		o.Reads[name] = [2][]int{status.Reads[forth], status.Reads[back]}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	o.Err, o.Committed = cmp.Or(err, o.Err), r.log.committed
	if o.Stall == NoStall && r.history.Shows(deliverymodel.Stranded, r.Expect) != nil {
		o.Stall, o.Waited = Idle, o.idled
	}
	for _, a := range deliverymodel.Anomalies() {
		texts := r.history.Shows(a, r.Expect)
		switch {
		case texts == nil, o.voidedBy > 0:
		// An anomaly that only waiting can prove counts only if the run has waited for that kind of stall.
		case a == deliverymodel.Stuck && (o.Err != nil || o.Stall <= Missing):
		case a == deliverymodel.Lost && (o.Err != nil || r.Expect.Forbid(a) && o.Stall != Missing):
		case a == deliverymodel.Unanswered && (o.Err != nil || o.Stall != Unanswered):
		case a == deliverymodel.Stranded && (o.Err != nil || o.Stall != Idle):
		case a == deliverymodel.Uncommitted && (o.Err != nil || o.Committed == nil):
		case a == deliverymodel.Unnoticed && !o.keptSilent:
		default:
			o.Shows[a] = slices.Clone(texts)
		}
	}
	if o.cutShort {
		o.voidedBy = 0 // it cannot be played again in this generation
	}
	o.Faulted, o.Redelivered = !r.lastFault.IsZero() || r.broken != nil, slices.Clone(r.history.Redelivered())
	o.Stored, o.Timed, o.Points = r.log.stored != nil, r.history.Timed(), slices.Clone(r.points.named)
	if r.Expect.Forbid(deliverymodel.Duplicated) {
		o.Unreported = r.history.Unreported()
	}
	r.log.absent = r.history.Absent()
	o.Early, o.Announced, o.Counts, o.evidence = r.early, r.history.Announced(), r.history.Counts(), r.log
	return &o
}
