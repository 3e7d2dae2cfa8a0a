package witness

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
)

// dividedFeed repeats what the probe has seen, so that the runner can confirm it.
func dividedFeed(t *check.T) {
	t.Unmonitored = true
	began, quiet := time.Now(), t.Profile().Timing().Quiet
	first := t.Request("first", "", "identity")
	first.Until(t.Timing().Reply, first.Answered)
	first.SkipOpening()
	opening := len(first.Events)
	probe.AwaitBatches(first, opening, judge.MostCompared, quiet, began)
	second := t.Request("second", "", "identity")
	first.Read(0)
	alone := len(first.Events)
	probe.AwaitBatches(first, alone, judge.MostCompared, quiet, began)
	second.Read(0)
	t.Step()
	b := conformance.Break{
		Law: judge.LawDelivery, Reason: "an open stream gets the events that a new stream gets", Expected: "the same events on both streams",
		Seen: fmt.Sprintf("%d events on the first stream, and %d on the second", len(first.Events)-alone, len(second.Events)),
	}
	switch judge.DivisionOf(first.Record(), second.Record(), opening, alone) {
	case judge.TakenOver:
		control := triage.If(alone == opening) // the first stream, while it was the only one
		b.Symptom, b.Timed = triage.Narrowed(judge.Silence(first.Record()), triage.Beside(control, "when a second stream is opened")), true
		t.Broken(b)
	case judge.InTurns:
		// From outside, a work queue looks the same.
		b.Symptom = judge.Loses(conformance.SymptomMissing, "events of other streams", "Sends each event to only one of its streams")
		b.Symptom.Effect = "each client sees a part of the feed; if that is meant, as in a work queue, list fan-out as unsupported in a profile"
		t.Loose(b)
	default:
		casecontext.PaceOf(t.Context()).BarBaseline() // the other cases have not run
		t.Inconclusive("a second stream has taken events from the first in the probe, and not now")
	}
}
