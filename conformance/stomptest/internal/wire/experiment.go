package wire

import (
	"context"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/codec"
)

// Gap keeps two writes in two packets.
const Gap = 5 * time.Millisecond

// An Experiment is one play of a case's own frames, on fresh connections and destinations. [Behaviour.Play] takes its steps, and the
// ledger then tells what has come of them.
type Experiment struct {
	*T
	Scenario *scenario.Scenario
	Wait     time.Duration // for something that is owed
	// NoSession says that a CONNECT before the last step got no answer in time, and Written that every step has been taken.
	NoSession, Written bool

	conns map[string]*Conn
}

func newExperiment(t *conformance.T, sc *scenario.Scenario, wait time.Duration) *Experiment {
	x := &Experiment{T: NewT(t), Wait: wait, conns: map[string]*Conn{}}
	x.Scenario, x.recorder = x.withOwnNames(sc), newRecorder(x.T)
	t.Cleanup(func() { x.Known.leave(x.recorder.undrawn) })
	return x
}

// Conn returns the connection of a step, and opens it for the first.
func (x *Experiment) Conn(st *scenario.Step) *Conn {
	if x.conns[st.Of] == nil {
		p := x.Open(string(rune('a' + len(x.conns)%26)))
		p.Version, p.traffic.scripted, x.conns[st.Of] = st.Packing.Version, true, p
	}
	return x.conns[st.Of]
}

// Pause lets time pass, unless the experiment is called off.
func (x *Experiment) Pause(d time.Duration) {
	select {
	case <-time.After(d):
	case <-x.Context().Done():
	}
}

// maxPlays is how often a scenario is played because the target or a connection seemed to stand still.
const maxPlays = 3

// experiment returns what came of the marked step, and the exchange. lost is the time that has gone to plays which did not count.
func experiment(t *conformance.T, sc *scenario.Scenario, c class, wait time.Duration) (found *anomaly, exchange []conformance.Record, lost time.Duration) {
	began := time.Now()
	for n := 1; ; n++ {
		void := false
		res := t.Try(func(_ context.Context, t *conformance.T) {
			x := newExperiment(t, sc, wait)
			found, exchange = nil, nil
			if x.Known.Play(x); x.Written {
				found = x.outcome(c)
			}
			// A fault may itself leave a connection without answers, but not before its session is open.
			void = x.NoSession || x.unanswered && found == nil
			if found != nil {
				exchange = x.recorder.journal.excerpt(func(e *entry) bool { return e.conn.traffic.scripted }, found.peer.conn)
			}
		})
		switch ended := res.Verdict == conformance.Pass; {
		case ended && (!void || n == maxPlays):
			return found, exchange, lost
		case n == maxPlays || t.Context().Err() != nil:
			return nil, nil, lost
		}
		awaitGreeting(t)
		lost = time.Since(began)
	}
}

// playAll plays a scenario to its end, or as far as the target lets it. After a crash in the probe, t does not know play.
func playAll(t *conformance.T, sc *scenario.Scenario, play func(*Experiment)) (l *ledger) {
	t.Try(func(_ context.Context, t *conformance.T) {
		x := newExperiment(t, sc, t.Timing().Quiet)
		defer func() { l = x.ledger() }()
		play(x)
		x.Pause(t.Timing().Quiet / 3)
	})
	return l
}

// Settle waits until the target has dealt with what p sent, so that steps on different connections keep their order.
func (x *Experiment) Settle(p *Conn) {
	e, _ := p.Socket.Ending()
	if w := p.traffic.refusals; e != conformance.Open || !p.erred.IsZero() || w.client.leaving || p.traffic.settled == p.traffic.volume || w.last.Frame == nil && !w.done {
		return
	}
	x.Pause(Gap)
	x.recorder.journal.aside = true
	x.unanswered = p.Behind("").Timed && x.Receipts("SEND") || x.unanswered
	x.recorder.journal.aside, p.traffic.settled = false, p.traffic.volume
}

// outcome watches until the anomaly of that class has shown, or cannot any more.
func (x *Experiment) outcome(c class) *anomaly {
	var found *anomaly
	windows := 0
	for seen, since := -1, time.Now(); x.Context().Err() == nil; x.Pause(Gap / 2) {
		if now := x.recorder.takeIn(); now != seen {
			seen, since, found = now, time.Now(), x.examine(c)
		}
		patience := x.Wait
		switch {
		case found != nil && !found.absent():
			return found
		case found == nil && c == duplicated:
			patience = x.Wait / 3
		case found == nil && c != refusal:
			return nil
		}
		if time.Since(since) <= patience {
			continue
		}
		// That nothing has shown would name a condition of the fault, so it must not be the effect of a pause.
		windows++
		if found != nil || windows > maxWindows || x.CatchUp(x.recorder.conns...) {
			x.recorder.takeIn()
			return x.examine(c)
		}
		since = time.Now()
	}
	return found
}

func (x *Experiment) examine(c class) *anomaly {
	l := x.ledger()
	p := l.peers[x.conns[witness]]
	if c == refusal {
		return l.refusal(p)
	}
	s := x.sentAs(l, marked(x.Scenario))
	if s == nil || !s.valid {
		return nil
	}
	focus := marked(x.Scenario).Focus
	_, asks := s.Lookup("receipt")
	switch {
	case c == unanswered || c == wrongReceipt || focus == "receipt" || s.Command != "SEND" || len(p.listeners) == 0:
		if !asks && s.Command != "CONNECT" {
			return nil
		}
		return l.answer(s)
	case c == malformed:
		if a := s.arrivalAt(func(a *arrival) bool { return a.peer == p }); a != nil {
			return l.malformed(a, func(codec.Fault) bool { return true })
		}
	}
	return l.delivery(s, p, focus)
}

// sentAs returns what a ledger knows of a step; nil if it was not written.
func (x *Experiment) sentAs(l *ledger, st *scenario.Step) *sent {
	if st == nil {
		return nil
	}
	before := 0
	for _, other := range x.Scenario.Steps {
		if other.Of == st.Of && other.Line < st.Line {
			before++
		}
	}
	if sender := l.peers[x.conns[st.Of]]; sender != nil && before < len(sender.sent) {
		return sender.sent[before]
	}
	return nil
}
