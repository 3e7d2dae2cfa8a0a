package substratemodel

import "strings"

// A What says which kind of thing an Effect reports.
type What uint8

// The kinds of effects. Those up to WhatFailed are visible from outside; the rest show in the store, in events or in metrics.
const (
	WhatNothing What = iota
	// WhatSent: the frame was put on the wire.
	WhatSent
	// WhatHanded: the operation was given to the application. WhatAgain: given again, because a crash interrupted its handler.
	WhatHanded
	WhatAgain
	// WhatSettled: the operation's call completed, successfully unless the frame has a code.
	WhatSettled
	// WhatFutile: a bridge/futile event reported that the operation failed permanently, with the frame's code.
	WhatFutile
	// WhatEnded: the side ended the connection, for the reason in the code.
	WhatEnded
	// WhatFailed: the API refused a call, or its write failed.
	WhatFailed
	// WhatCommitted: the operation or answer is in the ledger.
	WhatCommitted
	// WhatAcked and WhatAnswered: the outbox row was freed by an ack, or by the answer.
	WhatAcked
	WhatAnswered
	// WhatPurged: the outbox row was removed, for the reason in the code.
	WhatPurged
	// WhatDuplicate: the frame is in the ledger. WhatBelow: its seq is below the next expected one. Either is only acked.
	WhatDuplicate
	WhatBelow
	// WhatDenied: the authorization gate refused the frame.
	WhatDenied
	// WhatSwallowed: the frame was refused silently, because its error was already sent on this connection.
	WhatSwallowed
	// WhatBuffered: the frame arrived early and waits for its predecessor.
	WhatBuffered
	// WhatDropped: the frame was ignored, without a reply.
	WhatDropped
	// WhatDied: the other side has closed the object.
	WhatDied
	// WhatOrphan: an answer that no caller waits for.
	WhatOrphan
)

func (w What) String() string {
	return name(w, "nothing", "sent", "handed", "handed again", "settled", "futile", "ended", "failed", "committed", "acked", "answered", "purged", "duplicate",
		"below", "denied", "swallowed", "buffered", "dropped", "died", "orphan")
}

// An Effect is one thing that happened at one side. Only the relevant fields of Frame are set.
type Effect struct {
	What  What
	Side  Side
	Frame Frame
}

func (e Effect) String() string {
	if e.Frame == (Frame{}) {
		return e.Side.String() + " " + e.What.String()
	}
	return e.Side.String() + " " + e.What.String() + " (" + e.Frame.String() + ")"
}

const maxEffects = 20

// A PairOutcome lists the effects of a step, in order. It is a plain value.
type PairOutcome struct {
	effects [maxEffects]Effect
	n       uint8
}

// Effects returns what happened, in order.
func (o *PairOutcome) Effects() []Effect { return o.effects[:o.n] }

func (o PairOutcome) String() string {
	var parts []string
	for _, e := range o.Effects() {
		parts = append(parts, e.String())
	}
	return "[" + strings.Join(parts, ", ") + "]"
}

func (o *PairOutcome) add(w What, x Side, f Frame) {
	if o.n == maxEffects {
		panic(CapacityError("substratemodel: too many effects in one step"))
	}
	o.effects[o.n] = Effect{w, x, f}
	o.n++
}

// count returns how many effects of the kind there are at the side.
func (o *PairOutcome) count(w What, x Side) (n int) {
	for i := range o.Effects() {
		if e := &o.effects[i]; e.What == w && e.Side == x {
			n++
		}
	}
	return n
}

// sent returns how many frames of the kind the side sent.
func (o *PairOutcome) sent(k Kind, x Side) (n int) {
	for i := range o.Effects() {
		if e := &o.effects[i]; e.What == WhatSent && e.Side == x && e.Frame.Kind == k {
			n++
		}
	}
	return n
}
