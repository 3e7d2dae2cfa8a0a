package view

import (
	"cmp"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
)

// maxRemarks is how many lines of each kind stand below the opening of a report.
const maxRemarks = 60

// Remarks returns the lines that set a target's defects beside its baseline and beside an earlier run.
func (m *Matrix) Remarks(t *Target) (lines []string) {
	for _, some := range [][]string{otherTriggerLines(t), m.historyLines(t)} {
		lines = append(lines, some[:min(len(some), maxRemarks)]...)
		if more := len(some) - maxRemarks; more > 0 {
			lines = append(lines, "… and "+plain.Count(more, "more line")+".")
		}
	}
	return lines
}

// historyLines compares the first and the last run of a target, if both have played the same cases. Shards have not, and a campaign may
// miss a defect that is still there.
func (m *Matrix) historyLines(t *Target) []string {
	runs := slices.SortedStableFunc(slices.Values(t.results), func(a, b *conformance.Result) int { return a.Header.Started.Compare(b.Header.Started) })
	if len(runs) < 2 {
		return nil
	}
	first, last := runs[0], runs[len(runs)-1]
	if !slices.Equal(first.Header.Selection, last.Header.Selection) || cmp.Or(first.Footer.Search, last.Footer.Search) != nil {
		return nil
	}
	before, after := Options{Laws: m.laws}.Join(first), Options{Laws: m.laws}.Join(last)
	earlier, later := before.Defects(before.Targets[0]), after.Defects(after.Targets[0])
	var changed, unchanged []string
	for _, d := range later {
		if slices.ContainsFunc(earlier, d.sameAs) {
			unchanged = append(unchanged, "Unchanged: "+d.Headline+".")
		} else {
			changed = append(changed, "New in the later run: "+d.Headline+".")
		}
	}
	for _, d := range earlier {
		undecided := func(c Case) bool { return slices.Contains(d.Cases, c.ID) && !c.Verdict.Decided() }
		switch {
		case slices.ContainsFunc(later, d.sameAs):
		case slices.ContainsFunc(after.Targets[0].Cases, undecided):
			changed = append(changed, "Not decided in the later run: "+d.Headline+".")
		default:
			changed = append(changed, "Fixed in the later run: "+d.Headline+".")
		}
	}
	return append(changed, unchanged...)
}

// sameAs reports whether two runs have found one defect, although their experiments may have named other conditions.
func (d Defect) sameAs(other Defect) bool {
	shareACase := slices.ContainsFunc(d.Cases, func(id string) bool { return slices.Contains(other.Cases, id) })
	key := d.Shown.Finding.Key()
	return d.name == other.name || shareACase && key != "" && key == other.Shown.Finding.Key()
}
