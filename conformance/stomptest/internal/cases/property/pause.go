package property

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
)

// A broker's timers fire only in a session that waits. The sessions of this file are short, apart from one pause.

// pauses are the seconds to which timers are usually set. A pause lasts pauseMargin longer.
var pauses = []int{1, 5, 10, 30, longestPause}

const (
	longestPause = 60
	pauseMargin  = 700 * time.Millisecond
)

func pausesIn(moves []move) (total time.Duration) {
	for _, m := range moves {
		if m.Op == opPause {
			total += time.Duration(m.Seconds)*time.Second + pauseMargin
		}
	}
	return total
}

// pause sends nothing. Meanwhile a broker may expire the messages that are not settled, and delete a destination that nobody reads.
func (d *dialogue) pause(m move) {
	d.collect(time.Now().Add(pauseMargin / 2))
	b := d.judge.book
	unsettled := func(h *handed) bool { return h.sub.mode != "auto" && (h.state != handAcked || !h.confirmed) }
	for key, p := range b.posts {
		published := p.fate == postPlain || p.fate == postCommitted
		d.mayExpire[key] = d.mayExpire[key] || published && (b.deliveries(key) == 0 || b.isTopic(p.dest) || slices.ContainsFunc(b.byBody[key], unsettled))
	}
	for _, earlier := range d.played {
		if earlier.hasDestination() && b.subscribers(d.dests[earlier.Dest]) == nil {
			d.judge.mayLose[d.dests[earlier.Dest]] = true
		}
	}
	d.resumed = time.Now().Add(pausesIn([]move{m}) - pauseMargin/2)
	for d.going() && time.Now().Before(d.resumed) && !d.needless() {
		time.Sleep(min(time.Until(d.resumed), pauseMargin/2))
		d.drain()
	}
}

// excused returns why what a dialogue has found may be legal; empty if there is no such reason.
func (d *dialogue) excused() string {
	f, paused := d.judge.found, !d.resumed.IsZero()
	switch {
	case paused && d.refused:
		return "the target has ended a session that was idle"
	case f == nil:
		return ""
	case d.mayExpire[f.body]:
		return "a message may have timed out"
	case paused && f.timed && casecontext.PaceOf(d.s.Context()).Stalled(d.resumed) >= d.s.Timing().Reply/2:
		return "Assay itself has stood still"
	}
	return ""
}

// trial runs a session with the time for its pauses, and with the laws of the model even where its case cites only that of settings.
func (x *search) trial(moves []move, run func(context.Context, *conformance.T)) conformance.CaseResult {
	lasts := pausesIn(moves)
	if lasts == 0 && x.settings == nil {
		return x.t.Try(run)
	}
	c := x.asCase()
	c.Run, c.Explores, c.Lasts = run, false, lasts
	return x.t.TryCase(x.t.Context(), conformance.Instance{Case: &c, Version: x.t.Version()})
}

// slowSessions returns a session for each thing that a broker can hold during the pause, and one that is drawn.
func (x *search) slowSessions(r *rand.Rand) (sessions [][]move) {
	reader := max(x.leastPeers()-1, r.IntN(2))
	subscribe := func(dest int, mode string) move { return move{Op: opSubscribe, Conn: reader, Dest: dest, Mode: mode} }
	acking := subscribe(0, generate.OneOf(r, "client", "client-individual"))
	if !newScene(x.abilities).modeKnown(acking.Mode) {
		acking.Mode = "client"
	}
	send, publish, pause, ack := move{Op: opSend}, move{Op: opSend, Dest: topicDest}, move{Op: opPause, Seconds: 1}, move{Op: opAck, Conn: reader}
	for _, moves := range [][]move{
		{subscribe(0, "auto"), send, pause, send, send},
		{subscribe(topicDest, "auto"), publish, pause, publish, {Op: opUnsubscribe, Conn: reader}, publish},
		{subscribe(topicDest, "auto"), pause, publish},
		{pause, subscribe(0, "auto"), send},
		{acking, send, ack, send, pause, ack, send},
		{subscribe(0, "auto"), {Op: opBegin, Tx: 1}, {Op: opSend, Tx: 1}, pause, {Op: opCommit, Tx: 1}},
		nil,
	} {
		w := plainSwarm(x.abilities, r)
		w.bare, w.stream = 0, false
		if moves == nil {
			moves = w.extend(append(w.extend(nil, 6, r), pause), 4, r)
		}
		sessions = append(sessions, w.ending(moves, r))
	}
	return sessions
}

