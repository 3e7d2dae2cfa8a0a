package baseline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/result"
)

// A monitor shows a defect in every case that provokes it, and a later release has more cases. So a baseline knows a monitor's finding
// by its defect, and not by its case. Whether one more case gets as far as a listed defect may depend on the machine, so that is no
// change either.

// knownDefects are those that a baseline lists.
type knownDefects struct {
	byName     map[string]BaselineEntry // by the cause or the headline that a listed case shows in this run
	byHeadline map[string]BaselineEntry // by the verdict and the whole headline, with its conditions
	byLaw      map[string]BaselineEntry // of listed cases that did not run, so that nothing else is known of them
	byCase     map[string]BaselineEntry // by the id without its version
	races      []BaselineEntry          // the intermittent entries that name their checks by id
	byCrash    map[string][]BaselineEntry
}

func (b *Baseline) knownDefects(cases []result.CaseResult, day string) knownDefects {
	known := knownDefects{map[string]BaselineEntry{}, map[string]BaselineEntry{}, map[string]BaselineEntry{}, map[string]BaselineEntry{}, nil, b.knownCrashes(cases)}
	results := map[string]result.CaseResult{}
	for _, c := range cases {
		results[c.ID] = c
	}
	for _, e := range b.Entries {
		c := results[e.Case]
		if e.Expires != "" && day >= e.Expires {
			continue
		}
		name, _, _ := strings.Cut(e.Case, "@")
		known.byCase[name] = e
		if e.Intermittent && hasID.MatchString(e.Checks) {
			known.races = append(known.races, e)
		}
		if unknown(c) {
			for _, law := range e.ListedLaws() {
				known.byLaw[law] = e
			}
			continue
		}
		if !e.matches(c) {
			c = without(c, func(f result.Finding) bool { return f.Monitored })
		}
		for _, f := range c.Findings {
			if e.matches(c) && f.Verdict.Deviation() {
				known.byName[defectName(f.Symptom)], known.byName[f.Base()] = e, e
				known.byHeadline[string(f.Verdict)+f.Headline] = e
			}
		}
	}
	delete(known.byName, "")
	return known
}

func defectName(s result.Symptom) string { return cmp.Or(s.Cause, s.Base()) }

// ListedLaws returns the laws of the entry's checks, or else that of its link.
func (e BaselineEntry) ListedLaws() (laws []string) {
	for check := range strings.FieldsSeq(cmp.Or(e.Checks, e.Link)) {
		law, _, _ := strings.Cut(check, "#")
		laws = append(laws, law)
	}
	return laws
}

// entryOf returns the entry that lists the defect of a finding. A case's own check has to show it under the same conditions.
func (k knownDefects) entryOf(f result.Finding) (BaselineEntry, bool) {
	if f.Crash != "" {
		return cmp.Or(k.byCrash[f.Crash]...), k.byCrash[f.Crash] != nil
	}
	if !f.Monitored {
		e, ok := k.byHeadline[string(f.Verdict)+f.Headline]
		return e, ok && (f.When != "" || f.Always)
	}
	for _, name := range append([]string{defectName(f.Symptom), f.Base()}, strings.Split(f.ExplainedBy, "\n")...) {
		if e, ok := k.byName[name]; ok {
			return e, true
		}
	}
	e, ok := k.byLaw[f.Law]
	return e, ok
}

// excuse returns an entry if c differs from its own entry, or from a pass, only by defects that are listed.
func (k knownDefects) excuse(c result.CaseResult, own BaselineEntry, listed bool) (entry BaselineEntry, ok bool) {
	if prerequisite, _ := c.Blocker(); c.Verdict == result.Blocked && (!listed || isOfProcess(prerequisite)) {
		entry, ok = k.byCase[prerequisite]
		return entry, ok
	}
	// A race can strike any case that makes its checks, and seldom the listed one in the same run.
	if !listed && c.Intermittent && c.Verdict == result.Inconclusive {
		for _, race := range k.races {
			if race.matches(c) {
				return race, true
			}
		}
	}
	// A listed case is compared check by check, and so are the laws of a watch and the links of a sweep.
	if listed || c.InWatch || c.Sweeps != nil {
		k.byHeadline = nil
	}
	rest := without(c, func(f result.Finding) bool {
		e, known := k.entryOf(f)
		if known {
			entry, ok = e, true
		}
		return known
	})
	switch {
	case !ok:
	case !listed, c.Crash() != "" && !rest.Verdict.Deviation(): // a crash hides what else the entry lists
		ok = !rest.Verdict.Deviation()
	default:
		// The monitor's fail hides a verdict of the case that has no finding.
		hidden := (own.Verdict == result.Blocked || own.Verdict == result.Inconclusive) && rest.Verdict != result.Fail
		// What the entry lists may be a monitor's finding too.
		unlisted := without(c, func(f result.Finding) bool {
			_, known := k.entryOf(f)
			return known && !slices.Contains(own.ListedLaws(), f.Law)
		})
		entry, ok = own, own.matches(rest) || own.matches(unlisted) || hidden || c.Verdict == result.Inconclusive && !rest.Verdict.Deviation()
	}
	return entry, ok
}

// without returns c as if some deviations had not been found.
func without(c result.CaseResult, drop func(result.Finding) bool) result.CaseResult {
	found := len(c.Findings)
	c.Findings = slices.DeleteFunc(slices.Clone(c.Findings), func(f result.Finding) bool { return f.Verdict.Deviation() && drop(f) })
	// A finding that did not come again has left its case inconclusive.
	if c.Verdict == result.Fail || c.Verdict == result.Lax || c.Verdict == result.Inconclusive && len(c.Findings) < found {
		c.Verdict = result.Pass
		for _, f := range c.Findings {
			c.Verdict = c.Verdict.Worse(f.Verdict)
		}
	}
	return c
}
