package databusmodel

import (
	"fmt"
	"iter"
)

// An Op is the kind of an action.
type Op uint8

// The kinds of action. Those up to OpLeave are fair: if they stay enabled, they are eventually taken. Each of the others is limited by a
// count in [Budgets].
const (
	// OpDeliver lets Tab process the oldest frame from Peer.
	OpDeliver Op = iota
	// OpFlush applies Tab's pending writes to the storage. DATABUS-BATCH-001
	OpFlush
	// OpSync lets Tab see the oldest storage write that it has not seen yet. DATABUS-ROUTE-001
	OpSync
	// OpLook makes Tab reread the routes of the topics whose frames it rejected. See Rules.LookAgain.
	OpLook
	// OpRetry retries a failed flush, after the storage has recovered. DATABUS-BATCH-003
	OpRetry
	// OpBeat runs Tab's heartbeat when it is due. DATABUS-HEARTBEAT-001
	OpBeat
	// OpTime advances the clock. It is enabled only when nothing is in flight, except to frozen tabs.
	OpTime
	// OpReceive hands the publication from the transport of Tab to its bus.
	OpReceive
	// OpThaw resumes a frozen tab.
	OpThaw
	// OpLeave is the second step of a pagehide, if Config.Split is set.
	OpLeave
	// OpSubscribe and OpUnsubscribe make Tab's application subscribe to Topic and unsubscribe from it.
	OpSubscribe
	OpUnsubscribe
	// OpHide fires pagehide in Tab, and OpShow fires pageshow. DATABUS-HANDOFF-001, DATABUS-LIFECYCLE-004
	OpHide
	OpShow
	// OpCrash kills a tab, which loses its in-memory state; OpOpen starts a worker that was absent.
	OpCrash
	OpOpen
	OpFreeze
	// OpLose drops the oldest frame from Peer to Tab.
	OpLose
	// OpRefuse makes the storage reject Tab's writes until its next OpRetry.
	OpRefuse
	// OpVisibility toggles the visibility of Tab's page.
	OpVisibility
	// OpPublish makes the server send a publication to every subscribed transport.
	OpPublish
)

func (op Op) String() string {
	return name(op, "deliver", "flush", "sync", "look", "retry", "beat", "time", "receive", "thaw", "leave", "subscribe", "unsubscribe", "hide", "show",
		"crash", "open", "freeze", "lose", "refuse", "visibility", "publish")
}

// An Action is one step of the model: an Op and its operands.
type Action struct {
	Op    Op
	Tab   uint8
	Peer  uint8 // the frame's sender, for OpDeliver and OpLose
	Topic uint8 // the topic's index, for OpSubscribe and OpUnsubscribe
}

// String returns the action in words.
func (a Action) String() string {
	switch a.Op {
	case OpTime, OpPublish:
		return a.Op.String()
	case OpDeliver, OpLose:
		return fmt.Sprintf("%v %s from %s", a.Op, tabName(a.Tab), tabName(a.Peer))
	case OpSubscribe, OpUnsubscribe:
		return fmt.Sprintf("%v %s %s", a.Op, tabName(a.Tab), topicName(a.Topic))
	}
	return fmt.Sprintf("%v %s", a.Op, tabName(a.Tab))
}

// Fair reports whether the action is eventually taken if it stays enabled.
func (a Action) Fair() bool { return a.Op <= OpLeave }

func tabName(t uint8) string   { return string(rune('A' + t)) }
func topicName(x uint8) string { return string(rune('x' + x)) }

// allActions returns every action that the configuration permits.
func (m *Cluster) allActions() []Action {
	c, b := &m.cfg, &m.cfg.Budgets
	var out []Action
	each := func(op Op, budget, who uint8) {
		for t := range c.Tabs {
			if budget > 0 && (who == 0 || who&bit(t) != 0) {
				out = append(out, Action{Op: op, Tab: t})
			}
		}
	}
	pairs := func(op Op) {
		for t := range c.Tabs {
			for p := range c.Tabs {
				if p != t {
					out = append(out, Action{Op: op, Tab: t, Peer: p})
				}
			}
		}
	}
	for t := range c.Tabs {
		for x := range c.Topics {
			if b.User > 0 && (c.Users == 0 || c.Users&bit(t) != 0) && (c.Wanted == 0 || c.Wanted&bit(x) != 0) {
				out = append(out, Action{Op: OpSubscribe, Tab: t, Topic: x})
				if c.Stay&bit(t) == 0 {
					out = append(out, Action{Op: OpUnsubscribe, Tab: t, Topic: x})
				}
			}
		}
	}
	pairs(OpDeliver)
	each(OpFlush, flags(c.Late), 0)
	each(OpSync, c.Lag, 0)
	each(OpLook, flags(c.Rules.LookAgain), 0)
	each(OpRetry, b.Fail, c.Failers)
	each(OpBeat, flags(c.Clock), 0)
	if c.Clock {
		out = append(out, Action{Op: OpTime})
	}
	each(OpReceive, b.Publish, 0)
	each(OpThaw, b.Freeze, c.Freezers)
	each(OpLeave, b.Hide*flags(c.Split), c.Hiders)
	each(OpHide, b.Hide, c.Hiders)
	each(OpShow, b.Show, c.Hiders)
	each(OpCrash, b.Crash, c.Crashers)
	each(OpOpen, b.Open, 0)
	each(OpFreeze, b.Freeze, c.Freezers)
	if b.Loss > 0 {
		pairs(OpLose)
	}
	each(OpRefuse, b.Fail, c.Failers)
	each(OpVisibility, b.Visibility, 0)
	if b.Publish > 0 {
		out = append(out, Action{Op: OpPublish})
	}
	return out
}

// Init returns the initial state, in which the actions of Config.Setup have run.
func (m *Cluster) Init() State { return m.start }

// Actions yields the actions that are possible in s.
func (m *Cluster) Actions(s State) iter.Seq[Action] {
	return func(yield func(Action) bool) {
		for _, a := range m.actions {
			if m.possible(&s, a) && !yield(a) {
				return
			}
		}
	}
}

// Step yields the result of an enabled action. There is exactly one, since actions are deterministic.
func (m *Cluster) Step(s State, a Action) iter.Seq2[State, Outcome] {
	return func(yield func(State, Outcome) bool) {
		if next, o, ok := m.do(s, a); ok {
			yield(next, o)
		}
	}
}

// Expand yields every enabled action in s with its result, like Actions followed by Step.
func (m *Cluster) Expand(s State, yield func(Action, State, Outcome) bool) {
	for _, a := range m.actions {
		if next, o, ok := m.do(s, a); ok && !yield(a, next, o) {
			return
		}
	}
}