// exploreSlowly plays the same sessions with each pause that the campaign has time for, all at once. So the first to fail has the
// shortest pause that will do. It reports whether it has a finding.
func (x *search) exploreSlowly() bool {
	if !check.NewT(x.t).MakesUpNames() {
		x.t.Unsupported("sessions that wait would keep the profile's destinations from all others")
	}
	sessions, began := x.slowSessions(x.t.Rand()), time.Now()
	sessions = sessions[:min(len(sessions), x.shared.Parallel, x.t.Sessions(len(sessions)))]
	var (
		wg     sync.WaitGroup
		failed atomic.Pointer[pausedFailure]
		all    [][]move
	)
	for i, seconds := range pauses {
		if i > 0 && time.Until(x.shared.Until) < time.Duration(seconds)*time.Second+2*pauseMargin {
			x.t.Note("pauses", "the run is too short for those of %d s or more", seconds)
			break
		}
		for _, session := range sessions {
			moves := changed(session, func(m *move) { m.Seconds *= seconds })
			all = append(all, moves)
			wg.Go(func() {
				o := x.playOn(moves, false, false, func() bool { return failed.Load() != nil })
				if conditions := x.needsPause(o); conditions != nil {
					failed.CompareAndSwap(nil, &pausedFailure{o, conditions})
				}
				x.mu.Lock()
				defer x.mu.Unlock()
				x.tally(o, nil)
			})
		}
	}
	wg.Wait()
	x.t.Played(all)
	o := failed.Load()
	if o != nil {
		x.reportSlow(o.outcome, o.conditions, began.Add(x.t.Deadline()-x.t.Timing().Case))
	}
	return o != nil
}

// A pausedFailure is one that needs the pause of its session.
type pausedFailure struct {
	outcome
	conditions []triage.Condition
}

// showsAgain plays other moves, and reports whether they fail as an outcome has.
func (x *search) showsAgain(o outcome, moves []move) (outcome, bool) {
	again := x.play(x.possible(moves), false)
	again.found = slices.DeleteFunc(again.found, func(f conformance.Finding) bool { return kindOf(f) != kindOf(o.found[0]) })
	return again, len(again.found) > 0
}

// needsPause leaves a failure to the other generators if they know it, or if it shows with a mere moment in place of the pause.
func (x *search) needsPause(o outcome) []triage.Condition {
	if len(o.found) == 0 || !o.paused || x.isKnown(o.found[0], o.moves) {
		return nil
	}
	// A race that has nothing to do with the pause may pass a few controls by luck.
	passed := make([]bool, triage.RacyPlays)
	triage.SideBySide(len(passed), min(steadyPlays, x.t.Parallel()), func(i int) {
		control, shows := x.showsAgain(o, changed(o.moves, instead(opPause, opWatch)))
		passed[i] = !shows && control.ended
	})
	at := slices.IndexFunc(o.moves, func(m move) bool { return m.Op == opPause })
	need := triage.Need{When: fmt.Sprintf("the connections have been idle for %d s", o.moves[at].Seconds), Family: "pause"}
	return triage.Compare(triage.Fails, triage.If(slices.Contains(passed, false)), need)
}

// reportSlow shrinks a session in two steps, since each takes a pause: it leaves out each move, side by side, and then all that were not needed.
func (x *search) reportSlow(o outcome, conditions []triage.Condition, deadline time.Time) {
	at := slices.IndexFunc(o.moves, func(m move) bool { return m.Op == opPause })
	if x.t.Input() == nil && !x.shared.Listed(o.found[0]) && time.Until(deadline) > 2*(pausesIn(o.moves)+x.t.Timing().Reply) {
		needed := slices.Clone(o.moves)
		triage.SideBySide(len(o.moves)-1, len(o.moves), func(i int) {
			if _, shows := x.showsAgain(o, slices.Delete(slices.Clone(o.moves), i, i+1)); shows && i != at {
				needed[i].Op = ""
			}
		})
		if less, shows := x.showsAgain(o, needed); shows {
			o = less
		}
	}
	f := o.found[0]
	x.report(counterexample{Moves: o.moves, Law: f.Law, Base: f.Base(), Needs: conditions, Timed: f.Timed}, o.res, f)
}
