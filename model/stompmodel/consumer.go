package stompmodel

import (
	"iter"
	"slices"
)

// Consumer is the model of one client that sends to a queue and consumes from it, with a broker that delivers and redelivers at once.
// It judges nothing: [Broker] does. It is small enough to be explored before a run, for the shortest history to each [ConsumerPoint].
type Consumer struct {
	// Cumulative says that an ACK or NACK covers the earlier deliveries too.
	Cumulative bool
	// Nack and Transactions say whether the client may use them.
	Nack, Transactions bool
}

// A ConsumerOp is what the client does in a step.
type ConsumerOp uint8

// The steps of a [Consumer]. After each of the last three the client subscribes again, with the same id.
const (
	ConsumerSend ConsumerOp = iota + 1
	ConsumerAck
	ConsumerNack
	ConsumerBegin
	ConsumerCommit
	ConsumerAbort
	ConsumerUnsubscribe
	ConsumerDrop
	ConsumerDisconnect
)

// A ConsumerAction is a step of the client.
type ConsumerAction struct {
	Op ConsumerOp
	// Pick is the open delivery that an ACK or NACK names, counted from the oldest.
	Pick int
	// Staged makes a SEND, ACK or NACK part of the open transaction.
	Staged bool
}

// A ConsumerEvent is a step that settles or returns messages, or ends a transaction.
type ConsumerEvent struct {
	Op ConsumerOp
	// Staged is what the transaction holds that the step ends; zero if nothing.
	Staged ConsumerOp
}

// A ConsumerPoint is a point of coverage. As in AFL, it is an event with the one before it and a count. Other steps have the zero point.
type ConsumerPoint struct {
	Previous, Event ConsumerEvent
	// Times is how often the event has come in a row, up to [ConsumerMany].
	Times uint8
	// Older says that the event concerns a message that was there at the previous event.
	Older bool
	// Beside says that another delivery stays open. It is set for the first event only.
	Beside bool
}

// ConsumerMany is the count that stands for all above two.
const ConsumerMany = 3

// consumerMessages is how many messages may be unsettled: one for an event, and one beside it.
const consumerMessages = 2

// A ConsumerState is a state of a [Consumer].
type ConsumerState struct {
	// Each delivery is true if its message was there at the latest event.
	open, covered []bool
	begun         bool
	staged        ConsumerOp
	latest        ConsumerEvent
	times         uint8
}

// Open returns how many deliveries no ACK or NACK has covered.
func (s ConsumerState) Open() int { return len(s.open) }

// Init returns a client that has subscribed to an empty queue.
func (Consumer) Init() ConsumerState { return ConsumerState{} }

// Actions yields the steps that are possible in s.
func (c Consumer) Actions(s ConsumerState) iter.Seq[ConsumerAction] {
	var all []ConsumerAction
	for op := ConsumerSend; op <= ConsumerDisconnect; op++ {
		for pick := range consumerMessages {
			if a := (ConsumerAction{Op: op, Pick: pick, Staged: s.begun && op <= ConsumerNack}); c.allows(s, a) {
				all = append(all, a)
			}
		}
	}
	return slices.Values(all)
}

func (c Consumer) allows(s ConsumerState, a ConsumerAction) bool {
	if a.Staged && (!s.begun || s.staged != 0) {
		return false
	}
	if a.Op == ConsumerAck || a.Op == ConsumerNack {
		return a.Pick >= 0 && a.Pick < len(s.open) && (a.Op == ConsumerAck || c.Nack)
	}
	if a.Pick != 0 {
		return false
	}
	switch a.Op {
	case ConsumerSend:
		return len(s.open)+len(s.covered) < consumerMessages
	case ConsumerBegin:
		return c.Transactions && !s.begun
	case ConsumerCommit, ConsumerAbort:
		return s.staged != 0
	case ConsumerUnsubscribe, ConsumerDisconnect:
		return !s.begun && len(s.open) > 0
	case ConsumerDrop:
		return s.staged == ConsumerAck || !s.begun && len(s.open) > 0
	}
	return false
}

// Step yields the one state that a leads to, with the point that it reaches.
func (c Consumer) Step(s ConsumerState, a ConsumerAction) iter.Seq2[ConsumerState, ConsumerPoint] {
	return func(yield func(ConsumerState, ConsumerPoint) bool) {
		if c.allows(s, a) {
			yield(c.after(s, a))
		}
	}
}

func (c Consumer) after(s ConsumerState, a ConsumerAction) (ConsumerState, ConsumerPoint) {
	switch a.Op {
	case ConsumerAck, ConsumerNack:
		first := a.Pick
		if c.Cumulative {
			first = 0
		}
		s.covered, s.open = s.open[first:a.Pick+1], slices.Concat(s.open[:first], s.open[a.Pick+1:])
	case ConsumerUnsubscribe, ConsumerDrop, ConsumerDisconnect:
		s.covered, s.open = slices.Concat(s.covered, s.open), nil
	}
	switch {
	case a.Staged:
		s.staged = a.Op
	case a.Op == ConsumerBegin:
		s.begun = true
	case a.Op == ConsumerSend:
		s.open = append(slices.Clip(s.open), false)
	default:
		return s.afterEvent(ConsumerEvent{a.Op, s.staged})
	}
	return s, ConsumerPoint{}
}

func (s ConsumerState) afterEvent(e ConsumerEvent) (ConsumerState, ConsumerPoint) {
	p := ConsumerPoint{Previous: s.latest, Event: e, Times: 1, Older: slices.Contains(s.covered, true), Beside: s.times == 0 && len(s.open) > 0}
	if e == s.latest {
		p.Times = min(s.times+1, ConsumerMany)
	}
	open := len(s.open) + len(s.covered)
	switch e {
	case ConsumerEvent{Op: ConsumerAck}, ConsumerEvent{ConsumerCommit, ConsumerAck}:
		open = len(s.open)
	case ConsumerEvent{ConsumerCommit, ConsumerSend}:
		open++
	}
	return ConsumerState{open: slices.Repeat([]bool{true}, open), latest: e, times: p.Times}, p
}

// AppendKey appends the canonical key of s.
func (Consumer) AppendKey(dst []byte, s ConsumerState) []byte {
	dst = append(dst, byte(s.staged), byte(s.latest.Op), byte(s.latest.Staged), s.times, byte(len(s.open)))
	for _, set := range slices.Concat(s.open, s.covered, []bool{s.begun}) {
		if set {
			dst = append(dst, 1)
		} else {
			dst = append(dst, 0)
		}
	}
	return dst
}
