package diagnosis

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// undelivered ends the case over events that did not arrive as they were published. If a control fails in the same way, its symptom
// is reported, and under its law.
func (d *diagnosis) undelivered(b conformance.Break) {
	if kind := b.Symptom.Kind; d.Resumes || kind == conformance.SymptomMissing || kind == conformance.SymptomStaysOpen {
		d.suspectWorkers()
	}
	basic.SuspectAge(d.T)
	// A long session also hits faults that have cases of their own. It uses the same headlines, so that one baseline entry covers both.
	incidental := d.Trace != nil && d.Suspect == "" || d.SharedCheck
	b.Monitored = b.Monitored || incidental
	if earlier, ok := d.Symptoms().Load(b.Symptom.Key()); ok && incidental {
		b.Symptom = earlier.(conformance.Symptom)
		b.Symptom.Evidence = ""
		d.report(b)
	}
	var e experiment
	_, found, control := triage.Simplest(d.simplerExchanges(b), func(run func(*check.T), _ triage.Outcome) triage.Outcome {
		if e = d.control(run); e.failed {
			return triage.If(e.found.Kind == b.Symptom.Kind)
		}
		return triage.Of(e.trial)
	})
	symptom, suspect := b.Symptom, d.Suspect
	if found {
		symptom, suspect = e.found.Symptom, e.suspect
	}
	if (suspect != "" || eventdiff.OfResume(symptom)) && control == triage.Passes && !b.Timed {
		var plain experiment
		if plain, control = d.ruleOutChance(b.Symptom.Kind, d.Last); control == triage.Fails {
			e, found = plain, true
		}
	}
	switch {
	case !found:
		b.Symptom = narrowed(b.Symptom, control, d.Suspect)
		b.Symptom.Example = d.Example
		if d.SharedCheck && b.Symptom.Key() == eventdiff.Lost().Key() {
			b.Symptom = b.Symptom.After(droppedWhenFull)
		}
	case e.found.Law != b.Law && e.found.Law != judge.LawResume:
		d.Untested(b.Law)
		e.found.Symptom, e.found.Monitored = e.named(control), b.Monitored
		d.Adopt(e.trial, e.found)
		d.Stop()
	default:
		e.found.Evidence = b.Symptom.Evidence
		b.Symptom = e.named(control)
	}
	d.Symptoms().LoadOrStore(b.Symptom.Key(), b.Symptom)
	d.report(b)
}

// droppedWhenFull is the defect that also explains what a bystander lacks, since a flood can fill a short queue of any reader.
var droppedWhenFull = conformance.Symptom{Headline: eventdiff.Lost().Headline + " " + judge.WhenItLags}

// simplerExchanges returns the controls of a failure, the plainest first. Each has one thing in common with the attempt.
func (d *diagnosis) simplerExchanges(b conformance.Break) (controls []func(*check.T)) {
	// A server that loses some events would still replay others.
	if b.Symptom.Headline != judge.InItsWords(d.CursorName(), eventdiff.NotReplayed()).Headline || d.Behind <= 1 {
		controls = append(controls, func(t *check.T) { basic.OneSubscriber(t, max(120, d.Last)) })
		if len(d.Streams) > 1 && d.Has(feed.HasFanOut) {
			controls = append(controls, basic.TwoSubscribers)
		}
	}
	if d.Largest > feed.Large && b.Law != judge.LawData {
		controls = append(controls, func(t *check.T) { basic.Survives(t, "its size", "", t.Padding("x", d.Largest)) })
	}
	if d.Resumes && d.Has(feed.HasReplay) {
		controls = append(controls, basic.PlainResume)
		if d.Behind > d.Few() {
			controls = append(controls, func(t *check.T) {
				t.When = basic.ManyMissed
				basic.MissAndResume(t, t.Leave(), d.Behind)
			})
		}
	}
	if d.Simpler != nil {
		controls = append(controls, d.Simpler)
	}
	return controls
}
