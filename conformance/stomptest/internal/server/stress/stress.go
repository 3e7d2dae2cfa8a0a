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
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/model/deliverymodel"
)

// Options configures a load test.
type Options struct {
	For    time.Duration `json:"for"`
	Expect []string      `json:"expect"` // guarantees to enforce besides intact and atomic: at-least-once, at-most-once, ordered
	// Version is the STOMP version; empty: the highest that the broker supports.
	Version string `json:"version,omitempty"`
	// Restarts is how many times Restart is called during the load. If it is not 0, messages are sent with persistent:true.
	Restarts int `json:"restarts,omitempty"`
	// Restart kills the broker and returns once it is serving again. That time does not count towards For.
	Restart func(context.Context) error `json:"-"`
	// Stop ends the load early. The messages are still drained and accounted for, but the test cannot pass.
	Stop <-chan struct{} `json:"-"`
	// Progress, if not nil, is called after each interval.
	Progress func(conformance.Sample) `json:"-"`
}

var checks = [anomalies]struct {
	name, guarantee, law string
	kind                 conformance.SymptomKind
	required             bool // by STOMP, and so whatever the user expects
}{
	lost:             {"lost", deliverymodel.Lost.Guarantee(), "STOMP-SEND-004", conformance.SymptomMissing, false},
	duplicated:       {"duplicated", deliverymodel.Duplicated.Guarantee(), "STOMP-SEND-004", conformance.SymptomDuplicate, false},
	reordered:        {"reordered", deliverymodel.Reordered.Guarantee(), "STOMP-SEND-009", conformance.SymptomReordered, false},
	corrupted:        {"corrupted", deliverymodel.Corrupted.Guarantee(), "STOMP-BODY-014", conformance.SymptomChanged, true},
	abortedDelivered: {"aborted yet delivered", "atomic", "STOMP-TX-003", conformance.SymptomUnexpected, true},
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
		Needs: conformance.Needs{Options: []string{traits.Delivery}},
		Run: check.Run(func(s *check.T) {
			s.Steps(o)
			w := &workload{s: s, subprotocols: subprotocols, start: time.Now(), mode: "auto", version: cmp.Or(o.Version, s.Best())}
			if spoken := s.Capabilities().Versions; !slices.Contains(spoken, w.version) {
				s.Inconclusive("STOMP %s was asked for, but broker and profile allow %s", w.version, strings.Join(spoken, ", "))
			}
			w.report(o, w.run(o))
		}),
	}
}

// account notes what became of every message, as sums that add up.
func (w *workload) account(o Options, b balance, drained bool) {
	s, l := w.s, &w.ledger
	terms := []string{fmt.Sprint(b.arrived, " arrived"), fmt.Sprint(b.aborted, " aborted")}
	term := func(n int, format string, args ...any) {
		if n > 0 {
			terms = append(terms, fmt.Sprint(n, " ", fmt.Sprintf(format, args...)))
		}
	}
	if drained {
		term(b.lost, "never arrived, though later ones did")
		term(b.unreturned, "not redelivered within %v", w.drainTime())
		term(b.overdue, "confirmed last and not delivered within %v", w.drainTime())
		term(b.unconfirmed, "neither confirmed nor delivered")
	} else {
		term(b.missing(), "outstanding when the load ended")
	}
	s.Note("messages", "%d sent = %s", b.sent, strings.Join(terms, " + "))
	terms = []string{fmt.Sprint(b.arrived, " first")}
	term(l.redelivered, "repeated after a consumer left")
	for _, a := range []anomaly{duplicated, corrupted, abortedDelivered} {
		term(l.counts[a], "%s", checks[a].name)
	}
	s.Note("deliveries", "%d received = %s", l.received, strings.Join(terms, " + "))
	s.Note("consumers dropped", "%d", l.faults)
	if o.Restarts > 0 {
		s.Note("restarts", "%d", w.restarts)
	}
}

func (w *workload) report(o Options, err error) {
	s, l := w.s, &w.ledger
	b := l.balance()
	w.account(o, b, err == nil)
	for a, c := range checks {
		n := l.counts[a]
		if anomaly(a) == lost {
			n = max(0, n-l.counts[corrupted]) // nobody knows which message a corrupted one was
		}
		if anomaly(a) == lost && err != nil || anomaly(a) == abortedDelivered && b.aborted == 0 {
			s.Untested(c.law)
			s.Note(c.name, "not tested")
			continue
		}
		seen := fmt.Sprintf("%d of %d messages %s%s", n, b.sent, c.name, l.first[a])
		s.Note(c.name, "%d", n)
		s.Step()
		switch {
		case n == 0:
		case c.required || slices.Contains(o.Expect, c.guarantee):
			s.Promised(conformance.Break{
				Law: c.law, Reason: "delivery is expected to be " + c.guarantee, Expected: "none " + c.name, Seen: seen,
				Symptom: monitor.Fault(c.kind, "load", conformance.LosesData, "Under load, messages are "+c.name),
			})
		default:
			s.Chose(c.law, "messages "+c.name+" under load", seen)
		}
	}
	const longer = "the drain waits five times deadlines.reply, which a profile can raise"
	unreturned := fmt.Sprintf("%d messages were not redelivered within %v after their consumer left; %s", b.unreturned, w.drainTime(), longer)
	if b.unreturned > 0 && err == nil {
		s.Note("not redelivered", "%s", unreturned)
		s.Chose(checks[lost].law, "when to redeliver is the broker's choice", unreturned)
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
	case b.unreturned > 0 && slices.Contains(o.Expect, checks[lost].guarantee):
		s.Inconclusive("%s", unreturned)
	case w.unanswered:
		s.Inconclusive("the broker stopped answering a producer")
	case b.overdue > 0:
		s.OutOfTime("the last %d confirmed messages did not arrive; they may be late: %s", b.overdue, longer)
	case b.trailing >= batch:
		s.Inconclusive("deliveries stopped: the last %d messages did not arrive", b.trailing)
	case b.confirmed == 0 && b.unconfirmed > 0 && slices.Contains(o.Expect, checks[lost].guarantee):
		s.Inconclusive("%d messages did not arrive, but the broker confirms no SEND", b.unconfirmed)
	case slices.Contains(o.Expect, checks[abortedDelivered].guarantee) && b.aborted == 0:
		s.Inconclusive("no transaction was aborted, so atomic was not tested: that takes transactions and their receipts")
	}
}
