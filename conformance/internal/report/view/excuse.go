package view

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// excuses returns what a run's baseline says of a case: nil when it says nothing or the case differs from what it says.
func excuses(d *conformance.BaselineDelta, cases []conformance.CaseResult) func(conformance.CaseResult) *conformance.Excuse {
	if d == nil {
		return func(conformance.CaseResult) *conformance.Excuse { return nil }
	}
	known := map[string]conformance.Excuse{}
	for _, e := range d.Excused {
		known[e.Case] = tidyExcuse(e)
	}
	// In a result that counts its known deviations without naming them they are those that no list names.
	if len(known) == 0 && d.Known > 0 {
		for _, c := range cases {
			if c.Verdict.Deviation() && !slices.Contains(d.New, c.ID) && !slices.Contains(d.Changed, c.ID) && !slices.Contains(d.Expired, c.ID) {
				known[c.ID] = conformance.Excuse{Case: oneline.Clean(c.ID, 300), Reason: listedReason}
			}
		}
		if len(known) != d.Known {
			clear(known)
		}
	}
	return func(c conformance.CaseResult) *conformance.Excuse {
		if e, ok := known[c.ID]; ok && c.Verdict.Deviation() {
			return &e
		}
		return nil
	}
}

// listedReason stands for a reason that the result does not hold.
const listedReason = "listed in the baseline"

func tidyExcuse(e conformance.Excuse) conformance.Excuse {
	return conformance.Excuse{
		Case: oneline.Clean(e.Case, 300), Reason: oneline.Clean(e.Reason, maxText), Link: oneline.Clean(e.Link, 400),
		OtherTrigger: oneline.Clean(e.OtherTrigger, 400), Limit: e.Limit,
	}
}

// Known says why a deviation is excused; empty when it is not.
func (c Case) Known() string {
	if c.Excuse == nil {
		return ""
	}
	s := listedReason
	if c.Excuse.Reason != listedReason {
		s += ": " + c.Excuse.Reason
	}
	if c.Excuse.Link != "" {
		s += " (" + c.Excuse.Link + ")"
	}
	return s
}

// Difference says how a case differs from the baseline, which makes the run red; empty if it does not.
func (t *Target) Difference(id string) string {
	switch b := t.Baseline; {
	case b == nil:
		return ""
	case slices.Contains(b.New, id):
		return "not in the baseline"
	case slices.Contains(b.Changed, id) && t.unsupported(id) != nil:
		return "is in the baseline, and can no longer be tested"
	case slices.Contains(b.Changed, id) && t.hasShrunk(id):
		return "has measured less than the baseline lists"
	case slices.Contains(b.Changed, id):
		return "deviates in another way than the baseline lists"
	case slices.Contains(b.Expired, id):
		return "its baseline entry has expired"
	case slices.Contains(b.Fixed, id):
		return "no longer deviates: remove its baseline entry"
	default:
		return ""
	}
}

// A Change is one way in which cases differ from the baseline, or could not be compared with it.
type Change struct {
	Name string
	Ids  []string
}

// Changes returns nil if the target has no baseline.
func (t *Target) Changes() []Change {
	b := t.Baseline
	if b == nil {
		return nil
	}
	return []Change{{"new", b.New}, {"changed", b.Changed}, {"fixed", b.Fixed}, {"expired", b.Expired}, {"out of time", b.OutOfTime}}
}

// changeCounts ends a sentence with ": 2 cases new, 1 case fixed".
func changeCounts(t *Target) string {
	var parts []string
	for _, c := range t.Changes() {
		if len(c.Ids) > 0 {
			parts = append(parts, plain.Count(len(c.Ids), "case")+" "+c.Name)
		}
	}
	if parts == nil {
		return ""
	}
	text := ": " + strings.Join(parts, ", ")
	if lost := t.lostText(); lost != "" {
		text += "; " + lost
	}
	return text
}

// otherTriggerLines lists what a campaign has excused although it differs from the listed defect, since it may be another bug.
func otherTriggerLines(t *Target) (lines []string) {
	for _, c := range t.Cases {
		if c.Excuse == nil || c.Excuse.OtherTrigger == "" {
			continue
		}
		line := "Excused, but perhaps another defect: " + c.Excuse.OtherTrigger
		if !c.Verdict.Decided() {
			line += " (not confirmed)"
		}
		lines = append(lines, line+".")
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}
