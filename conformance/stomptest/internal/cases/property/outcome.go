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
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/coverage"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/guide"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
	"github.com/assay/assay/conformance/stomptest/internal/session/reduce"
)

type step = session.Step

// An outcome is what came of a session.
type outcome struct {
	steps  []step
	played []step // those that were taken before it ended
	res    conformance.CaseResult
	found  []conformance.Finding
	end    ending
	over   string // why it was cut short

	connected bool
	reused    bool // it may have had the destinations of earlier sessions
	paused    bool
	ofFraming bool // see [guide.Record]

	pairs        coverage.Pairs
	points       []string
	redeliveries oracle.Redeliveries
	largestWrite int // bytes
}

// An ending says how far a session has come.
type ending int

const (
	cutShort ending = iota // by a failure, or for the reason in over
	complete
	refused
	abandoned      // nobody waits for it any more
	beyondTheModel // it has left more states possible than the model may keep
	unfitSettings  // it has broken a condition of its settings, and shows nothing
)

func endingOf(p *guide.Guide) ending {
	switch {
	case p.Judge.Lost:
		return beyondTheModel
	case p.Ended:
		return complete
	}
	return map[guide.Cause]ending{guide.Refused: refused, guide.Abandoned: abandoned}[p.Cause]
}

// whyUnfinished says what stopped a session before its end.
func (o outcome) whyUnfinished() string {
	switch {
	case o.end == beyondTheModel:
		return "it left more states possible than the model may keep"
	case o.over == "" && len(o.found) > 0:
		return "another defect came first: " + o.found[0].Base()
	}
	return cmp.Or(o.over, o.res.Reason)
}

func (o *outcome) drop(match func(conformance.Finding) bool) {
	o.found = slices.DeleteFunc(o.found, match)
}

type heavyKey struct{}

// awaitTurn has heavy sessions played one at a time.
func (x *search) awaitTurn(steps []step) (done func()) {
	if !generator.LoadOf(steps).Heavy() {
		return func() {}
	}
	heavy := casecontext.Shared[longlock.Mutex](x.t.Context(), heavyKey{})
	heavy.Lock()
	return heavy.Unlock
}

// play runs a session as a trial. In haste it takes for lost what has not come within the quiet window.
func (x *search) play(steps []step, hasty bool) outcome {
	return x.playWith(steps, hasty, guide.Options{})
}

// playWith is like play. It fills in the options that are about the target.
func (x *search) playWith(steps []step, hasty bool, options guide.Options) outcome {
	o := outcome{steps: steps, reused: options.Reuses}
	options.Abilities, options.Redelivers, options.TiesQueues = x.Abilities, x.redelivers, x.mayTieQueues(steps)
	var p *guide.Guide
	done := x.awaitTurn(steps)
	o.res = x.trial(steps, check.Run(func(s *check.T) {
		// Under go test -fuzz, the coverage of the broker's code guides instead.
		if s.Generated = true; s.Input() == nil {
			options.Observer = &coverage.Observer{Version: x.Version}
		}
		p = guide.Begin(s, steps, options)
		defer p.Close()
		s.Hasty, o.connected = hasty, p.Cause == ""
		if p.Play(steps); x.comparesDestinations && p.Ended {
			p.Judge.Found = p.Judge.Renamed()
		}
		p.Report()
		// The monitor knows no limits. Whether a size was the reason for an ERROR is for noteRefusal to find out.
		s.Provoked = s.Provoked || p.Cause == guide.Refused && x.mayBeTooLarge(largestWrite(p))
	}))
	done()
	if p == nil || p.Cause == guide.NotRead || x.t.Context().Err() != nil {
		o.over = cmp.Or(o.res.Reason, "the target stopped reading")
		return o
	}
	if why := p.SettingsMatter(); why != "" {
		o.over, o.end = why, unfitSettings
		return o
	}
	o.takeIn(p)
	for _, seen := range p.Judge.Interpreted {
		interpretationsOf(x.t).note(seen.Header, seen.What)
	}
	if len(o.found) == 0 {
		p.GiveBack()
	}
	f := p.Judge.Found
	if o.end == refused && f == nil && len(o.res.Findings) == 0 && !o.paused && !p.Flooded() {
		x.noteRefusal(o)
	}
	if f != nil && (o.ofFraming || f.Law == judge.RefusalLaw) {
		if o.ofFraming && x.play(session.Edit(steps, reduce.Unframe), hasty).end != complete || x.isOverLimit(o.largestWrite) {
			o.drop(func(found conformance.Finding) bool { return found.Law == f.Law })
		}
	}
	return o
}

