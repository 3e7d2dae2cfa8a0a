// Package deliverymodel says which histories of one message stream are allowed under a delivery guarantee. It knows no wire format:
// a history is what the sending and the receiving application saw.
//
// Start with [History]. [State] is the accounting for one message, for callers that keep millions.
package deliverymodel

import (
	"fmt"
	"slices"
)

// An Anomaly is a way in which delivery goes wrong.
type Anomaly int

// The anomalies.
const (
	Lost       Anomaly = iota // acknowledged, not delivered, and a later message was
	Duplicated                // delivered more than once
	Reordered                 // first delivered after a later message
	Corrupted                 // delivered but never sent
	Stuck                     // deliveries have stopped
)

// Anomalies returns all of them, in order.
func Anomalies() []Anomaly { return []Anomaly{Lost, Duplicated, Reordered, Corrupted, Stuck} }

func (a Anomaly) String() string {
	return [...]string{"lost", "duplicated", "reordered", "corrupted", "stuck"}[a]
}

// Law returns the id of the law that forbids a.
func (a Anomaly) Law() string {
	return "DELIVERY-" + [...]string{"LOSS", "DUPLICATE", "ORDER", "INTACT", "RESUME"}[a] + "-001"
}

// Guarantee returns the name of the guarantee that forbids a. It is empty for Stuck, which all of them forbid.
func (a Anomaly) Guarantee() string {
	return [...]string{"at-least-once", "at-most-once", "ordered", "intact", ""}[a]
}

// Guarantees are the names of what is promised: at-least-once, at-most-once, exactly-once (both), ordered, and intact.
type Guarantees []string

// Validate reports the first name that is not known.
func (g Guarantees) Validate() error {
	for _, name := range g {
		if name == "" || name != "exactly-once" && !slices.ContainsFunc(Anomalies(), func(a Anomaly) bool { return a.Guarantee() == name }) {
			return fmt.Errorf("%q is no guarantee, known: at-least-once, at-most-once, exactly-once, ordered, intact", name)
		}
	}
	return nil
}

// Forbid reports whether a breaks the guarantees. Corrupted and Stuck always do.
func (g Guarantees) Forbid(a Anomaly) bool {
	return a >= Corrupted || slices.Contains(g, a.Guarantee()) || a <= Duplicated && slices.Contains(g, "exactly-once")
}

// A State is what is known of one message. The bits from Spare on are the caller's.
type State byte

// Bits of a State.
const (
	Acknowledged State = 1 << iota
	Delivered
	Spare
)

// A Fate is what has become of a message so far.
type Fate int

// The fates.
const (
	Arrived     Fate = iota
	Unconfirmed      // neither acknowledged nor delivered: it may arrive or not
	Overdue          // acknowledged, and nothing later has arrived either
	Overtaken        // acknowledged, and a later message has arrived
)

// Fate returns the fate of message n. newest is one more than the highest number that has been delivered.
func (s State) Fate(n, newest int) Fate {
	switch {
	case s&Delivered != 0:
		return Arrived
	case s&Acknowledged == 0:
		return Unconfirmed
	case n >= newest:
		return Overdue
	}
	return Overtaken
}
