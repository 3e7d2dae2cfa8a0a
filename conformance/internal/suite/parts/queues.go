package parts

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/queuemodel"
)

// The steps of subscriber queues. At chooses among the open subscribers.
const (
	stepSubscribe = "subscribe" // N times
	stepPublish   = "publish"   // N events, or until the publisher blocks
	stepPoll      = "poll"      // N times
	stepStream    = "stream"    // publish and poll, N times
	stepDrain     = "drain"     // read all that any subscriber has
	stepClose     = "close"
	stepPollLeft  = "poll-left"  // read all that the subscriber has that left last
	stepChurn     = "churn"      // subscribe and close, N times
	stepWake      = "wake"       // all subscribers read and block, and N events are published
	stepWakeClose = "wake-close" // all subscribers read and block, and one is closed
)

type subscriber struct {
	*queuemodel.Subscriber
	number      uint64
	ended, left bool
	empty       bool // at its last poll
	due         []namedEvent
	waiting     bool // in a read
}

// A namedEvent has data that is not its own, so the model knows it by a name.
type namedEvent struct{ data, name string }

type queuePlayer struct {
	*session
	model       *queuemodel.Queues
	subscribers map[uint64]*subscriber
	open        []*subscriber
	lastLeft    *subscriber

	received uint64
}

func newQueuePlayer(s *session) player {
	p := &queuePlayer{session: s, model: queuemodel.New(s.Queues), subscribers: map[uint64]*subscriber{}}
	p.model.Reached = s.reached
	return p
}

func (p *queuePlayer) play(step Step) {
	switch step.Op {
	case stepSubscribe:
		if !p.heldUpBeside(nil) {
			p.repeat(p.judge, step.N, func(int) Call { return p.subscribeCall() })
		}
	case stepChurn:
		p.churn(step.N)
	case stepPublish:
		if data, named := step.data(); named {
			p.publishAll(step.N, data, p.dataJudge(step, p.judge))
		} else {
			p.publish(step.N)
		}
	case stepWake:
		p.wake(step.N)
	case stepFlood:
		p.flood(step, p.traffic(step.At))
	case stepDrain:
		p.drainAll()
	case stepPollLeft:
		if p.lastLeft != nil && !p.heldUpBeside(nil) {
			p.drain(p.lastLeft)
		}
	case stepTogether:
		p.race(step.N, step.At%2 == 1)
	default:
		if len(p.open) > 0 {
			p.playOn(p.open[step.At%int64(len(p.open))], step)
		}
	}
}

func (p *queuePlayer) playOn(s *subscriber, step Step) {
	switch step.Op {
	case stepPoll:
		p.poll(s, step.N)
	case stepStream:
		p.stream(s, step.N)
	case stepWakeClose:
		p.wakeByClosing(s)
	case stepClose:
		if !p.heldUpBeside(s) {
			p.do(p.judge, Call{Method: Close, Number: s.number})
		}
	}
}

// heldUpBeside reports whether a publish may be waiting for another subscriber than s. It may hold a lock meanwhile, so that
// subscribing and closing would rightly wait too.
func (p *queuePlayer) heldUpBeside(s *subscriber) bool {
	for _, t := range p.topics {
		if slices.ContainsFunc(t.player.(*queuePlayer).open, func(other *subscriber) bool { return other != s && other.Blocking() }) {
			return true
		}
	}
	return false
}

func (p *queuePlayer) subscribeCall() Call {
	p.subscribed++
	return Call{Method: Subscribe, Number: p.subscribed}
}

func (p *queuePlayer) publishCall() Call {
	p.events++
	return Call{Method: Publish, Text: numbered("e", p.events)}
}

func (p *queuePlayer) hasFreeSlot() bool {
	return p.Queues.MaxSubscribers == 0 || len(p.open) < p.Queues.MaxSubscribers
}

func (p *queuePlayer) churn(n int) {
	if p.heldUpBeside(nil) || !p.hasFreeSlot() {
		return
	}
	p.repeat(p.judge, 2*n, func(i int) Call {
		if i%2 == 0 {
			return p.subscribeCall()
		}
		return Call{Method: Close, Number: p.subscribed}
	})
}

// room returns how many events, up to n, all queues are sure to take.
func (p *queuePlayer) room(n int) int {
	for _, s := range p.open {
		n = min(n, p.model.Contract.Cap-s.Behind())
		if s.Blocking() {
			return 0
		}
	}
	return n
}

func (p *queuePlayer) publish(n int) {
	for n > 0 && p.ok() && !p.model.Blocked() {
		batch := n
		if p.Queues.Policy == queuemodel.Block {
			batch = max(1, p.room(n))
		}
		p.repeat(p.judge, batch, func(int) Call { return p.publishCall() })
		n -= batch
	}
}

// publishAll publishes the same data up to n times, but to no full queue: it could not be told which of the events is dropped.
func (p *queuePlayer) publishAll(n int, data Text, judge judge) {
	for range n {
		if p.room(1) == 1 || !slices.ContainsFunc(p.open, func(s *subscriber) bool { return s.Behind() > 0 }) {
			p.do(judge, Call{Method: Publish, Text: data})
		}
	}
}

