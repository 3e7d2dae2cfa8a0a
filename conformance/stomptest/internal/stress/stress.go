package stress

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// Options describe a load test.
type Options struct {
	For    time.Duration `json:"for"`
	Expect []string      `json:"expect"` // guarantees whose breach is a fail; see Guarantees
	// Version is that of the protocol; empty: the broker's highest.
	Version string `json:"version,omitempty"`
	// Restarts is how often the broker is killed during the load, by Restart. Messages are then sent with persistent:true.
	Restarts int `json:"restarts,omitempty"`
	// Restart kills the broker and returns when it serves again. That time is not counted in For.
	Restart func(context.Context) error `json:"-"`
	// Stop ends the load early. The messages are still drained and accounted for, but the test cannot pass.
	Stop <-chan struct{} `json:"-"`
	// Progress, if not nil, is told each interval.
	Progress func(conformance.Sample) `json:"-"`
}

var checks = [anomalies]struct{ name, guarantee, law string }{
	lost:             {"lost", "at-least-once", "STOMP-SEND-004"},
	duplicated:       {"duplicated", "at-most-once", "STOMP-SEND-004"},
	reordered:        {"reordered", "ordered", "STOMP-SEND-009"},
	corrupted:        {"corrupted", "intact", "STOMP-BODY-014"},
	abortedDelivered: {"aborted yet delivered", "atomic", "STOMP-TX-003"},
}

// Guarantees returns what can be expected.
func Guarantees() (names []string) {
	for _, c := range checks {
		names = append(names, c.guarantee)
	}
	return names
}

// ID is that of the case.
const ID = "stomp/server/stress/every-message"

// Case returns the load test.
func Case(o Options, subprotocols []string) conformance.Case {
	return conformance.Case{
		ID: ID, Title: "every message is accounted for under load", Alone: true, Lasts: o.For + time.Duration(10+2*o.Restarts)*time.Minute,
		Laws:  []string{"STOMP-SEND-004", "STOMP-SEND-009", "STOMP-BODY-014", "STOMP-TX-003"},
		Needs: conformance.Needs{Options: []string{wire.Delivery}},
		Run: wire.Run(func(s *wire.T) {
			s.Steps(o)
			w := &workload{s: s, subprotocols: subprotocols, start: time.Now(), mode: "auto", version: cmp.Or(o.Version, s.Best())}
			if spoken := s.Capabilities().Versions; !slices.Contains(spoken, w.version) {
				s.Inconclusive("STOMP %s was asked for, but broker and profile allow %s", w.version, strings.Join(spoken, ", "))
			}
			w.report(o, w.run(o))
		}),
	}
}

func (w *workload) report(o Options, err error) {
	s, l := w.s, &w.ledger
	b := l.balance()
	s.Note("messages", "%d sent, %d aborted, %d confirmed, %d received; %d unconfirmed ones did not arrive", b.sent, b.aborted, b.confirmed, l.received, b.unconfirmed)
	s.Note("consumers dropped", "%d, after which %d processed messages came again", l.faults, l.redelivered)
	if o.Restarts > 0 {
		s.Note("restarts", "%d", w.restarts)
	}
	for a, c := range checks {
		if anomaly(a) == lost && err != nil {
			continue // nothing was drained
		}
		seen := fmt.Sprintf("%d of %d messages %s%s", l.counts[a], b.sent, c.name, l.first[a])
		s.Note(c.name, "%d", l.counts[a])
		switch s.Step(); {
		case l.counts[a] == 0:
		case slices.Contains(o.Expect, c.guarantee):
			s.Promised(conformance.Break{Law: c.law, Reason: "delivery is expected to be " + c.guarantee, Expected: "none " + c.name, Seen: seen})
		default:
			s.Chose(c.law, "messages "+c.name+" under load", seen)
		}
	}
	switch {
	case errors.As(err, new(refusal)) && len(s.Capabilities().Versions) > 1:
		s.Inconclusive("the load ended early in STOMP %s (--version picks another): %v", w.version, err)
	case err != nil:
		s.Inconclusive("the load ended early: %v", err)
	case l.received == 0:
		s.Inconclusive("no message arrived")
	case w.interrupted:
		s.Inconclusive("the load was interrupted")
	case w.unanswered:
		s.Inconclusive("the broker stopped answering a producer")
	case b.overdue > 0:
		s.Inconclusive("the last %d confirmed messages did not arrive; they may be late", b.overdue)
	case b.trailing >= batch:
		s.Inconclusive("deliveries stopped: the last %d messages did not arrive", b.trailing)
	case b.confirmed == 0 && b.unconfirmed > 0 && slices.Contains(o.Expect, checks[lost].guarantee):
		s.Inconclusive("%d messages did not arrive, but the broker confirms no SEND", b.unconfirmed)
	case slices.Contains(o.Expect, checks[abortedDelivered].guarantee) && !slices.ContainsFunc(l.state[0], func(state byte) bool { return state&aborted != 0 }):
		s.Inconclusive("no transaction was aborted, so atomic was not tested: that takes transactions and their receipts")
	}
}
