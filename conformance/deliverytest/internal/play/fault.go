package play

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

// AfterHold is how many messages follow a handshake that was held for long.
const AfterHold = 3

// inject plays a burst with its faults, and sends messages after them.
func (r *run) inject(ctx context.Context, step Step) {
	link := r.links[step.Link]
	arm := func(f *Fault) {
		link.Arm(proxy.Fault{Kind: f.Kind, Direction: DirectionOf(step.Link, f.Back), At: f.At})
	}
	arm(step.Fault)
	r.sendIntoFault(ctx, step)
	for f := step.Fault; f != nil; f = f.Then {
		f.At = r.awaitFault(ctx, step.Link, f)
		link.Break()
		if f.Kind == proxy.Silent {
			r.silence(ctx, step.Link, f)
		} else {
			r.outage(ctx, link, f)
		}
		if f.Then != nil {
			arm(f.Then)
		}
		link.Restore()
		r.touch()
		if f.Then != nil && !r.awaitReconnect(ctx, link) {
			link.Arm(proxy.Fault{At: math.MaxInt})
			link.Restore() // the fault may have come just now
			break
		}
	}
	r.afterFault(ctx, step.Fault.After, step.Link)
	if step.Fault.HoldMS > 0 {
		r.rest(ctx, r.HalfOpen)
		link.ResetOlder()
		r.add(deliverymodel.Restored, "")
		r.touch()
		// The end of a connection that the library has given up may make it dial once more, which only later messages show.
		for range AfterHold {
			r.rest(ctx, r.timing.Reply/2)
			r.send(0)
		}
	}
}

// sendIntoFault sends a step's burst, and gives a slow or stalled sender time to reach the armed fault, which would else break an
// idle connection and test nothing.
func (r *run) sendIntoFault(ctx context.Context, step Step) {
	if len(step.Burst) == 0 {
		return
	}
	own := r.Links()[0]
	written := func() int { return r.links[own].Status().Passed[DirectionOf(own, false)] }
	began, failedBefore, writtenBefore := time.Now(), r.counts().Failed, written()
	r.send(step.Burst...)
	inTime := r.awaitLibrary(ctx, r.Patience, func() bool {
		// After an earlier fault messages may stay away for good, so it is enough that the sender writes.
		if r.broken != nil && written() > writtenBefore {
			return true
		}
		c := r.counts()
		return r.links[step.Link].Status().Triggered || c.Trailing == 0 || c.Failed > failedBefore
	})
	r.outcome.Missed = r.outcome.Missed || !inTime
	r.outcome.Lead = max(r.outcome.Lead, time.Since(began))
}

// AtTheEnd is the offset of a fault that is to meet an idle link.
const AtTheEnd = math.MaxInt32

// awaitFault waits until an armed fault is due, and returns its offset.
func (r *run) awaitFault(ctx context.Context, name string, f *Fault) (at int) {
	link := r.links[name]
	quiet := func() bool { return time.Since(link.Status().LastByte) > 2*moment }
	// An exchange may be shorter than the one that was measured. Its end is then the place of the fault.
	r.awaitStall(ctx, NoStall, func() bool { return link.Status().Triggered || r.complete() && quiet() })
	if f.Kind == proxy.Swallow {
		r.await(ctx, r.timing.Quiet, quiet)
	}
	if status := link.Status(); !status.Triggered {
		passed := status.Passed[DirectionOf(name, f.Back)]
		if f.Kind == proxy.LostAnswer {
			passed, r.outcome.InVain = status.Answers, true
		}
		r.outcome.InVain = r.outcome.InVain || passed < f.At && f.At != AtTheEnd
		return passed
	}
	return f.At
}

func (r *run) awaitReconnect(ctx context.Context, link *proxy.Link) bool {
	// The next fault may have met the new connection already, and has then set the count back.
	reconnected := func() bool {
		status := link.Status()
		return status.Accepted > 0 || status.Triggered
	}
	if r.awaitStall(ctx, Disconnected, reconnected) {
		return true
	}
	r.outcome.Incomplete = true
	return false
}

// Backlog is from how many messages an outage lasts until the sender has dealt with them.
const Backlog = 5

func (r *run) outage(ctx context.Context, link *proxy.Link, f *Fault) {
	first := min(1, len(f.During))
	r.send(f.During[:first]...)
	if f.OutageMS > 0 {
		link.Refuse()
	} else if f.Hold != "" {
		if f.Hold == "reply" {
			link.HoldReplies()
		}
		r.awaitReconnect(ctx, link)
	}
	sleep(ctx, moment)
	r.sendPaced(ctx, f.During[first:], link != r.links[Sender] && r.Broker != "")
	r.rest(ctx, moment+time.Duration(f.OutageMS+f.HoldMS)*time.Millisecond)
	if f.Hold != "" {
		sleep(ctx, r.timing.Quiet)
	}
	if len(f.During) >= Backlog {
		r.await(ctx, r.Patience/3, r.backlogIsTaken)
	}
}

