package limits

import (
	"fmt"
	"strconv"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A slotPlay is a sequence about slots. Those from oldest up to next are taken.
type slotPlay struct {
	*judge
	slots        slots
	oldest, next int
	// disturbed says that a slot was freed or a call refused, so that a refusal within the limit is a leak.
	disturbed bool
}

func (j *judge) playSlots(steps []step) {
	p := &slotPlay{judge: j, slots: j.slotsOf(j.name)}
	if j.name == framelimits.Unacknowledged || j.name == framelimits.Queue {
		j.modelListens()
	}
	for range j.number - 1 {
		if !p.take() {
			return
		}
	}
	for _, s := range steps {
		usable := true
		switch {
		case s.Free:
			p.free()
		case s.Oversized:
			usable = p.oversized()
		default:
			usable = p.take()
		}
		if !usable {
			return
		}
	}
	p.free() // a queue shows only now that it has kept all
}

func (p *slotPlay) counted() string {
	return fmt.Sprintf("number %d of the %s", p.next-p.oldest+1, p.what)
}

func (p *slotPlay) fault() fault {
	if p.disturbed {
		return keeps
	}
	return refuses
}

// take reports whether the session can go on.
func (p *slotPlay) take() (usable bool) {
	v, what := p.modelTakes(p.next), p.counted()
	if v.allowed() {
		o := p.slots.take(p.next)
		// A library that reads only on request holds nothing itself.
		if p.name == framelimits.Queue && o.Beyond == result.BeyondWaiting && !p.limits.MoonSTOMP {
			o = limit.Outcome{}
		}
		p.within(p.fault(), what, o)
		p.next++
		p.reached.at = p.reached.at || p.next-p.oldest == p.number
		return true
	}
	if v.over != p.name {
		return false // another limit comes first
	}
	late := func() bool { return p.slots.free(p.oldest).Beyond == "" && p.slots.late(p.next) }
	switch p.name {
	case framelimits.Queue:
		p.overflow(p.slots.(*queue), p.oldest, p.next, what)
	case framelimits.Unacknowledged:
		o := p.slots.take(p.next)
		if o.Beyond == result.BeyondWaiting && !p.limits.MoonSTOMP && late() {
			p.reached.over = true
			return false
		}
		p.beyond(what, reception{Outcome: o})
	default:
		p.disturbed, p.expectsWait = true, p.reached.waits
		o := p.slots.take(p.next)
		p.reached.waits = p.putOff
		// A call that has not returned cannot be followed by another, so the wait is all that can be seen of it.
		return p.refused(what, o, func() bool { return p.putOff || late() })
	}
	return false
}

func (p *slotPlay) free() {
	if p.oldest == p.next {
		return
	}
	o := p.slots.free(p.oldest)
	if p.name == framelimits.Queue {
		p.within(p.fault(), fmt.Sprintf("taking the oldest of %d %s", p.next-p.oldest, p.what), o)
	}
	p.require(o, "call that frees a slot")
	p.prepared(p.modelFrees(p.oldest))
	p.oldest++
	p.disturbed = true
}

// oversized makes a call that would take a slot, and is over the limit on a line. Whether that holds is for its own case.
func (p *slotPlay) oversized() (usable bool) {
	size := p.limits.SendLine + 1
	var o limit.Outcome
	switch {
	case p.limits.SendLine == 0 || size > miB || p.next-p.oldest == p.number || p.next == 0:
		return true
	case p.name == framelimits.Subscriptions:
		_, o = p.call("subscribe", driver.Fields{"id": "long", "destination": destination + framelimits.Padding(size), "ack": "auto"}, "SUBSCRIBE")
	case p.name == framelimits.Receipts && p.Has(driver.OwnHeaders):
		m := outgoingOf(framelimits.Shape{Part: framelimits.SendLine, Size: size}, 0)
		m.receipt = true
		_, o = p.send(m)
	default:
		return true
	}
	p.disturbed = true
	return o.Beyond == result.BeyondRefusal && p.goesOn()
}

func (j *judge) modelTakes(n int) verdict {
	id := slotID(n)
	switch j.name {
	case framelimits.Subscriptions:
		return j.modelSends("SUBSCRIBE", "id", id, "destination", destination)
	case framelimits.Transactions:
		return j.modelSends("BEGIN", "transaction", id)
	case framelimits.Receipts:
		return j.modelSends("SEND", "destination", destination, "receipt", id)
	case framelimits.Queue:
		return j.modelHolds(stompmodel.TransportAction{Op: stompmodel.TransportArrive, Kind: stompmodel.EventMessage, Size: j.costOf(id)})
	}
	return j.modelDoes(stompmodel.SessionAction{Op: stompmodel.SessionDeliver, Frames: []stompcodec.Frame{j.modelMessage(id, "")}})
}

func (j *judge) modelFrees(n int) verdict {
	id := slotID(n)
	switch j.name {
	case framelimits.Subscriptions:
		return j.modelSends("UNSUBSCRIBE", "id", id)
	case framelimits.Transactions:
		return j.modelSends("COMMIT", "transaction", id)
	case framelimits.Receipts:
		return j.modelReceives([]byte("RECEIPT\nreceipt-id:" + id + "\n\n\x00"))
	case framelimits.Queue:
		return j.modelHolds(stompmodel.TransportAction{Op: stompmodel.TransportWait, Kind: stompmodel.EventMessage})
	}
	return j.modelSends("ACK", "id", id, "message-id", id, "subscription", j.modelSubscription())
}

func (j *judge) modelMessage(id, body string) stompcodec.Frame {
	f := stompmodel.Sends(0, "MESSAGE", "destination", destination, "message-id", id, "ack", id, "subscription", j.modelSubscription()).Frame
	f.Body = []byte(body)
	return f
}

// costOf returns what a message with that body costs a queue, counted in the most expensive way.
func (j *judge) costOf(body string) int {
	return stompmodel.EventSize(stompmodel.SessionEvent{Kind: stompmodel.EventMessage, Frame: j.modelMessage(strconv.Itoa(mostCounted), body)})
}

// overflow adds message next to a queue that has no room for it. A client closes, or stops reading; then its buffers hold some more.
func (j *judge) overflow(q *queue, oldest, next int, what string) {
	q.settle()
	if q.over() {
		j.within(refuses, fmt.Sprintf("holding %d messages", next-oldest), j.instead(j.event(nil)))
	}
	q.write(q.message(q.body(next)))
	if q.conn.Ends(j.Timing().Reply) {
		j.beyond(what, reception{Outcome: outcome(result.BeyondClose, "")})
		return
	}
	filler, more := &queue{session: j.session, padding: largestBody(kiB, j.limits.Body, j.limits.Frame)}, 0
	if !j.limits.MoonSTOMP {
		more = min(parsefuzz.Allowance(0)/filler.padding, mostCounted)
	}
	o := filler.flood(0, more)
	_, known := q.conn.Socket.Unread()
	switch {
	case o.Beyond == result.BeyondClose:
		// Only the deadline says that it has not closed at the first.
		j.fail(exceeds, j.law(), what+" is refused", limit.Outcome{Beyond: result.BeyondWaiting, Answer: "the client closes only after more messages"})
	case o.Beyond == result.BeyondWaiting && !j.limits.MoonSTOMP:
		j.law()
		j.reached.over, j.Spent = true, true
	case o.Beyond == result.BeyondWaiting:
		j.beyond(what, reception{Outcome: o})
	case !known && !j.limits.MoonSTOMP:
		j.Unsupported("this platform does not tell whether the client has stopped reading")
	default:
		j.Spent = true
		j.beyond(what, reception{Outcome: q.drain(oldest, next+1)})
	}
}
