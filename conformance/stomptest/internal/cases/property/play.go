package property

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// An outcome is what came of a session.
type outcome struct {
	moves []move
	res   conformance.CaseResult
	found []conformance.Finding
	// What the dialogue says of itself.
	ended, lost, refused, connected, ofFraming, reused, abandoned, paused bool
	over                                                                  string
	pairs                                                                 pairSet
	points                                                                []string
	// playedAll says that nothing cut the session short. Unlike ended, it also holds for a shrunk session that has no opEnd.
	playedAll      bool
	settingsMatter bool // the session has broken a condition of its settings, and shows nothing
	redeliveries   redeliveries
	largestWrite   int // bytes
}

// whyUnfinished says what stopped a session before its end.
func (o outcome) whyUnfinished() string {
	switch {
	case o.lost:
		return "it left more states possible than the model may keep"
	case o.over == "" && len(o.found) > 0:
		return "another defect came first: " + o.found[0].Base()
	}
	return cmp.Or(o.over, o.res.Reason)
}

// Sessions in which more than heavyBytes arrive take turns, since dozens at once would exhaust the memory of a sound broker.
const heavyBytes = 2 << 20

type heavyKey struct{}

func (x *search) awaitTurn(moves []move) (done func()) {
	if s := sceneOf(moves); s.bytes*max(1, s.subscriptions) <= heavyBytes && !s.flooded {
		return func() {}
	}
	heavy := casecontext.Shared[longlock.Mutex](x.t.Context(), heavyKey{})
	heavy.Lock()
	return heavy.Unlock
}

// play runs a session as a trial. In haste it takes for lost what has not come within the quiet window.
func (x *search) play(moves []move, hasty bool) outcome {
	return x.playOn(moves, hasty, false, func() bool { return false })
}

// playOn is like play. With reuses it takes the destinations of earlier sessions. It stops as soon as needless returns true.
func (x *search) playOn(moves []move, hasty, reuses bool, needless func() bool) outcome {
	o := outcome{moves: moves, reused: reuses}
	var d *dialogue
	done := x.awaitTurn(moves)
	o.res = x.trial(moves, check.Run(func(s *check.T) {
		s.Generated = true
		d = newDialogue(s, x.abilities, moves, x.redelivers, reuses)
		defer d.close()
		s.Hasty, d.needless, o.connected = hasty, needless, d.over == ""
		for _, m := range moves {
			if needless() {
				d.stop(notPlayed, "the campaign ended first")
				o.abandoned = true
			}
			d.play(m)
		}
		if x.comparesDestinations && d.ended {
			d.judge.found = d.renamed()
		}
		o.playedAll = d.going()
		d.report()
	}))
	done()
	if d == nil || d.stuck || x.t.Context().Err() != nil {
		o.over = cmp.Or(o.res.Reason, "the target stopped reading")
		return o
	}
	if why := d.s.SettingsMatter(); why != "" {
		o.over, o.settingsMatter = why, true
		return o
	}
	o.found, o.points = triage.Deviations(o.res), d.observer.points
	if f := d.judge.found; !d.judge.lost && (f == nil || f.symptom.Subject != monitor.Bodies) {
		// The dialogue has compared each body. The monitor does not know that they all differ, and may take a second copy for a changed next one.
		o.found = slices.DeleteFunc(o.found, func(found conformance.Finding) bool { return found.Subject == monitor.Bodies })
	}
	if d.redeliveries.intact > 0 {
		// To the monitor, a redelivery with a changed body is another message with the same id.
		o.found = slices.DeleteFunc(o.found, func(found conformance.Finding) bool { return found.Reason == monitor.UniqueMessageID })
	}
	if f := d.judge.found; f != nil && f.law == judge.RefusalLaw {
		if f.afterFlood != nil {
			o.res.Transcript = append(beforeSends(o.res.Transcript), f.afterFlood...)
		}
		// The conditions under which the ERROR comes are those of the refusal, and say nothing of its headers.
		for i, found := range o.found {
			if found.Headline == monitor.ErrorLacksMessage.Headline {
				o.found[i].Symptom = found.After(f.symptom)
			}
		}
	}
	o.ended, o.lost, o.refused, o.over = d.ended, d.judge.lost, d.refused, d.over
	if x.t.Input() == nil {
		o.pairs = pairsOf(d.played)
	}
	if d.interpreted {
		o.found = slices.DeleteFunc(o.found, func(found conformance.Finding) bool { return found.Law == headersLaw })
	}
	o.paused, o.redeliveries, o.largestWrite = !d.resumed.IsZero(), d.redeliveries, d.s.Record().LargestWrite()
	for _, m := range d.played {
		o.largestWrite = max(o.largestWrite, m.Size) // the record gives up what is very large
	}
	if why := d.excused(); why != "" {
		o.found, o.over = nil, why
	}
	if !d.held() && len(o.found) == 0 {
		o.over = cmp.Or(o.over, o.res.Reason) // flow control has explained the departure
	}
	if len(o.found) == 0 {
		d.giveBack()
	}
	if d.refused && d.held() && len(o.res.Findings) == 0 && !o.paused && d.flooder == nil && o.over == d.over {
		x.noteRefusal(o)
	}
	if f := d.judge.found; f != nil && (f.ofFraming || f.law == judge.RefusalLaw) {
		o.ofFraming = f.ofFraming
		if f.ofFraming && !x.play(changed(moves, func(m *move) { m.Framing = "" }), hasty).ended || x.isOverLimit(o.largestWrite) {
			o.found = slices.DeleteFunc(o.found, func(found conformance.Finding) bool { return found.Law == f.law })
		}
	}
	return o
}

// noteRefusal tells of a session that the target has ended, where the monitor could not vouch for every frame of it. One note a round is
// enough, since a fault may end many.
func (x *search) noteRefusal(o outcome) {
	if x.notedRefusal.Load() || o.largestWrite > cmp.Or(x.maxBody, traits.ProbedBody) && x.refusesPlain(o.largestWrite) {
		return
	}
	if !x.notedRefusal.Swap(true) {
		x.t.Note(result.NoteUnexplained, "the broker has ended a generated session, and Assay cannot tell whether it had a reason: %s", o.over)
	}
}

// isOverLimit reports whether the target has a limit on sizes, and takes no plain message as large as a write. The limit may be on all
// that is written at once, and the cases about limits judge how it is kept.
func (x *search) isOverLimit(written int) bool {
	return x.maxBody > 0 && written > x.maxBody && x.refusesPlain(written)
}

func (x *search) refusesPlain(written int) (refused bool) {
	x.t.Try(func(_ context.Context, t *conformance.T) {
		s := wire.NewClient(t)
		if p := s.TrySession("limit"); p != nil {
			sink := s.Sink()
			s.MayHold(sink)
			o := p.Ask(wire.NewFrame("SEND", "destination", sink).Carrying(strings.Repeat("a", written)))
			refused = o.Frame == nil && !o.Timed
		}
	})
	return refused
}

// report records the departure of a dialogue, if it has one. The monitor adds its findings when the trial ends.
func (d *dialogue) report() {
	f := d.judge.found
	if f == nil || d.s.SettingsMatter() != "" {
		return
	}
	for _, p := range d.peers {
		if p != nil && f.timed && !d.s.Hasty {
			p.ExpectLate()
		}
	}
	d.s.Step()
	b := conformance.Break{Law: f.law, Reason: f.reason, Expected: f.expected, Seen: f.seen, Timed: f.timed, Symptom: f.symptom}
	if f.loose {
		d.s.Tolerated(b)
	} else {
		d.s.Broken(b)
	}
}