// backlogIsTaken reports whether the library has got all that was sent, or takes no more. What it got after the outage would be a burst.
func (r *run) backlogIsTaken() bool {
	rest := r.timing.Reply / 2
	if len(r.outbox) > 0 {
		rest = 2 * r.timing.Reply
	}
	return time.Since(latest(r.view().lastEvent, time.Unix(0, r.lastTaken.Load()))) > rest
}

// sendPaced sends messages; with connected set a few at a time, since a backlog is not to test how large a burst the broker takes.
func (r *run) sendPaced(ctx context.Context, messages Messages, connected bool) {
	paced := connected && len(messages) >= Backlog
	for window := range slices.Chunk(messages, 2*Backlog) {
		r.send(window...)
		if !paced {
			continue
		}
		// A sender may answer only once the receiver has a message. One that has ever answered in an outage is just slow.
		answered := r.await(ctx, r.timing.Reply, r.newestIsAnswered) ||
			(r.options.patient || r.answersAlone.Load()) && r.awaitLibrary(ctx, r.Patience, r.newestIsAnswered)
		switch {
		case answered:
			r.answersAlone.Store(true)
		case r.answersAlone.Load():
			r.outcome.HeldBack = true
			return
		default:
			paced, r.outcome.unpaced = false, r.Acks
		}
	}
}

// newestIsAnswered reports whether the sender has got as far as the last message. An earlier one may never be answered.
func (r *run) newestIsAnswered() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.unanswered == ""
}

// silence waits for the library to give up a silent connection, and spreads the messages of the outage over that time.
func (r *run) silence(ctx context.Context, name string, f *Fault) {
	link, began, promised := r.links[name], time.Now(), time.Duration(f.NoticeMS)*time.Millisecond
	noticed := func() bool { return link.Status().Abandoned || link.Status().Accepted > 0 }
	r.add(deliverymodel.Silenced, name)
	for _, padding := range f.During {
		r.send(padding)
		if r.await(ctx, promised/time.Duration(len(f.During)), noticed) {
			break
		}
	}
	inTime := r.await(ctx, promised-time.Since(began), noticed)
	var doubt error
	if !inTime && !r.await(ctx, r.timing.Reply, noticed) {
		doubt = r.control(ctx)
	}
	r.outcome.Silence = time.Since(began)
	if !noticed() && doubt == nil && ctx.Err() == nil {
		r.outcome.keptSilent = true
		link.EndStale(0)
		return
	}
	r.add(deliverymodel.Noticed, name)
	switch {
	case !inTime:
		r.outcome.Err = cmp.Or(doubt, fmt.Errorf("the library gave up a silent connection after %v, which is too close to --keepalive to tell",
			r.outcome.Silence.Round(100*time.Millisecond)))
	case !r.hasMovedOn(ctx, link):
		r.outcome.Err = errNotMovedOn
	}
}

var errNotMovedOn = errors.New("the library opened or closed another connection, but kept a silent one, and nothing arrived while it did")

// hasMovedOn reports whether the library does without its silent connections. One with a pool also dials and closes for other reasons.
func (r *run) hasMovedOn(ctx context.Context, link *proxy.Link) bool {
	closedAll := func() bool { return link.Status().Kept == 0 }
	if r.await(ctx, r.timing.Quiet, closedAll) {
		return true
	}
	link.Restore()
	for began, before := time.Now(), r.counts().Arrived; time.Since(began) < r.Patience && ctx.Err() == nil && r.Err() == nil; {
		r.send(0)
		if r.await(ctx, r.timing.Reply, func() bool { return r.counts().Arrived > before }) {
			return true
		}
	}
	return false
}

// Gaps returns the pauses behind so many messages that are sent during a recovery. They double, so that some fall into the handshake,
// some into what the library sets up again, and some behind that. Together they are half of the half-open time.
func (s *Setup) Gaps(messages int) []time.Duration {
	gaps := make([]time.Duration, messages)
	for i := range gaps {
		gaps[i] = s.HalfOpen >> (messages - i + 1)
	}
	return gaps
}

// afterFault sends messages while the library recovers on those links, and one when the network is healthy.
func (r *run) afterFault(ctx context.Context, messages Messages, links ...string) {
	r.broken = links
	link, began := r.links[links[0]], time.Now()
	reconnected := func() bool { return link.Status().Established || link.Status().Answered > 0 }
	if len(messages) > 0 || link.Status().Stale > 0 {
		// What follows must meet the new connection, even if the library takes some seconds to dial.
		r.await(ctx, r.Patience/3, func() bool { return link.Status().Accepted > 0 })
	}
	link.EndStale(r.HalfOpen)
	r.awaitStall(ctx, NoStall, reconnected)
	if reconnected() {
		r.outcome.Recovery = max(r.outcome.Recovery, time.Since(began))
	}
	for i, gap := range r.Gaps(len(messages)) {
		r.send(messages[i])
		sleep(ctx, gap)
	}
	if link.Status().Stale > 0 {
		// A server may end the new session when it at last notices that the old connection is gone.
		r.send(0)
		r.await(ctx, r.HalfOpen+r.timing.Reply, func() bool { return link.Status().Stale == 0 })
		sleep(ctx, moment)
	}
	r.add(deliverymodel.Restored, "")
	r.touch()
	r.send(0)
}
