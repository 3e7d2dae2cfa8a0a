package substratemodel

import (
	"fmt"
	"iter"
	"slices"
)

// A PairOp is the kind of a PairAction.
type PairOp uint8

// The actions. Those up to OpHandled are fair: they happen eventually if they stay enabled. The rest are limited by budgets.
const (
	// OpEnqueue has A's application call the API with the script's next operation. The API may refuse the call.
	OpEnqueue PairOp = iota
	// OpConnect makes a new connection, ready on both sides.
	OpConnect
	// OpTransmit puts the next row of the outbox of Side on the wire.
	OpTransmit
	// OpDeliver has Side process the first frame in transit to it.
	OpDeliver
	// OpResend fires Side's resend timer for the head of its outbox, when neither that frame nor a reply is in transit.
	OpResend
	// OpEscalate fires the resend timer after the last resend, so that Side ends the connection.
	OpEscalate
	// OpHandover gives the first entry of Side's inbox to its application, which answers an open or a req.
	OpHandover
	// OpHandled makes the application's handler return. It is enabled only with PairConfig.Handler.
	OpHandled
	// OpDrop loses the first frame in transit to Side. OpDuplicate delivers it and leaves a copy. OpReorder delivers the second first.
	OpDrop
	OpDuplicate
	OpReorder
	// OpDisconnect ends the connection and loses the frames in transit.
	OpDisconnect
	// OpTakeover makes a new connection while frames of the old one are in transit. OpDeliverOld delivers such a frame to Side.
	OpTakeover
	OpDeliverOld
	// OpCrash restarts Side, which loses its volatile state.
	OpCrash
	// OpSpurious fires the resend timer too early.
	OpSpurious
	// OpAppOpen and OpAppClose have B's application open or close the object.
	OpAppOpen
	OpAppClose
	// OpFlip toggles whether B's policy denies the first operation of the script.
	OpFlip
	// OpEnqueueFails and OpDeliverFails are OpEnqueue and OpDeliver with a failing store write.
	OpEnqueueFails
	OpDeliverFails
	// OpStaleAck sends A an ack with the id of its outbox row N but a wrong receipt, which must not free the row.
	OpStaleAck
	// OpExpire lets more than seven days pass.
	OpExpire
	// OpForeign delivers a frame from a third peer that knows the object's name: see ForeignClose and the constants after it.
	OpForeign
	// OpTick advances the clock to the next of PairConfig.Marks and runs the timers.
	OpTick
	// OpAppAsk has B's application send a req.
	OpAppAsk
	pairOps
)

func (op PairOp) String() string {
	return name(op, "enqueue", "connect", "transmit", "deliver", "resend", "escalate", "handover", "handled", "drop", "duplicate", "reorder", "disconnect",
		"takeover", "deliver old", "crash", "spurious resend", "app opens", "app closes", "flip", "enqueue fails", "deliver, commit fails", "stale ack", "expire",
		"foreign", "tick", "app asks")
}

// The frames of a third peer, as PairAction.N of OpForeign.
const (
	ForeignClose  uint8 = iota // a close, in sequence
	ForeignAhead               // a close whose seq is far ahead
	ForeignErr                 // an error about the object, with a receipt
	ForeignSame                // an operation on the peer's own object of the same name, with the id of A's first operation
	foreignFrames = ForeignSame + 1
)

// A PairAction is one action.
type PairAction struct {
	Op   PairOp
	Side Side
	// N selects the outbox row for OpStaleAck, or the frame for OpForeign.
	N uint8
}

func (a PairAction) String() string {
	switch a.Op {
	case OpEnqueue, OpEnqueueFails, OpConnect, OpDisconnect, OpTakeover, OpAppOpen, OpAppClose, OpFlip, OpExpire, OpTick, OpAppAsk:
		return a.Op.String()
	case OpStaleAck, OpForeign:
		return fmt.Sprintf("%v %d", a.Op, a.N)
	}
	return fmt.Sprintf("%v %v", a.Op, a.Side)
}

// Fair reports whether the action is assumed to happen eventually if it stays enabled.
func (a PairAction) Fair() bool { return a.Op <= OpHandled || a.Op == OpDeliverOld }

// allActions returns every action that the configuration allows, A's before B's.
func (m *Pair) allActions() []PairAction {
	b := &m.cfg.Budgets
	out := []PairAction{{Op: OpEnqueue}, {Op: OpConnect}}
	both := func(op PairOp) { out = append(out, PairAction{Op: op, Side: A}, PairAction{Op: op, Side: B}) }
	for _, op := range []PairOp{OpTransmit, OpDeliver, OpResend, OpEscalate, OpHandover} {
		both(op)
	}
	for _, some := range []struct {
		budget uint8
		ops    []PairOp
	}{
		{b.Drop, []PairOp{OpDrop}},
		{b.Duplicate, []PairOp{OpDuplicate}},
		{b.Reorder, []PairOp{OpReorder}},
		{b.Takeover, []PairOp{OpDeliverOld}},
		{b.Spurious, []PairOp{OpSpurious}},
		{b.StoreFail, []PairOp{OpDeliverFails}},
	} {
		for _, op := range some.ops {
			if some.budget > 0 {
				both(op)
			}
		}
	}
	if m.cfg.Handler {
		both(OpHandled)
	}
	for _, one := range []struct {
		possible bool
		action   PairAction
	}{
		{b.Disconnect > 0, PairAction{Op: OpDisconnect}},
		{b.Takeover > 0, PairAction{Op: OpTakeover}},
		{b.CrashA > 0, PairAction{Op: OpCrash, Side: A}},
		{b.CrashB > 0, PairAction{Op: OpCrash, Side: B}},
		{b.OpenB > 0, PairAction{Op: OpAppOpen, Side: B}},
		{b.CloseB > 0, PairAction{Op: OpAppClose, Side: B}},
		{b.AskB > 0, PairAction{Op: OpAppAsk, Side: B}},
		{b.Flip > 0, PairAction{Op: OpFlip, Side: B}},
		{b.StoreFail > 0, PairAction{Op: OpEnqueueFails}},
		{b.StaleAck > 0, PairAction{Op: OpStaleAck}},
		{b.StaleAck > 0, PairAction{Op: OpStaleAck, N: 1}},
		{b.Expire > 0, PairAction{Op: OpExpire}},
		{len(m.cfg.Marks) > 0, PairAction{Op: OpTick}},
	} {
		if one.possible {
			out = append(out, one.action)
		}
	}
	for n := uint8(0); n < foreignFrames && b.Foreign > 0; n++ {
		out = append(out, PairAction{Op: OpForeign, Side: B, N: n})
	}
	return out
}

// Actions yields every action that the configuration allows. Step yields nothing for those that are not enabled.
func (m *Pair) Actions(PairState) iter.Seq[PairAction] { return slices.Values(m.actions) }
