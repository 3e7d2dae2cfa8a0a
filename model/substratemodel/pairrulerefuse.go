package substratemodel

import "fmt"

// refusalRules are the laws about incoming frames that are refused.
func (m *Pair) refusalRules() []PairEdgeInvariant {
	return []PairEdgeInvariant{
		{Law: "SUBSTRATE-AUTHZ-002", Title: "the gate comes before the commit", Check: m.gateFirst},
		{Law: "SUBSTRATE-AUTHZ-003", Title: "a denied operation changes no state", Check: deniedLeavesNothing},
		{Law: "SUBSTRATE-AUTHZ-012", Title: "a denied duplicate is not acked", Check: m.denialBeatsDedupe},
		{Law: "SUBSTRATE-DEDUPE-004", Title: "a duplicate is not bounced", Check: m.knownDrawsNone},
		{Law: "SUBSTRATE-BOUNCE-001", Title: "an id is bounced at most once per connection", Check: oneError},
		{Law: "SUBSTRATE-TOMBSTONE-001", Title: "only an operation with its own tombstone is dropped silently", Check: swallowedWasRefused},
		{Law: "SUBSTRATE-TOMBSTONE-003", Title: "a tombstoned operation is not committed", Check: refusedIsNotTaken},
		{Law: "SUBSTRATE-TOMBSTONE-003", Title: "on a later connection the error is sent again", Check: m.servedAgain},
		{Law: "SUBSTRATE-FINALITY-009", Title: "a close of a closed object is not bounced", Check: m.closeIsTaken},
		{Law: "SUBSTRATE-LIMIT-002", Title: "an operation bounced with queue_full changes no state", Check: fullLeavesNothing},
		{Law: "SUBSTRATE-LIMIT-008", Title: "an operation bounced with busy changes no state", Check: debtsLeaveNothing},
		{Law: "SUBSTRATE-LIMIT-008", Title: "no open, send or req is committed while unacked answers fill the outbox", Check: m.debtsKeepOut},
	}
}

func (m *Pair) gateFirst(before PairState, a PairAction, _ PairState, o PairOutcome) error {
	f, ok := gotOperation(before.pairState, a)
	if ok && m.gate(before.pairState, a.Side, f) && (o.about(WhatDenied, a.Side, f) != 1 || o.effects[0].What != WhatDenied) {
		return fmt.Errorf("%v: the policy denies (%v), but is not consulted first", a.Side, f)
	}
	return nil
}

func deniedLeavesNothing(before PairState, a PairAction, after PairState, o PairOutcome) error {
	if o.n > 0 && o.effects[0].What == WhatDenied && (!kept(&before.side[a.Side], &after.side[a.Side]) || o.sent(KindAck, a.Side) > 0) {
		return fmt.Errorf("%v: (%v) is denied, but changes state or is acked", a.Side, o.effects[0].Frame)
	}
	return nil
}

func (m *Pair) denialBeatsDedupe(before PairState, a PairAction, _ PairState, o PairOutcome) error {
	f, ok := gotOperation(before.pairState, a)
	if ok && m.gate(before.pairState, a.Side, f) && before.side[a.Side].knows(f) && o.replies(KindAck, a.Side, f) > 0 {
		return fmt.Errorf("%v acks a duplicate of id %d, which the policy denies", a.Side, f.ID)
	}
	return nil
}

func (m *Pair) knownDrawsNone(before PairState, a PairAction, _ PairState, o PairOutcome) error {
	f, ok := gotOperation(before.pairState, a)
	if ok && before.side[a.Side].knows(f) && !m.gate(before.pairState, a.Side, f) && o.replies(KindBounce, a.Side, f) > 0 {
		return fmt.Errorf("%v bounces a duplicate of id %d", a.Side, f.ID)
	}
	return nil
}

