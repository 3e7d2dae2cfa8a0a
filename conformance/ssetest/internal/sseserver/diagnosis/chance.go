package diagnosis

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// ruleOutChance is the last control before a headline names a condition or a resume. A fault that comes by count or chance meets any case
// that publishes enough, so the plainest exchange has to pass with several times the events among which the failure has come. It returns
// the experiment that has failed in the same way, if one has.
func (d *diagnosis) ruleOutChance(kind conformance.SymptomKind, events int) (e experiment, outcome triage.Outcome) {
	for left := max(2*events, min(8*events, feed.MaxFill)); left > 0; {
		before := d.Memory().Published.Load()
		e = d.control(func(t *check.T) { basic.OneSubscriber(t, left) })
		if e.failed && e.found.Kind == kind {
			return e, triage.Fails
		}
		if e.trial.Verdict != conformance.Pass && !e.failed {
			return e, triage.Undecided
		}
		left -= max(1, int(d.Memory().Published.Load()-before))
	}
	return e, triage.Passes
}
