package play

import (
	"context"
	"math"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

// stopExchange sends the burst of a step up to the place of its crash.
func (r *run) stopExchange(ctx context.Context, step Step) {
	c := step.Crash
	if c.Work == nil && r.await(ctx, 3*r.timing.Reply, func() bool { return time.Since(r.view().lastEvent) > r.timing.Reply }) {
		r.add(deliverymodel.Settled, "")
	}
	r.round.gathered()
	r.round.gathering.Wait()
	r.disarm(r.LinksOf(c.Process)...)
	r.met = r.text(r.counts().Sent + 1)
	switch link := r.links[step.Link]; {
	case c.Point != "":
		r.met = r.text(r.counts().Sent + 1 + c.At)
		r.sendToPoint(ctx, step.Burst, c.Point, c.At)
	case c.Offline:
		link.Break()
		link.Refuse()
		sleep(ctx, moment) // for the library to notice
		if !c.AfterAck {
			r.sendPaced(ctx, step.Burst, step.Link == Receiver && r.Broker != "")
			r.await(ctx, r.timing.Quiet, func() bool { return r.counts().Unanswered == 0 })
		}
		if len(step.Burst) >= Backlog {
			r.await(ctx, r.Patience/3, r.backlogIsTaken)
		}
	case link != nil:
		r.armStop(step)
		r.sendIntoFault(ctx, step)
		c.At = r.awaitFault(ctx, step.Link, &Fault{Kind: proxy.Swallow, Back: c.Back, At: c.At})
	}
}

// disarm has links forget their last fault, without which they cannot be broken again.
func (r *run) disarm(links ...string) {
	for _, name := range links {
		r.links[name].Arm(proxy.Fault{At: math.MaxInt})
	}
}

// armStop has the link of a step drop bytes from the place of its crash on.
func (r *run) armStop(step Step) {
	c := step.Crash
	f := proxy.Fault{Kind: proxy.Swallow, Direction: DirectionOf(step.Link, c.Back), At: c.At}
	if c.Message != "" {
		f.Text, f.Behind = r.met, c.Message == Passed
	}
	r.links[step.Link].Arm(f)
}

// meetCrash brings the run to the place of its crash, and carries on when the process is back. With again, the next step does that.
func (r *run) meetCrash(ctx context.Context, step Step, again bool) {
	c, links := step.Crash, r.LinksOf(step.Crash.Process)
	r.nextRound()
	if c.Recovering {
		r.stopRecovery(ctx, step)
	} else {
		r.stopExchange(ctx, step)
	}
	r.round.arrived.Add(1)
	r.round.arrive()
	if !reached(ctx, r.round.planned) {
		return
	}
	switch {
	case c.AfterAck:
		r.sendUntilAcked(ctx, step.Burst)
	case c.Work != nil:
		r.sendIntoWork(ctx, step)
	case step.Link == "" && c.Point == "":
		sleep(ctx, time.Until(r.round.at)-time.Duration(c.LeadMS)*time.Millisecond)
		r.send(step.Burst...)
	}
	if !reached(ctx, r.round.down) {
		return
	}
	r.outcome.AtWork = r.wasAtWork()
	r.crashed(c, links)
	if !reached(ctx, r.round.up) || again {
		return
	}
	if r.outcome.Err = r.resume(ctx, c.Process); r.outcome.Stall == Unready {
		return
	}
	if r.outcome.Err == nil && c.Idle {
		r.idle(ctx)
	}
	if r.outcome.Err == nil {
		r.afterFault(ctx, nil, links...)
	}
}

// sendUntilAcked sends a burst, and tells the round the moment that its last message is answered.
func (r *run) sendUntilAcked(ctx context.Context, burst Messages) {
	defer r.round.waited()
	r.send(burst...)
	r.mu.Lock()
	r.onAnswered = r.round.waited
	r.mu.Unlock()
	r.outcome.InVain = !r.await(ctx, r.Patience/3, r.newestIsAnswered)
}

// crashed notes the crash, and keeps new connections waiting, so that no library backs off for long.
func (r *run) crashed(c *Crash, links []string) {
	r.record(links[0], proxy.Record{Event: c.verb()})
	r.arm("", 0)
	r.forgetHeld()
	r.outcome.Opened = true // see stopRecovery
	switch c.Process {
	case Sender:
		r.add(deliverymodel.SenderKilled, "")
		r.closeSide[Sender]()
	case Receiver:
		r.add(deliverymodel.ReceiverKilled, "")
		r.closeSide[Receiver]()
	}
	for _, name := range links {
		if c.PauseMS == 0 {
			r.links[name].Break()
		}
	}
	if c.Process != Sender {
		r.send(c.During...)
	}
}

func reached(ctx context.Context, stage <-chan struct{}) bool {
	select {
	case <-stage:
		return true
	case <-ctx.Done():
		return false
	}
}
