// Package baseline reads, writes and applies the lists of a target's known deviations.
//
// This package serves the runner and the assay command. Other programs use baselines through package conformance or suitetest.
package baseline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/result"

	"github.com/assay/assay/conformance/internal/files/input"
)

// A Baseline lists the known deviations of one target, and the cases that held.
type Baseline struct {
	Target string `yaml:"target"`
	// Version is the version of the target's software. If it is set, the lab applies the baseline only to that version.
	Version string          `yaml:"version,omitempty"`
	Entries []BaselineEntry `yaml:"entries"`
	// Held are globs over the ids of the cases that held. One of them that becomes unsupported is a change.
	Held []string `yaml:"held,omitempty"`
	// Defects are those that campaigns have found. Only a campaign is compared with them. It also knows the defects of Entries.
	Defects []Defect `yaml:"defects,omitempty"`
	// Features are those that work, by case. Only a compatibility run is compared with them.
	Features map[string]string `yaml:"features,omitempty"`
	// Limits are the largest numbers that have worked, by the case that has measured them.
	Limits map[string]int `yaml:"limits,omitempty"`
	// File is the file that the baseline was read from, if any.
	File string `yaml:"-"`
}

// A BaselineEntry describes one known deviation.
type BaselineEntry struct {
	Case        string         `yaml:"case"`                    // id with version
	Verdict     result.Verdict `yaml:"verdict" letters:"lower"` // fail, lax, inconclusive or blocked
	Fingerprint string         `yaml:"fingerprint,omitempty"`   // of checks that have no id; see [result.CaseResult.Fingerprint]
	Checks      string         `yaml:"checks,omitempty"`        // the failing checks, each by its law and its id or number
	Crash       string         `yaml:"crash,omitempty"`         // the [result.Symptom.Crash] that it excuses, in any case
	Reason      string         `yaml:"reason"`
	Link        string         `yaml:"link,omitempty"`    // a law id or a URL
	Expires     string         `yaml:"expires,omitempty"` // YYYY-MM-DD, the first day on which the entry no longer applies
	// Intermittent says that the deviation shows only in some runs, as a race in the target does.
	Intermittent bool `yaml:"intermittent,omitempty"`
}

// LoadBaseline reads a baseline file. It rejects unknown keys, duplicate cases, verdicts that are not deviations, missing reasons and
// malformed dates.
func LoadBaseline(file string) (*Baseline, error) {
	data, err := input.ReadFile(file, input.MaxYAML)
	if err != nil {
		return nil, fmt.Errorf("baseline: %w", err)
	}
	b, err := ParseBaseline(data)
	if err != nil {
		return nil, fmt.Errorf("baseline %s: %w", file, err)
	}
	b.File = file
	return b, nil
}

// ParseBaseline reads a baseline from YAML.
func ParseBaseline(data []byte) (*Baseline, error) {
	var b Baseline
	if err := input.Decode(data, &b); err != nil {
		return nil, err
	}
	b.updateIDs()
	if err := validateHeld(b.Held); err != nil {
		return nil, err
	}
	if err := validateDefects(b.Defects); err != nil {
		return nil, err
	}
	if err := b.validateFeatures(); err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for i, e := range b.Entries {
		switch {
		case e.Case == "":
			return nil, fmt.Errorf("entry %d names no case", i+1)
		case seen[e.Case]:
			return nil, fmt.Errorf("case %s is listed twice", e.Case)
		case !e.Verdict.Deviation():
			return nil, fmt.Errorf("case %s: verdict %q is not a deviation", e.Case, e.Verdict)
		case strings.TrimSpace(e.Reason) == "":
			return nil, fmt.Errorf("case %s: no reason", e.Case)
		}
		if e.Expires != "" {
			if _, err := time.Parse(time.DateOnly, e.Expires); err != nil {
				return nil, fmt.Errorf("case %s: expires is %q, and not a date such as 2027-03-31", e.Case, e.Expires)
			}
		}
		seen[e.Case] = true
	}
	return &b, nil
}

