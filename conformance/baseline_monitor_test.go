package conformance

import (
	"slices"
	"testing"
	"time"
)

func TestAListedFindingMayBeTheMonitors(t *testing.T) {
	finding := func(law string, monitored bool) Finding {
		return Finding{Law: law, Verdict: Fail, Reason: "why " + law, Monitored: monitored, Symptom: Symptom{Headline: "Breaks " + law}}
	}
	other := CaseResult{ID: "b", Verdict: Fail, Findings: []Finding{finding("L-2", false)}}
	also := CaseResult{ID: "c", Verdict: Fail, Findings: []Finding{finding("L-1", false)}}
	baseline := (&Baseline{}).Update("", []CaseResult{{ID: "a", Verdict: Fail, Findings: []Finding{finding("L-1", false)}}, other, also})
	now := CaseResult{ID: "a", Verdict: Fail, Findings: []Finding{finding("L-1", true), finding("L-2", true)}}
	if d := baseline.Compare([]CaseResult{now, other, also}, time.Time{}, false); len(d.New)+len(d.Changed)+len(d.Fixed) > 0 {
		t.Errorf("%+v, want all known", d)
	}
}

func TestAKnownDefectMayShowInMoreCases(t *testing.T) {
	finding := func(law, headline string, monitored bool) Finding {
		return Finding{Law: law, Verdict: Fail, Reason: "why " + headline, Monitored: monitored, Symptom: Symptom{Headline: headline}}
	}
	failing := func(id string, findings ...Finding) CaseResult {
		return CaseResult{ID: id, Verdict: Fail, Findings: findings}
	}
	trims, drops := failing("a@1.2", finding("L-1", "Trims", false)), failing("b", finding("L-2", "Drops", false))
	baseline := (&Baseline{}).Update("", []CaseResult{trims, drops})
	again := finding("L-1", "Trims", true)
	for name, c := range map[string]struct {
		cases []CaseResult
		red   []string
	}{
		"in a case that passed":        {[]CaseResult{trims, drops, failing("c", again)}, nil},
		"in a listed case":             {[]CaseResult{trims, failing("b", drops.Findings[0], again)}, nil},
		"once and not again":           {[]CaseResult{trims, drops, {ID: "c", Verdict: Inconclusive, Findings: []Finding{again}}}, nil},
		"in another shard":             {[]CaseResult{{ID: "a@1.2", Verdict: NotRun}, drops, failing("c", again)}, nil},
		"a new case that it blocks":    {[]CaseResult{trims, drops, {ID: "c", Verdict: Blocked, Reason: "a: it trims"}}, nil},
		"another defect of that law":   {[]CaseResult{trims, drops, failing("c", finding("L-1", "Rewrites", true))}, []string{"c"}},
		"a case's own check":           {[]CaseResult{trims, drops, failing("c", finding("L-1", "Trims", false))}, []string{"c"}},
		"beside a new defect":          {[]CaseResult{trims, failing("b", drops.Findings[0], again, finding("L-3", "Reorders", true))}, []string{"b"}},
		"blocked by something unknown": {[]CaseResult{trims, drops, {ID: "c", Verdict: Blocked, Reason: "d: it hangs"}}, []string{"c"}},
	} {
		d := baseline.Compare(c.cases, time.Time{}, false)
		if red := slices.Concat(d.New, d.Changed, d.Fixed); !slices.Equal(red, c.red) {
			t.Errorf("%s: %v are red, want %v", name, red, c.red)
		}
	}
}
