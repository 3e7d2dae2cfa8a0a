package diagnosis

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// undelivered ends the case over events that did not arrive as they were published. If a control fails in the same way, its symptom
// is reported, and under its law.
func (d *diagnosis) undelivered(b conformance.Break) {
	if kind := b.Symptom.Kind; !d.IsControl && (d.Resumes || kind == conformance.SymptomMissing || kind == conformance.SymptomStaysOpen) {
		d.suspectWorkers()
	}
	basic.SuspectAge(d.T)
	// A long session also hits faults that have cases of their own. It uses the same headlines, so that one baseline entry covers both.
	incidental := d.Trace != nil && d.When == "" || d.SharedCheck
	b.Monitored = b.Monitored || incidental
	if earlier, ok := d.Symptoms().Load(b.Symptom.Key()); ok && incidental {
		b.Symptom = earlier.(conformance.Symptom)
		b.Symptom.Evidence = ""
		d.report(b)
	}
	count := max(120, d.Last)
	controls := []func(*check.T){func(t *check.T) { basic.OneSubscriber(t, count) }}
	if len(d.Streams) > 1 && d.Capabilities().Absent[feed.HasFanOut] == "" {
		controls = append(controls, basic.TwoSubscribers)
	}
	if b.Symptom.Headline == judge.InItsWords(d.CursorName(), eventdiff.NotReplayed()).Headline && d.Behind > 1 {
		controls = nil // a server that loses some events would still replay others
	}
	if size := d.Largest; size > feed.Large && b.Law != judge.LawData {
		controls = append(controls, func(t *check.T) { basic.Survives(t, "its size", "", t.Padding("x", size)) })
	}
	if d.Resumes && d.Capabilities().Absent[feed.HasReplay] == "" {
		controls = append(controls, basic.PlainResume)
		if missed := d.Behind; missed > d.Few() {
			controls = append(controls, func(t *check.T) {
				t.When = basic.ManyMissed
				basic.MissAndResume(t, t.Leave(), missed)
			})
		}
	}
	if d.Simpler != nil {
		controls = append(controls, d.Simpler)
	}
	var trial conformance.CaseResult
	var f conformance.Finding
	_, found := triage.Simplest(controls, func(run func(*check.T), _ bool) triage.Outcome {
		var failed bool
		trial, f, failed = d.control(run)
		if failed {
			return triage.If(f.Kind == b.Symptom.Kind)
		}
		outcome := triage.Of(trial)
		if outcome == triage.Undecided && !d.IsControl && !d.SharedCheck {
			d.When = "" // it is not known that the failure needs it
		}
		return outcome
	})
	switch {
	case !found:
		b.Symptom = eventdiff.When(b.Symptom, d.When)
		b.Symptom.Example = d.Example
		if d.SharedCheck && b.Symptom.Key() == judge.DroppedWhenFull.Key() {
			b.Symptom = b.Symptom.After(judge.DroppedWhenFull)
		}
	case f.Law != b.Law && f.Law != judge.LawResume:
		d.Untested(b.Law)
		f.Monitored = b.Monitored
		d.Adopt(trial, f)
		d.Stop()
	default:
		f.Evidence = b.Symptom.Evidence
		b.Symptom = f.Symptom
	}
	if !d.IsControl {
		d.Symptoms().LoadOrStore(b.Symptom.Key(), b.Symptom)
	}
	d.report(b)
}
