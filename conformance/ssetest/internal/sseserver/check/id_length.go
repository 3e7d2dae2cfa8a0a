package check

import (
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// textualIDs is the finding that a server compares ids as text. Each further digit takes ten times as many events, so a case repeats its
// experiment at once, and a later attempt of the same run reports what it found.
type textualIDs struct {
	finding conformance.Break
	trace   Trace
	witness *feed.Witness
}

func (t *T) textualIDs() *atomic.Pointer[textualIDs] {
	return feed.Kept[atomic.Pointer[textualIDs]](t.Context())
}

// ReportTextualIDs ends the case with that finding, and with its present trace as the evidence.
func (t *T) ReportTextualIDs(expected, seen string) {
	symptom := judge.Loses(conformance.SymptomMissing, "longer ids", "Does not replay events whose ids are longer than Last-Event-ID, as if it compared them as text")
	t.textualIDs().Store(&textualIDs{trace: *t.Trace, witness: t.Witness, finding: conformance.Break{
		Law: judge.LawResume, Reason: "a resumed stream brings the missed events whose ids are longer than its own",
		Expected: expected, Seen: seen, Symptom: judge.InItsWords(t.CursorName(), symptom),
	}})
	t.Memory().IDsAreText.Store(true)
	t.ReportKnownTextualIDs()
}

// ReportKnownTextualIDs ends the case if the run has that finding.
func (t *T) ReportKnownTextualIDs() {
	if found := t.textualIDs().Load(); found != nil {
		t.Trace, t.Witness = new(found.trace), found.witness
		t.Stopped(found.finding)
	}
}
