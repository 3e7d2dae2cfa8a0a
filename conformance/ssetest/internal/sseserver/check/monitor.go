package check

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// reportMonitored adds what the monitor has found and the case has not, under the headline that a case about it would give.
func (t *T) reportMonitored() {
	// A stream that has lost or mixed up events does not show which text belongs to which.
	failed := t.Verdict() == conformance.Fail
	var undelivered *conformance.Break
	for _, f := range t.Policy.Select(t.Case(), t.Monitor.Findings()) {
		t.Step()
		text := t.Around[f.Publication][0] + "x" + t.Around[f.Publication][1]
		switch {
		case f.Law == judge.LawLines && t.Generated && t.Found(judge.LawData):
			// The stray line is the rest of the damaged text. One with another cause shows with the next text that arrives whole.
		case f.Law == judge.LawResume && (t.IDsMislead() || t.Witness != nil):
			// A witness knows whether the feed has a replay at all, and the monitor does not.
		case f.Law != judge.LawDelivery && f.Law != judge.LawData:
			// Nothing here makes a server break off, so the end of its connection is the end of its response.
			t.Broken(f.Break)
		case failed || undelivered != nil:
		case f.Law == judge.LawData && t.isEmpty(f.Publication):
			t.Loose(f.Break) // many libraries take an empty text for no data, as they take a final line feed for no line
		case f.Law == judge.LawDelivery:
			undelivered, t.When = &f.Break, judge.WhenText(text)
		case f.Symptom.Kind == conformance.SymptomMissing && f.Symptom.Subject == "":
			undelivered, t.When = &f.Break, ""
			if kind, ok := t.kindOf(f); ok {
				undelivered.Symptom, t.When = kind.Name(f.Symptom, nil), kind.When()
			}
		default:
			t.reportChange(f)
		}
	}
	if undelivered != nil {
		t.Undelivered(*undelivered) // which ends the case
	}
}

func (t *T) isEmpty(n int) bool {
	text, unmarked := t.Alone[n]
	return unmarked && text == ""
}

// kindOf returns the kind of value that a finding concerns, unless the path is to blame.
func (t *T) kindOf(f monitor.Finding) (crossed.Kind, bool) {
	kind, ok := crossed.KindOf(t.Alone[f.Publication] + t.Around[f.Publication][0])
	return kind, ok && !monitor.OnOnePath(f.Symptom)
}

// named returns the symptom of a finding with its kind of value. The control is the plain event that precedes each such value.
func (t *T) named(f monitor.Finding) conformance.Symptom {
	kind, ok := t.kindOf(f)
	if !ok {
		return f.Symptom
	}
	plainFails := slices.ContainsFunc(t.Monitor.Findings(), func(other monitor.Finding) bool {
		_, special := crossed.KindOf(t.Alone[other.Publication] + t.Around[other.Publication][0])
		return other.Publication > 0 && !special && other.Symptom.Key() == f.Symptom.Key()
	})
	return kind.Name(f.Symptom, triage.Beside(triage.If(plainFails), kind.When()))
}

func (t *T) reportChange(f monitor.Finding) {
	n, b := f.Publication, f.Break
	i := slices.IndexFunc(t.Streams, func(s *feed.Reader) bool { return s.Monitor == f.Stream })
	b.Symptom, t.changed = t.named(f), n
	if monitor.OnOnePath(f.Symptom) || f.Symptom.Subject != eventdiff.Data || i < 0 || t.Streams[i].ByNumber[n] == nil {
		t.Deviates(b, f.Loose)
		return
	}
	symptom, suspect := judge.Damage(t.Streams[i].Delivery(n))
	b.Symptom = symptom
	t.Damaged(n, b, suspect, f.Loose)
}
