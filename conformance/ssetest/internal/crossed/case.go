package crossed

import (
	"context"

	"github.com/assay/assay/conformance"
)

// Case marks every finding of c as monitored. A crossed case meets the defects that simpler cases show, and a baseline that lists
// those must not need a new entry for it.
func Case(c conformance.Case) conformance.Case {
	run := c.Run
	c.Run = func(_ context.Context, t *conformance.T) {
		trial := t.Try(run)
		for i := range trial.Findings {
			trial.Findings[i].Monitored = true
		}
		t.Adopt(trial, trial.Findings...)
		for _, note := range trial.Notes {
			t.Note(note.Key, "%s", note.Value)
		}
		switch trial.Verdict {
		case conformance.Inconclusive:
			t.Inconclusive("%s", trial.Reason)
		case conformance.Unsupported:
			t.Unsupported("%s", trial.Reason)
		case conformance.Blocked:
			prerequisite, reason := trial.Blocker()
			t.Blocked(prerequisite, "%s", reason)
		}
	}
	return c
}