// takeIn has the outcome of a play whose trial has ended.
func (o *outcome) takeIn(p *guide.Guide) {
	o.end, o.over, o.paused, o.ofFraming, o.redeliveries = endingOf(p), p.Why, p.Paused(), p.OfFraming, p.Judge.Redeliveries
	o.played = p.Played
	o.largestWrite = largestWrite(p)
	if p.Observer != nil {
		o.points, o.pairs = p.Observer.Points, coverage.PairsOf(p.Played)
	}
	o.found = triage.Deviations(o.res)
	o.drop(func(f conformance.Finding) bool { return isMisread(f, p.Judge) })
	if f := p.Judge.Found; f != nil && f.Law == judge.RefusalLaw {
		if p.AfterFlood != nil {
			o.res.Transcript = append(beforeSends(o.res.Transcript), p.AfterFlood...)
		}
		// The conditions under which the ERROR comes are those of the refusal, and say nothing of its headers.
		for i, found := range o.found {
			if found.Headline == monitor.ErrorLacksMessage.Headline {
				o.found[i].Symptom = found.After(f.Symptom)
			}
		}
	}
	if why := p.Excused(); why != "" {
		o.found, o.over = nil, why
	}
	if p.Judge.Found != nil && len(o.found) == 0 {
		o.over = cmp.Or(o.over, o.res.Reason) // flow control has explained the departure
	}
}

// largestWrite also looks at the steps, since the record gives up what is very large.
func largestWrite(p *guide.Guide) int { return max(p.LargestWrite(), reduce.LargestBody(p.Played)) }

// isMisread reports whether a finding is the monitor's, and rests on less than the oracle knows.
func isMisread(f conformance.Finding, j *oracle.Judge) bool {
	own := j.Found
	switch {
	case j.Doubted():
		return own == nil || f.Law != own.Law // the monitor follows one reading of a doubtful frame
	case f.Subject == monitor.Bodies && !j.Lost && (own == nil || own.Symptom.Subject != monitor.Bodies):
		return true // it does not know that all bodies differ, and may take a second copy for a changed next one
	case f.Reason == monitor.UniqueMessageID:
		return j.Redeliveries.Intact > 0 // it takes a redelivery with a changed body for another message with the same id
	}
	// It takes a header that the broker may change for a user's.
	return f.Law == headersLaw && slices.ContainsFunc(j.Interpreted, func(in oracle.Interpretation) bool { return !monitor.IsServerHeader(in.Header) })
}

// beforeSends returns the records of a session up to its first SEND.
func beforeSends(records []conformance.Record) []conformance.Record {
	sends := func(r conformance.Record) bool { return r.Dir == ">" && strings.HasPrefix(r.Text, "SEND") }
	if i := slices.IndexFunc(records, sends); i >= 0 {
		return slices.Clip(records[:i])
	}
	return records
}

// trial runs a session with the time for its pauses, and with the laws of the model even where its case cites only that of settings.
func (x *search) trial(steps []step, run func(context.Context, *conformance.T)) conformance.CaseResult {
	lasts := session.Pauses(steps)
	if lasts == 0 && x.settings == nil {
		return x.t.Try(run)
	}
	c := x.asCase()
	c.Run, c.Explores, c.Lasts = run, false, lasts
	return x.t.TryCase(x.t.Context(), conformance.Instance{Case: &c, Version: x.t.Version()})
}

// noteRefusal tells of a session that the target has ended, where the monitor could not vouch for every frame of it. One note a round is
// enough, since a fault may end many.
func (x *search) noteRefusal(o outcome) {
	if x.notedRefusal.Load() || x.mayBeTooLarge(o.largestWrite) && x.refusesPlain(o.largestWrite) {
		return
	}
	if !x.notedRefusal.Swap(true) {
		x.t.Note(result.NoteUnexplained, "the broker has ended a generated session, and Assay cannot tell whether it had a reason: %s", o.over)
	}
}

// mayBeTooLarge reports whether a write is larger than any message that the probe has seen the target take.
func (x *search) mayBeTooLarge(written int) bool {
	return written > cmp.Or(x.MaxBody, traits.ProbedBody)
}

// isOverLimit reports whether the target has a limit on sizes, and takes no plain message as large as a write. The limit may be on all
// that is written at once, and the cases about limits judge how it is kept.
func (x *search) isOverLimit(written int) bool {
	return x.MaxBody > 0 && written > x.MaxBody && x.refusesPlain(written)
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
