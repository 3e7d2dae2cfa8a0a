package fuzzdefect

import (
	"fmt"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/result"
)

func TestWhatABaselineExcuses(t *testing.T) {
	seen := result.Finding{Law: "L-1", Verdict: result.Fail, Reason: "a message arrives"}
	seen.Symptom = result.Symptom{Kind: result.SymptomMissing, Subject: "MESSAGE", Headline: "Loses a message"}
	with := func(change func(*result.Finding)) result.Finding {
		f := seen
		change(&f)
		return f
	}
	conditional := baseline.Defect{Headline: "Loses a message in a transaction", Key: seen.Key(), Cause: "needs transaction", Verdict: result.Fail}

	for name, c := range map[string]struct {
		listed  baseline.Defect
		named   result.Finding
		excused bool
	}{
		"its headline":      {baseline.Defect{Headline: seen.Headline, Verdict: result.Fail}, seen, true},
		"an expired entry":  {baseline.Defect{Headline: seen.Headline, Verdict: result.Fail, Expires: "2020-01-01"}, seen, false},
		"a lesser verdict":  {baseline.Defect{Headline: seen.Headline, Verdict: result.Lax}, seen, false},
		"another headline":  {baseline.Defect{Headline: "Drops a header", Verdict: result.Fail}, seen, false},
		"its explanation":   {baseline.Defect{Headline: "Ignores COMMIT", Verdict: result.Fail}, with(func(f *result.Finding) { f.Headline = "Ignores COMMIT" }), true},
		"unknown condition": {conditional, seen, true},
		"another condition": {conditional, with(func(f *result.Finding) { f.Cause, f.Conditional = "needs a large body", true }), false},
		"no condition":      {conditional, with(func(f *result.Finding) { f.Always = true }), false},
	} {
		l := &Ledger{listed: &baseline.Baseline{Defects: []baseline.Defect{c.listed}}, named: map[sighting]result.Finding{sightingOf(seen): c.named}}
		if got := l.Knows(seen); got != c.excused {
			t.Errorf("%s: excused is %t", name, got)
		}
	}
}

func TestASummaryIsShortAndEndsAtTheEvidence(t *testing.T) {
	f := result.Finding{Law: "L-1", Level: "MUST", Symptom: result.Symptom{Headline: "Repeats an event", Evidence: "record 50 "}}
	var res result.CaseResult
	for i := range 100 {
		res.Transcript = append(res.Transcript, result.Record{Conn: "c", Dir: "<", Text: fmt.Sprint("record ", i, " ", strings.Repeat("x", 4000))})
	}
	text := summary(res, f)
	if !strings.HasPrefix(text, "FAIL  Repeats an event\n") || !strings.Contains(text, "record 50 ") || len(text) > 4<<10 {
		t.Errorf("%d bytes:\n%s", len(text), text)
	}

	res.Minimal = map[string][]result.Record{f.Headline: {{Conn: "c", Dir: ">", Text: "the least"}}}
	if text := summary(res, f); !strings.Contains(text, "the least") || strings.Contains(text, "record") {
		t.Error(text)
	}
}
