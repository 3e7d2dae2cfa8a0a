// Package deliverymodel says which histories of one message stream are allowed under a delivery guarantee. It knows no wire format:
// a history is what the sending and the receiving application saw.
//
// This package serves Assay's suites, and those who want to study the model. To check your code against the model, use deliverytest.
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
	Lost        Anomaly = iota // acknowledged, not delivered, and a later message was
	Duplicated                 // delivered more than once
	Reordered                  // first delivered after a later message
	Corrupted                  // delivered but never sent
	Stuck                      // deliveries have stopped
	Unanswered                 // a send was neither acknowledged nor reported as failed
	Crashed                    // the library has ended its process
	Unnoticed                  // the library has kept using a connection that went silent
	Rejected                   // a send was reported as failed
	Overlapped                 // two handlers have worked on one message at the same time
	Uncommitted                // delivered, although the sender has not committed it
	Stranded                   // owed after a restart, and delivered only once another message was sent
)

// Anomalies returns all of them, in order.
func Anomalies() []Anomaly {
	return []Anomaly{Lost, Duplicated, Reordered, Corrupted, Stuck, Unanswered, Crashed, Unnoticed, Rejected, Overlapped, Uncommitted, Stranded}
}

func (a Anomaly) String() string {
	return [...]string{
		"lost", "duplicated", "reordered", "corrupted", "stuck", "unanswered", "crashed", "unnoticed", "rejected", "overlapped", "uncommitted", "stranded",
	}[a]
}

// Law returns the id of the law that forbids a.
func (a Anomaly) Law() string {
	if a == Stranded {
		return Lost.LawAcrossCrash()
	}
	return "DELIVERY-" + [...]string{"LOSS", "DUPLICATE", "ORDER", "INTACT", "RESUME", "ANSWER", "CRASH", "KEEPALIVE", "ACCEPT", "EXCLUSIVE", "OUTBOX"}[a] + "-001"
}

// LawAcrossCrash returns the id of the law that forbids a when a process is killed.
func (a Anomaly) LawAcrossCrash() string {
	switch a {
	case Lost:
		return "DELIVERY-LOSS-002"
	case Duplicated:
		return "DELIVERY-DUPLICATE-002"
	default:
		return a.Law()
	}
}

// Guarantee returns the name of the guarantee that forbids a. It is empty for those that all of them forbid.
func (a Anomaly) Guarantee() string {
	return [...]string{"at-least-once", "at-most-once", "ordered", "intact", "", "answered", "", "", "accepted", "exclusive", "", "at-least-once"}[a]
}

// Guarantees are the names of what is promised: at-least-once, at-most-once, exactly-once (both), ordered, answered, accepted,
// exclusive, and intact.
type Guarantees []string

// Validate reports the first name that is not known.
func (g Guarantees) Validate() error {
	for _, name := range g {
		if name == "" || name != "exactly-once" && !slices.ContainsFunc(Anomalies(), func(a Anomaly) bool { return a.Guarantee() == name }) {
			return fmt.Errorf("%q is no guarantee, known: at-least-once, at-most-once, exactly-once, ordered, answered, accepted, exclusive, intact", name)
		}
	}
	return nil
}

// Forbid reports whether a breaks the guarantees. Corrupted, Stuck, Crashed, Unnoticed and Uncommitted always do.
func (g Guarantees) Forbid(a Anomaly) bool {
	if a == Corrupted || a.Guarantee() == "" {
		return true
	}
	return slices.Contains(g, a.Guarantee()) || (a <= Duplicated || a == Stranded) && slices.Contains(g, "exactly-once")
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
