package diagnosis

import (
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// races holds by id the symptom of each case that has had a wrong result.
type races struct{ sync.Map }

func (d *diagnosis) races() *races { return feed.Kept[races](d.Context()) }

// report ends the case with a finding, which a repeat that passes is going to look for again.
func (d *diagnosis) report(b conformance.Break) {
	if !b.Timed && !d.Generated && !variation.InSearch(d.Context()) {
		d.races().Store(casecontext.CaseOf(d.Context()).ID, b.Symptom)
	}
	d.Report(b)
}

// seekRace follows the repeat of a case that has passed, although events were lost, repeated or out of order at first. That was no pause
// but a race, which more tries bring back.
func (d *diagnosis) seekRace(run func(*check.T)) {
	stored, seen := d.races().Load(casecontext.CaseOf(d.Context()).ID)
	if !seen || d.Verdict() != conformance.Pass {
		return
	}
	first := stored.(conformance.Symptom)
	simplified := first.Kind == conformance.SymptomReordered && !d.Resumes
	if simplified {
		run = func(c *check.T) { basic.OneSubscriber(c, 200) }
	}
	published := d.Memory().Published.Load() - int64(d.Last)
	for start := time.Now(); time.Since(start) < d.Allowance()/2; {
		e := d.control(run)
		if f := e.found; e.failed && f.Kind == first.Kind && !f.Timed {
			// Only the first failure had controls, which have shown what belongs in its headline.
			control := triage.Passes
			if !simplified {
				var plain experiment
				if plain, control = d.ruleOutChance(f.Kind, int(d.Memory().Published.Load()-published)); control == triage.Fails {
					e, f = plain, plain.found
				}
			}
			if !simplified && f.Key() == first.Key() && control == triage.Passes {
				f.Headline = first.Headline
			}
			f.Symptom, f.Monitored = d.NoteDisorder(f.Symptom), true
			d.Adopt(e.trial, f)
		}
		if e.trial.Verdict != conformance.Pass {
			return
		}
	}
}
