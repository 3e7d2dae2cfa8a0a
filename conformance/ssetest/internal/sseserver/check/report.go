package check

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// Circumstance is like setting when, for a check that several cases share: a failure takes the headline that the run has for its kind.
func (t *T) Circumstance(when string) (restore func()) {
	whenBefore, sharedBefore := t.When, t.SharedCheck
	t.When, t.SharedCheck = when, true
	return func() { t.When, t.SharedCheck = whenBefore, sharedBefore }
}

// Report ends the case with a finding.
func (t *T) Report(b conformance.Break) {
	b.Symptom = t.NoteDisorder(b.Symptom)
	if b.Symptom.Kind == conformance.SymptomDuplicate {
		t.exhibitCopies(b.Symptom.Headline)
	}
	if b.Law == judge.LawResume && b.Symptom.Kind != conformance.SymptomDuplicate && t.unscriptedResume() != nil {
		t.exhibitResume(b.Symptom.Headline)
	}
	if t.Attaches {
		t.AttachScript(b.Symptom)
	}
	t.Stopped(b)
}

// exhibitCopies shows a repeated event by its two copies, which may lie far apart in the transcript.
func (t *T) exhibitCopies(headline string) {
	for _, s := range slices.Backward(t.Streams) {
		if exchange := copiesOn(s); exchange != nil {
			var records []conformance.Record
			for _, r := range exchange {
				records = append(records, conformance.Record{Conn: r.Conn, Dir: r.Dir, Text: conformance.Escape([]byte(r.Raw))})
			}
			t.Exhibit(headline, records)
			return
		}
	}
}

// exhibitResume shows the beginning of the latest resumed stream, for a finding that gets no script to show it.
func (t *T) exhibitResume(headline string) {
	const shown = 3
	for _, s := range slices.Backward(t.Streams) {
		if s.Query.After == "" {
			continue
		}
		records := []conformance.Record{{Conn: s.Name, Dir: ">", Text: conformance.Escape([]byte(s.Request))}}
		for _, e := range s.Events[:min(len(s.Events), shown)] {
			records = append(records, conformance.Record{Conn: s.Name, Dir: "<", Text: conformance.Escape(e.Raw)})
		}
		t.Exhibit(headline, records)
		return
	}
}

// copiesOn returns the request of a stream and both copies of an event that it has brought twice; nil if there is none.
func copiesOn(s *feed.Reader) []repro.Record {
	copies := judge.Copies(s.Tally, s.Events)
	if copies == nil {
		return nil
	}
	exchange := []repro.Record{{Conn: s.Name, Dir: ">", Raw: s.Request}}
	for _, e := range copies {
		exchange = append(exchange, repro.Record{Conn: s.Name, Dir: "<", Raw: strings.Join(e.Lines, "\n") + "\n\n"})
	}
	return exchange
}

// Deviates records a finding, which is at most lax if it is loose.
func (t *T) Deviates(b conformance.Break, loose bool) {
	if loose {
		t.Loose(b)
	} else {
		t.Broken(b)
	}
}

// AdoptShared ends the case with what a trial has found by the way, under the headline that the run has for its kind.
func (t *T) AdoptShared(trial conformance.CaseResult) {
	for _, f := range trial.Findings {
		if f.Verdict.Deviation() {
			known, _ := t.Symptoms().LoadOrStore(f.Key(), f.Symptom)
			f.Symptom, f.Monitored = known.(conformance.Symptom), true
			t.Adopt(trial, f)
		}
	}
	t.Stop()
}

// LeaveToOthers is for a trial whose deviation another case is to report. If none does, this case is undecided.
func (t *T) LeaveToOthers(trial conformance.CaseResult) {
	if i := slices.IndexFunc(trial.Findings, func(f conformance.Finding) bool { return f.Verdict.Deviation() }); i >= 0 {
		casecontext.EvidenceOf(t.Context()).LeaveToOthers(trial.Findings[i].Headline)
	}
}

// ChoseOnce records a choice that several texts of a case may show.
func (t *T) ChoseOnce(law, reason, seen string) {
	if !slices.Contains(t.choices, reason) {
		t.choices = append(t.choices, reason)
		t.Chose(law, reason, seen)
	}
}

// NoteDisorder returns the symptom of a finding with the remedy, if it is one of order.
func (t *T) NoteDisorder(s conformance.Symptom) conformance.Symptom {
	if s.Kind != conformance.SymptomReordered {
		return s
	}
	if id, before := casecontext.CaseOf(t.Context()).ID, t.Memory().Disorder.Load(); !t.IsControl && !t.Generated {
		t.Memory().Disorder.Store(&feed.Disorder{CaseID: id, Confirmed: before != nil && before.CaseID == id})
	}
	s.Effect = "if the server promises no order, say so with http.unordered in a profile"
	return s
}

// Cites reports whether the case is about a law.
func (t *T) Cites(law string) bool {
	return slices.Contains(casecontext.CaseOf(t.Context()).Laws, law)
}

// StopAtGap ends the case over a gap without notice, which is a fail if the profile promises a notice.
func (t *T) StopAtGap(b conformance.Break) {
	if t.PromisesNotice() {
		t.Promised(b)
		t.Stop()
	}
	t.Stopped(b)
}