func oneError(before PairState, a PairAction, _ PairState, o PairOutcome) error {
	f, ok := gotOperation(before.pairState, a)
	if !ok {
		return nil
	}
	n := 0
	for i := range o.Effects() {
		e := &o.effects[i]
		if e.What == WhatSent && e.Side == a.Side && e.Frame.Kind == KindBounce && !e.Frame.Code.Retryable() && e.Frame.slot() == f.slot() {
			n++
		}
	}
	if before.seen[a.Side].bounced&(1<<f.slot()) != 0 {
		n++
	}
	if n > 1 {
		return fmt.Errorf("%v bounces id %d more than once on this connection", a.Side, f.ID)
	}
	return nil
}

func swallowedWasRefused(before PairState, _ PairAction, _ PairState, o PairOutcome) error {
	for i := range o.Effects() {
		if e := &o.effects[i]; e.What == WhatSwallowed && before.side[e.Side].tombs&(1<<e.Frame.tombSlot()) == 0 {
			return fmt.Errorf("%v silently drops (%v), which has no tombstone", e.Side, e.Frame)
		}
	}
	return nil
}

func refusedIsNotTaken(before PairState, _ PairAction, _ PairState, o PairOutcome) error {
	for i := range o.Effects() {
		if e := &o.effects[i]; e.What == WhatCommitted && before.side[e.Side].tombs&(1<<e.Frame.tombSlot()) != 0 {
			return fmt.Errorf("%v commits (%v), which has a tombstone", e.Side, e.Frame)
		}
	}
	return nil
}

func (m *Pair) servedAgain(before PairState, a PairAction, _ PairState, o PairOutcome) error {
	f, ok := gotOperation(before.pairState, a)
	if !ok || f.Kind == KindErr {
		return nil
	}
	e, bit := &before.side[a.Side], uint16(1)<<f.tombSlot()
	if e.tombs&bit != 0 && e.here&bit == 0 && !e.knows(f) && o.replies(KindBounce, a.Side, f) != 1 {
		return fmt.Errorf("%v bounced id %d on an earlier connection, but not on this one", a.Side, f.ID)
	}
	return nil
}

func (m *Pair) closeIsTaken(before PairState, a PairAction, _ PairState, o PairOutcome) error {
	f, ok := got(before.pairState, a)
	if ok && f.Kind == KindClose && before.side[a.Side].obj == phaseClosed && !m.gate(before.pairState, a.Side, f) && o.replies(KindBounce, a.Side, f) > 0 {
		return fmt.Errorf("%v refuses a close of an object that is closed", a.Side)
	}
	return nil
}

func fullLeavesNothing(before PairState, _ PairAction, after PairState, o PairOutcome) error {
	return refusalLeavesNothing(CodeQueueFull, before, after, &o)
}

func debtsLeaveNothing(before PairState, _ PairAction, after PairState, o PairOutcome) error {
	return refusalLeavesNothing(CodeBusy, before, after, &o)
}

// refusalLeavesNothing checks that a bounce with that code comes with no state change, ack or tombstone.
func refusalLeavesNothing(code Code, before, after PairState, o *PairOutcome) error {
	for i := range o.Effects() {
		e := &o.effects[i]
		said := e.What == WhatSent && e.Frame.Kind == KindBounce && e.Frame.Code == code
		if said && (!kept(&before.side[e.Side], &after.side[e.Side]) || o.sent(KindAck, e.Side) > 0 || before.side[e.Side].tombs != after.side[e.Side].tombs) {
			return fmt.Errorf("%v bounces with %v, but id %d changes state or is acked", e.Side, code, e.Frame.ID)
		}
	}
	return nil
}

func (m *Pair) debtsKeepOut(before PairState, _ PairAction, _ PairState, o PairOutcome) error {
	for i := range o.Effects() {
		e := &o.effects[i]
		leads := e.Frame.Kind == KindOpen || e.Frame.Kind == KindSend || e.Frame.Kind == KindReq
		if e.What == WhatCommitted && leads && m.cfg.Outbox > 0 && answersOf(&before.side[e.Side]) >= int(m.cfg.Outbox) {
			return fmt.Errorf("%v commits (%v) with %d answers unacked", e.Side, e.Frame, answersOf(&before.side[e.Side]))
		}
	}
	return nil
}

func answersOf(e *endpoint) (n int) {
	for _, r := range e.outbox() {
		if r.kind >= KindAccept {
			n++
		}
	}
	return n
}
