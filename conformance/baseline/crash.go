package baseline

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/result"
)

// Which case meets a crash is often chance, so a baseline knows a crash by its key, in any case. Earlier releases had no such keys: their
// entry lists the crash that its case shows, or if that shows none, one whose trigger the run has not found.

// knownCrashes returns the entries by the key of the crash that each lists.
func (b *Baseline) knownCrashes(cases []result.CaseResult) map[string][]BaselineEntry {
	known, results := map[string][]BaselineEntry{}, map[string]result.CaseResult{}
	for _, c := range cases {
		results[c.ID] = c
	}
	var spare []BaselineEntry
	for _, e := range b.Entries {
		switch c := results[e.Case]; {
		case e.Crash != "":
			known[e.Crash] = append(known[e.Crash], e)
		case c.Crash() != "" && e.matches(c):
			known[c.Crash()] = append(known[c.Crash()], e)
		case e.Verdict != result.Lax && c.Verdict != result.Fail && c.Verdict != result.NotRun:
			spare = append(spare, e)
		}
	}
	for _, c := range cases {
		if key := c.Crash(); key != "" && known[key] == nil && isOfProcess(c.ID) {
			// An entry has listed one crash, so a second one is new.
			spare = slices.DeleteFunc(spare, func(e BaselineEntry) bool {
				lists := e.listsDeath(c.Findings[0].Law)
				if lists {
					known[key] = append(known[key], e)
				}
				return lists
			})
		}
	}
	return known
}

// crashAs returns the key that the cases have for a listed crash.
func crashAs(listed string, cases []result.CaseResult) string {
	key := listed
	for _, c := range cases {
		if c.Crash() == listed {
			return listed
		}
		if crash.Lists(listed, c.Crash()) {
			key = c.Crash()
		}
	}
	return key
}

// listsCrash reports whether a defect has the key of a crash.
func (d Defect) listsCrash(key string) bool {
	const prefix = string(result.SymptomCrash) + ":"
	listed, isCrash := strings.CutPrefix(d.Key, prefix)
	return isCrash && crash.Lists(listed, strings.TrimPrefix(key, prefix))
}

// listsDeath reports whether an entry has the check of a death under that law, by its id, by its number or as a testee's crash.
// Other laws have checks with the number 0 too.
func (e BaselineEntry) listsDeath(law string) bool {
	return slices.ContainsFunc(strings.Fields(e.Checks), func(check string) bool {
		listed, id, _ := strings.Cut(check, "#")
		return listed == law && (id == crash.Check || id == "0" || strings.HasPrefix(id, string(result.SymptomCrash)))
	})
}

// crashShows reports whether some result has the crash that an entry lists.
func (k knownDefects) crashShows(e BaselineEntry, cases []result.CaseResult) bool {
	return len(k.byCrash) > 0 && slices.ContainsFunc(cases, func(c result.CaseResult) bool { return slices.Contains(k.byCrash[c.Crash()], e) })
}

// isOfProcess reports whether an id is that of a death which belongs to no case. A run without that death has no such result.
func isOfProcess(id string) bool { return strings.Contains(id, result.ProcessGroup) }

// isUnkeyedDeath reports whether a defect is a death that is known only by its trigger. The headline is all that was stored of that.
func (d Defect) isUnkeyedDeath() bool {
	return d.Key == "" && strings.HasPrefix(d.Headline, crash.Unkeyed("").Headline)
}

// ListsCrash reports whether b excuses any crash. A nil baseline excuses none.
func (b *Baseline) ListsCrash() bool {
	return b != nil && slices.ContainsFunc(b.allDefects(), func(d Defect) bool { return strings.HasPrefix(d.Key, string(result.SymptomCrash)+":") })
}