func (p *queuePlayer) poll(s *subscriber, n int) {
	if !s.ended {
		p.repeat(p.judge, n, func(int) Call { return Call{Method: Poll, Number: s.number} })
	}
}

func (p *queuePlayer) stream(s *subscriber, n int) {
	if p.Queues.Policy == queuemodel.Block && (len(p.open) > 1 || s.Behind() > 0) {
		for ; n > 0 && p.ok() && !p.model.Blocked(); n-- {
			p.publish(1)
			p.poll(s, 1)
		}
		return
	}
	p.repeat(p.judge, 2*n, func(i int) Call {
		if i%2 == 0 {
			return p.publishCall()
		}
		return Call{Method: Poll, Number: s.number}
	})
}

func (p *queuePlayer) drain(s *subscriber) {
	// The model lets a closed subscriber return any earlier event, so the number of polls needs a limit.
	polls := s.Behind() + 1
	for s.empty = false; polls > 0 && p.ok() && !s.empty && !s.ended; {
		n := max(1, min(s.Behind(), p.model.Contract.Cap))
		p.poll(s, n)
		polls -= n
	}
}

func (p *queuePlayer) drainAll() {
	for again := true; again && p.ok(); {
		before, heldUp := p.received, p.heldUpBeside(nil)
		for _, s := range p.open {
			p.drain(s)
		}
		again = heldUp && p.received > before
	}
}

func (p *queuePlayer) judge(call Call, r Result) *partlaw.Violation {
	if v := p.judgeResult(call, r); v != nil {
		return v
	}
	return p.model.Publisher(r.Blocked)
}

func (p *queuePlayer) judgeResult(call Call, r Result) *partlaw.Violation {
	switch s := p.subscribers[call.Number]; call.Method {
	case Subscribe:
		if r.Error != "" {
			return p.model.Refuse(r.Error)
		}
		admitted, v := p.model.Subscribe()
		s = &subscriber{Subscriber: admitted, number: call.Number}
		p.subscribers[s.number], p.open = s, append(p.open, s)
		return v
	case Publish:
		// An error may report a full queue, or that nobody listens.
		if r.Error != "" && len(p.open) > 0 && p.room(1) == 1 {
			return p.refused(r)
		}
		p.model.Publish(p.name(call.Text))
	case Woken:
		if s.waiting = r.Waiting; s.waiting {
			return s.Waiting()
		}
		return p.judgePoll(s, r)
	case Close:
		if r.Error != "" {
			return p.refused(r)
		}
		s.Leave()
		s.left, p.lastLeft = true, s
		p.open = slices.DeleteFunc(p.open, func(other *subscriber) bool { return other == s })
	case Poll:
		v := p.judgePoll(s, r)
		switch {
		case v == nil:
		case r.Data != "":
			p.wrong = fmt.Sprintf("data == %q", r.Data)
		case r.Ended:
			p.wrong = "ended"
		default:
			p.wrong = `data == "" && !ended`
		}
		return v
	}
	return nil
}

// name returns what the model calls a new event.
func (p *queuePlayer) name(data Text) string {
	if data.counted {
		return data.Value
	}
	p.events++
	e := namedEvent{data.Value, fmt.Sprintf("%s (event %d)", cmp.Or(data.Value, "empty data"), p.events)}
	for _, s := range p.open {
		s.due = append(s.due, e)
	}
	return e.name
}

func (p *queuePlayer) judgePoll(s *subscriber, r Result) *partlaw.Violation {
	// Empty data looks like none, so it is taken to have come unless a later event comes first.
	if len(s.due) > 0 && s.due[0].data == r.Data && r.Error == "" && !r.Ended {
		r.Data, s.due = s.due[0].name, s.due[1:]
	}
	s.empty = r.Data == ""
	switch {
	case r.Error != "" && !s.left && !s.ended:
		return p.refused(r)
	case !s.empty:
		p.received++
		return s.Receive(r.Data)
	case r.Ended:
		s.ended = true
		return s.End()
	}
	return s.Empty()
}

// The kinds of the traffic of queues.
const (
	streaming = iota // to a subscriber that reads
	churning         // to subscribers that come and go
	stalled          // to a subscriber that does not read
)

func (p *queuePlayer) traffic(kind int64) traffic {
	// One number serves all subscribers, so that neither Assay nor an adapter keeps those that have left.
	subscribe := p.subscribeCall()
	poll, leave := Call{Method: Poll, Number: subscribe.Number}, Call{Method: Close, Number: subscribe.Number}
	if kind == churning {
		return traffic{unit: "subscribers", next: func() []Call { return []Call{subscribe, p.publishCall(), poll, leave} }}
	}
	p.do(p.succeeds, subscribe)
	if kind == stalled {
		return traffic{unit: "unread events", next: func() []Call { return []Call{p.publishCall()} }}
	}
	return traffic{unit: "events", next: func() []Call { return []Call{p.publishCall(), poll} }}
}
