package play

import (
	"context"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

// The ways in which a second worker gets the message that a held worker has. Assay never sends a text twice itself: an application may
// rightly take that for two messages.
const (
	ByRetry = "retry" // the sender's answer is lost, so that it sends the message again
	ByLease = "lease" // the held worker is cut off from the broker until its lease runs out; without a broker the sender's timeout does
)

// A Hold stops a side at a point, to have it fail there, or to let a second worker catch up, or both.
type Hold struct {
	Side   string `json:"side"`
	Point  string `json:"point"`
	At     int    `json:"at,omitempty"` // so many messages pass the point first
	Raise  bool   `json:"raise,omitempty"`
	Second string `json:"second,omitempty"` // ByRetry or ByLease
	// SecondFirst releases the second worker before the one that was held first.
	SecondFirst bool `json:"second_first,omitempty"`
}

func (h *Hold) valid(workers int) bool {
	if workers > 0 {
		return h.Point != "" && h.At == 0 && h.Side == Receiver && (h.Second == ByRetry || h.Second == ByLease)
	}
	return h.Point != "" && h.At >= 0 && (h.Side == Sender || h.Side == Receiver) && h.Raise && h.Second == ""
}

func (h *Hold) String() string {
	if h.Second == "" {
		return fmt.Sprintf("have the %s fail once at %s, with message %d of these; send more", h.Side, Quoted(h.Point), h.At+1)
	}
	how, order := "its lease or the sender's timeout has run out", "the first go on, then the second"
	if h.Second == ByRetry {
		how = "the sender has lost its answer and sent it again"
	}
	if h.Raise {
		order = "the second go on, and the first fail"
	} else if h.SecondFirst {
		order = "the second go on, then the first"
	}
	return fmt.Sprintf("hold a worker at %s until a second has the message, because %s; let %s; send more", Quoted(h.Point), how, order)
}

// hold plays a step with a [Hold].
func (r *run) hold(ctx context.Context, step Step) {
	// A handler that waits may block its whole process, so all runs of the round get ready first.
	r.nextRound()
	r.round.arrive()
	if !reached(ctx, r.round.planned) {
		return
	}
	h := step.Hold
	if h.Second == "" {
		r.sendToPoint(ctx, step.Burst, h.Point, h.At)
	} else {
		r.sendToTwoWorkers(ctx, step)
	}
	r.arm("", 0)
	r.releaseHeld(ctx, h)
	r.add(deliverymodel.Restored, "")
	r.touch()
	r.send(0)
}

// sendToTwoWorkers holds the worker that gets a message, and waits until a second stands at the same point or gets no further.
func (r *run) sendToTwoWorkers(ctx context.Context, step Step) {
	h, within := step.Hold, r.Lease(r.timing.Reply)
	r.arm(h.Point, 0)
	if h.Second == ByRetry {
		r.sendWithoutAnswer(ctx, step.Burst)
		within = r.Patience / 3
	} else {
		r.send(step.Burst...)
	}
	if !r.await(ctx, r.Patience/3, r.holdsOne) {
		r.outcome.InVain = true
		return
	}
	first := r.held()[0]
	r.note(first, "is held at "+Quoted(h.Point))
	if h.Second == ByLease && (r.Dials(Receiver) || r.QueueIsDatabase()) {
		// A library may renew the lease for as long as the handler runs.
		link := r.links[r.queueLink(first.side.worker)]
		link.Break()
		link.Refuse()
		defer link.Restore()
	}
	if r.await(ctx, within, func() bool { return r.isHandledTwice(first.text) }) {
		r.outcome.Raced = true
		// In a correct application the second may wait for a lock, or drop the message, and never get to the point.
		r.await(ctx, r.timing.Reply, func() bool { return len(r.held()) > 1 })
	}
}

// sendWithoutAnswer drops what the sender is answered, and cuts its link once a worker has the message.
func (r *run) sendWithoutAnswer(ctx context.Context, burst Messages) {
	link := r.links[Sender]
	if r.Broker != "" { // without one, the answer is that of the worker that is held
		link.Arm(proxy.Fault{Kind: proxy.Swallow, Direction: proxy.Down})
	}
	r.send(burst...)
	r.await(ctx, r.Patience/3, r.holdsOne)
	link.Break()
	link.Restore()
}

// isHandledTwice reports whether a second handler has shown that it has a message.
func (r *run) isHandledTwice(text string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	visitedTwice := func(p Point) bool { return r.points.visits[visit{p.Name, text}] > 1 }
	return r.history.Starts(text) > 1 || slices.ContainsFunc(r.points.named, visitedTwice)
}

// releaseHeld lets the held handlers go on in the order of h. Workers go one at a time.
func (r *run) releaseHeld(ctx context.Context, h *Hold) {
	held := r.held()
	order := slices.Clone(held)
	if h.SecondFirst {
		slices.Reverse(order)
	}
	for i, handler := range order {
		if i == 1 && h.Second != "" {
			sleep(ctx, r.timing.Reply/2)
		}
		if !h.Raise || handler != held[0] {
			r.note(handler, "goes on from "+Quoted(h.Point))
			handler.release <- nil
			continue
		}
		r.note(handler, "is made to fail at "+Quoted(h.Point))
		if h.Side == Receiver {
			r.add(deliverymodel.Raised, handler.text)
		}
		handler.release <- driver.ErrRaised
	}
}

// note adds to the evidence what is done to a held handler.
func (r *run) note(h heldHandler, what string) {
	r.record(r.LinksOf(h.side.role)[0], proxy.Record{Event: h.side.name() + " " + what})
}
