package diagnosis

import (
	"context"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// maxPlays is how often a scenario is played because the target or a connection seemed to stand still.
const maxPlays = 3

// A sighting is an anomaly as one play has shown it.
type sighting struct {
	*judge.Anomaly // nil: the play has shown none
	ledger         *judge.Ledger
	exchange       []conformance.Record
	delivered      bool // the message of the marked step has arrived
}

// experiment returns what came of the marked step. lost is the time that has gone to plays which did not count.
func experiment(t *conformance.T, sc *scenario.Scenario, c judge.Class, wait time.Duration) (seen sighting, lost time.Duration) {
	began := time.Now()
	for n := 1; ; n++ {
		void := false
		res := t.Try(func(_ context.Context, t *conformance.T) {
			x := newPlay(t, sc, wait)
			if seen = (sighting{}); x.takeSteps() {
				seen.Anomaly = x.outcome(c)
			}
			// A fault may itself leave a connection without answers, but not before its session is open.
			void = x.noSession || x.StoodStill() && seen.Anomaly == nil
			seen.delivered = c == judge.Undelivered && seen.Anomaly == nil && x.hasDelivered()
			if seen.Anomaly != nil {
				seen.ledger = x.ledger()
				seen.exchange = x.exchange(seen.ledger, seen.Peer)
			}
		})
		switch ended := res.Verdict == conformance.Pass; {
		case ended && (!void || n == maxPlays):
			return seen, lost
		case n == maxPlays || t.Context().Err() != nil:
			return sighting{}, lost
		}
		wire.AwaitGreeting(t)
		lost = time.Since(began)
	}
}

// playAll plays a scenario to its end, or as far as the target lets it.
func playAll(t *conformance.T, sc *scenario.Scenario) (x *play, l *judge.Ledger) {
	t.Try(func(ctx context.Context, t *conformance.T) {
		// A second play after a stall would meet the target that the first has killed, and its record would lack the fatal frame.
		casecontext.PaceOf(ctx).Unrepeatable()
		x = newPlay(t, sc, t.Timing().Quiet)
		defer func() { l = x.ledger() }()
		x.takeSteps()
		x.Pause(t.Timing().Quiet / 3)
	})
	return x, l
}

// outcome watches until the anomaly of that class has shown, or cannot any more.
func (x *play) outcome(c judge.Class) *judge.Anomaly {
	var found *judge.Anomaly
	windows := 0
	for seen, since := -1, time.Now(); x.Context().Err() == nil; x.Pause(scripted.PacketGap / 2) {
		if now := x.TakeIn(); now != seen {
			seen, since, found = now, time.Now(), x.examine(c)
		}
		patience := x.wait
		switch {
		case found != nil && !found.Absent():
			return found
		case found == nil && c == judge.Duplicated:
			patience = x.wait / 3
		case found == nil && c != judge.Refusal:
			return nil
		}
		if time.Since(since) <= patience {
			continue
		}
		// That nothing has shown would name a condition of the fault, so it must not be the effect of a pause.
		windows++
		if found != nil || windows > wire.MaxWindows || x.Client.CatchUp(x.Conns()...) {
			x.TakeIn()
			return x.examine(c)
		}
		since = time.Now()
	}
	return found
}

func (x *play) examine(c judge.Class) *judge.Anomaly {
	l := x.ledger()
	p := x.peer(l, witness)
	if c == judge.Refusal {
		return l.Refusal(p)
	}
	s := x.sentAs(l, marked(x.scenario))
	if s == nil || !s.Valid {
		return nil
	}
	focus := marked(x.scenario).Focus
	_, asks := s.Lookup("receipt")
	switch {
	case c == judge.Unanswered || c == judge.WrongReceipt || focus == "receipt" || s.Command != "SEND" || len(p.Listeners) == 0:
		if !asks && s.Command != "CONNECT" {
			return nil
		}
		return l.Answer(s)
	case c == judge.Malformed:
		if a := s.ArrivalAt(func(a *judge.Arrival) bool { return a.Peer == p }); a != nil {
			return l.Malformed(a, func(codec.Fault) bool { return true })
		}
	}
	return l.Delivery(s, p, focus)
}

// sentAs returns what a ledger knows of a step; nil if it was not written.
func (x *play) sentAs(l *judge.Ledger, st *scenario.Step) *judge.Sent {
	if st == nil {
		return nil
	}
	before := 0
	for _, other := range x.scenario.Steps {
		if other.Of == st.Of && other.Line < st.Line {
			before++
		}
	}
	if sender := x.peer(l, st.Of); sender != nil && before < len(sender.Sent) {
		return sender.Sent[before]
	}
	return nil
}

// peer returns what a ledger knows of a connection of the scenario; nil if it was not opened.
func (x *play) peer(l *judge.Ledger, name string) *judge.Peer {
	if id, opened := x.conns()[name]; opened {
		return l.Peers[id]
	}
	return nil
}

// hasDelivered reports whether the message of the marked step has arrived.
func (x *play) hasDelivered() bool {
	l := x.ledger()
	sent := x.sentAs(l, marked(x.scenario))
	return sent != nil && sent.ArrivalAt(func(*judge.Arrival) bool { return true }) != nil
}
