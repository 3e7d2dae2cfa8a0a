package baseline

import (
	"path"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/result"
)

// What a sweep finds is often a race, and which of its cases show it changes from run to run. So a baseline knows such a defect by
// its law and by the group of the case: the id without its last segment.

// excusesSweep returns an entry of the case's group, if each law that the case breaks is listed in that group.
func (b *Baseline) excusesSweep(c result.CaseResult) (entry BaselineEntry, ok bool) {
	for _, f := range c.Findings {
		if f.Verdict != result.Fail {
			continue
		}
		lists := func(e BaselineEntry) bool {
			return path.Dir(e.Case) == path.Dir(c.ID) && slices.Contains(e.laws(), f.Law)
		}
		i := slices.IndexFunc(b.Entries, func(e BaselineEntry) bool { return e.Case == c.ID && lists(e) })
		if i < 0 {
			i = slices.IndexFunc(b.Entries, lists)
		}
		if i < 0 {
			return entry, false
		}
		if !ok || b.Entries[i].Case == c.ID {
			entry, ok = b.Entries[i], true
		}
	}
	return entry, ok
}

// showsInGroup reports whether another case of the entry's group breaks one of its laws.
func (e BaselineEntry) showsInGroup(cases []result.CaseResult) bool {
	return slices.ContainsFunc(cases, func(c result.CaseResult) bool {
		return path.Dir(c.ID) == path.Dir(e.Case) &&
			slices.ContainsFunc(c.Findings, func(f result.Finding) bool { return f.Verdict == result.Fail && slices.Contains(e.laws(), f.Law) })
	})
}

// laws returns those that a failing entry lists.
func (e BaselineEntry) laws() (laws []string) {
	for check := range strings.FieldsSeq(e.Checks) {
		if law, _, _ := strings.Cut(check, "#"); e.Verdict == result.Fail {
			laws = append(laws, law)
		}
	}
	return laws
}