// Compare reports how cases differ from b on the given day. Cases that did not run are ignored. If the run ended early, so are
// inconclusive and blocked cases, since their verdicts may only reflect the early end. An entry counts as fixed if its case no longer
// deviates (unless the entry is intermittent), or is not in cases. A monitor's finding is known in any case if a listed case shows its
// defect, and so is a case that a listed one blocks. A case has changed if it has measured a lower limit, or if it held or is listed and is
// now unsupported. One that ran out of time is neither new, changed nor fixed.
func (b *Baseline) Compare(cases []result.CaseResult, today time.Time, endedEarly bool) *result.BaselineDelta {
	b = b.withCrashKeysOf(cases)
	entries := map[string]BaselineEntry{}
	for _, e := range b.Entries {
		entries[e.Case] = e
	}
	d := &result.BaselineDelta{}
	day := today.UTC().Format(time.DateOnly)
	seen := map[string]bool{}
	defects := b.knownDefects(cases, day)
	for _, c := range cases {
		e, listed := entries[c.ID]
		seen[c.ID] = true
		if c.Verdict == result.NotRun || c.NoOccasion || e.untestedBy(c) {
			continue
		}
		if endedEarly && (c.Verdict == result.Inconclusive || c.Verdict == result.Blocked) {
			d.Unjudged++
			continue
		}
		// An entry that a user or an earlier release has written for a timeout still excuses it.
		if c.OutOfTime && !(listed && e.matches(c)) {
			d.OutOfTime = append(d.OutOfTime, c.ID)
			continue
		}
		if c.Sweeps != nil && c.Verdict == result.Fail {
			if known, ok := b.excusesSweep(c); ok {
				e, listed = known.forAny(known.Verdict), true
			}
		}
		if c.InWatch && e.Verdict == result.Fail && c.Verdict == result.Lax {
			e = e.forAny(result.Lax) // the same law and side; how much a watch can prove depends on its flags
		}
		if c.Verdict.Deviation() && !(listed && e.matches(c)) {
			if known, ok := defects.excuse(c, e, listed); ok {
				e, listed = known.forAny(c.Verdict), true
			}
		}
		switch deviates := c.Verdict.Deviation(); {
		case !listed && deviates:
			d.New = append(d.New, c.ID)
		case c.Verdict == result.Unsupported && (listed || b.Holds(c.ID)):
			d.Changed = append(d.Changed, c.ID)
		case b.hasShrunk(c):
			was := b.Limits[c.ID]
			d.Changed, d.Listed = append(d.Changed, c.ID), append(d.Listed, result.Excuse{Case: c.ID, Reason: fmt.Sprint(was), Limit: was})
		case !listed, !deviates && c.Sweeps != nil && e.showsInGroup(cases), !deviates && defects.crashShows(e, cases):
		case !deviates && !e.absentFrom(c):
			d.Fixed = append(d.Fixed, c.ID)
		case e.Expires != "" && day >= e.Expires:
			d.Expired = append(d.Expired, c.ID)
		case !deviates:
		case !e.matches(c):
			d.Changed = append(d.Changed, c.ID)
			d.Listed = append(d.Listed, result.Excuse{Case: c.ID, Reason: fmt.Sprintf("%s (%s)", e.Verdict, e.Reason), Link: e.Link})
		default:
			d.Known++
			d.Excused = append(d.Excused, result.Excuse{Case: c.ID, Reason: e.Reason, Link: e.Link})
		}
	}
	slices.SortFunc(d.Excused, func(a, b result.Excuse) int { return strings.Compare(a.Case, b.Case) })
	for _, e := range b.Entries {
		if !seen[e.Case] && !isOfProcess(e.Case) {
			d.Fixed = append(d.Fixed, e.Case)
		}
	}
	for _, list := range [][]string{d.New, d.Changed, d.Fixed, d.Expired, d.OutOfTime} {
		slices.Sort(list)
	}
	return d
}

