package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/spec"
)

// What a run has not tested stands at the top of every format, so that no reader takes it for a pass.

// UnreadText says how much of a watch's traffic was not judged; empty if all was.
func (t *Target) UnreadText() string {
	if t.Unread == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %s not read, whole or in part", t.Unread, plain.Count(max(t.Unread, t.Connections), "connection"))
}

// Heading returns the first line of a report on the target, given what names it.
func (t *Target) Heading(name string) string {
	if t.Header.Watched {
		name += " and its clients"
	}
	if unread := t.UnreadText(); unread != "" {
		return name + ": " + unread
	}
	return name
}

// lost returns the cases that held or deviated when the baseline was written, and are unsupported now.
func (t *Target) lost() (cases []Case) {
	for _, c := range t.Cases {
		if t.Baseline != nil && c.Verdict == conformance.Unsupported && slices.Contains(t.Baseline.Changed, c.ID) {
			cases = append(cases, c)
		}
	}
	return cases
}

// lostText counts the lost cases; empty if there are none.
func (t *Target) lostText() string {
	if lost := t.lost(); lost != nil {
		return plain.Count(len(lost), "case") + " of the baseline can no longer be tested"
	}
	return ""
}

// unsupported returns the case with that id, if it is unsupported.
func (t *Target) unsupported(id string) *Case {
	if i := slices.IndexFunc(t.Cases, func(c Case) bool { return c.ID == id && c.Verdict == conformance.Unsupported }); i >= 0 {
		return &t.Cases[i]
	}
	return nil
}

// hasShrunk reports whether the case with that id has measured less than the baseline lists.
func (t *Target) hasShrunk(id string) bool {
	return slices.ContainsFunc(t.Baseline.Listed, func(e conformance.Excuse) bool { return e.Case == id && e.Limit > 0 })
}

// ChangeNote follows the id of a case in a list of differences from the baseline. Of a changed one it says from what to what.
func (t *Target) ChangeNote(id string) string {
	if c := t.unsupported(id); c != nil {
		return " is now unsupported (" + plain.Short(c.Reason, 200) + ")"
	}
	was := slices.IndexFunc(t.Baseline.Listed, func(e conformance.Excuse) bool { return e.Case == id })
	now := slices.IndexFunc(t.Cases, func(c Case) bool { return c.ID == id })
	if was < 0 || now < 0 {
		return ""
	}
	c := t.Cases[now]
	if t.hasShrunk(id) && c.Support != nil && c.Support.Limit != nil {
		return fmt.Sprintf(" has measured %d events, and the baseline has %d", c.Support.Limit.Works, t.Baseline.Listed[was].Limit)
	}
	var headlines []string
	for _, f := range c.Findings {
		if headline := cmp.Or(f.Headline, f.Reason); f.Verdict.Deviation() && c.Verdict.Decided() && !slices.Contains(headlines, headline) {
			headlines = append(headlines, headline)
		}
	}
	return fmt.Sprintf(" from %s to %s (%s)", plain.Short(t.Baseline.Listed[was].Reason, 200), c.Verdict, plain.Short(cmp.Or(strings.Join(headlines, "; "), c.Reason), 300))
}

// UntestedLine counts the cases that could apply to the target and were not judged, with the commonest reason; empty if there are none.
func (m *Matrix) UntestedLine(t *Target) string {
	var reasons []Reason
	total := 0
	for _, v := range []conformance.Verdict{conformance.Inconclusive, conformance.Blocked, conformance.Unsupported} {
		for _, r := range t.Reasons(v) {
			if v == conformance.Unsupported {
				r.Cases = slices.DeleteFunc(r.Cases, m.bindsOnlyReference)
			}
			reasons, total = append(reasons, r), total+len(r.Cases)
		}
	}
	if total == 0 {
		return ""
	}
	commonest := slices.MaxFunc(reasons, func(a, b Reason) int { return len(a.Cases) - len(b.Cases) })
	if len(commonest.Cases) < total {
		return fmt.Sprintf("Not tested: %s. For %d of them: %s.", plain.Count(total, "case"), len(commonest.Cases), gistOf(commonest.Text))
	}
	return fmt.Sprintf("Not tested: %s (%s).", plain.Count(total, "case"), gistOf(commonest.Text))
}

// bindsOnlyReference reports whether all laws of a case are about Assay's own implementation.
func (m *Matrix) bindsOnlyReference(c Case) bool {
	bindsOthers := func(id string) bool {
		law, known := m.laws.Law(id)
		return !known || law.Level != spec.Reference
	}
	return len(c.Laws) > 0 && !slices.ContainsFunc(c.Laws, bindsOthers)
}

// plainReason leaves out how Assay has learnt that the target lacks an option, and names the option only once.
func (c Case) plainReason() string {
	if c.Absent == "" {
		return c.Reason
	}
	reason := strings.TrimPrefix(c.Reason, "probe: "+c.Absent+": ")
	if strings.Contains(reason, c.Absent) {
		return reason
	}
	return reason + " (" + oneline.Safe(c.Absent) + ")"
}