// Contradicts reports whether b expects another result of the case: it lists one, or says that the case has held. A nil baseline
// expects nothing.
func (b *Baseline) Contradicts(c result.CaseResult) bool {
	if b == nil || c.NoOccasion {
		return false
	}
	if b.hasShrunk(c) {
		return true
	}
	for _, e := range b.Entries {
		if e.Case == c.ID {
			return !e.matches(c) && !e.absentFrom(c) && !e.untestedBy(c)
		}
	}
	return (c.Verdict.Deviation() || c.Verdict == result.Unsupported) && b.Holds(c.ID)
}

// unknown reports whether a run says nothing about a case.
func unknown(c result.CaseResult) bool {
	return c.Verdict == result.NotRun || c.OutOfTime || c.NoOccasion
}

// withCrashKeysOf returns b with the keys that the cases have for its crashes.
func (b *Baseline) withCrashKeysOf(cases []result.CaseResult) *Baseline {
	out := *b
	out.Entries = slices.Clone(b.Entries)
	for i := range out.Entries {
		out.Entries[i].Crash = crashAs(out.Entries[i].Crash, cases)
	}
	return &out
}

// untestedBy reports whether a case has passed without checking a law that its entry lists, which says nothing about the entry.
func (e BaselineEntry) untestedBy(c result.CaseResult) bool {
	return c.Verdict == result.Pass && slices.ContainsFunc(c.UntestedLaws, func(law string) bool { return strings.Contains(e.Checks, law+"#") })
}

// absentFrom reports whether e is intermittent and c is a run in which it did not show.
func (e BaselineEntry) absentFrom(c result.CaseResult) bool {
	return e.Intermittent && (c.Verdict == result.Pass || c.Verdict == result.Info)
}

// Update returns a baseline that lists exactly the deviations in cases, and what held. Entries that still deviate keep their reason, link
// and expiry date, stale entries are dropped, and new entries take the headline of their finding as their reason. Intermittent entries
// are kept, and so is what it says of cases that did not run, or ran out of time.
func (b *Baseline) Update(target string, cases []result.CaseResult) *Baseline {
	b = b.withCrashKeysOf(cases)
	old := map[string]BaselineEntry{}
	for _, e := range b.Entries {
		old[e.Case] = e
	}
	out := &Baseline{Target: target, Version: b.Version, Held: b.heldAfter(cases), Defects: b.Defects, Features: b.Features, Limits: b.limitsAfter(cases)}
	for _, c := range cases {
		e, listed := old[c.ID]
		delete(old, c.ID)
		switch {
		case c.Verdict == result.Blocked && isOfProcess(c.BlockedBy) && !listed: // the entry of that death excuses it
		case unknown(c) && listed, e.untestedBy(c), e.absentFrom(c), hasID.MatchString(e.Checks) && e.matches(c):
			e.Crash = cmp.Or(c.Crash(), e.Crash)
			out.Entries = append(out.Entries, e)
		case c.Verdict.Deviation() && !unknown(c):
			if !listed {
				e = BaselineEntry{Case: c.ID, Reason: c.Reason}
				for _, f := range c.Findings {
					if f.Verdict == c.Verdict {
						e.Link, e.Reason = f.Law, cmp.Or(f.Headline, e.Reason)
						break
					}
				}
				if e.Reason == "" {
					e.Reason = "observed"
				}
			}
			e.Verdict, e.Intermittent = c.Verdict, e.Intermittent || c.Intermittent
			e.Fingerprint, e.Checks = identify(c)
			e.Crash = c.Crash()
			out.Entries = append(out.Entries, e)
		}
	}
	for id, e := range old {
		if isOfProcess(id) {
			out.Entries = append(out.Entries, e)
		}
	}
	slices.SortFunc(out.Entries, func(a, b BaselineEntry) int { return strings.Compare(a.Case, b.Case) })
	return out
}
